package io.tocsin.notify.dispatch;

import io.tocsin.store.FencedException;
import io.tocsin.store.LeaseHeldException;
import io.tocsin.store.Outbox;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** An outbox in a list, as the contract of {@link Outbox} has it, except that it replaces nothing. */
final class MemoryOutbox implements Outbox {
    private final List<Notification> rows = new ArrayList<>();
    private final List<String> leases = new ArrayList<>();
    private int callsToFail;
    private boolean cutOff;
    private CompletableFuture<Void> slow;
    private CompletableFuture<Void> slowCount = CompletableFuture.completedFuture(null);
    private int queries;
    private boolean heldByOther;
    private boolean mine;
    private int released;

    synchronized void add(Notification... notifications) {
        rows.addAll(List.of(notifications));
    }

    /** Fails the next calls. */
    synchronized void failNextCalls(int calls) {
        callsToFail = calls;
    }

    /** The next attempt to acquire a lease takes it, but fails. */
    synchronized void cutOffWhileAcquiring() {
        cutOff = true;
    }

    /** The next answer to what is due is worked out at once, but comes only when the future completes. */
    synchronized void delayNextResult(CompletableFuture<Void> when) {
        slow = when;
    }

    /** The backlog is counted at once, but returned only when the future completes. */
    synchronized void delayBacklog(CompletableFuture<Void> when) {
        slowCount = when;
    }

    /** How often it was asked what is due. */
    synchronized int queries() {
        return queries;
    }

    synchronized List<Notification> all() {
        return List.copyOf(rows);
    }

    synchronized Notification get(int row) {
        return rows.get(row);
    }

    @Override
    public synchronized CompletionStage<Void> acquire(String receiver) {
        if (callsToFail-- > 0) {
            return CompletableFuture.failedFuture(new IllegalStateException("store away"));
        }
        if (heldByOther) {
            return CompletableFuture.failedFuture(new LeaseHeldException(receiver, "127.0.0.1:5702"));
        }
        leases.add(receiver);
        mine = true;
        if (cutOff) {
            cutOff = false;
            return CompletableFuture.failedFuture(new IllegalStateException("store away"));
        }
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public synchronized CompletionStage<Void> release(String receiver) {
        if (callsToFail-- > 0) {
            return CompletableFuture.failedFuture(new IllegalStateException("store away"));
        }
        mine = false;
        released++;
        return CompletableFuture.completedFuture(null);
    }

    /** Whether another member delivers to the receivers. */
    synchronized void setHeldByOther(boolean held) {
        heldByOther = held;
        mine &= !held;
    }

    /** How often a receiver was given back. */
    synchronized int released() {
        return released;
    }

    /** The receivers that a member delivers to. */
    synchronized List<String> leases() {
        return List.copyOf(leases);
    }

    @Override
    public synchronized CompletionStage<List<Notification>> due(
            String receiver, Instant now, int limit, Set<String> inFlight) {
        if (callsToFail-- > 0) {
            return CompletableFuture.failedFuture(new IllegalStateException("store away"));
        }
        if (!leases.contains(receiver)) {
            throw new AssertionError("asked for what " + receiver + " is due before it was taken up");
        }
        if (!mine) {
            return CompletableFuture.failedFuture(FencedException.ofReceiver(receiver));
        }
        queries++;
        CompletableFuture<Void> when = slow == null ? CompletableFuture.completedFuture(null) : slow;
        slow = null;
        List<Notification> due = due(rows, receiver, now, limit, inFlight);
        return when.thenApply(done -> due);
    }

    private static List<Notification> due(
            List<Notification> rows, String receiver, Instant now, int limit, Set<String> inFlight) {
        Set<String> seen = new HashSet<>();
        return rows.stream()
                .filter(row -> open(row, receiver))
                .sorted(Comparator.comparingLong(Notification::revision))
                .filter(row -> seen.add(row.alertId()))
                .filter(row -> !row.nextAttemptAt().isAfter(now) && !inFlight.contains(row.alertId()))
                .limit(limit)
                .map(row -> standing(
                        row,
                        !wasNotified(rows, row),
                        row.state(),
                        row.stateDetail(),
                        row.nextAttemptAt(),
                        row.attempts()))
                .toList();
    }

    private static boolean wasNotified(List<Notification> rows, Notification notification) {
        boolean ends = notification.change() == ChangeKind.ACKNOWLEDGED || notification.change() == ChangeKind.RESOLVED;
        return rows.stream()
                .filter(row -> row.alertId().equals(notification.alertId())
                        && row.receiver().equals(notification.receiver())
                        && row.revision() < notification.revision())
                .anyMatch(row -> row.state() == NotificationState.SENT
                        || ends && !row.attempts().isEmpty());
    }

    private static Notification standing(
            Notification row,
            boolean first,
            NotificationState state,
            String detail,
            Instant nextAttemptAt,
            List<Notification.Attempt> attempts) {
        return new Notification(
                row.alert(),
                row.receiver(),
                row.change(),
                row.detail(),
                first,
                row.createdAt(),
                state,
                detail,
                nextAttemptAt,
                attempts);
    }

    @Override
    public synchronized CompletionStage<List<Map<String, String>>> progress(String receiver, String alertId) {
        return CompletableFuture.completedFuture(rows.stream()
                .filter(row -> row.receiver().equals(receiver) && row.alertId().equals(alertId))
                .sorted(Comparator.comparingLong(Notification::revision).reversed())
                .flatMap(row -> row.attempts().stream())
                .filter(attempt -> attempt.outcome().equals("sent"))
                .map(Notification.Attempt::progress)
                .toList());
    }

    @Override
    public synchronized Optional<Instant> nextDue(String receiver) {
        return rows.stream()
                .filter(row -> open(row, receiver))
                .map(Notification::nextAttemptAt)
                .min(Comparator.naturalOrder());
    }

    @Override
    public synchronized CompletionStage<Void> record(
            Notification notification,
            Notification.Attempt attempt,
            NotificationState state,
            String detail,
            Instant nextAttemptAt) {
        if (callsToFail-- > 0) {
            return CompletableFuture.failedFuture(new IllegalStateException("store away"));
        }
        if (!mine) {
            return CompletableFuture.failedFuture(FencedException.ofReceiver(notification.receiver()));
        }
        for (int i = 0; i < rows.size(); i++) {
            Notification row = rows.get(i);
            if (row.alertId().equals(notification.alertId())
                    && row.revision() == notification.revision()
                    && row.receiver().equals(notification.receiver())) {
                List<Notification.Attempt> attempts = new ArrayList<>(row.attempts());
                if (attempt != null) {
                    attempts.add(attempt);
                }
                rows.set(i, standing(row, row.first(), state, detail, nextAttemptAt, attempts));
            }
        }
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public long backlog(String receiver) {
        CompletableFuture<Void> when;
        long waiting;
        synchronized (this) {
            when = slowCount;
            waiting = rows.stream().filter(row -> open(row, receiver)).count();
        }
        when.join();
        return waiting;
    }

    @Override
    public synchronized Optional<Instant> oldest(String receiver) {
        return rows.stream()
                .filter(row -> open(row, receiver))
                .map(Notification::createdAt)
                .min(java.util.Comparator.naturalOrder());
    }

    private static boolean open(Notification row, String receiver) {
        return row.receiver().equals(receiver) && row.state() == NotificationState.PENDING;
    }
}
