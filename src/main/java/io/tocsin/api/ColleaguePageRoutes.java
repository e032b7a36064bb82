package io.tocsin.api;

import io.tocsin.evaluate.routes.RowRouting;
import io.tocsin.model.Alert;
import io.tocsin.model.PageAlert;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.port.CommandReader;
import io.tocsin.monitor.port.Commands;
import io.tocsin.serve.Access;
import io.tocsin.serve.CommandKeys;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.RequestParameters;
import io.tocsin.serve.Responses;
import io.tocsin.store.History;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.StoredAlert;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Pages a rota or a person for a colleague, and says what has become of such a page. */
final class ColleaguePageRoutes {
    private static final String EXAMPLE =
            "{\"to\": \"oncall\", \"message\": \"Customers cannot pay\", \"requested_by\": \"sam\"}";
    private static final int MAX_ID_LENGTH = 64;

    private final Commands commands;
    private final BlockingReads reads;
    private final History history;

    ColleaguePageRoutes(Commands commands, BlockingReads reads, History history) {
        this.commands = commands;
        this.reads = reads;
        this.history = history;
    }

    List<HttpRoute> routes() {
        return List.of(
                HttpRoute.post("/api/v1/pages", Access.RESPONDER, this::page)
                        .touchesNoTeam()
                        .audited("page"),
                HttpRoute.get("/api/v1/pages/:id", Access.VIEWER, this::show));
    }

    private void page(RoutingContext ctx) {
        BodyFields fields = BodyFields.of(ctx, CommandKeys.PAGE, EXAMPLE);
        Caller caller = Caller.of(ctx);
        String by = caller.actorIn(fields, "requested_by");
        String to = fields.required("to", CommandReader.MAX_NAME).strip();
        caller.auditDetails(to, caller.detail());
        String message = fields.lines("message", PageAlert.LONGEST_TEXT);
        Responses.send(ctx, commands.execute(Command.Page.of(to, message, by)).map(paged -> {
            caller.auditDetails(
                    paged.getString("alert_id"), "to " + to + (caller.detail() == null ? "" : "; " + caller.detail()));
            return paged;
        }));
    }

    private void show(RoutingContext ctx) {
        String id = RequestParameters.path(ctx, "id", "alert", MAX_ID_LENGTH);
        Responses.send(
                ctx, reads.read(() -> progress(AlertRoutes.stored(history, id)).toBuffer()));
    }

    private JsonObject progress(StoredAlert life) {
        Alert page = life.alert();
        if (!PageAlert.is(page)) {
            throw HttpFault.notFound("alert " + page.id() + " is not the page of a colleague");
        }
        Map<String, List<Notification>> byReceiver = history.notifications(page.id()).stream()
                .filter(one -> one.change() != ChangeKind.ACKNOWLEDGED
                        && one.change() != ChangeKind.RESOLVED
                        && one.state() != NotificationState.SKIPPED
                        && !one.receiver().equals(RowRouting.LOG))
                .collect(Collectors.groupingBy(Notification::receiver, LinkedHashMap::new, Collectors.toList()));
        return new JsonObject()
                .put("alert_id", page.id())
                .put("to", PageAlert.target(page))
                .put("message", PageAlert.text(page))
                .put("requested_by", PageAlert.author(page))
                .put("state", page.state().wire())
                .put("acknowledged_by", page.ack() == null ? null : page.ack().by())
                .put(
                        "silenced_by",
                        page.suppression() == null ? null : page.suppression().by())
                .put(
                        "resolved_by",
                        page.resolution() == null ? null : page.resolution().by())
                .put(
                        "deliveries",
                        new JsonArray(byReceiver.values().stream()
                                .map(ColleaguePageRoutes::delivery)
                                .toList()));
    }

    /** A receiver has got the page if it has accepted any of its notifications. */
    private static JsonObject delivery(List<Notification> ofReceiver) {
        boolean sent =
                ofReceiver.stream().anyMatch(one -> one.state() == NotificationState.SENT || one.partlyDelivered());
        Notification first = ofReceiver.get(0);
        List<Notification.Attempt> attempts = first.attempts();
        boolean failing = !sent && (!attempts.isEmpty() || first.state() == NotificationState.FAILED);
        String error = attempts.isEmpty()
                ? first.stateDetail()
                : attempts.get(attempts.size() - 1).detail();
        return new JsonObject()
                .put("receiver", first.receiver())
                .put("state", sent ? "sent" : failing ? "failing" : "waiting")
                .put("error", failing ? error : null)
                .put("next_attempt_at", sent ? null : nextAttempt(ofReceiver));
    }

    /** Null if all are given up. Those of one receiver are sent in their order. */
    private static String nextAttempt(List<Notification> ofReceiver) {
        return ofReceiver.stream()
                .filter(one -> one.state() == NotificationState.PENDING)
                .findFirst()
                .map(one -> Objects.requireNonNullElse(one.nextAttemptAt(), one.createdAt())
                        .toString())
                .orElse(null);
    }
}
