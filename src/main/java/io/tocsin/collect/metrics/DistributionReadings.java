package io.tocsin.collect.metrics;

import io.tocsin.model.CounterStep;
import io.tocsin.model.Head;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.Metric;
import io.tocsin.model.Percentile;
import io.tocsin.model.Reading;
import io.tocsin.model.SystemState;
import io.tocsin.model.Text;
import io.tocsin.sources.CounterRate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Makes readings of what a histogram or summary has counted since the sample before: {@code latency} if it measures the time of
 * operations that a caller waits for, otherwise {@code metric}. Not thread-safe.
 */
final class DistributionReadings {
    private static final Map<String, Double> MILLIS =
            Map.of("_seconds", 1000.0, "_milliseconds", 1.0, "_microseconds", 0.001);
    private static final Map<Percentile, Double> QUANTILES =
            Map.of(Percentile.P50, 0.5, Percentile.P95, 0.95, Percentile.P99, 0.99);
    private static final List<Percentile> OF_HISTOGRAMS = List.of(Percentile.P50, Percentile.P95, Percentile.P99);

    /** A source that reports no operations for so long, in milliseconds, says that the last latency is no longer true. */
    private static final long IDLE_AFTER = Duration.ofMinutes(5).toMillis();

    private final Origin origin;
    private final Origin ofStatistics;
    private final String name;
    private final KeptBuckets kept;
    private final boolean givesRate;

    /** The name without its unit; null if the values are no latencies. */
    private final String operation;

    private final double toMillis;

    /** The keys of the series, by percentile, and then that of the rate. */
    private final String[] keys = new String[Percentile.values().length + 1];

    /** What {@link #plain} has added to its name. */
    private List<String> suffixes = List.of();

    /** Since when there were no operations, milliseconds since 1970; the largest number while there are some. */
    private long idleSince = Long.MAX_VALUE;

    /** The round in which that was last reported. */
    private long idleReported;

    /**
     * @param rule that of its name without {@code _bucket}, {@code _sum} or {@code _count}
     * @param givesRate false if its count is a gauge, as a total would otherwise add up both
     */
    DistributionReadings(Origin origin, MetricNames.Rule rule, boolean givesRate) {
        this.givesRate = givesRate;
        this.kept = rule.buckets();
        this.origin = origin;
        this.name = rule.name();
        String unit =
                MILLIS.keySet().stream().filter(name::endsWith).findFirst().orElse(null);
        boolean latency = unit != null && name.length() > unit.length() && rule.waiting() != MetricNames.Waiting.NOBODY;
        this.operation = latency ? name.substring(0, name.length() - unit.length()) : null;
        this.ofStatistics =
                rule.waiting() == MetricNames.Waiting.UNKNOWN && latency ? origin.marked(Head.UNAWAITED) : origin;
        this.toMillis = latency ? MILLIS.get(unit) : 1;
    }

    /** Adds the number of operations a second; while there are none, also that the latency has ended, every few minutes. */
    void rate(CounterStep counted, long millis, long at, SampleBatch batch) {
        double operations = counted.increase();
        if (givesRate) {
            add(
                    new Metric(
                            head(at, batch, keys.length - 1),
                            CounterRate.nameOf(name + "_count"),
                            operations * 1000 / millis,
                            counted),
                    keys.length - 1,
                    batch);
        }
        if (operation != null) {
            idleSince = operations > 0 ? Long.MAX_VALUE : Math.min(idleSince, at - millis);
            // it may have been refused: remote write repeats the request, a scrape is lost
            boolean due = idleReported == at || at - idleReported >= IDLE_AFTER;
            if (at >= idleSince && at - idleSince >= IDLE_AFTER && due) {
                idleReported = at;
                batch.addReading(new SystemState(
                        origin.head(batch.observed(at), batch.receivedAt(), batch.ttl(), null),
                        SystemState.NO_OPERATIONS,
                        Map.of("operation", operation)));
            }
        }
    }

    boolean keepsBuckets() {
        return kept != null;
    }

    /** Adds the rates of the buckets that it {@linkplain #keepsBuckets keeps}, given the bounds and steps of all. */
    void buckets(double[] bounds, List<CounterStep> steps, long millis, long at, SampleBatch batch) {
        kept.read(origin, bounds, steps, millis, at, batch);
    }

