package io.tocsin.membership;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.logging.AbstractLogger;
import com.hazelcast.logging.LogEvent;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import com.hazelcast.spi.exception.ResponseAlreadySentException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import org.junit.jupiter.api.Test;

class HazelcastLogTest {
    private final AtomicLong nanos = new AtomicLong();
    private final HazelcastLog.LogThrottle throttle = new HazelcastLog.LogThrottle(nanos::get);
    private final List<String> lines = new ArrayList<>();
    private final List<Level> levels = new ArrayList<>();
    private final HazelcastLog.ThrottledLogger log =
            new HazelcastLog.ThrottledLogger("com.hazelcast.OperationExecutorImpl", new RecordingLogger(), throttle);

    @Test
    void repeatedWarningIsLoggedEveryTenMinutesWithItsCount() {
        for (int i = 0; i < 1200; i++) {
            log.warning("[127.0.0.1]:5701 [tocsin] [5.7.0] no answer after " + i + " ms");
            nanos.addAndGet(Duration.ofMillis(600).toNanos());
        }
        assertThat(lines).hasSize(2);
        assertThat(lines.get(0)).isEqualTo("no answer after 0 ms");
        assertThat(lines.get(1)).isEqualTo("no answer after 1000 ms (repeated 999 times since the last such line)");
        assertThat(throttle.suppressed()).isEqualTo(1198);
    }

    @Test
    void newWarningIsLoggedAtOnce() {
        log.warning("one thing");
        log.severe("another thing", new IllegalStateException());
        assertThat(lines).containsExactly("one thing", "another thing");
    }

    @Test
    void secondResponseToAnOperationIsNoError() {
        log.severe("Response already sent for callback", new ResponseAlreadySentException("NormalResponse"));
        assertThat(levels).containsExactly(Level.FINE);
    }

    @Test
    void unreadableMessagesAreLoggedOnceWithoutAStackTrace() {
        for (int i = 0; i < 10; i++) {
            log.severe(
                    "Failed to process: Packet{conn=Connection[id=3, 127.0.0.1:5714->/127.0.0.1:5358" + i + "]}",
                    new HazelcastSerializationException("count 838860800"));
        }
        assertThat(lines).as("replaced by one line of Tocsin").isEmpty();
        assertThat(throttle.suppressed()).isEqualTo(9);
    }

    private final class RecordingLogger extends AbstractLogger {
        @Override
        public void log(Level level, String message) {
            lines.add(message);
        }

        @Override
        public void log(Level level, String message, Throwable thrown) {
            levels.add(level);
            lines.add(message);
        }

        @Override
        @SuppressWarnings("removal")
        public void log(LogEvent event) {
            lines.add(event.getLogRecord().getMessage());
        }

        @Override
        public Level getLevel() {
            return Level.WARNING;
        }

        @Override
        public boolean isLoggable(Level level) {
            return true;
        }
    }
}
