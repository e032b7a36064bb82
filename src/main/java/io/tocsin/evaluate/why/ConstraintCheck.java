package io.tocsin.evaluate.why;

import io.tocsin.evaluate.engine.LabelNumbers;
import io.tocsin.evaluate.parse.EndedPatterns;
import io.tocsin.evaluate.why.OperandEvaluator.Sides;
import io.tocsin.evaluate.why.RuleModel.Term;
import io.tocsin.model.Reading;
import io.tocsin.model.Text;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.drools.model.Constraint;
import org.drools.model.SingleConstraint;

/**
 * One constraint of a rule, tested with one fact.
 *
 * @param text the constraint as it is written
 * @param line its line in the file
 * @param result whether it holds
 * @param left the value of its left side; null if it is no comparison, or if the value is null
 * @param operator the comparison; null if it is none, or one that is not understood
 * @param right the value of its right side
 * @param difference between both sides; null if they are not finite numbers
 * @param values the fields and variables that it names, with their values, at most 8
 * @param note why it cannot be tested; null if it can
 */
public record ConstraintCheck(
        String text,
        int line,
        ConstraintResult result,
        Object left,
        String operator,
        Object right,
        Double difference,
        Map<String, Object> values,
        String note) {

    /**
     * Tests the constraints of a pattern, in the order in which they are written.
     *
     * @param fact the fact in the pattern
     * @param bindings the variables, with the fact
     */
    static List<ConstraintCheck> of(List<Term> terms, Object fact, VariableBindings bindings) {
        Map<String, Object> written = bindings.asWritten();
        return terms.stream()
                // the user has not written it, so it is shown only where it explains something
                .filter(term -> !term.text().equals(EndedPatterns.NOT_ENDED)
                        || fact instanceof Reading reading && reading.ended())
                .sorted(Comparator.comparingInt(Term::order))
                .map(term -> of(term, fact, bindings, written))
                .toList();
    }

    private static ConstraintCheck of(Term term, Object fact, VariableBindings bindings, Map<String, Object> written) {
        ConstraintResult result = ConditionEvaluator.test(term.constraint(), bindings);
        if (result == ConstraintResult.UNKNOWN) {
            String note = "unknown: " + reason(term.constraint(), bindings);
            return new ConstraintCheck(term.text(), term.line(), result, null, null, null, null, Map.of(), note);
        }
        OperandEvaluator operands = new OperandEvaluator(fact, written);
        Sides sides = term.compiled()
                .comparison()
                .flatMap(operands::sides)
                .filter(found -> agrees(found, result))
                .orElse(new Sides(null, null, null));
        return new ConstraintCheck(
                term.text(),
                term.line(),
                result,
                sides.left(),
                sides.operator(),
                sides.right(),
                difference(sides.left(), sides.right()),
                operands.values(term.compiled().names()),
                null);
    }

    private static String reason(Constraint constraint, VariableBindings bindings) {
        String missing = constraint instanceof SingleConstraint single ? bindings.missing(single.getVariables()) : null;
        if (missing == null) {
            return "it fails on a missing value when it is tested alone";
        }
        return missing.startsWith("$")
                ? VariableBindings.asWritten(missing) + " has no value yet"
                : "there is no such fact";
    }

    private static Double difference(Object left, Object right) {
        if (left instanceof Number a && right instanceof Number b) {
            double difference = Math.abs(a.doubleValue() - b.doubleValue());
            return Double.isFinite(difference) ? difference : null;
        }
        return null;
    }

    /** Whether the values of the sides lead to the result of the engine's own predicate; if not, they would mislead. */
    private static boolean agrees(Sides sides, ConstraintResult result) {
        boolean holds = result == ConstraintResult.HOLDS;
        if (sides.left() instanceof Number a && sides.right() instanceof Number b) {
            double x = a.doubleValue();
            double y = b.doubleValue();
            return holds
                    == switch (sides.operator()) {
                        case "==" -> x == y;
                        case "!=" -> x != y;
                        case "<" -> x < y;
                        case "<=" -> x <= y;
                        case ">" -> x > y;
                        case ">=" -> x >= y;
                        default -> !holds;
                    };
        }
        return switch (sides.operator()) {
            case "==" -> Objects.equals(sides.left(), sides.right()) == holds;
            case "!=" -> Objects.equals(sides.left(), sides.right()) != holds;
            default -> true;
        };
    }

    /** Whether it holds. */
    public boolean holds() {
        return result == ConstraintResult.HOLDS;
    }

    /** The values for people, such as {@code is 71.2, 13.8 short}. */
    public String describe() {
        if (note != null) {
            return note;
        }
        if (operator == null) {
            return describeValues();
        }
        if (left == null && holds()) {
            // "is missing" would read like a fault
            return "has no value";
        }
        String is = is(left);
        if (OperandEvaluator.isOrder(operator) && left instanceof Number != right instanceof Number) {
            Object other = left instanceof Number ? right : left;
            if (other == null || other instanceof String && Double.isNaN(LabelNumbers.labelAsOperand(other))) {
                String what = other == null || other.equals("")
                        ? "missing"
                        : "\"" + ValueText.text(other) + "\", which is no number";
                return (left instanceof Number ? is + ", but the other side is " : "is ") + what;
            }
        }
        if (difference != null) {
            return is + describeDifference();
        }
        return left instanceof Number && right instanceof Number ? is + ", not " + operator + " any number" : is;
    }

    private static String is(Object value) {
        return "is " + ("".equals(value) ? "empty" : ValueText.text(value));
    }

    private String describeDifference() {
        if (operator.equals("==") || operator.equals("!=")) {
            return "";
        }
        boolean upperLimit = operator.startsWith("<");
        String amount = ", " + Text.number(difference);
        String limit = right instanceof Number number
                        && !text.endsWith(ValueText.text(number))
                        && !text.endsWith("limit(" + ValueText.text(number) + ")")
                ? Text.number(number.doubleValue())
                : "";
        if (holds()) {
            return difference == 0
                    ? ""
                    : amount + (upperLimit ? " below" : " above") + (limit.isEmpty() ? "" : " " + limit);
        }
        if (difference == 0) {
            return ", exactly at the limit";
        }
        return amount + (upperLimit ? " too high" : " short") + (limit.isEmpty() ? "" : " of " + limit);
    }

    /** For what is no comparison: {@code is false} for a single field, else every name with its value. */
    private String describeValues() {
        if (values.size() == 1 && values.containsKey(text)) {
            return is(values.get(text));
        }
        return String.join(
                ", ",
                values.entrySet().stream()
                        .map(value -> value.getKey() + " " + is(value.getValue()))
                        .toList());
    }
}
