package io.tocsin.notify.dispatch;

import io.tocsin.bus.Failure;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.Head;
import io.tocsin.model.Resolution;
import io.tocsin.model.Severity;
import io.tocsin.model.Symptom;
import io.tocsin.model.Text;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.DeliveryResult.Retry.Cause;
import io.tocsin.notify.NotificationText;
import io.tocsin.notify.Receiver;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.TestPage;
import io.tocsin.notify.WaySettings;
import io.tocsin.oncall.service.PlainText;
import io.tocsin.oncall.service.PlainText.Purpose;
import io.tocsin.oncall.service.TestMessages;
import io.tocsin.oncall.service.Ways;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.call.Refusals;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Sends a test message or another plain text to a receiver on request and tells what came back. It uses connections of its own and does not pass
 * through the outbox, so every member can test each receiver, also one that fails.
 */
public final class TestMessageVerticle extends VerticleBase implements TestMessages {
    private static final Duration TIMEOUT = Duration.ofSeconds(12);

    private volatile Map<String, ReceiverSettings> receivers;
    private final Function<ReceiverSettings, Receiver> create;
    private final Ways ways;
    private final Port<TestMessages> port;
    private final Supplier<Instant> now;
    private final Set<String> underWay = new HashSet<>();
    private Consumer<String> accepted = receiver -> {};
    private MessageRecorder sentMessages;

    /**
     * For these receivers.
     *
     * @param create makes a receiver for one message; called on the event loop
     * @param ways knows the numbers of people, and is told when a contact method has passed a test
     */
    public TestMessageVerticle(
            List<ReceiverSettings> receivers,
            Function<ReceiverSettings, Receiver> create,
            Ways ways,
            Supplier<Instant> now,
            Port<TestMessages> port) {
        replace(receivers);
        this.create = create;
        this.ways = ways;
        this.now = now;
        this.port = port;
    }

    /** Tells the name of each receiver that accepts a test or a notice, on the event loop. Called before it is deployed. */
    public TestMessageVerticle onAccepted(Consumer<String> listener) {
        accepted = listener;
        return this;
    }

    /** Enters the messages that receivers accept in the record for reports. Called before it is deployed. */
    public TestMessageVerticle recordedBy(MessageRecorder record) {
        sentMessages = record;
        return this;
    }

    /** Tests other receivers from now on. Any thread. */
    public void replace(List<ReceiverSettings> others) {
        Map<String, ReceiverSettings> byName = new LinkedHashMap<>();
        others.forEach(one -> byName.put(one.name(), one));
        receivers = byName;
    }

    @Override
    public Future<?> start() {
        port.serve(context, this);
        return Future.succeededFuture();
    }

    @Override
    public Future<JsonObject> send(String name) {
        String text = testText(name);
        Future<Optional<String>> number = receivers.get(name) instanceof WaySettings way
                        && way.way().needsNumber()
                ? ways.number(way.person())
                        .compose(found -> found.isPresent()
                                ? Future.succeededFuture(found)
                                : Refusals.failed(Failure.CONFLICT, way.person() + " has no confirmed phone number"))
                : Future.succeededFuture(Optional.empty());
        return number.compose(found -> send(name, new PlainText(Purpose.TEST, text, found.orElse(null)), false))
                .compose(report -> unmark(name, report));
    }

    private static String testText(String receiver) {
        return "This is a test of the receiver " + receiver + ". Nothing is wrong.";
    }

    /**
     * Sends a test message without a running member, and closes the receiver. Call it on an event loop.
     *
     * @return {@code accepted} and {@code answer}, as {@link #send(String)} has them
     */
    public static Future<JsonObject> sendOnce(Receiver receiver, ReceiverSettings settings, Instant now) {
        return deliver(receiver, settings, new PlainText(Purpose.TEST, testText(settings.name()), null), now)
                .timeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .otherwise(error -> unanswered(error, TIMEOUT))
                .map(result -> report(settings, result))
                .andThen(any -> receiver.close());
    }

    /** A way that has passed a test is not marked as failing any more. Calls and SMS say that themselves, once they have arrived. */
    private Future<JsonObject> unmark(String name, JsonObject report) {
        return report.getBoolean("accepted")
                        && receivers.get(name) instanceof WaySettings way
                        && !way.way().needsNumber()
                ? ways.report(way.person(), way.way(), null).map(report)
                : Future.succeededFuture(report);
    }

    @Override
    public Future<JsonObject> sendText(String name, PlainText text) {
        return send(name, text, true);
    }

    /** @param patient whether the result is waited for as long as an attempt may take */
    private Future<JsonObject> send(String name, PlainText text, boolean patient) {
        ReceiverSettings settings = receivers.get(name);
        if (settings == null) {
            List<String> names = receivers.keySet().stream()
                    .filter(one -> !ContactMethodKind.isWay(one))
                    .toList();
            return Refusals.failed(
                    Failure.NOT_FOUND, "no receiver " + Text.clean(name) + "; configured: " + String.join(", ", names));
        }
        if ((text.purpose() == Purpose.NOTICE || text.purpose() == Purpose.REPORT) && settings.keepsIncidents()) {
            return Refusals.failed(Failure.CONFLICT, name + " gets no notices, because an incident may wake somebody");
        }
        boolean test = text.purpose().isTest();
        if (test && !underWay.add(name)) {
            return Refusals.failed(Failure.CONFLICT, "a test of " + name + " is under way; wait for its result");
        }
        Instant begun = now.get();
        Receiver receiver = create.apply(settings);
        // an exception fails the future too, so that the test ends
        Future<DeliveryResult> delivery = Future.succeededFuture()
                .compose(any -> settings instanceof WaySettings
                        ? receiver.deliver(text)
                        : deliver(receiver, settings, text, begun));
        delivery.onComplete(done -> {
            if (test) {
                underWay.remove(name);
            }
            // a code goes to a number that is not the person's yet
            if (DeliveryResult.Delivered.isConfirmed(done.result()) && text.purpose() != Purpose.CODE) {
                accepted.accept(name);
            }
            if (done.result() instanceof DeliveryResult.Delivered && sentMessages != null && receiver.logged()) {
                sentMessages.noticeAccepted(name, begun);
            }
            receiver.close();
        });
        Duration timeout = patient ? receiver.longestAttempt() : TIMEOUT;
        return delivery.timeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .otherwise(error -> unanswered(error, timeout))
                .map(result -> report(settings, result)
                        .put(
                                "took_ms",
                                Math.max(0, Duration.between(begun, now.get()).toMillis())));
    }

