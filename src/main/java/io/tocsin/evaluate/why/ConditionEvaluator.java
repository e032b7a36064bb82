package io.tocsin.evaluate.why;

import io.tocsin.evaluate.engine.AggregateModel;
import io.tocsin.evaluate.engine.AggregateResults;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.drools.model.AccumulatePattern;
import org.drools.model.Binding;
import org.drools.model.Condition;
import org.drools.model.Constraint;
import org.drools.model.Index;
import org.drools.model.Pattern;
import org.drools.model.SingleConstraint;

/**
 * Evaluates conditions over some facts, by the predicates of the compiled rule. Tests every combination of facts, up to a limit,
 * where the engine keeps a network: fast enough for one question.
 */
final class ConditionEvaluator {
    private final FactBase facts;
    private int testsLeft;

    /**
     * Over some facts.
     *
     * @param maxTests how many facts may be tested in all; after that, no further fact is found to match
     */
    ConditionEvaluator(FactBase facts, int maxTests) {
        this.facts = facts;
        this.testsLeft = maxTests;
    }

    /** A kind of condition that cannot be evaluated here. */
    static final class UnsupportedConditionException extends RuntimeException {
        private static final long serialVersionUID = 1;

        UnsupportedConditionException(Condition condition) {
            super(condition.getType().name(), null, false, false);
        }
    }

    FactBase facts() {
        return facts;
    }

    /** Counts the test of a fact; false if there were too many already. */
    boolean mayTest() {
        return testsLeft > 0 && testsLeft-- > 0;
    }

    boolean exhausted() {
        return testsLeft <= 0;
    }

    /**
     * Visits the matches of a condition until the visitor stops.
     *
     * @param stop gets the variables of a match; returns true to stop
     * @return whether it was stopped
     */
    boolean each(Condition condition, VariableBindings bindings, Predicate<VariableBindings> stop) {
        return switch (condition.getType()) {
            case PATTERN -> eachFact((Pattern<?>) condition, bindings, stop);
            case AND -> eachOfAll(AggregateModel.inOrder(condition.getSubConditions()), 0, bindings, stop);
            case OR -> condition.getSubConditions().stream().anyMatch(one -> each(one, bindings, stop));
            case NOT -> !exists(condition.getSubConditions(), bindings) && stop.test(bindings);
            case EXISTS -> exists(condition.getSubConditions(), bindings) && stop.test(bindings);
            case FORALL -> holdsForAll(condition, bindings) && stop.test(bindings);
            case ACCUMULATE, GROUP_BY ->
                Accumulation.of((AccumulatePattern<?>) condition, this, bindings).stream()
                        .anyMatch(one -> one.bindings() != null && stop.test(one.bindings()));
            case CONSEQUENCE -> stop.test(bindings);
            default -> throw new UnsupportedConditionException(condition);
        };
    }

    /** Whether some conditions match together. */
    boolean exists(List<Condition> conditions, VariableBindings bindings) {
        return eachOfAll(conditions, 0, bindings, any -> true);
    }

    private boolean eachOfAll(
            List<Condition> conditions, int index, VariableBindings bindings, Predicate<VariableBindings> stop) {
        return index == conditions.size()
                ? stop.test(bindings)
                : each(conditions.get(index), bindings, after -> eachOfAll(conditions, index + 1, after, stop));
    }

    /** Whether every fact that matches the first condition matches the others. */
    private boolean holdsForAll(Condition forall, VariableBindings bindings) {
        List<Condition> parts = new ArrayList<>(forall.getSubConditions());
        if (parts.size() == 1 && parts.get(0).getType() == Condition.Type.AND) {
            parts = new ArrayList<>(parts.get(0).getSubConditions());
        }
        if (parts.size() == 1 && parts.get(0) instanceof Pattern<?> only) {
            return facts.of(only.getPatternVariable().getType()).stream()
                    .allMatch(fact -> match(only, fact, bindings) != null);
        }
        List<Condition> rest = parts.subList(1, parts.size());
        // the engine does not match a forall with "this == $first" while no fact matches the first pattern
        return (!isSelfJoin(rest) || each(parts.get(0), bindings, any -> true))
                && !each(parts.get(0), bindings, after -> !exists(rest, after));
    }

    private static boolean isSelfJoin(List<Condition> rest) {
        return rest.size() == 1
                && rest.get(0) instanceof Pattern<?> pattern
                && pattern.getConstraint().getChildren().stream()
                        .anyMatch(part -> part instanceof SingleConstraint single
                                && single.getIndex() != null
                                && single.getIndex().getConstraintType() == Index.ConstraintType.FORALL_SELF_JOIN);
    }

    /** What stands in a pattern on the results of an aggregate. */
    static Object resultIn(Pattern<?> pattern, VariableBindings bindings) {
        return AggregateModel.isOnResults(pattern) ? AggregateResults.FACT : bindings.get(pattern.getPatternVariable());
    }

    private boolean eachFact(Pattern<?> pattern, VariableBindings bindings, Predicate<VariableBindings> stop) {
        if (AggregateModel.isOnResults(pattern) || bindings.has(pattern.getPatternVariable())) {
            VariableBindings after = match(pattern, resultIn(pattern, bindings), bindings);
            return after != null && stop.test(after);
        }
        for (Object fact : facts.of(pattern.getPatternVariable().getType())) {
            if (!mayTest()) {
                return false;
            }
            VariableBindings after = match(pattern, fact, bindings);
            if (after != null && stop.test(after)) {
                return true;
            }
        }
        return false;
    }

    /** The variables after a fact has matched a pattern; null if it does not match. */
    VariableBindings match(Pattern<?> pattern, Object fact, VariableBindings bindings) {
        VariableBindings after = bind(pattern, fact, bindings);
        return test(pattern.getConstraint(), after) == ConstraintResult.HOLDS ? after : null;
    }

    /** The variables with a fact in a pattern, whether it matches or not. */
    static VariableBindings bind(Pattern<?> pattern, Object fact, VariableBindings bindings) {
        VariableBindings after = bindings.with(pattern.getPatternVariable(), fact);
        for (Binding binding : pattern.getBindings()) {
            Object[] inputs = after.all(binding.getInputVariables());
            if (inputs != null) {
                try {
                    after = after.with(binding.getBoundVariable(), binding.eval(inputs));
                } catch (RuntimeException | StackOverflowError noValue) {
                    // a constraint before it fails then; what needs the variable is unknown without it
                    continue;
                }
            }
        }
        return after;
    }

    static ConstraintResult test(Constraint constraint, VariableBindings bindings) {
        if (constraint instanceof SingleConstraint single) {
            return test(single, bindings);
        }
        ConstraintResult decisive = ConstraintResult.of(constraint.getType() == Constraint.Type.OR);
        ConstraintResult all = ConstraintResult.of(decisive == ConstraintResult.FAILS);
        for (Constraint part : constraint.getChildren()) {
            ConstraintResult result = test(part, bindings);
            if (result == decisive) {
                return result;
            }
            all = result == ConstraintResult.UNKNOWN ? result : all;
        }
        return all;
    }

    private static ConstraintResult test(SingleConstraint constraint, VariableBindings bindings) {
        Object[] inputs = bindings.all(constraint.getVariables());
        if (inputs == null) {
            return ConstraintResult.UNKNOWN;
        }
        try {
            return ConstraintResult.of(constraint.getPredicate().test(inputs));
        } catch (Exception | StackOverflowError thrown) {
            return ConstraintResult.UNKNOWN;
        }
    }
}
