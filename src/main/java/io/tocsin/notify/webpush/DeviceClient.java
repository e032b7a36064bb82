package io.tocsin.notify.webpush;

import io.tocsin.model.Text;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Endpoint;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.WebhookClient;
import io.tocsin.notify.WebhookClient.Answer;
import io.tocsin.notify.webpush.PushDevices.Subscription;
import io.tocsin.platform.secret.Tokens;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Posts messages for one device to its push service (RFC 8030), and keeps the pause that the service asks for. Confined to one
 * event loop.
 */
final class DeviceClient {
    /** The result of a message to a subscription that has ended for good. */
    static final DeliveryResult EXPIRED = new DeliveryResult.Skip("the subscription has expired");

    /** The result of a message that is refused for its size, which says nothing about the device. */
    static final DeliveryResult TOO_LARGE = new DeliveryResult.GiveUp("HTTP 413: the message is too large");

    /** How long a service keeps a message for a device that is off line. */
    private static final Duration TTL = Duration.ofHours(24);

    private static final Duration DEFAULT_PAUSE = Duration.ofSeconds(30);

    private final DeviceStore store;
    private final Device device;
    private final ReceiverServices services;
    private final String contact;
    private final WebhookClient client;
    private Instant pauseBegan = Instant.MIN;
    private Instant pausedUntil = Instant.MIN;

    /** @param contact of the sender; null for the address at which the device reaches the page */
    DeviceClient(DeviceStore store, Device device, String contact, ReceiverServices services) {
        this.store = store;
        this.device = device;
        this.services = services;
        String page = device.subscription().page();
        this.contact = contact == null && page != null && page.startsWith("https://") ? page : contact;
        // a repeated message replaces its notification
        client = WebhookClient.ofRepeatable(
                services.connector(),
                Endpoint.secret("endpoint", device.subscription().endpoint()),
                services.now(),
                services.fence());
    }

    /** Sends once, and again without the text if that is too large. */
    Future<DeliveryResult> send(PushMessage message, VapidKey key) {
        Instant now = services.now().get();
        if (now.isBefore(pausedUntil) && !now.isBefore(pauseBegan)) {
            Duration left = Duration.between(now, pausedUntil);
            return Future.succeededFuture(new DeliveryResult.Retry(
                    "the push service has asked to wait for another " + Text.duration(left), Optional.of(left)));
        }
        return post(message, key, now)
                .compose(result ->
                        result == TOO_LARGE ? post(message.shortened(), key, now) : Future.succeededFuture(result));
    }

    private record Request(Map<String, String> headers, Buffer body) {}

    private Future<DeliveryResult> post(PushMessage message, VapidKey key, Instant now) {
        return store.blocking(() -> request(message, key, now))
                .compose(request -> client.send("POST", request.headers, request::body, this::classify));
    }

    /** Without the header {@code Topic}: Google's service keeps four topics for a device that is off line, and drops others. */
    private Request request(PushMessage message, VapidKey key, Instant now) {
        Subscription to = device.subscription();
        byte[] body = MessageEncryption.encrypt(
                message.bytes(),
                P256.publicKey(Tokens.decode(to.p256dh().reveal())),
                Tokens.decode(to.auth().reveal()));
        return new Request(
                Map.of(
                        "Authorization",
                        key.authorization(device.service(), contact, now),
                        "Content-Type",
                        "application/octet-stream",
                        "Content-Encoding",
                        "aes128gcm",
                        "TTL",
                        Long.toString(TTL.toSeconds()),
                        "Urgency",
                        message.show().rings() ? "high" : "normal"),
                Buffer.buffer(body));
    }

    private DeliveryResult classify(Answer answer) {
        return switch (answer.status()) {
            case 404, 410 -> EXPIRED;
            case 413 -> TOO_LARGE;
            // Microsoft's service throttles with 406
            case 406, 429 -> pause(answer, answer.retryAfter().orElse(DEFAULT_PAUSE));
            case 401, 403 ->
                new DeliveryResult.GiveUp(answer.text() + "; check push.contact and the clock of this host");
            case 301, 302, 303, 307, 308 -> new DeliveryResult.GiveUp(answer.text() + "; redirects are not followed");
            default ->
                answer.result() instanceof DeliveryResult.Retry
                                && answer.retryAfter().isPresent()
                        ? pause(answer, answer.retryAfter().get())
                        : answer.result();
        };
    }

    private DeliveryResult pause(Answer answer, Duration pause) {
        pauseBegan = services.now().get();
        pausedUntil = pauseBegan.plus(pause);
        return new DeliveryResult.Retry(answer.text(), Optional.of(pause));
    }

    Future<Void> tryConnection() {
        return client.tryConnection();
    }

    Future<Void> close() {
        return client.close();
    }
}
