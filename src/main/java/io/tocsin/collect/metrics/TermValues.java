package io.tocsin.collect.metrics;

import io.tocsin.collect.metrics.ExporterSettings.Term;
import io.tocsin.collect.metrics.Operation.Operator;
import java.util.Arrays;
import java.util.List;

/** Evaluates the expressions of a computed reading. They must be taken in the order of {@link ExporterSettings.Computed#terms}. */
final class TermValues {
    private final double[] values;
    private final int found;
    private int next;

    /**
     * @param values of each metric and number, 0 if it has no series
     * @param found those that have a series, a bit each
     */
    TermValues(double[] values, int found) {
        this.values = values;
        this.found = found;
    }

    /** Whether some terms have a value if these of their metrics are found, a bit each. */
    static boolean suffice(List<Term> terms, int found) {
        return new TermValues(null, found).skip(terms);
    }

    /** Passes over some terms, and returns whether they have a value. */
    private boolean skip(List<Term> terms) {
        boolean all = true;
        for (Term term : terms) {
            all &= term.operation() != null ? skip(term.operation()) : (found >> next++ & 1) != 0 || term.optional();
        }
        return all;
    }

    private boolean skip(Operation operation) {
        int present = 0;
        for (List<Term> operand : operation.operands()) {
            present += skip(operand) ? 1 : 0;
        }
        return present
                >= (operation.operator() == Operator.OR
                        ? 1
                        : operation.operands().size());
    }

    /** The value of a sum; NaN without terms. */
    double take(List<Term> some) {
        double sum = some.isEmpty() ? Double.NaN : 0;
        double product = 0;
        for (Term term : some) {
            double value = term.operation() != null ? take(term.operation()) : take(term);
            sum += term.factor() ? 0 : product;
            product = term.factor() ? product * value : term.subtracted() ? -value : value;
        }
        return sum + product;
    }

    private double take(Term leaf) {
        double value = values[next++];
        return leaf.figure() == Term.Figure.NUMBER ? Double.parseDouble(leaf.metric()) : value;
    }

    private double take(Operation operation) {
        double result = Double.NaN;
        boolean begun = false;
        for (List<Term> operand : operation.operands()) {
            boolean counts = operation.operator() != Operator.OR || rest().skip(operand);
            double value = take(operand);
            if (counts) {
                result = begun ? operation.operator().apply(result, value) : value;
                begun = true;
            }
        }
        return result;
    }

    double largest(List<List<Term>> several) {
        double largest = Double.NaN;
        for (List<Term> some : several) {
            double sum = take(some);
            largest = Double.isNaN(largest) ? sum : Math.max(largest, sum);
        }
        return largest;
    }

    /** Whether none of the metrics that are taken next is larger than a whole. */
    boolean fit(List<Term> some, double whole) {
        TermValues after = rest();
        after.skip(some);
        return Arrays.stream(values, next, after.next).allMatch(part -> part <= whole);
    }

    /** A copy that goes on from here. */
    TermValues rest() {
        TermValues rest = new TermValues(values, found);
        rest.next = next;
        return rest;
    }
}
