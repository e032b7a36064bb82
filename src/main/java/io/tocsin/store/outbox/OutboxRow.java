package io.tocsin.store.outbox;

import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;

/**
 * One change of an alert that is addressed to a receiver, and what has become of it.
 *
 * @param key its alert and revision
 * @param change as in {@link Notification}
 * @param reason as in {@link Notification}; null if there is none
 * @param first {@link Notification#first} as it was planned: no earlier change was addressed to the receiver, or all were
 *     suppressed
 * @param urgency see {@link DeliveryPriority#of}
 * @param fate what has become of it
 * @param tried whether it was attempted, or a sender that is gone may have sent it
 * @param notification all of it; may be null unless it waits
 */
public record OutboxRow(
        Key key,
        ChangeKind change,
        ChangeReason reason,
        boolean first,
        int urgency,
        Fate fate,
        boolean tried,
        Notification notification) {
    /**
     * Identifies a row of one receiver.
     *
     * @param alertId the alert's id
     * @param revision the alert's revision after the change
     */
    public record Key(String alertId, long revision) {
        /** That of a notification. */
        public static Key of(Notification n) {
            return new Key(n.alertId(), n.revision());
        }
    }

    /** What has become of a row. */
    public enum Fate {
        /** It waits for its first or next attempt. */
        WAITS,
        /** The receiver accepted it. */
        SENT,
        /** It was given up; see {@link RefusedNotifications}. */
        REFUSED,
        /** The receiver does not need it, or the alert is suppressed. */
        UNNEEDED,
        /** A later change has taken its place. */
        SUPERSEDED;

        /**
         * That of a notification in a state.
         *
         * @param superseded whether it was skipped for a later one, if it was skipped
         */
        public static Fate of(NotificationState state, boolean superseded) {
            return switch (state) {
                case PENDING -> WAITS;
                case SENT -> SENT;
                case FAILED -> REFUSED;
                case SKIPPED -> superseded ? SUPERSEDED : UNNEEDED;
            };
        }
    }

    /** The row of a notification as it was planned. */
    static OutboxRow of(Notification n) {
        return new OutboxRow(
                Key.of(n),
                n.change(),
                n.reason(),
                n.first(),
                DeliveryPriority.of(n),
                Fate.of(n.state(), false),
                !n.attempts().isEmpty(),
                n);
    }

    /** The same in another state; it stays tried if it was. */
    OutboxRow with(Fate other, boolean attempted, Notification now) {
        return new OutboxRow(key, change, reason, first, urgency, other, tried || attempted, now);
    }

    long revision() {
        return key.revision;
    }

    /** Whether it only takes back what has waited, as after a hand-over. The real end follows, and must find that nothing was sent. */
    boolean withdraws() {
        return fate == Fate.UNNEEDED && notification != null && DeliveryPlan.leavesReceiver(notification);
    }

    boolean waits() {
        return fate == Fate.WAITS;
    }
}
