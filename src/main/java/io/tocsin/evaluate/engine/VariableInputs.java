package io.tocsin.evaluate.engine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.drools.model.Binding;
import org.drools.model.Variable;

/**
 * Computes variables of a rule from an array of inputs. A variable with a known binding is computed by it; any other one
 * becomes the next input, which the engine has to supply.
 */
final class VariableInputs {
    private final List<Variable<?>> inputs = new ArrayList<>();
    private final Map<Variable<?>, Binding> bindings = new HashMap<>();

    /** Has the variable of a binding computed from the binding's own inputs. */
    void know(Binding binding) {
        bindings.put(binding.getBoundVariable(), binding);
    }

    /** Returns what computes a variable from the values of the {@link #inputs}. */
    Function<Object[], Object> reader(Variable<?> variable) {
        Binding binding = bindings.get(variable);
        if (binding != null) {
            Function<Object[], Object[]> arguments = readerOfAll(binding.getInputVariables());
            return values -> binding.eval(arguments.apply(values));
        }
        if (!inputs.contains(variable)) {
            inputs.add(variable);
        }
        int index = inputs.indexOf(variable);
        return values -> values[index];
    }

    /** The same for several variables. */
    Function<Object[], Object[]> readerOfAll(Variable<?>[] variables) {
        List<Function<Object[], Object>> readers =
                Arrays.stream(variables).map(this::reader).toList();
        return values -> {
            Object[] read = new Object[readers.size()];
            for (int i = 0; i < read.length; i++) {
                read[i] = readers.get(i).apply(values);
            }
            return read;
        };
    }

    /** The variables whose values the readers need, in this order. */
    Variable<?>[] inputs() {
        return inputs.toArray(Variable<?>[]::new);
    }
}
