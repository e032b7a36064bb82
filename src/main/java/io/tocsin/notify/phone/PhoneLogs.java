package io.tocsin.notify.phone;

import io.tocsin.bus.Address;
import io.tocsin.model.Alert;
import io.tocsin.monitor.port.Queries;
import io.tocsin.notify.dispatch.AlertRefresher;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.store.PhoneStore;
import io.tocsin.store.PhoneStore.Present;
import io.tocsin.store.PhoneStore.Waiting;
import io.tocsin.store.kept.SentMessage;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link PhoneLog} of each receiver, and the state of alerts, for one member. No future fails: without the store, the member
 * goes on with the logs as it knows them, and writes them with their next change. Thread-safe.
 */
final class PhoneLogs {
    private static final Logger LOG = LoggerFactory.getLogger(PhoneLogs.class);

    /** A storm can slow the store down that much; a provider waits for 15 seconds in all. */
    private static final Duration PATIENCE = Duration.ofSeconds(4);

    private final Vertx vertx;
    private final PhoneStore store;
    private final AlertRefresher owners;
    private final TimerClock clock;
    private final Map<String, Copy> copies = new ConcurrentHashMap<>();

    private record Copy(long version, String document) {}

    /** For one member. */
    PhoneLogs(Vertx vertx, PhoneStore store, Port<Queries> owners, TimerClock clock) {
        this.vertx = vertx;
        this.store = store;
        this.owners = new AlertRefresher(owners, clock::instant);
        this.clock = clock;
    }

    TimerClock clock() {
        return clock;
    }

    /** Tells all members that the log of a receiver has a report. */
    void announce(String receiver) {
        vertx.eventBus().publish(Address.PHONE + receiver, "");
    }

    /** Runs an action after each {@link #announce}, on the context of the caller. */
    MessageConsumer<String> listen(String receiver, Runnable action) {
        return vertx.eventBus().consumer(Address.PHONE + receiver, announced -> action.run());
    }

    /** A log of the caller's own. */
    Future<PhoneLog> read(String receiver) {
        return blocking(
                () -> {
                    String stored = store.logs().read(receiver);
                    PhoneLog log = newer(receiver, stored);
                    keep(receiver, new Copy(log.version, log.encode()));
                    return log;
                },
                () -> newer(receiver, null));
    }

    /**
     * Changes a log; changes of several members are made one after the other.
     *
     * @param change quick; may be called several times, on any thread, each time with a log of its own
     * @return the result of the call that counts
     */
    <T> Future<T> change(String receiver, Function<PhoneLog, T> change) {
        Change<T> pending = new Change<>(receiver, change);
        Context context = vertx.getOrCreateContext();
        return orElse(
                () -> Future.fromCompletionStage(store.logs().update(receiver, pending::inStore), context)
                        .map(stored -> pending.stored()),
                pending::inMemory);
    }

    /** A change that counts once, also if the store gets to it after the member has gone on without. */
    private final class Change<T> {
        private final String receiver;
        private final Function<PhoneLog, T> change;
        private boolean madeInMemory;
        private Copy changed;
        private T result;

        /** The calls or SMS that the provider has accepted with this change, or whose outcome it has changed. */
        private List<SentMessage> news;

        Change(String receiver, Function<PhoneLog, T> change) {
            this.receiver = receiver;
            this.change = change;
        }

        synchronized String inStore(String stored) {
            if (madeInMemory) {
                return newer(receiver, stored).encode();
            }
            apply(stored);
            return changed.document;
        }

        synchronized T stored() {
            keep(receiver, changed);
            news.forEach(store.messages()::add);
            return result;
        }

        synchronized T inMemory() {
            madeInMemory = true;
            // the sender and the provider's callbacks have threads of their own, and no transaction orders them here
            synchronized (copies) {
                if (changed == null) {
                    apply(null);
                }
                return stored();
            }
        }

        private void apply(String stored) {
            PhoneLog log = newer(receiver, stored);
            Map<String, SentMessage.Outcome> before = log.outcomes();
            result = change.apply(log);
            log.version++;
            news = log.messages.stream()
                    .filter(one -> one.reference != null && one.reportedOutcome() != before.get(one.id))
                    .map(one -> one.asSent(receiver, log.version))
                    .toList();
            changed = new Copy(log.version, log.encode());
        }
    }

