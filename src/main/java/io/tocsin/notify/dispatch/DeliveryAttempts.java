package io.tocsin.notify.dispatch;

import io.tocsin.model.AlertState;
import io.tocsin.model.Resolution;
import io.tocsin.model.Severity;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Receiver;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.store.outbox.DeliveryPlan;
import io.tocsin.store.outbox.MergedTriggers;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Circumstance;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.vertx.core.Future;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Starts delivery attempts to one receiver within its limits and decides what follows from each result. Confined to one
 * event loop.
 */
final class DeliveryAttempts {
    /** Notifications are sent as a digest if one would otherwise wait behind another that is this much younger. */
    private static final Duration MAX_OVERTAKEN_BY = Duration.ofSeconds(30);

    /** The changes of one command for several alerts are committed one after the other, within this time. */
    private static final Duration ONE_COMMAND = Duration.ofSeconds(2);

    /** Notifications that were refused twice are split into about this many messages. */
    private static final int PARTS = 16;

    private final Receiver receiver;
    private final boolean takesEnds;
    private final boolean keepsIncidents;
    private final OutageMessages messages;
    private final DeliveryThrottle throttle;
    private final Supplier<Instant> now;
    private final DispatchMeters meters;
    private final DispatchLog log;
    private final Backoff backoff =
            new Backoff(() -> ThreadLocalRandom.current().nextDouble());

    /** How many notifications that were refused twice share a message. */
    private int partSize = 1;

    /** Null without a daily limit. */
    private DailyQuota quota;

    private Instant lastDelivered = Instant.MIN;
    private boolean heldByQuota;

    DeliveryAttempts(
            Receiver receiver,
            ReceiverSettings settings,
            OutageMessages messages,
            DeliveryThrottle throttle,
            Supplier<Instant> now,
            DispatchMeters meters,
            DispatchLog log) {
        this.receiver = receiver;
        this.takesEnds = settings.takesEnds();
        this.keepsIncidents = settings.keepsIncidents();
        this.messages = messages;
        this.throttle = throttle;
        this.now = now;
        this.meters = meters;
        this.log = log;
    }

    /**
     * How many attempts may start now.
     *
     * @param underWay attempts that have not ended
     */
    int room(Instant at, int underWay) {
        return Math.min(receiver.concurrency() - underWay, throttle.room(at));
    }

    /** Counts messages against a daily limit from now on. */
    void limitBy(DailyQuota daily) {
        quota = daily;
    }

    /** Whether the latest {@link #messages} left one out because of the daily limit. */
    boolean heldByQuota() {
        return heldByQuota;
    }

    /** The clock has jumped, negative for back. */
    void clockJumped(Duration by) {
        throttle.clockJumped(by);
    }

    /** Lets the next attempt start although the circuit is open. */
    void probeNow(Instant at) {
        throttle.probeNow(at);
    }

    /** When the next attempt may start. */
    Instant nextStartAt(Instant at) {
        return throttle.nextStartAt(at);
    }

    /** How many notifications fit into this many messages. */
    int capacity(int room) {
        return Math.max(room, receiver.digest());
    }

    /** The notifications that this receiver does not need; they take no capacity. */
    List<DeliveryDecision> skipped(List<Notification> due) {
        List<DeliveryDecision> skipped = due.stream()
                .flatMap(one -> skips(one).stream()
                        .map(skip -> DeliveryDecision.skipped(one.spared(DeliveryPlan.isSuppressed(one)), skip)))
                .toList();
        skipped.forEach(decision -> meters.outcome(decision.word()));
        return skipped;
    }

    private Optional<DeliveryResult.Skip> skips(Notification one) {
        return DeliveryPlan.skips(one, takesEnds).map(DeliveryResult.Skip::new).or(() -> receiver.skips(one));
    }

    /**
     * Until when the notifications that are due wait for further answers; see {@link Receiver#gathersAnswers}. Empty if they are to be
     * sent now: the oldest has waited long enough, or one of them is no answer.
     */
    Optional<Instant> gatherUntil(List<Notification> due, Instant at) {
        if (!receiver.gathersAnswers()) {
            return Optional.empty();
        }
        List<Notification> needed =
                due.stream().filter(one -> skips(one).isEmpty()).toList();
        return needed.stream().allMatch(one -> isAnswer(one) && !one.createdAt().isAfter(at))
                ? needed.stream()
                        .map(one -> one.createdAt().plus(ONE_COMMAND))
                        .min(Instant::compareTo)
                        .filter(at::isBefore)
                : Optional.empty();
    }

