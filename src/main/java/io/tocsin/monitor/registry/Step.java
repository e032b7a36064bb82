package io.tocsin.monitor.registry;

import io.tocsin.model.Alert;
import io.tocsin.model.Telemetry;
import io.tocsin.store.Transaction;
import io.tocsin.tracking.Transition;
import java.time.Instant;
import java.util.List;

/**
 * Everything that a monitor decided since the previous step. Nothing of it is published before the transaction is
 * committed.
 *
 * @param transaction what to store; may be empty
 * @param changes every transition, in order, with the alert as of its revision
 * @param derived readings that the monitor worked out: cluster health, metric alerts, throughput and latency of timings
 * @param removedSeries keys of series that no longer exist; copies kept elsewhere are to be deleted
 * @param forgottenNodes nodes that were removed because they are gone, for the audit log
 * @param recoveries recovery actions to run, each once, after the commit
 */
public record Step(
        Transaction transaction,
        List<Changed> changes,
        List<Telemetry> derived,
        List<String> removedSeries,
        List<ForgottenNode> forgottenNodes,
        List<RecoveryRun> recoveries) {
    public Step {
        recoveries = List.copyOf(recoveries);
        forgottenNodes = List.copyOf(forgottenNodes);
        changes = List.copyOf(changes);
        derived = List.copyOf(derived);
        removedSeries = List.copyOf(removedSeries);
    }

    /**
     * A node that was removed, or whose removal was refused.
     *
     * @param because the reason, for people
     * @param by the user or sender that says that it is gone; null if its silence does
     * @param refused whether it was not removed, for that reason
     */
    public record ForgottenNode(String node, String because, String by, boolean refused) {}

    /**
     * An attempt to recover from an alert.
     *
     * @param alert the alert when it was decided
     * @param action the name of the action in the configuration
     * @param number of the attempt, among all of the alert, from 1
     * @param at when it was decided
     */
    public record RecoveryRun(Alert alert, String action, int number, Instant at) {}

    /** A transition and the alert after it. */
    public record Changed(Alert alert, Transition transition) {}

    /**
     * The same step with alerts marked as degraded, to be published while the store is unavailable. Recovery actions wait for
     * the commit.
     */
    public Step asDegraded() {
        return new Step(
                transaction,
                changes.stream()
                        .map(change -> new Changed(change.alert().asDegraded(), change.transition()))
                        .toList(),
                derived,
                removedSeries,
                forgottenNodes,
                List.of());
    }

    /** Whether there is nothing to store and nothing to publish. */
    public boolean isEmpty() {
        return transaction.isEmpty() && changes.isEmpty() && derived.isEmpty();
    }
}
