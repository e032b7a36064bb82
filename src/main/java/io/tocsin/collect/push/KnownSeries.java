package io.tocsin.collect.push;

import io.tocsin.collect.metrics.MetricSeries;
import io.tocsin.collect.metrics.TargetSeries;
import java.time.Instant;
import java.util.function.Function;

/** A series that was pushed before: where its samples go, or why they are refused; and its interval. */
final class KnownSeries {
    private final MetricSeries series;
    private final ScrapedTargets.Up up;
    private final PushingTarget target;
    private final String fault;

    // Written by the requests of the series, which its sender sends one after the other. A lost update costs a wrong
    // time to live of one reading.
    private long lastAt;
    private long interval;

    /** The timestamp of its stale marker; 0 unless that is its newest sample. */
    private long staleAt;

    /** Null unless it only stands for a series whose node or cluster depends on the labels of its target. */
    private Waiting waiting;

    /** Null until the cache was asked for room. */
    private SeriesCache.Claim claim;

    /** A series that waits for the series {@code up} of its target, which a sender puts after the other samples of a scrape. */
    private static final class Waiting {
        private final Function<Boolean, KnownSeries> find;
        private KnownSeries found;
        private long since;
        private long skippedAt;

        Waiting(Function<Boolean, KnownSeries> find) {
            this.find = find;
        }

        synchronized KnownSeries settled(long receivedAt, long timestamp) {
            if (found == null) {
                since = since == 0 ? receivedAt : since;
                found = find.apply(receivedAt - since >= PushingTarget.SPREAD);
                if (found == null) {
                    skippedAt = timestamp;
                } else {
                    // after a skipped sample, a counter is not new on its target
                    found.intervalAt(skippedAt);
                }
            }
            return found;
        }
    }

    private KnownSeries(MetricSeries series, ScrapedTargets.Up up, PushingTarget target, String fault) {
        this.target = target;
        this.series = series;
        this.up = up;
        this.fault = fault;
    }

    /**
     * A series that is taken.
     *
     * @param up the same series, if it tells whether a target answers; null for most series
     */
    static KnownSeries of(MetricSeries series, ScrapedTargets.Up up, PushingTarget target) {
        return new KnownSeries(series, up, target, null);
    }

    /**
     * A series that cannot be taken.
     *
     * @param fault what was found and what is allowed; safe to print
     */
    static KnownSeries refused(String fault) {
        return new KnownSeries(null, null, null, fault);
    }

    /**
     * Stands for a series until its target is known.
     *
     * @param find is told whether the wait is over, and may return null until then
     */
    static KnownSeries waiting(Function<Boolean, KnownSeries> find) {
        KnownSeries standIn = new KnownSeries(null, null, null, null);
        standIn.waiting = new Waiting(find);
        return standIn;
    }

    /** The series that takes a sample, which is mostly this one; null while it is {@link #waiting}. Milliseconds since 1970. */
    KnownSeries settled(long receivedAt, long timestamp) {
        return waiting == null ? this : waiting.settled(receivedAt, timestamp);
    }

    /** This series, with what it holds of the cache's budget. */
    KnownSeries with(SeriesCache.Claim its) {
        claim = its;
        return this;
    }

    SeriesCache.Claim claim() {
        return claim;
    }

    /** False if it lasts for one request only, so that nothing else may keep it. */
    boolean isRemembered() {
        return claim == null || claim.isGranted();
    }

    /** What a sample takes in its request: the key of its reading, and the series itself if that is not remembered. */
    long sampleBytes() {
        return claim == null ? 0 : claim.keyBytes() + (claim.isGranted() ? 0 : claim.bytes());
    }

    /** Whether there is room for it to keep so many bytes of its samples. */
    boolean keep(int bytes) {
        return claim == null || claim.keep(bytes);
    }

    /** Null if it is refused. */
    MetricSeries series() {
        return series;
    }

    /** The same series, if it tells whether a target answers; null for most series. */
    ScrapedTargets.Up up() {
        return up;
    }

    /** Why it is refused; null if it is not. */
    String fault() {
        return fault;
    }

    /** Takes note that a sample has arrived, before {@link #intervalAt}; the first one may show that the series is new on its target. */
    void arrived(long receivedAt) {
        if (target.wasKnownAt(receivedAt) && lastAt == 0 && !series.ignored()) {
            series.appeared();
        }
    }

    /** Takes note of a sample; returns the milliseconds since the one before, 0 if there was none. */
    long intervalAt(long timestamp) {
        if (timestamp > lastAt) {
            interval = lastAt == 0 ? 0 : timestamp - lastAt;
            lastAt = timestamp;
        }
        return interval;
    }

    PushingTarget target() {
        return target;
    }

    /** Takes note of a sample that is no stale marker. */
    void present(long timestamp) {
        if (timestamp <= staleAt) {
            return;
        }
        TargetSeries all = target.series();
        if (all != null && !isRemembered()) {
            all.lostTrack();
        } else if (all != null) {
            if (staleAt != 0) {
                all.returned(series);
            }
            all.present(series, timestamp);
        }
        staleAt = 0;
    }

    /** Takes note of a stale marker; false if the series has a later sample. */
    boolean markStale(long timestamp) {
        if (timestamp < lastAt) {
            return false;
        }
        staleAt = timestamp;
        return true;
    }

    /** Tells its target that it is missing, unless it has returned since its stale marker. */
    void reportIfStale(Instant now) {
        TargetSeries all = staleAt == 0 || !isRemembered() ? null : target.series();
        if (all != null) {
            all.left(series, staleAt, now);
        }
    }
}
