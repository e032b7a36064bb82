package io.tocsin.notify.webhook;

import io.tocsin.model.Alert;
import io.tocsin.model.Sha256;
import io.tocsin.notify.AckTokens;
import io.tocsin.notify.Answer;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Digest;
import io.tocsin.notify.NamedAlerts;
import io.tocsin.notify.NotificationText;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.TestPage;
import io.tocsin.notify.template.MessageFields;
import io.tocsin.notify.webhook.MessageWriter.Message;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Adds to a message for ntfy what no template can write: the button that posts to the {@link AckTopic}, and the sequence id. Android rings
 * only once for an id, so only an acknowledgement and an end reuse one. An older server ignores that header.
 *
 * <p>A message of the highest priority is never replaced. Android can repeat its sound until it is swiped away, and a swipe on its
 * replacement does not end that sound. Its acknowledgement and its end are messages of their own, which a low priority keeps silent.
 */
final class NtfyHeaders {
    private static final String SEQUENCE = "sequence";
    private static final String ACTIONS = "Actions";

    /** In the progress of a message of the highest priority, in place of its sequence id. Stored in databases. */
    private static final String ALARM = "alarm";

    private static final Set<String> HIGHEST_PRIORITY = Set.of("5", "max", "urgent");

    /** The highest one without sound and vibration. */
    private static final String SILENT_PRIORITY = "2";

    /** ntfy refuses a message with more. */
    private static final int MOST_ACTIONS = 3;

    private static final int ID_LENGTH = 24;
    private static final long STORE_TIMEOUT_MS = 2_000;

    private final ReceiverServices services;

    /** Null if the receiver has no second topic. */
    private final String address;

    NtfyHeaders(WebhookSettings settings, ReceiverServices services) {
        this.services = services;
        address = AckTopic.of(settings)
                .map(topic -> topic.address(settings.button().phoneUrl()))
                .orElse(null);
    }

    /**
     * Sends a message with these headers.
     *
     * @param id names the message, and is the same at each attempt
     * @param send sends it, after its argument has completed it
     */
    Future<DeliveryResult> deliver(
            List<Notification> all,
            Map<String, Object> fields,
            String id,
            Function<UnaryOperator<Message>, Future<DeliveryResult>> send) {
        // the ids of alerts begin anew with a new store
        String fresh = Sha256.hex(id + " " + all.get(0).createdAt()).substring(0, ID_LENGTH);
        Optional<JsonObject> button = button(all, fields);
        return earlier(all).compose(earlier -> {
            String sequence = earlier.stream()
                    .findFirst()
                    .map(latest -> latest.get(SEQUENCE))
                    .orElse(fresh);
            boolean followsAlarm = earlier.stream().anyMatch(progress -> progress.containsKey(ALARM));
            AtomicBoolean alarm = new AtomicBoolean();
            return send.apply(message -> {
                        if (followsAlarm
                                && message.headers()
                                        .getOrDefault("Priority", "")
                                        .isBlank()) {
                            message.headers().put("Priority", SILENT_PRIORITY);
                        }
                        alarm.set(HIGHEST_PRIORITY.contains(message.headers().getOrDefault("Priority", "")));
                        return with(message, all.get(0).alert(), sequence, button);
                    })
                    .map(result -> result instanceof DeliveryResult.Delivered sent && all.size() == 1
                            ? new DeliveryResult.Delivered(
                                    sent.detail(), alarm.get() ? Map.of(ALARM, "true") : Map.of(SEQUENCE, sequence))
                            : result);
        });
    }

    /** The progress of the messages that this one follows up, the latest first; none if it has to ring, or the store does not tell. */
    private Future<List<Map<String, String>>> earlier(List<Notification> all) {
        Notification one = all.get(0);
        if (all.size() > 1 || one.change() != ChangeKind.ACKNOWLEDGED && one.change() != ChangeKind.RESOLVED) {
            return Future.succeededFuture(List.of());
        }
        return Future.fromCompletionStage(
                        services.progress().apply(one.alertId()),
                        services.connector().vertx().getOrCreateContext())
                .timeout(STORE_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .otherwise(List.of())
                .map(sent -> sent.stream()
                        .filter(progress -> progress.containsKey(SEQUENCE) || progress.containsKey(ALARM))
                        .toList());
    }

    /** A message that the server has refused goes without the button, which may have been the reason. */
    private Optional<JsonObject> button(List<Notification> all, Map<String, Object> fields) {
        AckTokens tokens = services.answerPaths().ackTokens().orElse(null);
        if (address == null || tokens == null || all.stream().anyMatch(DeliveryResult.Retry::isPlainText)) {
            return Optional.empty();
        }
        if (all.size() > 1) {
            return MessageFields.namedAlerts(fields)
                    .map(named -> action(Digest.ACKNOWLEDGE, tokens.sign(named, AckTokens.SEVERAL)));
        }
        Notification one = all.get(0);
        Alert alert = one.alert();
        boolean isTest = alert.id().startsWith(NotificationText.TEST_ID)
                && alert.alertType().equals(NotificationText.TEST_TYPE);
        if (!isTest && (!alert.open() || alert.acknowledged())) {
            return Optional.empty();
        }
        NamedAlerts named = new NamedAlerts(one.receiver(), one.createdAt(), Map.of(alert.id(), alert.severity()));
        return Optional.of(
                action(TestPage.is(alert) ? TestPage.BUTTON : Answer.ACK.button(), tokens.sign(named, one.revision())));
    }

    /** It does not clear the notification, as ntfy takes a press also while nobody listens. */
    private JsonObject action(String label, String token) {
        return JsonObject.of(
                "action", "http", "label", label, "url", URI.create(address).toASCIIString(), "body", token);
    }

    private static Message with(Message message, Alert alert, String sequence, Optional<JsonObject> button) {
        if (NotificationText.noticeTitle(alert).isPresent()) {
            message.headers().replace("Tags", "white_check_mark", "information_source");
        }
        message.headers().putIfAbsent("X-Sequence-ID", sequence);
        button.ifPresent(first -> {
            String written = message.headers().getOrDefault(ACTIONS, "");
            Stream<Object> views = new JsonArray(written.startsWith("[") ? written : "[]")
                    .stream().filter(action -> "view".equals(((JsonObject) action).getString("action")));
            message.headers()
                    .put(
                            ACTIONS,
                            new JsonArray(Stream.concat(Stream.of(first), views)
                                            .limit(MOST_ACTIONS)
                                            .toList())
                                    .encode());
        });
        return message;
    }
}
