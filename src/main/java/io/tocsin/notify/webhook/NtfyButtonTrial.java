package io.tocsin.notify.webhook;

import io.tocsin.notify.AckTokens;
import io.tocsin.notify.AnswerPaths;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Endpoint;
import io.tocsin.notify.NamedAlerts;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.WebhookClient;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.secret.Secret;
import io.tocsin.platform.secret.Tokens;
import io.tocsin.tracking.Notification;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tries the button of an ntfy receiver without a running member. Its token acknowledges nothing. Call it on an event loop. */
public final class NtfyButtonTrial implements AnswerPaths, AckTokens {
    /** What its messages on the second topic begin with, so that a member does not take them for garbage. */
    static final String PREFIX = "trial.";

    private final String token = PREFIX + Tokens.encode(Tokens.random(12));
    private final AckTopic topic;
    private final boolean allowHttp;

    /** @param topic the name of the second topic, which the settings need not have yet */
    public NtfyButtonTrial(WebhookSettings settings, Secret topic) {
        this.topic = AckTopic.of(settings, topic);
        this.allowHttp = settings.allowHttp();
    }

    /** Why the button would not work, such as {@code HTTP 403}; empty if the receiver may read the topic, and anybody may post to it. */
    public Future<Optional<String>> obstacle(ReceiverServices services) {
        AckTopic.Account account = topic.account();
        return request("GET", account.stream(List.of(topic.name()), "poll=1"), account.headers(), "", services)
                .compose(read -> read instanceof DeliveryResult.Delivered
                        ? request(
                                "POST",
                                Secret.of(topic.address(null)),
                                Map.of("Cache", "no", "Content-Type", "text/plain"),
                                PREFIX,
                                services)
                        : Future.succeededFuture(read))
                .map(result ->
                        result instanceof DeliveryResult.Delivered ? Optional.empty() : Optional.of(result.text()));
    }

    private Future<DeliveryResult> request(
            String method, Secret url, Map<String, String> headers, String body, ReceiverServices services) {
        WebhookClient client =
                new WebhookClient(services.connector(), Endpoint.secret("ack_topic", url, allowHttp), services.now());
        return client.send(
                        method,
                        headers,
                        () -> Buffer.buffer(body),
                        answer -> answer.status() == 200
                                ? answer.result()
                                : new DeliveryResult.GiveUp("HTTP " + answer.status()))
                .andThen(any -> client.close());
    }

    /** Whether the button of a message that was sent with these paths is pressed within a time, or was before. */
    public Future<Boolean> pressed(ReceiverServices services, Duration within) {
        Promise<Boolean> pressed = Promise.promise();
        TimerClock clock = TimerClock.of(services.connector().vertx(), services.now());
        NtfySubscription subscription = new NtfySubscription(
                topic.account(),
                List.of(topic.name()),
                services.connector(),
                clock,
                () -> Duration.ZERO,
                (text, at) -> {
                    if (isSigned(text)) {
                        pressed.tryComplete(true);
                    }
                });
        subscription.open();
        clock.after(within, () -> pressed.tryComplete(false));
        return pressed.future().andThen(any -> subscription.close());
    }

    @Override
    public Optional<String> path(Notification notification) {
        return Optional.empty();
    }

    @Override
    public Optional<AckTokens> ackTokens() {
        return Optional.of(this);
    }

    @Override
    public String sign(NamedAlerts message, long revision) {
        return token;
    }

    @Override
    public boolean isSigned(String text) {
        return token.equals(text);
    }
}
