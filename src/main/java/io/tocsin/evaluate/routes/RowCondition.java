package io.tocsin.evaluate.routes;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.Severity;
import io.tocsin.silence.MatcherSet;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The alerts that a row of a table of routes fits.
 *
 * @param matchers on labels, and on the alert's own fields as {@link #ofField} makes them
 * @param exceptions the row does not fit an alert that satisfies one of these
 * @param severities at least one
 * @param hours when the row applies
 */
public record RowCondition(MatcherSet matchers, List<MatcherSet> exceptions, Set<Severity> severities, RowHours hours) {
    public RowCondition {
        exceptions = List.copyOf(exceptions);
        severities = Set.copyOf(severities);
    }

    /**
     * Compiles a condition.
     *
     * @throws IllegalArgumentException if a matcher is invalid, or no alert satisfies all of them
     */
    public static RowCondition of(List<LabelMatcher> matchers, Set<Severity> severities, RowHours hours) {
        MatcherSet compiled = matchers.isEmpty() ? MatcherSet.ANY : MatcherSet.of(matchers);
        String label = compiled.contradictoryLabel();
        if (label != null) {
            throw new IllegalArgumentException("the row never applies, as no value of " + label
                    + " satisfies all its matchers; for one of several values write " + label + "=~a|b");
        }
        return new RowCondition(compiled, List.of(), severities, hours);
    }

    /**
     * The same, except for the alerts that satisfy all matchers of one of these lists.
     *
     * @throws IllegalArgumentException if a matcher is invalid, or no alert is left
     */
    public RowCondition unless(List<List<LabelMatcher>> lists) {
        List<MatcherSet> compiled = lists.stream().map(MatcherSet::of).toList();
        if (compiled.stream().anyMatch(matchers::implies)) {
            throw new IllegalArgumentException("the row never applies, as all its alerts are excepted");
        }
        return new RowCondition(matchers, compiled, severities, hours);
    }

    /** The labels that it reads, also in its exceptions, and of the alert's own fields {@code cluster}, {@code node} and {@code type}. */
    public Stream<String> names() {
        return Stream.concat(Stream.of(matchers), exceptions.stream())
                .flatMap(some -> some.labelNames().stream())
                .map(name -> switch (name) {
                    case "__cluster__" -> "cluster";
                    case "__node__" -> "node";
                    case "__type__", "alertname" -> "type";
                    default -> name;
                });
    }

    /** Whether labels satisfy the matchers and no exception. */
    boolean accepts(UnaryOperator<String> labels) {
        return matchers.matches(labels)
                && (exceptions.isEmpty() || exceptions.stream().noneMatch(one -> one.matches(labels)));
    }

    /** Whether another condition has the same severities, hours and matchers, whatever their exceptions. */
    public boolean isLike(RowCondition other) {
        return severities.equals(other.severities)
                && hours.equals(other.hours)
                && matchers.implies(other.matchers)
                && other.matchers.implies(matchers);
    }

    /** Whether every alert satisfies a valid matcher. */
    public static boolean isAlwaysTrue(LabelMatcher matcher) {
        return MatcherSet.of(List.of(matcher)).matchesAll();
    }

    /**
     * A matcher on a field of the alert itself, which no label of that name hides.
     *
     * @param field {@code cluster}, {@code node} or {@code type}
     * @param values separated by {@code |}; {@code *} stands for any characters, {@code ?} for one
     */
    public static LabelMatcher ofField(String field, String values) {
        String expression = Arrays.stream(values.split("\\|"))
                .map(value -> value.strip()
                        .replaceAll("[.+()\\[\\]{}^$\\\\]", "\\\\$0")
                        .replace("*", ".*")
                        .replace('?', '.'))
                .collect(Collectors.joining("|"));
        return new LabelMatcher("__" + field + "__", expression, true, true);
    }

    /** The labels and fields of an alert as the matchers see them. */
    static UnaryOperator<String> labels(Alert alert) {
        return name -> switch (name) {
            case "__cluster__" -> alert.cluster();
            case "__node__" -> alert.node() == null ? "" : alert.node();
            case "__type__" -> alert.alertType();
            default -> MatcherSet.label(alert, name);
        };
    }

    /** Whether every alert of a severity matches, at all hours. */
    public boolean matchesEvery(Severity severity) {
        return severities.contains(severity) && matchers.matchesAll() && exceptions.isEmpty() && hours.isAlways();
    }
}
