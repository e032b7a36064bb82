package io.tocsin.api;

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
import java.util.List;
import java.util.Objects;

/** Tells the web UI and a terminal for which causes they have to ask a person for a team, before they acknowledge. */
final class TeamRoutes {
    private final Queries queries;

    TeamRoutes(Queries queries) {
        this.queries = queries;
    }

    List<HttpRoute> routes() {
        return List.of(HttpRoute.get("/api/v1/team-choices", Access.VIEWER, this::choices)
                .parameters("name"));
    }

    private void choices(RoutingContext ctx) {
        Caller caller = Caller.of(ctx);
        String name = caller.actingName(RequestParameters.of(ctx).text("name"), "name");
        // the matchers of an account say for which team it responds
        Future<JsonArray> causes = caller.scope().isLimited()
                ? Future.succeededFuture(new JsonArray())
                : queries.ask(Query.teamChoices(Objects.requireNonNullElse(name, "")));
        Responses.send(ctx, causes.map(found -> JsonObject.of("causes", found)));
    }
}
