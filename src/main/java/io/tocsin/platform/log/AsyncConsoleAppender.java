package io.tocsin.platform.log;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Writes to the console through a bounded queue, so that logging never blocks on a terminal or pipe that is not read.
 * When the queue is nearly full, it accepts only warnings and errors. Dropped lines are counted and reported once there
 * is room again.
 */
final class AsyncConsoleAppender extends AsyncAppender {
    private static final int MOST_WAITING = 8192;
    private static final int KEPT_FOR_WARNINGS = 1024;
    private static final int STOP_MILLIS = 2000;

    /** Writes the lines; give it an encoder before the start. */
    final ConsoleAppender<ILoggingEvent> console = new Console();

    private final AtomicLong dropped = new AtomicLong();
    private final AtomicLong taken = new AtomicLong();
    private final AtomicLong written = new AtomicLong();
    private final Thread atExit = new Thread(this::awaitWritten, "log-exit");

    @Override
    public void start() {
        setQueueSize(MOST_WAITING);
        // Logback does not count what it drops, so append decides
        setDiscardingThreshold(0);
        setMaxFlushTime(STOP_MILLIS);
        console.setContext(getContext());
        console.start();
        addAppender(console);
        super.start();
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    /** Writes the queued lines, for two seconds at most. */
    @Override
    public void stop() {
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException exiting) {
            addInfo("the process is ending");
        }
        super.stop();
    }

    /** At the end of the process, waits until everything logged so far is written; more may be logged meanwhile. */
    private void awaitWritten() {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(STOP_MILLIS);
        long all = taken.get();
        while (written.get() < all && System.nanoTime() - end < 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
        }
    }

    /** The number of dropped lines. */
    long dropped() {
        return dropped.get();
    }

    @Override
    protected void append(ILoggingEvent event) {
        int kept = event.getLevel().isGreaterOrEqual(Level.WARN) ? 0 : KEPT_FOR_WARNINGS;
        // outside the lock, as it calls toString of the arguments
        event.prepareForDeferredProcessing();
        synchronized (this) {
            if (getRemainingCapacity() > kept) {
                taken.incrementAndGet();
                super.append(event);
            } else {
                dropped.incrementAndGet();
            }
        }
    }

    private final class Console extends ConsoleAppender<ILoggingEvent> {
        private long reported;

        @Override
        protected void append(ILoggingEvent event) {
            super.append(event);
            long lines = dropped.get() - reported;
            if (lines > 0 && getRemainingCapacity() > MOST_WAITING / 2) {
                Logger logger = ((LoggerContext) getContext()).getLogger(AsyncConsoleAppender.class);
                String text = "⚠️ " + lines + (lines == 1 ? " log line was" : " log lines were")
                        + " dropped, as the console was not read in time";
                super.append(new LoggingEvent(logger.getName(), logger, Level.WARN, text, null, null));
                reported += lines;
            }
            written.incrementAndGet();
        }
    }
}
