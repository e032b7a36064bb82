package io.tocsin.notify.dispatch;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.monitor.port.Queries;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.GroupReceiver;
import io.tocsin.notify.Receiver;
import io.tocsin.notify.ReceiverHealth;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.dispatch.MemberDeliveryStatus.ConnectionFailure;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.store.FencedException;
import io.tocsin.store.LeaseHeldException;
import io.tocsin.store.Outbox;
import io.tocsin.tracking.Notification;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.MessageConsumer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Delivers the notifications that are due to one receiver. Reads the outbox at the start, when a commit adds
 * notifications, and when the next attempt is due. A slow receiver delays no other one. Of several members, one
 * delivers to a receiver at a time.
 */
public final class DispatchVerticle extends VerticleBase {
    private static final String RELEASE = "release";
    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(3);

    /** How often notifications that wait for a daily limit are looked at: a more urgent one may have become due. */
    private static final Duration HELD_BY_QUOTA = Duration.ofSeconds(5);

    /** How long after it was last needed a dispatcher that {@linkplain #onDemand runs on demand} becomes dormant. */
    private static final Duration DORMANT_AFTER = Duration.ofHours(1);

    /** An attempt that takes this long may be one that gets no connection, which it would tell only after 8 seconds. */
    private static final Duration SLOW_ATTEMPT = Duration.ofSeconds(2);

    private volatile ReceiverSettings settings;
    private final String name;
    private Receiver receiver;
    private final Outbox outbox;
    private final Clock clock;
    private final DispatchMeters meters;
    private final DispatchLog log;
    private DeliveryAttempts attempts;
    private final DeliveryStatus status = new DeliveryStatus();
    private final IncidentHandover handover = new IncidentHandover();
    private TimerClock timers;

    private Duration stopTimeout = Duration.ofSeconds(3);
    private BooleanSupplier sends = () -> true;
    private boolean shared;
    private Runnable suspect = () -> {};
    private BooleanSupplier marked = () -> false;
    private Function<List<Notification>, Future<List<Notification>>> refresh = Future::succeededFuture;
    private MessageRecorder sentMessages;
    private OutboxClient outboxClient;
    private OutcomeRecorder recorder;
    private EndAfterStart ends;
    private ReceiverLeaseClient lease;

    /** Alerts with a notification that is being sent or recorded; their next notification has to wait. */
    private final Set<String> busy = new HashSet<>();

    /** Those of them whose trigger is merged into that of another alert, and so takes no room at the receiver. */
    private final Set<String> merged = new HashSet<>();

    /** The attempts that have no result yet. */
    private final Set<Future<?>> underWay = new HashSet<>();

    private MessageConsumer<?> wakeUps;
    private WakeTimer wakeTimer;
    private boolean onDemand;

    /** When it was last woken, if it runs on demand; null while it is dormant. */
    private Instant neededAt;

    private boolean querying;
    private boolean queryAgain;
    private boolean querySoon;
    private Promise<Void> stopping;

    /**
     * Dispatches to one receiver.
     *
     * @param name to which its notifications are addressed: the receiver's name, or another such as its former one
     * @param settings its name and rate
     * @param receiver the receiver; closed when this verticle stops
     * @param outbox the waiting notifications
     * @param clock the time
     * @param registry counts results
     * @param health called on the event loop when the receiver works for the first time or again, fails, or a
     *     notification was given up
     */
    public DispatchVerticle(
            String name,
            ReceiverSettings settings,
            Receiver receiver,
            Outbox outbox,
            Clock clock,
            MeterRegistry registry,
            Consumer<ReceiverHealth> health) {
        this.settings = settings;
        this.name = name;
        this.outbox = outbox;
        this.receiver = withGroups(receiver);
        this.clock = clock;
        this.meters = new DispatchMeters(registry, name, clock::instant);
        this.log = new DispatchLog(name, receiver.logged(), health);
        this.attempts = attempts();
    }

    private Receiver withGroups(Receiver plain) {
        return plain instanceof GroupReceiver grouped
                ? new GroupDelivery(name, grouped, outbox, some -> refresh.apply(some))
                : plain;
    }

