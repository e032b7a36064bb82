package io.tocsin.evaluate.why;

import io.tocsin.evaluate.engine.AggregateArgument;
import io.tocsin.evaluate.engine.AggregateModel;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.drools.model.AccumulatePattern;
import org.drools.model.GroupByPattern;
import org.drools.model.Pattern;
import org.drools.model.Value;
import org.drools.model.Variable;

/** The results of an accumulate over every match of its condition, or of a groupby over the matches of one group. */
final class Accumulation {
    private static final int MAX_FACTS = 500;

    private final List<Function> functions = new ArrayList<>();
    private final List<Object> facts = new ArrayList<>();
    private final Map<String, Object> group = new LinkedHashMap<>();
    private final VariableBindings bindings;
    private int count;

    /** A function of the engine with what it has accumulated. */
    private static final class Function {
        private final org.drools.model.functions.accumulate.AccumulateFunction definition;
        private final org.kie.api.runtime.rule.AccumulateFunction<Serializable> function;
        private final Serializable context;

        /** Null if the argument needs none. */
        private final Pattern<?> calculation;

        @SuppressWarnings("unchecked")
        private Function(org.drools.model.functions.accumulate.AccumulateFunction definition, Pattern<?> calculation) {
            this.calculation = calculation;
            this.definition = definition;
            this.function =
                    (org.kie.api.runtime.rule.AccumulateFunction<Serializable>) definition.createFunctionObject();
            Serializable created = function.createContext();
            Serializable initialized = function.initContext(created);
            context = initialized == null ? created : initialized;
        }

        private void add(VariableBindings match) {
            if (calculation != null) {
                Object[] inputs = match.all(AggregateArgument.inputs(calculation));
                function.accumulateValue(context, inputs == null ? null : AggregateArgument.value(calculation, inputs));
                return;
            }
            Object source = definition.getSource();
            Object value = source instanceof Variable<?> variable
                    ? match.get(variable)
                    : source instanceof Value<?> constant ? constant.getValue() : match;
            function.accumulateValue(context, value);
        }

        private Object result() {
            try {
                return function.getResult(context);
            } catch (Exception | StackOverflowError noResult) {
                return null;
            }
        }
    }

    /** One for an accumulate, and one for each group of a groupby. */
    static List<Accumulation> of(AccumulatePattern<?> pattern, ConditionEvaluator evaluator, VariableBindings before) {
        List<VariableBindings> matches = new ArrayList<>();
        evaluator.each(AggregateModel.source(pattern), before, match -> !matches.add(match));
        if (!(pattern instanceof GroupByPattern<?, ?> groupBy)) {
            return List.of(new Accumulation(pattern, matches, before));
        }
        Map<Object, List<VariableBindings>> groups = new LinkedHashMap<>();
        for (VariableBindings match : matches) {
            Object key = groupBy.getGroupingFunction().apply(match.all(groupBy.getVars()));
            groups.computeIfAbsent(key, any -> new ArrayList<>()).add(match);
        }
        List<Accumulation> all = new ArrayList<>();
        groups.forEach(
                (key, group) -> all.add(new Accumulation(pattern, group, before.with(groupBy.getVarKey(), key))));
        return all;
    }

    private Accumulation(AccumulatePattern<?> pattern, List<VariableBindings> matches, VariableBindings before) {
        for (org.drools.model.functions.accumulate.AccumulateFunction function : pattern.getAccumulateFunctions()) {
            functions.add(new Function(function, AggregateModel.calculation(pattern, function)));
        }
        matches.forEach(this::add);
        if (pattern instanceof GroupByPattern<?, ?> groupBy
                && groupBy.getVarKey().getName().startsWith("$")) {
            group.put(VariableBindings.asWritten(groupBy.getVarKey().getName()), before.get(groupBy.getVarKey()));
        }
        VariableBindings after = before;
        for (Function function : functions) {
            Object result = function.result();
            after = result == null && functions.size() == 1
                    ? null
                    : after.with(function.definition.getResult(), result);
        }
        bindings = after;
    }

    private void add(VariableBindings match) {
        count++;
        functions.forEach(function -> function.add(match));
        if (facts.size() < MAX_FACTS) {
            List<Object> named = match.values().values().stream()
                    .filter(value -> ValueText.name(value) != null)
                    .toList();
            facts.add(named.isEmpty() ? match : named.get(named.size() - 1));
        }
    }

    /** The variables with the results; null if there is no result, as for the average of nothing. */
    VariableBindings bindings() {
        return bindings;
    }

    /** The facts that were accumulated, at most the first {@value #MAX_FACTS}. */
    List<Object> facts() {
        return facts;
    }

    /** How many matches were accumulated. */
    int count() {
        return count;
    }

    /** The key of the group, if there is one, and the results, by the name of their variable. */
    Map<String, Object> results() {
        Map<String, Object> results = new LinkedHashMap<>(group);
        for (Function function : functions) {
            String name = function.definition.getResult().getName();
            results.put(VariableBindings.asWritten(name), function.result());
        }
        return results;
    }
}
