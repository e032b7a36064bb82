package io.tocsin.monitor.readings;

import io.tocsin.model.Head;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.Limit;
import io.tocsin.model.Percentile;
import io.tocsin.model.Reading;
import io.tocsin.model.ThroughputMetric;
import io.tocsin.model.Timing;
import io.tocsin.sources.HeapEstimate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;

/** Aggregates {@link Timing}s to throughput and latency readings, per node, operation and window of time. */
public final class TimingWindows {
    @Limit("operations with timings of a monitored cluster")
    private static final int MAX_OPERATIONS = 10_000;

    /** A histogram takes up to 100 KB, too much for each of many operations that are seldom called. */
    private static final int MAX_WITHOUT_HISTOGRAM = 500;

    private static final long MAX_MICROS = Duration.ofHours(24).toNanos() / 1000;

    private final Duration length;
    private final Map<String, Operation> operations = new LinkedHashMap<>();
    private Instant end;

    /** Operations with long labels count as so many further ones. */
    private long surplus;

    private static final class Operation {
        private final Timing first;
        private long[] micros = new long[2];
        private int count;
        private Histogram histogram;

        private Operation(Timing first) {
            this.first = first;
        }

        private void add(long duration) {
            if (count == MAX_WITHOUT_HISTOGRAM) {
                histogram = histogram();
                histogram.recordValue(duration);
                return;
            }
            if (count == micros.length) {
                micros = Arrays.copyOf(micros, 2 * count);
            }
            micros[count++] = duration;
        }

        private Histogram histogram() {
            if (histogram != null) {
                return histogram;
            }
            Histogram all = new Histogram(3);
            all.setAutoResize(true);
            for (int i = 0; i < count; i++) {
                all.recordValue(micros[i]);
            }
            return all;
        }
    }

    public TimingWindows(Duration length) {
        this.length = length;
    }

    /** Adds a timing to the current window; returns false if there are too many operations. */
    boolean add(Timing timing, Instant now) {
        if (end == null) {
            long millis = length.toMillis();
            end = Instant.ofEpochMilli((now.toEpochMilli() / millis + 1) * millis);
        }
        // any reading of the operation names the series that its timings make
        String name = new ThroughputMetric(timing.head(), timing.operation(), null, null, 0).key();
        if (!operations.containsKey(name)) {
            if (operations.size() + surplus >= MAX_OPERATIONS) {
                return false;
            }
            surplus += HeapEstimate.excess(timing) / HeapEstimate.SERIES;
        }
        Operation operation = operations.computeIfAbsent(name, key -> new Operation(timing));
        operation.add(Math.min(MAX_MICROS, Math.max(0, Math.round(timing.durationMs() * 1000))));
        return true;
    }

    /** Drops the timings of a node that is gone, which would bring it back. */
    void forget(String node) {
        operations.values().removeIf(operation -> node.equals(operation.first.node()));
    }

    /** When the current window ends; null if it has no timings. */
    Instant next() {
        return end;
    }

    /** Closes the window if it has ended and returns its readings. */
    List<Reading> due(Instant now) {
        if (end == null || end.isAfter(now)) {
            return List.of();
        }
        List<Reading> readings = new ArrayList<>();
        operations.values().forEach(operation -> addReadings(operation, readings));
        operations.clear();
        surplus = 0;
        end = null;
        return readings;
    }

    private void addReadings(Operation operation, List<Reading> readings) {
        Timing first = operation.first;
        Head head = new Head(
                first.cluster(),
                first.node(),
                end,
                end,
                first.labels(),
                length.multipliedBy(3),
                true,
                null,
                first.head().infoLabels());
        Histogram micros = operation.histogram();
        long count = micros.getTotalCount();
        double millis = length.toMillis();
        readings.add(new ThroughputMetric(head, first.operation(), count, millis, count / (millis / 1000)));
        for (Percentile percentile : Percentile.values()) {
            double value = switch (percentile) {
                case P50 -> micros.getValueAtPercentile(50);
                case P95 -> micros.getValueAtPercentile(95);
                case P99 -> micros.getValueAtPercentile(99);
                case MAX -> micros.getMaxValue();
                case MIN -> micros.getMinValue();
                case AVG -> micros.getMean();
            };
            readings.add(new LatencyMetric(head, first.operation(), value / 1000.0, percentile, count));
        }
    }
}
