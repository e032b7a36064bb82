package io.tocsin.monitor.owner;

import static io.tocsin.monitor.port.CommandReader.MAX_MESSAGE;
import static io.tocsin.monitor.port.CommandReader.MAX_NAME;

import io.tocsin.bus.Address;
import io.tocsin.model.Ack;
import io.tocsin.model.Head;
import io.tocsin.monitor.port.Command;
import io.tocsin.platform.call.RequestFields;
import io.tocsin.serve.BusCommand;
import io.tocsin.serve.CommandKeys;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Function;

/** Reads what applications on the bus do to alerts. Each command has the keys of its HTTP call, and those of that call's path. */
final class BusCommands {
    private static final String ALERT = "alert_id";
    private static final String BY = "requested_by";
    private static final CommandKeys ACK = CommandKeys.ACK.with("auto_ack", "extend", ALERT);

    private final Vertx vertx;
    private final CommandRouter router;

    BusCommands(Vertx vertx, CommandRouter router) {
        this.vertx = vertx;
        this.router = router;
    }

    /** Listens; each result completes when other processes can reach its address. */
    List<Future<Void>> serve() {
        return List.of(
                new BusCommand(Address.COMMAND_ACK, "ack", "acknowledged_by", ACK::check)
                        .serve(vertx, this::acknowledge),
                serve(Address.COMMAND_UNACK, "unack", BY, CommandKeys.UNACK.with(ALERT), BusCommands::unack),
                serve(
                        Address.COMMAND_ESCALATE,
                        "next_person",
                        BY,
                        CommandKeys.ESCALATE.with(ALERT),
                        body -> new Command.NextPerson(name(body, ALERT), name(body, BY), optional(body, "to")).json()),
                serve(
                        Address.COMMAND_RESOLVE,
                        "resolve",
                        "resolved_by",
                        CommandKeys.RESOLVE.with(ALERT),
                        body -> body.copy().put("what", "resolve")),
                serve(
                        Address.COMMAND_HANDS_OFF,
                        "hands_off",
                        BY,
                        CommandKeys.HANDS_OFF.with(ALERT, "node", "cluster"),
                        BusCommands::handsOff),
                serve(
                        Address.COMMAND_FORGET,
                        "forget",
                        "forgotten_by",
                        CommandKeys.FORGET.with("node", "cluster"),
                        BusCommands::forget),
                serve(
                        Address.COMMAND_PAGE,
                        "page",
                        BY,
                        CommandKeys.PAGE,
                        body -> Command.Page.of(name(body, "to"), pageText(body), name(body, BY))
                                .json()));
    }

    /** @param read gives {@link Command#json}, which the router checks */
    private Future<Void> serve(
            String address, String action, String actor, CommandKeys keys, Function<JsonObject, JsonObject> read) {
        return new BusCommand(address, action, actor, keys::check)
                .serve(vertx, body -> router.checkAndRoute(read.apply(body)));
    }

    /** The message of a second sender becomes a note. If that is not saved, the reply has a warning, as the acknowledgement stands. */
    private Future<JsonObject> acknowledge(JsonObject body) {
        return router.checkAndRoute(ack(body)).compose(alert -> {
            String by = name(body, "acknowledged_by");
            String message = message(body, CommandKeys.ACK);
            if (message == null || message.isBlank() || by.equals(alert.getString("acknowledged_by"))) {
                return Future.succeededFuture(alert);
            }
            JsonObject late = JsonObject.of("acknowledged_by", by, "message", message, "alert", alert);
            return vertx.eventBus()
                    .request(Address.LATE_MESSAGE, late, Address.LOCAL)
                    .map(alert)
                    .otherwise(failure -> CommandKeys.warned(
                            alert, List.of("your message was not saved as a note: " + failure.getMessage())));
        });
    }

    /** Unlike over HTTP, {@code for} alone leaves a standing acknowledgement as it is: a program that repeats itself must not prolong it. */
    private static JsonObject ack(JsonObject body) {
        JsonObject command = CommandKeys.ACK
                .withOlderNames(body)
                .put("what", "ack")
                .put("ack_message", message(body, CommandKeys.ACK));
        boolean forever = Ack.FOREVER.equals(command.getValue("ack_for"));
        if (forever) {
            command.remove("ack_for");
        }
        boolean extend = Boolean.TRUE.equals(body.getValue("extend")) && command.getValue("ack_for") != null;
        return command.put("sets_duration", forever || extend);
    }

    private static JsonObject unack(JsonObject body) {
        return new Command.Withdraw(
                        name(body, ALERT), name(body, BY), message(body, CommandKeys.UNACK), optional(body, "given_by"))
                .json();
    }

    private static JsonObject handsOff(JsonObject body) {
        String reason = message(body, CommandKeys.HANDS_OFF);
        if (body.getValue("node") == null) {
            return new Command.HandsOff(name(body, ALERT), name(body, BY), reason).json();
        }
        if (body.getValue(ALERT) != null) {
            throw new IllegalArgumentException("set either alert_id or node, not both");
        }
        return new Command.HandsOffNode(cluster(body), name(body, "node"), name(body, BY), reason).json();
    }

    private static JsonObject forget(JsonObject body) {
        return new Command.Forget(
                        cluster(body),
                        name(body, "node"),
                        name(body, "forgotten_by"),
                        message(body, CommandKeys.FORGET))
                .json();
    }

    private static String pageText(JsonObject body) {
        return body.getValue("message") instanceof String text ? text : "";
    }

    private static String cluster(JsonObject body) {
        return body.getValue("cluster") == null ? Head.DEFAULT_CLUSTER : name(body, "cluster");
    }

    private static String name(JsonObject body, String key) {
        return RequestFields.text(body, key, MAX_NAME, true);
    }

    /** Null if it is missing. */
    private static String optional(JsonObject body, String key) {
        return body.getValue(key) == null ? null : name(body, key);
    }

    /** Null if it is missing. */
    private static String message(JsonObject body, CommandKeys keys) {
        String key = keys.written(body, "message");
        return body.getValue(key) == null ? null : RequestFields.text(body, key, MAX_MESSAGE, false);
    }
}
