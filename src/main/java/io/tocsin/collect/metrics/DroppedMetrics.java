package io.tocsin.collect.metrics;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells whether the mappings of exporters drop a metric that a rule asks for. */
public final class DroppedMetrics {
    private final ExporterSettings settings;
    private final MetricNames names;

    /** For the mappings in force. */
    public DroppedMetrics(ExporterSettings settings) {
        this.settings = settings;
        this.names = new MetricNames(settings);
    }

    /**
     * The entry of {@code drop} because of which a metric never arrives from an exporter.
     *
     * @param metric as a rule names it, so {@code x_per_second} stands for the counter {@code x_total} or {@code x}
     * @return empty if the metric is kept, or if a mapping computes a reading of that name
     */
    public Optional<String> entryFor(String metric) {
        if (settings.computed().stream().anyMatch(computed -> computed.name().equals(metric))) {
            return Optional.empty();
        }
        String stem = metric.replaceFirst("_per_second$", "");
        List<String> onPage = stem.equals(metric)
                ? List.of(metric)
                : Stream.of(stem + "_total", stem)
                        .filter(name -> names.of(name).counter())
                        .toList();
        return onPage.stream()
                .filter(name -> names.of(name).dropped())
                .flatMap(name -> settings.drop().stream()
                        .filter(entry -> MetricNames.anyOf(List.of(entry)).test(name)))
                .findFirst();
    }
}
