package io.tocsin.notify.phone;

import io.tocsin.model.Text;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.phone.PhoneProvider.Refusal;
import io.tocsin.notify.phone.PhoneProvider.Report;
import io.tocsin.notify.phone.PhoneProvider.State;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.recipients.ContactMethodKind;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.MessageConsumer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Requests a call or an SMS once, and follows it to its end. It is in the log before the request is made, so a member that finds it
 * there without an id of the provider looks it up instead of repeating it. Futures fail with a {@link Refusal}. For one event loop
 * and one message at a time.
 */
final class PhoneSender {
    /** How often the provider is asked while no report comes. */
    private static final Duration POLL = Duration.ofSeconds(5);

    /** A call has rung and been listened to by then. */
    static final Duration LONGEST_CALL = Duration.ofMinutes(5);

    /** The next SMS waits that long for the receipt of the last; some networks send none. */
    private static final Duration RECEIPT = Duration.ofSeconds(20);

    /** After a failure, an SMS is less readily taken for delivered. */
    private static final Duration RECEIPT_AFTER_FAILURE = Duration.ofMinutes(1);

    /** A test of a receiver waits for 12 seconds. */
    private static final Duration RECEIPT_OF_PLAIN = Duration.ofSeconds(10);

    /** A request has arrived by then, and the provider lists what it has made. */
    private static final Duration LISTED = Duration.ofSeconds(20);

    /** A provider whose list cannot be read for that long is asked again: a second call is better than none. */
    private static final Duration LOOKED_UP = Duration.ofMinutes(2);

    /** How far the clocks of the provider and of this host may be apart. */
    private static final Duration CLOCKS = Duration.ofMinutes(1);

    private final String receiver;
    private final ContactMethodKind way;
    private final PhoneProvider provider;
    private final PhoneLogs logs;

    private MessageConsumer<String> wakeUps;
    private Promise<Boolean> sleep;
    private boolean woken;
    private boolean closed;

    PhoneSender(PhoneSettings.Way settings, PhoneProvider provider, PhoneLogs logs) {
        this.receiver = settings.name();
        this.way = settings.way();
        this.provider = provider;
        this.logs = logs;
    }

    private TimerClock clock() {
        return logs.clock();
    }

    /**
     * What a call or an SMS says.
     *
     * @param withCallbacks if the provider makes requests about it; null to ask for none
     * @param withoutCallbacks if it makes none, so that no key or reply can be asked for
     */
    record Wording(String withCallbacks, String withoutCallbacks) {}

    /**
     * Sends a new message; returns it when it is over. If the provider refuses the address of Tocsin, it goes out without callbacks.
     *
     * @param confirmed whether the number is the person's, and not one that is still to be confirmed
     */
    Future<PhoneMessage> send(PhoneMessage message, String number, boolean confirmed, Wording wording) {
        boolean callbacks = wording.withCallbacks != null;
        String token = callbacks ? new CallbackToken(receiver, message.id, 0).text() : null;
        String text = callbacks ? wording.withCallbacks : wording.withoutCallbacks;
        message.awaitsCallback = callbacks;
        listen();
        return logs.change(receiver, log -> {
                    message.afterFailure = log.hasJustFailed(message.at);
                    log.add(message);
                    return message;
                })
                .compose(logged -> request(number, confirmed, text, token)
                        .recover(fault -> scope(fault) == Refusal.Scope.CALLBACK
                                ? withoutCallbacks(message, fault.getMessage())
                                        .compose(noted -> request(number, confirmed, wording.withoutCallbacks, null))
                                : Future.failedFuture(fault))
                        .recover(fault -> scope(fault) == Refusal.Scope.UNKNOWN
                                ? Future.failedFuture(fault)
                                : forget(message).compose(gone -> Future.failedFuture(fault))))
                .compose(report -> take(message, report))
                .compose(this::follow);
    }

    private Future<Report> request(String number, boolean confirmed, String text, String token) {
        return way == ContactMethodKind.CALL
                ? provider.call(number, text, token)
                : provider.sms(number, text, token, confirmed);
    }

    private static Refusal.Scope scope(Throwable fault) {
        return fault instanceof Refusal refusal ? refusal.scope() : Refusal.Scope.UNKNOWN;
    }

    private Future<PhoneMessage> withoutCallbacks(PhoneMessage message, String why) {
        return change(message, one -> {
            one.awaitsCallback = false;
            one.callbackRefusal = why;
        });
    }

    /** Follows a message that an earlier attempt has left, perhaps on another member, until it is over or known not to exist. */
    Future<?> resume(PhoneMessage message, String number) {
        listen();
        return message.reference == null
                ? lookUp(message, number)
                : ask(message).compose(this::follow);
    }

    private Future<Void> lookUp(PhoneMessage message, String number) {
        Duration age = age(message);
        return provider.latest(way, number)
                .recover(fault ->
                        age.compareTo(LOOKED_UP) < 0 ? Future.failedFuture(fault) : Future.succeededFuture(List.of()))
                .compose(latest -> logs.change(receiver, log -> recognized(message.id, latest, log)))
                .compose(found -> {
                    if (found.isPresent()) {
                        return follow(found.get()).mapEmpty();
                    }
                    return age.compareTo(LISTED) < 0
                            ? sleep().compose(early -> lookUp(message, number))
                            : forget(message).mapEmpty();
                });
    }

