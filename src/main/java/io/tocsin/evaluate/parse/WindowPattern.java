package io.tocsin.evaluate.parse;

import io.tocsin.evaluate.parse.FactPattern.Comparison;
import io.tocsin.model.Recurrence;
import io.tocsin.model.Statistics;
import io.tocsin.model.Total;
import io.tocsin.model.Window;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads which windows or totals a pattern names by its {@link NamingFields}.
 */
public final class WindowPattern {
    private static final Pattern FIELD = Pattern.compile("(?<![\\w$.])(?:(\\$?\\w+)\\s*\\.\\s*)?([a-z]\\w*)");
    private static final Map<String, String> EXAMPLES =
            Map.of("metric", "restarts_per_second", "where", "code=~5..", "by", "service", "over", "1h");

    private final FactPattern pattern;
    private final DrlText text;
    private final NamingFields fields;
    private final List<RuleProblem> problems;
    private final WindowSpec spec;

    /** Reads a pattern for which {@link #is} holds. */
    public WindowPattern(FactPattern pattern, DrlText text) {
        this.pattern = pattern;
        this.text = text;
        fields = new NamingFields(pattern, text, EXAMPLES);
        problems = fields.problems();
        spec = new WindowSpec(
                pattern.type() == Total.class,
                fields.literal("metric"),
                fields.literal("where"),
                fields.literal("by"),
                fields.literal("over"));
        if (problems.isEmpty()) {
            check();
        }
    }

    /** Whether a pattern is one of a window or total. */
    public static boolean is(FactPattern pattern) {
        return pattern.type() == Window.class || pattern.type() == Total.class;
    }

    private void check() {
        fields.require("metric", "metric");
        if (!spec.total() && spec.over().isEmpty()) {
            fields.require("over", "period");
        } else {
            fields.check("over", spec::periodMillis);
        }
        fields.check("where", spec::selector);
        fields.check("by", spec::groupLabels);
        if (spec.total() && spec.over().isEmpty()) {
            refuse(
                    "increase",
                    "a total of the present has no increase",
                    "add a period, such as " + fields.example("over"));
            refuse("rate", "a total of the present has no rate", "add a period, such as " + fields.example("over"));
        }
        if (!spec.metric().equals(Statistics.HEALTH_CHECK)) {
            String hint =
                    "write metric == \"" + Statistics.HEALTH_CHECK + "\", and where == \"check=NAME\" for one of them";
            refuse("failures", "only health checks have failures", hint);
            refuse("failureShare", "only health checks have failures", hint);
        }
    }

    /** Reports a comparison of a field that says nothing about what the pattern names. */
    private void refuse(String field, String what, String hint) {
        pattern.comparisons(field)
                .findFirst()
                .ifPresent(one -> problems.add(pattern.tolerated(text, one.at(), text.problem(one.at(), what, hint))));
    }

    /** What is wrong with this pattern; empty if nothing is. */
    public List<RuleProblem> problems() {
        return problems;
    }

    /** What it names; valid only if there are no {@link #problems}. */
    public WindowSpec spec() {
        return spec;
    }

    /** @param all the patterns of its rule, which may use its fields through its variable */
    public WindowNeeds needs(List<FactPattern> all) {
        double coverage = pattern.comparisons("coverage")
                .filter(one -> one.numeric() && List.of(">", ">=", "==").contains(one.operator()))
                .mapToDouble(one -> one.operator().equals(">") ? Math.nextUp(one.number()) : one.number())
                .max()
                .orElse(0);
        Set<String> used = all.stream().flatMap(this::fieldsIn).collect(Collectors.toUnmodifiableSet());
        List<Comparison> events =
                WindowNeeds.EVENTS.stream().flatMap(pattern::comparisons).toList();
        boolean wantsFew = !events.isEmpty() && events.stream().allMatch(WindowPattern::holdsForFew);
        return new WindowNeeds(spec, coverage, used, wantsFew);
    }

    private static boolean holdsForFew(Comparison events) {
        return events.operator().startsWith("<")
                || events.operator().equals("==") && events.numeric() && events.number() == 0;
    }

    /** The fields of this pattern that the constraints of a pattern mention: {@code increase} or {@code $w.increase}. */
    private Stream<String> fieldsIn(FactPattern any) {
        return any.constraints().stream()
                .flatMap(constraint -> FIELD.matcher(constraint.code()).results())
                .filter(field -> field.group(1) == null || field.group(1).equals("this")
                        ? any == pattern
                        : field.group(1).equals(pattern.tree().getIdentifier()))
                .map(field -> field.group(2));
    }

    /** The edits by which a {@code where}, {@code by} or {@code over} that a pattern leaves out means none, and not any.
     * For a recurrence it means an hour. */
    static List<TextEdit> completions(DrlText text, DrlText.Section left) {
        List<TextEdit> edits = new ArrayList<>();
        for (PatternText pattern : PatternText.in(text, left)) {
            boolean recurs = pattern.type().equals("Recurrence");
            if (!pattern.isWindowOrTotal() && !recurs) {
                continue;
            }
            Set<String> named = pattern.constraints().stream()
                    .flatMap(constraint ->
                            ConstraintReader.read(text, constraint).required())
                    .map(test -> text.code(test.left()))
                    .collect(Collectors.toSet());
            List<String> optional = recurs
                    ? List.of("over")
                    : pattern.type().equals("Total") ? List.of("where", "by", "over") : List.of("where");
            String omitted = optional.stream()
                    .filter(field -> !named.contains(field))
                    .map(field -> field + " == \"" + (recurs ? Recurrence.HOUR : "") + "\", ")
                    .collect(Collectors.joining());
            omitted = pattern.constraints().isEmpty() ? omitted.replaceFirst(", $", "") : omitted;
            edits.add(new TextEdit(pattern.inside().start(), pattern.inside().start(), omitted));
        }
        return edits;
    }
}
