package io.tocsin.cli.rules.tune;

import io.tocsin.record.Excerpt;

/** An alert, or a type of alerts, cannot be tuned or turned into a guard. The message tells the user why, and what to do. */
public final class CannotReplay extends RuntimeException {
    private static final long serialVersionUID = 1;

    CannotReplay(String message) {
        super(message, null, false, false);
    }

    static CannotReplay missing(Excerpt excerpt, Excerpt.Gap gap) {
        return new CannotReplay(
                (excerpt.isEmpty() ? "its readings are gone: " : "its readings are partly gone: ") + gap.reason());
    }
}
