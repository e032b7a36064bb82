package io.tocsin.store;

import io.tocsin.model.Text;
import io.tocsin.store.outbox.DeliveryQueue;
import io.tocsin.store.outbox.OutboxRow;
import io.tocsin.store.outbox.OutboxRow.Key;
import io.tocsin.store.outbox.Outcome;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.json.StoredAlertJson;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/**
 * The outbox: a {@link DeliveryQueue} per receiver decides, the database keeps rows. They are read when a receiver is
 * acquired, when its queue runs low, and before each delivery where other processes write to the database.
 */
final class SqlOutbox implements Outbox {
    /** The most refused notifications that are tried again at once; a digest holds as many. */
    private static final int MOST_AGAIN = 5000;

    private static final String ANSWERS = """
            SELECT attempts FROM notification
            WHERE alert_id = ? AND receiver = ? AND state = 'sent' AND attempts IS NOT NULL ORDER BY revision DESC""";

    /** What has become of the starts that follow an end at a removed receiver, in the next revision. */
    private static final String STARTS = """
            SELECT CASE WHEN change_kind = 'resolved' THEN 'over' ELSE state END FROM notification
            WHERE alert_id = :alert AND revision >= :start AND receiver IN
                (SELECT receiver FROM notification WHERE alert_id = :alert AND revision = :start)""";

    private static final CompletionStage<Void> DONE = CompletableFuture.completedStage(null);

    private final StoredAlertJson json = new StoredAlertJson();
    private final ReceiverLeases leases;
    private final ReadPool reader;
    private final WriteThread writer;
    private final DegradedMode degradedMode;
    private final DeliveryQueues queues;
    private final OutboxReader rows;
    private final FailedPages failedPages;
    private final StoreMeters meters;
    private final Clock clock;
    private final boolean alone;
    private final Rewinds rewinds;

    /** The receivers with notifications that were {@linkplain #reopen reopened}, and are not in their queue yet. */
    private final Set<String> reopened = ConcurrentHashMap.newKeySet();

    /**
     * For one store.
     *
     * @param alone whether no other process writes to the database
     */
    SqlOutbox(
            ReceiverLeases leases,
            ReadPool reader,
            WriteThread writer,
            DegradedMode degradedMode,
            DeliveryQueues queues,
            Rows rows,
            StoreMeters meters,
            Clock clock,
            Rewinds rewinds,
            boolean alone) {
        this.rewinds = rewinds;
        this.leases = leases;
        this.reader = reader;
        this.writer = writer;
        this.degradedMode = degradedMode;
        this.queues = queues;
        this.rows = new OutboxReader(rows, this::giveUp);
        this.failedPages = new FailedPages(rows);
        this.meters = meters;
        this.clock = clock;
        this.alone = alone;
    }

    private void giveUp(String alertId, String receiver, long revision, String why) {
        meters.unreadable.increment();
        writer.run("giving up a notification", c -> OutcomeWriter.giveUp(c, alertId, receiver, revision, why));
    }

    @Override
    public CompletionStage<Void> acquire(String receiver) {
        return leases.acquire(receiver)
                .thenCompose(acquired -> skipSuperseded(receiver))
                .thenCompose(skipped -> readAll(receiver));
    }

    @Override
    public CompletionStage<Void> release(String receiver) {
        return leases.release(receiver).thenRun(() -> queues.released(receiver));
    }

    @Override
    public CompletionStage<List<Map<String, String>>> progress(String receiver, String alertId) {
        if (degradedMode.servesFromMemory()) {
            return CompletableFuture.completedFuture(List.of());
        }
        return reader.readAsync(
                "reading the answers of " + Text.clean(receiver),
                h -> h.select(ANSWERS, alertId, receiver).mapTo(String.class).stream()
                        .flatMap(attempts -> json.attempts(attempts).stream())
                        .filter(attempt -> attempt.outcome().equals("sent"))
                        .map(Notification.Attempt::progress)
                        .toList());
    }

    @Override
    public CompletionStage<Boolean> holdsLease(String receiver) {
        return leases.held(receiver);
    }

