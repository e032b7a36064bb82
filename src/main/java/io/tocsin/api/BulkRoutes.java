package io.tocsin.api;

import io.tocsin.api.access.AuditEvent;
import io.tocsin.api.access.AuditWriter;
import io.tocsin.api.answer.ShownSeverity;
import io.tocsin.bus.Failure;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.Text;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.port.Commands;
import io.tocsin.monitor.port.SilenceRequests;
import io.tocsin.platform.call.Port;
import io.tocsin.serve.Access;
import io.tocsin.serve.CommandKeys;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.Responses;
import io.tocsin.silence.AccountScope;
import io.tocsin.store.History;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Acknowledges, resolves and silences the alerts of a list of ids, and no others. Each id has its own result: one that is
 * unknown or refused keeps none of the others from being done.
 */
final class BulkRoutes {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int MAX_ID_LENGTH = 64;

    private final Commands commands;
    private final SilenceRequests silences;
    private final BlockingReads reads;
    private final History history;
    private final NoteRoutes notes;
    private final AuditWriter auditor;

    BulkRoutes(
            Port<Commands> commands,
            Port<SilenceRequests> silences,
            BlockingReads reads,
            History history,
            NoteRoutes notes,
            AuditWriter auditor) {
        this.commands = commands.caller(TIMEOUT);
        this.silences = silences.caller(TIMEOUT);
        this.reads = reads;
        this.history = history;
        this.notes = notes;
        this.auditor = auditor;
    }

    List<HttpRoute> routes() {
        return List.of(
                HttpRoute.post("/api/v1/bulk/ack", Access.RESPONDER, this::ack)
                        .checksScope()
                        .audited("ack"),
                HttpRoute.post("/api/v1/bulk/resolve", Access.RESPONDER, this::resolve)
                        .checksScope()
                        .audited("resolve"),
                HttpRoute.post("/api/v1/bulk/silence", Access.RESPONDER, this::silence)
                        .checksScope()
                        .audited("silence"));
    }

    /**
     * What became of one alert.
     *
     * @param fault null if the command was carried out
     * @param forAllTeams the teams that it was acknowledged for as the person could not be placed; null otherwise
     * @param covers the other alerts that were acknowledged with it; null for none
     */
    private record Result(String id, HttpFault fault, JsonArray forAllTeams, JsonArray covers) {
        Result(String id, HttpFault fault) {
            this(id, fault, null, null);
        }

        boolean done() {
            return fault == null;
        }

        JsonObject encode() {
            JsonObject json = new JsonObject().put("alert_id", id).put("status", done() ? 200 : fault.status());
            if (forAllTeams != null) {
                json.put("for_all_teams", forAllTeams);
            }
            if (covers != null) {
                json.put("covers", covers);
            }
            return done() ? json : json.put("error", fault.getMessage());
        }
    }

    private void ack(RoutingContext ctx) {
        BodyFields fields = fields(ctx, CommandKeys.ACK, "\"acknowledged_by\": \"ann\", \"message\": \"on it\"");
        sendForEach(ctx, ids(ctx, fields), "ack", CommandRoutes.acknowledgement(ctx, fields, commands, notes));
    }

    private void resolve(RoutingContext ctx) {
        BodyFields fields = fields(ctx, CommandKeys.RESOLVE, "\"resolved_by\": \"ann\"");
        List<String> ids = ids(ctx, fields);
        Function<String, Command> resolution = CommandRoutes.resolution(ctx, fields);
        sendForEach(ctx, ids, "resolve", id -> commands.execute(Caller.of(ctx).limited(resolution.apply(id))));
    }

    /** Sends all commands at once, so that the store commits them in few groups. */
    private void sendForEach(
            RoutingContext ctx, List<String> ids, String action, Function<String, Future<JsonObject>> command) {
        List<Future<Result>> results = ids.stream()
                .map(id -> command.apply(id)
                        .map(alert ->
                                new Result(id, null, alert.getJsonArray("for_all_teams"), alert.getJsonArray("covers")))
                        .otherwise(failure -> new Result(id, Responses.fault(ctx, failure)))
                        .onSuccess(result -> audit(ctx, action, result)))
                .toList();
        respond(ctx, Future.all(results).map(all -> answer(all.list())));
    }

    /** The audit log has an entry for each alert, as after a command for it alone, and one for the request. */
    private void audit(RoutingContext ctx, String action, Result result) {
        AuditEvent.Outcome outcome = result.done() ? AuditEvent.Outcome.OK : outcomeOfFault(result.fault.status());
        auditor.write(Caller.of(ctx)
                .auditEvent(action, result.id, outcome, result.done() ? null : result.fault.getMessage()));
    }

    private static AuditEvent.Outcome outcomeOfFault(int status) {
        return status >= 500 ? AuditEvent.Outcome.FAILED : AuditEvent.Outcome.REFUSED;
    }

