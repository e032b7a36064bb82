package io.tocsin.model;

import java.time.Instant;
import java.util.Map;

/**
 * A series has reported a value other than 0 within a period, or an alert has fired within it.
 *
 * @param metric the metric as the rule names it; empty for an alert
 * @param alertType the type of the alert; empty for a metric
 * @param over the period as the rule writes it
 * @param node null if it is about no single node
 * @param subject the subject of the series or alert
 * @param labels the labels of the reading; empty for an alert
 * @param at when it last happened
 */
public record RecentEvent(
        String metric,
        String alertType,
        String over,
        String node,
        String subject,
        Map<String, String> labels,
        Instant at)
        implements TimedEvent {
    /** Copies the labels. */
    public RecentEvent {
        labels = Map.copyOf(labels);
    }

    /** One line for people. */
    @Override
    public String toString() {
        return (alertType.isEmpty() ? "" : alertType + " of ") + subject + " at " + at + ", within the last " + over;
    }
}
