package io.tocsin.monitor.port;

import io.tocsin.labels.LabelMatcher;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;

/**
 * A question to monitors. The results are parts of the API's documents. A node or type that is null means any.
 *
 * @param result the type of the result
 * @param json the form in which lanes and other members get it
 * @param <R> the same type
 */
public record Query<R>(Class<R> result, JsonObject json) {
    private static <R> Query<R> of(Class<R> result, String what) {
        return new Query<>(result, JsonObject.of("what", what));
    }

    private Query<R> with(String field, Object value) {
        if (value != null) {
            json.put(field, value);
        }
        return this;
    }

    /** The state and the owner of each cluster. */
    public static Query<JsonArray> clusters() {
        return of(JsonArray.class, "clusters");
    }

    /** The rules in force, with how often each has fired. */
    public static Query<JsonObject> rules() {
        return of(JsonObject.class, "rules");
    }

    /** {@code {rule_hash, since, unanswered_members, unsearched_clusters, by_rule}}: which inputs of each rule were seen. */
    public static Query<JsonObject> ruleInputs() {
        return of(JsonObject.class, "rule-inputs");
    }

    /** The numbers of open alerts by severity and by state. */
    public static Query<JsonObject> tally() {
        return of(JsonObject.class, "tally");
    }

    /** {@code [{id, receivers, message}]} of all open alerts. */
    public static Query<JsonArray> receivers() {
        return of(JsonArray.class, "receivers");
    }

    /** {@code [{id, to}]} of all open alerts: the receivers, people and rotas that each has reached or reaches next. */
    public static Query<JsonArray> recipients() {
        return of(JsonArray.class, "recipients");
    }

    /** {@code [{id, acknowledged, since, receivers, earlier}]} of the alerts of an incident that can be responded to. */
    public static Query<JsonArray> incident(String id) {
        return of(JsonArray.class, "incident").with("incident_id", id);
    }

    /**
     * The open alerts that decide what a press on a message about several alerts acknowledges, each as a {@link NotifiedAlert}.
     *
     * @param ids the alerts that the message names
     * @param types their types, as far as they are known
     */
    public static Query<JsonArray> notified(String receiver, List<String> ids, List<String> types) {
        return of(JsonArray.class, "notified")
                .with("receiver", receiver)
                .with("alert_ids", new JsonArray(ids))
                .with("alert_types", new JsonArray(types));
    }

    /** {@code [{alert_id, teams}]} of the causes that a person would acknowledge for all teams, as Tocsin cannot place that name. */
    public static Query<JsonArray> teamChoices(String name) {
        return of(JsonArray.class, "team-choices").with("name", name);
    }

    /** {@code [{id, alerts}]} of each lane: how many alerts each silence suppresses. */
    public static Query<JsonArray> silenced() {
        return of(JsonArray.class, "silenced");
    }

    /** {@code [{alerts, open}]} of each lane: how many of the open alerts these matchers match. */
    public static Query<JsonArray> matching(List<LabelMatcher> matchers) {
        return silenced().with("matchers", SilenceJson.matchers(matchers));
    }

    /**
     * The same with {@code alert_ids}, {@code nodes} and {@code node_list}.
     *
     * @param most the length of each lane's lists
     */
    public static Query<JsonArray> matching(List<LabelMatcher> matchers, int most) {
        return matching(matchers).with("listed", most);
    }

    /**
     * The present figures of some open alerts.
     *
     * @param ids by cluster
     * @param suppression whether to add what suppresses each
     */
    public static Query<JsonArray> figures(Map<String, List<String>> ids, boolean suppression) {
        JsonObject known = new JsonObject();
        ids.forEach((cluster, some) -> known.put(cluster, new JsonArray(some)));
        return of(JsonArray.class, "figures").with("known", known).with("suppression", suppression);
    }

    /**
     * The figures that are newer than their stored alerts.
     *
     * @param within only those that have changed within this time; null for all
     */
    public static Query<JsonArray> changedFigures(Duration within) {
        return of(JsonArray.class, "figures").with("since_ms", within == null ? null : within.toMillis());
    }

    /** {@code [{rule, severity, facts}]}: what the rules under an open alert match at present. */
    public static Query<JsonArray> facts(String cluster, String alertId) {
        return of(JsonArray.class, "facts").with("cluster", cluster).with("alert_id", alertId);
    }

    /** What keeps an alert from its receivers at present. */
    public static Query<JsonArray> suppressions(String cluster, String alertId) {
        return of(JsonArray.class, "suppressed").with("cluster", cluster).with("alert_id", alertId);
    }

    /** {@code [{kind, to, rule}]}: the rows and rules that route and escalate an open alert at present. */
    public static Query<JsonArray> routing(String cluster, String alertId) {
        return of(JsonArray.class, "routed").with("cluster", cluster).with("alert_id", alertId);
    }