    private static boolean isAnswer(Notification one) {
        Resolution end = one.alert().resolution();
        return !one.first()
                && (one.change() == ChangeKind.ACKNOWLEDGED
                        || one.change() == ChangeKind.RESOLVED && end != null && end.by() != null);
    }

    /**
     * The messages to send now. What was refused repeatedly comes after all others: the text of one notification may be the
     * reason, and a digest with it would be refused too. After the second refusal the digest is split, after the third each
     * notification has a message of its own, so that one text does not lead to thousands of messages. What some addresses
     * have already shares no message with what is new to all.
     */
    List<List<Notification>> messages(List<Notification> due, int room) {
        heldByQuota = false;
        if (room <= 0) {
            return List.of();
        }
        if (receiver instanceof GroupDelivery) {
            // they are of one group, and a part of them would have the same body as all
            List<Notification> group =
                    due.stream().filter(one -> skips(one).isEmpty()).toList();
            return !group.isEmpty() && takeQuota(group) ? List.of(group) : List.of();
        }
        if (keepsIncidents) {
            return events(due, room);
        }
        List<Notification> usual = new ArrayList<>();
        List<Notification> partly = new ArrayList<>();
        List<Notification> refusedTwice = new ArrayList<>();
        List<Notification> refusedOften = new ArrayList<>();
        due.stream().filter(one -> skips(one).isEmpty()).forEach(one -> {
            long refusals = receiver.digest() > 1 ? one.timesGivenUp() : 0;
            (one.partlyDelivered() ? partly : refusals < 2 ? usual : refusals == 2 ? refusedTwice : refusedOften)
                    .add(one);
        });
        // parts do not get smaller while they are sent one by one
        partSize = Math.max(refusedTwice.isEmpty() ? 1 : partSize, refusedTwice.size() / PARTS);
        return Stream.of(together(usual), together(partly), split(refusedTwice, partSize), split(refusedOften, 1))
                .flatMap(List::stream)
                .limit(room)
                .filter(this::takeQuota)
                .toList();
    }

    /** Each notification is an event of its own if there is room for all; otherwise the triggers of an incident share one. */
    private List<List<Notification>> events(List<Notification> due, int room) {
        List<Notification> needed =
                due.stream().filter(one -> skips(one).isEmpty()).toList();
        return (needed.size() <= room ? split(needed, 1) : MergedTriggers.of(needed))
                .stream().limit(room).filter(this::takeQuota).toList();
    }

    /** The notifications of a message that are only merged into its first one. They share its success, but no other result. */
    List<Notification> merged(List<Notification> message) {
        return keepsIncidents ? message.subList(1, message.size()) : List.of();
    }

    private boolean takeQuota(List<Notification> message) {
        if (quota == null) {
            return true;
        }
        Instant at = now.get();
        boolean critical = message.stream()
                .map(Notification::alert)
                .anyMatch(alert -> alert.severity() == Severity.CRITICAL && alert.state() == AlertState.FIRING);
        boolean taken =
                quota.take(DailyQuota.Urgency.of(critical, lastDelivered.isBefore(at.minus(DailyQuota.QUIET))), at);
        if (!taken) {
            heldByQuota = true;
            log.heldByQuota(quota.limit().messages(), at);
        }
        return taken;
    }

    private boolean isQuotaScarce() {
        return quota != null && !quota.allows(DailyQuota.Urgency.ROUTINE, now.get());
    }

    /** Only what the service accepts counts against its limit. */
    private void settleQuota(DeliveryResult outcome, Instant at) {
        if (outcome instanceof DeliveryResult.Delivered) {
            lastDelivered = at;
        } else if (quota != null) {
            quota.giveBack();
        }
    }

    private static List<List<Notification>> split(List<Notification> notifications, int size) {
        return IntStream.iterate(0, from -> from < notifications.size(), from -> from + size)
                .mapToObj(from -> notifications.subList(from, Math.min(from + size, notifications.size())))
                .toList();
    }

    /** One message a notification, or a single digest if they would wait too long otherwise. */
    private List<List<Notification>> together(List<Notification> notifications) {
        return receiver.digest() > 1
                        && notifications.size() > 1
                        && (!throttle.clearsSoon(notifications.size())
                                || isQuotaScarce()
                                || overtaken(notifications)
                                || severalRefused(notifications)
                                || severalHeldBack(notifications))
                ? List.of(notifications)
                : grouped(notifications);
    }

