package io.tocsin.scenario;

import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import io.tocsin.scenario.SeriesNotation.Kind;
import io.tocsin.scenario.SeriesNotation.Sample;
import io.tocsin.sources.ScrapeHealth;
import io.tocsin.sources.ScrapeHealthMetric;
import io.tocsin.sources.SeriesEnd;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Ends the series of a case as a scrape job does. A page lacks a series from its {@code stale} to its next value. The series with the
 * same node, {@code job} and {@code instance} are one target, whose scrapes are healthy unless one of its signs says otherwise.
 */
final class SimulatedEnds {
    private final Map<Target, ScrapeHealth> targets = new HashMap<>();

    /** The first interval that has lacked each missing series. */
    private final Map<ScenarioSeries, Integer> missingFrom = new IdentityHashMap<>();

    private boolean started;

    private record Target(String cluster, String node, Map<String, String> labels) {
        static Target of(Metric metric) {
            Map<String, String> labels = new HashMap<>(metric.labels());
            labels.keySet().retainAll(Set.of("job", "instance"));
            return new Target(metric.cluster(), metric.node(), labels);
        }
    }

    /** The messages about the series that end with a scrape. */
    List<Telemetry> after(Scenario.Scrape scrape, Instant now) {
        for (ScenarioSeries series : scrape.series()) {
            if (series.message().telemetry() instanceof Metric metric) {
                take(series, metric, scrape.interval(), now);
            }
        }
        started = true;
        targets.values().forEach(health -> health.scraped(scrape.interval(), now));
        List<Telemetry> ends = new ArrayList<>();
        for (ScenarioSeries series : scrape.series()) {
            Integer from = missingFrom.get(series);
            if (from != null && series.message().telemetry() instanceof Metric metric && hasEnded(metric, from)) {
                missingFrom.remove(series);
                Head head = Head.of(metric.cluster(), metric.node(), now, null);
                ends.add(new SeriesEnd.Named(head, now, Set.of(metric.key())).message());
            }
        }
        return ends;
    }

    private void take(ScenarioSeries series, Metric metric, int interval, Instant now) {
        Sample sample = series.samples().get(interval);
        if (sample.kind() == Kind.VALUE) {
            missingFrom.remove(series);
        } else if (sample.kind() == Kind.STALE || !started && series.isMissingAt(interval)) {
            missingFrom.putIfAbsent(series, interval);
            health(metric);
        }
        ScrapeHealthMetric.Kind sign = ScrapeHealthMetric.builtIn(metric.name());
        if (sign != null && sample.kind() != Kind.GAP) {
            health(metric)
                    .take(
                            new ScrapeHealthMetric(sign, metric.name(), metric.labels()),
                            Target.of(metric).labels,
                            sample.value(),
                            interval,
                            now);
        }
    }

    private ScrapeHealth health(Metric metric) {
        return targets.computeIfAbsent(Target.of(metric), any -> new ScrapeHealth());
    }

    private boolean hasEnded(Metric metric, int missingFrom) {
        ScrapeHealth health = health(metric);
        return missingFrom <= health.healthyFrom()
                && !ScrapeHealth.isAmong(health.unreadable(), metric.node(), metric.labels());
    }
}
