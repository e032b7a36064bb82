package io.tocsin.evaluate.why;

import java.util.Collections;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How many facts pass each constraint of a rule.
 *
 * @param elements those of its left side, in order
 * @param holds whether the whole rule matches
 * @param complete false if there were too many combinations of facts to test all, or a condition cannot be explained
 */
public record MatchCounts(List<Element> elements, boolean holds, boolean complete) {
    /**
     * One element of the left side.
     *
     * @param text its pattern with only the constraints that choose series, or a group as it is written
     * @param type of its facts; null for a group
     * @param selected the facts of these series
     * @param matching those that pass all constraints
     * @param filters the other constraints as they are written, and then those on the results of an aggregate
     * @param result whether it holds for any match of the elements before it; unknown if there is none
     */
    public record Element(
            String text,
            Class<?> type,
            List<Object> selected,
            List<Object> matching,
            List<Filter> filters,
            ConstraintResult result) {}

    /**
     * One constraint, which is tested on what has passed those before it.
     *
     * @param tested how many facts came that far; none if it needs a fact that an earlier element has not found
     * @param passed how many of them satisfy it
     * @param nearest the one that fails by the least; null if none fails
     */
    public record Filter(String text, int tested, int passed, Miss nearest) {}

    /** A fact with the constraint that it fails. */
    public record Miss(Object fact, ConstraintCheck check) {
        /** How far it is from the limit; infinite if the constraint compares no numbers. */
        public double distance() {
            return check.difference() == null ? Double.POSITIVE_INFINITY : check.difference();
        }
    }

    /** The counts of the same rule in two clusters together. */
    public MatchCounts plus(MatchCounts other) {
        return new MatchCounts(
                pairwise(elements, other.elements, MatchCounts::sum), holds || other.holds, complete && other.complete);
    }

    private static Element sum(Element one, Element other) {
        return new Element(
                one.text,
                one.type,
                Stream.concat(one.selected.stream(), other.selected.stream()).toList(),
                Stream.concat(one.matching.stream(), other.matching.stream()).toList(),
                pairwise(one.filters, other.filters, MatchCounts::sum),
                Collections.min(List.of(one.result, other.result)));
    }

    static Filter sum(Filter one, Filter other) {
        boolean nearer =
                one.nearest == null || other.nearest != null && other.nearest.distance() < one.nearest.distance();
        return new Filter(
                one.text, one.tested + other.tested, one.passed + other.passed, nearer ? other.nearest : one.nearest);
    }

    private static <T> List<T> pairwise(List<T> these, List<T> those, BinaryOperator<T> sum) {
        return IntStream.range(0, these.size())
                .mapToObj(i -> sum.apply(these.get(i), those.get(i)))
                .toList();
    }
}
