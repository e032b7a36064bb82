package io.tocsin.cli.rules.tune;

import io.tocsin.model.Alert;
import io.tocsin.replay.ReplayOutcome;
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

    private boolean endedBy(Instant at) {
        return !alert.open() && !alert.resolution().at().isAfter(at);
    }

    /**
     * When it is over. A false page lasts as long as in a replay: an edit of the rules may have ended the stored one early, and a change
     * that only postpones it beyond that edit has not removed it.
     *
     * @return null if it lasts beyond the readings
     */
    Instant endIn(ReplayOutcome outcome, Instant latest) {
        if (!endedBy(latest)) {
            return null;
        }
        Instant stored = alert.resolution().at();
        Instant end = outcome.alerts().stream()
                .filter(one ->
                        noise && one.key().equals(alert.key()) && one.firedAt().isBefore(stored))
                .map(one -> one.end(Instant.MAX))
                .reduce(stored, (one, other) -> one.isAfter(other) ? one : other);
        return end.isAfter(latest) ? null : end;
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
