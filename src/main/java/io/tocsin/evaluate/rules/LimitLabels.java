package io.tocsin.evaluate.rules;

import io.tocsin.model.LabelMatcher;
import io.tocsin.silence.MatcherSet;
import java.util.List;

/**
 * The column {@code labels} of a limit table.
 *
 * @param text as written; empty for all series
 * @param matchers read from the text
 * @param compiled the same, ready for use
 */
record LimitLabels(String text, List<LabelMatcher> matchers, MatcherSet compiled) {
    static final LimitLabels ANY = new LimitLabels("", List.of(), MatcherSet.ANY);

    /**
     * Reads a cell.
     *
     * @throws IllegalArgumentException if a matcher is invalid, or no series can satisfy all of them
     */
    static LimitLabels of(String text) {
        List<LabelMatcher> matchers = MatcherList.parse(text);
        if (matchers.isEmpty()) {
            return ANY;
        }
        MatcherSet compiled = MatcherSet.of(matchers);
        String label = compiled.contradictoryLabel();
        if (label != null) {
            throw new IllegalArgumentException("no value of " + label
                    + " satisfies all matchers; for one of several values write " + label + "=~a|b");
        }
        return new LimitLabels(text, matchers, compiled);
    }

    /** Whether every series that satisfies the others satisfies these; false also if that is not evident. */
    boolean covers(LimitLabels others) {
        return others.compiled.implies(compiled);
    }
}
