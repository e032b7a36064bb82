package io.tocsin.api;

import io.tocsin.monitor.port.Queries;
import io.tocsin.monitor.port.Query;
import io.tocsin.platform.call.StatusReport;
import io.tocsin.serve.Access;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.RequestParameters;
import io.tocsin.serve.Responses;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Serves the current state and the last hour of monitored clusters, as the rule sessions of their owners hold them in
 * memory, the members of this appliance, and the targets that it scrapes.
 */
final class ClusterRoutes {
    private static final Duration DEFAULT_SINCE = Duration.ofHours(1);
    private static final Duration MAX_SINCE = Duration.ofDays(1);
    private static final Pattern SERIES_CURSOR = Pattern.compile("[01][0-9a-f]{16}");

    private final Queries queries;
    private final StatusReport members;
    private final StatusReport targets;

    ClusterRoutes(Queries queries, StatusReport members, StatusReport targets) {

        this.queries = queries;
        this.members = members;
        this.targets = targets;
    }

    List<HttpRoute> routes() {
        return List.of(
                HttpRoute.get("/api/v1/clusters", Access.VIEWER, this::clusters),
                HttpRoute.get("/api/v1/clusters/:cluster/health", Access.VIEWER, ctx -> state(ctx, Query::health)),
                HttpRoute.get("/api/v1/clusters/:cluster/readings", Access.VIEWER, this::readings)
                        .parameters("node", "type"),
                HttpRoute.get("/api/v1/clusters/:cluster/nodes", Access.VIEWER, ctx -> state(ctx, Query::nodes)),
                HttpRoute.get("/api/v1/clusters/:cluster/history", Access.VIEWER, this::history)
                        .parameters("since"),
                HttpRoute.get("/api/v1/series", Access.VIEWER, this::series)
                        .parameters("cluster", "node", "type", "alert_id", "since", "limit", "cursor"),
                HttpRoute.get("/api/v1/members", Access.VIEWER, ctx -> Responses.send(ctx, members.get())),
                HttpRoute.get("/api/v1/targets", Access.VIEWER, ctx -> Responses.send(ctx, targets.get())));
    }

    private void clusters(RoutingContext ctx) {
        Responses.send(ctx, queries.ask(Query.clusters()));
    }

    private void readings(RoutingContext ctx) {
        RequestParameters parameters = RequestParameters.of(ctx);
        state(ctx, cluster -> Query.readings(cluster, parameters.text("node"), parameters.text("type")));
    }

    private void history(RoutingContext ctx) {
        Duration since = since(RequestParameters.of(ctx));
        Responses.send(ctx, queries.ask(Query.history(cluster(ctx), since)));
    }

    private void state(RoutingContext ctx, Function<String, Query<?>> ofCluster) {
        Responses.send(ctx, queries.ask(ofCluster.apply(cluster(ctx))));
    }

    private static String cluster(RoutingContext ctx) {
        return RequestParameters.path(ctx, "cluster", "cluster", 256);
    }

    private void series(RoutingContext ctx) {
        RequestParameters parameters = RequestParameters.of(ctx);
        String cursor = parameters.cursor();
        if (cursor != null && !SERIES_CURSOR.matcher(cursor).matches()) {
            throw RequestParameters.wrongCursor(cursor);
        }
        String alertId = parameters.text("alert_id");
        Query<String> query = alertId != null
                ? Query.windowsOfAlert(parameters.text("cluster"), alertId, since(parameters))
                : Query.series(
                        parameters.text("cluster"),
                        parameters.text("node"),
                        parameters.text("type"),
                        since(parameters),
                        parameters.number("limit", 100, 1, 1000),
                        cursor == null ? "" : cursor);
        Responses.send(ctx, queries.ask(query).map(Buffer::buffer));
    }

    private static Duration since(RequestParameters parameters) {
        Duration since = parameters.duration("since", DEFAULT_SINCE);
        return Duration.ofSeconds(Math.min(since.toSeconds(), MAX_SINCE.toSeconds()));
    }
}
