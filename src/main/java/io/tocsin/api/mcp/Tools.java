package io.tocsin.api.mcp;

import static io.tocsin.api.mcp.Tool.Argument.count;
import static io.tocsin.api.mcp.Tool.Argument.text;
import static io.tocsin.api.mcp.Tool.Argument.texts;

import io.tocsin.api.mcp.Tool.Argument;
import io.tocsin.serve.HttpFault;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The tools, in the order in which a client lists them. None changes anything, as the texts of alerts come from outside. */
final class Tools {
    private static final String API = "/api/v1";
    private static final Pattern PATH_NAME = Pattern.compile("\\{(\\w+)}");

    private static final Argument ALERT_ID =
            text("alert_id", "The whole id of an alert, from list_alerts.").needed();
    private static final Argument NODE = text("node", "Only this node (a host or an instance).");

    private static final String[] ALERT_FIELDS = ("id severity state alert_type cluster node subject message since"
                    + " acknowledged_by resolved_at resolved_because suppression")
            .split(" ");

    private static final List<String> LINK_FIELDS = List.of("likely_cause", "led_by", "released_by_guard");

    static final List<Tool> ALL = List.of(
            new Tool(
                    "list_alerts",
                    "Open and past alerts",
                    "Lists the open alerts, newest first, or past ones with state=resolved. total counts all that match, so"
                            + " filter by severity=critical if there are more than one page. A pending alert has notified"
                            + " nobody yet. stale means that its data is missing, and suppression names the silence or the"
                            + " cause that holds back its notifications. likely_cause is a guess, and led_by is the id of the alert"
                            + " that pages in its place, so alerts with the same led_by are one problem.",
                    List.of(
                            text("state", "Any of pending, firing, acknowledged and resolved, separated by commas.")
                                    .byDefault("pending,firing,acknowledged"),
                            text("severity", "Any of info, warning and critical, separated by commas."),
                            text("cluster", "Only this monitored cluster."),
                            NODE,
                            text("alert_type", "Only this type of alert."),
                            text("q", "Only alerts with this text in their type, subject, node or message."),
                            count("limit", 20, 40, "How many alerts a page has."),
                            text("cursor", "The next_cursor of the previous page.")),
                    (api, arguments) -> get("/alerts").apply(api, arguments.set("total", "true")),
                    Tools::alerts),
            new Tool(
                    "why_alert",
                    "Why an alert fired",
                    "Explains an alert: the rules that raised it with their text, the readings that they matched, how it was"
                            + " routed, what holds it back, the group of alerts that probably have the same fault, and each"
                            + " notification with its result.",
                    List.of(ALERT_ID),
                    get("/alerts/{alert_id}/why"),
                    without("transitions")),
            new Tool(
                    "why_not",
                    "Why a rule does not fire",
                    "Explains why a rule raises no alert, now or in the past: which condition fails and by how much,"
                            + " or which reading is missing.",
                    List.of(
                            text("rule", "A name from list_rules, a unique part of it, or the type of its alert.")
                                    .needed(),
                            text("node", "The node to explain it for."),
                            text(
                                    "at",
                                    "A past time, such as 03:10 or 2026-03-01T03:10:00Z, to replay from the recording. Default: now."),
                            text("cluster", "The monitored cluster, if there are several.")),
                    get("/rules/{rule}/why-not"),
                    without()),
            new Tool(
                    "alert_history",
                    "History of an alert",
                    "Returns the timeline of an alert: when it fired, escalated, was acknowledged and resolved, by whom, and"
                            + " who was notified. For earlier alerts of a node or type, use list_alerts with state=resolved.",
                    List.of(ALERT_ID),
                    get("/alerts/{alert_id}/history"),
                    without()),
            new Tool(
                    "on_call",
                    "Who is on call",
                    "Says who is on call now and next in each rota, with the coming shifts, the overrides (takeovers) and absences.",
                    List.of(count("days", 7, 92, "How many days of shifts to list.")),
                    get("/oncall"),
                    without("feeds")),
            new Tool(
                    "who_would_be_notified",
                    "Who would be notified",
                    "Simulates an alert, or the failure of a node, and says who would be notified, when, and by which rule,"
                            + " including escalations. Nothing is sent.",
                    List.of(
                            texts(
                                            "label",
                                            "The alert as name=value, such as [\"type=disk_full\", \"severity=critical\","
                                                    + " \"team=db\"], or the bare name of a node that fails.")
                                    .needed(),
                            text("at", "When it happens, such as 03:00, sat 03:00 or 2026-03-01 03:00; default: now.")),
                    get("/routes/test"),
                    without()),
            new Tool(
                    "readings",
                    "Latest readings",
                    "Returns the latest reading of each series of a cluster, such as memory, disks and health checks. A"
                            + " reading with fresh=false has expired, and says nothing about the present.",
                    List.of(
                            text("cluster", "The monitored cluster; needed if there are several."),
                            NODE,
                            text("type", "Only this type, such as resource_usage or component_health.")),
                    Tools::readings,
                    json -> JsonObject.of("readings", json)),
            new Tool(
                    "statistics",
                    "Alert statistics",
                    "Counts the alerts of a period by rule, type, severity and node, with the noisiest rules, the mean times"
                            + " to acknowledge (mtta) and to resolve (mttr), and the notifications of each receiver.",
                    List.of(text("since", "The length of the period until now, such as 12h or 30d.")
                            .byDefault("24h")),
                    get("/stats"),
                    without("mtta_by_rule", "mttr_by_rule", "mtta_by_node", "mttr_by_node")),
            new Tool(
                    "list_rules",
                    "Active rules",
                    "Lists the names of the active rules by their file, and marks those that do not run."
                            + " If they are too many, it only counts those that run; ask again with q for their names.",
                    List.of(text("q", "Only rules with this text in their name or file, such as redis.")),
                    (api, arguments) -> api.get(API + "/rules", MultiMap.caseInsensitiveMultiMap()),
                    (json, arguments) ->
                            RuleList.of(objects(((JsonObject) json).getJsonArray("rules")), arguments.get("q"))));

