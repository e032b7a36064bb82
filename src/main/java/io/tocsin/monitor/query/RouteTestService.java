package io.tocsin.monitor.query;

import io.tocsin.bus.Failure;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.labels.LabelMapping;
import io.tocsin.model.Head;
import io.tocsin.model.Text;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.simulate.AssumedAlert;
import io.tocsin.monitor.simulate.ClusterSketch;
import io.tocsin.monitor.simulate.RoutePreview;
import io.tocsin.platform.call.Refusals;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Answers who would hear of an alert. The simulation runs on another thread than the lane's, with a time limit, since a rule
 * may never return.
 */
public final class RouteTestService {
    private static final int MAX_WAITING = 8;
    private static final Duration LIMIT = Duration.ofSeconds(12);

    private final TimeLimitedExecutor executor;
    private final LabelMapping mapping;
    private int waiting;
    private List<Object> basis = List.of();
    private String stamp;

    public RouteTestService(Vertx vertx, LabelMapping mapping) {
        this.mapping = mapping;
        this.executor = new TimeLimitedExecutor(vertx);
    }

    /** Answers {@link io.tocsin.monitor.port.Query#routeBasis} for the clusters of a lane; has to be called on the lane's context. */
    public Future<Object> basis(
            Set<String> clusters, RuleSet rules, Function<String, RoutePreview.Setup> setups, Instant now) {
        RoutePreview.Setup setup = setups.apply(Head.DEFAULT_CLUSTER);
        // a test runs at the last whole second, and so misses a silence that has begun since
        Instant tested = AssumedAlert.time(null, now, setup.zone());
        Instant next = setup.nextChange(tested);
        List<Object> present = List.of(
                rules.hash(),
                setup,
                clusters.stream().collect(Collectors.toMap(name -> name, setups)),
                next,
                setup.silences().silences().stream()
                        .filter(one -> one.active(tested))
                        .count());
        if (!present.equals(basis)) {
            basis = present;
            stamp = UUID.randomUUID().toString();
        }
        boolean steady = rules.placesWithHours().isEmpty()
                && rules.routes().rows().stream()
                        .allMatch(row -> row.condition().hours().isAlways())
                && next.isAfter(now.plus(RoutePreview.FOLLOWED_FOR));
        return Future.succeededFuture(JsonArray.of(JsonObject.of("stamp", stamp, "steady", steady)));
    }

    /** Sketches those clusters of a lane that have a node of the question; has to be called on the lane's context. */
    public Future<Object> clusters(JsonObject query, Collection<ClusterMonitor> monitors) {
        try {
            AssumedAlert question = question(query);
            return Future.succeededFuture(new JsonArray(monitors.stream()
                    .filter(monitor -> !question.nodes().isEmpty())
                    .map(monitor -> ClusterSketch.of(monitor, question))
                    .filter(Objects::nonNull)
                    .map(ClusterSketch::json)
                    .toList()));
        } catch (IllegalArgumentException invalid) {
            return Refusals.failed(Failure.INVALID, invalid.getMessage());
        }
    }

    /** The name of the cluster that a query is about, given the {@link #clusters} of all lanes and members. */
    public Future<Object> cluster(JsonObject query) {
        try {
            return Future.succeededFuture(chosen(query, question(query)).cluster());
        } catch (IllegalArgumentException invalid) {
            return Refusals.failed(Failure.INVALID, invalid.getMessage());
        }
    }

    private static ClusterSketch chosen(JsonObject query, AssumedAlert alert) {
        return ClusterSketch.choose(
                query.getJsonArray("clusters", new JsonArray()).stream()
                        .map(one -> ClusterSketch.of((JsonObject) one))
                        .toList(),
                alert);
    }

    private AssumedAlert question(JsonObject query) {
        return AssumedAlert.of(
                query.getJsonArray("labels").stream().map(String.class::cast).toList(), mapping);
    }

    /**
     * Answers a query; has to be called on the lane's context.
     *
     * @param query with the {@link #clusters} of all lanes and members
     * @param setups what is in force for a cluster
     */
    public Future<Object> answer(
            JsonObject query, RuleSet rules, Function<String, RoutePreview.Setup> setups, Instant now) {
        if (waiting == MAX_WAITING) {
            return Refusals.failed(Failure.BUSY, "too many tests of routes are waiting; try again in a second");
        }
        try {
            AssumedAlert alert = question(query);
            ClusterSketch found = chosen(query, alert);
            // what is open now says nothing about another time
            ClusterSketch cluster = query.getString("at") == null
                    ? found
                    : new ClusterSketch(found.cluster(), found.sources(), List.of());
            RoutePreview.Setup setup = setups.apply(cluster.cluster());
            String zone = query.getString("time_zone");
            Instant at = AssumedAlert.time(query.getString("at"), now, zone == null ? setup.zone() : ZoneId.of(zone));
            Set<String> logs = query.getValue("logs") instanceof JsonArray names
                    ? names.stream().map(String::valueOf).collect(Collectors.toSet())
                    : null;
            waiting++;
            return executor.<Object>submit(
                            rules, "route test", LIMIT, () -> RoutePreview.of(rules, setup, cluster, alert, at, logs))
                    .onComplete(any -> waiting--)
                    .recover(fault -> Refusals.failed(
                            Failure.BUSY,
                            "the routes were not tested: " + Text.clean(String.valueOf(fault.getMessage()))));
        } catch (IllegalArgumentException invalid) {
            return Refusals.failed(Failure.INVALID, invalid.getMessage());
        }
    }
}
