package io.tocsin.evaluate.engine;

import java.util.Arrays;
import java.util.Objects;
import org.drools.model.Constraint;
import org.drools.model.SingleConstraint;
import org.drools.model.Variable;
import org.drools.model.constraints.AbstractSingleConstraint;
import org.drools.model.functions.Predicate1;
import org.drools.model.functions.Predicate2;
import org.drools.model.functions.Predicate3;
import org.drools.model.functions.Predicate4;
import org.drools.model.functions.Predicate5;
import org.drools.model.functions.PredicateInformation;
import org.drools.model.functions.PredicateN;
import org.drools.model.impl.ModelComponent;
import org.drools.model.impl.NamesGenerator;

/** A test of the results of an aggregate, in the form that the engine evaluates as a step of its own. */
final class ResultPredicate extends AbstractSingleConstraint {
    private final Variable<?>[] variables;
    private final PredicateN predicate;

    /** The predicate gets the values of the variables, of which there is at least one. */
    ResultPredicate(Variable<?>[] variables, PredicateN predicate) {
        super(NamesGenerator.generateName("result"), PredicateInformation.EMPTY_PREDICATE_INFORMATION);
        this.variables = variables;
        this.predicate = predicate;
    }

    /** Tests a constraint. One that calculates with a missing result, such as the maximum of nothing, does not hold. */
    static boolean holds(SingleConstraint constraint, Object[] values) throws Exception {
        try {
            return constraint.getPredicate().test(values);
        } catch (NullPointerException missing) {
            if (Arrays.stream(values).anyMatch(Objects::isNull)) {
                return false;
            }
            throw missing;
        }
    }

    @Override
    public Variable<?>[] getVariables() {
        return variables.clone();
    }

    @Override
    public PredicateN getPredicate() {
        return predicate;
    }

    @Override
    public Predicate1<?> getPredicate1() {
        return a -> predicate.test(new Object[] {a});
    }

    @Override
    public Predicate2<?, ?> getPredicate2() {
        return (a, b) -> predicate.test(a, b);
    }

    @Override
    public Predicate3<?, ?, ?> getPredicate3() {
        return (a, b, c) -> predicate.test(a, b, c);
    }

    @Override
    public Predicate4<?, ?, ?, ?> getPredicate4() {
        return (a, b, c, d) -> predicate.test(a, b, c, d);
    }

    @Override
    public Predicate5<?, ?, ?, ?, ?> getPredicate5() {
        return (a, b, c, d, e) -> predicate.test(a, b, c, d, e);
    }

    @Override
    public Constraint negate() {
        return new ResultPredicate(variables, values -> !predicate.test(values));
    }

    @Override
    @SuppressWarnings("rawtypes")
    public Constraint replaceVariable(Variable before, Variable after) {
        return new ResultPredicate(
                Arrays.stream(variables).map(one -> one == before ? after : one).toArray(Variable<?>[]::new),
                predicate);
    }

    @Override
    public boolean isEqualTo(ModelComponent other) {
        return this == other;
    }
}
