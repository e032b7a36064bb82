package io.tocsin.scenario;

import io.tocsin.evaluate.stuck.StuckWorkDetector;
import io.tocsin.evaluate.stuck.WorkTracker;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Runs each case on a thread of its own. A rule that does not return costs that thread, not the caller's. */
public final class CaseThreads {
    private static final int MAX_STUCK = 3;

    private final Duration limit;
    private final LongSupplier nanoClock;
    private final List<Thread> stuckThreads = new CopyOnWriteArrayList<>();

    /**
     * Threads for cases.
     *
     * @param limit how long one action of a case may take
     */
    public CaseThreads(Duration limit) {
        this(limit, System::nanoTime);
    }

    CaseThreads(Duration limit, LongSupplier nanoClock) {
        this.limit = limit;
        this.nanoClock = nanoClock;
    }

    /** A case did not end; the message says why. */
    public static final class StuckException extends Exception {
        private static final long serialVersionUID = 1;

        StuckException(String why) {
            super(why);
        }
    }

    /** How many threads are still in a rule that does not return. They cannot be stopped, but do not keep the process. */
    public int stuck() {
        stuckThreads.removeIf(thread -> !thread.isAlive());
        return stuckThreads.size();
    }

    /**
     * Runs a case and waits for it.
     *
     * @param work the case; it reports each action to the tracker
     * @throws StuckException if an action exceeds the limit, or too many threads are stuck already
     */
    public <T> T run(Function<WorkTracker, T> work) throws StuckException {
        if (stuck() >= MAX_STUCK) {
            throw new StuckException("not run, as the rules of " + MAX_STUCK + " earlier cases have not returned yet");
        }
        WorkTracker tracker = new WorkTracker(nanoClock);
        StuckWorkDetector detector = new StuckWorkDetector(limit);
        FutureTask<T> running = new FutureTask<>(() -> work.apply(tracker));
        Thread thread = new Thread(running, "case");
        thread.setDaemon(true);
        thread.start();
        while (true) {
            try {
                return running.get(detector.interval().toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException stillRunning) {
                StuckWorkDetector.Stuck stuck = detector.check(tracker);
                if (stuck != null && tracker.replace(stuck.work())) {
                    stuckThreads.add(thread);
                    throw new StuckException(detector.describe(stuck));
                }
            } catch (ExecutionException fault) {
                throw fault.getCause() instanceof RuntimeException thrown
                        ? thrown
                        : new IllegalStateException(fault.getCause());
            } catch (InterruptedException fault) {
                Thread.currentThread().interrupt();
                throw new StuckException("interrupted");
            }
        }
    }
}
