package io.tocsin.api;

import io.tocsin.bus.AlertJson;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.monitor.port.Queries;
import io.tocsin.platform.call.Port;
import io.tocsin.serve.Access;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.RequestParameters;
import io.tocsin.serve.Responses;
import io.tocsin.store.History;
import io.tocsin.tracking.StoredAlert;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Set;

/** Serves stored alerts with their present figures: filtered lists, single alerts and their history. */
final class AlertRoutes {
    private final BlockingReads reads;
    private final History history;
    private final PresentFiguresClient figures;

    AlertRoutes(Port<Queries> queries, BlockingReads reads, History history) {
        this.reads = reads;
        this.history = history;
        this.figures = new PresentFiguresClient(queries);
    }

    List<HttpRoute> routes() {
        return List.of(
                HttpRoute.get("/api/v1/alerts", Access.VIEWER, this::list)
                        .parameters(
                                "state",
                                "severity",
                                "cluster",
                                "node",
                                "alert_type",
                                "key",
                                "q",
                                "id",
                                "total",
                                "limit",
                                "cursor"),
                HttpRoute.get("/api/v1/alerts/:id", Access.VIEWER, this::alert),
                HttpRoute.get("/api/v1/alerts/:id/history", Access.VIEWER, this::history));
    }

    private void list(RoutingContext ctx) {
        RequestParameters parameters = RequestParameters.of(ctx);
        Set<Severity> severities = parameters.constants("severity", Severity.values());
        History.Query query = new History.Query(
                parameters.constants("state", AlertState.values()),
                severities.isEmpty() ? null : severities,
                parameters.text("cluster"),
                parameters.text("node"),
                parameters.text("alert_type"),
                parameters.key(),
                parameters.text("q"),
                parameters.text("id"),
                parameters.cursor(),
                parameters.number("limit", 100, 1, 1000));
        boolean total = parameters.flag("total", false);
        // encoding a long page takes too long for the event loop
        Responses.send(
                ctx,
                reads.read(() -> page(query, total))
                        .compose(page -> figures.update(page, alerts(page)))
                        .compose(page -> reads.read(page::toBuffer)));
    }

    private static List<JsonObject> alerts(JsonObject page) {
        return page.getJsonArray("alerts").stream().map(JsonObject.class::cast).toList();
    }

    private JsonObject page(History.Query query, boolean total) {
        History.Page page;
        try {
            page = history.alerts(query);
        } catch (IllegalArgumentException e) {
            if (query.cursor() == null) {
                throw e;
            }
            throw RequestParameters.wrongCursor(query.cursor());
        }
        JsonArray alerts = new JsonArray();
        page.alerts().forEach(alert -> alerts.add(AlertJson.encode(alert)));
        JsonObject document = new JsonObject().put("alerts", alerts).put("next_cursor", page.next());
        return total ? document.put("total", history.count(query)) : document;
    }

    private void alert(RoutingContext ctx) {
        String id = ctx.pathParam("id");
        Responses.send(
                ctx,
                reads.read(() -> AlertJson.encode(stored(history, id).alert()))
                        .compose(alert -> figures.update(alert, List.of(alert)))
                        .map(JsonObject::toBuffer));
    }

    /** The stored alert with this id; fails with 404 if there is none. */
    static StoredAlert stored(History history, String id) {
        return history.life(id)
                .orElseThrow(() -> HttpFault.notFound(
                        "there is no alert " + HttpFault.quoted(id) + "; GET /api/v1/alerts lists the stored ones"));
    }

    private void history(RoutingContext ctx) {
        String id = ctx.pathParam("id");
        Responses.send(
                ctx,
                reads.read(() -> WhyRoutes.addHistory(
                                new JsonObject(), history, stored(history, id), history.notifications(id))
                        .toBuffer()));
    }
}
