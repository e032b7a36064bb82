package io.tocsin.collect.part;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.notify.LogCapture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("no other line may be logged")
class IntakeRateLogTest {
    @Test
    void rateIsLoggedWhenItChanges() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        Counter http = registry.counter("tocsin_collected_total", "source", "http");
        IntakeRateLog rates = new IntakeRateLog(registry);
        try (LogCapture log = LogCapture.open()) {
            for (int messages : new int[] {0, 600, 700, 500, 6000, 6000, 0, 0}) {
                http.increment(messages);
                rates.check();
            }
            assertThat(log.lines())
                    .containsExactly(
                            "📈 collecting 10.0 readings/s",
                            "📈 collecting 100.0 readings/s",
                            "📈 collecting 0.0 readings/s");
        }
    }
}
