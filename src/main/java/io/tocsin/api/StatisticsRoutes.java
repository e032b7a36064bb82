package io.tocsin.api;

import io.tocsin.report.Period;
import io.tocsin.serve.Access;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.RequestParameters;
import io.tocsin.serve.Responses;
import io.tocsin.store.AlertStatistics;
import io.tocsin.store.History;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Serves statistics of past alerts. */
final class StatisticsRoutes {
    private static final int MAX_NOISIEST = 20;

    /** The CSV of a report has all nodes. */
    private static final int MAX_NODES = 100;

    private final BlockingReads reads;
    private final History history;
    private final Clock clock;
    private final Supplier<ZoneId> zone;

    StatisticsRoutes(BlockingReads reads, History history, Clock clock, Supplier<ZoneId> zone) {
        this.reads = reads;
        this.history = history;
        this.clock = clock;
        this.zone = zone;
    }

    List<HttpRoute> routes() {
        return List.of(
                HttpRoute.get("/api/v1/stats", Access.VIEWER, this::stats).parameters("since", "until", "time_zone"));
    }

    private void stats(RoutingContext ctx) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        Period period = ReportRoutes.period(
                RequestParameters.of(ctx),
                "24h",
                (since, until, other) -> Period.parse(since, until, other == null ? zone.get() : other, now));
        // a period that ends now has the alerts of this very millisecond too
        Instant end = period.until().equals(now) ? now.plusMillis(1) : period.until();
        Responses.send(ctx, reads.read(() -> encode(history.stats(period.from(), end), period.from(), period.until())));
    }

    private static JsonObject encode(History.Stats stats, Instant since, Instant until) {
        JsonObject receivers = new JsonObject();
        stats.byReceiver().forEach((receiver, states) -> receivers.put(receiver, counts(states)));
        Map<String, AlertStatistics> nodes = AlertStatistics.mostFiredFirst(stats.nodes()).stream()
                .limit(MAX_NODES)
                .collect(Collectors.toMap(node -> node, stats.nodes()::get));
        Map<String, Long> byNode = stats.byNode();
        byNode.keySet().retainAll(nodes.keySet());
        JsonObject json = new JsonObject()
                .put("since", since.toString())
                .put("until", until.toString())
                .put("fired", stats.fired())
                .put("resolved", stats.all().resolved())
                .put("mtta_seconds", stats.meanAckSeconds())
                .put("mttr_seconds", stats.meanResolveSeconds())
                .put("by_rule", counts(stats.byRule()))
                .put("by_type", counts(stats.byType()))
                .put("by_severity", counts(stats.bySeverity()))
                .put("by_node", counts(byNode));
        means(json, "rule", stats.rules());
        means(json, "severity", stats.severities());
        means(json, "node", nodes);
        return json.put("noisiest", noisiest(stats.rules()))
                .put("by_receiver", receivers)
                .put("suppressed", counts(stats.suppressed()))
                .put("grouped", counts(stats.grouped()));
    }

    /** Adds the mean times that exist: without an acknowledgement there is none, not zero. */
    private static void means(JsonObject json, String of, Map<String, AlertStatistics> statistics) {
        JsonObject ack = new JsonObject();
        JsonObject resolve = new JsonObject();
        new TreeMap<>(statistics).forEach((name, one) -> {
            if (one.meanAckSeconds() != null) {
                ack.put(name, one.meanAckSeconds());
            }
            if (one.meanResolveSeconds() != null) {
                resolve.put(name, one.meanResolveSeconds());
            }
        });
        json.put("mtta_by_" + of, ack).put("mttr_by_" + of, resolve);
    }

    private static JsonArray noisiest(Map<String, AlertStatistics> rules) {
        JsonArray noisiest = new JsonArray();
        AlertStatistics.mostFiredFirst(rules).stream()
                .limit(MAX_NOISIEST)
                .forEach(rule -> noisiest.add(new JsonObject()
                        .put("rule", rule)
                        .put("fired", rules.get(rule).fired())
                        .put("resolved", rules.get(rule).resolved())
                        .put("mtta_seconds", rules.get(rule).meanAckSeconds())
                        .put("mttr_seconds", rules.get(rule).meanResolveSeconds())));
        return noisiest;
    }

    private static JsonObject counts(Map<String, Long> counts) {
        JsonObject json = new JsonObject();
        new TreeMap<>(counts).forEach(json::put);
        return json;
    }
}
