package io.tocsin.monitor.query;

import io.tocsin.bus.Failure;
import io.tocsin.bus.TelemetryJson;
import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleAttributes;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.ClusterHealth;
import io.tocsin.model.Head;
import io.tocsin.model.Limit;
import io.tocsin.model.Origin;
import io.tocsin.model.Reading;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.model.Topology;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.platform.call.Refusals;
import io.tocsin.tracking.Episode;
import io.tocsin.tracking.StoredAlert;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Answers the queries of the API from the monitors of one lane. */
public final class LaneQueries {
    @Limit("readings in an answer of the API")
    private static final int MAX_READINGS = 10_000;

    private LaneQueries() {}

    /**
     * Answers a query.
     *
     * @param query its {@code what} selects the answer; most need a {@code cluster}
     * @param monitors the monitors of the lane by cluster
     * @return null if the lane does not have the answer
     * @throws io.vertx.core.eventbus.ReplyException if the query is not known, as one of a later release may be
     */
    public static Object answer(JsonObject query, Map<String, ClusterMonitor> monitors, RuleSet rules) {
        String cluster = query.getString("cluster");
        ClusterMonitor monitor = cluster == null ? null : monitors.get(cluster);
        return switch (query.getString("what")) {
            case "clusters-of" -> clustersOf(monitors.values(), query.getString("node"));
            case "open" ->
                query.containsKey("alert_ids")
                        ? openAmong(monitors.values(), query.getJsonArray("alert_ids"))
                        : clusterOfAlert(monitors.values(), query.getString("alert_id"));
            case "incident" -> ofIncident(monitors.values(), query.getString("incident_id"));
            case "notified" -> NotifiedAlerts.of(monitors.values(), query);
            case "team-choices" -> teamChoices(monitors.values(), query.getString("name", ""));
            case "label-sets" ->
                LabelsInUse.of(monitors.values(), query.getJsonArray("names"), query.getJsonArray("jobs"));
            case "tally" -> countOpenAlerts(monitors.values());
            case "silenced" -> SilencedAlerts.of(monitors.values(), query);
            case "figures" -> PresentFigures.of(monitors, query);
            case "receivers" -> PresentFigures.receivers(monitors.values());
            case "recipients" -> RoutingReasons.recipients(monitors.values());
            case "facts" -> monitor == null ? null : PresentFigures.facts(monitor, query.getString("alert_id"));
            case "health" -> monitor == null ? null : health(monitor);
            case "suppressed" -> monitor == null ? null : SuppressionReasons.of(monitor, query.getString("alert_id"));
            case "routed" -> monitor == null ? null : RoutingReasons.of(monitor, query.getString("alert_id"));
            case "readings" ->
                monitor == null ? null : readings(monitor, query.getString("node"), query.getString("type"));
            case "readings-since" -> monitor == null ? null : ChangedReadings.of(monitor, query);
            case "nodes" -> monitor == null ? null : nodes(monitor, query);
            case "rules" -> rules(monitors.values(), rules);
            default ->
                throw Refusals.of(
                        Failure.INVALID,
                        "what: " + Text.quoted(query.getString("what"), 40) + " is not a query that this member knows");
        };
    }

    private static JsonObject nodes(ClusterMonitor monitor, JsonObject query) {
        String node = query.getString("node");
        return query.getBoolean("checks", false) ? CheckResults.of(monitor, node) : NodeMatrix.of(monitor, node);
    }

    private static JsonArray teamChoices(Collection<ClusterMonitor> monitors, String name) {
        JsonArray causes = new JsonArray();
        for (ClusterMonitor monitor : monitors) {
            for (StoredAlert life : monitor.registry().openLives()) {
                List<String> teams = monitor.teamChoices(life, name);
                if (!teams.isEmpty()) {
                    causes.add(JsonObject.of("alert_id", life.alert().id(), "teams", new JsonArray(teams)));
                }
            }
        }
        return causes;
    }

    /** The cluster of an open alert; null if the alert is not open here. */
    private static String clusterOfAlert(Collection<ClusterMonitor> monitors, String alertId) {
        return monitors.stream()
                .filter(monitor -> monitor.registry().life(alertId) != null)
                .map(ClusterMonitor::cluster)
                .findFirst()
                .orElse(null);
    }

    /** Those of the ids whose alerts are open here. */
    private static JsonArray openAmong(Collection<ClusterMonitor> monitors, JsonArray ids) {
        return new JsonArray(ids.stream()
                .filter(id -> clusterOfAlert(monitors, (String) id) != null)
                .toList());
    }

