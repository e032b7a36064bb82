package io.tocsin.notify.bus;

import io.tocsin.bus.AlertJson;
import io.tocsin.model.Text;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.DeliveryResult.Retry;
import io.tocsin.notify.FencingCheck;
import io.tocsin.notify.MessageLinks;
import io.tocsin.notify.NotificationText;
import io.tocsin.notify.Receiver;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.template.Wording;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.tracking.Notification;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Sends each notification as a request on the event bus. Any reply is the delivery, and anything else is tried again. */
final class BusReceiver implements Receiver {
    /** A verticle starts after the receivers, and is away for a moment when it is redeployed. That is no failed attempt. */
    static final Duration CONSUMER_WITHIN = Duration.ofSeconds(5);

    /** As long as a webhook may take. */
    static final Duration REPLY_WITHIN = Duration.ofSeconds(10);

    private static final Duration LOOK_AGAIN = Duration.ofMillis(100);
    private static final int LONGEST_QUOTE = 300;

    private final BusSettings settings;
    private final Vertx vertx;
    private final TimerClock timers;
    private final FencingCheck fence;
    private final Wording wording;
    private final Duration consumerWithin;
    private final Duration replyWithin;

    BusReceiver(BusSettings settings, ReceiverServices services, Duration consumerWithin, Duration replyWithin) {
        this.settings = settings;
        this.vertx = services.connector().vertx();
        this.timers = TimerClock.of(vertx, services.now());
        this.fence = services.fence();
        // without the links that answer an alert, as they are secrets
        this.wording = new Wording(settings.name(), settings.wording(), MessageLinks.of(settings.link()));
        this.consumerWithin = consumerWithin;
        this.replyWithin = replyWithin;
    }

    @Override
    public Future<DeliveryResult> deliver(Notification notification) {
        return send(json(notification), consumerWithin.dividedBy(LOOK_AGAIN));
    }

    @Override
    public String preview(Notification notification) {
        return "request to " + settings.address() + "\n\n" + json(notification).encodePrettily();
    }

    private JsonObject json(Notification one) {
        List<String> output = wording.jobOutput(one);
        return new JsonObject()
                .put("id", one.alertId() + "." + one.revision() + "." + settings.name())
                .put("receiver", settings.name())
                .put("change", one.isSilenceNotice() ? "silenced" : one.change().wire())
                .put("first", one.first())
                .put("title", wording.title(one).orElseGet(() -> NotificationText.oneLine(one, wording.zone())))
                .put(
                        "text",
                        wording.body(one)
                                + (output.isEmpty() ? "" : "\nEnd of the output:\n" + String.join("\n", output)))
                .put("link", wording.links().alert(one.alert()).orElse(null))
                .put("alert", AlertJson.encode(one.alert()));
    }

    /** @param looksLeft how often it may look again for a consumer */
    private Future<DeliveryResult> send(JsonObject json, long looksLeft) {
        return fence.leaseHeld()
                .timeout(replyWithin.toMillis(), TimeUnit.MILLISECONDS)
                .otherwise(false)
                .compose(held -> held
                        ? request(json)
                        : Future.<DeliveryResult>succeededFuture(new DeliveryResult.Unsent(FencingCheck.NOT_HELD)))
                .recover(failure -> Refusals.isUnserved(failure) && looksLeft > 0
                        ? timers.passed(LOOK_AGAIN).compose(later -> send(json, looksLeft - 1))
                        : Future.succeededFuture(retry(failure)));
    }

    private Future<DeliveryResult> request(JsonObject json) {
        return vertx.eventBus()
                .request(settings.address(), json, new DeliveryOptions().setSendTimeout(replyWithin.toMillis()))
                .map(reply -> new DeliveryResult.Delivered(
                        settings.address() + " replied" + quote(reply.body() instanceof String text ? text : null)));
    }

    private DeliveryResult retry(Throwable failure) {
        ReplyFailure kind = failure instanceof ReplyException reply ? reply.failureType() : ReplyFailure.ERROR;
        String address = settings.address();
        return switch (kind) {
            case RECIPIENT_FAILURE -> Retry.of(address + " failed" + quote(failure.getMessage()));
            case NO_HANDLERS -> Retry.of("no consumer listens at " + address, Retry.Cause.NO_RESPONSE);
            case TIMEOUT ->
                Retry.of(
                        "no reply from " + address + " within " + Text.duration(replyWithin)
                                + "; its consumer must call reply or fail",
                        Retry.Cause.NO_RESPONSE);
            case ERROR -> Retry.of(address + " was not reached" + quote(failure.getMessage()), Retry.Cause.NO_RESPONSE);
        };
    }

    private static String quote(String text) {
        return text == null || text.isBlank() ? "" : ": " + Text.clean(Text.cut(text, LONGEST_QUOTE));
    }

    @Override
    public Optional<DeliveryResult.Skip> skips(Notification notification) {
        return Receiver.skipsMessage(notification, settings.name() + " was not notified of the alert");
    }

    /** Few enough that a consumer which takes two seconds for one after the other replies to all in time. */
    @Override
    public int concurrency() {
        return 4;
    }
}
