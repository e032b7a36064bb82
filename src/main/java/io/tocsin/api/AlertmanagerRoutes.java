package io.tocsin.api;

import io.tocsin.api.alertmanager.OpenAlerts;
import io.tocsin.api.alertmanager.SilenceDocument;
import io.tocsin.api.alertmanager.StatusDocument;
import io.tocsin.bus.Failure;
import io.tocsin.model.AlertState;
import io.tocsin.monitor.port.Queries;
import io.tocsin.monitor.port.Query;
import io.tocsin.monitor.port.SilenceRequests;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.call.StatusReport;
import io.tocsin.serve.Access;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.Responses;
import io.tocsin.silence.AccountScope;
import io.tocsin.store.History;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** Answers clients of an Alertmanager: amtool, karma, Grafana. Alerts come in elsewhere, see {@code collect}. */
final class AlertmanagerRoutes {

    private static final int PAGE = 1000;
    private static final String EXAMPLE =
            "{\"matchers\": [{\"name\": \"node\", \"value\": \"n3\", \"isRegex\": false}], \"startsAt\": …, \"endsAt\": …,"
                    + " \"createdBy\": \"ann\", \"comment\": \"new disks\"}";

    private final StatusReport members;
    private final Queries queries;
    private final SilenceRequests silences;
    private final BlockingReads reads;
    private final ApiSources sources;
    private final Instant since;

    AlertmanagerRoutes(
            StatusReport members, Queries queries, SilenceRequests silences, BlockingReads reads, ApiSources sources) {
        this.members = members;
        this.queries = queries;
        this.silences = silences;
        this.reads = reads;
        this.sources = sources;
        this.since = sources.clock().instant();
    }

    List<HttpRoute> routes() {
        return List.of(
                HttpRoute.get("/api/v2/status", Access.VIEWER, this::status),
                HttpRoute.get("/api/v2/receivers", Access.VIEWER, this::receivers),
                HttpRoute.get("/api/v2/alerts", Access.VIEWER, ctx -> alerts(ctx, OpenAlerts::alerts)),
                HttpRoute.get("/api/v2/alerts/groups", Access.VIEWER, ctx -> alerts(ctx, OpenAlerts::groups)),
                HttpRoute.get("/api/v2/silences", Access.VIEWER, this::silences),
                HttpRoute.post("/api/v2/silences", Access.RESPONDER, this::addSilence)
                        .checksScope()
                        .audited("silence"),
                HttpRoute.get("/api/v2/silence/:id", Access.VIEWER, this::silence),
                HttpRoute.delete("/api/v2/silence/:id", Access.RESPONDER, this::expireSilence)
                        .checksScope()
                        .audited("expire_silence"));
    }

    private void status(RoutingContext ctx) {
        Responses.send(
                ctx,
                members.get()
                        .map(report -> report.getJsonArray("members"))
                        .otherwise(new JsonArray())
                        .map(all -> StatusDocument.of(sources.receivers().get(), all, since)));
    }

    private void receivers(RoutingContext ctx) {
        Responses.json(
                ctx,
                200,
                checked(() -> StatusDocument.receivers(sources.receivers().get(), ctx.queryParams())));
    }

    private void alerts(RoutingContext ctx, Function<OpenAlerts, JsonArray> form) {
        OpenAlerts alerts =
                checked(() -> new OpenAlerts(ctx.queryParams(), sources.clock().instant()));
        Responses.send(
                ctx,
                reads.read(() -> checked(() -> read(alerts)))
                        .compose(read -> queries.ask(Query.receivers())
                                // the stored alerts are shown if their owner does not answer
                                .otherwise(new JsonArray()))
                        .compose(present -> reads.read(() -> {
                            alerts.addPresent(present);
                            return form.apply(alerts).toBuffer();
                        })));
    }

    private OpenAlerts read(OpenAlerts alerts) {
        String cursor = null;
        do {
            History.Page page = sources.history()
                    .alerts(new History.Query(
                            Set.of(AlertState.FIRING, AlertState.ACKNOWLEDGED), null, null, null, null, cursor, PAGE));
            page.alerts().forEach(alerts::add);
            cursor = page.next();
        } while (cursor != null);
        return alerts;
    }

    private void silences(RoutingContext ctx) {
        Responses.send(ctx, list().map(all -> checked(() -> SilenceDocument.wanted(all, ctx.queryParams()))));
    }

    private void silence(RoutingContext ctx) {
        Responses.send(ctx, find(ctx.pathParam("id")).map(SilenceDocument::of));
    }

    private void addSilence(RoutingContext ctx) {
        BodyFields fields = BodyFields.lenient(ctx, EXAMPLE);
        Caller caller = Caller.of(ctx);
        JsonObject posted = fields.unchecked();
        JsonObject request = checked(() -> SilenceDocument.request(posted));
        String name = caller.actingName(fields.optional("createdBy", 256), "createdBy");
        caller.auditDetails(String.valueOf(request.getValue("matchers")), caller.detail());
        request.put("created_by", name);
        String former = fields.optional("id", 256);
        Future<JsonObject> saved = former == null || former.isEmpty()
                ? silences.add(request, caller.scope())
                : find(former).compose(old -> replace(old, request, caller.scope()));
        Responses.send(
                ctx,
                saved.map(silence -> JsonObject.of("silenceID", silence.getString("id")))
                        .recover(fault -> Future.failedFuture(
                                Refusals.code(fault) == Failure.INVALID
                                        ? HttpFault.invalid(SilenceDocument.error(fault.getMessage()))
                                        : fault)));
    }

    /** As in Alertmanager, the id of a silence that is over creates a new one, and what the request leaves out is not kept. */
    private Future<JsonObject> replace(JsonObject old, JsonObject request, AccountScope scope) {
        if (old.getString("state").equals("expired")) {
            return silences.add(request, scope);
        }
        request.getMap().putIfAbsent("starts_at", Instant.EPOCH.toString());
        request.getMap().putIfAbsent("comment", "");
        return silences.edit(old.getString("id"), request.put(SilenceRequests.MAY_PAUSE, true), scope);
    }

    private void expireSilence(RoutingContext ctx) {
        Caller caller = Caller.of(ctx);
        find(ctx.pathParam("id"))
                .compose(silence -> silences.expire(silence.getString("id"), caller.name(), caller.scope()))
                .onSuccess(ended -> Responses.write(ctx, 200, "application/json", Buffer.buffer()))
                .onFailure(ctx::fail);
    }

    private Future<JsonObject> find(String id) {
        return list().map(all -> all.stream()
                .map(JsonObject.class::cast)
                .filter(silence -> SilenceDocument.id(silence).equals(id))
                .findFirst()
                .orElseThrow(() -> HttpFault.notFound("there is no silence " + HttpFault.quoted(id))));
    }

    private Future<JsonArray> list() {
        return silences.list().map(reply -> reply.getJsonArray("silences"));
    }

    private static <T> T checked(Supplier<T> reading) {
        try {
            return reading.get();
        } catch (IllegalArgumentException invalid) {
            throw HttpFault.invalid(invalid.getMessage());
        }
    }
}
