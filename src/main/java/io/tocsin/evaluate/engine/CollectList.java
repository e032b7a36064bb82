package io.tocsin.evaluate.engine;

import io.tocsin.model.CollectedFacts;
import java.io.ObjectInput;
import java.io.ObjectOutput;
import java.io.Serializable;
import java.util.List;
import org.kie.api.runtime.rule.AccumulateFunction;

/**
 * {@code collectList}, in place of that of Drools, so that its result is a {@link CollectedFacts}. {@code
 * META-INF/kie.properties.conf} gives the compiler its name.
 */
public final class CollectList implements AccumulateFunction<CollectList.Values> {
    /** The values that the function has at present. The engine asks for a serializable type, but never saves one. */
    public static final class Values implements Serializable {
        private static final long serialVersionUID = 1;

        private transient CollectedFacts.Collector collector = new CollectedFacts.Collector();

        private Values() {}
    }

    @Override
    public Values createContext() {
        return new Values();
    }

    @Override
    public void init(Values values) {
        values.collector = new CollectedFacts.Collector();
    }

    @Override
    public void accumulate(Values values, Object value) {
        values.collector.add(value);
    }

    @Override
    public void reverse(Values values, Object value) {
        values.collector.remove(value);
    }

    @Override
    public boolean supportsReverse() {
        return true;
    }

    @Override
    public Object getResult(Values values) {
        return values.collector.list();
    }

    @Override
    public Class<?> getResultType() {
        return List.class;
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
