package io.tocsin.evaluate.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.drools.drl.ast.descr.ExprConstraintDescr;
import org.drools.drl.ast.descr.PatternDescr;

/**
 * A pattern of a left side, such as {@code $m : Metric(name == "queue_depth", value > 100)}.
 *
 * @param tree the syntax tree
 * @param role how it takes part in the left side
 * @param type its fact type; null if there is none of that name
 * @param at where the name of the type stands
 * @param constraints its constraints in the order written
 */
record FactPattern(PatternDescr tree, Role role, Class<?> type, int at, List<Constraint> constraints) {
    /** How a pattern takes part in a left side. */
    enum Role {
        /** Each fact that fits is a match of its own. */
        EACH,
        /** The pattern is inside {@code exists} or {@code forall}. */
        EXISTS,
        /** The pattern is inside {@code not}. */
        NOT,
        /** An {@code accumulate} collects the facts that fit. */
        ACCUMULATED,
        /** The pattern is one of several alternatives. */
        OR
    }

    static FactPattern of(DrlText text, RuleFunctions functions, PatternDescr tree, Role role) {
        int line = text.offset(tree.getLine(), 1);
        int at =
                Math.max(line, text.find(tree.getObjectType(), line, text.text().length()));
        List<Constraint> constraints = new ArrayList<>();
        for (Object constraint : tree.getDescrs()) {
            if (constraint instanceof ExprConstraintDescr expression) {
                constraints.add(Constraint.of(text, functions, expression, at));
            }
        }
        return new FactPattern(tree, role, FactTypes.type(tree.getObjectType()), at, constraints);
    }

    /** The name of the fact type as written. */
    String name() {
        return tree.getObjectType();
    }

    /** All comparisons of a field in any constraint. */
    Stream<Comparison> comparisons(String field) {
        return constraints.stream()
                .flatMap(constraint -> constraint.comparisons().stream())
                .filter(comparison -> comparison.field().equals(field));
    }

    /**
     * A constraint of a pattern, which may be several comparisons with {@code &&} or {@code ||} between them.
     *
     * @param written as written, with the values of constants in place of their calls
     * @param at where it begins
     * @param code as written, with the insides of quotes blank
     * @param positional whether a semicolon follows it
     * @param comparisons its comparisons; without those whose left side is more than a field
     */
    record Constraint(String written, int at, String code, boolean positional, List<Comparison> comparisons) {
        private static Constraint of(DrlText text, RuleFunctions functions, ExprConstraintDescr tree, int pattern) {
            String written = tree.getExpression().strip();
            int at = Math.max(pattern, text.text().indexOf(written, pattern));
            int end = Math.min(text.text().length(), at + written.length());
            return new Constraint(
                    functions.inlining(text, at, end).isEmpty() ? written : functions.inlined(text, at, end),
                    at,
                    text.code().subSequence(at, end).toString(),
                    tree.getType() == ExprConstraintDescr.Type.POSITIONAL,
                    Comparison.of(text, functions, at, end));
        }

        /** Whether the fact need not fit each of its comparisons. */
        boolean alternatives() {
            return code.indexOf('|') >= 0;
        }
    }

    /**
     * One comparison: {@code usagePercent > 85}, or a field that stands alone.
     *
     * @param field the field on the left, such as {@code node}
     * @param at where it stands
     * @param operator such as {@code ==}; empty if the field stands alone
     * @param value what the field is compared with, for a constant its value; empty if the field stands alone
     * @param written the same as written
     * @param valueAt where that stands
     */
    record Comparison(String field, int at, String operator, String value, String written, int valueAt) {
        private static final Pattern NUMBER = Pattern.compile("[+-]?\\d[\\d_]*(\\.\\d+)?([eE][+-]?\\d+)?[dDfFlL]?");
        private static final Pattern FIELD = Pattern.compile(
                "\\s*(?:\\$?\\w+\\s*:=?\\s*)?(!\\s*)?([a-z]\\w*)\\s*(?:(==|!=|<=|>=|<|>|matches\\b|in\\b)\\s*)?");

        private static List<Comparison> of(DrlText text, RuleFunctions functions, int from, int to) {
            List<Comparison> comparisons = new ArrayList<>();
            int start = from;
            int depth = 0;
            for (int i = from; i <= to; i++) {
                char c = i < to ? text.code().charAt(i) : '&';
                depth += "([{".indexOf(c) >= 0 ? 1 : ")]}".indexOf(c) >= 0 ? -1 : 0;
                if (depth == 0 && (c == '&' || c == '|')) {
                    add(text, functions, start, i, comparisons);
                    start = i + 1;
                }
            }
            return comparisons;
        }

        private static void add(DrlText text, RuleFunctions functions, int from, int to, List<Comparison> comparisons) {
            Matcher found = FIELD.matcher(text.code()).region(from, to);
            if (!found.lookingAt()) {
                return;
            }
            boolean negated = found.group(1) != null;
            String operator = found.group(3) == null ? "" : found.group(3);
            String value = text.text().substring(found.end(), to).strip();
            int at = found.start(2);
            if (operator.isEmpty() && value.isEmpty()) {
                boolean binds = text.code().subSequence(from, at).toString().contains(":");
                if (!binds || negated) {
                    comparisons.add(new Comparison(found.group(2), at, "", "", "", at));
                }
            } else if (!operator.isEmpty() && !value.isEmpty() && !negated) {
                comparisons.add(
                        new Comparison(found.group(2), at, operator, functions.resolved(value), value, found.end()));
            }
        }

        /** The value, if it is one text literal, without its quotes; else null. */
        String literal() {
            return new RightSide.Argument(value, written, valueAt).literal();
        }

        /** Whether the value is a number. */
        boolean numeric() {
            return NUMBER.matcher(value).matches();
        }

        /** The value as a number; only if it is one. */
        double number() {
            return Double.parseDouble(value.replace("_", "").replaceAll("[dDfFlL]$", ""));
        }
    }
}
