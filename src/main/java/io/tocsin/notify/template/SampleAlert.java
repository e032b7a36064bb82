package io.tocsin.notify.template;

import io.tocsin.model.Ack;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.Incident;
import io.tocsin.model.LimitType;
import io.tocsin.model.Resolution;
import io.tocsin.model.Severity;
import io.tocsin.model.Symptom;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** An invented alert, by which templates are checked and shown. */
public final class SampleAlert {
    static final Instant AT = Instant.EPOCH;

    private SampleAlert() {}

    /** An open alert with all that alerts usually have. */
    public static Alert firing(Instant at) {
        AlertKey key = new AlertKey("default", "memory_usage", "n1");
        Symptom symptom = new Symptom(
                Severity.CRITICAL,
                "memory at 96 %, above 85 %",
                96.0,
                85.0,
                LimitType.MAX,
                Map.of(),
                Duration.ZERO,
                "docs/runbooks/memory.md",
                List.of());
        return new Alert(
                key.id(1),
                key,
                "n1",
                Map.of(),
                symptom,
                AlertState.FIRING,
                false,
                false,
                0,
                at,
                null,
                at,
                at,
                null,
                null,
                at,
                1,
                "",
                null,
                null,
                null,
                null,
                List.of());
    }

    /**
     * A notification of it.
     *
     * @param rich whether it has all that an alert can have; otherwise as little as possible
     */
    static Notification notification(boolean rich, ChangeKind change) {
        boolean over = change == ChangeKind.RESOLVED;
        AlertKey key = new AlertKey("default", "memory_usage", rich ? "n1" : "default");
        Alert alert = new Alert(
                key.id(1),
                key,
                rich ? "n1" : null,
                rich ? Map.of("zone", "\"a\"") : Map.of(),
                new Symptom(
                        Severity.CRITICAL,
                        "memory at \"96\" %",
                        rich ? 96.0 : null,
                        rich ? 85.0 : null,
                        rich ? LimitType.MAX : null,
                        Map.of(),
                        Duration.ZERO,
                        rich ? "https://example.org/runbook" : null,
                        List.of()),
                over ? AlertState.RESOLVED : rich ? AlertState.ACKNOWLEDGED : AlertState.FIRING,
                false,
                false,
                0,
                AT,
                null,
                AT,
                AT,
                rich ? new Ack(AT, "anna", "on it", null, false) : null,
                over ? new Resolution(AT, "back to normal", null) : null,
                AT,
                1,
                "",
                null,
                null,
                null,
                rich ? new Incident("i", List.of("component_unhealthy n1/db"), 1) : null,
                List.of());
        return new Notification(alert, "sample", change, "", true, AT, NotificationState.PENDING, null, AT, List.of());
    }
}
