package io.tocsin.model;

/** Why an alert has changed, or receivers are notified of it, where the {@link ChangeKind} leaves that open. Stored. */
public enum Reason implements Wire {
    /**
     * A problem that receivers know has more alerts than before; nothing else has changed. With {@link ChangeKind#FIRED}, the alert is the
     * further one, and its message wakes nobody. With {@link ChangeKind#RESOLVED}, the receiver knows it only from messages about another alert.
     */
    CONSEQUENCES,
    /** A silence, a cause or flapping has suppressed the alert until now. */
    RELEASED,
    /** A maintenance has suppressed the alert until now. */
    MAINTENANCE_OVER,
    /** The alert fired and ended during a maintenance, which is over. */
    DURING_MAINTENANCE;

    /** Whether notifications of the alert were held back before this one. */
    public static boolean heldBack(Reason reason) {
        return reason != null && reason != CONSEQUENCES;
    }
}
