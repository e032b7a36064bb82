package io.tocsin.evaluate;

/** Something that {@link WindowStates} saves under a key of its own. */
abstract class SavedState implements ExpiryWheel.Target {
    /** When it was saved last, milliseconds since 1970; 0 if nothing is stored under its key. */
    long savedAt;

    /** Whether it has changed since. */
    boolean unsaved;
}
