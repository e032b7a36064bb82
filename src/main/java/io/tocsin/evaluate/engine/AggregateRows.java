package io.tocsin.evaluate.engine;

import io.tocsin.model.Reading;
import io.tocsin.model.Trend;
import java.io.Serializable;
import java.util.List;
import java.util.function.Predicate;
import org.kie.api.runtime.rule.AccumulateFunction;

/**
 * What one aggregate goes over at present, for one match of the patterns before it and one group. A function that cannot take
 * a value back is computed anew from all rows when its result is next needed.
 */
final class AggregateRows {
    /** One match of the aggregate's patterns. */
    static final class Row {
        private final Object[] facts;
        private final Object[] values;
        private int series;
        private int fresh;
        private Row previous = this;
        private Row next = this;

        /**
         * A row that is in no aggregate yet.
         *
         * @param facts the fact of each pattern, and the results of each aggregate inside this one
         * @param values the argument of each function
         */
        Row(Object[] facts, Object[] values) {
            this.facts = facts;
            this.values = values;
            for (Object fact : facts) {
                if (fact instanceof Object[] inner) {
                    series += of(inner).series;
                    fresh += of(inner).fresh;
                } else if (fact instanceof Reading reading) {
                    series++;
                    fresh += reading.fresh() ? 1 : 0;
                } else if (fact instanceof Trend trend) {
                    series++;
                    fresh += trend.fresh() ? 1 : 0;
                }
            }
        }
    }

    private final List<AccumulateFunction<Serializable>> functions;
    private final boolean collectsFacts;

    /** The state of each function; null while it has to be computed anew. */
    private final Serializable[] states;

    /** The rows are a ring with this empty one between the newest and the oldest. */
    private final Row end = new Row(new Object[0], new Object[0]);

    /** How many facts of the rows are readings or trends, and how many of these are fresh. */
    private int series;

    private int fresh;

    AggregateRows(List<AccumulateFunction<Serializable>> functions, boolean collectsFacts) {
        this.functions = functions;
        this.collectsFacts = collectsFacts;
        this.states = new Serializable[functions.size()];
    }

    /** The rows that some {@link #results} were computed from. */
    static AggregateRows of(Object[] results) {
        return (AggregateRows) results[results.length - 1];
    }

    void add(Row row) {
        series += row.series;
        fresh += row.fresh;
        row.previous = end.previous;
        row.next = end;
        end.previous.next = row;
        end.previous = row;
        for (int i = 0; i < states.length; i++) {
            if (states[i] != null) {
                functions.get(i).accumulateValue(states[i], row.values[i]);
            }
        }
    }

    void remove(Row row) {
        series -= row.series;
        fresh -= row.fresh;
        row.previous.next = row.next;
        row.next.previous = row.previous;
        for (int i = 0; i < states.length; i++) {
            AccumulateFunction<Serializable> function = functions.get(i);
            if (states[i] != null && (isWrittenInRule(function) || !function.tryReverse(states[i], row.values[i]))) {
                states[i] = null;
            }
        }
    }

    /** The {@code reverse} that an author writes beside {@code init} and {@code action} leaves rounding errors behind. */
    private static boolean isWrittenInRule(AccumulateFunction<?> function) {
        return function.getClass().getPackageName().equals("rules");
    }

    /** The result of each function, and after them this object. */
    Object[] results() {
        Object[] results = new Object[states.length + 1];
        results[states.length] = this;
        for (int i = 0; i < states.length; i++) {
            AccumulateFunction<Serializable> function = functions.get(i);
            if (states[i] == null) {
                states[i] = function.initContext(function.createContext());
                for (Row row = end.next; row != end; row = row.next) {
                    function.accumulateValue(states[i], row.values[i]);
                }
            }
            try {
                results[i] = function.getResult(states[i]);
            } catch (Exception fault) {
                throw new IllegalStateException("an aggregate has no result", fault);
            }
        }
        return results;
    }

    /** Whether a result is a collection of the facts themselves, which then are facts of the match. */
    boolean collectsFacts() {
        return collectsFacts;
    }

    /** Whether a fact of any row passes a test. The rows that changed least recently come first. */
    boolean anyMatch(Predicate<Object> test) {
        for (Row row = end.next; row != end; row = row.next) {
            for (Object fact : row.facts) {
                if (fact instanceof Object[] inner ? of(inner).anyMatch(test) : test.test(fact)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether the rows have readings or trends, and none of them is fresh. */
    boolean isStale() {
        return series > 0 && fresh == 0;
    }

    boolean hasSeries() {
        return series > 0;
    }
}
