package io.tocsin.model;

import java.time.Instant;
import java.util.Map;

/**
 * What {@link RecentEvent} and {@link OverdueEvent} have in common: something has happened, and the engine keeps its time because a
 * rule names it. No time to live applies.
 */
public sealed interface TimedEvent permits RecentEvent, OverdueEvent {
    /** The metric whose reading was the event; empty if an alert was. */
    String metric();

    /** The period as the rule writes it, such as {@code 10m}. */
    String over();

    /** The node; null if it is about no single node. */
    String node();

    /** The subject of the series or alert. */
    String subject();

    /** The labels of the reading; empty for an alert. */
    Map<String, String> labels();

    /** When it happened. */
    Instant at();
}