    private Tools() {}

    /** Reads a path in which each {@code {name}} stands for a required argument. The others become query parameters. */
    private static BiFunction<ApiReader, MultiMap, Future<Buffer>> get(String template) {
        return (api, arguments) -> {
            String path = PATH_NAME.matcher(template).replaceAll(name -> {
                String value = arguments.get(name.group(1));
                arguments.remove(name.group(1));
                return URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20");
            });
            return api.get(API + path, arguments);
        };
    }

    private static Future<Buffer> readings(ApiReader api, MultiMap arguments) {
        Future<MultiMap> complete = arguments.contains("cluster")
                ? Future.succeededFuture(arguments)
                : api.get(API + "/clusters", MultiMap.caseInsensitiveMultiMap())
                        .map(clusters -> arguments.set("cluster", onlyCluster(clusters.toJsonArray())));
        return complete.compose(all -> get("/clusters/{cluster}/readings").apply(api, all));
    }

    private static String onlyCluster(JsonArray clusters) {
        List<String> names =
                objects(clusters).stream().map(one -> one.getString("cluster")).toList();
        if (names.size() != 1) {
            throw HttpFault.invalid(
                    names.isEmpty()
                            ? "there are no readings, as no cluster has reported yet"
                            : "cluster: is missing, and there are several; allowed: " + String.join(", ", names));
        }
        return names.get(0);
    }

    private static Function<Object, JsonObject> without(String... keys) {
        return json -> {
            JsonObject object = (JsonObject) json;
            List.of(keys).forEach(object::remove);
            return object;
        };
    }

    private static JsonObject alerts(Object json) {
        JsonObject page = (JsonObject) json;
        JsonArray alerts = new JsonArray();
        for (JsonObject alert : objects(page.getJsonArray("alerts"))) {
            JsonObject summary = new JsonObject();
            for (String field : ALERT_FIELDS) {
                if (alert.getValue(field) != null) {
                    summary.put(field, alert.getValue(field));
                }
            }
            if (alert.getValue("incident") instanceof JsonObject incident) {
                LINK_FIELDS.stream()
                        .filter(incident::containsKey)
                        .forEach(field -> summary.put(field, incident.getValue(field)));
            }
            alerts.add(alert.getBoolean("stale") ? summary.put("stale", true) : summary);
        }
        return page.put("alerts", alerts);
    }

    private static List<JsonObject> objects(JsonArray array) {
        return array.stream().map(JsonObject.class::cast).toList();
    }
}
