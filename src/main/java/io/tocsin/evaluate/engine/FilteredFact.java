package io.tocsin.evaluate.engine;

import java.util.function.Predicate;
import org.kie.api.runtime.rule.FactHandle;

/** What the {@link AlphaFilter} keeps of a fact that changes. A base class, so that a series or a window is one object in a session. */
public abstract class FilteredFact {
    /** Null while the engine has no such fact. */
    FactHandle handle;

    AlphaFilter.AlphaTests tests;

    /** Whether a row of a limit table may match the fact; null if no row has its metric. */
    Predicate<Object> rows;

    /** The edition of the limits under which the newest fact can match nothing; 0 if it may match. */
    int idleUnder;

    /** The newest fact; null if the engine is to have none. It may hold an older one where that makes no difference to any rule. */
    protected abstract Object forEngine();

    /** Forgets the session, which would otherwise stay in memory after it has been replaced. */
    public final void detach() {
        handle = null;
        tests = null;
        rows = null;
    }
}
