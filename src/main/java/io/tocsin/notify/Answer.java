package io.tocsin.notify;

import io.tocsin.model.Wire;
import java.util.List;
import java.util.Optional;

/** What a person can answer with one press. The words are also those of the audit log. */
public enum Answer implements Wire {
    /** Takes care of it: the escalation stops. */
    ACK("Acknowledge", "the alert was acknowledged"),
    /** Receivers are not notified for two hours. */
    SILENCE("Silence 2 h", "the alert was silenced for 2 h"),
    /** Ends the alert, unless a fresh reading supports it. */
    RESOLVE("Resolve", "the alert was resolved"),
    /** Escalates at once to whoever is next. */
    NEXT_PERSON("Escalate now", "the alert was escalated"),
    /** Hands it back: the escalation resumes. */
    UNACK("Withdraw acknowledgement", "the acknowledgement was withdrawn");

    /** The answers that a link has. */
    public static final List<Answer> OF_LINKS = List.of(ACK, UNACK, SILENCE, RESOLVE, NEXT_PERSON);

    private final String button;
    private final String done;

    Answer(String button, String done) {
        this.button = button;
        this.done = done;
    }

    /** The answer {@linkplain #OF_LINKS of a link} with this word; empty for another word. */
    public static Optional<Answer> of(String word) {
        for (Answer one : OF_LINKS) {
            if (one.wire().equals(word)) {
                return Optional.of(one);
            }
        }
        return Optional.empty();
    }

    /** The text of its button. */
    public String button() {
        return button;
    }

    /** What has happened to the alert after it. */
    public String done() {
        return done;
    }

    /**
     * How an answer came. A kind of receiver that takes answers has a constant of its own.
     *
     * @param wire the word that the audit log has as detail, such as {@code slack}
     * @param byPhone whether the answer comes from the confirmed number of a person of the configuration
     */
    public record Way(String wire, boolean byPhone) {
        /** By the link in a message. */
        public static final Way LINK = new Way("link", false);
    }
}
