package io.tocsin.api;

import io.tocsin.api.answer.AlertGroup;
import io.tocsin.bus.AlertJson;
import io.tocsin.bus.TelemetryJson;
import io.tocsin.display.RuleInfo;
import io.tocsin.model.DidYouMean;
import io.tocsin.model.Text;
import io.tocsin.monitor.port.Queries;
import io.tocsin.monitor.port.Query;
import io.tocsin.platform.call.Port;
import io.tocsin.record.ReadingSelection;
import io.tocsin.replay.Replays;
import io.tocsin.serve.Access;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.RequestParameters;
import io.tocsin.serve.Responses;
import io.tocsin.silence.AccountScope;
import io.tocsin.store.History;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.StoredFinding;
import io.tocsin.tracking.json.HistoryJson;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Explains why an alert exists, which readings are behind it, why a rule has or had no finding, and who would hear of an alert. */
final class WhyRoutes {
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(1);

    /** Longer than a simulation may take. */
    private static final Duration SIMULATION_TIMEOUT = Duration.ofSeconds(14);

    private static final Duration MAX_LEAD = Duration.ofHours(24);

    private static final List<String> SUMMARY_FIELDS = List.of(
            "id",
            "key",
            "cluster",
            "node",
            "subject",
            "alert_type",
            "severity",
            "message",
            "state",
            "value",
            "limit",
            "limit_type",
            "fired_message",
            "fired_value",
            "escalation_level",
            "since",
            "fired_at",
            "acknowledged_by",
            "resolved_at",
            "resolved_because",
            "revision");

    private final Queries queries;
    private final Queries sessions;
    private final Queries simulations;
    private final Replays replays;
    private final BlockingReads reads;
    private final History history;
    private final Clock clock;
    private final PresentFiguresClient figures;

    WhyRoutes(Port<Queries> queries, Port<Replays> replays, BlockingReads reads, History history, Clock clock) {
        this.queries = queries.caller();
        this.sessions = queries.caller(SESSION_TIMEOUT);
        this.simulations = queries.caller(SIMULATION_TIMEOUT);
        this.replays = replays.caller(Replays.TIME_LIMIT.plusSeconds(5));
        this.reads = reads;
        this.history = history;
        this.clock = clock;
        this.figures = new PresentFiguresClient(queries);
    }

    List<HttpRoute> routes() {
        return List.of(
                HttpRoute.get("/api/v1/alerts/:id/why", Access.VIEWER, this::why),
                HttpRoute.get("/api/v1/alerts/:id/group", Access.VIEWER, this::group),
                HttpRoute.get("/api/v1/recipients", Access.VIEWER, this::recipients),
                HttpRoute.get("/api/v1/rules/:rule/why-not", Access.VIEWER, this::whyNot)
                        .parameters("node", "cluster", "at", "time_zone"),
                HttpRoute.get("/api/v1/alerts/:id/readings", Access.VIEWER, this::readings)
                        .parameters("before", "also"),
                HttpRoute.get("/api/v1/clusters/:cluster/excerpt", Access.VIEWER, this::excerpt)
                        .parameters("metric", "type", "since"),
                HttpRoute.get("/api/v1/recordings", Access.VIEWER, ctx -> Responses.send(ctx, replays.recordings())),
                HttpRoute.get("/api/v1/routes/test", Access.VIEWER, this::testRoutes)
                        .parameters("label", "at", "time_zone"));
    }

    private void recipients(RoutingContext ctx) {
        Responses.send(
                ctx,
                queries.ask(Query.recipients())
                        .compose(all ->
                                reads.read(() -> JsonObject.of("alerts", all).toBuffer())));
    }

    private void whyNot(RoutingContext ctx) {
        RequestParameters parameters = RequestParameters.of(ctx);
        String rule = RequestParameters.path(ctx, "rule", "rule", 256);
        String node = parameters.text("node");
        String cluster = parameters.text("cluster");
        String at = parameters.text("at");
        Responses.send(
                ctx,
                at == null
                        ? queries.ask(Query.whyNot(rule, node, cluster)).compose(this::addNotesOnTotals)
                        : replays.whyNot(rule, node, cluster, at, parameters.zone("time_zone")));
    }

    /** One cluster has answered, so only a search of all can tell that a total has series elsewhere. The answer stands without it. */
    private Future<JsonObject> addNotesOnTotals(JsonObject answer) {
        if (!Boolean.TRUE.equals(answer.getBoolean("has_totals"))) {
            return Future.succeededFuture(answer);
        }
        return queries.ask(Query.ruleInputs())
                .map(found -> {
                    List<String> notes = found
                            .getJsonObject("by_rule")
                            .getJsonObject(answer.getJsonObject("rule").getString("name"), JsonObject.of())
                            .getJsonArray("inputs", JsonArray.of())
                            .stream()
                            .map(input -> ((JsonObject) input).getString("note"))
                            .filter(Objects::nonNull)
                            .toList();
                    return notes.isEmpty() ? answer : answer.put("notes", new JsonArray(notes));
                })
                .otherwise(answer);
    }

