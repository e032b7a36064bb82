package io.tocsin.store.outbox;

import io.tocsin.model.Severity;
import io.tocsin.tracking.Notification;
import java.time.Instant;
import java.util.Comparator;

/**
 * The order in which waiting notifications are delivered: by severity, then what is due the longest; acknowledgements and
 * resolutions last, as they need no action.
 */
public final class DeliveryPriority {
    static final Comparator<Notification> ORDER = Comparator.comparingInt(DeliveryPriority::of)
            .thenComparing(DeliveryPriority::due)
            .thenComparing(Notification::alertId)
            .thenComparingLong(Notification::revision);

    /** The lowest priority. */
    static final int LEAST = Severity.values().length;

    private DeliveryPriority() {}

    /** The urgency of a notification, from 0, which is delivered first. Stored in databases. */
    public static int of(Notification n) {
        return DeliveryPlan.callsForAction(n.change())
                ? Severity.CRITICAL.ordinal() - n.alert().severity().ordinal()
                : LEAST;
    }

    /** When a waiting notification is due. */
    static Instant due(Notification n) {
        return n.nextAttemptAt() == null ? n.createdAt() : n.nextAttemptAt();
    }
}
