package io.tocsin.evaluate.engine;

import java.lang.reflect.Constructor;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.drools.core.rule.consequence.KnowledgeHelper;
import org.drools.model.Consequence;
import org.drools.modelcompiler.consequence.DroolsImpl;

/** Runs the right side of a rule without a session, to see what it concludes. */
public final class DryRunConclusion {
    private static final Constructor<?> HELPER = DroolsImpl.class.getDeclaredConstructors()[0];

    static {
        // right sides are compiled against this very class, which has no public constructor
        HELPER.setAccessible(true);
    }

    private DryRunConclusion() {}

    /**
     * The fact that a right side inserts, or a list of them if it inserts several; null if it inserts none or throws.
     *
     * @param values the values of its variables, in their order
     */
    public static Object of(Consequence consequence, Object[] values) {
        List<Object> inserted = new ArrayList<>();
        try {
            consequence.getBlock().execute(consequence.isUsingDrools() ? withHelper(values, inserted) : values);
            return inserted.isEmpty() ? null : inserted.size() == 1 ? inserted.get(0) : List.copyOf(inserted);
        } catch (Exception | StackOverflowError thrown) {
            return null;
        }
    }

    private static Object[] withHelper(Object[] values, List<Object> inserted) throws ReflectiveOperationException {
        Object helper = Proxy.newProxyInstance(
                DryRunConclusion.class.getClassLoader(),
                new Class<?>[] {KnowledgeHelper.class},
                (self, method, arguments) -> {
                    if (method.getName().equals("insertLogical") && arguments[0] != null) {
                        inserted.add(arguments[0]);
                    }
                    return null;
                });
        Object[] all = new Object[values.length + 1];
        all[0] = HELPER.newInstance(helper, null, null);
        System.arraycopy(values, 0, all, 1, values.length);
        return all;
    }
}
