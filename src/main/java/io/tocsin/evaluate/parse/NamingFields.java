package io.tocsin.evaluate.parse;

import io.tocsin.evaluate.parse.FactPattern.Comparison;
import io.tocsin.evaluate.parse.FactPattern.Constraint;
import io.tocsin.model.Text;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Reads the fields by which a pattern says which facts the engine is to keep, such as {@code metric} and {@code over}. The engine has to
 * know that before any fact exists, so each may only be compared with one text.
 */
final class NamingFields {
    private final FactPattern pattern;
    private final DrlText text;
    private final Map<String, String> examples;
    private final Map<String, Comparison> named = new HashMap<>();
    private final List<RuleProblem> problems = new ArrayList<>();

    /** @param examples a value for each such field */
    NamingFields(FactPattern pattern, DrlText text, Map<String, String> examples) {
        this.pattern = pattern;
        this.text = text;
        this.examples = examples;
        Pattern naming = Pattern.compile(
                "(?<![\\w$.])(?:this\\s*\\.\\s*)?(" + String.join("|", examples.keySet()) + ")(?![\\w$])");
        pattern.constraints().forEach(constraint -> read(constraint, naming));
    }

    private void read(Constraint constraint, Pattern naming) {
        List<MatchResult> mentions = constraint
                .tree()
                .tests()
                .flatMap(ConstraintTree.Test::operands)
                .flatMap(operand -> naming.matcher(text.code())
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

    String example(String field) {
        return field + " == \"" + examples.get(field) + "\"";
    }

    /** Empty if the pattern leaves the field out. */
    String literal(String field) {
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

    /** Reports that the pattern leaves a field out. */
    void require(String field, String what) {
        if (literal(field).isBlank()) {
            problems.add(text.problem(
                    pattern.at(), pattern.name() + " names no " + what, "add a constraint such as " + example(field)));
        }
    }

    /** Reports the {@link IllegalArgumentException} that reading a field throws, unless the pattern leaves that out. */
    void check(String field, Supplier<?> parse) {
        try {
            if (named.containsKey(field)) {
                parse.get();
            }
        } catch (IllegalArgumentException invalid) {
            problems.add(text.problem(named.get(field).valueAt(), field + ": " + invalid.getMessage(), ""));
        }
    }

    /** What is wrong so far; callers add what they find. */
    List<RuleProblem> problems() {
        return problems;
    }
}