    private void silence(RoutingContext ctx) {
        BodyFields fields = fields(ctx, CommandKeys.SILENCE, "\"for\": \"2h\", \"created_by\": \"ann\"");
        List<String> ids = ids(ctx, fields);
        JsonObject request = fields.unchecked().put("created_by", Caller.of(ctx).actorIn(fields, "created_by"));
        AccountScope scope = Caller.of(ctx).scope();

        respond(ctx, reads.read(() -> stored(ids)).compose(alerts -> silenceOpen(ctx, request, ids, alerts, scope)));
    }

    private Map<String, Alert> stored(List<String> ids) {
        Map<String, Alert> alerts = new HashMap<>();
        ids.forEach(id -> history.life(id).ifPresent(life -> alerts.put(id, life.alert())));
        return alerts;
    }

    /** @param alert null if it is not stored */
    private static Result checkOpen(String id, Alert alert, AccountScope scope) {
        if (alert == null) {
            return new Result(id, HttpFault.notFound("there is no alert " + id));
        }
        if (!scope.allowsWhole(alert)) {
            return new Result(id, Caller.forbidden(scope.refusal(alert)));
        }
        String reason =
                alert.resolution() == null ? "" : ": " + alert.resolution().because();
        return new Result(
                id,
                alert.open()
                        ? null
                        : new HttpFault(Failure.CONFLICT, Text.clean("alert " + id + " is resolved" + reason)));
    }

    /** Creates a silence for each severity of the alerts that are open, so that each of them is notified if it gets worse. */
    private Future<JsonObject> silenceOpen(
            RoutingContext ctx, JsonObject request, List<String> ids, Map<String, Alert> alerts, AccountScope scope) {
        Map<String, Result> results = new LinkedHashMap<>();
        ids.forEach(id -> results.put(id, checkOpen(id, alerts.get(id), scope)));
        Map<Optional<LabelMatcher>, List<String>> bySeverity = ids.stream()
                .filter(id -> results.get(id).done())
                .collect(Collectors.groupingBy(
                        id -> ShownSeverity.matcher(alerts.get(id)), LinkedHashMap::new, Collectors.toList()));
        JsonArray created = new JsonArray();
        Future<Void> added = Future.succeededFuture();
        for (Map.Entry<Optional<LabelMatcher>, List<String>> alike : bySeverity.entrySet()) {
            JsonArray matchers =
                    new JsonArray().add(LabelMatcher.ofAlerts(alike.getValue()).toString());
            alike.getKey().ifPresent(severity -> matchers.add(severity.toString()));
            added = added.compose(before -> silences.add(request.copy().put("matchers", matchers), scope)
                    .transform(done -> {
                        if (done.succeeded()) {
                            created.add(done.result());
                        } else if (created.isEmpty()) {
                            return Future.failedFuture(done.cause());
                        } else {
                            // the earlier silences are in force, so the client has to learn of them
                            HttpFault fault = Responses.fault(ctx, done.cause());
                            alike.getValue().forEach(id -> results.put(id, new Result(id, fault)));
                        }
                        return Future.succeededFuture();
                    }));
        }
        return added.map(all -> {
            JsonObject answer = answer(List.copyOf(results.values()));
            return created.isEmpty()
                    ? answer
                    : answer.put("silence", created.getValue(0)).put("silences", created);
        });
    }

    private static BodyFields fields(RoutingContext ctx, CommandKeys keys, String example) {
        return BodyFields.of(ctx, keys.with("alert_ids"), "{\"alert_ids\": [\"0123456789ab-1\"], " + example + "}");
    }

    /** The ids of a request, each once. */
    private static List<String> ids(RoutingContext ctx, BodyFields fields) {
        List<String> ids = fields.texts("alert_ids", LabelMatcher.MAX_ALERTS, MAX_ID_LENGTH).stream()
                .distinct()
                .toList();
        Caller caller = Caller.of(ctx);
        caller.auditDetails(Text.counted(ids.size(), "alert"), caller.detail());
        return ids;
    }

    /** The audit entry of the request says for how many of its alerts it was carried out, and why not for the first other one. */
    private static void respond(RoutingContext ctx, Future<JsonObject> answer) {
        Caller caller = Caller.of(ctx);
        String before = caller.detail() == null ? "" : caller.detail() + ", ";
        Responses.send(ctx, answer.map(json -> {
            long done = json.getLong("done");
            JsonObject leftOut = json.getJsonArray("results").stream()
                    .map(JsonObject.class::cast)
                    .filter(result -> result.containsKey("error"))
                    .findFirst()
                    .orElse(null);
            String why = leftOut == null ? "" : "; " + leftOut.getString("error");
            caller.auditDetails(caller.target(), before + done + " done" + why);
            if (done == 0 && leftOut != null) {
                caller.auditOutcome(outcomeOfFault(leftOut.getInteger("status")));
            }
            return json;
        }));
    }

    private static JsonObject answer(List<Result> results) {
        return new JsonObject()
                .put("done", results.stream().filter(Result::done).count())
                .put(
                        "results",
                        new JsonArray(results.stream().map(Result::encode).toList()));
    }
}
