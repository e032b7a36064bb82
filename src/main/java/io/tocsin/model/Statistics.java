package io.tocsin.model;

import java.util.Map;

/** What {@link Window} and {@link Total} have in common: figures that the engine keeps because a rule names them. */
public sealed interface Statistics permits Window, Total {
    /** The metric of health checks: a reading is 1 if the check passed, and 0 if it failed or timed out. */
    String HEALTH_CHECK = "health_check";

    /** The key of the series of a window, or of the group of a total. */
    String key();

    /** The node; null if it is about no single node. */
    String node();

    /** The subject of an alert about it. */
    String subject();

    /** The metric as the rule names it. */
    String metric();

    /** The label matchers as the rule writes them; empty for none. */
    String where();

    /** The period as the rule writes it; empty for a total of the present. */
    String over();

    /** The labels that a finding about it carries. */
    Map<String, String> labels();

    /** The share of the period that readings cover, from 0 to 1. */
    double coverage();

    /** Whether the newest reading of any of its series is within its time to live. */
    boolean fresh();
}
