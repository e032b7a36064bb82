package io.tocsin.cli.rules.draft;

import io.tocsin.evaluate.parse.EventSpec;
import io.tocsin.evaluate.parse.WindowNeeds;
import io.tocsin.evaluate.rules.RuleFiles;
import io.tocsin.evaluate.rules.RuleInput;
import io.tocsin.evaluate.rules.RuleInputs;
import io.tocsin.model.ClusterHealth;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.MetricAlert;
import io.tocsin.model.PerformanceAnalysis;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Source;
import io.tocsin.model.ThroughputMetric;
import io.tocsin.record.ReadingSelection;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The readings that some rules need.
 *
 * @param lookBack how long their windows, totals, events and trends take to fill
 */
record NeededReadings(ReadingSelection selection, Duration lookBack) {
    /** A trend compares with the hour before its last minutes. */
    private static final Duration BASELINE = Duration.ofMinutes(75);

    /** What fits into the address of a request. */
    private static final int MAX_NAME_BYTES = 7000;

    private static final Map<Class<?>, String> TYPES = Map.of(
            ComponentHealth.class,
            ComponentHealth.TYPE,
            ClusterHealth.class,
            ClusterHealth.TYPE,
            HealthCheck.class,
            HealthCheck.TYPE,
            ThroughputMetric.class,
            ThroughputMetric.TYPE,
            LatencyMetric.class,
            LatencyMetric.TYPE,
            ResourceUsage.class,
            ResourceUsage.TYPE,
            MetricAlert.class,
            MetricAlert.TYPE,
            PerformanceAnalysis.class,
            PerformanceAnalysis.TYPE,
            ExternalAlert.class,
            ExternalAlert.TYPE,
            Source.class,
            HealthCheck.TYPE);

    /** @param matched whether a rule has a pattern of a type */
    static NeededReadings of(
            List<RuleInput> inputs,
            Stream<WindowNeeds> windows,
            Stream<EventSpec> events,
            Predicate<Class<?>> matched) {
        Set<String> metrics = new HashSet<>();
        Set<String> types = new HashSet<>();
        for (RuleInput input : inputs) {
            if (TYPES.containsKey(input.type())) {
                types.add(TYPES.get(input.type()));
            } else if (!input.text().startsWith(Source.class.getSimpleName() + "(")) {
                metrics.addAll(namesOf(input));
            }
        }
        TYPES.keySet().stream().filter(matched).map(TYPES::get).forEach(types::add);
        long ofTrends = inputs.stream().anyMatch(RuleInput::trend) ? BASELINE.toMillis() : 0;
        return new NeededReadings(
                selection(metrics, types),
                Duration.ofMillis(LongStream.concat(
                                windows.mapToLong(needs -> needs.spec().periodMillis()),
                                events.mapToLong(EventSpec::millis))
                        .reduce(ofTrends, Math::max)));
    }

    /** Those of a file by itself, which are known long before it is compiled; empty if it needs other files or no readings. */
    static Optional<NeededReadings> ofText(String name, String text) {
        RuleFiles alone = new RuleFiles(Map.of(name, text));
        if (!alone.errors().isEmpty()) {
            return Optional.empty();
        }
        List<RuleInput> inputs = RuleInputs.of(alone, any -> true).values().stream()
                .flatMap(List::stream)
                .toList();
        return Optional.of(of(
                        inputs,
                        alone.windows().values().stream().flatMap(List::stream),
                        alone.events().values().stream().flatMap(List::stream),
                        alone.factTypes()::contains))
                .filter(NeededReadings::any);
    }

    boolean any() {
        return !selection.metrics().isEmpty() || !selection.types().isEmpty();
    }

    NeededReadings and(NeededReadings other) {
        return new NeededReadings(
                selection(
                        union(selection.metrics(), other.selection.metrics()),
                        union(selection.types(), other.selection.types())),
                Collections.max(List.of(lookBack, other.lookBack)));
    }

    private static Set<String> union(Set<String> these, Set<String> those) {
        return Stream.concat(these.stream(), those.stream()).collect(Collectors.toSet());
    }

    private static ReadingSelection selection(Set<String> metrics, Set<String> types) {
        boolean tooMany = metrics.size() > ReadingSelection.MAX_METRICS
                || String.join("&metric=", metrics).length() > MAX_NAME_BYTES;
        return new ReadingSelection(tooMany ? Set.of("*") : metrics, types);
    }

    /** The names of the metrics of an input, as a {@link ReadingSelection} writes them. */
    static List<String> namesOf(RuleInput input) {
        return input.selectors().stream()
                .filter(one -> Set.of("name", "metric").contains(one.field()))
                .findFirst()
                .map(one -> one.values().stream()
                        .map(value -> switch (one.operator()) {
                            case EQUALS -> value;
                            case STARTS_WITH -> value + "*";
                            case ENDS_WITH -> "*" + value;
                            case CONTAINS -> "*" + value + "*";
                            case MATCHES, FITS -> literalBeginning(value) + "*";
                        })
                        .toList())
                .orElse(List.of("*"));
    }

    /** {@code node_load} of {@code node_load(1|5)}, and nothing of {@code a|b}. */
    private static String literalBeginning(String expression) {
        Matcher plain = Pattern.compile("\\w*(?![?*{])").matcher(expression);
        return plain.lookingAt() && !expression.replaceAll("\\([\\w|]*+\\)", "").contains("|") ? plain.group() : "";
    }
}
