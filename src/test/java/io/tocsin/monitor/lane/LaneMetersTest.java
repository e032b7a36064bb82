package io.tocsin.monitor.lane;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.RuleTexts;
import io.tocsin.monitor.SampleTelemetry;
import java.util.List;
import org.junit.jupiter.api.Test;

@Slow
class LaneMetersTest {
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();

    @Test
    void countsGoOnWhenAMonitorIsOpenedAgain() throws Exception {
        LaneMeters meters = new LaneMeters(registry, 0);
        try (RuleSet rules = MonitorFixture.rules(RuleTexts.MEMORY_IS_HIGH);
                MonitorFixture fixture = new MonitorFixture(rules)) {
            for (int second = 0; second < 5; second++) {
                fixture.put(second, SampleTelemetry.memory("n1", second, 50));
            }
            meters.report(List.of(fixture.monitor()), 0);
            fixture.put(5, SampleTelemetry.memory("n1", 5, 50));
            fixture.restart(6);
            fixture.put(6, SampleTelemetry.memory("n1", 6, 95));
            meters.report(List.of(fixture.monitor()), 0);
        }
        assertThat(registry.counter("tocsin_readings_total", "outcome", "taken").count())
                .isEqualTo(7);
        assertThat(registry.counter("tocsin_rule_fired_total", "rule", "memory is high")
                        .count())
                .isEqualTo(1);
    }
}