    private DeliveryAttempts attempts() {
        OutageMessages messages = new OutageMessages(
                receiver, settings.updatesInPlace(), alertId -> outbox.progress(name, alertId), this::attempted);
        return new DeliveryAttempts(
                receiver, settings, messages, new DeliveryThrottle(settings.rate()), clock::instant, meters, log);
    }

    /** Enters the messages that the receiver accepts in the record for reports. */
    public DispatchVerticle recordedBy(MessageRecorder record) {
        sentMessages = record;
        return this;
    }

    private void attempted(List<Notification> notifications, boolean quiet, Instant at, DeliveryResult result) {
        if (sentMessages != null && receiver.logged()) {
            sentMessages.attempted(settings, notifications, quiet, at, result);
        }
    }

    /** Sets how long attempts under way may take when the verticle stops, in real time, whatever time a test sets. */
    DispatchVerticle waitingFor(Duration stop) {
        this.stopTimeout = stop;
        return this;
    }

    /**
     * For one of several members; see {@link #recheck}.
     *
     * @param sends whether this member should deliver to the receiver; called often, on the event loop
     * @param shared whether other members write to the outbox too, so that a wake-up may get lost
     */
    public DispatchVerticle sendingWhen(BooleanSupplier sends, boolean shared) {
        this.sends = sends;
        this.shared = shared;
        return this;
    }

    /** Calls {@code suspect} on the event loop when an attempt is slow or has to be repeated, if other members share the outbox. */
    public DispatchVerticle suspecting(Runnable suspect) {
        this.suspect = suspect;
        return this;
    }

    /** As {@link Receiver#tryConnection}, with the settings in force. Any thread, once the verticle runs. */
    public Future<?> tryConnection() {
        Promise<Void> tried = Promise.promise();
        context.runOnContext(turn -> Future.succeededFuture()
                .compose(begin -> receiver.tryConnection().<Void>mapEmpty())
                .onComplete(tried));
        return tried.future();
    }

    /**
     * For one of many receivers that are seldom used. It is dormant, without lease, timer and meters, until a commit has a
     * notification for it or it is {@linkplain #wake woken}, and again once nothing has waited for a while.
     */
    public DispatchVerticle onDemand() {
        onDemand = true;
        return this;
    }

    /**
     * For a receiver that can be the contact method of a person. One that is marked as failing gets few notifications, and urgent
     * ones, so a new one does not wait for the circuit breaker.
     *
     * @param is whether it is one at present; called on the event loop
     * @param failing whether it is marked as failing; likewise
     */
    public DispatchVerticle contactMethodWhen(BooleanSupplier is, BooleanSupplier failing) {
        log.contactMethodWhen(is);
        marked = failing;
        return this;
    }

    /**
     * For a receiver that keeps incidents and may have been renamed.
     *
     * @param formerNames the dispatchers of removed receivers with the same incidents; called often, on the event loop
     */
    public DispatchVerticle succeeding(Supplier<List<DispatchVerticle>> formerNames) {
        handover.follow(
                () -> formerNames.get().stream().map(one -> one.handover).toList());
        return this;
    }

    /** Has a dispatcher that runs {@link #onDemand} get or stay ready. Any thread. */
    public void wake() {
        context.runOnContext(poked -> {
            boolean wasDormant = isDormant();
            needed();
            if (wasDormant) {
                sendDue();
            }
        });
    }

    private void needed() {
        neededAt = clock.instant();
        meters.register();
    }

    private boolean isDormant() {
        return onDemand && neededAt == null;
    }

    /** Gives notifications that have waited the present figures of their alerts. */
    public DispatchVerticle figuresFrom(Port<Queries> owners) {
        refresh = new AlertRefresher(owners, clock::instant)::update;
        return this;
    }

    /** Keeps within a daily limit, which other receivers may share. */
    public DispatchVerticle limitedBy(DailyQuota quota) {
        attempts.limitBy(quota);
        return this;
    }

    /**
     * Checks again whether this member should deliver: acquires the receiver's lease, or finishes open deliveries and
     * releases it. Any thread.
     */
    public void recheck() {
        if (context != null) {
            context.runOnContext(poked -> sendDue());
        }
    }

