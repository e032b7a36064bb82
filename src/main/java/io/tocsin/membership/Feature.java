package io.tocsin.membership;

import io.tocsin.model.LabelMatcher;

/**
 * What members of an earlier release would ignore or misread, so that it is refused while one of them would have to honour it.
 * Members tell their release by the version of the database schema that they know, so a new constant needs a migration that no
 * earlier release has.
 */
public enum Feature {
    SILENCES(13, "silences"),
    OVERRIDES(13, "overrides"),
    FORGET(13, "forgetting a node"),
    HANDS_OFF(13, "recovery actions"),
    /** The queries {@code incident}, {@code silenced}, {@code figures}, {@code receivers} and {@code facts}. */
    ALERT_QUERIES(13, "this query"),
    SILENCE_OF_ALERTS(21, "silences of selected alerts (" + LabelMatcher.ALERT_ID + ")"),
    QUOTED_LABEL_NAMES(21, "matchers with a quoted name"),
    ESCALATE_NOW(21, "escalating at once"),
    CONTACT_METHODS(21, "contact methods that people set themselves"),
    CALENDAR_FEEDS(21, "calendar feeds"),
    /** The query {@code routed}. */
    ROUTING_QUERY(21, "this query"),
    SENT_LABELS(22, "matchers on sent.NAME"),
    LARGE_EXPRESSIONS(22, "expressions with so many repetitions"),
    ESCALATE_TO(22, "escalating to a named rota or person"),
    UNACKNOWLEDGE(22, "ending an acknowledgement"),
    TEAM_ANSWERS(22, "silencing a cause for one team"),
    /** An earlier release ignores the severity, and drops both when it writes to the person. */
    CONTACT_CONDITIONS(22, "contact methods for one severity, or quiet hours of none"),
    /** The queries {@code rule-inputs}, {@code route-test} and {@code route-test-clusters}. */
    RULE_QUERIES(22, "this query"),
    /** An earlier release takes a result for a sign of life of its node, and never ends its series. */
    QUERY_RESULTS(23, "collect.queries"),
    /** An earlier release runs the rules of its own folder. */
    SHARED_RULES(26, "shared rules"),
    HAND_BACK(27, "withdrawing, changing or passing on an acknowledgement"),
    /** The query {@code notified}. */
    NOTIFIED_QUERY(28, "this query"),
    REPORTED_CHANGES(28, "reporting a change"),
    /** An earlier release would page the person who is away. */
    ABSENCES(28, "absences"),
    ACCOUNT_MATCHERS(28, "accounts with matchers, or acknowledging for a named team"),
    /** The query {@code team-choices}. */
    TEAM_CHOICES_QUERY(28, "this query"),
    /** An earlier release takes it for a label that no alert has, and would page in spite of the silence. */
    SEVERITY_MATCHER(31, "matchers on " + LabelMatcher.SEVERITY),
    /** An earlier release that takes over their cluster would resolve their alerts as back to normal. */
    INCOMING_WEBHOOKS(31, "incoming webhooks"),
    /** An earlier release takes the response to one for that to a test message, and does not record it. */
    TEST_PAGES(31, "test pages"),
    /** An earlier release that takes over their cluster would route them by the rules, and resolve them as back to normal. */
    COLLEAGUE_PAGES(32, "paging a rota or person"),
    /** The query {@code newest-readings}. */
    METRIC_EXCERPTS(32, "excerpts of named metrics"),
    /** An earlier release would withdraw the acknowledgements of others too. */
    NAMED_WITHDRAWAL(32, "withdrawing the acknowledgements of one person"),
    /** All that rules, tables and scenarios can say. Raise its version in each release that adds to that. */
    RULE_LANGUAGE(32, "the rules of this release");

    private final int schema;
    private final String words;

    Feature(int schema, String words) {
        this.schema = schema;
        this.words = words;
    }

    /** The lowest version of the schema whose members have it. */
    public int schema() {
        return schema;
    }

    /** What it is, to follow "does not support". */
    public String words() {
        return words;
    }

    /** What a member needs to answer the query of this name; null if every release does. */
    public static Feature ofQuery(String what) {
        return switch (what) {
            case "incident", "silenced", "figures", "receivers", "facts" -> ALERT_QUERIES;
            case "notified" -> NOTIFIED_QUERY;
            case "team-choices" -> TEAM_CHOICES_QUERY;
            case "newest-readings" -> METRIC_EXCERPTS;
            case "routed" -> ROUTING_QUERY;
            case "rule-inputs", "route-test", "route-test-clusters" -> RULE_QUERIES;
            default -> null;
        };
    }
}
