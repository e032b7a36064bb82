package io.tocsin.evaluate.engine;

import java.io.Serializable;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.drools.base.base.ValueResolver;
import org.drools.base.reteoo.BaseTuple;
import org.drools.base.rule.Declaration;
import org.drools.base.rule.accessor.Accumulator;
import org.kie.api.runtime.rule.AccumulateFunction;
import org.kie.api.runtime.rule.FactHandle;

/**
 * Computes all functions of one aggregate for the engine, which only says which matches come and go. The result is an array
 * that begins with the result of each function. No two aggregators are equal, so the engine shares none between rules; it would share its
 * own even if their arguments differ.
 */
final class Aggregator implements Accumulator {
    private final List<AccumulateFunction<Serializable>> functions;
    private final List<Function<Object[], Object>> arguments;
    private final int factCount;
    private final boolean collectsFacts;

    /**
     * An aggregator whose input is the value of each declaration that the engine passes, or else the matched fact alone.
     *
     * @param arguments computes the argument of each function from the input
     * @param factCount how many values at the beginning of the input are the facts of the aggregate's own patterns
     * @param collectsFacts whether a function collects these facts themselves
     */
    Aggregator(
            List<AccumulateFunction<Serializable>> functions,
            List<Function<Object[], Object>> arguments,
            int factCount,
            boolean collectsFacts) {
        this.functions = functions;
        this.arguments = arguments;
        this.factCount = factCount;
        this.collectsFacts = collectsFacts;
    }

    @Override
    public Object createWorkingMemoryContext() {
        return null;
    }

    @Override
    public Object createContext() {
        return null;
    }

    @Override
    public Object init(Object memory, Object former, BaseTuple left, Declaration[] declarations, ValueResolver values) {
        return new AggregateRows(functions, collectsFacts);
    }

    @Override
    public Object accumulate(
            Object memory,
            Object rows,
            BaseTuple match,
            FactHandle handle,
            Declaration[] declarations,
            Declaration[] inner,
            ValueResolver resolver) {
        Object[] input = declarations.length == 0 ? new Object[] {handle.getObject()} : new Object[declarations.length];
        for (int i = 0; i < declarations.length; i++) {
            input[i] = declarations[i].getValue(
                    resolver, match.get(declarations[i]).getObject());
        }
        Object[] values = new Object[arguments.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = arguments.get(i).apply(input);
        }
        Object[] facts = input.length == factCount ? input : Arrays.copyOf(input, factCount);
        AggregateRows.Row row = new AggregateRows.Row(facts, values);
        ((AggregateRows) rows).add(row);
        return row;
    }

    @Override
    public boolean supportsReverse() {
        return true;
    }

    @Override
    public boolean tryReverse(
            Object memory,
            Object rows,
            BaseTuple match,
            FactHandle handle,
            Object row,
            Declaration[] declarations,
            Declaration[] inner,
            ValueResolver resolver) {
        ((AggregateRows) rows).remove((AggregateRows.Row) row);
        return true;
    }

    @Override
    public Object getResult(
            Object memory, Object rows, BaseTuple left, Declaration[] declarations, ValueResolver resolver) {
        return ((AggregateRows) rows).results();
    }
}
