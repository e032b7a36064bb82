package io.tocsin.collect.metrics;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.collect.MappingSettings;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.sources.HeapBudget;
import java.util.List;
import java.util.Set;

/** Creates values of this package with defaults for what most tests leave open. */
public final class MetricsFixtures {
    private MetricsFixtures() {}

    /** A sum. */
    public static ExporterSettings.Term term(
            String metric, List<LabelMatcher> matchers, boolean subtracted, boolean optional) {
        return new ExporterSettings.Term(
                metric, matchers, subtracted, optional, ExporterSettings.Term.Figure.SUM, false);
    }

    /** With the labels that name clusters and nodes; no exporter is known. */
    public static MetricsMapper metricsMapper(MappingSettings mapping) {
        return new MetricsMapper(
                mapping, ExporterSettings.NONE, Set.of(), 1_000_000, HeapBudget.unlimited(), new SimpleMeterRegistry());
    }
}
