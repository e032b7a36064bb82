package io.tocsin.api;

import io.tocsin.platform.json.JsonBinder;
import io.tocsin.serve.Access;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.RequestParameters;
import io.tocsin.serve.Responses;
import io.tocsin.store.kept.AuditLog;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/** Serves the audit log. */
final class AuditRoutes {
    private final BlockingReads reads;
    private final AuditLog log;
    private final Clock clock;

    AuditRoutes(BlockingReads reads, AuditLog log, Clock clock) {
        this.reads = reads;
        this.log = log;
        this.clock = clock;
    }

    List<HttpRoute> routes() {
        return List.of(HttpRoute.get("/api/v1/audit", Access.ADMIN, this::entries)
                .parameters("actor", "action", "since", "limit", "cursor"));
    }

    private void entries(RoutingContext ctx) {
        RequestParameters parameters = RequestParameters.of(ctx);
        Duration since = parameters.duration("since", null);
        AuditLog.Query query = new AuditLog.Query(
                parameters.text("actor"),
                parameters.text("action"),
                since == null ? null : clock.instant().minus(since),
                parameters.text("cursor"),
                parameters.number("limit", 100, 1, 1000));
        Responses.send(ctx, reads.read(() -> page(query)));
    }

    private JsonObject page(AuditLog.Query query) {
        try {
            return JsonBinder.toJson(log.entries(query));
        } catch (IllegalArgumentException e) {
            throw HttpFault.invalid(e.getMessage());
        }
    }
}
