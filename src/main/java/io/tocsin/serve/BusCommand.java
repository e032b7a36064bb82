package io.tocsin.serve;

import io.tocsin.bus.Address;
import io.tocsin.bus.Failure;
import io.tocsin.model.Text;
import io.tocsin.platform.call.Refusals;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Function;

/**
 * A command of applications on the event bus, with the check of keys and the audit entry that it has over HTTP. The entry names the
 * bus, as the sender is not authenticated.
 *
 * @param action its word in the audit log
 * @param actor the key that names the sender
 * @param keys a check of {@link CommandKeys}
 */
public record BusCommand(String address, String action, String actor, Function<JsonObject, List<String>> keys) {
    /** The keys that can name what a command is about. */
    private static final List<String> TARGETS = List.of("alert_id", "silence_id", "note_id", "node", "id");

    private static final int LONGEST_NAME = 256;

    /**
     * Listens on the caller's context, and completes when other processes can reach the address.
     *
     * @param carryOut gives the reply; an {@link IllegalArgumentException} or {@link HttpFault} is a refusal for the sender
     */
    public Future<Void> serve(Vertx vertx, Function<JsonObject, Future<JsonObject>> carryOut) {
        return vertx.eventBus()
                .consumer(address, message -> {
                    Future<JsonObject> reply = Future.succeededFuture(message.body())
                            .compose(body -> checked(body, carryOut))
                            .recover(BusCommand::refusal);
                    Refusals.reply(message, reply);
                    reply.onComplete(done ->
                            vertx.eventBus().publish(Address.AUDIT, audit(message.body(), reply), Address.LOCAL));
                })
                .completion();
    }

    private Future<JsonObject> checked(Object request, Function<JsonObject, Future<JsonObject>> carryOut) {
        if (!(request instanceof JsonObject body)) {
            throw new IllegalArgumentException("expected a JSON object");
        }
        List<String> warnings = keys.apply(body);
        return carryOut.apply(body).map(reply -> CommandKeys.warned(reply, warnings));
    }

    private static Future<JsonObject> refusal(Throwable failure) {
        return switch (failure) {
            case IllegalArgumentException invalid -> Refusals.failed(Failure.INVALID, Text.clean(invalid.getMessage()));
            case HttpFault fault -> Refusals.failed(fault.status(), fault.getMessage());
            default -> Future.failedFuture(failure);
        };
    }

    private JsonObject audit(Object request, Future<JsonObject> reply) {
        JsonObject body = request instanceof JsonObject json ? json : new JsonObject();
        String target = first(body, TARGETS);
        return new JsonObject()
                .put("client", "bus")
                .put("action", action)
                .put("actor", first(body, List.of(actor)))
                .put("target", target == null && reply.succeeded() ? first(reply.result(), TARGETS) : target)
                .put("outcome", reply.succeeded() ? "ok" : "refused")
                .put("detail", reply.succeeded() ? null : reply.cause().getMessage());
    }

    private static String first(JsonObject json, List<String> keys) {
        return keys.stream()
                .map(json::getValue)
                .filter(String.class::isInstance)
                .map(text -> Text.cut((String) text, LONGEST_NAME))
                .findFirst()
                .orElse(null);
    }
}
