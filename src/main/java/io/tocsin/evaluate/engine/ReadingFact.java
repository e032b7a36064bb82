package io.tocsin.evaluate.engine;

import io.tocsin.model.Reading;
import org.kie.api.runtime.rule.FactHandle;

/** One series as a fact of a session. A base class, so that what a session keeps of a series is one object. */
public abstract class ReadingFact {
    /** The newest reading; the engine may hold an older one where that makes no difference to any rule. */
    public Reading reading;

    /** Whether no rule reads the series, so that the engine has no fact of it. */
    public boolean unread;

    /** Whether a limit table has a row for its metric. */
    public boolean ofTable;

    FactHandle handle;
    AlphaFilter.AlphaTests tests;

    /** Whether the newest reading passes the constraints that some pattern puts on it alone. */
    boolean passed;
}
