package io.tocsin.monitor.registry;

import io.tocsin.model.Cause;
import io.tocsin.model.Life;
import io.tocsin.monitor.alert.Decision;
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
    default void replaced(Life before, Life after) {}

    /** The problem of an alert that flaps or was draining is back. */
    default void returned(Life life) {}

    /** An open alert goes on under another key. */
    default void leftKey(Life before) {}

    /** An alert ends, and the rules still route it. Returns it as it is to be stored. */
    default Life ending(Life life, Instant now) {
        return life;
    }

    /** An alert that is over is stored once more. Returns it as it is to be stored. */
    default Life storedAnew(Life life) {
        return life;
    }

    /**
     * A decision has been applied and recorded.
     *
     * @param stored its alert as it is stored
     * @param cause what made this known, for a decision without transitions
     */
    default void changed(Decision.Changed changed, Life stored, Cause cause, Instant now) {}
}
