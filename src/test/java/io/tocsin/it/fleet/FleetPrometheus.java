package io.tocsin.it.fleet;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The alerts of the {@link Fleet}'s Prometheus, as it posts them to an Alertmanager: {@code Watchdog}, {@code InstanceDown} for a
 * server that has not answered for two minutes, and those that a test fires. They are sent with the fleet's next step.
 */
final class FleetPrometheus {
    private static final Duration DOWN_FOR = Duration.ofMinutes(2);
    private static final Duration VALID_FOR = Duration.ofMinutes(4);

    private final Clock clock;
    private final Map<String, JsonObject> firing = new LinkedHashMap<>();
    private final Map<FleetServer, Instant> downSince = new HashMap<>();
    private JsonArray ended = new JsonArray();
    private boolean running = true;

    FleetPrometheus(Clock clock) {
        this.clock = clock;
        firing.put(
                "Watchdog", alert(Map.of("alertname", "Watchdog", "severity", "none"), "vector(1)", JsonObject.of()));
    }

    /** Fires an alert with the labels of a server, unless it fires already. */
    void fire(String name, FleetServer server, String severity, String expression, String summary, String description) {
        Map<String, String> labels = new TreeMap<>(server.labels());
        labels.putAll(Map.of("alertname", name, "instance", server.instance(), "job", "node", "severity", severity));
        firing.putIfAbsent(
                name + " " + server.name(),
                alert(labels, expression, JsonObject.of("summary", summary, "description", description)));
    }

    /** Fires the warning {@code HighErrorRate}. */
    void fireHttpErrors(FleetServer server) {
        fire(
                "HighErrorRate",
                server,
                "warning",
                "rate(http_requests_total{code=~\"5..\"}[5m]) / rate(http_requests_total[5m]) > 0.05",
                "Many HTTP 5xx on " + server.instance(),
                "7.3% of the requests have failed in the last 5 minutes.");
    }

    void resolve(String name, FleetServer server) {
        JsonObject alert = firing.remove(name + " " + server.name());
        if (alert != null) {
            ended.add(alert.put("endsAt", clock.instant().toString()));
        }
    }

    /** A Prometheus that does not run sends nothing, not even {@code Watchdog}. */
    void running(boolean runs) {
        running = runs;
    }

    private JsonObject alert(Map<String, String> labels, String expression, JsonObject annotations) {
        String query = URLEncoder.encode(expression, StandardCharsets.UTF_8);
        return JsonObject.of(
                "labels",
                labels,
                "annotations",
                annotations,
                "startsAt",
                clock.instant().toString(),
                "generatorURL",
                "http://prometheus.vie.example.org:9090/graph?g0.expr=" + query + "&g0.tab=1");
    }

    /** Evaluates its rules, and returns what it sends now. */
    JsonArray evaluate(Collection<FleetServer> servers) {
        if (!running) {
            return new JsonArray();
        }
        Instant now = clock.instant();
        for (FleetServer server : servers) {
            if (server.answers()) {
                downSince.remove(server);
                resolve("InstanceDown", server);
            } else if (!downSince
                    .computeIfAbsent(server, any -> now)
                    .plus(DOWN_FOR)
                    .isAfter(now)) {
                fire(
                        "InstanceDown",
                        server,
                        "critical",
                        "up == 0",
                        "Instance " + server.instance() + " down",
                        server.instance() + " of job node has been down for more than 2 minutes.");
            }
        }
        JsonArray sent = ended;
        ended = new JsonArray();
        firing.values()
                .forEach(alert ->
                        sent.add(alert.put("endsAt", now.plus(VALID_FOR).toString())));
        return sent;
    }
}
