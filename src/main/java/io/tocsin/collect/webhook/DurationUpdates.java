package io.tocsin.collect.webhook;

import io.tocsin.sources.WebhookMessage;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Tells the owner of the alerts the {@code ends_after} of each webhook, after a start and whenever it has changed, so that it also applies
 * to the alerts that are open. One message is under way at a time, so a former value never overtakes the present one. Thread-safe.
 */
final class DurationUpdates {
    /** How often {@link #send} is to be called, as it also repeats what has failed. */
    static final Duration EVERY = Duration.ofSeconds(5);

    private final Supplier<Collection<IncomingWebhook>> webhooks;
    private final Function<WebhookMessage, Future<?>> owner;

    /** What the owner is known to have stored, by the name of the webhook. */
    private final Map<String, WebhookMessage> stored = new HashMap<>();

    private boolean sending;

    DurationUpdates(Supplier<Collection<IncomingWebhook>> webhooks, Function<WebhookMessage, Future<?>> owner) {
        this.webhooks = webhooks;
        this.owner = owner;
    }

    /** Sends what the owner lacks, up to the first failure. */
    synchronized void send() {
        if (!sending) {
            webhooks.get().stream()
                    .map(webhook -> WebhookMessage.duration(webhook.name(), webhook.endsAfter()))
                    .filter(message -> !message.equals(stored.get(message.webhook())))
                    .findFirst()
                    .ifPresent(this::begin);
        }
    }

    private void begin(WebhookMessage message) {
        sending = true;
        // a message that fails may have been carried out all the same
        stored.remove(message.webhook());
        owner.apply(message).onComplete(done -> finish(message, done.succeeded()));
    }

    private synchronized void finish(WebhookMessage message, boolean isStored) {
        sending = false;
        if (isStored) {
            stored.put(message.webhook(), message);
            send();
        }
    }
}
