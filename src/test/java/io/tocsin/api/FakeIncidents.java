package io.tocsin.api;

import io.tocsin.api.runbook.Runbook;
import io.tocsin.model.Rules;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;

/** Sample data for the page: a node of a cluster fails, latency rises, and some alerts are acknowledged. */
public final class FakeIncidents {
    static final String MEMORY_RULE = "memory is at 95 percent or more";

    private final Instant now;

    private FakeIncidents(Instant now) {
        this.now = now;
    }

    /** Adds the sample data with times relative to now. */
    public static FakeAppliance tell(FakeAppliance appliance) {
        new FakeIncidents(Instant.now()).all(appliance);
        return appliance;
    }

    private void all(FakeAppliance to) {
        alerts().forEach(to::put);
        to.answers("/api/v1/series", ctx -> new FakeSeries(now).answer(ctx));
        JsonObject answers = answers();
        answers.getJsonObject("/api/v1/rules/memory%20is%20at%2095%20percent%20or%20more")
                .put("drl", FakeExplanations.MEMORY_TEXT);
        answers.forEach(answer -> to.answers(answer.getKey(), ctx -> answer.getValue()));
        JsonObject diagnostics = answers.getJsonObject("/api/v1/diagnostics");
        JsonObject ofAlert = new JsonObject()
                .put(
                        "diagnostics",
                        new JsonArray()
                                .add(diagnostics.getJsonArray("diagnostics").getValue(0)))
                .putNull("next_cursor");
        to.answers("/api/v1/diagnostics", ctx -> ctx.request().getParam("alert_id") == null ? diagnostics : ofAlert);
        for (JsonObject alert : alerts()) {
            to.answers("/api/v1/alerts/" + alert.getString("id") + "/why", ctx -> FakeExplanations.of(alert));
            to.answers("/api/v1/alerts/" + alert.getString("id") + "/notes", ctx -> notes(alert));
            to.answers("/api/v1/alerts/" + alert.getString("id") + "/runbook", FakeIncidents::runbook);
        }
    }

    /** No notes of its own; the alert about memory has one from the day before. */
    private JsonObject notes(JsonObject alert) {
        boolean again = alert.getString("id").equals("a1f09c3b77d2-3");
        JsonObject previous = new JsonObject()
                .put("id", "5d41402abc4b")
                .put("alert_id", "a1f09c3b77d2-2")
                .put("created_at", in(-89_000))
                .put("created_by", "bo")
                .put("verdict", "real")
                .put("message", "The export job leaks. Restarting it freed 30 %.");
        return new JsonObject()
                .put("alert_id", alert.getString("id"))
                .putNull("verdict")
                .put("notes", new JsonArray())
                .put("previous", again ? previous : null)
                .put("previous_verdict", again ? "real" : null);
    }

    /** One runbook for all alerts, which links to a second one. */
    private static JsonObject runbook(RoutingContext ctx) {
        Runbook runbook = ctx.request().getParam("file") != null
                ? new Runbook("cpu.md", "# The processor is busy")
                : new Runbook("memory.md", """
                        # Memory is nearly full

                        ## Check

                        * Which process has grown: `ps -eo rss,comm --sort=-rss | head`.
                        * Whether the node swaps; then its [processor](cpu.md) is busy too.

                        ## Act

                        1. Move work off the node.
                        2. Save a heap dump of the process, then restart it.
                        """);
        String id = ctx.request().path().split("/")[4];
        return new JsonObject()
                .putNull("url")
                .put("file", runbook.file())
                .put("markdown", runbook.markdown())
                .put("html", runbook.html(other -> "#/alerts/" + id + "?runbook=" + other));
    }