    /**
     * Adds the percentiles of the observations in some buckets.
     *
     * @param bounds upper bounds in ascending order, the last one infinite
     * @param counts observations up to each bound since the sample before
     * @param sum their sum; NaN if unknown
     */
    void percentiles(double[] bounds, double[] counts, double sum, long at, SampleBatch batch) {
        double before = 0;
        for (int i = 0; i < counts.length; i++) {
            // buckets that were read one after the other may contradict each other by a few observations
            counts[i] = Math.max(counts[i], before);
            before = counts[i];
        }
        for (Percentile percentile : OF_HISTOGRAMS) {
            double value = HistogramQuantile.of(QUANTILES.get(percentile), bounds, counts, sum);
            if (Double.isFinite(value)) {
                statistic(percentile, value, before, at, batch);
            }
        }
    }

    /** Adds the mean of the observations. */
    void average(double sum, double operations, long at, SampleBatch batch) {
        if (Double.isFinite(sum)) {
            statistic(Percentile.AVG, sum / operations, operations, at, batch);
        }
    }

    /**
     * Adds a statistic of the observations.
     *
     * @param operations their number; NaN if unknown
     */
    void statistic(Percentile statistic, double value, double operations, long at, SampleBatch batch) {
        int place = statistic.ordinal();
        Head head = ofStatistics.head(batch.observed(at), batch.receivedAt(), batch.ttl(), keys[place]);
        add(
                operation == null
                        ? new Metric(head, name + "_" + statistic.wire(), value)
                        : new LatencyMetric(
                                head,
                                operation,
                                value * toMillis,
                                statistic,
                                Double.isNaN(operations) ? null : Math.round(operations)),
                place,
                batch);
    }

    /** Adds a quantile that a summary tells, as it is. */
    void quantile(double quantile, double value, double operations, long at, SampleBatch batch) {
        Percentile known = quantile == 0
                ? Percentile.MIN
                : quantile == 1
                        ? Percentile.MAX
                        : Arrays.stream(Percentile.values())
                                .filter(one -> QUANTILES.getOrDefault(one, -1.0) == quantile)
                                .findFirst()
                                .orElse(null);
        if (known != null) {
            statistic(known, value, operations, at, batch);
        } else {
            plain("_p" + Text.number(quantile * 100).replace('.', '_'), value, at, batch);
        }
    }

    /** Adds a value that is no statistic of the observations. */
    void plain(String suffix, double value, long at, SampleBatch batch) {
        if (!suffixes.contains(suffix)) {
            suffixes = Stream.concat(suffixes.stream(), Stream.of(suffix)).toList();
        }
        batch.addReading(new Metric(
                origin.head(batch.observed(at), batch.receivedAt(), batch.ttl(), null), name + suffix, value));
    }

    Origin origin() {
        return origin;
    }

    String name() {
        return name;
    }

    /** The keys of the readings that it has made or may make. */
    List<String> keys() {
        List<String> all = new ArrayList<>();
        all.add(new Metric(origin.head(), CounterRate.nameOf(name + "_count"), 0).key());
        for (Percentile statistic : Percentile.values()) {
            all.add(
                    operation == null
                            ? new Metric(origin.head(), name + "_" + statistic.wire(), 0).key()
                            : new LatencyMetric(origin.head(), operation, 0, statistic, null).key());
        }
        suffixes.forEach(suffix -> all.add(new Metric(origin.head(), name + suffix, 0).key()));
        if (kept != null) {
            all.addAll(kept.keys(origin));
        }
        return all;
    }

    /** Whether it has made the rate and a statistic, which it does not while there are no operations. */
    boolean hasGivenAll() {
        return Arrays.stream(keys).filter(Objects::nonNull).count() > 1;
    }

    private Head head(long at, SampleBatch batch, int place) {
        return origin.head(batch.observed(at), batch.receivedAt(), batch.ttl(), keys[place]);
    }

    private void add(Reading reading, int place, SampleBatch batch) {
        keys[place] = reading.key();
        batch.addReading(reading);
    }
}
