package io.tocsin.collect.metrics;

import io.tocsin.collect.ZfsPools;
import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import io.tocsin.sources.SeriesKeyParts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The samples of one scrape or request. Not thread-safe. */
public final class SampleBatch {
    /** The value of a sample that ends its series: Prometheus' stale marker, a NaN of its own. */
    public static final double END = Double.longBitsToDouble(0x7ff0000000000002L);

    /** Some processors set this bit of a NaN when they copy it. */
    private static final long QUIET = 0x0008000000000000L;

    private static final long END_BITS = 0x7ff0000000000002L | QUIET;

    /** A clock that is further ahead, in milliseconds, is not believed. */
    private static final long AHEAD = Duration.ofMinutes(10).toMillis();

    /** How far back the reading of a scrape is dated at most, in milliseconds; well within what counts as the present. */
    private static final long SCRAPED_BACK = Duration.ofSeconds(30).toMillis();

    private final Instant receivedAt;
    private final long receivedMillis;
    private final Duration ttl;
    private final List<Telemetry> telemetry = new ArrayList<>();
    private final List<SeriesGroup> groups = new ArrayList<>();
    private final ZfsPools pools;
    private final OwnLabels ownLabels;
    private final Function<Metric, SeriesKeyParts> keys;
    private final List<ZfsPools.Dataset> datasets = new ArrayList<>();
    private Instant observed;
    private long observedMillis;

    /** No reading is dated earlier, milliseconds since 1970. */
    private long earliest;

    SampleBatch(
            Instant receivedAt,
            Duration ttl,
            ZfsPools pools,
            OwnLabels ownLabels,
            Function<Metric, SeriesKeyParts> keys) {
        this.keys = keys;
        this.ownLabels = ownLabels;
        this.pools = pools;
        this.receivedAt = receivedAt;
        this.receivedMillis = receivedAt.toEpochMilli();
        this.ttl = ttl;
        this.observed = receivedAt;
        this.observedMillis = receivedMillis;
    }

    /**
     * Says that the samples were asked for just now. They are the newest that their source has, so an early timestamp shows
     * neither a backlog nor a wrong clock: it counts for rates, and its reading is of the present.
     *
     * @return this batch
     */
    public SampleBatch scraped() {
        earliest = receivedMillis - SCRAPED_BACK;
        return this;
    }

    /**
     * Adds a sample. One that is not a number becomes no reading.
     *
     * @param value {@link #END} ends the series; a later sample begins it anew
     * @param timestampMillis when it was observed, in milliseconds since 1970; 0 if the source does not say so. An earlier
     *     time, such as the zero time of Go, counts as 0
     */
    public void add(MetricSeries series, double value, long timestampMillis) {
        if (series.ignored()) {
            return;
        }
        if (isEnd(value)) {
            series.end();
            return;
        }
        long at = time(timestampMillis);
        for (int i = 0; series.members != null && i < series.members.length; i++) {
            GroupMember member = series.members[i];
            GroupMember present = member.group.add(member, value, at, this);
            if (present != member) {
                series.members[i] = present;
            }
        }
        series.read(value, at, this);
    }

    /**
     * Adds a sample of a counter that is told as its increase.
     *
     * @param sinceMillis when the increase began; 0 if the source does not say so, which is since the sample before
     */
    public void addIncrease(MetricSeries series, double increase, long sinceMillis, long timestampMillis) {
        if (!series.ignored()) {
            add(series, series.sum(increase, sinceMillis, time(timestampMillis)), timestampMillis);
        }
    }

    /**
     * Adds a histogram whose buckets arrive together.
     *
     * @param series of the type {@link MetricType#WHOLE_HISTOGRAM}
     * @param bounds upper bounds of the buckets but the last, in ascending order
     * @param cumulativeCounts for each bound the number of observations up to it, and then the number of all
     * @param sum the sum of all observations; NaN if the source does not say so
     * @param delta whether the counts are those since the histogram before, not since the start of the source
     */
    public void addHistogram(
            MetricSeries series,
            double[] bounds,
            long[] cumulativeCounts,
            double sum,
            long timestampMillis,
            boolean delta) {
        if (series.histogram != null) {
            series.histogram.add(bounds, cumulativeCounts, sum, time(timestampMillis), delta, this);
        }
    }

    /** What the samples have become. Call it once, after the last sample. */
    public List<Telemetry> telemetry() {
        for (SeriesGroup group : groups) {
            group.finish(this);
        }
        groups.clear();
        if (!datasets.isEmpty()) {
            telemetry.addAll(pools.disks(datasets));
            datasets.clear();
        }
        ownLabels.drainFormerNodes(receivedAt, telemetry);
        return telemetry;
    }

    /** Whether a value is {@link #END}. */
    public static boolean isEnd(double value) {
        return value != value && (Double.doubleToRawLongBits(value) | QUIET) == END_BITS;
    }

    private long time(long timestampMillis) {
        return timestampMillis <= 0 || timestampMillis > receivedMillis + AHEAD ? receivedMillis : timestampMillis;
    }

    Instant observed(long sampledAt) {
        long at = Math.max(sampledAt, earliest);
        if (at != observedMillis) {
            observed = Instant.ofEpochMilli(at);
            observedMillis = at;
        }
        return observed;
    }

    Instant receivedAt() {
        return receivedAt;
    }

    Duration ttl() {
        return ttl;
    }

    /** The parts of a reading's key, as an object that other series have too. */
    SeriesKeyParts keyParts(Metric first) {
        return keys.apply(first);
    }

    /** Notes a group that has new samples. */
    void touched(SeriesGroup group) {
        groups.add(group);
    }

    /** Adds what becomes a reading together with the other datasets of its pool. */
    void addDataset(ZfsPools.Dataset dataset) {
        datasets.add(dataset);
    }

    void addReading(Telemetry reading) {
        telemetry.add(reading);
    }
}
