package io.tocsin.model;

import java.time.Instant;
import java.util.Map;

/**
 * A series has reported a start, and the end has not followed within a period. It is a fact until the end comes.
 *
 * @param metric the metric of the start, as the rule names it
 * @param until the metric of the end
 * @param over the period as the rule writes it
 * @param node null if it is about no single node
 * @param subject the subject of the series of the start
 * @param labels the labels of the start
 * @param at the time of the first start that has had no end
 */
public record OverdueEvent(
        String metric, String until, String over, String node, String subject, Map<String, String> labels, Instant at)
        implements TimedEvent {
    /** Copies the labels. */
    public OverdueEvent {
        labels = Map.copyOf(labels);
    }

    /** One line for people. */
    @Override
    public String toString() {
        return subject + " at " + at + ", and no " + until + " within " + over;
    }
}
