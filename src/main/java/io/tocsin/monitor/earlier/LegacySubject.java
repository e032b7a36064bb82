package io.tocsin.monitor.earlier;

import io.tocsin.model.ComponentHealth;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.FactScope;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.Metric;
import io.tocsin.model.MetricAlert;
import io.tocsin.model.PerformanceAnalysis;
import io.tocsin.model.Reading;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Source;
import io.tocsin.model.ThroughputMetric;
import io.tocsin.model.Trend;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.StoredFinding;
import java.util.List;
import java.util.TreeMap;

/**
 * The subjects under which version 0.1.0 opened alerts: without the labels of most types, and with names joined as they
 * are. An alert that it left open continues under the subject of today.
 */
public final class LegacySubject {
    private LegacySubject() {}

    /** The subject of an alert about a fact in version 0.1.0; null if it had none. */
    public static String of(Object fact) {
        if (fact instanceof Source source) {
            return source.check() == null ? source.node() : source.node() + "/" + source.check();
        }
        if (fact instanceof Trend trend) {
            int labels = trend.subject().endsWith("}") && !"metric".equals(trend.type())
                    ? trend.subject().lastIndexOf('{')
                    : -1;
            return labels < 0 ? trend.subject() : trend.subject().substring(0, labels);
        }
        if (!(fact instanceof Reading reading)) {
            return null;
        }
        if (reading instanceof ExternalAlert) {
            return reading.node() == null ? reading.cluster() : reading.node();
        }
        if (reading instanceof ResourceUsage) {
            return reading.labels().isEmpty()
                    ? reading.node()
                    : reading.node() + "/" + String.join(",", new TreeMap<>(reading.labels()).values());
        }
        String name = name(reading);
        return name == null ? null : reading.node() + "/" + name;
    }

    private static String name(Reading reading) {
        if (reading instanceof Metric metric) {
            return metric.name() + (metric.labels().isEmpty() ? "" : new TreeMap<>(metric.labels()));
        }
        if (reading instanceof ComponentHealth health) {
            return health.component() + (health.storeId().isEmpty() ? "" : "/" + health.storeId());
        }
        return reading instanceof HealthCheck check
                ? check.checkName()
                : reading instanceof LatencyMetric latency
                        ? latency.operation()
                        : reading instanceof ThroughputMetric throughput
                                ? throughput.operation()
                                : reading instanceof MetricAlert alert
                                        ? alert.metricName()
                                        : reading instanceof PerformanceAnalysis analysis ? analysis.component() : null;
    }

    /** The reasons of an alert, except those on a trend that has another key today: the finding on it replaces them. */
    public static List<StoredFinding> withoutTrends(StoredAlert life, Object fact) {
        String series = FactScope.seriesOf(fact);
        return life.because().stream()
                .filter(because ->
                        series == null || because.facts().stream().noneMatch(other -> isFormerTrend(other, series)))
                .toList();
    }

    /** Whether a reason that version 0.1.0 stored is about the series or source of a fact. */
    public static boolean reads(StoredFinding because, Object fact) {
        String series = FactScope.seriesOf(fact);
        return because.facts().stream()
                .anyMatch(other -> series == null
                        ? other instanceof Source source
                                && fact instanceof Source now
                                && now.name().equals(source.name())
                        : series.equals(FactScope.seriesOf(other)) || isFormerTrend(other, series));
    }

    /** Whether a fact is a trend that version 0.1.0 stored, which had no type, of a series that has labels in its key today. */
    private static boolean isFormerTrend(Object fact, String series) {
        return fact instanceof Trend trend && trend.type() == null && series.startsWith(trend.key() + "|");
    }
}
