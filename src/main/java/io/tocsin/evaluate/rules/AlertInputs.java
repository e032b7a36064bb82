package io.tocsin.evaluate.rules;

import io.tocsin.evaluate.parse.FactPattern.Role;
import io.tocsin.evaluate.tables.RaisedAlert;
import io.tocsin.model.Alert;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.model.Severity;
import io.tocsin.model.Source;
import io.tocsin.model.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The series that one rule or row needs to open an alert.
 *
 * @param alertType the type of the alert
 * @param severity the rule's own; null if it computes that
 * @param needs one list of alternatives for each pattern that needs a series; never empty
 */
public record AlertInputs(String alertType, Severity severity, List<List<RuleInput>> needs) {
    /** A rule that needs one of these keeps an alert open or judges whole nodes, whatever they send. */
    private static final Set<Class<?>> NOT_OF_SERIES = Set.of(Alert.class, Source.class, Topology.class);

    /**
     * Those of all enabled rules that say which series they read. Changes are left out, as they do not watch for a fault. So are
     * computed types, which name no alert.
     *
     * @param texts DRL and tables by file name
     */
    public static List<AlertInputs> of(Map<String, String> texts) {
        return of(new RuleFiles(new TreeMap<>(texts)));
    }

    /** The same for files that are parsed already. */
    public static List<AlertInputs> of(RuleFiles files) {
        Map<String, List<RuleInput>> inputs = RuleInputs.of(files);
        files.summaries().stream()
                .filter(rule -> files.graph().patterns(rule).anyMatch(AlertInputs::needsOtherFact)
                        || judgesProbes(
                                rule, inputs.getOrDefault(rule.info().ref().name(), List.of())))
                .forEach(rule -> inputs.remove(rule.info().ref().name()));
        List<AlertInputs> all = new ArrayList<>();
        for (RaisedAlert raised : files.raised()) {
            List<List<RuleInput>> needs =
                    needs(inputs.getOrDefault(raised.rule().name(), List.of()));
            if (!needs.isEmpty() && !raised.change() && !raised.alertType().startsWith("*")) {
                all.add(new AlertInputs(raised.alertType(), raised.severity(), needs));
            }
        }
        return all;
    }

    private static boolean needsOtherFact(PatternSummary pattern) {
        return pattern.role() != Role.NOT && NOT_OF_SERIES.stream().anyMatch(pattern::is);
    }

    /**
     * Whether a rule names no series, and compares several checks or reads their details. A check that is made of a metric such as
     * {@code pg_up} would fit its inputs, but is not enough to raise its alert.
     */
    private static boolean judgesProbes(RuleSummary rule, List<RuleInput> inputs) {
        boolean anyCheck = inputs.stream()
                .allMatch(input ->
                        input.type() == HealthCheck.class && input.selectors().isEmpty());
        long checks = rule.patterns().stream()
                .filter(pattern -> pattern.is(HealthCheck.class) && pattern.role() != Role.NOT)
                .count();
        return anyCheck && (checks > 1 || rule.needs().details());
    }

    private static List<List<RuleInput>> needs(List<RuleInput> inputs) {
        Map<Integer, List<RuleInput>> byPattern = inputs.stream()
                .filter(input -> !input.negated() && isSpecific(input))
                .collect(Collectors.groupingBy(RuleInput::pattern, TreeMap::new, Collectors.toList()));
        // a rule that only has sums or alternatives needs any one of their series
        if (byPattern.size() > 1) {
            byPattern.remove(-1);
        }
        return List.copyOf(byPattern.values());
    }

    /** An input whose names are computed would stand for every metric, and so promise an alert that may not exist. */
    private static boolean isSpecific(RuleInput input) {
        return !input.selectors().isEmpty()
                || input.pattern() >= 0 && input.type() != Metric.class && input.type() != Reading.class;
    }
}
