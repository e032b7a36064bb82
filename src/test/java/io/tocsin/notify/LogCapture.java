package io.tocsin.notify;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import org.slf4j.LoggerFactory;

/**
 * What is logged while it is open. {@link #open} has the lines of tests that run at the same time, too: a test that checks more than
 * lines of its own uses {@link #of} or is {@code @Isolated}.
 */
public final class LogCapture extends AppenderBase<ILoggingEvent> implements AutoCloseable {
    private static int open;

    private final Queue<ILoggingEvent> events = new ConcurrentLinkedQueue<>();

    /** Asked on the thread that logs. */
    private final BooleanSupplier wanted;

    private LogCapture(BooleanSupplier wanted) {
        this.wanted = wanted;
    }

    /** Captures all lines of the process. */
    public static LogCapture open() {
        return open(() -> true);
    }

    /** Captures the lines that are logged in a context of one Vert.x instance. */
    public static LogCapture of(Vertx vertx) {
        return open(() -> {
            Context context = Vertx.currentContext();
            return context != null && context.owner() == vertx;
        });
    }

    /** Captures the lines for which a condition holds on the thread that logs them. */
    public static LogCapture open(BooleanSupplier wanted) {
        LogCapture capture = new LogCapture(wanted);
        capture.start();
        count(1);
        root().addAppender(capture);
        return capture;
    }

    private static Logger root() {
        return (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    }

    /** Both loggers are quiet in tests unless a capture is open. */
    private static synchronized void count(int more) {
        open += more;
        for (String name : List.of("io.tocsin", "tocsin")) {
            ((Logger) LoggerFactory.getLogger(name)).setLevel(open == 0 ? null : Level.INFO);
        }
    }

    @Override
    protected void append(ILoggingEvent event) {
        // its warnings depend on the load of the machine
        if (wanted.getAsBoolean() && !event.getLoggerName().endsWith("BlockedThreadChecker")) {
            event.prepareForDeferredProcessing();
            events.add(event);
        }
    }

    public List<ILoggingEvent> events() {
        return List.copyOf(events);
    }

    public List<String> lines() {
        return events.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    @Override
    public void close() {
        root().detachAppender(this);
        count(-1);
    }
}
