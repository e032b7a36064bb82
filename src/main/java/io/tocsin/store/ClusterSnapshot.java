package io.tocsin.store;

import io.tocsin.model.AlertKey;
import io.tocsin.model.Change;
import io.tocsin.model.Reading;
import io.tocsin.model.Severity;
import io.tocsin.sources.SeenSource;
import io.tocsin.tracking.StoredAlert;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The stored state of a monitored cluster, from which its monitor is restored.
 *
 * @param epoch the epoch of the new lease
 * @param open alerts that are not resolved
 * @param lives how many lives keys have had, where that is more than {@code lifeFloor}
 * @param sources nodes and checks that ever reported
 * @param fired resolved alerts that ended at most {@link #RECENT} before the newest end, by when they fired
 * @param muted alerts that a user resolved while their finding stood, and whose finding has stood since
 * @param recovered alerts with recovery actions that ended at most {@link #RECENT} before the newest end
 * @param lifeFloor the most lives that any other key has had; its next life gets the number after this one
 * @param unreported alerts that ended during a maintenance and wait for the report about it
 * @param state the trends, windows and totals, as blocks of bytes by number; nobody may change the bytes
 * @param interrupted resolved alerts that a return {@linkplain StoredAlert#mayBeContinued() may continue}, and those of the latest
 *     {@link #MAX_OUTAGES} outages and of the places that {@linkplain StoredAlert#hasEndedUnderAResponse() have ended under a silence}. Of several with one key, the latest counts
 * @param changes the changes of nodes whose alerts ended at most {@link #RECENT} before the newest end; may have open ones too
 * @param readings the newest reading of each series that outlasts a restart by its long time to live; some may be too old by now
 */
public record ClusterSnapshot(
        long epoch,
        List<StoredAlert> open,
        Map<AlertKey, Long> lives,
        List<SeenSource> sources,
        List<Fired> fired,
        List<StoredAlert> muted,
        List<StoredAlert> recovered,
        long lifeFloor,
        List<StoredAlert> unreported,
        Map<Integer, byte[]> state,
        List<StoredAlert> interrupted,
        List<Change> changes,
        List<Reading> readings) {
    /** How far before the newest end {@link #fired} and {@link #recovered} go back. */
    public static final Duration RECENT = Duration.ofHours(1);

    /** How many outages are remembered after their end. */
    public static final int MAX_OUTAGES = 200;

    public ClusterSnapshot {
        open = List.copyOf(open);
        lives = Map.copyOf(lives);
        sources = List.copyOf(sources);
        fired = List.copyOf(fired);
        muted = List.copyOf(muted);
        recovered = List.copyOf(recovered);
        unreported = List.copyOf(unreported);
        state = Map.copyOf(state);
        interrupted = List.copyOf(interrupted);
        changes = List.copyOf(changes);
        readings = List.copyOf(readings);
    }

    /** Without trends, windows and totals. */
    public ClusterSnapshot(
            long epoch,
            List<StoredAlert> open,
            Map<AlertKey, Long> lives,
            List<SeenSource> sources,
            List<Fired> fired,
            List<StoredAlert> muted,
            List<StoredAlert> recovered,
            long lifeFloor,
            List<StoredAlert> unreported) {
        this(
                epoch,
                open,
                lives,
                sources,
                fired,
                muted,
                recovered,
                lifeFloor,
                unreported,
                Map.of(),
                List.of(),
                List.of(),
                List.of());
    }

    /** The same with other trends, windows and totals. */
    public ClusterSnapshot withState(Map<Integer, byte[]> other) {
        return new ClusterSnapshot(
                epoch,
                open,
                lives,
                sources,
                fired,
                muted,
                recovered,
                lifeFloor,
                unreported,
                other,
                interrupted,
                changes,
                readings);
    }

    /** The same with other interrupted escalations. */
    public ClusterSnapshot withInterrupted(List<StoredAlert> others) {
        return new ClusterSnapshot(
                epoch,
                open,
                lives,
                sources,
                fired,
                muted,
                recovered,
                lifeFloor,
                unreported,
                state,
                others,
                changes,
                readings);
    }

    /** The same with other changes. */
    public ClusterSnapshot withChanges(List<Change> others) {
        return new ClusterSnapshot(
                epoch,
                open,
                lives,
                sources,
                fired,
                muted,
                recovered,
                lifeFloor,
                unreported,
                state,
                interrupted,
                others,
                readings);
    }

    /** The same with other readings. */
    public ClusterSnapshot withReadings(List<Reading> others) {
        return new ClusterSnapshot(
                epoch,
                open,
                lives,
                sources,
                fired,
                muted,
                recovered,
                lifeFloor,
                unreported,
                state,
                interrupted,
                changes,
                others);
    }

    /** Of a cluster of which nothing is known but some open alerts. */
    public static ClusterSnapshot of(long epoch, List<StoredAlert> open) {
        return new ClusterSnapshot(epoch, open, Map.of(), List.of(), List.of(), List.of(), List.of(), 0, List.of());
    }

    /**
     * A resolved alert.
     *
     * @param key its key
     * @param node the node it was about; null for a cluster
     * @param at when it fired
     * @param severity its last severity; null if unknown
     * @param ended when it was resolved; null if unknown
     */
    public record Fired(AlertKey key, String node, Instant at, Severity severity, Instant ended) {}
}
