package io.tocsin.evaluate.rules;

import io.tocsin.model.Reading;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Some series that a rule or a row of a limit table asks for, whatever their values are.
 *
 * @param text for people: {@code Metric(name == "queue_depth")}, or for a row {@code queue_depth of batch-*}
 * @param type of their readings; {@link Reading} for any
 * @param selectors a series satisfies all of them; names come first
 * @param trend whether the rule needs their trend
 * @param negated whether the rule asks that there is no such fact
 * @param pattern the position of its pattern in the rule, shared by its alternatives; -1 if the rule can match without it
 * @param summed whether a total adds them up that does not ask to keep their clusters apart
 */
public record RuleInput(
        String text,
        Class<?> type,
        List<InputSelector> selectors,
        boolean trend,
        boolean negated,
        int pattern,
        boolean summed) {
    /** Of series that are not added up. */
    public RuleInput(
            String text, Class<?> type, List<InputSelector> selectors, boolean trend, boolean negated, int pattern) {
        this(text, type, selectors, trend, negated, pattern, false);
    }

    /** Whether a series is one of these. */
    public boolean fits(Reading series) {
        return type.isInstance(series)
                && selectors.stream().allMatch(selector -> {
                    String value = selector.valueOf(series);
                    return value != null
                            && !selector.select(Map.of(value, series)).isEmpty();
                });
    }

    /** This one for another of the same text as well. */
    RuleInput and(RuleInput same) {
        return new RuleInput(text, type, selectors, trend, negated, pattern, summed || same.summed);
    }

    public RuleInput {
        selectors = selectors.stream()
                .sorted(Comparator.comparing(selector -> !selector.isName()))
                .toList();
    }
}
