package io.tocsin.notify;

import io.tocsin.oncall.service.PlainText;
import io.tocsin.store.outbox.ChangeFilter;
import io.tocsin.store.outbox.DeliveryPlan;
import io.tocsin.tracking.Notification;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A destination of notifications: the interface between Tocsin and an external service. Called on one event loop; must
 * not block.
 *
 * <p>{@link WebhookClient} sends by HTTP, and its {@code Answer.result()} decides by the status. Without it, connect by {@link
 * ReceiverServices#connector} and check {@link ReceiverServices#fence} right before sending, so that one member delivers at a time.
 * The values of an alert can contain anything: escape them for the service. Results must not quote secrets, see {@link Endpoint}.
 */
public interface Receiver {
    /** The result of {@link #continueMessage} at a receiver that cannot change a message. */
    DeliveryResult NOT_SENT = new DeliveryResult.Delivered("not sent: the message about a consequence stands for it");

    /** The result for the end of an alert at a receiver that is configured to get none. */
    DeliveryResult.Skip END_NOT_WANTED = new DeliveryResult.Skip(DeliveryPlan.END_NOT_WANTED);

    /**
     * Delivers once. The same notification may come again after an unknown result, so it carries the same identity each
     * time. A failed future counts as {@link DeliveryResult.Retry}.
     */
    Future<DeliveryResult> deliver(Notification notification);

    /**
     * The message that {@link #deliver(Notification)} would send, as people can read it and without secrets. Sends nothing.
     */
    default String preview(Notification notification) {
        return NotificationText.preview(notification);
    }

    /** How many notifications fit into one message, each of another alert; 1 if each needs a message of its own. */
    default int digest() {
        return 1;
    }

    /**
     * Delivers several notifications as one message, once; they share the result. Called if more wait than can soon be
     * sent one by one, and only if {@link #digest} is more than 1.
     */
    default Future<DeliveryResult> deliver(Digest digest) {
        throw new UnsupportedOperationException("no digests");
    }

    /**
     * Delivers a text that is about no alert, once and within {@link #longestAttempt}; {@link DeliveryResult.Delivered} says that it
     * has reached the person as far as the service tells. Called only for the {@linkplain WaySettings way of a person}, on any member,
     * and on a receiver that is made for this text and closed afterwards.
     */
    default Future<DeliveryResult> deliver(PlainText text) {
        throw new UnsupportedOperationException("no way of a person");
    }

    /**
     * Lets the message about an earlier alert stand for its cause, which has fired since, without notifying people again. Called
     * instead of {@code deliver}, and only if {@link #digest} is more than 1.
     *
     * @param earlier the {@link DeliveryResult#progress} of the accepted notifications of that alert, newest first
     */
    default Future<DeliveryResult> continueMessage(List<Map<String, String>> earlier, Notification cause) {
        return Future.succeededFuture(NOT_SENT);
    }

    /** Why this receiver does not need a notification; empty if it does. Called before either {@code deliver}. */
    default Optional<DeliveryResult.Skip> skips(Notification notification) {
        return Optional.empty();
    }

    /**
     * Why a receiver that sends messages to people skips a notification; see {@link ChangeFilter#MESSAGES}.
     *
     * @param notNotifiedReason the reason if it was not notified of the alert
     */
    static Optional<DeliveryResult.Skip> skipsMessage(Notification notification, String notNotifiedReason) {
        return ChangeFilter.MESSAGES.skips(notification, notNotifiedReason).map(DeliveryResult.Skip::new);
    }

    /**
     * Whether acknowledgements and resolutions by people wait a moment for one another, so that a command for several alerts is one
     * message. For a receiver whose messages cost money or make a noise, and whose {@link #digest} is more than 1.
     */
    default boolean gathersAnswers() {
        return false;
    }

    /** How many alerts may have a delivery under way at once; never two notifications of one alert. */
    default int concurrency() {
        return 1;
    }

    /** When an attempt without a result is ended; the next one may then repeat the message. */
    default Duration longestAttempt() {
        return Duration.ofSeconds(30);
    }

    /** Whether deliveries are logged; false for the log itself. */
    default boolean logged() {
        return true;
    }

    /**
     * Connects to the service and disconnects again, without sending a message; fails if no connection comes about. Members find out
     * by this which of them can deliver. A receiver that does not implement it stays with its member.
     */
    default Future<?> tryConnection() {
        return Future.succeededFuture();
    }

    /** Releases its connections. */
    default Future<Void> close() {
        return Future.succeededFuture();
    }
}
