package io.tocsin.evaluate.routes;

import io.tocsin.model.SentLabels;
import io.tocsin.model.Severity;
import io.tocsin.silence.MatcherSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Lets Tocsin's own alerts reach the rows that ask for another word for their severity, as {@code sent.severity=page} does. A word counts
 * for an alert if a row that names it, also in a negation or an exception, fits the alert differently with it than with an unknown word.
 *
 * <p>A critical alert tries every such word, as Tocsin cannot know which of them pages. A lesser one must wake nobody, so it tries only the
 * mildest, none if its own word counts, and none that a row names together with a higher severity, as in {@code p1|p2}. Immutable.
 */
final class SeveritySynonyms {
    static final String LABEL = SentLabels.PREFIX + "severity";

    private static final String UNKNOWN_WORD = "unknown";

    /** For each severity its words, in the order in which they are tried. */
    private static final Map<Severity, List<String>> SPELLINGS = new EnumMap<>(Severity.class);

    static {
        for (Severity severity : Severity.values()) {
            List<String> words = new ArrayList<>(severity.words());
            Collections.reverse(words.subList(1, words.size()));
            SPELLINGS.put(
                    severity,
                    words.stream()
                            .flatMap(SeveritySynonyms::inUsualCases)
                            .distinct()
                            .toList());
        }
    }

    /** The rows that name each spelling. */
    private final Map<String, List<RouteRow>> naming = new HashMap<>();

    SeveritySynonyms(List<RouteRow> rows) {
        for (RouteRow row : rows) {
            Stream.concat(Stream.of(row.condition().matchers()), row.condition().exceptions().stream())
                    .filter(matchers -> matchers.labelNames().contains(LABEL))
                    .flatMap(SeveritySynonyms::namedBy)
                    .distinct()
                    .forEach(word -> naming.computeIfAbsent(word, any -> new ArrayList<>())
                            .add(row));
        }
    }

    private static Stream<String> inUsualCases(String word) {
        String upper = word.toUpperCase(Locale.ROOT);
        return Stream.of(word, upper, upper.charAt(0) + word.substring(1));
    }

    /** The words of the highest severity that the matchers tell from an unknown word, and Tocsin's own words among the others. */
    private static Stream<String> namedBy(MatcherSet matchers) {
        Predicate<String> rejects = word -> matchers.covers(Map.of(LABEL, word)) == MatcherSet.Coverage.NONE;
        Predicate<String> named = rejects.test(UNKNOWN_WORD) ? rejects.negate() : rejects;
        List<String> highest = List.of();
        for (List<String> words : SPELLINGS.values()) {
            List<String> found = words.stream().filter(named).toList();
            highest = found.isEmpty() ? highest : found;
        }
        return Stream.concat(
                highest.stream(),
                Arrays.stream(Severity.values()).map(Severity::wire).filter(named));
    }

    /** The labels of an alert of Tocsin's own, once with each other word that counts for it. */
    List<UnaryOperator<String>> of(UnaryOperator<String> labels) {
        String own = labels.apply(LABEL);
        Severity severity = Severity.ofWord(own).orElse(null);
        if (severity == null || naming.isEmpty()) {
            return List.of();
        }
        UnaryOperator<String> unknown = with(labels, UNKNOWN_WORD);
        return SPELLINGS.get(severity).stream()
                .filter(word -> naming.getOrDefault(word, List.of()).stream()
                        .map(RouteRow::condition)
                        .anyMatch(row -> row.accepts(with(labels, word)) != row.accepts(unknown)))
                .limit(severity == Severity.CRITICAL ? Long.MAX_VALUE : 1)
                .filter(word -> !word.equals(own))
                .map(word -> with(labels, word))
                .toList();
    }

    private static UnaryOperator<String> with(UnaryOperator<String> labels, String word) {
        return name -> name.equals(LABEL) ? word : labels.apply(name);
    }
}
