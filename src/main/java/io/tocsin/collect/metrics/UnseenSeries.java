package io.tocsin.collect.metrics;

import io.tocsin.model.Head;
import io.tocsin.sources.ScrapeHealth;
import io.tocsin.sources.ScrapeHealthMetric;
import io.tocsin.sources.SeriesEnd;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Ends the series that left a target before this process began to watch it, as during a restart or a failover. Only the monitor
 * knows them, so it is told what else can explain why a series has had no reading since. Guarded by the lock of the target.
 */
final class UnseenSeries {
    private final ExporterSettings settings;
    private final List<String> droppedByJob;
    private final Instant since;

    /** The series of the page that may give no reading; null once {@link #present} is known. */
    private volatile Set<MetricSeries> unread = new HashSet<>();

    private Set<Integer> present;

    /** The signs that have failed ever since the first message; null before it. When one recovers, more series may end. */
    private Set<ScrapeHealthMetric> doubts;

    UnseenSeries(ExporterSettings settings, List<String> droppedByJob, Instant since) {
        this.settings = settings;
        this.droppedByJob = droppedByJob;
        this.since = since;
    }

    /** Whether to call {@link #add} for a series of the page. It needs no lock. */
    boolean wants(MetricSeries series) {
        return unread != null && series.mayGiveNoReading();
    }

    void add(MetricSeries series) {
        if (unread != null && unread.size() < TargetSeries.MOST_MISSING) {
            unread.add(series);
        }
    }

    void remove(MetricSeries series) {
        if (unread != null) {
            unread.remove(series);
        }
    }

    /** Ends nothing, as the list of the page's series cannot be complete. */
    void giveUp() {
        if (doubts == null) {
            unread = null;
            doubts = Set.of();
        }
    }

    /** The message after enough healthy scrapes; null if there is nothing new to say. */
    SeriesEnd due(Head target, ScrapeHealth health) {
        if (doubts == null) {
            // an incomplete list would end series that are present
            present = unread.size() < TargetSeries.MOST_MISSING ? hashes(unread) : null;
            unread = null;
            doubts = new HashSet<>(health.failing());
        } else if (doubts.isEmpty() || !doubts.retainAll(health.failing())) {
            return null;
        }
        List<ScrapeHealthMetric> collectors = doubts.stream()
                .filter(sign ->
                        sign.kind() == ScrapeHealthMetric.Kind.SUCCESS || sign.kind() == ScrapeHealthMetric.Kind.ERROR)
                .toList();
        // an error that names no collector may hide any series
        if (present == null
                || collectors.stream().anyMatch(sign -> !sign.labels().containsKey("collector"))) {
            return null;
        }
        Set<String> dropped = new HashSet<>(settings.drop());
        dropped.addAll(droppedByJob);
        return new SeriesEnd.Unseen(target, since, present, dropped, health.unreadable(), doubted(collectors));
    }

    private static Set<Integer> hashes(Set<MetricSeries> series) {
        return series.stream()
                .flatMap(one -> one.sources().stream())
                .distinct()
                .filter(source -> !source.hasGivenAll())
                .flatMap(source -> source.keys().stream())
                .map(String::hashCode)
                .collect(Collectors.toSet());
    }

    /** The prefixes of the exporters that these signs belong to, and the readings that are computed from their metrics. */
    private Set<String> doubted(List<ScrapeHealthMetric> collectors) {
        Set<String> prefixes = collectors.stream()
                .map(sign -> sign.name().substring(0, sign.name().indexOf('_') + 1))
                .collect(Collectors.toSet());
        Set<String> doubted = new HashSet<>(prefixes);
        for (ExporterSettings.Computed computed : settings.computed()) {
            if (computed.terms().stream().anyMatch(term -> prefixes.stream().anyMatch(term.metric()::startsWith))) {
                doubted.add(computed.name());
            }
        }
        return doubted;
    }
}
