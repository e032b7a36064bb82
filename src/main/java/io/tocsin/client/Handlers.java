package io.tocsin.client;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Consumer;

/**
 * What an application wants to be told, as {@link TocsinClient.Builder} describes it.
 *
 * @param onAlert null if it follows no alerts
 */
record Handlers(
        Consumer<JsonObject> onAlert, List<Subscription> subscriptions, Runnable onJoin, Consumer<String> onLoss) {
    /** A handler for the bodies that are published at an address. */
    record Subscription(String address, Consumer<Object> handler) {}
}
