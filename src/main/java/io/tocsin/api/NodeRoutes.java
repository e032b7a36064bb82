package io.tocsin.api;

import io.tocsin.model.Limit;
import io.tocsin.monitor.port.Queries;
import io.tocsin.monitor.port.Query;
import io.tocsin.serve.Access;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.RequestParameters;
import io.tocsin.serve.Responses;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * Serves the nodes and the checks of all monitored clusters, each from its owner. A cluster whose owner does not answer is named in
 * the answer, so that a list is never incomplete without saying so.
 */
final class NodeRoutes {
    @Limit("nodes or checks in an answer of the API")
    private static final int MAX_ENTRIES = 20_000;

    private final Queries queries;

    NodeRoutes(Queries queries) {
        this.queries = queries;
    }

    List<HttpRoute> routes() {
        return List.of(
                HttpRoute.get("/api/v1/nodes", Access.VIEWER, ctx -> list(ctx, "nodes", Query::nodes))
                        .parameters("cluster", "node"),
                HttpRoute.get("/api/v1/checks", Access.VIEWER, ctx -> list(ctx, "checks", Query::checks))
                        .parameters("cluster", "node"));
    }

    private void list(RoutingContext ctx, String field, BiFunction<String, String, Query<JsonObject>> query) {
        RequestParameters parameters = RequestParameters.of(ctx);
        String cluster = parameters.text("cluster");
        String node = parameters.text("node");
        Responses.send(ctx, queries.ask(Query.clusters()).compose(clusters -> {
            Map<String, Future<JsonObject>> answers = new LinkedHashMap<>();
            for (int i = 0; i < clusters.size(); i++) {
                JsonObject state = clusters.getJsonObject(i);
                String name = state.getString("cluster");
                if (cluster == null || cluster.equals(name)) {
                    // an owner that has just failed to answer is not waited for again
                    answers.put(
                            name,
                            state.getValue("series") == null
                                    ? Future.succeededFuture()
                                    : queries.ask(query.apply(name, node)));
                }
            }
            return Future.join(List.copyOf(answers.values()))
                    .transform(any -> Future.succeededFuture(merge(answers, field)));
        }));
    }

    private static JsonObject merge(Map<String, Future<JsonObject>> answers, String field) {
        JsonArray entries = new JsonArray();
        JsonArray unavailable = new JsonArray();
        int omitted = 0;
        for (Map.Entry<String, Future<JsonObject>> cluster : answers.entrySet()) {
            JsonObject answer = cluster.getValue().result();
            JsonArray found = answer == null ? null : answer.getJsonArray(field);
            if (found == null) {
                unavailable.add(cluster.getKey());
                continue;
            }
            for (int i = 0; i < found.size(); i++) {
                JsonObject entry = found.getJsonObject(i);
                if (entries.size() < MAX_ENTRIES) {
                    entries.add(entry.put("cluster", cluster.getKey()));
                } else {
                    omitted++;
                }
            }
        }
        return JsonObject.of(field, entries, "unavailable_clusters", unavailable, "omitted", omitted);
    }
}
