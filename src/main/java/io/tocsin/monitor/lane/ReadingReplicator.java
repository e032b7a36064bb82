package io.tocsin.monitor.lane;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.record.PackedTelemetry;
import io.tocsin.record.RecordingException;
import io.tocsin.sources.SeenSource;
import io.tocsin.store.ClusterSnapshot;
import io.tocsin.store.Store;
import io.tocsin.tracking.StoredAlert;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Replicates a lane's latest readings every second for the next owner of each cluster. The lane only collects what changed;
 * a separate thread packs and writes it to the {@link ReadingHandover}. Blocks are stored by the owner's epoch, so a late
 * write of a suspended owner does not overwrite its successor's.
 */
final class ReadingReplicator {
    /** How far the replicated readings can lag behind the store: a late write, plus the time to detect a dead owner. */
    private static final Duration MAX_LAG = Duration.ofMinutes(1);

    private final ReadingHandover handover;
    private final Duration staleAfter;
    private final WorkerExecutor writer;
    private final Counter invalidBlocks;
    /** The removed series of each cluster, until they are written. */
    private final Map<String, List<String>> removed = new HashMap<>();
    /** Used only on the writer's thread. */
    private final Map<String, ReplicatedCluster> clusters = new HashMap<>();

    /** The clusters whose copies were emptied, and have stayed so, as no other member takes part. */
    private final Set<String> emptied = new HashSet<>();

    private boolean writing;
    /** Whether the last write left blocks that could not be written. */
    private boolean incomplete;

    /**
     * What changed in a cluster since the last write.
     *
     * @param removed series that were removed; {@code readings} may contain newer ones of them
     * @param complete whether {@code readings} are all readings of the cluster
     */
    private record Changes(String cluster, long epoch, List<String> removed, List<Reading> readings, boolean complete) {
        boolean isEmpty() {
            return !complete && removed.isEmpty() && readings.isEmpty();
        }
    }

    ReadingReplicator(Vertx vertx, int lane, ReadingHandover handover, Duration staleAfter, MeterRegistry registry) {
        this.handover = handover;
        this.staleAfter = staleAfter;
        this.writer = vertx.createSharedWorkerExecutor("reading-replicator-" + lane, 1);
        this.invalidBlocks = registry.counter("tocsin_shelf_dropped_total", "reason", "not packed by a member");
    }

    /**
     * The previous owner's readings, except those that the store knows to be superseded. The copy can be of any age, for example after
     * a network partition, so it is compared with all that was stored since its newest reading. Blocks for a moment.
     */
    List<Telemetry> readingsOfPreviousOwner(String cluster, ClusterSnapshot stored, Store store, Instant now) {
        // also on a single member: it may be the last of several
        List<Telemetry> readings = read(cluster, stored.epoch());
        Instant newest = readings.stream()
                .map(Telemetry::receivedAt)
                .max(Comparator.naturalOrder())
                .orElse(Instant.MIN);
        Set<String> reportedSince = stored.sources().stream()
                .filter(source -> source.lastSeen().isAfter(newest.plus(MAX_LAG)))
                .map(SeenSource::node)
                .collect(Collectors.toSet());
        readings.removeIf(reading -> reportedSince.contains(reading.node()));
        if (readings.isEmpty() || newest.isBefore(now.minus(staleAfter))) {
            return List.of();
        }
        Instant copiedAt = newest.isBefore(now) ? newest : now;
        List<StoredAlert> lives = new ArrayList<>(stored.open());
        lives.addAll(store.history().endedSince(cluster, copiedAt.minus(MAX_LAG)));
        return AlertEvidence.withoutCleared(readings, lives);
    }

    private List<Telemetry> read(String cluster, long epoch) {
        List<Telemetry> readings = new ArrayList<>();
        for (byte[] block : handover.read(cluster, epoch)) {
            try {
                PackedTelemetry.read(block).stream()
                        .filter(reading -> reading.cluster().equals(cluster))
                        .forEach(readings::add);
            } catch (RecordingException invalid) {
                invalidBlocks.increment();
            }
        }
        return readings;
    }

    /** Removes series at once, so that the next owner does not restore them. */
    void forget(ClusterMonitor monitor, List<String> series, Instant now) {
        if (!series.isEmpty() && handover.hasReaders()) {
            removed.computeIfAbsent(monitor.cluster(), cluster -> new ArrayList<>())
                    .addAll(series);
            write(List.of(monitor), now);
        }
    }

    /** Ends the replication of a cluster without a last write. */
    void discard(String cluster) {
        removed.remove(cluster);
        emptied.remove(cluster);
        writer.executeBlocking(() -> clusters.remove(cluster));
    }

    /** Writes what changed. While a write is in progress, the changes wait for the next call. */
    void write(Collection<ClusterMonitor> monitors, Instant now) {
        if (writing) {
            return;
        }
        List<Changes> changes = monitors.stream()
                .map(handover.hasReaders() ? this::drainChanges : this::emptyCopy)
                .filter(one -> !one.isEmpty())
                .toList();
        if (changes.isEmpty() && !incomplete) {
            return;
        }
        writing = true;
        writer.executeBlocking(() -> {
                    changes.forEach(this::apply);
                    clusters.values().forEach(cluster -> cluster.writeChangedBlocks(now));
                    return clusters.values().stream().allMatch(ReplicatedCluster::isWritten);
                })
                .onComplete(written -> {
                    writing = false;
                    incomplete = written.failed() || !written.result();
                });
    }

