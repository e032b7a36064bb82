package io.tocsin.it;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.tocsin.notify.log.ColourLayout;
import io.tocsin.notify.log.ColourMode;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.LoggerFactory;

/**
 * The log of one of the appliances in the test's process, as the console shows it. A line belongs to the appliance that has
 * started the thread which logs it; a line of the program from any other thread goes to all that run.
 */
final class ApplianceLog {
    private static final LoggerContext CONTEXT = (LoggerContext) LoggerFactory.getILoggerFactory();

    /** The loggers of the program and of the receiver {@code log}. */
    private static final List<String> PROGRAM = List.of("io.tocsin", "tocsin");

    private static final InheritableThreadLocal<ApplianceLog> OF_THREAD = new InheritableThreadLocal<>();
    private static final Set<ApplianceLog> RUNNING = ConcurrentHashMap.newKeySet();
    private static final Distributor DISTRIBUTOR = new Distributor();

    private final StringBuffer text = new StringBuffer();

    /** Begins to collect. Until {@link #leaveThread}, this thread and those that it starts belong to the appliance. */
    void start() {
        OF_THREAD.set(this);
        synchronized (RUNNING) {
            if (RUNNING.isEmpty()) {
                DISTRIBUTOR.start();
            }
            RUNNING.add(this);
        }
    }

    /** Gives this thread back to the test. */
    void leaveThread() {
        OF_THREAD.remove();
    }

    /** Ends collecting; after the last appliance, the log is as before the first. */
    void stop() {
        synchronized (RUNNING) {
            if (RUNNING.remove(this) && RUNNING.isEmpty()) {
                DISTRIBUTOR.stop();
            }
        }
    }

    String text() {
        return text.toString();
    }

    private static final class Distributor extends AppenderBase<ILoggingEvent> {
        private final ColourLayout layout = new ColourLayout();

        @Override
        public void start() {
            setContext(CONTEXT);
            System.setProperty(ColourMode.PROPERTY, "never");
            layout.setContext(CONTEXT);
            layout.start();
            super.start();
            PROGRAM.stream().map(CONTEXT::getLogger).forEach(logger -> {
                logger.addAppender(this);
                logger.setAdditive(false);
                logger.setLevel(Level.INFO);
            });
            CONTEXT.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(this);
        }

        @Override
        public void stop() {
            CONTEXT.getLogger(Logger.ROOT_LOGGER_NAME).detachAppender(this);
            PROGRAM.stream().map(CONTEXT::getLogger).forEach(logger -> {
                logger.setLevel(null);
                logger.setAdditive(true);
                logger.detachAppender(this);
            });
            super.stop();
        }

        @Override
        protected void append(ILoggingEvent event) {
            // its warnings depend on the load of the machine
            if (event.getLoggerName().endsWith("BlockedThreadChecker")) {
                return;
            }
            String line = layout.doLayout(event);
            if (OF_THREAD.get() != null) {
                OF_THREAD.get().text.append(line);
            } else if (PROGRAM.stream().anyMatch(event.getLoggerName()::startsWith)) {
                RUNNING.forEach(log -> log.text.append(line));
            }
        }
    }
}
