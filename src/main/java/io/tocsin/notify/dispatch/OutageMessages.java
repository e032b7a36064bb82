package io.tocsin.notify.dispatch;

import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Digest;
import io.tocsin.notify.Receiver;
import io.tocsin.store.outbox.OutageMessage;
import io.tocsin.tracking.Notification;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Reads what a receiver has accepted of related alerts, and sends what {@link OutageMessage} leaves of a message. Receivers without
 * digests are programs or keep incidents; they get every notification.
 */
final class OutageMessages {
    private static final DeliveryResult TOLD_WITH_CAUSE =
            new DeliveryResult.Skip("the message about its cause says it");

    private final Receiver receiver;
    private final boolean updatesInPlace;
    private final Function<String, CompletionStage<List<Map<String, String>>>> progress;
    private final Listener listener;

    /** Hears the result of each message that the receiver was asked to send. */
    interface Listener {
        /** @param quiet whether the message only continues an earlier one */
        void attempted(List<Notification> notifications, boolean quiet, Instant at, DeliveryResult result);
    }

    /**
     * For one receiver.
     *
     * @param updatesInPlace whether it changes the message of an alert, which must then show its end
     * @param progress as in {@link io.tocsin.notify.ReceiverServices}
     */
    OutageMessages(
            Receiver receiver,
            boolean updatesInPlace,
            Function<String, CompletionStage<List<Map<String, String>>>> progress,
            Listener listener) {
        this.listener = listener;
        this.receiver = receiver;
        this.updatesInPlace = updatesInPlace;
        this.progress = progress;
    }

    /** Sends one notification, or several as a digest, without those that another message stands for. */
    Future<DeliveryResult> send(List<Notification> notifications, Instant now) {
        if (receiver.digest() <= 1) {
            return deliver(notifications, now);
        }
        Map<String, Future<List<Map<String, String>>>> read = new HashMap<>();
        notifications.forEach(
                one -> OutageMessage.related(one).forEach(id -> read.computeIfAbsent(id, this::accepted)));
        return Future.all(List.copyOf(read.values())).compose(all -> {
            OutageMessage message =
                    OutageMessage.of(notifications, id -> read.get(id).result(), updatesInPlace);
            if (message.needed().isEmpty()) {
                return Future.succeededFuture(TOLD_WITH_CAUSE);
            }
            Future<DeliveryResult> sent = !message.isQuiet(updatesInPlace)
                    ? deliver(message.needed(), now)
                    : receiver.continueMessage(
                                    read.get(message.continues()).result(),
                                    message.needed().get(0))
                            .onSuccess(result -> listener.attempted(message.needed(), true, now, result));
            return sent.map(result -> with(message.progress(), result));
        });
    }

    /** Sends the first of some triggers, which stands for all of them. */
    Future<DeliveryResult> sendMerged(List<Notification> triggers, Instant now) {
        return receiver.deliver(triggers.get(0)).onSuccess(result -> listener.attempted(triggers, false, now, result));
    }

    private Future<DeliveryResult> deliver(List<Notification> notifications, Instant now) {
        Future<DeliveryResult> sent = notifications.size() == 1
                ? receiver.deliver(notifications.get(0))
                : receiver.deliver(new Digest(notifications, now));
        return sent.onSuccess(result -> listener.attempted(notifications, false, now, result));
    }

    private static DeliveryResult with(Map<String, String> more, DeliveryResult result) {
        if (!(result instanceof DeliveryResult.Delivered delivered)) {
            return result;
        }
        Map<String, String> progress = new HashMap<>(delivered.progress());
        progress.putAll(more);
        return new DeliveryResult.Delivered(delivered.detail(), progress);
    }

    private Future<List<Map<String, String>>> accepted(String alertId) {
        return Future.fromCompletionStage(progress.apply(alertId), Vertx.currentContext())
                .otherwise(List.of());
    }
}