    /** One message for each notification, or for those of a type of alert that waited for one another, or of groups that span types. */
    private List<List<Notification>> grouped(List<Notification> notifications) {
        List<List<Notification>> messages = new ArrayList<>();
        Map<List<String>, List<Notification>> groups = new HashMap<>();
        for (Notification one : notifications) {
            boolean waited = (one.change() == ChangeKind.FIRED || one.change() == ChangeKind.RESOLVED)
                    && one.attempts().isEmpty()
                    && one.nextAttemptAt() != null
                    && one.nextAttemptAt().isAfter(one.createdAt());
            boolean spansTypes =
                    one.has(Circumstance.Kind.ANY_TYPE) && one.attempts().isEmpty();
            if ((waited || spansTypes) && receiver.digest() > 1) {
                groups.computeIfAbsent(
                                List.of(
                                        one.alert().cluster(),
                                        spansTypes ? "" : one.alert().alertType()),
                                any -> {
                                    List<Notification> message = new ArrayList<>();
                                    messages.add(message);
                                    return message;
                                })
                        .add(one);
            } else {
                messages.add(List.of(one));
            }
        }
        return messages;
    }

    /** Whether an old notification would keep waiting behind much younger ones that go first. */
    private static boolean overtaken(List<Notification> notifications) {
        Instant first = notifications.get(0).createdAt();
        return notifications.stream()
                .anyMatch(one -> one.createdAt().plus(MAX_OVERTAKEN_BY).isBefore(first));
    }

    /** Whether the receiver refused several of them, so that one message lists what it has missed. */
    private static boolean severalRefused(List<Notification> notifications) {
        return notifications.stream()
                        .filter(DeliveryDecision::givenUpBefore)
                        .limit(2)
                        .count()
                == 2;
    }

    /** Whether the end of a silence or maintenance released several of them, so that one message sums it up. */
    private static boolean severalHeldBack(List<Notification> notifications) {
        return notifications.stream()
                        .filter(one -> ChangeReason.heldBack(one.reason()))
                        .limit(2)
                        .count()
                == 2;
    }

    /** Sends one notification, or several as a digest, once. Completes on any thread and never fails. */
    Future<DeliveryResult> begin(List<Notification> notifications, Instant begun) {
        throttle.take(begun);
        Future<DeliveryResult> attempt;
        try {
            attempt = (keepsIncidents ? messages.sendMerged(notifications, begun) : messages.send(notifications, begun))
                    .timeout(receiver.longestAttempt().toMillis(), TimeUnit.MILLISECONDS);
        } catch (RuntimeException e) {
            attempt = Future.failedFuture(e);
        }
        return attempt.otherwise(error -> DeliveryResult.Retry.of(reason(error)));
    }

    private static String reason(Throwable error) {
        // only the class of an unexpected error: its text may quote a secret
        return error instanceof ReplyException reply && reply.failureType() == ReplyFailure.TIMEOUT
                ? "a part of Tocsin has not responded in time; this member may be overloaded"
                : "unexpected " + error.getClass().getSimpleName();
    }

    /** Whether nothing was sent. This is counted, but says nothing about the receiver. */
    boolean unsent(DeliveryResult outcome, Instant begun) {
        if (!(outcome instanceof DeliveryResult.Unsent)) {
            return false;
        }
        throttle.answered(outcome, now.get());
        settleQuota(outcome, begun);
        meters.outcome("unsent");
        meters.took(Duration.between(begun, now.get()));
        return true;
    }

    /** Decides, counts and logs what follows from a result for each notification of the message. */
    List<DeliveryDecision> decide(List<Notification> notifications, Instant begun, DeliveryResult outcome) {
        Instant ended = now.get();
        boolean opened = throttle.answered(outcome, ended);
        settleQuota(outcome, ended);
        int tried = notifications.stream()
                .mapToInt(one -> one.attempts().size())
                .max()
                .orElse(0);
        DeliveryDecision.SentMessage message = new DeliveryDecision.SentMessage(
                begun,
                ended,
                DeliveryDecision.SentMessage.text(outcome, notifications.size()),
                backoff.after(tried + 1));
        Notification first = notifications.get(0);
        List<DeliveryDecision> decisions = notifications.stream()
                .map(one -> DeliveryDecision.of(one, outcome, message))
                .map(one -> one.notification() == first ? one : one.inMessageOfAnother())
                .toList();
        meters.took(Duration.between(begun, ended));
        decisions.forEach(decision -> {
            meters.outcome(decision.word());
            if (decision.state() == NotificationState.SENT) {
                meters.delivered(Duration.between(decision.notification().createdAt(), ended));
            }
        });
        meters.circuit.set(throttle.open() ? 1 : 0);
        log.outcome(decisions, outcome);
        if (opened) {
            log.opened(outcome.text(), CircuitBreaker.FAILURES, CircuitBreaker.OPEN);
        } else if (throttle.open() && outcome instanceof DeliveryResult.Retry) {
            log.stillOpen(outcome.text());
        }
        return decisions;
    }
}
