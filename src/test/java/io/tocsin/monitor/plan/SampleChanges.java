package io.tocsin.monitor.plan;

import io.tocsin.model.AlertBuilder;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Builds the notifications of one receiver. */
public final class SampleChanges {
    private static final Instant START = Instant.parse("2026-03-01T10:00:00Z");

    private SampleChanges() {}

    public static Instant at(long seconds) {
        return START.plusSeconds(seconds);
    }

    /** A change of the alert about a subject that waits, and is due when it is planned. */
    public static Notification change(
            String subject, long revision, ChangeKind kind, Severity severity, boolean first, Instant at) {
        AlertKey key = new AlertKey("main", "memory_usage", subject);
        var alert = AlertBuilder.of(key, START)
                .id(subject)
                .says(severity, "memory at 90 %")
                .quietFor(Duration.ofSeconds(30))
                .state(AlertState.FIRING)
                .firedAt(START)
                .revision(revision, at)
                .alert();
        return new Notification(
                alert, "slack", kind, "detail", first, at, NotificationState.PENDING, null, at, List.of());
    }
}
