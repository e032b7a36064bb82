package io.tocsin.evaluate.engine;

import io.tocsin.model.Reading;

/** One series as a fact of a session. */
public abstract class ReadingFact extends FilteredFact {
    /** The newest reading. */
    public Reading reading;

    /** Whether no rule reads the series, so that the engine has no fact of it. */
    public boolean unread;

    @Override
    protected final Object forEngine() {
        return unread ? null : reading;
    }
}
