package io.tocsin.evaluate.rules;

import io.tocsin.evaluate.parse.EventSpec;
import io.tocsin.evaluate.tables.ExpectedMetric;
import io.tocsin.evaluate.tables.LimitGroup;
import io.tocsin.model.Metric;
import io.tocsin.sources.CounterRate;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The metrics that the rules of a set read, in a pattern, a window, a total, a trend or a row of a limit table. No conclusion depends
 * on a {@link Metric} with another name. A pattern without a literal name or ending reads all metrics.
 *
 * @param all whether every metric is read, whatever its name
 * @param names the names that are read, as readings have them: a counter by the name of its rate
 * @param endings all names that end in one of these are read too, such as {@code _up}
 */
public record ReadMetrics(boolean all, Set<String> names, Set<String> endings) {
    private static final Set<String> NAME_FIELDS = Set.of("name", "metric");

    public ReadMetrics {
        names = Set.copyOf(names);
        endings = Set.copyOf(endings);
    }

    /** Finds what files without errors read. The patterns of disabled rules count too, because {@code why-not} explains them. */
    public static ReadMetrics of(RuleFiles files) {
        Set<String> names = new HashSet<>(files.trends());
        boolean all = names.remove("*");
        for (LimitGroup group : files.limits()) {
            if (group.absence()) {
                names.addAll(ExpectedMetric.readingNames(group.metric()));
            } else if (!group.windowed()) {
                names.add(group.metric());
            }
        }
        files.windows().values().stream()
                .flatMap(List::stream)
                .map(needs -> needs.spec().metric())
                .forEach(metric -> names.addAll(List.of(metric, CounterRate.nameOf(metric))));
        files.events().values().stream()
                .flatMap(List::stream)
                .flatMap(spec -> spec.metrics().stream())
                .forEach(metric -> names.addAll(EventSpec.readingNames(metric)));
        Set<String> endings = new HashSet<>();
        for (RuleSummary rule : files.summaries()) {
            for (PatternSummary pattern : rule.patterns()) {
                if (pattern.is(Metric.class)) {
                    for (RuleInput input : pattern.inputs().toList()) {
                        List<String> whole = literals(input, InputSelector.Operator.EQUALS);
                        List<String> ends =
                                whole.isEmpty() ? literals(input, InputSelector.Operator.ENDS_WITH) : List.of();
                        names.addAll(whole);
                        endings.addAll(ends);
                        all |= whole.isEmpty() && ends.isEmpty();
                    }
                    all |= pattern.wholeForall();
                }
            }
        }
        return new ReadMetrics(all, names, endings);
    }

    /** Empty if the input does not compare the name in this way, or with an escape that only the compiler decodes. */
    static List<String> literals(RuleInput input, InputSelector.Operator operator) {
        return input.selectors().stream()
                .filter(one -> NAME_FIELDS.contains(one.field()) && one.operator() == operator)
                .map(InputSelector::values)
                .filter(values -> values.stream().noneMatch(name -> name.contains("\\")))
                .findFirst()
                .orElse(List.of());
    }

    /** Whether a rule reads the {@link Metric}s of a name. */
    public boolean contains(String name) {
        if (all || names.contains(name)) {
            return true;
        }
        for (String ending : endings) {
            if (name != null && name.endsWith(ending)) {
                return true;
            }
        }
        return false;
    }

    /** Whether these rules read all that others do. */
    public boolean containsAll(ReadMetrics others) {
        return all || !others.all && names.containsAll(others.names) && endings.containsAll(others.endings);
    }
}
