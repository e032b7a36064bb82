package io.tocsin.evaluate.parse;

import io.tocsin.sources.CounterRate;
import java.util.List;
import java.util.stream.Stream;

/**
 * The events that a pattern names. The texts are as the rule writes them, and empty where it leaves one out.
 *
 * @param kind the fact that is made of them
 * @param metric the metric whose readings are the events; empty if alerts are
 * @param alertType the type of those alerts; a recurrence without one counts every type
 * @param until the metric that ends the wait of an overdue event
 * @param over the period
 * @param millis the same in milliseconds
 */
public record EventSpec(Kind kind, String metric, String alertType, String until, String over, long millis) {
    /** The facts that are made of events. */
    public enum Kind {
        /** A {@link io.tocsin.model.RecentEvent}. */
        RECENT,
        /** An {@link io.tocsin.model.OverdueEvent}. */
        OVERDUE,
        /** A {@link io.tocsin.model.Recurrence}. */
        RECURRENCE
    }

    /** The metrics that it names; none if it is about alerts. */
    public List<String> metrics() {
        return Stream.of(metric, until).filter(name -> !name.isEmpty()).toList();
    }

    /** The names under which the readings of a metric may arrive. The rate of a counter is 0 unless that has grown. */
    public static List<String> readingNames(String metric) {
        return CounterRate.isCounter(metric) ? List.of(metric, CounterRate.nameOf(metric)) : List.of(metric);
    }
}