    private static Future<DeliveryResult> deliver(
            Receiver receiver, ReceiverSettings settings, PlainText text, Instant at) {
        Notification test = message(settings, text, at, 1, ChangeKind.FIRED);
        Future<DeliveryResult> delivery = receiver.deliver(test).compose(result -> {
            Notification.Attempt attempt = new Notification.Attempt(at, 0, "retry", result.text(), result.progress());
            Notification again = test.after(List.of(attempt), NotificationState.PENDING, null, at);
            // only the answer to plain text tells a refused layout from a wrong setting
            return DeliveryResult.Retry.isPlainText(again) ? receiver.deliver(again) : Future.succeededFuture(result);
        });
        if (!settings.keepsIncidents()) {
            return delivery;
        }
        return delivery.compose(result -> result instanceof DeliveryResult.Delivered
                ? receiver.deliver(message(settings, text, at, 2, ChangeKind.RESOLVED))
                        .map(end -> end instanceof DeliveryResult.Delivered
                                ? result
                                : new DeliveryResult.GiveUp("accepted, but the incident of the test is still open;"
                                        + " resolve it there: " + end.text()))
                : Future.succeededFuture(result));
    }

    private static DeliveryResult unanswered(Throwable error, Duration timeout) {
        return error instanceof TimeoutException
                ? DeliveryResult.Retry.of(
                        "no response within " + Text.duration(timeout) + "; the message may still arrive",
                        Cause.NO_RESPONSE)
                // its text may quote a secret
                : DeliveryResult.Retry.of("unexpected " + error.getClass().getSimpleName());
    }

    private static JsonObject report(ReceiverSettings settings, DeliveryResult result) {
        boolean accepted = result instanceof DeliveryResult.Delivered;
        JsonObject report = new JsonObject()
                .put("receiver", settings.name())
                .put("type", settings.type())
                .put("accepted", accepted)
                .put("answer", Text.clean(result.text()));
        return accepted ? report : report.put("advice", advice(settings, result));
    }

    private static String advice(ReceiverSettings settings, DeliveryResult result) {
        if (!(result instanceof DeliveryResult.Retry retry)) {
            return settings instanceof WaySettings
                    ? "check the number or device of the person, and the settings of the service"
                    : "correct receivers." + settings.name() + " in the configuration, or the settings at the service";
        }
        String advice = switch (retry.cause()) {
            case NO_RESPONSE -> "check that this member reaches the service";
            case MESSAGE -> "the service works, but defers the message for some addresses";
            case SERVICE ->
                retry.after()
                        .map(pause -> "the service was reached and takes no messages at present; test again in "
                                + Text.duration(pause))
                        .orElse("this may be temporary; if it lasts, check the address and the state of the service");
        };
        return advice + "; notifications are retried automatically";
    }

    /** About an alert that is over already, so that no receiver asks for an acknowledgement. Only that of a test page is firing. */
    private static Notification message(
            ReceiverSettings settings, PlainText plain, Instant at, long revision, ChangeKind change) {
        String text = plain.text();
        boolean page = plain.purpose() == Purpose.TEST_PAGE;
        String type = switch (plain.purpose()) {
            case REPORT -> NotificationText.REPORT_TYPE;
            case NOTICE -> NotificationText.NOTICE_TYPE;
            case TEST_PAGE -> TestPage.TYPE;
            case TEST, CODE -> NotificationText.TEST_TYPE;
        };
        boolean notice = plain.purpose() == Purpose.REPORT || plain.purpose() == Purpose.NOTICE;
        Map<String, Object> context =
                plain.title() == null ? Map.of() : Map.of(NotificationText.NOTICE_TITLE, plain.title());
        Symptom symptom = new Symptom(
                page ? Severity.CRITICAL : Severity.INFO,
                text,
                null,
                null,
                null,
                context,
                Duration.ZERO,
                null,
                List.of());
        Alert alert = new Alert(
                page ? TestPage.id(plain.testAt()) : NotificationText.TEST_ID + at.toEpochMilli(),
                new AlertKey(Head.DEFAULT_CLUSTER, type, settings.name()),
                null,
                Map.of(),
                symptom,
                page ? AlertState.FIRING : AlertState.RESOLVED,
                false,
                false,
                0,
                at,
                null,
                at,
                at,
                null,
                page ? null : new Resolution(at, notice ? "it was a notice" : "it was a test", null),
                at,
                revision,
                "",
                text,
                null,
                null,
                null,
                List.of());
        return new Notification(
                alert,
                settings.name(),
                change,
                text,
                revision == 1,
                at,
                NotificationState.PENDING,
                null,
                at,
                List.of());
    }
}
