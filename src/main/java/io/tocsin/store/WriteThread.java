package io.tocsin.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The only thread that writes. It takes requests from the queue in groups and writes each group in one database transaction;
 * commits and completions keep the order of the requests. During an outage it retries the group; {@link DegradedMode} decides
 * what happens to the requests meanwhile.
 */
final class WriteThread implements AutoCloseable {
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);
    private static final Duration PROBE_EVERY = Duration.ofSeconds(1);
    /** After this many conflicts with other sessions in a row the store counts as unavailable. */
    private static final int MOST_CONFLICTS = 4;
    /** How often a step is run again after the server aborted it. */
    private static final int MOST_REPEATS = 2;

    /** A group that takes longer is too large for the database. */
    private static final Duration SLOW = Duration.ofMillis(500);

    /** How long an essential write waits for the move to a temporary copy, which goes on if it takes longer. */
    private static final Duration LONGEST_MOVE = Duration.ofSeconds(4);

    private static final long CLOSE_MILLIS = 4000;

    private final WriterConnection connection;
    private final GroupWriter groups;
    private final StoreMeters meters;
    private final Outage outage;
    private final WriteQueue queue;
    private final DegradedMode degradedMode;
    private final CompletionThread completions;

    /** Ends the pause before the next attempt. */
    private final Semaphore woken = new Semaphore(0);

    /** How many callers are between {@link #beginEssential} and {@link #endEssential}. */
    private final AtomicInteger essential = new AtomicInteger();

    private final Thread thread = daemon(this::loop, "tocsin-store");
    /** What failed here; the queue may still hold requests of the same owners. */
    private final LostWrites lost = new LostWrites();

    private volatile boolean stopping;

    /** Whether a temporary copy of the database would end the present outage. */
    private volatile boolean copyWouldHelp;

    private boolean hasWritten;
    private int conflictsInARow;

    /** The most requests of a group. A slow database gets fewer, so that no statement exceeds its limit and heartbeats stay regular. */
    private int atOnce = Integer.MAX_VALUE;

    private long nextLook = System.nanoTime();

    WriteThread(
            WriterConnection connection,
            GroupWriter groups,
            WriteQueue queue,
            DegradedMode degradedMode,
            CompletionThread completions,
            Outage outage,
            StoreMeters meters) {
        this.connection = connection;
        this.groups = groups;
        this.queue = queue;
        this.degradedMode = degradedMode;
        this.completions = completions;
        this.outage = outage;
        this.meters = meters;
        meters.queue(queue::length);
        thread.start();
    }

    static Thread daemon(Runnable task, String name) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    /** Queues a request. It fails at once if the queue is full or the store closed, and a task also during an outage. */
    void submit(WriteRequest request) {
        String refusal = degradedMode.submit(request);
        if (refusal != null) {
            meters.refused.increment();
            String what = request instanceof WriteRequest.Task<?> task ? task.what() + " failed: " : "";
            request.done().completeExceptionally(new StoreException(what + refusal, null));
        }
    }

    /** Queues a step that runs between groups; see {@link WriteRequest.Task}. */
    <T> CompletableFuture<T> run(String what, WriteRequest.Step<T> step) {
        return run(what, step, false);
    }

    /** Runs a step before all that waits. */
    <T> CompletableFuture<T> runNext(String what, WriteRequest.Step<T> step) {
        return run(what, step, true);
    }

    private <T> CompletableFuture<T> run(String what, WriteRequest.Step<T> step, boolean next) {
        CompletableFuture<T> done = new CompletableFuture<>();
        submit(new WriteRequest.Task<>(what, step, next, done));
        return done;
    }

    /**
     * Announces writes without which alerts would not be raised, and for which {@link DegradedMode} has no substitute. Until
     * {@link #endEssential}, an SQLite file that cannot be written is left for a temporary copy. If it cannot be written at
     * present, this blocks for a few seconds at most until that has happened.
     */
    void beginEssential() {
        essential.incrementAndGet();
        if (outage.ongoing() && copyWouldHelp) {
            woken.release();
            outage.awaitEnd(LONGEST_MOVE);
        }
    }

    /** From now on an outage is bridged in memory again, which uses the disk as soon as it has any room. */
    void endEssential() {
        essential.decrementAndGet();
    }

    private boolean movedToTemporary(Exception fault) {
        // what this process has written must not be lost, so only its first write may go to an empty database
        return essential.get() > 0
                && connection.copyWouldHelp(fault)
                && connection.movedToTemporary(fault, !hasWritten);
    }

    private void loop() {
        try {
            while (!queue.finished()) {
                List<WriteRequest> group = queue.next(PROBE_EVERY);
                if (group.isEmpty()) {
                    probe();
                } else if (group.get(0) instanceof WriteRequest.Task<?> task) {
                    run(task);
                } else {
                    write(group);
                }
                lookForDatabase();
                degradedMode.endIfWritten();
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } finally {
            connection.close();
        }
    }

    /** Notices the end of an outage although nothing waits to be written. */
    private void probe() {
        if (outage.ongoing()) {
            writeNothing();
        }
    }

    private void writeNothing() {
        run(new WriteRequest.Task<>(
                "probe", c -> StatementBatch.update(c, GroupWriter.FENCE, "", -1), false, new CompletableFuture<>()));
    }

    /** Notices that the database was deleted or replaced. A new connection puts it back; if that fails, it is an outage. */
    private void lookForDatabase() {
        if (System.nanoTime() - nextLook >= 0) {
            nextLook = System.nanoTime() + PROBE_EVERY.toNanos();
            if (!outage.ongoing() && connection.displaced()) {
                connection.close();
                writeNothing();
            }
        }
    }

    private void write(List<WriteRequest> taken) {
        List<WriteRequest> rest = failFollowers(taken);
        Duration pause = FIRST_PAUSE;
        Instant begun = outage.now();
        while (!rest.isEmpty()) {
            List<WriteRequest> group = rest.subList(0, Math.min(rest.size(), atOnce));
            if (writtenOrFailed(group, begun)) {
                rest = failFollowers(rest.subList(group.size(), rest.size()));
                pause = FIRST_PAUSE;
                begun = outage.now();
                continue;
            }
            if (paused(pause)) {
                fail(rest, new StoreException("the store was closed before this could be written", null));
                return;
            }
            meters.retries.increment();
            Duration twice = pause.multipliedBy(2);
            pause = twice.compareTo(LONGEST_PAUSE) < 0 ? twice : LONGEST_PAUSE;
        }
    }

    /** Fails the requests that follow a lost one of their owner; returns the others. */
    private List<WriteRequest> failFollowers(List<WriteRequest> taken) {
        List<WriteRequest> followers = taken.stream().filter(lost::blocks).toList();
        if (followers.isEmpty()) {
            return taken;
        }
        meters.behind.increment(followers.size());
        for (WriteRequest request : followers) {
            StoreException why = new StoreException(LostWrites.reason(request), null);
            degradedMode.failed(List.of(request), why.getMessage());
            complete(List.of(request), why);
        }
        return taken.stream().filter(request -> !lost.blocks(request)).toList();
    }

    /** One attempt; returns false if the group must be written again. */
    private boolean writtenOrFailed(List<WriteRequest> group, Instant begun) {
        try {
            long start = System.nanoTime();
            Set<WriteRequest> fenced = groups.write(connection.begin(), group, degradedMode::withCurrentState);
            connection.committed(
                    group.stream().filter(request -> !fenced.contains(request)).toList());
            Duration took = Duration.ofNanos(System.nanoTime() - start);
            meters.commit.record(took);
            hasWritten = true;
            conflictsInARow = 0;
            atOnce = took.compareTo(SLOW) > 0 ? Math.max(1, group.size() / 2) : Math.max(atOnce, 2 * group.size());
            degradedMode.written(group, fenced);
            complete(group, fenced);
            return true;
        } catch (SQLException | RuntimeException fault) {
            connection.rollBack();
            if (movedToTemporary(fault)) {
                return writtenOrFailed(group, begun);
            }
            if (SqlErrors.timedOut(fault)) {
                // after three times a single request is left, so that a database that hangs counts as an outage then
                atOnce = Math.max(1, group.size() / 10);
            }
            if (conflict(fault)) {
                return false;
            }
            if (SqlErrors.unavailable(fault)) {
                beginOutage(fault, begun);
                return false;
            }
            if (group.size() == 1) {
                outage.refused(group.get(0), fault);
                fail(group, new StoreException("not stored: " + SqlErrors.text(fault), fault));
            } else {
                // one of them is at fault: halves are written on their own until it is alone
                int half = group.size() / 2;
                write(group.subList(0, half));
                write(group.subList(half, group.size()));
            }
            return true;
        }
    }

    private boolean conflict(Exception fault) {
        return SqlErrors.conflict(fault) && ++conflictsInARow < MOST_CONFLICTS;
    }

    private void beginOutage(Exception fault, Instant begun) {
        connection.close();
        copyWouldHelp = connection.copyWouldHelp(fault);
        if (outage.begin(fault, begun, queue.length())) {
            degradedMode.outageBegan();
        }
    }

    /** Waits before the next attempt; returns true if the store closes instead. */
    private boolean paused(Duration pause) {
        try {
            if (!stopping && woken.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS)) {
                woken.drainPermits();
            }
            return stopping;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    private <T> void run(WriteRequest.Task<T> task) {
        if (task.done().isDone()) {
            return;
        }
        Instant begun = outage.now();
        try {
            T result = commitWithRetries(task.step());
            hasWritten = true;
            conflictsInARow = 0;
            degradedMode.storeWorks();
            // on this thread: a callback on the completion thread may be waiting for this task
            task.done().complete(result);
        } catch (SQLException | RuntimeException fault) {
            connection.rollBack();
            if (movedToTemporary(fault)) {
                run(task);
                return;
            }
            if (SqlErrors.unavailable(fault) && !SqlErrors.timedOut(fault) && !conflict(fault)) {
                beginOutage(fault, begun);
            }
            task.done().completeExceptionally(StoreException.of(task.what(), fault));
        }
    }

    /**
     * Runs a step and commits, and again if the server aborted it or the connection broke, for example because this process or
     * the session was frozen for a second: nothing of it is stored then. After another failure of the commit its changes may be
     * stored.
     */
    private <T> T commitWithRetries(WriteRequest.Step<T> step) throws SQLException {
        for (int repeats = 0; ; repeats++) {
            Connection open = connection.get();
            boolean committing = false;
            try {
                T result = step.run(connection.begin());
                committing = true;
                open.commit();
                connection.committed(List.of());
                return result;
            } catch (SQLException | RuntimeException fault) {
                if (repeats == MOST_REPEATS || !(committing ? SqlErrors.endedWhileIdle(fault) : aborted(fault))) {
                    throw fault;
                }
                connection.rollBack();
            }
        }
    }

    /** Whether a statement failed that may succeed at once. A lock may be held for long: the caller decides whether to try again. */
    private static boolean aborted(Exception fault) {
        return SqlErrors.conflict(fault) && !SqlErrors.locked(fault) || SqlErrors.disconnected(fault);
    }

    private void complete(List<WriteRequest> group, Set<WriteRequest> fenced) {
        List<WriteRequest> written = List.copyOf(group);
        meters.committed.increment(written.size() - fenced.size());
        meters.fenced.increment(fenced.size());
        completions.execute(() -> {
            for (WriteRequest request : written) {
                if (fenced.contains(request)) {
                    request.done().completeExceptionally(FencedException.of(request));
                } else {
                    request.done().complete(null);
                }
            }
            queue.completed(written);
        });
    }

    private void fail(List<WriteRequest> group, StoreException why) {
        List<WriteRequest> failed = List.copyOf(group);
        lost.add(failed);
        queue.lost(failed);
        degradedMode.failed(failed, why.getMessage());
        meters.failed.increment(failed.size());
        complete(failed, why);
    }

    private void complete(List<WriteRequest> failed, StoreException why) {
        completions.execute(() -> {
            failed.forEach(request -> request.done().completeExceptionally(why));
            queue.completed(failed);
        });
    }

    /** Writes what waits, for a few seconds; the rest fails. */
    @Override
    public void close() {
        queue.close();
        try {
            if (!outage.ongoing()) {
                thread.join(CLOSE_MILLIS);
            }
            stopping = true;
            woken.release();
            thread.join(CLOSE_MILLIS);
            degradedMode.close();
            completions.close(CLOSE_MILLIS);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
