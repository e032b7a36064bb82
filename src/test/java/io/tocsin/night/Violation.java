package io.tocsin.night;

import io.tocsin.night.Transcript.Message;

/**
 * A broken promise.
 *
 * @param kind the same for all violations of one promise, so that a smaller night can be recognized as showing the same
 * @param during when a notification was decided wrongly, or should have been decided
 * @param receiver the receiver or name that it concerns; null if none
 * @param unwanted the message that should not have been sent; null if one is missing
 */
record Violation(String kind, String text, Span during, String receiver, Message unwanted) {
    static Violation missing(String kind, String text, String receiver, Span during) {
        String when = " from " + Span.clock(during.from()) + " to " + Span.clock(during.until());
        return new Violation(kind, text + when, during, receiver, null);
    }

    static Violation unwanted(String kind, Message message) {
        Span during = new Span(message.decidedAt(), message.decidedAt());
        return new Violation(
                kind,
                message.toString()
                        + (message.sent().detail().isEmpty()
                                ? ""
                                : " (" + message.sent().detail() + ")"),
                during,
                message.receiver(),
                message);
    }

    @Override
    public String toString() {
        return kind + ": " + text;
    }
}
