package io.tocsin.model;

import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * The series behind a finding that rests on a sum, a count or an {@code exists}. Their readings are not stored with the alert.
 * Their names are, so that the alert can wait for them when the finding ends only because readings are missing.
 *
 * @param readings the keys of series whose readings the rule used, sorted; at most {@value #MAX_NAMED} with the trends
 * @param trends the keys of series whose trends it used, sorted
 * @param complete whether these are all of the series
 * @param ttl the longest time to live among them
 * @param scopes what each aggregate of the rule was about, such as one node or one group, as text without further meaning
 */
public record CountedSeries(
        List<String> readings, List<String> trends, boolean complete, Duration ttl, List<String> scopes) {
    /** How many series are named at most. */
    public static final int MAX_NAMED = 16;

    /** Copies the lists. */
    public CountedSeries {
        readings = List.copyOf(readings);
        trends = List.copyOf(trends);
        scopes = List.copyOf(scopes);
    }

    /** Whether it names no series, as for the sum of nothing. */
    public boolean isEmpty() {
        return readings.isEmpty() && trends.isEmpty();
    }

    /** Whether two are about the same series, whichever of too many each one names. Either may be null. */
    public static boolean alike(CountedSeries one, CountedSeries other) {
        return one == null || other == null || one.complete || other.complete
                ? Objects.equals(one, other)
                : one.ttl.equals(other.ttl) && one.trends.isEmpty() == other.trends.isEmpty();
    }
}
