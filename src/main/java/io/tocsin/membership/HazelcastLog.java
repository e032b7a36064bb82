package io.tocsin.membership;

import com.hazelcast.logging.AbstractLogger;
import com.hazelcast.logging.ILogger;
import com.hazelcast.logging.LogEvent;
import com.hazelcast.logging.LoggerFactorySupport;
import com.hazelcast.logging.Slf4jFactory;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import com.hazelcast.spi.exception.ResponseAlreadySentException;
import io.tocsin.model.BoundedMap;
import io.tocsin.model.Text;
import io.tocsin.platform.log.LogFamily;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.logging.Level;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits what Hazelcast logs: while a process of another version tries to join, Hazelcast logs a stack trace twice a
 * second. Each warning is logged once, in one line if its cause is known, and then at most every ten minutes with the
 * number of repetitions. Hazelcast creates the instance by class name.
 */
public final class HazelcastLog extends LoggerFactorySupport {
    private static final Logger log = LoggerFactory.getLogger(Membership.class);

    /** Hazelcast begins each message with the address, cluster name and version of this member. */
    private static final Pattern OWN_PREFIX = Pattern.compile("^\\[[^\\]]*\\]:\\d+ \\[[^\\]]*\\] \\[[^\\]]*\\] ");

    private static final Pattern PEER = Pattern.compile("->/?([^\\s,\\]}]+)");
    private static final LogThrottle THROTTLE = new LogThrottle(System::nanoTime);

    private final Slf4jFactory delegate = new Slf4jFactory();

    /** The number of suppressed lines. */
    static double suppressed() {
        return THROTTLE.suppressed();
    }

    /** Makes Hazelcast use this class; call it before Hazelcast logs for the first time. */
    static void use() {
        System.setProperty("hazelcast.logging.class", HazelcastLog.class.getName());
    }

    @Override
    protected ILogger createLogger(String name) {
        return new ThrottledLogger(name, delegate.getLogger(name), THROTTLE);
    }

    /** One logger with limited warnings. */
    static final class ThrottledLogger extends AbstractLogger {
        private final String name;
        private final ILogger delegate;
        private final LogThrottle throttle;

        ThrottledLogger(String name, ILogger delegate, LogThrottle throttle) {
            this.name = name;
            this.delegate = delegate;
            this.throttle = throttle;
        }

        @Override
        public void log(Level level, String message, Throwable thrown) {
            if (isSecondResponse(thrown)) {
                // an operation that waited for a member has ended twice when that member died; its caller has the first
                // response
                delegate.log(Level.FINE, message, thrown);
            } else if (level.intValue() < Level.WARNING.intValue()) {
                delegate.log(level, message, thrown);
            } else if (delegate.isLoggable(level)) {
                warn(level, OWN_PREFIX.matcher(String.valueOf(message)).replaceFirst(""), thrown);
            }
        }

        private static boolean isSecondResponse(Throwable thrown) {
            return thrown instanceof ResponseAlreadySentException
                    || thrown != null && thrown.getCause() instanceof ResponseAlreadySentException;
        }

        private void warn(Level level, String message, Throwable thrown) {
            boolean unreadable = thrown instanceof HazelcastSerializationException;
            if (unreadable && name.endsWith("OperationRunnerImpl")) {
                // the executor logs the same fault and names the sender
                throttle.countSuppressed();
                return;
            }
            Matcher peer = PEER.matcher(message);
            String sender = peer.find() ? peer.group(1).replaceFirst(":\\d+$", "") : null;
            String key = unreadable ? "unreadable from " + sender : name + message.replaceAll("\\d+", "#");
            String suffix = throttle.admit(Text.cut(key, 200));
            if (suffix == null) {
                return;
            }
            if (unreadable) {
                log.error(
                        LogFamily.FAILURE,
                        "❌ {} is refused, as its messages cannot be read: every process that joins needs"
                                + " com.hazelcast:hazelcast {}{}",
                        sender == null ? "a process" : Text.clean(sender),
                        HazelcastConfig.VERSION,
                        suffix);
            } else {
                delegate.log(level, message + suffix, thrown);
            }
        }

        @Override
        public void log(Level level, String message) {
            log(level, message, null);
        }

        @Override
        @SuppressWarnings("removal")
        public void log(LogEvent event) {
            log(
                    event.getLogRecord().getLevel(),
                    event.getLogRecord().getMessage(),
                    event.getLogRecord().getThrown());
        }

        @Override
        public Level getLevel() {
            return delegate.getLevel();
        }

        @Override
        public boolean isLoggable(Level level) {
            return delegate.isLoggable(level);
        }
    }

    /**
     * Suppresses repeated messages: each passes once, then once every ten minutes with the number of repetitions.
     * Thread-safe.
     */
    static final class LogThrottle {
        private static final Duration INTERVAL = Duration.ofMinutes(10);
        private static final int MAX_MESSAGES = 500;

        private final LongSupplier nanos;
        private final LongAdder suppressed = new LongAdder();
        private final Map<String, Logged> logged = BoundedMap.lastAdded(MAX_MESSAGES);

        private record Logged(long at, long repetitions) {}

        /** @param nanos monotonic time */
        LogThrottle(LongSupplier nanos) {
            this.nanos = nanos;
        }

        /** The text to append if the message is to be logged now, empty the first time; null if it is suppressed. */
        synchronized String admit(String key) {
            long now = nanos.getAsLong();
            Logged last = logged.get(key);
            if (last != null && now - last.at < INTERVAL.toNanos()) {
                logged.put(key, new Logged(last.at, last.repetitions + 1));
                countSuppressed();
                return null;
            }
            logged.put(key, new Logged(now, 0));
            return last == null || last.repetitions == 0
                    ? ""
                    : " (repeated " + last.repetitions + " times since the last such line)";
        }

        /** Counts a message that was suppressed elsewhere. */
        void countSuppressed() {
            suppressed.increment();
        }

        /** The number of suppressed messages. */
        double suppressed() {
            return suppressed.sum();
        }
    }
}
