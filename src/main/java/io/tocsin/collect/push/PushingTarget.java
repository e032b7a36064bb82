package io.tocsin.collect.push;

import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.collect.metrics.TargetSeries;
import io.tocsin.model.Head;
import io.tocsin.model.Telemetry;
import io.tocsin.sources.ScrapeHealthMetric;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/**
 * One target of a sender. It knows since when its samples have been arriving, which tells a counter that is new on it from one that
 * is new to Tocsin. While it has a series {@code up}, it also follows the series that leave it. Thread-safe.
 */
final class PushingTarget {
    /** A sender spreads the series of a target over several requests, which all arrive within this time. */
    static final long SPREAD = Duration.ofSeconds(30).toMillis();

    /** After a silence of this length, its series may have been forgotten. */
    private static final long SILENCE = Duration.ofMinutes(10).toMillis();

    /**
     * The longest interval of a series, as in Prometheus. The results of recording rules have the labels of a target but an interval of
     * their own, so a series that has not arrived since the start is missing only after this time.
     */
    private static final Duration LONGEST_INTERVAL = Duration.ofMinutes(5);

    /** The replicas of a Prometheus and the paths of a kubelet each have a series {@code up}. */
    private static final int MOST_UPS = 16;

    private final MetricsMapper mapper;
    private final String cluster;
    private final String node;
    private final AtomicReference<PushingTarget> ofInstance;

    /** The labels of its series {@code up}, the oldest first. */
    private final List<Map<String, String>> ups = new ArrayList<>(1);

    private volatile TargetSeries series;
    private volatile long since;
    private volatile long last;

    /** @param ofInstance shared by all nodes with its job and instance: the one of them that has {@code up} */
    PushingTarget(MetricsMapper mapper, String cluster, String node, AtomicReference<PushingTarget> ofInstance) {
        this.mapper = mapper;
        this.cluster = cluster;
        this.node = node;
        this.ofInstance = ofInstance;
    }

    /** Takes note of a sample that arrives at an instant, in milliseconds since 1970; returns whether all series of the target were known by then. */
    boolean wasKnownAt(long receivedAt) {
        if (receivedAt != last) {
            since = Math.abs(receivedAt - last) >= SILENCE ? receivedAt : since;
            last = receivedAt;
        }
        return receivedAt - since >= SPREAD;
    }

    /**
     * Follows its series; null if nothing tells of its scrapes. A series that names another node than its exporter's, as those of
     * kube-state-metrics do, goes with the scrapes of that exporter.
     */
    TargetSeries series() {
        TargetSeries own = series;
        PushingTarget exporter = own == null && last - since >= SPREAD ? ofInstance.get() : null;
        return exporter == null ? own : exporter.series;
    }

    /** Notes that it has a series {@code up} with these labels. */
    synchronized void scrapedAs(Map<String, String> labels, Instant now) {
        if (!ups.contains(labels)) {
            if (ups.size() == MOST_UPS) {
                ups.remove(0);
            }
            ups.add(labels);
        }
        if (series == null) {
            series = mapper.watch(List.of(), now, LONGEST_INTERVAL);
            ofInstance.set(this);
        }
    }

    /** Takes a sample of a sign, with its timestamp. */
    synchronized void sign(ScrapeHealthMetric sign, double value, long at, Instant now) {
        ups.forEach(labels -> series.sign(sign, labels, value, at, now));
    }

    /** Takes a sample of {@code up}, whose stale marker says that there are no more scrapes with its labels. */
    synchronized void scraped(Map<String, String> labels, double value, long at, Instant now) {
        if (Double.isNaN(value)) {
            ups.remove(labels);
            series = ups.isEmpty() ? null : series;
        } else if (series != null) {
            series.scraped(at, value != 0, 0, now);
        }
    }

    /** The messages about the series that have ended since the last call. */
    synchronized List<Telemetry> drainEnded(Instant now) {
        Head head = Head.of(cluster, node, now, LONGEST_INTERVAL.multipliedBy(3));
        return series == null ? List.of() : series.drainEnded(head.labelled(ups.get(ups.size() - 1)));
    }

    /** Has these messages sent again. */
    synchronized void undelivered(List<Telemetry> ends) {
        if (series != null) {
            series.undelivered(ends);
        }
    }
}
