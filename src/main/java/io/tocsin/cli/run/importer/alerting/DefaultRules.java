package io.tocsin.cli.run.importer.alerting;

import io.tocsin.collect.metrics.Conversion;
import io.tocsin.collect.metrics.DropList;
import io.tocsin.collect.metrics.ExporterSettings;
import io.tocsin.evaluate.rules.AlertInputs;
import io.tocsin.evaluate.rules.InputSelector;
import io.tocsin.evaluate.rules.RuleFiles;
import io.tocsin.evaluate.rules.RuleInput;
import io.tocsin.evaluate.rules.RuleInputs;
import io.tocsin.platform.settings.ShippedFiles;
import io.tocsin.sources.CounterRate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the default rules and mappings do with a metric. Imported rules stand beside them, and must leave them working. */
final class DefaultRules {
    private static final String FOLDER = "rules/";

    private final ExporterSettings mappings = Conversion.shipped().exporters();
    private final DropList dropped = new DropList(mappings.drop());
    private final DropList gauges = new DropList(mappings.gauges());
    private final DropList counters = new DropList(mappings.counters());
    private final Set<String> types;

    /** The names of the readings that rules ask for. */
    private final Set<String> read;

    /** By the name of a reading, the types of the alerts that need it. */
    private final Map<String, Set<String>> alerts = new HashMap<>();

    /** By metric, the readings that mappings compute from it. */
    private final Map<String, Set<ExporterSettings.Computed>> computed = new HashMap<>();

    DefaultRules() throws IOException {
        Map<String, String> texts = new TreeMap<>();
        ShippedFiles.read("").forEach((name, bytes) -> {
            if (name.startsWith(FOLDER) && (name.endsWith(".drl") || name.endsWith(".csv"))) {
                texts.put(name.substring(FOLDER.length()), new String(bytes, StandardCharsets.UTF_8));
            }
        });
        RuleFiles files = new RuleFiles(texts);
        types = files.alertTypes();
        read = RuleInputs.of(files, _ -> true).values().stream()
                .flatMap(DefaultRules::names)
                .collect(Collectors.toSet());
        for (AlertInputs alert : AlertInputs.of(files)) {
            // the further patterns of a rule are about its circumstances, such as the size of a disk
            names(alert.needs().getFirst())
                    .forEach(name ->
                            alerts.computeIfAbsent(name, _ -> new TreeSet<>()).add(alert.alertType()));
        }
        mappings.computed()
                .forEach(reading -> reading.terms()
                        .forEach(term -> computed.computeIfAbsent(term.metric(), _ -> new HashSet<>())
                                .add(reading)));
    }

    private static Stream<String> names(List<RuleInput> inputs) {
        return inputs.stream()
                .flatMap(input -> input.selectors().stream())
                .filter(selector -> selector.operator() == InputSelector.Operator.EQUALS)
                .flatMap(selector -> selector.field().equals("resourceType")
                        ? selector.values().stream().map(type -> type.toLowerCase(Locale.ROOT) + "_usage")
                        : selector.isName() ? selector.values().stream() : Stream.empty());
    }

    boolean raise(String alertType) {
        return types.contains(alertType);
    }

    boolean drop(String metric) {
        return dropped.hasAllOf(metric);
    }

    /** Whether a mapping lists it as a gauge. */
    boolean declareGauge(String metric) {
        return gauges.hasAllOf(metric);
    }

    /** Whether a rule or a mapping depends on it, in whichever form. */
    boolean use(String metric) {
        return read.contains(metric) || read.contains(CounterRate.nameOf(metric)) || computed.containsKey(metric);
    }

    /** Whether they {@link #use} it as a counter, so that it has to stay one. */
    boolean useAsCounter(String metric) {
        boolean likeCounter = Stream.of("_total", "_count", "_sum").anyMatch(metric::endsWith) && !read.contains(metric)
                || CounterRate.isCounter(metric)
                || counters.hasAllOf(metric)
                || read.contains(CounterRate.nameOf(metric));
        return likeCounter && use(metric) && !declareGauge(metric);
    }

    /** The types of the alerts that watch a metric, sorted. */
    Set<String> alertsOn(String metric) {
        Set<String> found = new TreeSet<>(alerts.getOrDefault(metric, Set.of()));
        found.addAll(alerts.getOrDefault(CounterRate.nameOf(metric), Set.of()));
        for (ExporterSettings.Computed reading : computed.getOrDefault(metric, Set.of())) {
            switch (reading.type()) {
                case HEALTH_CHECK -> found.add("health_check_failed");
                case RESOURCE_USAGE -> found.addAll(alerts.getOrDefault(reading.name() + "_usage", Set.of()));
                case METRIC, THROUGHPUT -> {}
            }
            found.addAll(alerts.getOrDefault(reading.name(), Set.of()));
        }
        return found;
    }
}
