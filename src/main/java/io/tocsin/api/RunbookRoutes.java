package io.tocsin.api;

import io.tocsin.api.runbook.Runbook;
import io.tocsin.api.runbook.Runbooks;
import io.tocsin.display.AlertLinks;
import io.tocsin.model.Alert;
import io.tocsin.serve.Access;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.RequestParameters;
import io.tocsin.serve.Responses;
import io.tocsin.store.History;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;

/** Serves the runbook of an alert: its web address, or the text of its file. */
final class RunbookRoutes {
    private final BlockingReads reads;
    private final History history;
    private final Runbooks runbooks;

    RunbookRoutes(BlockingReads reads, History history, Runbooks runbooks) {
        this.reads = reads;
        this.history = history;
        this.runbooks = runbooks;
    }

    List<HttpRoute> routes() {
        return List.of(HttpRoute.get("/api/v1/alerts/:id/runbook", Access.VIEWER, this::runbook)
                .parameters("file"));
    }

    private void runbook(RoutingContext ctx) {
        String file = RequestParameters.of(ctx).text("file");
        String id = ctx.pathParam("id");
        Responses.send(
                ctx,
                reads.read(() ->
                        json(AlertRoutes.stored(history, id).alert(), file).toBuffer()));
    }

    private JsonObject json(Alert alert, String file) {
        JsonObject json = new JsonObject()
                .put("url", AlertLinks.runbookUrl(alert).orElse(null))
                .putNull("file")
                .putNull("markdown")
                .putNull("html");
        Optional<String> named = AlertLinks.runbookFile(alert);
        if (named.isEmpty()) {
            return json;
        }
        try {
            Runbook runbook = runbooks.read(named.get(), file);
            return json.put("file", runbook.file())
                    .put("markdown", runbook.markdown())
                    .put("html", runbook.html(other -> "#/alerts/" + alert.id() + "?runbook=" + other));
        } catch (Runbooks.UnavailableException unavailable) {
            throw HttpFault.notFound(unavailable.getMessage());
        }
    }
}
