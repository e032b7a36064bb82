package io.tocsin.api;

import io.tocsin.api.alertmanager.OpenAlerts;
import io.tocsin.api.alertmanager.SilenceDocument;
import io.tocsin.api.alertmanager.StatusDocument;
import io.tocsin.bus.Failure;
import io.tocsin.model.AlertState;
import io.tocsin.model.LabelMatcher;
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
        Future<JsonObject> replaced = former == null || former.isEmpty()
                ? Future.succeededFuture()
                : find(former).map(old -> changeable(old, caller.scope()));
        Responses.send(
                ctx,
                replaced.compose(old -> add(request, caller.scope())
                        .compose(added -> (old == null
                                        ? Future.succeededFuture()
                                        : silences.expire(old.getString("id"), caller.scope()))
                                .map(done -> new JsonObject().put("silenceID", added.getString("id"))))));
    }

    private void expireSilence(RoutingContext ctx) {
        AccountScope scope = Caller.of(ctx).scope();
        find(ctx.pathParam("id"))
                .map(silence -> changeable(silence, scope))
                .compose(silence -> silences.expire(silence.getString("id"), scope))
                .onSuccess(ended -> Responses.write(ctx, 200, "application/json", Buffer.buffer()))
                .onFailure(ctx::fail);
    }

    /** Refuses before an edit adds its new silence, which would otherwise stay beside the old one. */
    private JsonObject changeable(JsonObject silence, AccountScope scope) {
        if (!SilenceDocument.id(silence).equals(silence.getString("id"))) {
            throw new HttpFault(
                    409,
                    silence.getString("id")
                            + " is a maintenance window of the configuration; change it there, under maintenance");
        }
        List<LabelMatcher> matchers = silence.getJsonArray("matchers").stream()
                .map(one -> LabelMatcher.parse(one.toString()))
                .toList();
        if (!scope.allowsSilence(matchers, silence.getString("created_by"))) {
            throw Caller.forbidden(scope.refusalOfSilence(silence.getString("created_by")));
        }
        return silence;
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

    private Future<JsonObject> add(JsonObject request, AccountScope scope) {
        return silences.add(request, scope)
                .recover(fault -> Future.failedFuture(
                        Refusals.code(fault) == Failure.INVALID
                                ? HttpFault.invalid(SilenceDocument.error(fault.getMessage()))
                                : fault));
    }

    private static <T> T checked(Supplier<T> reading) {
        try {
            return reading.get();
        } catch (IllegalArgumentException invalid) {
            throw HttpFault.invalid(invalid.getMessage());
        }
    }
}
