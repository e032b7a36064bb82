package io.tocsin.bench.process;

/** The reason why a bench cannot measure, as a message for the user. */
public final class BenchFault extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** The message says what was found and what to do. */
    public BenchFault(String message) {
        super(message, null, false, false);
    }
}
