package io.tocsin.notify.webhook;

import io.tocsin.model.AlertState;
import io.tocsin.model.Incident;
import io.tocsin.model.Severity;
import io.tocsin.model.Sha256;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Endpoint;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.TestPage;
import io.tocsin.notify.WebhookClient;
import io.tocsin.notify.WebhookClient.Answer;
import io.tocsin.notify.webhook.MessageWriter.Message;
import io.tocsin.platform.secret.Secret;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Has Pushover repeat the message about a critical alert, and cancels that before the next message about the alert
 * (https://pushover.net/api/receipts). The tag for that follows from the receiver and the alert, so any member can cancel, also after a
 * restart or a lost response. A message about several alerts repeats for the most important one that is firing.
 */
final class EmergencyPriority {
    /** In the progress of a message, before the id of the alert for which it repeats: until when. Stored in databases. */
    private static final String REPEATS = "repeats ";

    /** Of more alerts in one message, only those are cancelled whose progress says that they repeat. */
    private static final int CANCELLED_UNCHECKED = 10;

    /** Nothing cancels a test page, and one that is sent in the evening must not ring into the night. */
    private static final int TEST_PAGE_SECONDS = 180;

    private final WebhookSettings settings;
    private final Preset.Emergency repetition;
    private final ReceiverServices services;
    private final Function<Answer, DeliveryResult> classify;

    /** @param classify what follows from an answer of Pushover */
    EmergencyPriority(
            WebhookSettings settings,
            Preset.Emergency repetition,
            ReceiverServices services,
            Function<Answer, DeliveryResult> classify) {
        this.settings = settings;
        this.repetition = repetition;
        this.services = services;
        this.classify = classify;
    }

    /**
     * Cancels what repeats for these alerts, then sends their message. If cancelling may succeed later, the message waits for that,
     * unless it is to wake somebody.
     *
     * @param all the most important first
     * @param send sends the message, which it first passes through the operator
     */
    Future<DeliveryResult> deliver(
            List<Notification> all, Function<UnaryOperator<Message>, Future<DeliveryResult>> send) {
        Notification urgent = all.stream()
                .filter(one -> callsForAction(one) && one.alert().severity() == Severity.CRITICAL)
                .findFirst()
                .orElse(null);
        return repeating(all).compose(this::cancel).compose(failure -> {
            if (failure instanceof DeliveryResult.Unsent || failure instanceof DeliveryResult.Retry && urgent == null) {
                return Future.succeededFuture(failure);
            }
            return send.apply(message -> withPriority(message, all, urgent))
                    .map(result -> result instanceof DeliveryResult.Delivered delivered
                            ? new DeliveryResult.Delivered(
                                    delivered.detail()
                                            + (failure == null
                                                    ? ""
                                                    : "; an earlier message may still repeat: " + failure.text()),
                                    progress(urgent))
                            : result);
        });
    }

    private static boolean callsForAction(Notification one) {
        return one.alert().state() == AlertState.FIRING
                && !one.isQuiet()
                && one.change() != ChangeKind.ACKNOWLEDGED
                && one.change() != ChangeKind.RESOLVED;
    }

    private Map<String, String> progress(Notification urgent) {
        Instant until = services.now().get().plusSeconds(repetition.expireSeconds());
        return urgent == null ? Map.of() : Map.of(REPEATS + urgent.alertId(), until.toString());
    }

    /** What needs no action makes no sound. A {@code body} of the configuration may set a priority itself. */
    private Message withPriority(Message message, List<Notification> all, Notification urgent) {
        String form = message.body().toString().strip();
        boolean sounds =
                all.stream().anyMatch(one -> callsForAction(one) && one.alert().severity() != Severity.INFO);
        Map<String, String> more = new HashMap<>(Map.of("priority", urgent != null ? "2" : sounds ? "0" : "-1"));
        if (urgent != null) {
            more.put("retry", Integer.toString(repetition.retrySeconds()));
            more.put(
                    "expire",
                    Integer.toString(TestPage.is(urgent.alert()) ? TEST_PAGE_SECONDS : repetition.expireSeconds()));
            more.put("tags", tag(urgent.alertId()));
        }
        more.keySet().removeIf(name -> ("&" + form).contains("&" + name + "="));
        return new Message(message.headers(), Buffer.buffer(form + "&" + WebhookClient.form(more)));
    }

    /** The receivers of several people can share one application, to which tags belong. */
    private String tag(String alertId) {
        return Sha256.hex(settings.name() + " " + alertId).substring(0, 24);
    }

    /** The ids of the alerts for which a message may repeat. A cause stands for the consequences whose message it continues. */
    private Future<List<String>> repeating(List<Notification> all) {
        List<String> ids = all.stream()
                // news of a cause must not end the ringing of its page
                .filter(one -> !one.isQuiet() || one.alert().acknowledged())
                .flatMap(one -> Stream.concat(
                        one.first() && one.attempts().isEmpty() && callsForAction(one)
                                ? Stream.empty()
                                : Stream.of(one.alertId()),
                        callsForAction(one)
                                        && Incident.of(one.alert()).effects().isEmpty()
                                ? Stream.empty()
                                : Incident.of(one.alert()).continues().stream()))
                .distinct()
                .toList();
        if (ids.size() <= CANCELLED_UNCHECKED) {
            return Future.succeededFuture(ids);
        }
        // without the store, the most important ones are cancelled unchecked
        List<Future<String>> read = new ArrayList<>();
        for (String id : ids) {
            String unchecked = read.size() < CANCELLED_UNCHECKED ? id : null;
            read.add(Future.fromCompletionStage(services.progress().apply(id), Vertx.currentContext())
                    .map(accepted -> repeats(id, accepted) ? id : null)
                    .otherwise(unchecked));
        }
        return Future.all(read)
                .map(done -> read.stream()
                        .map(Future::result)
                        .filter(Objects::nonNull)
                        .toList());
    }

    private boolean repeats(String alertId, List<Map<String, String>> accepted) {
        return accepted.stream()
                .map(progress -> progress.get(REPEATS + alertId))
                .anyMatch(until -> until != null
                        && Instant.parse(until).isAfter(services.now().get()));
    }

    /** One after the other, as Pushover allows two connections. Returns the first failure, which ends it; null if there is none. */
    private Future<DeliveryResult> cancel(List<String> alertIds) {
        Future<DeliveryResult> failure = Future.succeededFuture();
        for (String id : alertIds) {
            failure = failure.compose(earlier -> earlier != null
                    ? Future.succeededFuture(earlier)
                    : cancel(id).map(result -> result instanceof DeliveryResult.Delivered ? null : result));
        }
        return failure;
    }

    private Future<DeliveryResult> cancel(String alertId) {
        Secret token = settings.fields().getOrDefault("token", Secret.of(""));
        URI url =
                URI.create(settings.url().reveal().strip()).resolve("receipts/cancel_by_tag/" + tag(alertId) + ".json");
        WebhookClient client = new WebhookClient(
                services.connector(),
                Endpoint.secret(
                        "receivers." + settings.name() + ".url",
                        Secret.of(url.toString()),
                        settings.allowHttp(),
                        token),
                services.now(),
                services.fence());
        return client.send(
                        "POST",
                        Map.of("Content-Type", "application/x-www-form-urlencoded"),
                        () -> Buffer.buffer(WebhookClient.form(Map.of("token", token.reveal()))),
                        classify)
                .onComplete(done -> client.close());
    }
}