    /**
     * Delivers by other settings of the same name from now on. Attempts under way end as they began, and the lease is kept, so
     * nothing is sent twice. What has failed is tried again at once. Any thread, once the verticle runs.
     *
     * @param quota null without a daily limit
     */
    public Future<Void> replace(ReceiverSettings changed, Receiver next, DailyQuota quota) {
        Promise<Void> replaced = Promise.promise();
        context.runOnContext(turn -> {
            Receiver former = receiver;
            settings = changed;
            receiver = withGroups(next);
            describeToOutbox();
            attempts = attempts();
            attempts.limitBy(quota);
            meters.circuit.set(0);
            log.logs(next.logged());
            Future.join(List.copyOf(underWay))
                    .onComplete(ended -> context.runOnContext(recorded -> {
                        former.close();
                        outbox.retryNow(name, clock.instant());
                        sendDue();
                    }));
            replaced.complete();
        });
        return replaced.future();
    }

    /** Removes the gauges of a verticle that has stopped, so that another one of its name can have them. */
    public void removeGauges() {
        meters.removeGauges();
    }

    /** How deliveries have gone since the start, and what waits. Any thread. */
    MemberDeliveryStatus status(String member, Map<String, ConnectionFailure> disconnected) {
        return meters.status(status, settings, member, disconnected.get(settings.name()));
    }

    @Override
    public Future<?> start() {
        timers = TimerClock.of(vertx, clock);
        wakeTimer = new WakeTimer(timers, shared, () -> context.runOnContext(woken -> sendDue()));

        describeToOutbox();
        outboxClient = new OutboxClient(outbox, meters, log, context);
        recorder = new OutcomeRecorder(outboxClient, timers, context);
        ends = new EndAfterStart(outboxClient, handover, clock::instant);
        lease = new ReceiverLeaseClient(
                receiver, () -> !isDormant() && sends.getAsBoolean(), () -> outbox.hasUnstored(name), meters, log);
        wakeUps = vertx.eventBus().consumer(Address.OUTBOX + name, message -> {
            needed();
            if (marked.getAsBoolean()) {
                attempts.probeNow(clock.instant());
            }
            sendDue();
        });
        if (!onDemand) {
            meters.register();
        }
        vertx.eventBus().<Long>localConsumer(Address.CLOCK, jump -> clockJumped(Duration.ofMillis(jump.body())));
        sendDue();
        return wakeUps.completion();
    }

    private void describeToOutbox() {
        outbox.keepsIncidents(name, settings.keepsIncidents());
        // the log takes a storm as fast as it comes, so turns would only cost time
        outbox.takesTurns(name, receiver.logged());
    }

    @Override
    public Future<?> stop() {
        stopping = Promise.promise();
        wakeTimer.cancel();
        if (busy.isEmpty()) {
            stopping.complete();
        }
        return wakeUps.unregister()
                .transform(gone -> stopping.future().timeout(stopTimeout.toMillis(), TimeUnit.MILLISECONDS))
                .transform(finished -> outboxClient.idle())
                .transform(quiet -> releaseLease())
                .transform(left -> receiver.close());
    }

