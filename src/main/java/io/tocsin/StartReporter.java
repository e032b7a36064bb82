package io.tocsin;

import io.tocsin.model.Text;
import io.tocsin.platform.call.ProgressWatch;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.platform.process.SystemdNotifier;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the log and systemd what a slow start waits for. A start of the usual length says nothing. */
final class StartReporter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StartReporter.class);
    private static final Duration REPORT_EVERY = Duration.ofSeconds(30);

    /** What systemd is asked for at each report while there is progress. It never shortens the limit of the unit. */
    private static final Duration MORE_TIME = Duration.ofMinutes(5);

    private final SystemdNotifier systemd;
    private final ProgressWatch progress = new ProgressWatch();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "tocsin-start-report");
        thread.setDaemon(true);
        return thread;
    });
    private final long beginNanos = System.nanoTime();
    private long reportedNanos = beginNanos;
    private Duration reportedCpu = ProgressWatch.cpuSoFar();
    private volatile String awaited = "its classes to load";
    private boolean closed;

    StartReporter(SystemdNotifier systemd) {
        this.systemd = systemd;
        timer.scheduleWithFixedDelay(
                this::look, REPORT_EVERY.toMillis(), ProgressWatch.LOOK_EVERY.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** @param what completes "waiting for" */
    void waitsFor(String what) {
        awaited = what;
    }

    private synchronized void look() {
        boolean progresses = progress.look();
        long now = System.nanoTime();
        if (closed || now - reportedNanos < REPORT_EVERY.toNanos()) {
            return;
        }
        Duration cpu = ProgressWatch.cpuSoFar();
        String status = "still starting after "
                + Text.duration(Duration.ofSeconds(TimeUnit.NANOSECONDS.toSeconds(now - beginNanos)))
                + ", waiting for " + awaited + "; "
                + (progresses
                        ? "the process has lately run on "
                                + Math.round(100.0 * cpu.minus(reportedCpu).toNanos() / (now - reportedNanos))
                                + " % of a core"
                        : "there has been no progress for more than " + Text.duration(ProgressWatch.PATIENCE));
        reportedNanos = now;
        reportedCpu = cpu;
        LOG.info(LogFamily.ACTION, "{}", status);
        systemd.starting(status, progresses ? MORE_TIME : Duration.ZERO);
    }

    /** No report follows once this has returned. */
    @Override
    public synchronized void close() {
        closed = true;
        timer.shutdown();
    }
}
