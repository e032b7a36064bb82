package io.tocsin.store.outbox;

import io.tocsin.store.outbox.OutboxRow.Fate;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Notification;

/**
 * What a receiver was told of an alert. It is not stored: it follows from the alert's rows in the outbox, taken by revision.
 *
 * @param knows whether the receiver knows the alert
 * @param acknowledged whether the alert may be acknowledged there, so that people are only notified by a new incident
 */
record Told(Knows knows, boolean acknowledged) {
    static final Told NOTHING = new Told(Knows.NO, false);

    /** What is assumed if the earlier rows cannot be read. */
    static final Told UNKNOWN = new Told(Knows.PERHAPS, false);

    /** The usual state of an open alert. */
    static final Told FIRING = new Told(Knows.YES, false);

    /** Whether a receiver knows an alert, from the least likely. */
    enum Knows {
        /** Nothing was attempted. */
        NO,
        /** The receiver refused all that was attempted. */
        REFUSED,
        /** An attempt failed, or its sender is gone; it may have arrived all the same. */
        PERHAPS,
        /** The receiver accepted a notification. */
        YES
    }

    /** The state after one more row. Of a row that still waits, only its attempts count. */
    Told after(OutboxRow row) {
        if (row.change() == ChangeKind.RESOLVED && row.fate() == Fate.SENT) {
            // a further row is that of a receiver that was removed and is configured again
            return NOTHING;
        }
        Knows now = knowsFrom(row).compareTo(knows) > 0 ? knowsFrom(row) : knows;
        if (row.change() == ChangeKind.ACKNOWLEDGED && row.fate() != Fate.WAITS) {
            // also if it was not sent: the alerts that share its incident can have that acknowledged later
            return new Told(now, true);
        }
        boolean callsAgain = row.fate() == Fate.SENT && row.change() != ChangeKind.FELL;
        return callsAgain ? FIRING : new Told(now, acknowledged);
    }

    private static Knows knowsFrom(OutboxRow row) {
        if (row.fate() == Fate.SENT) {
            return Knows.YES;
        }
        if (!row.tried()) {
            return Knows.NO;
        }
        return row.fate() == Fate.REFUSED ? Knows.REFUSED : Knows.PERHAPS;
    }

    /**
     * The notification as it is to be sent now, with {@link Notification#first} and {@link Notification#answered}. A receiver
     * that perhaps knows the alert must miss neither the alert nor its end: a call to action is its first notification, an
     * acknowledgement or a resolution is not.
     */
    Notification toSend(Notification n) {
        boolean first = knows == Knows.NO || knows != Knows.YES && DeliveryPlan.callsForAction(n.change());
        return first == n.first() && acknowledged == n.answered() ? n : n.following(first, acknowledged);
    }

    /**
     * Whether a change that the receiver refused is worth another attempt. The end of an alert is, if the receiver may have something
     * open. An end that was attempted as the first notification either resolves an incident that another alert has opened, or reports
     * an alert that was held back.
     */
    boolean misses(OutboxRow refused) {
        return refused.change() != ChangeKind.RESOLVED
                || switch (knows) {
                    case NO -> !ChangeReason.heldBack(refused.reason());
                    case REFUSED -> false;
                    case PERHAPS, YES -> true;
                };
    }
}
