package io.tocsin.monitor.registry;

import io.tocsin.monitor.alert.Decision;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import java.time.Instant;

/**
 * A part that has to follow a change of an alert before the next change is made, and so cannot wait for a pass of the loop. For example,
 * an alert that fires is suppressed by its cause in the same moment, or its receivers would be notified first. {@link AlertRegistry}
 * calls its followers in the order in which they were added. A follower may change alerts itself only in {@link #changed}.
 */
public interface AlertFollower {
    /**
     * An open alert has been replaced, by a decision or without one.
     *
     * @param before null if it is new
     * @param after null if it has ended
     */
    default void replaced(StoredAlert before, StoredAlert after) {}

    /** The problem of an alert that flaps or was draining is back. */
    default void returned(StoredAlert life) {}

    /** An open alert goes on under another key. */
    default void leftKey(StoredAlert before) {}

    /** An alert ends, and the rules still route it. Returns it as it is to be stored. */
    default StoredAlert ending(StoredAlert life, Instant now) {
        return life;
    }

    /** An alert that is over is stored once more. Returns it as it is to be stored. */
    default StoredAlert storedAnew(StoredAlert life) {
        return life;
    }

    /**
     * A decision has been applied and recorded.
     *
     * @param stored its alert as it is stored
     * @param cause what made this known, for a decision without transitions
     */
    default void changed(Decision.Changed changed, StoredAlert stored, TransitionCause cause, Instant now) {}
}
