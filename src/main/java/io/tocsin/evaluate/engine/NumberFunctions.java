package io.tocsin.evaluate.engine;

import java.io.ObjectInput;
import java.io.ObjectOutput;
import java.io.Serializable;
import java.util.TreeMap;
import org.kie.api.runtime.rule.AccumulateFunction;

/**
 * The aggregate functions over decimal numbers, in place of those of Drools. Each result depends only on the present values:
 * neither on their order nor on values that have gone. Null and NaN mean that there is no value, and are left out.
 * {@code META-INF/kie.properties.conf} gives the compiler their names.
 */
public final class NumberFunctions {
    private NumberFunctions() {}

    /** The numbers that a function has at present. */
    public abstract static class Numbers implements Serializable {
        private static final long serialVersionUID = 1;

        Numbers() {}

        /** Adds a number that is not NaN, or removes it if {@code sign} is -1. */
        abstract void change(double value, int sign);
    }

    /** A function whose result is a {@code Double}. */
    public abstract static class OfNumbers<N extends Numbers> implements AccumulateFunction<N> {
        OfNumbers() {}

        @Override
        public N initContext(N former) {
            return createContext();
        }

        @Override
        public void init(N numbers) {
            throw new UnsupportedOperationException("initContext replaces a context");
        }

        @Override
        public void accumulate(N numbers, Object value) {
            change(numbers, value, 1);
        }

        @Override
        public void reverse(N numbers, Object value) {
            change(numbers, value, -1);
        }

        private void change(N numbers, Object value, int sign) {
            if (value != null && !Double.isNaN(((Number) value).doubleValue())) {
                numbers.change(((Number) value).doubleValue(), sign);
            }
        }

        @Override
        public boolean supportsReverse() {
            return true;
        }

        @Override
        public Class<?> getResultType() {
            return Double.class;
        }

        @Override
        public void writeExternal(ObjectOutput out) {
            // a function has no state of its own
        }

        @Override
        public void readExternal(ObjectInput in) {
            // a function has no state of its own
        }
    }

    /** The count of some numbers, their sum, and where it is needed the sum of their squares. */
    public static final class Sums extends Numbers {
        private static final long serialVersionUID = 1;

        private final ExactSum sum = new ExactSum();
        private final ExactSum squares;
        private long count;
        private long positiveInfinities;
        private long negativeInfinities;

        private Sums(boolean withSquares) {
            squares = withSquares ? new ExactSum() : null;
        }

        @Override
        void change(double value, int sign) {
            count += sign;
            if (value == Double.POSITIVE_INFINITY) {
                positiveInfinities += sign;
            } else if (value == Double.NEGATIVE_INFINITY) {
                negativeInfinities += sign;
            } else {
                sum.add(value, 1, sign);
                if (squares != null) {
                    squares.add(value, 2, sign);
                }
            }
        }

        private double dividedBy(long divisor) {
            if (positiveInfinities > 0) {
                return negativeInfinities > 0 ? Double.NaN : Double.POSITIVE_INFINITY;
            }
            return negativeInfinities > 0 ? Double.NEGATIVE_INFINITY : sum.dividedBy(divisor);
        }

        private double variance() {
            return count == 0 || positiveInfinities + negativeInfinities > 0
                    ? Double.NaN
                    : ExactSum.variance(sum, squares, count);
        }
    }

    /** How often each number is there, in the order of the numbers. */
    public static final class Sorted extends Numbers {
        private static final long serialVersionUID = 1;

        private final TreeMap<Double, Integer> counts = new TreeMap<>();

        private Sorted() {}

        @Override
        void change(double value, int sign) {
            counts.merge(value, sign, (count, change) -> count + change == 0 ? null : count + change);
        }
    }

    /** {@code sum}: 0 of no values. */
    public static final class Sum extends OfNumbers<Sums> {
        @Override
        public Sums createContext() {
            return new Sums(false);
        }

        @Override
        public Double getResult(Sums sums) {
            return sums.dividedBy(1);
        }
    }

    /** {@code average}: null of no values. */
    public static final class Average extends OfNumbers<Sums> {
        @Override
        public Sums createContext() {
            return new Sums(false);
        }

        @Override
        public Double getResult(Sums sums) {
            return sums.count == 0 ? null : sums.dividedBy(sums.count);
        }
    }

    /** {@code variance} of the values as a whole population: NaN of no values. */
    public static final class Variance extends OfNumbers<Sums> {
        @Override
        public Sums createContext() {
            return new Sums(true);
        }

        @Override
        public Double getResult(Sums sums) {
            return sums.variance();
        }
    }

    /** {@code standardDeviation}: the root of the {@link Variance}. */
    public static final class StandardDeviation extends OfNumbers<Sums> {
        @Override
        public Sums createContext() {
            return new Sums(true);
        }

        @Override
        public Double getResult(Sums sums) {
            return Math.sqrt(sums.variance());
        }
    }

    /** {@code min}: null of no values. */
    public static final class Min extends OfNumbers<Sorted> {
        @Override
        public Sorted createContext() {
            return new Sorted();
        }

        @Override
        public Double getResult(Sorted sorted) {
            return sorted.counts.isEmpty() ? null : sorted.counts.firstKey();
        }
    }

    /** {@code max}: null of no values. */
    public static final class Max extends OfNumbers<Sorted> {
        @Override
        public Sorted createContext() {
            return new Sorted();
        }

        @Override
        public Double getResult(Sorted sorted) {
            return sorted.counts.isEmpty() ? null : sorted.counts.lastKey();
        }
    }
}