    /** The message, if a request of the provider has named it meanwhile, or the provider has an unknown one of that time. */
    private Optional<PhoneMessage> recognized(String id, List<Report> latest, PhoneLog log) {
        Optional<PhoneMessage> found = log.find(id);
        found.filter(message -> message.reference == null)
                .ifPresent(message -> latest.stream()
                        .filter(report -> log.messages.stream()
                                .noneMatch(one -> report.reference().equals(one.reference)))
                        .filter(report -> report.created() != null
                                && Duration.between(message.at, report.created())
                                                .abs()
                                                .compareTo(CLOCKS)
                                        <= 0)
                        .findFirst()
                        .ifPresent(report -> message.take(report, clock().instant())));
        return found.filter(message -> message.reference != null);
    }

    private Future<Boolean> forget(PhoneMessage message) {
        return logs.change(receiver, log -> log.messages.removeIf(one -> one.id.equals(message.id)));
    }

    private Future<PhoneMessage> follow(PhoneMessage message) {
        if (message.state.over()) {
            return awaitCallback(message);
        }
        boolean call = way == ContactMethodKind.CALL;
        Duration receipt = message.afterFailure ? RECEIPT_AFTER_FAILURE : RECEIPT;
        Duration longest = call ? LONGEST_CALL : message.plain ? RECEIPT_OF_PLAIN : receipt;
        if (age(message).compareTo(longest) >= 0) {
            Instant now = clock().instant();
            return change(
                    message,
                    one -> one.assume(
                            call ? State.MISSED : State.REACHED,
                            call
                                    ? "the provider does not say whether the call was taken"
                                    : "the SMS was sent; no receipt within " + Text.duration(longest),
                            now));
        }
        return sleep().compose(early -> logs.read(receiver)
                        .map(log -> log.find(message.id).orElse(message))
                        .compose(known -> early || known.state.over() ? Future.succeededFuture(known) : ask(known)))
                .compose(this::follow);
    }

    /** The answer to a question can overtake the provider's callback; where its absence is a failure, it gets a moment to arrive. */
    private Future<PhoneMessage> awaitCallback(PhoneMessage over) {
        boolean matters = way == ContactMethodKind.CALL
                ? over.plain || over.reached()
                : over.plain && over.reached() && age(over).compareTo(RECEIPT_OF_PLAIN) < 0;
        if (!matters || !over.lacksCallback()) {
            return Future.succeededFuture(over);
        }
        return sleep().compose(early -> logs.read(receiver)
                .map(log -> log.find(over.id).orElse(over))
                .compose(known -> early ? awaitCallback(known) : Future.succeededFuture(known)));
    }

    /** Asks the provider, and ends a call that rings for alerts that are answered or silenced by now. */
    private Future<PhoneMessage> ask(PhoneMessage message) {
        return provider.report(way, message.reference)
                .compose(report -> way == ContactMethodKind.CALL && !message.plain && report.state() == State.UNDER_WAY
                        ? cancelIfAnswered(message, report)
                        : Future.succeededFuture(report))
                .compose(
                        report -> report.state() == message.state
                                ? Future.succeededFuture(message)
                                : take(message, report),
                        fault -> fault instanceof Refusal refusal && refusal.result() instanceof DeliveryResult.Unsent
                                ? Future.failedFuture(fault)
                                : Future.succeededFuture(message));
    }

    private Future<Report> cancelIfAnswered(PhoneMessage message, Report ringing) {
        Instant now = clock().instant();
        return logs.waiting(receiver)
                // the notifications of the call wait too, so none means that the store has not said
                .map(waiting -> waiting.isEmpty()
                        || waiting.stream()
                                .anyMatch(one ->
                                        message.named.containsKey(one.alertId()) ? one.unanswered() : one.asksAt(now)))
                .compose(needed -> needed ? Future.succeededFuture(ringing) : provider.cancel(message.reference));
    }

    private Future<PhoneMessage> take(PhoneMessage message, Report report) {
        Instant now = clock().instant();
        return change(message, one -> one.take(report, now));
    }

    /** Changes a message in the log, and returns it. */
    private Future<PhoneMessage> change(PhoneMessage message, Consumer<PhoneMessage> change) {
        return logs.change(receiver, log -> {
            PhoneMessage present = log.find(message.id).orElse(message);
            change.accept(present);
            return present;
        });
    }

    /** Also after the clock was set back. */
    private Duration age(PhoneMessage message) {
        return Duration.between(message.at, clock().instant()).abs();
    }

    private void listen() {
        if (wakeUps == null) {
            wakeUps = logs.listen(receiver, this::wake);
        }
    }

    private void wake() {
        if (sleep == null || !sleep.tryComplete(true)) {
            woken = true;
        }
    }

    /** Completes with true when a member has got a report, with false after {@link #POLL}. */
    private Future<Boolean> sleep() {
        if (closed) {
            return Future.failedFuture(stopped());
        }
        if (woken) {
            woken = false;
            return Future.succeededFuture(true);
        }
        Promise<Boolean> next = Promise.promise();
        sleep = next;
        Runnable cancel = clock().after(POLL, () -> next.tryComplete(false));
        return next.future().andThen(over -> cancel.run());
    }

    private static Refusal stopped() {
        return new Refusal(new DeliveryResult.Unsent("the receiver was stopped"), Refusal.Scope.UNKNOWN);
    }

    /** Stops following; the message goes on, and the next attempt {@linkplain #resume resumes}. */
    Future<Void> close() {
        closed = true;
        if (sleep != null) {
            sleep.tryFail(stopped());
        }
        return wakeUps == null ? Future.succeededFuture() : wakeUps.unregister();
    }
}
