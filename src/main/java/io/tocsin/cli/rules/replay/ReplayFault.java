package io.tocsin.cli.rules.replay;

/** An input cannot be replayed: where, what was found, what is allowed. */
final class ReplayFault extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ReplayFault(String message) {
        super(message, null, false, false);
    }
}
