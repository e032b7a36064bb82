package io.tocsin.replay;

import io.tocsin.bus.Failure;
import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.platform.call.Refusals;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs one replay at a time, on a thread that no lane waits for. A job ends itself at its time limit. If it is in a rule that does not
 * return, its thread is abandoned, as Java cannot stop it. Use it on one context of Vert.x.
 */
final class ReplayThread implements AutoCloseable {
    @Limit("replays that wait on a running member")
    private static final int MAX_WAITING = 8;

    /** An abandoned thread may keep a core busy. */
    private static final int MAX_ABANDONED = 1;

    /** How long a job has to notice its time limit. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    private final Vertx vertx;
    private final Duration limit;
    private final Deque<Task<?>> waiting = new ArrayDeque<>();
    private final AtomicInteger abandoned = new AtomicInteger();
    private boolean running;
    private volatile boolean closed;

    /** Work that may block. */
    @FunctionalInterface
    interface Job<T> {
        /** @param checkTime has to be called often; throws a refusal once the time is over */
        T run(Runnable checkTime) throws Exception;
    }

    /** @param endNanos its time limit, by {@link System#nanoTime} */
    private record Task<T>(Job<T> job, long endNanos, Promise<T> result) {}

    /** @param limit how long a job may wait and run */
    ReplayThread(Vertx vertx, Duration limit) {
        this.vertx = vertx;
        this.limit = limit;
    }

    /** Runs a job after those that wait. Fails with a refusal for people if too many do, or if it takes too long. */
    <T> Future<T> submit(Job<T> job) {
        if (waiting.size() >= MAX_WAITING) {
            return Refusals.failed(Failure.BUSY, "too many replays are waiting; try again in a moment");
        }
        Promise<T> result = ((ContextInternal) vertx.getOrCreateContext()).promise();
        waiting.add(new Task<>(job, System.nanoTime() + limit.toNanos(), result));
        beginNext();
        return result.future();
    }

    private void beginNext() {
        while (!running && !waiting.isEmpty()) {
            Task<?> next = waiting.remove();
            if (abandoned.get() >= MAX_ABANDONED) {
                next.result.fail(Refusals.of(
                        Failure.BUSY,
                        "an earlier replay has not returned; if this lasts, one of its rules never does, and only a"
                                + " restart of Tocsin stops it"));
            } else if (closed || System.nanoTime() - next.endNanos >= 0) {
                next.result.fail(Refusals.of(Failure.BUSY, "other replays have taken the time; try again"));
            } else {
                begin(next);
            }
        }
    }

    private <T> void begin(Task<T> task) {
        running = true;
        // 1 once the job has ended, or its thread was abandoned, whichever comes first
        AtomicInteger ends = new AtomicInteger();
        Thread thread = new Thread(
                () -> {
                    try {
                        T value = task.job.run(() -> checkTime(task));
                        ended(ends);
                        task.result.tryComplete(value);
                    } catch (Exception | StackOverflowError | OutOfMemoryError | LinkageError fault) {
                        ended(ends);
                        task.result.tryFail(fault);
                    }
                },
                "replay");
        thread.setDaemon(true);
        thread.setPriority(Thread.MIN_PRIORITY);
        long left = TimeUnit.NANOSECONDS.toMillis(task.endNanos - System.nanoTime()) + GRACE.toMillis();
        long timer = vertx.setTimer(Math.max(1, left), any -> {
            if (ends.incrementAndGet() == 1) {
                abandoned.incrementAndGet();
                task.result.tryFail(tooLong());
            }
        });
        task.result.future().onComplete(any -> {
            vertx.cancelTimer(timer);
            running = false;
            beginNext();
        });
        thread.start();
    }

    private void ended(AtomicInteger ends) {
        if (ends.incrementAndGet() > 1) {
            abandoned.decrementAndGet();
        }
    }

    private void checkTime(Task<?> task) {
        if (closed || System.nanoTime() - task.endNanos >= 0) {
            throw tooLong();
        }
    }

    private RuntimeException tooLong() {
        return Refusals.of(
                Failure.BUSY,
                "the replay did not end within " + Text.duration(limit)
                        + "; a lower telemetry.record_file_mb makes later ones shorter");
    }

    /** Has the running job end at its next check. */
    @Override
    public void close() {
        closed = true;
    }
}
