package io.tocsin.store;

import io.tocsin.store.outbox.Outcome;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * The one exception to "commit before send". When an outage lasts longer than the grace period, the waiting transactions are
 * published before they are stored. They stay in the write queue, and an {@link Overlay} adds them to what readers and senders
 * get from the database. Once the queue is written after the outage, the database alone counts again.
 */
final class DegradedMode implements AutoCloseable {
    static final String UNAVAILABLE = "the store is unavailable";
    private static final Duration CHECK_EVERY = Duration.ofMillis(100);

    private enum Phase {
        /** Transactions are published after their commit. */
        NORMAL,
        /** The store is unavailable: transactions are published at once. */
        DEGRADED,
        /** The store is available again and the queue is being written; new transactions are published after their commit. */
        RECONCILING
    }

    /** Transactions of one cluster that were published and could not be written. */
    private record Lost(int transactions, String why) {}

    private final Duration grace;
    private final Outage outage;
    private final StoreMeters meters;
    private final WriteQueue queue;
    private final CompletionThread completions;
    private final DeliveryQueues queues;
    private final BooleanSupplier displaced;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(task -> WriteThread.daemon(task, "tocsin-store-outage"));

    /** Queued commits and outcomes, in order; completed ones are removed when they come to the front. */
    private final ArrayDeque<WriteRequest> queued = new ArrayDeque<>();

    /** Those of them that were published before they were written. */
    private final Set<WriteRequest> published = Collections.newSetFromMap(new IdentityHashMap<>());

    private final Map<String, Lost> lost = new TreeMap<>();
    private volatile Phase phase = Phase.NORMAL;
    /** Null in {@link Phase#NORMAL}. */
    private Overlay overlay;

    private long written;
    private long sent;

    /**
     * For one store.
     *
     * @param grace how long an outage lasts before degraded mode begins
     * @param queues the notifications that wait for receivers
     * @param displaced whether the database is not where it belongs, so that what it stores may be lost
     */
    DegradedMode(
            Duration grace,
            Outage outage,
            StoreMeters meters,
            WriteQueue queue,
            CompletionThread completions,
            DeliveryQueues queues,
            BooleanSupplier displaced) {
        this.displaced = displaced;
        this.grace = grace;
        this.outage = outage;
        this.meters = meters;
        this.queue = queue;
        this.completions = completions;
        this.queues = queues;
        meters.degraded(() -> phase == Phase.DEGRADED || displaced.getAsBoolean() ? 1 : 0);
    }

    /** Queues a request for the write thread; returns the reason if it is refused, or null. */
    synchronized String submit(WriteRequest request) {
        if (request instanceof WriteRequest.Task && outage.ongoing()) {
            return UNAVAILABLE;
        }
        if (request instanceof WriteRequest.Commit commit && joined(commit)) {
            return null;
        }
        String refusal = queue.offer(request);
        if (refusal == null && !(request instanceof WriteRequest.Task)) {
            while (!queued.isEmpty() && queued.peek().done().isDone() && !published.contains(queued.peek())) {
                queued.poll();
            }
            queued.add(request);
            if (phase == Phase.DEGRADED) {
                publish(request);
            }
        }
        return refusal;
    }

    /** Joins a commit with the last one of its cluster if too many wait. */
    private boolean joined(WriteRequest.Commit later) {
        WriteRequest.Commit before = queue.lastIfFull(later);
        boolean early = published.contains(before);
        if (before == null || early && phase != Phase.DEGRADED) {
            return false;
        }
        WriteRequest.Commit both = JoinedCommits.of(before, later, early);
        if (!queue.replace(before, both)) {
            return false;
        }
        queued.removeIf(request -> request == before);
        queued.add(both);
        both.done().whenComplete((written, failure) -> {
            if (failure == null) {
                later.done().complete(null);
            } else {
                later.done().completeExceptionally(failure);
            }
        });
        if (early) {
            published.remove(before);
            published.add(both);
            publish(later);
            // "both" has it
            published.remove(later);
        }
        return true;
    }

    private void publish(WriteRequest request) {
        if (request.done().isDone() || !published.add(request)) {
            return;
        }
        if (request instanceof WriteRequest.Commit commit) {
            overlay.add(commit.transaction());
            queues.published(commit.transaction().notifications());
            meters.published.increment();
            completions.execute(() -> {
                if (!request.done().isDone()) {
                    commit.degraded().run();
                }
            });
        } else if (request instanceof WriteRequest.Delivery delivery) {
            Outcome outcome = delivery.outcome();
            if (outcome.attempt() != null && outcome.state() == NotificationState.SENT) {
                sent++;
                meters.sentDegraded.increment();
            }
            completions.execute(() -> delivery.done().complete(null));
        }
    }