    @Override
    public CompletionStage<List<Notification>> due(String receiver, Instant now, int limit, Set<String> inFlight) {
        if (degradedMode.servesFromMemory()) {
            return CompletableFuture.completedFuture(take(receiver, now, limit, inFlight));
        }
        if (leases.epoch(receiver) < 0) {
            return CompletableFuture.failedFuture(FencedException.ofReceiver(receiver));
        }
        if (rewinds.outboxUnsettled()) {
            return confirm(receiver, now, limit, inFlight).thenApply(confirmed -> take(receiver, now, limit, inFlight));
        }
        return rewinds.settleOutbox(writer)
                .thenCompose(settled -> upToDate(receiver))
                .thenCompose(read -> {
                    queues.update(receiver, queue -> queue.skipSuperseded(inFlight));
                    return writeSkipped(receiver);
                })
                .thenCompose(skipped -> tryRefusedAgain(receiver, now))
                .thenCompose(ready -> confirm(receiver, now, limit, inFlight))
                .thenApply(confirmed -> take(receiver, now, limit, inFlight));
    }

    /**
     * Postpones what has to wait for the end of a quiet time among the first notifications that are due. The database says which: after
     * a start or a takeover it does so before any member evaluates the cluster.
     */
    private CompletionStage<Void> confirm(String receiver, Instant now, int limit, Set<String> inFlight) {
        if (ask(receiver, queue -> queue.unconfirmed(now, limit, inFlight).isEmpty(), true)) {
            return DONE;
        }
        return reader.readAsync("reading the alerts that wait for " + Text.clean(receiver), h -> {
            int ahead = Math.max(limit, OutboxReader.ALERTS);
            Supplier<List<String>> unconfirmed =
                    () -> ask(receiver, queue -> queue.unconfirmed(now, ahead, inFlight), List.of());
            for (List<String> all = unconfirmed.get(); !all.isEmpty(); all = unconfirmed.get()) {
                List<String> some = all.subList(0, Math.min(all.size(), OutboxReader.ALERTS));
                Map<String, Instant> normalSince = OutboxReader.normalSince(h, some);
                queues.update(receiver, queue -> queue.confirm(some, normalSince, now));
            }
            return null;
        });
    }

    @Override
    public CompletionStage<Void> clockJumped(String receiver, Duration by) {
        queues.update(receiver, queue -> queue.clockJumped(by));
        return by.isNegative() && leases.epoch(receiver) >= 0 ? leases.makeDue(receiver) : DONE;
    }

    @Override
    public CompletionStage<Boolean> startWaits(Notification end) {
        if (degradedMode.servesFromMemory()) {
            return CompletableFuture.completedFuture(true);
        }
        return reader.readAsync("reading who was told instead of " + Text.clean(end.receiver()), h -> {
            List<String> states = h.createQuery(STARTS)
                    .bind("alert", end.alertId())
                    .bind("start", end.revision() + 1)
                    .mapTo(String.class)
                    .list();
            return (states.contains("pending") || states.contains("failed"))
                    && !states.contains("sent")
                    && !states.contains("over");
        });
    }

    @Override
    public List<Notification> joining(String receiver, Predicate<Notification> joins) {
        return degradedMode.marked(ask(receiver, queue -> queue.joining(joins), List.of()));
    }

    @Override
    public void keepsIncidents(String receiver, boolean keeps) {
        queues.keepsIncidents(receiver, keeps);
    }

    @Override
    public void takesTurns(String receiver, boolean takes) {
        queues.takesTurns(receiver, takes);
    }

    @Override
    public void retryNow(String receiver, Instant now) {
        queues.update(receiver, queue -> queue.retryNow(now));
    }

    private <T> T ask(String receiver, Function<DeliveryQueue, T> question, T otherwise) {
        return queues.query(receiver, question).orElse(otherwise);
    }

    private List<Notification> take(String receiver, Instant now, int limit, Set<String> inFlight) {
        boolean databaseUnavailable = degradedMode.servesFromMemory();
        List<Notification> due = ask(
                receiver,
                queue -> {
                    queue.skipSuperseded(inFlight);
                    return queue.due(now, limit, inFlight, databaseUnavailable);
                },
                List.of());
        List<Notification> unsent = new ArrayList<>(due.size());
        for (Notification n : due) {
            rewinds.lostOutcome(n)
                    .ifPresentOrElse(
                            lost -> record(n, lost.attempt(), lost.state(), lost.detail(), null), () -> unsent.add(n));
        }
        return degradedMode.marked(unsent);
    }

    private CompletionStage<Void> upToDate(String receiver) {
        if (queues.outdated(receiver)) {
            return readAll(receiver);
        }
        if (reopened.remove(receiver)) {
            return readWaiting(receiver, false).whenComplete((read, fault) -> {
                if (fault != null) {
                    reopened.add(receiver);
                }
            });
        }
        if (!alone || ask(receiver, DeliveryQueue::runsLow, false)) {
            return readWaiting(receiver, false);
        }
        return ask(receiver, DeliveryQueue::lacksEarlier, false) ? readEarlier(receiver) : DONE;
    }

