package io.tocsin.evaluate.engine;

import java.util.Arrays;
import org.drools.model.Binding;
import org.drools.model.Pattern;
import org.drools.model.SingleConstraint;
import org.drools.model.Variable;

/**
 * The pattern to which {@link io.tocsin.evaluate.parse.DrlRewriter} moves a calculated argument of an aggregate function:
 * {@code AggregateArgument(take($v * 2), $x : asDouble)}. A constraint is the one place in which Drools compiles every
 * expression correctly. There is no such fact; {@link #value} runs the constraint and reads the variable.
 */
public final class AggregateArgument {
    private Object value;

    private AggregateArgument() {}

    /** The variables that the argument in such a pattern is computed from. */
    public static Variable<?>[] inputs(Pattern<?> pattern) {
        Variable<?>[] variables = constraint(pattern).getVariables();
        return Arrays.copyOfRange(variables, 1, variables.length);
    }

    /** Computes the argument from the values of its {@link #inputs}, and throws what its expression throws. */
    public static Object value(Pattern<?> pattern, Object[] inputs) {
        AggregateArgument argument = new AggregateArgument();
        Object[] all = new Object[inputs.length + 1];
        all[0] = argument;
        System.arraycopy(inputs, 0, all, 1, inputs.length);
        try {
            constraint(pattern).getPredicate().test(all);
        } catch (RuntimeException fault) {
            throw fault;
        } catch (Exception fault) {
            throw new IllegalStateException("the argument of an aggregate function has no value", fault);
        }
        return binding(pattern).eval(argument);
    }

    /** The binding of the variable that stands for the argument. */
    static Binding binding(Pattern<?> pattern) {
        return pattern.getBindings().iterator().next();
    }

    private static SingleConstraint constraint(Pattern<?> pattern) {
        return (SingleConstraint) pattern.getConstraint();
    }

    /** Keeps the value of the argument, and ignores the variables after it; always true. */
    public boolean take(Object given, Object... variables) {
        value = given;
        return true;
    }

    /** The value as it is. */
    public Object asObject() {
        return value;
    }

    /** The value, which is a number or null. */
    public Double asDouble() {
        return value == null ? null : ((Number) value).doubleValue();
    }

    /** The value, which is a whole number or null. */
    public Long asLong() {
        return value == null ? null : whole();
    }

    /** The value, which is an {@code int} or null. */
    public Integer asInteger() {
        return value == null ? null : Math.toIntExact(whole());
    }

    /** Fails rather than cut a fraction off, should the type of an argument have been misjudged. */
    private long whole() {
        if (value instanceof Double || value instanceof Float) {
            throw new IllegalStateException(
                    "an aggregate expects a whole number, not " + value + "; multiply its argument by 1.0");
        }
        return ((Number) value).longValue();
    }
}