    /**
     * The open alerts of an incident at receivers that keep incidents, each with when it fired or got worse, and who knows it.
     * An alert of the incident that has resolved is among them as {@code earlier} while its escalation goes on, or may.
     */
    private static JsonArray ofIncident(Collection<ClusterMonitor> monitors, String incident) {
        JsonArray found = new JsonArray();
        for (ClusterMonitor monitor : monitors) {
            for (StoredAlert life : monitor.registry().openLives()) {
                Alert alert = life.alert();
                if (life.link().follows() && life.link().sharesIncident() && incident.equals(alert.incidentId())) {
                    // the incident may not have named it, so the response to its leader decides
                    continue;
                }
                if (alert.state() != AlertState.PENDING && incident.equals(alert.incidentId())) {
                    found.add(new JsonObject()
                            .put("id", alert.id())
                            .put("acknowledged", alert.acknowledged())
                            .put("since", (alert.level() == 0 ? alert.levelSince() : alert.firedAt()).toString())
                            .put(
                                    "receivers",
                                    new JsonArray(List.copyOf(life.tracking().heard()))));
                } else if (followsIncident(life, incident)) {
                    found.add(earlier(life));
                }
            }
            monitor.registry().interruptedLives().stream()
                    .filter(life -> incident.equals(life.alert().incidentId()) || followsIncident(life, incident))
                    .forEach(life -> found.add(earlier(life)));
        }
        return found;
    }

    /** Whether an incident is that of an earlier alert of the same episode. As a rule it has the id of that alert. */
    private static boolean followsIncident(StoredAlert life, String incident) {
        Episode episode = life.tracking().episode();
        return episode != null
                && !episode.firstId().equals(life.alert().id())
                && (incident.equals(episode.earlierIncident()) || life.follows(incident));
    }

    /** A response to the first alert of an episode goes to its latest one, however long ago it was given. */
    private static JsonObject earlier(StoredAlert latest) {
        return new JsonObject()
                .put("id", latest.tracking().episode().firstId())
                .put("earlier", true)
                .put("acknowledged", latest.alert().acknowledged())
                .put("since", Instant.EPOCH.toString())
                .put("receivers", new JsonArray(List.copyOf(latest.tracking().heard())));
    }

    /** The clusters in which a node ever reported, or in which the result of a query names it. */
    private static JsonArray clustersOf(Collection<ClusterMonitor> monitors, String node) {
        return new JsonArray(monitors.stream()
                .filter(monitor -> monitor.session().hasReported(node)
                        || monitor.session().nodesWithReadings().contains(node))
                .map(ClusterMonitor::cluster)
                .toList());
    }

    /** The state of each cluster. */
    public static JsonArray clusters(Collection<ClusterMonitor> monitors) {
        JsonArray clusters = new JsonArray();
        for (ClusterMonitor monitor : monitors) {
            ClusterHealth health = monitor.session().health();
            Topology topology = monitor.settings().session().topology();
            clusters.add(new JsonObject()
                    .put("cluster", monitor.cluster())
                    .put("status", health == null ? null : health.status().wire())
                    .put("healthy_nodes", health == null ? null : health.healthyNodes())
                    .put("total_nodes", health == null ? null : health.totalNodes())
                    .put(
                            "quorum_status",
                            health == null || health.quorumStatus() == null
                                    ? null
                                    : health.quorumStatus().wire())
                    .put("quorum", topology == null ? null : topology.quorum())
                    .put("epoch", monitor.epoch())
                    .put("frozen", !monitor.expiryEnabled())
                    .put("series", monitor.session().size())
                    .put("open_alerts", monitor.openAlerts().size())
                    .put("restoring", false));
        }
        return clusters;
    }

    /**
     * The entry in {@code clusters} of a cluster that no member evaluates.
     *
     * @param restoring whether its owner is about to; otherwise the owner does not answer, or there is none
     */
    public static JsonObject unavailable(String cluster, String owner, long epoch, boolean restoring) {
        return new JsonObject()
                .put("cluster", cluster)
                .putNull("status")
                .putNull("healthy_nodes")
                .putNull("total_nodes")
                .putNull("quorum_status")
                .putNull("quorum")
                .put("owner", owner)
                .put("epoch", epoch)
                .putNull("frozen")
                .putNull("series")
                .putNull("open_alerts")
                .put("restoring", restoring);
    }

    /** Counts the open alerts by severity and by state, without pending ones, which are not announced yet. */
    private static JsonObject countOpenAlerts(Collection<ClusterMonitor> monitors) {
        int[] severities = new int[Severity.values().length];
        int[] states = new int[AlertState.values().length];
        for (ClusterMonitor monitor : monitors) {
            for (Alert alert : monitor.openAlerts()) {
                states[alert.state().ordinal()]++;
                if (alert.state() != AlertState.PENDING) {
                    severities[alert.severity().ordinal()]++;
                }
            }
        }
        return new JsonObject()
                .put("critical", severities[Severity.CRITICAL.ordinal()])
                .put("warning", severities[Severity.WARNING.ordinal()])
                .put("info", severities[Severity.INFO.ordinal()])
                .put("firing", states[AlertState.FIRING.ordinal()])
                .put("acknowledged", states[AlertState.ACKNOWLEDGED.ordinal()]);
    }

