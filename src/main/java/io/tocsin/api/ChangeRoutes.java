package io.tocsin.api;

import io.tocsin.model.Change;
import io.tocsin.model.Head;
import io.tocsin.model.Rules;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.port.CommandReader;
import io.tocsin.monitor.port.Commands;
import io.tocsin.serve.Access;
import io.tocsin.serve.CommandKeys;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.Responses;
import io.vertx.ext.web.RoutingContext;
import java.util.List;

/** Takes the changes that deploy scripts report, and has the owner of the cluster note them. */
final class ChangeRoutes {
    private final Commands commands;

    ChangeRoutes(Commands commands) {
        this.commands = commands;
    }

    List<HttpRoute> routes() {
        return List.of(HttpRoute.post("/api/v1/changes", Access.INGEST, this::report)
                .checksScope()
                .audited("change"));
    }

    private void report(RoutingContext ctx) {
        BodyFields fields =
                BodyFields.of(ctx, CommandKeys.CHANGE, "{\"nodes\": [\"web-1\"], \"message\": \"deployed shop 1.4\"}");
        List<String> nodes = fields.texts("nodes", Command.ReportChange.MOST_NODES, CommandReader.MAX_NAME);
        String message = fields.required("message", Change.LONGEST).strip();
        String cluster = Rules.given(fields.optional("cluster", CommandReader.MAX_NAME), Head.DEFAULT_CLUSTER);
        Caller caller = Caller.of(ctx);
        String by = caller.actingName(fields.optional("reported_by", CommandReader.MAX_NAME), "reported_by");
        caller.auditDetails(
                cluster + "/" + Rules.some(nodes), message + (caller.detail() == null ? "" : "; " + caller.detail()));
        Responses.send(ctx, commands.execute(caller.limited(new Command.ReportChange(cluster, nodes, message, by))));
    }
}
