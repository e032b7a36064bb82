package io.tocsin.collect.metrics;

import io.tocsin.model.CounterStep;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.sources.CounterRate;
import io.tocsin.sources.ScrapeHealthMetric;
import io.tocsin.sources.SeriesKeyParts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A series of a metrics protocol, found once by {@link MetricsMapper#series} and kept by the protocol, so that each
 * further sample costs no look-up of its labels.
 */
public final class MetricSeries {
    /** One that nothing uses. */
    static final MetricSeries IGNORED = new MetricSeries(null, null, false, null, null);

    private final Origin origin;

    /** The name of its own readings; null if there are none. */
    private final String name;

    /** Null unless it is a counter; guarded by this. */
    private final CounterRate counter;

    /** Its places in groups of series; null if there are none. */
    final GroupMember[] members;

    /** The histograms whose buckets arrive together; null for all other series. */
    final WholeHistogram histogram;

    /** Shared with other series, as a whole key would take more memory than all else; null until its first reading. */
    private SeriesKeyParts key;

    /** Null unless it says whether the page of its target is complete. */
    private ScrapeHealthMetric sign;

    private boolean content;

    /** Null as long as its samples have no timestamp. */
    private Stamp stamp;

    /** The newest timestamp that {@link #isOld} has seen, and since when the series has it by Tocsin's clock. */
    private static final class Stamp {
        private long millis;
        private long since;
    }

    MetricSeries(Origin origin, String name, boolean counter, GroupMember[] members, WholeHistogram histogram) {
        this.origin = origin;
        this.name = name;
        this.counter = counter ? new CounterRate() : null;
        this.members = members;
        this.histogram = histogram;
    }

    /** Sets what it says about its page, before it is used. Returns the series to use, as {@link #IGNORED} is shared. */
    MetricSeries onPage(ScrapeHealthMetric itsSign, boolean isContent) {
        if (this == IGNORED) {
            return itsSign == null ? this : new MetricSeries(null, null, false, null, null).onPage(itsSign, isContent);
        }
        sign = itsSign;
        content = isContent;
        return this;
    }

    /** What it says about the health of its scrape, also if it is {@link #ignored}; null for most series. */
    public ScrapeHealthMetric sign() {
        return sign;
    }

    /** Whether it is about something else than the runtime of its exporter. */
    boolean isContent() {
        return content;
    }

    /** False if it is known that all readings which depend on it have been made. */
    boolean mayGiveNoReading() {
        return members != null || histogram != null || name != null && key == null;
    }

    /** All that makes readings of its samples. */
    List<ReadingSource> sources() {
        List<ReadingSource> sources = new ArrayList<>(2);
        if (name != null) {
            sources.add(new Own(
                    key == null ? new Metric(origin.head(), name, 0).key() : key.key(name), origin, key != null));
        }
        for (int i = 0; members != null && i < members.length; i++) {
            sources.add(members[i].group);
        }
        if (histogram != null) {
            sources.add(histogram);
        }
        return sources;
    }

    /** The readings that a series gives alone, known by their key. */
    private record Own(String id, Origin origin, boolean hasGivenAll) implements ReadingSource {
        @Override
        public List<String> keys() {
            return List.of(id);
        }
    }

    /** Whether no sample of it becomes a reading, so that the protocol may skip them. */
    public boolean ignored() {
        return name == null && members == null && histogram == null;
    }

    /** Whether it is what kube-state-metrics says about a machine. */
    public boolean describesKubernetesNode() {
        return name != null && name.startsWith("kube_node_");
    }

    /**
     * Whether a sample is left over from the past: its timestamp has stayed the same for longer than a limit. The first one of a
     * series is as old as it says. Samples of a source whose clock is behind are not old from the second one on.
     *
     * @param timestampMillis of the sample, in milliseconds since 1970
     * @param now when it arrived, likewise
     */
    public synchronized boolean isOld(long timestampMillis, long now, Duration limit) {
        if (stamp == null) {
            stamp = new Stamp();
        }
        if (timestampMillis != stamp.millis) {
            stamp.since = stamp.millis == 0 ? Math.min(timestampMillis, now) : now;
            stamp.millis = timestampMillis;
        }
        return now - stamp.since > limit.toMillis();
    }

    /**
     * Says, before its first sample, that the series is new on a target which was known without it. A counter has then begun at
     * zero, so its first value counts as an increase, with the rate that its second sample gives.
     */
    public void appeared() {
        if (counter != null) {
            synchronized (this) {
                counter.appeared();
            }
        }
        for (int i = 0; members != null && i < members.length; i++) {
            members[i].group.appeared(members[i]);
        }
        if (histogram != null) {
            histogram.appeared();
        }
    }

    /** Adds the reading of a sample to its batch, if it has become one. */
    void read(double value, long at, SampleBatch batch) {
        // a counter without readings of its own, too: its increases are added to the last value
        double read = value;
        CounterStep step = null;
        if (counter != null) {
            synchronized (this) {
                read = counter.take(value, at);
                step = counter.step();
            }
        }
        if (name != null && Double.isFinite(read)) {
            SeriesKeyParts known = key;
            Head head = origin.head(
                    batch.observed(at), batch.receivedAt(), batch.ttl(), known == null ? null : known.key(name));
            Metric reading = new Metric(head, name, read, step);
            if (known == null) {
                key = batch.keyParts(reading);
            }
            batch.addReading(reading);
        }
    }

    /** As {@link CounterRate#sum}; the increase itself if it is no counter. */
    synchronized double sum(double increase, long since, long at) {
        return counter == null ? increase : counter.sum(increase, since, at);
    }

    /** Forgets the samples so far. */
    void end() {
        if (counter != null) {
            synchronized (this) {
                counter.end();
            }
        }
        if (members != null) {
            for (GroupMember member : members) {
                member.group.leave(member);
            }
        }
        if (histogram != null) {
            histogram.end();
        }
    }
}
