package io.tocsin.tracking;

import io.tocsin.model.Suppression;
import io.tocsin.model.Wire;

/** Why an alert has changed, or receivers are notified of it, where the {@link ChangeKind} leaves that open. Stored. */
public enum ChangeReason implements Wire {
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
    public static boolean heldBack(ChangeReason reason) {
        return reason != null && reason != CONSEQUENCES;
    }

    /** Why receivers are notified of an alert once its suppression is over; null if nothing was held back. */
    public static ChangeReason after(Suppression before, Suppression.End end) {
        return switch (before.kind()) {
            case SILENCE, CONSEQUENCE, FLAPPING -> RELEASED;
            case MAINTENANCE -> end == Suppression.End.OVER ? MAINTENANCE_OVER : RELEASED;
            case POSSIBLE_CONSEQUENCE -> null;
        };
    }
}