    /**
     * Who would hear of an alert; the member that is asked answers itself.
     *
     * @param labels words such as {@code team=db}
     * @param at when it fires, such as {@code sat 03:00}; null for now
     * @param zone in which {@code at} is read; null for that of the rules
     */
    public static Query<JsonObject> routeTest(List<String> labels, String at, ZoneId zone) {
        return of(JsonObject.class, "route-test")
                .with("time_zone", zone == null ? null : zone.getId())
                .with("labels", new JsonArray(labels))
                .with("at", at);
    }

    /**
     * A {@link #routeTest} for now, which ends once it is known who is paged first and next.
     *
     * @param logs the receivers that only write to the log, and so page nobody
     */
    public static Query<JsonObject> firstPages(List<String> labels, List<String> logs) {
        return routeTest(labels, null, null).with("logs", new JsonArray(logs));
    }

    /**
     * {@code [{stamp, steady}]} of all lanes. A stamp changes with anything that may change the result of a {@link #routeTest} that names
     * no node. Unless all are steady, that result may also move with the clock.
     */
    public static Query<JsonArray> routeBasis() {
        return of(JsonArray.class, "route-basis");
    }

    /** For each cluster, the sets of labels of what it watches as {@code {cluster, sets: [{labels, count}]}}, without labels of other names than these. */
    public static Query<JsonArray> labelSets(List<String> names, List<Map<String, String>> jobs) {
        return of(JsonArray.class, "label-sets")
                .with("names", new JsonArray(names))
                .with(
                        "jobs",
                        new JsonArray(jobs.stream()
                                .map(job -> new JsonObject(Map.copyOf(job)))
                                .toList()));
    }

    /** The health of a cluster. */
    public static Query<JsonObject> health(String cluster) {
        return of(JsonObject.class, "health").with("cluster", cluster);
    }

    /** The nodes of a cluster with their states. */
    public static Query<JsonObject> nodes(String cluster) {
        return of(JsonObject.class, "nodes").with("cluster", cluster);
    }

    /** The same for one node, or for all if it is null. */
    public static Query<JsonObject> nodes(String cluster, String node) {
        return nodes(cluster).with("node", node);
    }

    /** {@code {checks}}: the last result of each probe and health check. */
    public static Query<JsonObject> checks(String cluster, String node) {
        return nodes(cluster, node).with("checks", true);
    }

    /** The newest reading of each series. */
    public static Query<JsonArray> readings(String cluster) {
        return of(JsonArray.class, "readings").with("cluster", cluster);
    }

    /** The same for one node and one type of telemetry; null stands for all. */
    public static Query<JsonArray> readings(String cluster, String node, String type) {
        return readings(cluster).with("node", node).with("type", type);
    }

    /**
     * {@code {mark, readings, omitted}}: the readings that came after an earlier result.
     *
     * @param mark of that result; empty to get the first one
     */
    public static Query<JsonObject> readingsSince(String cluster, String node, String type, String mark) {
        return of(JsonObject.class, "readings-since")
                .with("cluster", cluster)
                .with("node", node)
                .with("type", type)
                .with("mark", mark);
    }

    /**
     * The newest readings of some metrics, as the JSON of a {@code MetricExcerpt}.
     *
     * @param selection the JSON of a {@code ReadingSelection}
     */
    public static Query<JsonObject> newestReadings(String cluster, JsonObject selection, long most) {
        return of(JsonObject.class, "newest-readings")
                .with("cluster", cluster)
                .with("selection", selection)
                .with("limit", most);
    }

    /** The health of a cluster during the last time. */
    public static Query<JsonObject> history(String cluster, Duration last) {
        return of(JsonObject.class, "history").with("cluster", cluster).with("since_ms", last.toMillis());
    }

    /**
     * A page of charts, as JSON text, so that it is not parsed and encoded again.
     *
     * @param cluster null for the only one, else the default one
     * @param after the cursor of the previous page; empty for the first
     */
    public static Query<String> series(
            String cluster, String node, String type, Duration last, int limit, String after) {
        return of(String.class, "series")
                .with("cluster", cluster)
                .with("node", node)
                .with("type", type)
                .with("since_ms", last.toMillis())
                .with("limit", limit)
                .with("after", after);
    }

    /** In the form of {@link #series}, the windows and totals that an alert rests on. */
    public static Query<String> windowsOfAlert(String cluster, String alertId, Duration last) {
        return series(cluster, null, null, last, 1, "").with("alert_id", alertId);
    }

    /** The cluster that {@link #whyNot} is about if it names none. The member that is asked answers itself. */
    public static Query<String> clusterOf(String node) {
        return of(String.class, "cluster-of").with("node", node);
    }

    /**
     * Why a rule has no finding.
     *
     * @param cluster null for the only one, else the one with the node, else the default one
     */
    public static Query<JsonObject> whyNot(String rule, String node, String cluster) {
        return of(JsonObject.class, "why-not")
                .with("rule", rule)
                .with("node", node)
                .with("cluster", cluster);
    }
}
