package io.tocsin.model;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The severity of a finding or an alert, in rising order. */
public enum Severity implements Wire {
    /** For information only. */
    INFO("info information informational notice none ok low debug p4 p5 s4 sev4 sev5"),
    /** Needs attention within the working day. */
    WARNING("warning warn ticket average medium moderate minor p2 p3 s2 s3 sev2 sev3"),
    /** Needs attention at once; pages the person on call. */
    CRITICAL("critical crit page pager error err fatal emergency emerg disaster high urgent major"
            + " p0 p1 s1 sev0 sev1 severity1");

    private final List<String> words;

    Severity(String words) {
        this.words = List.of(words.split(" "));
    }

    /** The words that mean it, in lower case. Its own comes first, and numbered ones are in the order of their numbers. */
    public List<String> words() {
        return words;
    }

    /**
     * What a word in the label {@code severity} of another system means, in any letter case; empty if it is not known. An error
     * pages a person, as with PagerDuty.
     */
    public static Optional<Severity> ofWord(String word) {
        String plain = word.strip().toLowerCase(Locale.ROOT);
        return Arrays.stream(values())
                .filter(severity -> severity.words.contains(plain))
                .findFirst();
    }
}