    /** Adds up the open alerts that the lanes have counted. */
    public static JsonObject sumOpenAlerts(List<JsonObject> answers) {
        JsonObject sum = new JsonObject();
        for (JsonObject answer : answers) {
            answer.getJsonObject("result")
                    .forEach(count -> sum.put(
                            count.getKey(),
                            sum.getInteger(count.getKey(), 0) + ((Number) count.getValue()).intValue()));
        }
        return sum;
    }

    private static JsonObject health(ClusterMonitor monitor) {
        ClusterHealth health = monitor.session().health();
        if (health == null) {
            return new JsonObject()
                    .put("type", ClusterHealth.TYPE)
                    .put("cluster", monitor.cluster())
                    .putNull("status");
        }
        return TelemetryJson.encode(
                health.origin() != Origin.DERIVED
                        ? health
                        : health.with(Head.of(monitor.cluster(), null, monitor.now(), null)));
    }

    private static JsonArray readings(ClusterMonitor monitor, String node, String type) {
        JsonArray readings = new JsonArray();
        monitor.session()
                .lookup()
                .since(0, node, type)
                .limit(MAX_READINGS)
                .forEach(reading -> readings.add(json(reading)));
        return readings;
    }

    private static JsonObject json(Reading reading) {
        return TelemetryJson.encode(reading)
                .put("received_at", reading.receivedAt().toString())
                .put("fresh", reading.fresh());
    }

    private static JsonObject rules(Collection<ClusterMonitor> monitors, RuleSet rules) {
        Map<String, long[]> firings = new HashMap<>();
        Map<String, String> faults = new HashMap<>();
        // a table may have many rows, few of which fire
        for (ClusterMonitor monitor : monitors) {
            monitor.session().conclusions().firingCounts().forEach((name, counts) -> {
                long[] all = firings.computeIfAbsent(name, none -> new long[2]);
                all[0] += counts[0];
                all[1] = Math.max(all[1], counts[1]);
            });
            faults.putAll(monitor.counters().faults());
        }
        JsonArray json = new JsonArray();
        for (RuleInfo rule : rules.rules()) {
            String name = rule.ref().name();
            long[] counts = firings.getOrDefault(name, new long[2]);
            long fired = counts[0];
            long lastFired = counts[1];
            String error = faults.get(name);
            json.add(new JsonObject()
                    .put("name", name)
                    .put("family", rule.family())
                    .put("file", rule.ref().file())
                    .put("line", rule.ref().line())
                    .put("state", error == null ? "active" : "quarantined")
                    .put("enabled", !RuleAttributes.isDisabled(rule))
                    .put("raises", ExceptionJson.raisedBy(name, rules.exceptions()))
                    .put("fired", fired)
                    .put(
                            "last_fired",
                            lastFired == 0
                                    ? null
                                    : Instant.ofEpochMilli(lastFired).toString())
                    .put("last_error", error));
        }
        JsonArray files = new JsonArray();
        rules.rules().stream().map(rule -> rule.ref().file()).distinct().forEach(files::add);
        return new JsonObject()
                .put("rule_hash", rules.hash())
                .put("files", files)
                .put("rules", json)
                .put("exceptions", ExceptionJson.rows(rules.exceptions()))
                .put("warnings", warnings(rules.reviewProblems()));
    }

    /** What a check says about the rules in force, whether they were loaded at the start or by a reload. */
    static JsonArray warnings(List<RuleProblem> problems) {
        return new JsonArray(problems.stream()
                .sorted()
                .distinct()
                .map(one -> new JsonObject()
                        .put("file", one.file())
                        .put("line", one.line())
                        .put("column", one.column())
                        .put("what", one.what())
                        .put("hint", one.hint()))
                .toList());
    }

    /** The newest readings of the series of a cluster that reported since the previous query. */
    private static final class ChangedReadings {
        private static final int MAX_CHANGED = 5_000;

        private final JsonArray readings = new JsonArray();

        private int omitted;

        /**
         * Answers a query for changes.
         *
         * @param query its {@code mark} is the one of the previous answer. Without a mark, or with one of a former
         *     owner, the answer has no readings but a mark to begin with
         */
        static JsonObject of(ClusterMonitor monitor, JsonObject query) {
            ChangedReadings changed = new ChangedReadings();
            String[] mark = query.getString("mark", "").split(":");
            if (mark.length == 2 && mark[0].equals(Long.toString(monitor.epoch()))) {
                monitor.session()
                        .lookup()
                        .since(Long.parseLong(mark[1]), query.getString("node"), query.getString("type"))
                        .forEach(changed::add);
            }
            return new JsonObject()
                    .put("mark", monitor.epoch() + ":" + monitor.session().round())
                    .put("readings", changed.readings)
                    .put("omitted", changed.omitted);
        }

        private void add(Reading reading) {

            if (readings.size() < MAX_CHANGED) {
                readings.add(json(reading));
            } else {
                omitted++;
            }
        }
    }
}
