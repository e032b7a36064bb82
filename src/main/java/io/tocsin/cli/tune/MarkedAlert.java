package io.tocsin.cli.tune;

import io.tocsin.model.Alert;
import io.vertx.core.json.JsonObject;
import java.time.Instant;

/**
 * A stored alert that has fired, with its verdict.
 *
 * @param marked whether somebody gave a verdict; an alert without one counts as real
 * @param noise whether the verdict is that it was a false page
 */
public record MarkedAlert(Alert alert, boolean marked, boolean noise) {
    /** When it resolved, or a latest instant if that is earlier or it is open. */
    Instant endOr(Instant latest) {
        return endedBy(latest) ? alert.resolution().at() : latest;
    }

    boolean endedBy(Instant at) {
        return !alert.open() && !alert.resolution().at().isAfter(at);
    }

    JsonObject json() {
        return JsonObject.of(
                "id", alert.id(),
                "alert_type", alert.alertType(),
                "subject", alert.subject(),
                "fired_at", alert.firedAt().toString(),
                "verdict", marked ? (noise ? "noise" : "real") : null);
    }
}