    private PhoneLog newer(String receiver, String stored) {
        PhoneLog log = PhoneLog.decode(stored);
        Copy copy = copies.get(receiver);
        return copy != null && copy.version > log.version ? PhoneLog.decode(copy.document) : log;
    }

    private void keep(String receiver, Copy copy) {
        copies.merge(receiver, copy, (old, fresh) -> old.version > fresh.version ? old : fresh);
    }

    /** As {@link PhoneStore#waiting}, with what suppresses those that have waited; none without the store. */
    Future<List<Waiting>> waiting(String receiver) {
        return blocking(() -> store.waiting(receiver, PhoneLog.MOST_NAMED), List::<Waiting>of)
                .compose(waiting -> owners.suppressions(lateByCluster(waiting))
                        .map(found -> waiting.stream()
                                .map(one -> one.suppressed(found.get(one.alertId())))
                                .toList()));
    }

    private Map<String, List<String>> lateByCluster(List<Waiting> waiting) {
        Instant late = clock.instant().minus(AlertRefresher.LATE);
        return waiting.stream()
                .filter(one -> one.present().unanswered() && one.createdAt().isBefore(late))
                .collect(Collectors.groupingBy(
                        Waiting::cluster, Collectors.mapping(Waiting::alertId, Collectors.toList())));
    }

    /** Has the notifications that count as sent by a message delivered anew; nothing without the store. */
    Future<Void> reopen(String receiver, PhoneMessage message) {
        Set<String> alertIds = new HashSet<>(message.named.keySet());
        alertIds.addAll(message.notices.keySet());
        Context context = vertx.getOrCreateContext();
        Supplier<CompletionStage<Integer>> reopen = () -> store.outbox()
                .reopen(receiver, alertIds, attempt -> PhoneResults.isOf(attempt, message), clock.instant());
        return orElse(
                        () -> Future.fromCompletionStage(reopen.get(), context)
                                .onSuccess(reopened -> vertx.eventBus().publish(Address.OUTBOX + receiver, "")),
                        () -> 0)
                .mapEmpty();
    }

    /** As {@link PhoneStore#states}; none without the store. */
    Future<Map<String, Present>> states(Collection<String> alertIds) {
        return blocking(() -> store.states(alertIds), Map::of);
    }

    /** Whether an SMS or a push message has told a person of an alert. */
    Future<Boolean> isNotified(String alertId, String person) {
        List<String> others = List.of(ContactMethodKind.SMS.receiver(person), ContactMethodKind.PUSH.receiver(person));
        return blocking(() -> store.notified(alertId).stream().anyMatch(others::contains), () -> false);
    }

    /** Those of a few alerts that are stored, in their order; none without the store. */
    Future<List<Alert>> alerts(List<String> alertIds) {
        return read(alertIds, store::alert);
    }

    /** The same, with each alert replaced by the one that has taken over its escalation. */
    Future<List<Alert>> latestReturns(List<String> alertIds) {
        return read(alertIds, store::latestReturn);
    }

    private Future<List<Alert>> read(List<String> alertIds, Function<String, Optional<Alert>> find) {
        return alertIds.isEmpty()
                ? Future.succeededFuture(List.of())
                : blocking(
                        () -> alertIds.stream()
                                .map(find)
                                .flatMap(Optional::stream)
                                .toList(),
                        List::of);
    }

    private <T> Future<T> blocking(Callable<T> read, Supplier<T> otherwise) {
        return orElse(() -> vertx.executeBlocking(read, false), otherwise);
    }

    private <T> Future<T> orElse(Supplier<Future<T>> stored, Supplier<T> otherwise) {
        if (!store.upToDate()) {
            return Future.succeededFuture(otherwise.get());
        }
        Promise<T> first = Promise.promise();
        Runnable cancel = clock.after(PATIENCE, () -> first.tryFail("no response"));
        stored.get().onComplete(first::tryComplete, first::tryFail);
        return first.future().andThen(done -> cancel.run()).otherwise(fault -> {
            // the store reports its outage itself
            LOG.debug("calls and SMS go on without the store: {}", fault.getMessage());
            return otherwise.get();
        });
    }
}
