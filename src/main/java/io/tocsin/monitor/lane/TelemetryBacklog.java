package io.tocsin.monitor.lane;

import io.tocsin.record.RecordingException;
import io.tocsin.sources.TelemetryBatch;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The telemetry that waits for a lane, and the watermark that follows from it. The lane's time does not run ahead of what still
 * waits, so a slow lane decides what a fast one would, only later: no node is silent whose readings are in the queue. A lane that
 * is behind also evaluates several small batches in one step, which costs little more than one of them. Thread-safe.
 */
final class TelemetryBacklog {
    /** A batch may wait for so long without holding the lane's time back. */
    private static final Duration TOLERANCE = Duration.ofSeconds(1);

    /**
     * A batch that waits much longer is dropped by {@link LaneClient}. The watermark therefore leaps to the present, which {@link
     * ClusterAssignment} takes for a pause.
     */
    private static final Duration MAX_LAG = Duration.ofSeconds(25);

    /** For so long after a leap, the lane is taken to be losing telemetry still. */
    private static final Duration LEAPS_RECUR = Duration.ofMinutes(1);

    /** The most messages of batches that share a step. */
    private static final int MAX_COMBINED = 2000;

    private final Supplier<Instant> steady;
    private final Set<Entry> waiting = new LinkedHashSet<>();
    private Instant leaptTo = Instant.MIN;

    /** The place of one batch. */
    final class Entry {
        private final TelemetryBatch batch;
        private final Instant due = steady.get().plus(TOLERANCE);

        /** Null until it is evaluated. Used by the lane's thread. */
        private Future<Set<String>> result;

        private Entry(TelemetryBatch batch) {
            this.batch = batch;
        }

        /** Leaves the backlog, if it has not yet. */
        void remove() {
            synchronized (TelemetryBacklog.this) {
                waiting.remove(this);
            }
        }

        /** An unreadable batch counts as too large, so that it fails alone. */
        private int size() {
            try {
                return batch.messages().size();
            } catch (RecordingException unreadable) {
                return MAX_COMBINED + 1;
            }
        }
    }

    /** @param steady the time without the jumps of the clock */
    TelemetryBacklog(Supplier<Instant> steady) {
        this.steady = steady;
    }

    /** Adds a batch that arrives now. */
    synchronized Entry add(TelemetryBatch batch) {
        Entry entry = new Entry(batch);
        waiting.add(entry);
        return entry;
    }

    /** The steady time up to which the lane may run its deadlines; the present unless it is behind. */
    synchronized Instant watermark() {
        Instant now = steady.get();
        Instant due = waiting.isEmpty() ? now : waiting.iterator().next().due;
        Instant held = due.isAfter(leaptTo) ? due : leaptTo;
        if (!held.isBefore(now)) {
            return now;
        }
        if (held.plus(MAX_LAG).isBefore(now)) {
            leaptTo = now;
            return now;
        }
        return held;
    }

    /** Whether the lane has lately been so far behind that batches are dropped. */
    synchronized boolean losesTelemetry() {
        return steady.get().isBefore(leaptTo.plus(LEAPS_RECUR));
    }

    /** How far the watermark is behind the present. */
    Duration lag() {
        return Duration.between(watermark(), steady.get());
    }

    /**
     * Evaluates the batch whose turn it is, unless it has shared the step of an earlier one. Call it on the lane's thread.
     *
     * @param step evaluates batches together, and returns the result of each
     */
    Future<Set<String>> evaluate(Entry first, Function<List<TelemetryBatch>, List<Future<Set<String>>>> step) {
        if (first.result == null) {
            List<Entry> entries = first.due.isAfter(steady.get()) ? List.of(first) : withFollowing(first);
            try {
                List<Future<Set<String>>> results =
                        step.apply(entries.stream().map(entry -> entry.batch).toList());
                for (int i = 0; i < entries.size(); i++) {
                    entries.get(i).result = results.get(i);
                }
            } finally {
                entries.forEach(Entry::remove);
            }
        }
        return first.result;
    }

    private List<Entry> withFollowing(Entry first) {
        List<Entry> entries = new ArrayList<>(List.of(first));
        int messages = first.size();
        for (Entry next : arrivedByWatermark(first)) {
            messages += next.size();
            if (messages > MAX_COMBINED) {
                break;
            }
            entries.add(next);
        }
        return entries;
    }

    private synchronized List<Entry> arrivedByWatermark(Entry except) {
        Instant latestDue = watermark().plus(TOLERANCE);
        return waiting.stream()
                .takeWhile(entry -> !entry.due.isAfter(latestDue))
                .filter(entry -> entry != except)
                .limit(MAX_COMBINED)
                .toList();
    }
}
