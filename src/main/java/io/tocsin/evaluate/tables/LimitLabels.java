package io.tocsin.evaluate.tables;

import io.tocsin.evaluate.parse.MatcherList;
import io.tocsin.labels.LabelMatcher;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The column {@code labels} of a limit table.
 *
 * @param text as written; empty for all series
 * @param matchers read from the text
 * @param fit whether labels satisfy all of them
 */
public record LimitLabels(String text, List<LabelMatcher> matchers, Predicate<UnaryOperator<String>> fit) {
    static final LimitLabels ANY = new LimitLabels("", List.of(), labels -> true);

    /**
     * Reads a cell.
     *
     * @throws IllegalArgumentException if a matcher is invalid, or a label would need two values
     */
    static LimitLabels of(String text) {
        List<LabelMatcher> matchers = MatcherList.parse(text);
        Map<String, String> values = new HashMap<>();
        for (LabelMatcher matcher : matchers) {
            String other = isOneValue(matcher) ? values.put(matcher.name(), matcher.value()) : null;
            if (other != null && !other.equals(matcher.value())) {
                throw new IllegalArgumentException("no value of " + matcher.name()
                        + " satisfies all matchers; for one of several values write " + matcher.name() + "=~a|b");
            }
        }
        return matchers.isEmpty() ? ANY : new LimitLabels(text, matchers, MatcherList.compile(matchers));
    }

    private static boolean isOneValue(LabelMatcher matcher) {
        return matcher.isEqual() && !matcher.isRegex();
    }

    /** Whether every series that satisfies the others satisfies these; false also if that is not evident. */
    boolean covers(LimitLabels others) {
        return others.matchers.containsAll(matchers);
    }
}
