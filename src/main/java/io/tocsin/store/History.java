package io.tocsin.store;

import io.tocsin.display.RuleInfo;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.store.kept.Diagnostics;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.Transition;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Stored alerts with what happened to them, rules and diagnostics. Every method blocks. */
public interface History {
    /**
     * A page of alerts, newest first (by when they began, then id).
     *
     * @throws IllegalArgumentException if the cursor is invalid or the limit out of range; the message is for the client
     */
    Page alerts(Query query);

    /**
     * The number of alerts that match a query, whatever its limit and cursor; null if the query has a text, as counting would
     * read every alert.
     */
    Long count(Query query);

    /** An alert with its tracking data and reasons. */
    Optional<StoredAlert> life(String alertId);

    /** The latest alert of the {@link io.tocsin.tracking.Episode} that an alert belongs to, which may be that alert itself. */
    default Optional<StoredAlert> latestReturn(String alertId) {
        Optional<StoredAlert> named = life(alertId);
        if (named.isEmpty()
                || named.get().alert().open()
                || named.get().tracking().episode() == null) {
            return named;
        }
        Set<AlertState> fired = Set.of(AlertState.FIRING, AlertState.ACKNOWLEDGED, AlertState.RESOLVED);
        String key = named.get().alert().key().toString();
        return alerts(new Query(fired, null, null, null, null, key, null, null, null, 1)).alerts().stream()
                .findFirst()
                .flatMap(newest -> life(newest.id()))
                .filter(newest -> newest.follows(alertId))
                .or(() -> named);
    }

    /** At most a number of the open alerts for which one pages, in any order. While the store is unavailable, some may be missing. */
    List<StoredAlert> followers(Alert leader, int limit);

    /** The alerts of a monitored cluster that were resolved at an instant or later. */
    List<StoredAlert> endedSince(String cluster, Instant since);

    /** The transitions of an alert, oldest first; empty if it is not stored. */
    List<Transition> transitions(String alertId);

    /** The notifications of an alert, sent or not, oldest first, then by receiver. */
    List<Notification> notifications(String alertId);

    /** A rule as it was in a rule set; empty if that set is not stored. */
    Optional<RuleInfo> rule(String ruleHash, String name);

    /**
     * A page of traces, analyses and snapshots, newest first.
     *
     * @throws IllegalArgumentException if the cursor is invalid; the message is for the client
     */
    Diagnostics.Page diagnostics(Diagnostics.Query query);

    /** The diagnostic with an id; empty if it is not stored. */
    Optional<Diagnostics.Entry> diagnostic(String id);

    /** Statistics of the alerts that fired at an instant or later, and before another. */
    Stats stats(Instant since, Instant until);

    /** The number of alerts that were resolved at an instant or later. */
    long resolvedSince(Instant since);

    /**
     * A filter for alerts; null matches any value, an empty set all.
     *
     * @param key the alert's key, {@code cluster/alert_type/subject}
     * @param text a part of type, subject, node or message, in any case; a page may then have fewer alerts than the limit
     * @param idPrefix the beginning of the id, or all of it
     * @param cursor {@link Page#next} of the page before; null for the first page
     * @param limit 1 to 1000
     */
    record Query(
            Set<AlertState> states,
            Set<Severity> severities,
            String cluster,
            String node,
            String alertType,
            String key,
            String text,
            String idPrefix,
            String cursor,
            int limit) {

        /** Matches any key, text and id. */
        public Query(
                Set<AlertState> states,
                Set<Severity> severities,
                String cluster,
                String node,
                String alertType,
                String cursor,
                int limit) {
            this(states, severities, cluster, node, alertType, null, null, null, cursor, limit);
        }
    }

    /**
     * A page of alerts.
     *
     * @param next the cursor of the next page; null on the last
     */
    record Page(List<Alert> alerts, String next) {}

    /**
     * Statistics of a time window.
     *
     * @param all of all alerts that fired
     * @param rules per rule under the alert when it fired; an alert with two rules counts for both
     * @param byType the number that fired, per alert type
     * @param severities per severity
     * @param nodes per node
     * @param byReceiver notifications per receiver and state, {@code slack -> {sent: 3, failed: 1}}
     * @param suppressed how many of the skipped ones a silence, a maintenance, a cause or flapping held back, per receiver
     * @param grouped how many shared a message or an incident with another one, per receiver
     */
    record Stats(
            AlertStatistics all,
            Map<String, AlertStatistics> rules,
            Map<String, Long> byType,
            Map<String, AlertStatistics> severities,
            Map<String, AlertStatistics> nodes,
            Map<String, Map<String, Long>> byReceiver,
            Map<String, Long> suppressed,
            Map<String, Long> grouped) {
        /** The number of alerts that fired. */
        public long fired() {
            return all.fired();
        }

        /** Mean time from firing to the first acknowledgement; null if none was acknowledged. */
        public Double meanAckSeconds() {
            return all.meanAckSeconds();
        }

        /** Mean time from firing to resolution; null if none resolved. */
        public Double meanResolveSeconds() {
            return all.meanResolveSeconds();
        }

        /** The number that fired, per rule. */
        public Map<String, Long> byRule() {
            return fired(rules);
        }

        /** The number that fired, per severity. */
        public Map<String, Long> bySeverity() {
            return fired(severities);
        }

        /** The number that fired, per node. */
        public Map<String, Long> byNode() {
            return fired(nodes);
        }

        private static Map<String, Long> fired(Map<String, AlertStatistics> statistics) {
            Map<String, Long> fired = new TreeMap<>();
            statistics.forEach((name, one) -> fired.put(name, one.fired()));
            return fired;
        }
    }
}