    /** Writes the last changes of a cluster; completes when the next owner can read them. */
    Future<Void> writeLast(ClusterMonitor monitor, Instant now) {
        if (!handover.mayGetReaders()) {
            discard(monitor.cluster());
            return Future.succeededFuture();
        }
        Changes last = drainChanges(monitor);
        return writer.executeBlocking(() -> {
            ReplicatedCluster cluster = apply(last);
            if (cluster != null) {
                cluster.writeChangedBlocks(now);
            }
            clusters.remove(last.cluster());
            return null;
        });
    }

    /** Deletes the readings of a cluster of which nothing is left. */
    Future<Void> delete(ClusterMonitor monitor) {
        emptied.remove(monitor.cluster());
        removed.remove(monitor.cluster());
        return writer.executeBlocking(() -> {
            clusters.remove(monitor.cluster());
            handover.deleteBefore(monitor.cluster(), monitor.epoch() + 1);
            return null;
        });
    }

    /** Empties a copy that is no longer kept up to date. The first write after a member joins is complete again. */
    private Changes emptyCopy(ClusterMonitor monitor) {
        monitor.session().series().stopTrackingChanges();
        removed.remove(monitor.cluster());
        return new Changes(monitor.cluster(), monitor.epoch(), List.of(), List.of(), emptied.add(monitor.cluster()));
    }

    private Changes drainChanges(ClusterMonitor monitor) {
        emptied.remove(monitor.cluster());
        List<String> series = removed.remove(monitor.cluster());
        List<Reading> changed = monitor.session().series().drainChanged();
        boolean complete = changed == null;
        return new Changes(
                monitor.cluster(),
                monitor.epoch(),
                series == null ? List.of() : series,
                complete ? monitor.session().readings() : changed,
                complete);
    }

    /** Returns the cluster; null if the changes are of a former owner. */
    private ReplicatedCluster apply(Changes changes) {
        ReplicatedCluster cluster = clusters.get(changes.cluster());
        if (cluster == null || cluster.epoch < changes.epoch()) {
            cluster = new ReplicatedCluster(changes.cluster(), changes.epoch());
            clusters.put(changes.cluster(), cluster);
        }
        if (cluster.epoch != changes.epoch()) {
            return null;
        }
        cluster.apply(changes);
        return cluster;
    }

    /** The latest readings of one cluster, divided into blocks so that a small change writes few bytes. */
    private final class ReplicatedCluster {
        private static final int SERIES_PER_BLOCK = 512;

        private final String cluster;
        private final long epoch;
        private final Map<String, Integer> indexBySeries = new HashMap<>();
        /** By index; null if the reading is stale or the index free. */
        private final List<Reading> latest = new ArrayList<>();
        /** The indexes of removed series, for new ones. */
        private final Deque<Integer> free = new ArrayDeque<>();

        private final BitSet changedBlocks = new BitSet();
        /** Whether the blocks of previous owners are deleted, which are needed until this owner's are written. */
        private boolean previousDeleted;

        ReplicatedCluster(String cluster, long epoch) {
            this.cluster = cluster;
            this.epoch = epoch;
        }

        boolean isWritten() {
            return changedBlocks.isEmpty();
        }

        void apply(Changes changes) {
            remove(changes.removed());
            if (changes.complete()) {
                Set<String> present =
                        changes.readings().stream().map(Reading::key).collect(Collectors.toSet());
                remove(indexBySeries.keySet().stream()
                        .filter(series -> !present.contains(series))
                        .toList());
            }
            changes.readings().forEach(this::put);
        }

        private void put(Reading reading) {
            int index = indexBySeries.computeIfAbsent(reading.key(), series -> newIndex());
            Reading previous = latest.get(index);
            if (previous == null
                    || !reading.head().order().isBefore(previous.head().order())) {
                latest.set(index, previous == null ? reading : withKey(reading, previous.key()));
                changedBlocks.set(index / SERIES_PER_BLOCK);
            }
        }

        /** Each reading of a metric brings its own copy of the key, which would be kept beside the one in the index. */
        private static Reading withKey(Reading reading, String key) {
            Head head = reading.head();
            return reading instanceof Metric
                    ? reading.with(new Head(
                            head.cluster(),
                            head.node(),
                            head.timestamp(),
                            head.receivedAt(),
                            head.labels(),
                            head.ttl(),
                            head.fresh(),
                            key,
                            head.infoLabels()))
                    : reading;
        }

        private int newIndex() {
            if (free.isEmpty()) {
                latest.add(null);
                return latest.size() - 1;
            }
            return free.pop();
        }

        private void remove(List<String> series) {
            for (String key : series) {
                Integer index = indexBySeries.remove(key);
                if (index != null) {
                    latest.set(index, null);
                    free.push(index);
                    changedBlocks.set(index / SERIES_PER_BLOCK);
                }
            }
        }

        /**
         * Writes the changed blocks without stale readings. Those that cannot be written are written next time. Once all are
         * written, deletes those of previous owners.
         */
        void writeChangedBlocks(Instant now) {
            for (int block = changedBlocks.nextSetBit(0); block >= 0; block = changedBlocks.nextSetBit(block + 1)) {
                List<Reading> readings = new ArrayList<>(SERIES_PER_BLOCK);
                int end = Math.min(latest.size(), (block + 1) * SERIES_PER_BLOCK);
                for (int i = block * SERIES_PER_BLOCK; i < end; i++) {
                    Reading reading = latest.get(i);
                    if (reading != null && reading.receivedAt().plus(staleAfter).isBefore(now)) {
                        latest.set(i, null);
                    } else if (reading != null) {
                        readings.add(reading);
                    }
                }
                if (handover.write(cluster, epoch, block, PackedTelemetry.of(readings))) {
                    changedBlocks.clear(block);
                }
            }
            if (!previousDeleted && changedBlocks.isEmpty()) {
                handover.deleteBefore(cluster, epoch);
                previousDeleted = true;
            }
        }
    }
}
