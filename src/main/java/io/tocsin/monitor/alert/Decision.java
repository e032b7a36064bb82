package io.tocsin.monitor.alert;

import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.Transition;
import java.util.List;

/** What {@link Lifecycle} decides about a signal. */
public sealed interface Decision {
    /**
     * The signal changes nothing that has to be stored.
     *
     * @param life the alert to go on with: the same, with its present figures
     */
    record NothingToStore(StoredAlert life) implements Decision {}

    /**
     * The alert has changed and has to be stored.
     *
     * @param life the alert after the signal; each transition has raised its revision by one
     * @param transitions what happened, in order; empty if only {@link io.tocsin.tracking.LifecycleState} or the reasons changed
     * @param discarded whether the alert was pending and lapsed, so that its id is free again
     */
    record Changed(StoredAlert life, List<Transition> transitions, boolean discarded) implements Decision {
        public Changed {
            transitions = List.copyOf(transitions);
        }
    }

    /**
     * The signal is not allowed in the alert's state.
     *
     * @param reason why, for the user who sent the command
     */
    record Refused(String reason) implements Decision {}
}