    /** Reads all notifications of alerts of which only the later ones are known. */
    private CompletionStage<Void> readEarlier(String receiver) {
        return read(receiver, "earlier", h -> {
            Set<String> unread = ask(receiver, queue -> queue.toRead(List.of()), Set.of());
            load(receiver, rows.ofAlerts(h, receiver, unread));
            queues.update(receiver, queue -> queue.read(unread));
        });
    }

    private CompletionStage<Void> readAll(String receiver) {
        queues.acquired(receiver, degradedMode.servesFromMemory());
        return readWaiting(receiver, true);
    }

    /**
     * Reads what waits and is not known. What is committed meanwhile is added to the queue too, which does no harm.
     *
     * @param exceptions whether to read the finished notifications that {@link OutboxReader#exceptions} describes too
     */
    private CompletionStage<Void> readWaiting(String receiver, boolean exceptions) {
        return read(receiver, "waiting", h -> {
            if (!alone && OutboxReader.epoch(h, receiver) != leases.epoch(receiver)) {
                throw FencedException.ofReceiver(receiver);
            }
            if (exceptions) {
                load(receiver, rows.exceptions(h, receiver, clock.instant()));
            }
            List<Key> waiting = OutboxReader.waiting(h, receiver, DeliveryQueue.WINDOW);
            Set<String> unknown = ask(receiver, queue -> queue.toRead(waiting), Set.of());
            load(receiver, rows.ofAlerts(h, receiver, unknown));
            queues.update(receiver, queue -> queue.readAll(unknown, waiting.size() == DeliveryQueue.WINDOW));
        });
    }

    private CompletionStage<Void> read(String receiver, String which, Consumer<Handle> read) {
        queues.update(receiver, DeliveryQueue::reading);
        return reader.readAsync("reading " + which + " notifications of " + Text.clean(receiver), h -> {
            read.accept(h);
            return null;
        });
    }

    private void load(String receiver, Map<String, List<OutboxRow>> alerts) {
        queues.update(receiver, queue -> alerts.forEach(queue::load));
    }

    /** In slices, so that heartbeats and commits are written in between. */
    private CompletionStage<Void> skipSuperseded(String receiver) {
        return skip(receiver, c -> OutcomeWriter.skipSuperseded(c, receiver))
                .thenCompose(skipped -> skipped < OutcomeWriter.SLICE ? DONE : skipSuperseded(receiver));
    }

    private CompletionStage<Integer> skip(String receiver, WriteRequest.Step<Integer> step) {
        return writer.run(
                        "marking superseded notifications of " + Text.clean(receiver),
                        c -> GroupWriter.holds(c, receiver, leases.epoch(receiver)) ? step.run(c) : 0)
                .whenComplete((skipped, fault) -> meters.superseded.increment(fault == null ? skipped : 0));
    }

    /** Writes what the queue has skipped, in slices. */
    private CompletionStage<Void> writeSkipped(String receiver) {
        List<Outcome> skipped = ask(receiver, queue -> queue.skipped(OutcomeWriter.SLICE), List.of());
        skipped.forEach(rewinds::remember);
        return skipped.isEmpty()
                ? DONE
                : skip(receiver, c -> OutcomeWriter.skip(c, skipped)).thenCompose(written -> {
                    queues.update(receiver, queue -> queue.skipsWritten(skipped.size()));
                    return writeSkipped(receiver);
                });
    }

    /** On the write thread, so that nothing newer of the same alerts is committed meanwhile. */
    private CompletionStage<Void> tryRefusedAgain(String receiver, Instant now) {
        if (ask(receiver, DeliveryQueue::nextRefused, Optional.<Instant>empty())
                .orElse(Instant.MAX)
                .isAfter(now)) {
            return DONE;
        }
        return writer.run("retrying refused notifications of " + Text.clean(receiver), c -> {
                    List<Key> refused = ask(receiver, queue -> queue.refused(now, MOST_AGAIN), List.of());
                    if (GroupWriter.holds(c, receiver, leases.epoch(receiver))) {
                        OutcomeWriter.waitAgain(c, receiver, refused, now);
                    }
                    return refused;
                })
                .thenCompose(refused -> read(receiver, "refused", h -> {
                    Map<String, List<OutboxRow>> found = rows.ofAlerts(
                            h, receiver, refused.stream().map(Key::alertId).toList());
                    load(receiver, found);
                    queues.update(receiver, queue -> queue.readRefused(refused, found));
                }));
    }

