package io.tocsin.client;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Runs the {@link CatchUp} of one connection on a thread of its own: at the start, after a failure or a sign of missed changes, and
 * at intervals.
 */
final class AlertFollower {
    /** For each request. A frozen member gets some of them until it is removed. */
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The pause between two comparisons; also how long members may take to notice a new subscription. */
    private static final Duration SOON = Duration.ofSeconds(2);

    private static final Logger log = System.getLogger(AlertFollower.class.getPackageName());

    private final CatchUp catchUp;
    private final Runnable joined;
    private final Semaphore wanted = new Semaphore(1);
    private final Thread thread = new Thread(this::run, "tocsin-client-alerts");
    private final AtomicLong drops = new AtomicLong();
    private volatile long repairedDrops;
    private volatile boolean upToDate;
    private boolean announced;
    private boolean warned;

    /**
     * @param catchUp null if the application follows no alerts
     * @param joined called once, after the first comparison that succeeds
     */
    AlertFollower(CatchUp catchUp, Runnable joined) {
        this.catchUp = catchUp;
        this.joined = joined;
    }

    /** Starts, unless that was done. */
    void start() {
        if (thread.getState() == Thread.State.NEW) {
            thread.setDaemon(true);
            thread.start();
        }
    }

    /** Has the next comparison begin within seconds. Any thread may call it. */
    void compareSoon() {
        if (wanted.availablePermits() == 0) {
            wanted.release();
        }
    }

    /** Notes that a published change was dropped. Any thread may call it. */
    void dropped() {
        drops.incrementAndGet();
        compareSoon();
    }

    boolean isUpToDate() {
        return upToDate && repairedDrops == drops.get();
    }

    /** Stops, and waits for the thread, so that no answer on this connection overtakes one on the next. */
    void stop() {
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        if (catchUp == null) {
            succeeded(true);
            return;
        }
        try {
            while (true) {
                long begin = System.nanoTime();
                if (compare()) {
                    Duration interval = CatchUp.interval(Duration.ofNanos(System.nanoTime() - begin));
                    wanted.tryAcquire(interval.minus(SOON).toMillis(), TimeUnit.MILLISECONDS);
                }
                TimeUnit.MILLISECONDS.sleep(SOON.toMillis());
            }
        } catch (InterruptedException stopped) {
            upToDate = false;
        }
    }

    private boolean compare() throws InterruptedException {
        try {
            long before = drops.get();
            boolean decided = catchUp.run();
            repairedDrops = before;
            succeeded(decided);
            return true;
        } catch (ExecutionException | RuntimeException failure) {
            upToDate = false;
            if (!warned) {
                log.log(
                        Level.WARNING,
                        "cannot fetch the open alerts, and will keep trying: " + BusConnection.reason(failure));
            }
            warned = true;
            return false;
        }
    }

    private void succeeded(boolean decided) {
        upToDate = decided;
        warned = false;
        if (!announced) {
            announced = true;
            joined.run();
        }
    }
}
