package io.tocsin.platform.log;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.ContextInitializer;
import ch.qos.logback.core.joran.spi.JoranException;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Configures where the log goes and how it looks. The system properties {@code tocsin.color}, {@code tocsin.log.target}
 * ({@code System.out} or {@code System.err}) and {@code tocsin.log.form} ({@code json} or {@code text}) do the same.
 */
public final class LogOutput {
    private LogOutput() {}

    /** Starts the log. Call it before several threads may do so at once, of which SLF4J would print a warning. */
    public static void start() {
        LoggerFactory.getILoggerFactory();
    }

    /** Writes queued lines, for some seconds at most, and stops the log. Call it before the process ends. */
    public static void stop() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            context.stop();
        }
    }

    /** Lines dropped because the console was not read in time. */
    public static long dropped() {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        return context.getLogger(Logger.ROOT_LOGGER_NAME).getAppender(LogSetup.CONSOLE)
                        instanceof AsyncConsoleAppender console
                ? console.dropped()
                : 0;
    }

    /**
     * Configures the log anew; call it before anything is logged.
     *
     * @param colour when to use colour
     * @param json one JSON object a line instead of text
     * @param stderr to standard error, for commands whose standard output is data
     */
    public static void configure(ColourMode colour, boolean json, boolean stderr) {
        System.setProperty(ColourMode.PROPERTY, colour.name().toLowerCase(Locale.ROOT));
        System.setProperty(LogSetup.TARGET, stderr ? "System.err" : "System.out");
        System.setProperty(LogSetup.FORM, json ? "json" : "text");
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.reset();
        try {
            new ContextInitializer(context).autoConfig();
        } catch (JoranException e) {
            throw new IllegalStateException("the set-up of the log cannot be read: " + e.getMessage(), e);
        }
    }

    /**
     * Sends the log to standard error until {@link #configure} says otherwise, so that no line of a library gets into the
     * output of a command. Call it before anything is logged; it does not start Logback.
     */
    public static void keepOutOfOutput() {
        System.setProperty(LogSetup.TARGET, System.getProperty(LogSetup.TARGET, "System.err"));
    }
}
