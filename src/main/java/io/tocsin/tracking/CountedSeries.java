package io.tocsin.tracking;

import io.tocsin.model.Reading;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * The series behind a finding that rests on a sum, a count or an {@code exists}. Their readings are not stored with the alert.
 * Their names are, so that the alert can wait for them when the finding ends only because readings are missing.
 *
 * @param readings the keys of series whose readings the rule used, sorted; at most {@value #MAX_NAMED} with the trends
 * @param trends the keys of series whose trends it used, sorted
 * @param complete whether these are all of the series
 * @param ttl the longest time to live among them
 * @param families say which other series can take their place, at most {@value #MAX_NAMED}
 */
public record CountedSeries(
        List<String> readings, List<String> trends, boolean complete, Duration ttl, List<Family> families) {
    /** How many series are named at most. */
    public static final int MAX_NAMED = 16;

    /** Copies the lists. */
    public CountedSeries {
        readings = List.copyOf(readings);
        trends = List.copyOf(trends);
        families = List.copyOf(families);
    }

    /**
     * The series that measure the same as a counted one, for the same node or group.
     *
     * @param kind their {@linkplain Reading#kind kind}
     * @param node their node; null if the finding is not about one node
     * @param labels the labels that the finding is about, such as the key of a group
     */
    public record Family(String kind, String node, Map<String, String> labels) {
        /** Copies the labels, sorted by name. */
        public Family {
            labels = Collections.unmodifiableMap(new TreeMap<>(labels));
        }

        /**
         * The family of a reading.
         *
         * @param about the names of nodes and the values of labels that the finding is about
         */
        public static Family of(Reading reading, Set<String> about) {
            Map<String, String> labels = new TreeMap<>(reading.labels());
            labels.values().retainAll(about);
            return new Family(reading.kind(), about.contains(reading.node()) ? reading.node() : null, labels);
        }

        /** Whether a reading of its kind belongs to it. */
        public boolean admits(Reading reading) {
            return (node == null || node.equals(reading.node()))
                    && reading.labels().entrySet().containsAll(labels.entrySet());
        }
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