    @Override
    public Optional<Instant> nextDue(String receiver) {
        // what was refused is read from the database
        boolean fromMemory = degradedMode.servesFromMemory();
        return queues.query(
                        receiver,
                        queue -> Stream.of(
                                        queue.nextDue(), fromMemory ? Optional.<Instant>empty() : queue.nextRefused())
                                .flatMap(Optional::stream)
                                .min(Comparator.naturalOrder()))
                .flatMap(next -> next);
    }

    @Override
    public CompletionStage<Void> record(
            Notification notification,
            Notification.Attempt attempt,
            NotificationState state,
            String detail,
            Instant nextAttemptAt) {
        WriteRequest.Delivery delivery = new WriteRequest.Delivery(
                new Outcome(notification, attempt, state, detail, nextAttemptAt),
                degradedMode.servesFromMemory(),
                leases.epoch(notification.receiver()),
                new CompletableFuture<>());
        queues.update(delivery.receiver(), queue -> queue.record(delivery.outcome()));
        rewinds.remember(delivery.outcome());
        writer.submit(delivery);
        return delivery.done();
    }

    @Override
    public CompletionStage<Integer> reopen(
            String receiver, Collection<String> alertIds, Predicate<Notification.Attempt> made, Instant now) {
        String what = "reopening notifications of " + Text.clean(receiver);
        return reader.readAsync(what, h -> rows.sent(h, receiver, alertIds, made))
                .thenCompose(sent -> sent.isEmpty()
                        ? CompletableFuture.completedStage(0)
                        : writer.run(what, c -> OutcomeWriter.reopen(c, receiver, sent, now))
                                .whenComplete((written, fault) -> reopened.add(receiver)));
    }

    @Override
    public boolean hasUnstored(String receiver) {
        return degradedMode.degraded() && ask(receiver, queue -> queue.backlog() > 0, false);
    }

    /** The queue's answer if it has all that waits. */
    private <T> Optional<T> known(String receiver, Function<DeliveryQueue, T> question) {
        boolean all = degradedMode.servesFromMemory()
                || leases.epoch(receiver) >= 0
                        && !queues.outdated(receiver)
                        && ask(receiver, queue -> !queue.moreStored(), false);
        return all ? queues.query(receiver, question) : Optional.empty();
    }

    @Override
    public CompletionStage<Set<String>> receiversWithBacklog() {
        return reader.readAsync("reading which receivers have a backlog", OutboxReader::receiversWithBacklog);
    }

    @Override
    public CompletionStage<Set<String>> receiversWithRefusals() {
        return reader.readAsync("reading which receivers have refused something", OutboxReader::receiversWithRefusals);
    }

    @Override
    public CompletionStage<Optional<FailedPage>> failedPage(Instant since, Set<String> logs) {
        if (degradedMode.servesFromMemory()) {
            Optional<FailedPage> unstored = degradedMode.overlaid(
                    overlay -> FailedPages.firstUnstored(overlay, since, logs).orElse(null));
            return unstored.isPresent()
                    ? CompletableFuture.completedStage(unstored)
                    : CompletableFuture.failedStage(new StoreException("the latest attempts are not stored", null));
        }
        return reader.readAsync("reading which pages have failed", h -> failedPages.first(h, since, logs));
    }

    @Override
    public CompletionStage<List<StoredAttempt>> lastAttempts() {
        return reader.readAsync("reading the last deliveries", rows::lastAttempts);
    }

    @Override
    public List<Notification> unclosed(String receiver) {
        return reader.read("reading what is open at " + Text.clean(receiver), h -> rows.unclosed(h, receiver));
    }

    @Override
    public long backlog(String receiver) {
        boolean fromMemory = degradedMode.servesFromMemory();
        return known(receiver, queue -> queue.backlog() + (fromMemory ? 0 : queue.unwritten()))
                .orElseGet(() -> reader.read(
                        "counting the outbox of " + Text.clean(receiver), h -> OutboxReader.backlog(h, receiver)));
    }

    @Override
    public Optional<Instant> oldest(String receiver) {
        return known(receiver, DeliveryQueue::oldest)
                .orElseGet(() -> reader.read(
                        "reading the outbox of " + Text.clean(receiver), h -> OutboxReader.oldest(h, receiver)));
    }
}
