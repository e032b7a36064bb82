package io.tocsin.evaluate.parse;

import io.tocsin.evaluate.parse.FactPattern.Comparison;
import io.tocsin.evaluate.parse.FactPattern.Constraint;
import io.tocsin.model.Statistics;
import io.tocsin.model.Text;
import io.tocsin.model.Total;
import io.tocsin.model.Window;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads which windows or totals a pattern names. The engine has to know that before any fact exists, so {@code metric},
 * {@code where}, {@code by} and {@code over} may only be compared with one text each.
 */
public final class WindowPattern {
    private static final Pattern NAMING =
            Pattern.compile("(?<![\\w$.])(?:this\\s*\\.\\s*)?(metric|where|by|over)(?![\\w$])");
    private static final Pattern FIELD = Pattern.compile("(?<![\\w$.])(?:(\\$?\\w+)\\s*\\.\\s*)?([a-z]\\w*)");
    private static final Map<String, String> EXAMPLES =
            Map.of("metric", "restarts_per_second", "where", "code=~5..", "by", "service", "over", "1h");

    private final FactPattern pattern;
    private final DrlText text;
    private final Map<String, Comparison> named = new HashMap<>();
    private final List<RuleProblem> problems = new ArrayList<>();
    private final WindowSpec spec;

    /** Reads a pattern for which {@link #is} holds. */
    public WindowPattern(FactPattern pattern, DrlText text) {
        this.pattern = pattern;
        this.text = text;
        pattern.constraints().forEach(this::read);
        spec = new WindowSpec(
                pattern.type() == Total.class, literal("metric"), literal("where"), literal("by"), literal("over"));
        if (problems.isEmpty()) {
            check();
        }
    }

    /** Whether a pattern is one of a window or total. */
    public static boolean is(FactPattern pattern) {
        return pattern.type() == Window.class || pattern.type() == Total.class;
    }

    private void read(Constraint constraint) {
        List<MatchResult> mentions = constraint
                .tree()
                .tests()
                .flatMap(ConstraintTree.Test::operands)
                .flatMap(operand -> NAMING.matcher(text.code())
                        .region(operand.start(), operand.end())
                        .results())
                .toList();
        for (MatchResult field : mentions) {
            String name = field.group(1);
            int at = field.start(1);
            Comparison comparison = constraint.allComparisons().stream()
                    .filter(one -> one.at() == at && one.operator().equals("==") && one.literal() != null)
                    .findFirst()
                    .orElse(null);
            if (comparison == null || !comparison.required()) {
                problems.add(text.problem(
                        at,
                        name + " says which " + pattern.name() + " is kept, so it has to equal one text, but found "
                                + Text.quoted(constraint.written(), 80),
                        "write " + example(name) + " as a constraint of its own"));
                return;
            }
            named.put(name, comparison);
        }
    }

    private static String example(String field) {
        return field + " == \"" + EXAMPLES.get(field) + "\"";
    }

    private String literal(String field) {
        String written = named.containsKey(field) ? named.get(field).literal() : "";
        try {
            return written.translateEscapes();
        } catch (IllegalArgumentException invalid) {
            problems.add(text.problem(
                    named.get(field).valueAt(),
                    field + ": found a single \\ in " + Text.quoted(written, 80),
                    "write \\\\ for the backslash of an expression"));
            return "";
        }
    }

    private void check() {
        if (spec.metric().isBlank()) {
            problems.add(text.problem(
                    pattern.at(),
                    pattern.name() + " names no metric",
                    "add a constraint such as " + example("metric")));
        }
        if (!spec.total() && spec.over().isEmpty()) {
            problems.add(text.problem(
                    pattern.at(), "Window names no period", "add a constraint such as " + example("over")));
        } else {
            check("over", spec::periodMillis);
        }
        check("where", spec::selector);
        check("by", spec::groupLabels);
        if (spec.total() && spec.over().isEmpty()) {
            refuse("increase", "a total of the present has no increase", "add a period, such as " + example("over"));
            refuse("rate", "a total of the present has no rate", "add a period, such as " + example("over"));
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

    private void check(String field, Supplier<?> parse) {
        try {
            parse.get();
        } catch (IllegalArgumentException invalid) {
            problems.add(text.problem(named.get(field).valueAt(), field + ": " + invalid.getMessage(), ""));
        }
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
        Set<String> fields = all.stream().flatMap(this::fieldsIn).collect(Collectors.toUnmodifiableSet());
        List<Comparison> events =
                WindowNeeds.EVENTS.stream().flatMap(pattern::comparisons).toList();
        boolean wantsFew = !events.isEmpty() && events.stream().allMatch(WindowPattern::holdsForFew);
        return new WindowNeeds(spec, coverage, fields, wantsFew);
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

    /** The edits by which a {@code where}, {@code by} or {@code over} that a pattern leaves out means none, and not any. */
    static List<TextEdit> completions(DrlText text, DrlText.Section left) {
        List<TextEdit> edits = new ArrayList<>();
        for (PatternText pattern : PatternText.in(text, left)) {
            if (!pattern.isWindowOrTotal()) {
                continue;
            }
            Set<String> named = pattern.constraints().stream()
                    .flatMap(constraint ->
                            ConstraintReader.read(text, constraint).required())
                    .map(test -> text.code(test.left()))
                    .collect(Collectors.toSet());
            String omitted = (pattern.type().equals("Total") ? Stream.of("where", "by", "over") : Stream.of("where"))
                    .filter(field -> !named.contains(field))
                    .map(field -> field + " == \"\", ")
                    .collect(Collectors.joining());
            edits.add(new TextEdit(pattern.inside().start(), pattern.inside().start(), omitted));
        }
        return edits;
    }
}
