package io.tocsin.client;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * What an application wants to be told, as {@link TocsinClient.Builder} describes it.
 *
 * @param onAlert null if it follows no alerts
 * @param receivers the handlers of notifications, by address
 */
record Handlers(
        Consumer<JsonObject> onAlert,
        List<Subscription> subscriptions,
        Map<String, Function<JsonObject, Future<?>>> receivers,
        Runnable onJoin,
        Consumer<String> onLoss) {
    /** A handler for the bodies that are published at an address. */
    record Subscription(String address, Consumer<Object> handler) {}

    /** A handler for the requests at an address; its result is the reply. */
    record Service(String address, Function<Object, CompletableFuture<?>> handler) {}
}