    private void readings(RoutingContext ctx) {
        Duration before = RequestParameters.of(ctx).duration("before", Replays.USUAL_LEAD);
        if (before.compareTo(MAX_LEAD) > 0) {
            throw HttpFault.invalid(
                    "before: " + Text.duration(before) + " is too long; allowed: at most " + Text.duration(MAX_LEAD));
        }
        List<String> also = RequestParameters.of(ctx).texts("also");
        if (also.size() > Replays.MAX_ALSO) {
            throw HttpFault.invalid("also: given " + also.size() + " times; allowed: at most " + Replays.MAX_ALSO);
        }
        String id = ctx.pathParam("id");
        Responses.send(
                ctx,
                reads.read(() -> AlertRoutes.stored(history, id)).compose(known -> replays.behind(id, also, before)));
    }

    private void excerpt(RoutingContext ctx) {
        RequestParameters parameters = RequestParameters.of(ctx);
        List<String> metrics = parameters.texts("metric");
        List<String> types = parameters.texts("type");
        Duration since = parameters.duration("since", Duration.ZERO);
        if (since.compareTo(Duration.ofDays(Replays.MAX_DAYS)) > 0) {
            throw HttpFault.invalid(
                    "since: " + Text.duration(since) + " is too long; allowed: at most " + Replays.MAX_DAYS + "d");
        }
        if (metrics.size() > ReadingSelection.MAX_METRICS) {
            throw HttpFault.invalid(
                    "metric: given " + metrics.size() + " times; allowed: at most " + ReadingSelection.MAX_METRICS);
        }
        for (String type : types) {
            if (!TelemetryJson.types().contains(type)) {
                throw HttpFault.invalid(
                        "type: found " + HttpFault.quoted(type) + DidYouMean.hintWithAll(type, TelemetryJson.types()));
            }
        }
        String cluster = RequestParameters.path(ctx, "cluster", "cluster", 256);
        Responses.send(
                ctx, replays.ofMetrics(cluster, new ReadingSelection(Set.copyOf(metrics), Set.copyOf(types)), since));
    }

    private void testRoutes(RoutingContext ctx) {
        RequestParameters parameters = RequestParameters.of(ctx);
        Responses.send(
                ctx,
                simulations.ask(Query.routeTest(
                        parameters.texts("label"), parameters.text("at"), parameters.zone("time_zone"))));
    }

    private void group(RoutingContext ctx) {
        String id = ctx.pathParam("id");
        AccountScope scope = Caller.of(ctx).scope();
        Responses.send(
                ctx,
                reads.read(() -> group(AlertRoutes.stored(history, id), scope).toBuffer()));
    }

    private JsonObject group(StoredAlert life, AccountScope scope) {
        return AlertGroup.read(history, life, null, scope, clock.instant()).json();
    }

    private void why(RoutingContext ctx) {
        String id = ctx.pathParam("id");
        AccountScope scope = Caller.of(ctx).scope();
        Future<JsonObject> stored = reads.read(() -> why(AlertRoutes.stored(history, id), scope));
        Responses.send(
                ctx,
                stored.compose(this::addSessionPart)
                        .compose(why -> figures.update(why, List.of(why.getJsonObject("alert"))))
                        .compose(figures::addFacts)
                        .map(JsonObject::toBuffer));
    }

    /** The stored explanation is complete without the session's part, so that one has a short timeout. */
    private Future<JsonObject> addSessionPart(JsonObject why) {
        String cluster = why.getJsonObject("alert").getString("cluster");
        String id = why.getString("alert_id");
        return Future.join(
                        sessions.ask(Query.suppressions(cluster, id)).map(why.getJsonArray("suppressed_by")::addAll),
                        sessions.ask(Query.routing(cluster, id)).map(routing -> why.put("routed_by", routing)))
                .map(why)
                .otherwise(why);
    }

    private JsonObject why(StoredAlert life, AccountScope scope) {
        JsonObject document = AlertJson.encode(life.alert());
        JsonObject summary = new JsonObject();
        SUMMARY_FIELDS.forEach(name -> summary.put(name, document.getValue(name)));
        JsonArray because = new JsonArray();
        life.because().forEach(reason -> because.add(reason(life.alert().ruleHash(), reason)));
        List<Notification> notifications = history.notifications(life.alert().id());
        JsonObject json = new JsonObject()
                .put("alert_id", life.alert().id())
                .put("alert", summary)
                .put("rule_hash", life.alert().ruleHash())
                .put("because", because)
                .put("group", group(life, scope))
                .put("suppressed_by", StoredSuppressions.of(life, notifications, clock.instant()));
        return addHistory(json, history, life, notifications);
    }

    /** Adds the alert's transitions and notifications. */
    static JsonObject addHistory(JsonObject json, History history, StoredAlert life, List<Notification> notifications) {
        JsonArray transitions = new JsonArray();
        history.transitions(life.alert().id()).forEach(transition -> transitions.add(HistoryJson.encode(transition)));
        JsonArray sent = new JsonArray();
        notifications.forEach(notification -> sent.add(HistoryJson.encode(notification)));
        return json.put("transitions", transitions).put("notifications", sent);
    }

    private JsonObject reason(String ruleHash, StoredFinding reason) {
        String hash = reason.ruleHash() == null ? ruleHash : reason.ruleHash();
        String text =
                history.rule(hash, reason.rule().name()).map(RuleInfo::text).orElse(null);
        JsonObject json = HistoryJson.encode(reason);
        return new JsonObject()
                .put("rule", json.remove("rule"))
                .put("text", text)
                .mergeIn(json)
                .put("rule_hash", hash);
    }
}
