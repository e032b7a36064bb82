package io.tocsin.api;

import io.tocsin.model.Ack;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.port.CommandReader;
import io.tocsin.monitor.port.Commands;
import io.tocsin.notify.Answer;
import io.tocsin.serve.Access;
import io.tocsin.serve.CommandKeys;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.RequestParameters;
import io.tocsin.serve.Responses;
import io.tocsin.silence.AccountScope;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Acknowledges, escalates and resolves alerts, withdraws acknowledgements, forgets nodes and stops recovery actions: has the owner of the cluster do it.
 */
final class CommandRoutes {

    private static final int MAX_NAME_LENGTH = 256;

    private final Commands commands;
    private final NoteRoutes notes;

    CommandRoutes(Commands commands, NoteRoutes notes) {
        this.commands = commands;
        this.notes = notes;
    }

    List<HttpRoute> routes() {
        return List.of(
                HttpRoute.post("/api/v1/alerts/:id/ack", Access.RESPONDER, this::ack)
                        .checksScope()
                        .audited("ack"),
                HttpRoute.post("/api/v1/alerts/:id/unack", Access.RESPONDER, this::unack)
                        .checksScope()
                        .audited(Answer.UNACK.wire()),
                HttpRoute.post("/api/v1/alerts/:id/escalate", Access.RESPONDER, this::escalate)
                        .checksScope()
                        .audited(Answer.NEXT_PERSON.wire()),
                HttpRoute.post("/api/v1/alerts/:id/resolve", Access.RESPONDER, this::resolve)
                        .checksScope()
                        .audited("resolve"),
                HttpRoute.post("/api/v1/clusters/:cluster/nodes/:node/forget", Access.RESPONDER, this::forget)
                        .checksScope()
                        .audited("forget"),
                HttpRoute.post("/api/v1/alerts/:id/hands-off", Access.RESPONDER, this::handsOff)
                        .checksScope()
                        .audited("hands_off"),
                HttpRoute.post("/api/v1/clusters/:cluster/nodes/:node/hands-off", Access.RESPONDER, this::handsOffNode)
                        .checksScope()
                        .audited("hands_off"));
    }

    private void ack(RoutingContext ctx) {
        BodyFields fields = BodyFields.of(
                ctx, CommandKeys.ACK, "{\"acknowledged_by\": \"ann\", \"message\": \"on it\", \"for\": \"2h\"}");
        Responses.send(ctx, acknowledgement(ctx, fields, commands, notes).apply(id(ctx)));
    }

    /** Checks the request to acknowledge, and returns what carries it out for the id of an alert. */
    static Function<String, Future<JsonObject>> acknowledgement(
            RoutingContext ctx, BodyFields fields, Commands commands, NoteRoutes notes) {
        String message = fields.optional("message", CommandReader.MAX_MESSAGE);
        String by = Caller.of(ctx).actorIn(fields, "acknowledged_by");
        String written = fields.optional("for", MAX_NAME_LENGTH);
        Duration lasts = Ack.FOREVER.equals(written) ? null : fields.duration("for");
        String team = fields.optional("for_team", MAX_NAME_LENGTH);
        return id -> {
            Command.Acknowledge ack =
                    new Command.Acknowledge(id, by, message == null ? "" : message, null, null, false, null);
            Command lasting = written == null ? ack : ack.lasting(lasts);
            Command command = team == null ? lasting : new Command.Limited(lasting, AccountScope.ALL, team);
            return commands.execute(Caller.of(ctx).limited(command))
                    .compose(reply -> notes.keepLateMessage(ctx, ack, reply));
        };
    }

    private void unack(RoutingContext ctx) {
        BodyFields fields = BodyFields.of(
                ctx, CommandKeys.UNACK, "{\"requested_by\": \"ann\", \"message\": \"pressed by mistake\"}");
        String message = fields.optional("message", CommandReader.MAX_MESSAGE);
        String givenBy = fields.optional("given_by", MAX_NAME_LENGTH);
        send(ctx, new Command.Withdraw(id(ctx), Caller.of(ctx).actorIn(fields, "requested_by"), message, givenBy));
    }

    private void escalate(RoutingContext ctx) {
        BodyFields fields = BodyFields.of(ctx, CommandKeys.ESCALATE, "{\"requested_by\": \"ann\", \"to\": \"oncall\"}");
        Caller caller = Caller.of(ctx);
        String by = caller.actorIn(fields, "requested_by");
        String to = fields.optional("to", MAX_NAME_LENGTH);
        if (to != null) {
            caller.auditDetails(id(ctx), "to " + to + (caller.detail() == null ? "" : "; " + caller.detail()));
        }
        send(ctx, new Command.NextPerson(id(ctx), by, to));
    }

    private void resolve(RoutingContext ctx) {
        BodyFields fields = BodyFields.of(ctx, CommandKeys.RESOLVE, "{\"resolved_by\": \"ann\"}");
        send(ctx, resolution(ctx, fields).apply(id(ctx)));
    }

    /** The checked command to resolve, by the id of an alert. */
    static Function<String, Command> resolution(RoutingContext ctx, BodyFields fields) {
        String by = Caller.of(ctx).actorIn(fields, "resolved_by");
        return id -> new Command.Resolve(id, by, null);
    }

    private void forget(RoutingContext ctx) {
        Node node = Node.of(ctx);
        BodyFields fields =
                BodyFields.of(ctx, CommandKeys.FORGET, "{\"forgotten_by\": \"ann\", \"message\": \"replaced\"}");
        String reason = fields.optional("message", CommandReader.MAX_MESSAGE);
        send(ctx, new Command.Forget(node.cluster, node.name, Caller.of(ctx).actorIn(fields, "forgotten_by"), reason));
    }

    private void handsOff(RoutingContext ctx) {
        String id = id(ctx);
        handsOff(ctx, (by, reason) -> new Command.HandsOff(id, by, reason));
    }

    private void handsOffNode(RoutingContext ctx) {
        Node node = Node.of(ctx);
        handsOff(ctx, (by, reason) -> new Command.HandsOffNode(node.cluster, node.name, by, reason));
    }

    private void handsOff(RoutingContext ctx, BiFunction<String, String, Command> command) {
        BodyFields fields =
                BodyFields.of(ctx, CommandKeys.HANDS_OFF, "{\"requested_by\": \"ann\", \"message\": \"repairing it\"}");
        String reason = fields.optional("message", CommandReader.MAX_MESSAGE);
        send(ctx, command.apply(Caller.of(ctx).actorIn(fields, "requested_by"), reason));
    }

    private record Node(String cluster, String name) {
        /** The node in the path, which is audited as {@code CLUSTER/NODE}. */
        static Node of(RoutingContext ctx) {
            String cluster = RequestParameters.path(ctx, "cluster", "cluster", MAX_NAME_LENGTH);
            String name = RequestParameters.path(ctx, "node", "node", MAX_NAME_LENGTH);
            Caller.of(ctx).auditDetails(cluster + "/" + name, null);
            return new Node(cluster, name);
        }
    }

    private void send(RoutingContext ctx, Command command) {
        Responses.send(ctx, commands.execute(Caller.of(ctx).limited(command)));
    }

    private static String id(RoutingContext ctx) {
        return RequestParameters.path(ctx, "id", "alert", 64);
    }
}
