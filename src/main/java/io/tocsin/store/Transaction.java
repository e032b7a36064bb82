package io.tocsin.store;

import io.tocsin.model.Reading;
import io.tocsin.model.Telemetry;
import io.tocsin.sources.SeenSource;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.Transition;
import java.time.Instant;
import java.util.List;

/**
 * The result of one step of a cluster's monitor; written as a whole or not at all.
 *
 * @param cluster the monitored cluster
 * @param epoch the epoch of the cluster's lease; an older one is fenced
 * @param at the instant of the step
 * @param changes alerts that changed
 * @param notifications to deliver; unique by alert, revision and receiver
 * @param sources sources that are new, fell silent or reported again, and the others from time to time
 * @param gone names of sources to delete
 * @param diagnostics traces, analyses and snapshots for the history
 * @param forgotten nodes that are gone for good: what fired about them until then is no recurrence for a later alert
 * @param lifeFloor the cluster's {@link ClusterSnapshot#lifeFloor} from now on; 0 if it is unchanged
 * @param readings new or changed {@link ClusterSnapshot#readings}, one for each series
 * @param goneSeries keys of other series, whose stored readings are deleted
 */
public record Transaction(
        String cluster,
        long epoch,
        Instant at,
        List<Change> changes,
        List<Notification> notifications,
        List<SeenSource> sources,
        List<String> gone,
        List<Telemetry> diagnostics,
        List<String> forgotten,
        long lifeFloor,
        List<Reading> readings,
        List<String> goneSeries) {
    public Transaction {
        changes = List.copyOf(changes);
        notifications = List.copyOf(notifications);
        sources = List.copyOf(sources);
        gone = List.copyOf(gone);
        diagnostics = List.copyOf(diagnostics);
        forgotten = List.copyOf(forgotten);
        readings = List.copyOf(readings);
        goneSeries = List.copyOf(goneSeries);
    }

    /** Whether there is nothing to write. */
    public boolean isEmpty() {
        return changes.isEmpty()
                && notifications.isEmpty()
                && sources.isEmpty()
                && gone.isEmpty()
                && diagnostics.isEmpty()
                && forgotten.isEmpty()
                && lifeFloor == 0
                && readings.isEmpty()
                && goneSeries.isEmpty();
    }

    /**
     * The change of one alert.
     *
     * @param life the alert after the step
     * @param transitions its transitions in the step, in order
     * @param discarded whether it lapsed while pending: its rows are deleted, and the next life reuses its number
     */
    public record Change(StoredAlert life, List<Transition> transitions, boolean discarded) {
        public Change {
            transitions = List.copyOf(transitions);
        }
    }
}
