package io.tocsin.monitor.lane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.RuleTexts;
import io.tocsin.monitor.SampleTelemetry;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ReadingReplicatorTest {
    /** Fails at first. */
    private static final class Unreliable implements ReadingHandover {
        private final AtomicInteger attempts = new AtomicInteger();

        @Override
        public boolean hasReaders() {
            return true;
        }

        @Override
        public boolean write(String cluster, long epoch, int number, byte[] block) {
            return attempts.incrementAndGet() > 1;
        }

        @Override
        public List<byte[]> read(String cluster, long before) {
            return List.of();
        }

        @Override
        public void deleteBefore(String cluster, long epoch) {}
    }

    @Test
    void blockThatCouldNotBeWrittenIsWrittenNextTimeWithoutAnotherReading() throws Exception {
        Vertx vertx = Vertx.vertx();
        Unreliable handover = new Unreliable();
        try (RuleSet rules = MonitorFixture.rules(RuleTexts.MEMORY_IS_HIGH);
                MonitorFixture fixture = new MonitorFixture(rules)) {
            ReadingReplicator replicator =
                    new ReadingReplicator(vertx, 0, handover, Duration.ofHours(24), new SimpleMeterRegistry());
            fixture.put(0, SampleTelemetry.memory("n1", 0, 50));
            await().until(() -> {
                replicator.write(List.of(fixture.monitor()), MonitorFixture.START);
                return handover.attempts.get() == 2;
            });
            // all is written
            replicator.write(List.of(fixture.monitor()), MonitorFixture.START);
            assertThat(handover.attempts).hasValue(2);
        }
        vertx.close().await(60, TimeUnit.SECONDS);
    }
}
