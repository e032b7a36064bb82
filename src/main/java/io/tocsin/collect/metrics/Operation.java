package io.tocsin.collect.metrics;

import io.tocsin.collect.metrics.ExporterSettings.Term;
import java.util.List;

/**
 * A part of an expression that is made of other expressions. Parentheses are the {@link Operator#MAX} of one.
 *
 * @param operator what it makes of them
 * @param operands each a sum of terms
 */
public record Operation(Operator operator, List<List<Term>> operands) {
    public Operation {
        operands = List.copyOf(operands);
    }

    /** The operators. A comparison is 1 if it is true, and 0 otherwise. */
    public enum Operator {
        /** The largest operand. */
        MAX,
        /** The first operand that lacks no metric. */
        OR,
        EQUAL,
        UNEQUAL,
        ABOVE,
        AT_LEAST,
        BELOW,
        AT_MOST;

        /** The result for two operands that lack no metric. A comparison with a counter that has no rate yet is NaN, as that rate is. */
        double apply(double left, double right) {
            double yes = Double.isNaN(left) || Double.isNaN(right) ? Double.NaN : 1;
            double no = yes - 1;
            return switch (this) {
                case MAX -> Math.max(left, right);
                case OR -> left;
                case EQUAL -> left == right ? yes : no;
                case UNEQUAL -> left != right ? yes : no;
                case ABOVE -> left > right ? yes : no;
                case AT_LEAST -> left >= right ? yes : no;
                case BELOW -> left < right ? yes : no;
                case AT_MOST -> left <= right ? yes : no;
            };
        }
    }
}
