package io.tocsin.api;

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
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Serves statistics of past alerts. */
final class StatisticsRoutes {
    private static final int MAX_NOISIEST = 20;

    private final BlockingReads reads;
    private final History history;
    private final Clock clock;

    StatisticsRoutes(BlockingReads reads, History history, Clock clock) {
        this.reads = reads;
        this.history = history;
        this.clock = clock;
    }

    List<HttpRoute> routes() {
        return List.of(
                HttpRoute.get("/api/v1/stats", Access.VIEWER, this::stats).parameters("since"));
    }

    private void stats(RoutingContext ctx) {
        Duration window = RequestParameters.of(ctx).duration("since", Duration.ofHours(24));
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        Instant since = now.minus(window);
        Responses.send(ctx, reads.read(() -> encode(history.stats(since), since, now)));
    }

    private static JsonObject encode(History.Stats stats, Instant since, Instant until) {
        JsonObject receivers = new JsonObject();
        stats.byReceiver().forEach((receiver, states) -> receivers.put(receiver, counts(states)));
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
                .put("by_node", counts(stats.byNode()));
        means(json, "rule", stats.rules());
        means(json, "severity", stats.severities());
        means(json, "node", stats.nodes());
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
        rules.entrySet().stream()
                .sorted(Map.Entry.<String, AlertStatistics>comparingByValue(
                                Comparator.comparingLong(AlertStatistics::fired).reversed())
                        .thenComparing(Map.Entry.comparingByKey()))
                .limit(MAX_NOISIEST)
                .forEach(rule -> noisiest.add(new JsonObject()
                        .put("rule", rule.getKey())
                        .put("fired", rule.getValue().fired())
                        .put("resolved", rule.getValue().resolved())
                        .put("mtta_seconds", rule.getValue().meanAckSeconds())
                        .put("mttr_seconds", rule.getValue().meanResolveSeconds())));
        return noisiest;
    }

    private static JsonObject counts(Map<String, Long> counts) {
        JsonObject json = new JsonObject();
        new TreeMap<>(counts).forEach(json::put);
        return json;
    }
}
