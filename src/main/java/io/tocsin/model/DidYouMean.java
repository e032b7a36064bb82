package io.tocsin.model;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/** Suggests the allowed word that is closest to an unknown one. */
public final class DidYouMean {
    private DidYouMean() {}

    /** The closest allowed word, the first of several, if at most a third of the letters differ, or one. */
    public static Optional<String> of(String found, Collection<String> allowed) {
        return allowed.stream()
                .filter(word -> isNear(found, word))
                .min(Comparator.comparingInt(word -> Text.edits(found, word)));
    }

    private static boolean isNear(String found, String word) {
        int most = Math.max(1, Math.max(word.length(), found.length()) / 3);
        // the lengths alone show that a long text differs too much
        return Math.abs(found.length() - word.length()) <= most && Text.edits(found, word, most) <= most;
    }

    /** {@code ; did you mean port?}; empty without a word. */
    public static String question(Optional<String> word) {
        return word.map(near -> "; did you mean " + near + "?").orElse("");
    }

    /** {@code ; did you mean port?}; empty if no word is close. */
    public static String question(String found, Collection<String> allowed) {
        return question(of(found, allowed));
    }

    /** {@code ; did you mean port?} or, if no word is close, {@code ; allowed here: host, port}. */
    public static String hint(String found, Collection<String> allowed) {
        return of(found, allowed)
                .map(word -> "; did you mean " + word + "?")
                .orElseGet(() -> "; allowed here: " + String.join(", ", allowed));
    }

    /** {@code ; did you mean firing? Allowed: pending, firing}; without the question if no word is close. */
    public static String hintWithAll(String found, Collection<String> allowed) {
        return of(found, allowed)
                        .map(word -> "; did you mean " + word + "? Allowed: ")
                        .orElse("; allowed: ")
                + String.join(", ", allowed);
    }
}
