package io.tocsin.notify.phone;

import io.tocsin.model.Alert;
import io.tocsin.model.Severity;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Digest;
import io.tocsin.notify.Receiver;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.TestPage;
import io.tocsin.notify.phone.PhoneMessage.Named;
import io.tocsin.notify.phone.PhoneMessage.Role;
import io.tocsin.notify.phone.PhoneProvider.Refusal;
import io.tocsin.notify.phone.PhoneSender.Wording;
import io.tocsin.oncall.service.PlainText;
import io.tocsin.oncall.service.Ways;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.store.PhoneStore.Waiting;
import io.tocsin.store.outbox.ChangeFilter;
import io.tocsin.tracking.Notification;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Calls a person, or sends an SMS. An attempt lasts until it is known whether the person was reached. A message stands for all
 * alerts that wait for the receiver, however many; those that it was not handed get its result when their turn comes. A call names
 * what waits when it is taken, so the first alert of a storm rings at once and the same call stands for the rest.
 */
final class PhoneReceiver implements Receiver {
    private static final int DIGEST = 10_000;

    private final PhoneSettings.Way settings;
    private final ReceiverServices services;
    private final Ways ways;
    private final PhoneLogs logs;
    private final PhoneSender sender;
    private final PhoneHealth health;
    private final LateReceipts receipts;
    private final SmsText sms;
    private final SmsText smsWithoutReplies;
    private final boolean calls;
    private final boolean takesAnswers;

    /** @throws IllegalArgumentException naming the config key, if the provider's address is invalid or not allowed */
    PhoneReceiver(PhoneSettings.Way settings, ReceiverServices services, PhoneLogs logs, Ways ways) {
        this.settings = settings;
        this.services = services;
        this.logs = logs;
        this.ways = ways;
        calls = settings.way() == ContactMethodKind.CALL;
        takesAnswers = settings.phone().takesAnswers();
        sms = smsText(settings, services);
        smsWithoutReplies =
                new SmsText(settings.zone(), services.links(settings.phone().link()), false);
        PhoneProvider provider = settings.phone().provider(services);
        sender = new PhoneSender(settings, provider, logs);
        health = new PhoneHealth(settings, ways, logs);
        receipts = new LateReceipts(provider, health);
    }

    @Override
    public int digest() {
        return DIGEST;
    }

    @Override
    public boolean gathersAnswers() {
        return !calls;
    }

    /** That of an earlier attempt may have to end first. */
    @Override
    public Duration longestAttempt() {
        return PhoneSender.LONGEST_CALL.multipliedBy(2).plusMinutes(1);
    }

    @Override
    public Optional<DeliveryResult.Skip> skips(Notification one) {
        return settings.deliveryTraits()
                .filter()
                .skips(one, "the person was not notified of the alert")
                .map(DeliveryResult.Skip::new);
    }

    @Override
    public String preview(Notification one) {
        return preview(settings, services, one);
    }

    private static SmsText smsText(PhoneSettings.Way settings, ReceiverServices services) {
        PhoneSettings phone = settings.phone();
        return new SmsText(
                settings.zone(),
                services.links(phone.link()),
                phone.takesAnswers() && phone.account().takesReplies());
    }

    /** What a call would say or an SMS would contain; needs no store. */
    static String preview(PhoneSettings.Way settings, ReceiverServices services, Notification one) {
        if (settings.way() == ContactMethodKind.CALL) {
            return CallText.GREETING
                    + CallText.sentences(new Summary(1, 0, List.of(one.alert())), settings.zone())
                    + (settings.phone().takesAnswers() ? CallText.KEYS : "");
        }
        SmsText sms = smsText(settings, services);
        return ChangeFilter.asks(one)
                ? sms.of(one)
                : sms.ofNotices(List.of(one), services.now().get());
    }

    @Override
    public Future<DeliveryResult> deliver(Notification notification) {
        return deliver(List.of(notification));
    }

    @Override
    public Future<DeliveryResult> deliver(Digest digest) {
        return deliver(digest.notifications());
    }

    private Future<DeliveryResult> deliver(List<Notification> notifications) {
        return ways.number(settings.person())
                .compose(number -> number.isEmpty()
                        ? skipped(settings.person() + " has no confirmed phone number")
                        : deliver(notifications, number.get()))
                .recover(fault -> refused(fault, true));
    }