    /** An outage has begun: queued tasks fail. */
    void outageBegan() {
        List<WriteRequest.Task<?>> tasks;
        synchronized (this) {
            tasks = queue.removeTasks();
            scheduleCheck();
        }
        // on this thread: a callback on the completion thread may be waiting for one of them
        tasks.forEach(task ->
                task.done().completeExceptionally(new StoreException(task.what() + " failed: " + UNAVAILABLE, null)));
    }

    private void scheduleCheck() {
        try {
            timer.schedule(this::check, CHECK_EVERY.toMillis(), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException closed) {
            // a closing store publishes nothing more
            return;
        }
    }

    private synchronized void check() {
        if (outage.ongoing(grace)) {
            begin();
        } else if (outage.ongoing()) {
            scheduleCheck();
        }
    }

    private void begin() {
        if (phase == Phase.DEGRADED) {
            return;
        }
        if (overlay == null) {
            overlay = new Overlay(queues);
            written = 0;
            sent = 0;
        }
        phase = Phase.DEGRADED;
        outage.degraded(queue.length());
        List.copyOf(queued).forEach(this::publish);
    }

    /** A group was written except for its fenced requests. Called before their callers get their answers. */
    synchronized void written(List<WriteRequest> group, Set<WriteRequest> fenced) {
        outage.end();
        group.stream().filter(request -> !fenced.contains(request)).forEach(queues::written);
        if (overlay == null) {
            return;
        }
        storeWorks();
        for (WriteRequest request : group) {
            boolean early = published.remove(request);
            if (fenced.contains(request)) {
                lost(request, early, "another process owns the cluster");
            } else if (request instanceof WriteRequest.Commit commit) {
                written += early ? 1 : 0;
                overlay.add(commit.transaction());
            }
        }
    }

    /** Requests can never be written. */
    synchronized void failed(List<WriteRequest> group, String why) {
        group.forEach(request -> lost(request, published.remove(request), why));
    }

    private void lost(WriteRequest request, boolean early, String why) {
        if (early && request instanceof WriteRequest.Commit commit) {
            lost.merge(
                    commit.owner().cluster(),
                    new Lost(1, why),
                    (before, one) -> new Lost(before.transactions + 1, before.why));
        }
    }

    /** A write has succeeded. */
    synchronized void storeWorks() {
        outage.end();
        if (phase == Phase.DEGRADED) {
            phase = Phase.RECONCILING;
        }
    }

    /** Ends degraded mode if the queue is written. Called by the write thread between two groups. */
    void endIfWritten() {
        if (phase != Phase.RECONCILING) {
            return;
        }
        synchronized (this) {
            if (phase == Phase.RECONCILING && queue.drained()) {
                // outcomes of lost transactions may have been "written" without a row to write them to
                if (written > 0 || lost.isEmpty()) {
                    outage.reconciled(written, sent);
                }
                boolean complete = lost.isEmpty();
                logLost();
                queues.reconciled(!complete);
                phase = Phase.NORMAL;
                overlay = null;
                published.clear();
            }
        }
    }

    private void logLost() {
        lost.forEach((cluster, one) -> outage.lost(cluster, one.transactions, one.why, overlay.sentOf(cluster)));
        lost.clear();
    }

    /** The answer of the overlay; empty if the database's counts. */
    synchronized <T> Optional<T> overlaid(Function<Overlay, T> question) {
        return overlay == null ? Optional.empty() : Optional.ofNullable(question.apply(overlay));
    }

    /** Notifications to send, marked if the store is unavailable or not where it belongs. */
    List<Notification> marked(List<Notification> due) {
        return degraded() || displaced.getAsBoolean()
                ? due.stream().map(Notification::asDegraded).toList()
                : due;
    }

    /** A notification as it must be stored: one that was sent in degraded mode must not be sent again. */
    Notification withCurrentState(Notification notification) {
        return phase == Phase.NORMAL ? notification : queues.withCurrentState(notification);
    }

    /** Whether notifications are delivered before they are stored. */
    boolean degraded() {
        return phase == Phase.DEGRADED;
    }

    /** Whether the database may lack notifications that were delivered. */
    boolean servesFromMemory() {
        return phase != Phase.NORMAL;
    }

    @Override
    public synchronized void close() {
        timer.shutdownNow();
        if (overlay != null) {
            logLost();
        }
    }
}
