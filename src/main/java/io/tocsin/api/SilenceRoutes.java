package io.tocsin.api;

import io.tocsin.monitor.port.SilenceRequests;
import io.tocsin.serve.Access;
import io.tocsin.serve.CommandKeys;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.RequestParameters;
import io.tocsin.serve.Responses;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.List;

/** Lists, creates, edits and ends silences; {@code monitor/owner/SilenceVerticle} checks the requests. */
final class SilenceRoutes {
    private static final CommandKeys KEYS = CommandKeys.SILENCE.with("matchers", "all");
    private static final int MAX_ID = 256;
    private static final String EXAMPLE =
            "{\"matchers\": [\"node=n3\"], \"for\": \"2h\", \"created_by\": \"ann\", \"message\": \"new disks\"}";

    private final SilenceRequests silences;

    SilenceRoutes(SilenceRequests silences) {
        this.silences = silences;
    }

    List<HttpRoute> routes() {
        return List.of(
                HttpRoute.get("/api/v1/silences", Access.VIEWER, ctx -> Responses.send(ctx, silences.list())),
                HttpRoute.post("/api/v1/silences", Access.RESPONDER, this::add)
                        .checksScope()
                        .audited("silence"),
                HttpRoute.post("/api/v1/silence-preview", Access.RESPONDER, this::preview)
                        .checksScope(),
                HttpRoute.post("/api/v1/silences/:id", Access.RESPONDER, this::edit)
                        .checksScope()
                        .audited("edit_silence"),
                HttpRoute.delete("/api/v1/silences/:id", Access.RESPONDER, this::expire)
                        .parameters("expired_by")
                        .checksScope()
                        .audited("expire_silence"));
    }

    private void add(RoutingContext ctx) {
        BodyFields fields = BodyFields.of(ctx, KEYS, EXAMPLE);
        Caller caller = Caller.of(ctx);
        JsonObject silence = fields.unchecked().put("created_by", caller.actorIn(fields, "created_by"));
        caller.auditDetails(String.valueOf(silence.getValue("matchers")), caller.detail());
        Responses.send(ctx, silences.add(silence, caller.scope()));
    }

    private void edit(RoutingContext ctx) {
        BodyFields fields =
                BodyFields.of(ctx, KEYS.with("extend"), "{\"extend\": true, \"for\": \"1h\", \"created_by\": \"ann\"}");
        Caller caller = Caller.of(ctx);
        JsonObject changes = fields.unchecked().put("created_by", caller.actorIn(fields, "created_by"));
        changes.remove(SilenceRequests.MAY_PAUSE);
        Responses.send(
                ctx, silences.edit(RequestParameters.path(ctx, "id", "silence", MAX_ID), changes, caller.scope()));
    }

    private void preview(RoutingContext ctx) {
        Responses.send(
                ctx,
                silences.preview(
                        BodyFields.of(ctx, KEYS, "{\"matchers\": [\"node=n3\"]}")
                                .unchecked(),
                        Caller.of(ctx).scope()));
    }

    private void expire(RoutingContext ctx) {
        String id = Caller.endedId(ctx, "expired_by", "silence");
        Caller caller = Caller.of(ctx);
        Responses.send(ctx, silences.expire(id, caller.name(), caller.scope()));
    }
}