    private Future<DeliveryResult> deliver(List<Notification> notifications, String number) {
        Future<PhoneLog> log = logs.read(settings.name())
                .compose(read -> read.messages.stream().anyMatch(one -> one.unjudged)
                        ? health.update()
                        : Future.succeededFuture(read));
        Future<List<Waiting>> waiting = logs.waiting(settings.name());
        return Future.all(log, waiting)
                .compose(read -> log.result()
                        .open()
                        .map(open -> sender.resume(open, number)
                                .compose(over -> calls ? nameLate(open) : Future.succeededFuture())
                                .compose(named -> deliver(notifications, number)))
                        .orElseGet(() -> decide(notifications, number, log.result(), waiting.result())));
    }

    private Future<DeliveryResult> decide(
            List<Notification> notifications, String number, PhoneLog log, List<Waiting> waiting) {
        Instant now = logs.clock().instant();
        PhoneResults earlier = new PhoneResults(log, calls, now);
        Optional<DeliveryResult> late = earlier.ofLateFailure(notifications);
        if (late.isPresent()) {
            return Future.succeededFuture(late.get());
        }
        Map<String, Long> answered = waiting.stream()
                .filter(one -> !one.present().unanswered())
                .collect(Collectors.toMap(Waiting::alertId, Waiting::revision));
        List<Notification> asking = notifications.stream()
                .filter(ChangeFilter::asks)
                // also what was answered in the very call or SMS that stands for it
                .filter(one -> answered.getOrDefault(one.alertId(), 0L) < one.revision() || earlier.isDelivered(one))
                .toList();
        List<Notification> notices =
                notifications.stream().filter(one -> !ChangeFilter.asks(one)).toList();
        if (asking.isEmpty() && (calls || notices.isEmpty())) {
            return tellWhoTookIt(notices, log);
        }
        List<Notification> untold =
                asking.stream().filter(one -> !earlier.decide(one)).toList();
        if (untold.isEmpty()
                && (calls || notices.stream().allMatch(one -> earlier.told(one).isPresent()))) {
            return Future.succeededFuture(
                    asking.isEmpty()
                            ? earlier.of(earlier.told(notices.getFirst()).orElseThrow(), notices)
                            : earlier.of(asking));
        }
        HourlyLimit limit = new HourlyLimit(settings, log, now);
        Optional<DeliveryResult> held = limit.holdsBack(untold, due(waiting, now));
        if (held.isPresent()) {
            return held.get() instanceof DeliveryResult.Skip
                    ? tellOf(limit).map(held.get())
                    : Future.succeededFuture(held.get());
        }
        PhoneMessage message = new PhoneMessage(UUID.randomUUID().toString(), now, false);
        if (!untold.isEmpty()) {
            asking.forEach(one -> message.named.put(
                    one.alertId(), new Named(one.revision(), one.alert().severity(), Role.ASKED)));
            due(waiting, now).forEach(one -> message.named.put(one.alertId(), named(one, Role.ASKED)));
        }
        if (!calls) {
            notices.forEach(one -> message.notices.put(one.alertId(), one.revision()));
        }
        return wording(message, asking, notices, log)
                .compose(wording -> sender.send(message, number, true, wording))
                .onSuccess(receipts::watch)
                .compose(over -> health.update()
                        .compose(after -> calls && !over.reached() ? nameLate(over) : Future.succeededFuture(after))
                        .map(after ->
                                new PhoneResults(after, calls, logs.clock().instant()).of(over, asking)));
    }

    private static List<Waiting> due(List<Waiting> waiting, Instant now) {
        return waiting.stream().filter(one -> one.asksAt(now)).toList();
    }

    private static Named named(Waiting one, Role role) {
        return new Named(one.revision(), one.present().severity(), role);
    }

    private Future<Wording> wording(
            PhoneMessage message, List<Notification> asking, List<Notification> notices, PhoneLog log) {
        Map<String, Alert> known = new HashMap<>();
        asking.forEach(one -> known.put(one.alertId(), one.alert()));
        if (calls) {
            return CallText.of(message.id, message.named, known, log, logs, settings.zone())
                    .map(text -> {
                        message.said = text;
                        return spoken(text, takesAnswers);
                    });
        }
        if (message.named.isEmpty()) {
            return Future.succeededFuture(written(text -> text.ofNotices(notices, message.at)));
        }
        return message.named.size() == 1 && notices.isEmpty()
                ? Future.succeededFuture(written(text -> text.of(asking.get(0))))
                : Summary.of(message.named, known, logs)
                        .map(asked -> written(text -> text.of(asked, notices, message.at)));
    }