    /** The answers in {@code sample-answers.json} by path; {@code now-60} there is a minute ago. */
    private JsonObject answers() {
        try (InputStream in = FakeIncidents.class.getResourceAsStream("sample-answers.json")) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            return new JsonObject(Pattern.compile("now([+-]\\d+)")
                    .matcher(text)
                    .replaceAll(time -> in(Long.parseLong(time.group(1)))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<JsonObject> alerts() {
        return List.of(
                alert(
                                "a1f09c3b77d2-3",
                                "orders",
                                "n3",
                                "memory_usage",
                                "critical",
                                "memory at 96.4 %",
                                260,
                                MEMORY_RULE)
                        .put("value", 96.4)
                        .put("limit", 95.0)
                        .put("limit_type", "max")
                        .put("escalation_level", 1)
                        .put("next_escalation_at", in(214))
                        .put("labels", new JsonObject().put("team", "store")),
                alert(
                                "b22d8810ac41-1",
                                "orders",
                                "n5",
                                "node_silent",
                                "critical",
                                "n5 has not reported for 5 minutes",
                                130,
                                "node is silent")
                        .put("next_escalation_at", in(170)),
                alert(
                                "c90a71d2e0b8-1",
                                "orders",
                                "n3",
                                "latency",
                                "warning",
                                "append p99 at 812 ms",
                                540,
                                "latency is above 500 ms")
                        .put("subject", "n3/append/p99")
                        .put("value", 812.0)
                        .put("limit", 500.0)
                        .put("limit_type", "max")
                        .put("next_escalation_at", in(360)),
                alert(
                                "d4417b01fa96-2",
                                "search",
                                "s2",
                                "disk_full",
                                "warning",
                                "/data is full in about 3 hours",
                                1500,
                                "disk fills up")
                        .put("subject", "s2//data")
                        .put("next_escalation_at", in(40)),
                alert(
                                "e5b0c2c4d17a-1",
                                "orders",
                                null,
                                "nodes_degraded",
                                "warning",
                                "2 of 5 nodes are not healthy",
                                120,
                                "nodes are degraded")
                        .put("next_escalation_at", in(780)),
                alert(
                                "f77e90aa3c05-1",
                                "search",
                                "s4",
                                "throughput_drop",
                                "info",
                                "queries at 41 % of their baseline",
                                2400,
                                "throughput drops")
                        .put("value", 41.0)
                        .put("limit", 60.0)
                        .put("limit_type", "min"),
                acknowledged(alert(
                                "0d3b8e4f6a21-1",
                                "orders",
                                "n1",
                                "cpu_usage",
                                "critical",
                                "cpu at 98 %",
                                3000,
                                "cpu is at 95 percent or more")
                        .put("value", 98.0)
                        .put("limit", 95.0)
                        .put("limit_type", "max")),
                alert(
                                "1c2a99ef0d44-1",
                                "orders",
                                "n2",
                                "memory_usage",
                                "warning",
                                "memory at 86.1 %",
                                12,
                                "memory is above 85 percent")
                        .put("state", "pending")
                        .putNull("fired_at"),
                resolved(
                        alert(
                                "a1f09c3b77d2-2",
                                "orders",
                                "n3",
                                "memory_usage",
                                "critical",
                                "memory at 95.2 %",
                                90_000,
                                MEMORY_RULE),
                        640),
                resolved(
                        alert(
                                "a1f09c3b77d2-1",
                                "orders",
                                "n3",
                                "memory_usage",
                                "warning",
                                "memory at 88.0 %",
                                260_000,
                                MEMORY_RULE),
                        1900),
                resolved(
                        alert(
                                "99f2ab34d001-1",
                                "payments",
                                "p1",
                                "component_unhealthy",
                                "critical",
                                "ledger is unhealthy",
                                7_200,
                                "component is unhealthy"),
                        320),
                resolved(
                        alert(
                                "88ad0134ffc2-4",
                                "mail",
                                "m2",
                                "health_check",
                                "warning",
                                "smtp times out",
                                14_000,
                                "health check fails"),
                        95));
    }

    private String in(long seconds) {
        return now.plusSeconds(seconds).toString();
    }

    private JsonObject acknowledged(JsonObject alert) {
        return alert.put("state", "acknowledged")
                .put("acknowledged_at", in(-2800))
                .put("acknowledged_by", "ann")
                .put("ack_message", "draining it")
                .put("ack_expires_at", in(4400))
                .putNull("next_escalation_at")
                .put("revision", 3);
    }

    private JsonObject resolved(JsonObject alert, long lasted) {
        Instant since = Instant.parse(alert.getString("fired_at"));
        return alert.put("state", "resolved")
                .put("acknowledged_at", since.plusSeconds(lasted / 3).toString())
                .put("acknowledged_by", "bo")
                .put("resolved_at", since.plusSeconds(lasted).toString())
                .put("resolved_because", "back to normal for 15s")
                .putNull("next_escalation_at")
                .put("revision", 4);
    }

    private JsonObject alert(
            String id,
            String cluster,
            String node,
            String type,
            String severity,
            String message,
            long age,
            String rule) {
        return document(now, id, cluster, node, type, severity, message, age, rule);
    }

    /** A firing alert in the format of the API. */
    public static JsonObject document(
            Instant now,
            String id,
            String cluster,
            String node,
            String type,
            String severity,
            String message,
            long age,
            String rule) {
        String subject = node == null ? cluster : node;
        String at = now.minusSeconds(age).toString();
        JsonObject alert = new JsonObject()
                .put("id", id)
                .put("key", cluster + "/" + type + "/" + subject)
                .put("cluster", cluster)
                .put("node", node)
                .put("subject", subject)
                .put("alert_type", type)
                .put("severity", severity)
                .put("message", message)
                .put("context", new JsonObject())
                .put("runbook", "docs/runbooks/" + type + ".md")
                .put("rules", new JsonArray().add(ruleRef(rule, type)))
                .put("timestamp", at)
                .put("labels", new JsonObject())
                .put("state", "firing")
                .put("stale", false)
                .put("degraded", false)
                .put("escalation_level", 0)
                .put("since", now.minusSeconds(age + 30).toString())
                .put("fired_at", at)
                .put("updated_at", at)
                .put("revision", 2)
                .put("rule_hash", "4abfda386784");
        for (String empty : List.of(
                "value",
                "limit",
                "limit_type",
                "quiet_for",
                "level_since",
                "next_escalation_at",
                "acknowledged_at",
                "acknowledged_by",
                "ack_message",
                "ack_expires_at",
                "auto_ack",
                "resolved_at",
                "resolved_because",
                "resolved_by")) {
            alert.putNull(empty);
        }
        return alert;
    }

    private static JsonObject ruleRef(String rule, String type) {
        return new JsonObject()
                .put("name", rule)
                .put("file", "threshold/" + type.replace("_usage", "") + ".drl")
                .put("line", 28);
    }

    /** Adds a node that is down, {@code down-1}, with consequences {@code after-1} and so on; returns its alert. */
    public static JsonObject outage(FakeAppliance appliance, String node, List<String> components) {
        Instant now = Instant.now();
        String message = node + " is down: nothing heard since " + Rules.clock(now.minusSeconds(150));
        JsonObject cause = document(
                        now, "down-1", "shop", node, "node_failure", "critical", message, 90, "node is down")
                .put("next_escalation_at", now.plusSeconds(90).toString());
        appliance.put(cause);
        JsonObject suppression = new JsonObject()
                .put("kind", "consequence")
                .put("id", "down-1")
                .putNull("by")
                .put("comment", "node_failure " + node)
                .put("since", cause.getString("fired_at"))
                .putNull("until");
        for (int i = 1; i <= components.size(); i++) {
            String text = components.get(i - 1) + " is unhealthy";
            appliance.put(
                    document(now, "after-" + i, "shop", node, "component_unhealthy", "critical", text, 60 + i, "x")
                            .put("suppression", suppression));
        }
        return cause;
    }

    /** Adds this many open alerts of many nodes and all severities. */
    public static void flood(FakeAppliance appliance, int count) {
        Random random = new Random(7);
        Instant now = Instant.now();
        Map<Integer, String> severities = Map.of(0, "critical", 1, "warning", 2, "warning", 3, "info");
        for (int i = 0; i < count; i++) {
            String severity = severities.get(random.nextInt(4));
            appliance.put(document(
                    now,
                    "flood%08d-1".formatted(i),
                    "cluster-" + i % 40,
                    "node-" + i % 997,
                    "queue_length",
                    severity,
                    "queue " + i + " holds " + random.nextInt(100_000) + " entries",
                    random.nextInt(80_000),
                    "queue is long"));
        }
    }
}
