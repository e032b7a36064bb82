package io.tocsin.store.outbox;

import io.tocsin.tracking.Notification;
import java.time.Duration;
import java.time.Instant;

/**
 * Keeps a notification that was planned for later, such as one for a group, from being sent while the readings under its alert are
 * normal. The end of the alert then supersedes it; if the problem returns first, it is sent.
 *
 * @param normalSince since when the readings were normal when the notification became due
 * @param until when it is sent at the latest, should no member evaluate the cluster
 */
record QuietWait(Instant normalSince, Instant until) {
    /** The notification need not wait any longer. */
    static final QuietWait OVER = new QuietWait(Instant.MIN, Instant.MIN);

    /** How often the alert is read again. */
    static final Duration PERIOD = Duration.ofSeconds(2);

    /** A restart or a takeover of the cluster delays the end of the alert by less. */
    private static final Duration TAKEOVER = Duration.ofMinutes(2);

    /** Whether a notification calls for action, was planned for later and was not attempted. */
    static boolean concerns(Notification n) {
        return n.attempts().isEmpty()
                && DeliveryPriority.due(n).isAfter(n.createdAt())
                && DeliveryPlan.callsForAction(n.change());
    }

    /**
     * How a notification that is due goes on waiting; {@link #OVER} if it is to be sent.
     *
     * @param before how it has waited so far; null if it has not
     * @param normalSince as stored with the alert; null if its readings are not normal
     */
    static QuietWait next(QuietWait before, Notification n, Instant normalSince, Instant now) {
        if (normalSince == null) {
            return OVER;
        }
        if (before == null) {
            return new QuietWait(
                    normalSince, now.plus(n.alert().symptom().quietFor()).plus(TAKEOVER));
        }
        // another beginning: the problem was back in between
        return before.normalSince.equals(normalSince) && before.until.isAfter(now) ? before : OVER;
    }
}