    /** With callbacks, the next turn repeats the text. */
    private static Wording spoken(String text, boolean callbacks) {
        String once = CallText.GREETING + text;
        return new Wording(callbacks ? once : null, once + " Again: " + text + CallText.GOODBYE);
    }

    private Wording written(Function<SmsText, String> text) {
        return new Wording(takesAnswers ? text.apply(sms) : null, text.apply(smsWithoutReplies));
    }

    /** Lets a call that nobody took stand for what is due at its end, and for nothing that is due later. */
    private Future<PhoneLog> nameLate(PhoneMessage message) {
        Instant now = logs.clock().instant();
        return logs.waiting(settings.name())
                .compose(waiting -> logs.change(settings.name(), log -> {
                    log.find(message.id).filter(one -> !one.reached()).ifPresent(missed -> {
                        waiting.stream()
                                .filter(one -> one.due().isAfter(now))
                                .forEach(one -> missed.named.remove(one.alertId()));
                        due(waiting, now)
                                .forEach(one -> missed.named.putIfAbsent(one.alertId(), named(one, Role.LATE)));
                    });
                    return log;
                }));
    }

    private Future<Void> tellOf(HourlyLimit limit) {
        return logs.change(settings.name(), log -> log.tellOfLimit(limit.now()))
                .compose(first -> first ? tell(limit.notice()) : Future.succeededFuture());
    }

    /** A person who was called learns who has acknowledged, without another call; SMS and push say that themselves. */
    private Future<DeliveryResult> tellWhoTookIt(List<Notification> notices, PhoneLog log) {
        List<Notification> called = notices.stream()
                .filter(one -> !log.isFirstAbout(one.alertId(), Severity.INFO))
                .toList();
        if (called.isEmpty()) {
            return skipped("acknowledged or over by now");
        }
        return logs.isNotified(called.get(0).alertId(), settings.person())
                .compose(notified -> notified
                        ? Future.succeededFuture()
                        : tell(sms.ofNotices(called, logs.clock().instant())))
                .compose(told -> skipped("nobody is woken for this change; another contact method tells it"));
    }

    private Future<Void> tell(String text) {
        return ways.tellElsewhere(settings.person(), settings.way(), text).otherwiseEmpty();
    }

    private static Future<DeliveryResult> skipped(String why) {
        return Future.succeededFuture(new DeliveryResult.Skip(why));
    }

    /** @param own whether the number is the person's, and not one that is still to be confirmed */
    private Future<DeliveryResult> refused(Throwable fault, boolean own) {
        if (!(fault instanceof Refusal refusal)) {
            return Future.failedFuture(fault);
        }
        if (!own || refusal.result() instanceof DeliveryResult.Unsent) {
            return Future.succeededFuture(refusal.result());
        }
        return (refusal.scope() == Refusal.Scope.NUMBER ? health.fails(refusal.getMessage()) : health.refused())
                .map(refusal.result());
    }

    @Override
    public Future<DeliveryResult> deliver(PlainText text) {
        PhoneMessage message =
                new PhoneMessage(UUID.randomUUID().toString(), logs.clock().instant(), true);
        boolean test = text.purpose().isTest();
        boolean page = text.purpose() == PlainText.Purpose.TEST_PAGE;
        message.testPage = page ? TestPage.id(text.testAt()) : null;
        boolean confirmed = text.purpose() != PlainText.Purpose.CODE;
        message.toOwnNumber = confirmed;
        Wording wording = calls
                ? spoken(CallText.speakable(text.text()), takesAnswers && test)
                : written(words -> page ? words.ofTestPage(settings.name(), text) : SmsText.plain(text));
        return sender.send(message, text.number(), confirmed, wording)
                .compose(
                        over -> confirmed && over.confirmed() ? health.works().map(over) : Future.succeededFuture(over))
                .map(over -> result(over, test && (calls || sms.takesReplies())))
                .recover(fault -> refused(fault, false));
    }

    /** @param testsAnswers whether the text fails if the person could not have answered it */
    private DeliveryResult result(PhoneMessage plain, boolean testsAnswers) {
        if (testsAnswers && (plain.callbackRefusal != null || plain.lacksCallback() && (calls || plain.reached()))) {
            return new DeliveryResult.GiveUp(plain.callbackProblem());
        }
        return plain.reached() ? plain.delivered(Map.of()) : new DeliveryResult.GiveUp(plain.detail);
    }

    @Override
    public Future<?> tryConnection() {
        return settings.phone().provider(services).tryConnection();
    }

    @Override
    public Future<Void> close() {
        receipts.close();
        return sender.close();
    }
}
