package io.tocsin.cli.run.importer.alerting;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** One condition of a rule: a pattern, which may be negated or the source of a {@code groupby}. It grows while an expression is translated. */
final class FactPattern {
    private static final Set<String> WHOLE_FIELDS = Set.of("count", "changes", "series");
    private static final int LINE = 110;

    private final String variable;
    private final String type;
    private final List<String> constraints = new ArrayList<>();
    private final List<String> conditions = new ArrayList<>();
    private boolean negated;

    /** The key and the function of a {@code groupby}; null for a plain pattern. */
    private String grouping;

    /** @param variable such as {@code $a}; with a {@code groupby}, it is the group */
    FactPattern(String variable, String type) {
        this.variable = variable;
        this.type = type;
    }

    boolean is(String factType) {
        return type.equals(factType) && !isGrouped();
    }

    boolean isGrouped() {
        return grouping != null;
    }

    boolean isNegated() {
        return negated;
    }

    void negate() {
        negated = true;
    }

    /** The fact, or from outside the group. */
    Term self() {
        return new Term(here -> here == this ? "this" : variable, Integer.MAX_VALUE, false);
    }

    Term field(String name) {
        return new Term(
                here -> here == this ? name : variable + "." + name + "()",
                Integer.MAX_VALUE,
                WHOLE_FIELDS.contains(name));
    }

    /** Restricts the facts. */
    void select(Term constraint) {
        constraints.add(constraint.in(this));
    }

    /** Restricts the results, which are the groups if it has any. */
    void require(Term condition) {
        (isGrouped() ? conditions : constraints).add(condition.in(isGrouped() ? null : this));
    }

    /**
     * Makes it the source of a {@code groupby}.
     *
     * @param function of {@code accumulate}; {@code count} takes no value
     * @return the result of the function
     */
    Term group(Term key, String function, Term value) {
        boolean counts = function.equals("count");
        constraints.add(variable + "Key : " + key.in(this));
        if (!counts) {
            constraints.add(variable + "Value : " + value.decimal().in(this));
        }
        String result = variable + Character.toUpperCase(function.charAt(0)) + function.substring(1);
        grouping = "%1$s : %1$sKey; %2$s : %3$s(%4$s)"
                .formatted(variable, result, function, counts ? "" : variable + "Value");
        return new Term(_ -> result, Integer.MAX_VALUE, counts);
    }

    /** As it stands in a rule, with its indentation. */
    String text() {
        StringBuilder text =
                new StringBuilder(isGrouped() ? "    groupby(" : negated ? "    not " : "    " + variable + " : ");
        text.append(type).append('(');
        for (int i = 0; i < constraints.size(); i++) {
            boolean fits =
                    text.length() - text.lastIndexOf("\n") + constraints.get(i).length() < LINE;
            text.append(i == 0 ? "" : fits ? ", " : ",\n            ").append(constraints.get(i));
        }
        text.append(')');
        if (isGrouped()) {
            text.append(";\n        ").append(grouping);
            text.append(conditions.isEmpty() ? "" : "; " + String.join(", ", conditions))
                    .append(')');
        }
        return text.toString();
    }
}
