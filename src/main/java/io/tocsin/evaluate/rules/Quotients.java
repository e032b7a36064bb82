package io.tocsin.evaluate.rules;

import io.tocsin.evaluate.rules.DrlText.Section;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the divisions in conditions on the results of aggregates that must not be rounded, although Java would round them if both
 * sides are counts. In {@code $bad / $all > 0.05} nobody means a whole number. In {@code $up < $n / 2 + 1} the author counts on it,
 * and the argument of a call may have to be one.
 */
final class Quotients {
    private static final Pattern DECIMAL = Pattern.compile("(?<![\\w$])\\d*\\.\\d");
    private static final Pattern OPERAND = Pattern.compile("[\\s-]*[\\w$.]*");
    private static final Pattern CALL = Pattern.compile("(?s).*[\\w$\\]](?<!Math\\.abs|Math\\.min|Math\\.max)\\s*");
    private static final Set<String> NUMBERS = Set.of("Number", "Long", "Integer", "Double");

    private Quotients() {}

    /** Where each such {@code /} stands in a left side. */
    static List<Integer> ofResults(DrlText text, Section left, List<AggregateText> aggregates) {
        Set<String> results = new HashSet<>();
        List<Section> conditions = new ArrayList<>();
        for (AggregateText aggregate : aggregates) {
            results.addAll(aggregate.resultNames());
            conditions.addAll(aggregate.conditions());
        }
        for (PatternText pattern : aggregates.isEmpty() ? List.<PatternText>of() : PatternText.in(text, left)) {
            if (NUMBERS.contains(pattern.type())) {
                results.add(pattern.variable());
                results.addAll(pattern.bindings().keySet());
            }
            conditions.addAll(pattern.tests());
        }
        List<Integer> found = new ArrayList<>();
        conditions.stream()
                .filter(one -> !Collections.disjoint(results, AggregateText.names(text, one)))
                .forEach(one -> add(text, one, found));
        return found.stream().distinct().toList();
    }

    private static void add(DrlText text, Section condition, List<Integer> found) {
        CharSequence code = text.code();
        boolean decimal =
                DECIMAL.matcher(code).region(condition.start(), condition.end()).find();
        for (int i = condition.start(); i < condition.end(); i++) {
            char c = code.charAt(i);
            if (c == '['
                    || c == '('
                            && CALL.matcher(code.subSequence(condition.start(), i))
                                    .matches()) {
                i = text.closing(i, condition.end());
            } else if (c == '/' && (decimal || dividesByName(text, i + 1, condition.end()))) {
                found.add(i);
            }
        }
    }

    private static boolean dividesByName(DrlText text, int from, int to) {
        Matcher operand = OPERAND.matcher(text.code()).region(from, to);
        int end = operand.lookingAt() ? operand.end() : from;
        boolean brackets = end < to && text.code().charAt(end) == '(';
        return !AggregateText.names(text, new Section(from, brackets ? text.closing(end, to) : end))
                .isEmpty();
    }
}