    /** Releases the lease, so that another member can deliver at once. */
    private Future<?> releaseLease() {
        if (!lease.held()) {
            return Future.succeededFuture();
        }
        log.stopped(busy.size());
        return lease.releaseSilently(outboxClient).timeout(RELEASE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** What waits is due as much later or earlier as the clock has jumped. */
    private void clockJumped(Duration by) {
        attempts.clockJumped(by);
        lease.clockJumped(by);
        outboxClient
                .call(outbox -> outbox.clockJumped(name, by).thenApply(done -> true))
                .onComplete(done -> sendDue());
    }

    private void sendDue() {
        if (stopping != null || querying) {
            queryAgain = querying;
            return;
        }
        Instant at = clock.instant();
        if (onDemand
                && neededAt != null
                && neededAt.plus(DORMANT_AFTER).isBefore(at)
                && busy.isEmpty()
                && outbox.nextDue(name).isEmpty()) {
            neededAt = null;
        }
        if (lease.needsChange(at)) {
            changeLease();
            return;
        }
        if (isDormant() && !lease.mayDeliver()) {
            wakeTimer.cancel();
            return;
        }
        int free = attempts.room(at, busy.size() - merged.size());
        if (!lease.mayDeliver() || free <= 0) {
            wakeAt(lease.mayDeliver() ? attempts.nextStartAt(at) : wakeTimer.latest(at), at);
            return;
        }
        querying = true;
        queryAgain = false;
        Receiver asked = receiver;
        outboxClient
                .call(outbox -> outbox.due(name, at, attempts.capacity(free), Set.copyOf(busy)))
                .map(due -> settings.keepsIncidents() ? handover.begin(due) : due)
                .compose(ends::sendable)
                .compose(due ->
                        asked instanceof GroupDelivery groups ? groups.next(due, at) : Future.succeededFuture(due))
                .compose(refresh)
                // what was selected for settings that are replaced by now is queried again
                .onSuccess(due -> sendAll(asked == receiver ? due : List.of(), at))
                .onFailure(error -> outboxFailed("due", error));
    }

    /** Acquires or releases the lease once no delivery is under way; the end of the last one comes back here. */
    private void changeLease() {
        if (!busy.isEmpty()) {
            return;
        }
        wakeTimer.cancel();
        querying = true;
        if (receiver instanceof GroupDelivery groups) {
            groups.outdated();
        }
        // a count of the backlog would report what waits for the next member as waiting here
        outboxClient
                .idle()
                .compose(idle -> lease.change(outboxClient))
                .onSuccess(done -> {
                    querying = false;
                    outboxClient.succeeded();
                    sendDue();
                })
                .onFailure(error -> outboxFailed(lease.held() ? RELEASE : "take_up", error));
    }

    private void sendAll(List<Notification> due, Instant queried) {
        querying = false;
        outboxClient.succeeded();
        if (stopping != null) {
            return;
        }
        // deliveries may have ended, or the receiver may have asked for a pause, since the outbox was queried
        int free = attempts.room(clock.instant(), busy.size() - merged.size());
        List<DeliveryDecision> skipped = attempts.skipped(due); // what is sent now must not change that
        Instant now = clock.instant();
        Optional<Instant> gathered = attempts.gatherUntil(due, now);
        if (gathered.isPresent()) {
            record(skipped);
            if (queryAgain) {
                sendDueSoon();
            } else {
                wakeAt(lease.earlier(gathered.get(), now), now);
            }
            return;
        }
        List<List<Notification>> messages = attempts.messages(due, free);
        messages.forEach(this::send);
        handover.keepOnly(busy);
        record(skipped);
        boolean full = due.size() >= attempts.capacity(free);
        int begun = messages.stream().mapToInt(List::size).sum();
        if (full || attempts.heldByQuota()) {
            outboxClient.countBacklog(name, clock.instant());
        }
        if (attempts.heldByQuota() && !queryAgain) {
            Instant at = clock.instant();
            wakeAt(at.plus(HELD_BY_QUOTA), at);
            return;
        }
        if (queryAgain || full || begun + skipped.size() < due.size()) {
            sendDueSoon();
            return;
        }
        if (due.isEmpty()) {
            outboxClient.countBacklog(name);
        }
        sleepUntilNextDue(queried);
    }

    /**
     * Nothing else was due at the time of the query: sleeps until something is, unless that time has come meanwhile. The end of
     * each delivery queries the outbox again too.
     */
    private void sleepUntilNextDue(Instant queried) {
        Instant at = clock.instant();
        Optional<Instant> next = outbox.nextDue(name);
        if (next.filter(due -> due.isAfter(queried) && !due.isAfter(at)).isPresent()) {
            sendDueSoon();
        } else {
            wakeAt(lease.earlier(wakeTimer.end(next, at), at), at);
        }
    }

    private void wakeAt(Instant wake, Instant at) {
        if (stopping == null) {
            wakeTimer.until(wake, at);
        }
    }

    private void send(List<Notification> message) {
        Instant begun = clock.instant();
        message.forEach(one -> busy.add(one.alertId()));
        // the settings may be replaced meanwhile
        DeliveryAttempts begunBy = attempts;
        List<Notification> others = begunBy.merged(message);
        others.forEach(one -> merged.add(one.alertId()));
        Future<DeliveryResult> attempt = begunBy.begin(message, begun);
        underWay.add(attempt);
        if (shared) {
            watch(attempt);
        }
        attempt.onSuccess(outcome -> context.runOnContext(here -> {
            underWay.remove(attempt);
            if (begunBy.unsent(outcome, begun)) {
                timers.after(ReceiverLeaseClient.RETRY, () -> context.runOnContext(again -> ended(message)));
                return;
            }
            if (others.isEmpty() || outcome instanceof DeliveryResult.Delivered) {
                record(begunBy.decide(message, begun, outcome));
            } else {
                record(begunBy.decide(message.subList(0, 1), begun, outcome));
                ended(others);
            }
            status.ended(outcome);
        }));
    }

    private void watch(Future<DeliveryResult> attempt) {
        Runnable cancel = timers.after(SLOW_ATTEMPT, suspect);
        attempt.onSuccess(outcome -> context.runOnContext(here -> {
            cancel.run();
            if (outcome instanceof DeliveryResult.Retry) {
                suspect.run();
            }
        }));
    }

    private void record(List<DeliveryDecision> decisions) {
        if (decisions.isEmpty()) {
            return;
        }
        status.add(decisions);
        List<Notification> notifications =
                decisions.stream().map(DeliveryDecision::notification).toList();
        notifications.forEach(one -> busy.add(one.alertId()));
        recorder.record(decisions).onComplete(recorded -> {
            if (recorded.failed()) {
                lease.lost();
            }
            ended(notifications);
            if (recorded.failed()) {
                // the member that delivers now has to send the current state after what this one sent
                vertx.eventBus().publish(Address.OUTBOX + name, "");
            }
        });
    }

    private void ended(List<Notification> notifications) {
        notifications.forEach(one -> busy.remove(one.alertId()));
        notifications.forEach(one -> merged.remove(one.alertId()));
        notifications.forEach(one -> handover.ended(one.alertId()));
        if (stopping != null && busy.isEmpty()) {
            stopping.tryComplete();
        }
        sendDueSoon();
    }

    /** Queries after what waits on the event loop: other receivers, and further ends of deliveries, which share one query. */
    private void sendDueSoon() {
        if (!querySoon) {
            querySoon = true;
            context.runOnContext(next -> {
                querySoon = false;
                sendDue();
            });
        }
    }

    private void outboxFailed(String what, Throwable error) {
        querying = false;
        handover.keepOnly(busy);
        Instant at = clock.instant();
        if (error instanceof FencedException) {
            lease.lost();
            sendDue();
        } else if (error instanceof LeaseHeldException) {
            wakeAt(at.plus(ReceiverLeaseClient.RETRY), at);
        } else if (what.equals(RELEASE)) {
            lease.postponeRelease(at.plus(outboxClient.failed(what, error)));
            sendDue();
        } else {
            wakeAt(at.plus(outboxClient.failed(what, error)), at);
        }
    }

    /** Records delivery results, retrying while the store is away: what was sent must not be sent again. */
    private static final class OutcomeRecorder {
        private final OutboxClient outboxClient;
        private final TimerClock timers;
        private final Context context;

        OutcomeRecorder(OutboxClient outboxClient, TimerClock timers, Context context) {
            this.outboxClient = outboxClient;
            this.timers = timers;
            this.context = context;
        }

        /** Completes when all are recorded; fails if another member delivers to the receiver by now. */
        Future<?> record(List<DeliveryDecision> decisions) {
            return Future.join(decisions.stream().map(this::record).toList());
        }

        private Future<Boolean> record(DeliveryDecision decision) {
            return outboxClient
                    .call(outbox -> outbox.record(
                                    decision.notification(),
                                    decision.attempt(),
                                    decision.state(),
                                    decision.detail(),
                                    decision.nextAttemptAt())
                            .thenApply(done -> true))
                    .recover(error -> error instanceof FencedException
                            ? Future.failedFuture(error)
                            : again(decision, outboxClient.failed("record", error)));
        }

        private Future<Boolean> again(DeliveryDecision decision, Duration wait) {
            Promise<Boolean> promise = Promise.promise();
            timers.after(
                    wait, () -> context.runOnContext(woken -> record(decision).onComplete(promise)));
            return promise.future();
        }
    }
}
