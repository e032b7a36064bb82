package io.tocsin.monitor.lane;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.MonitorFixtures;
import io.tocsin.monitor.MonitorSettings;
import io.tocsin.monitor.RuleTexts;
import io.tocsin.monitor.SampleTelemetry;
import io.tocsin.monitor.TelemetrySettings;
import io.tocsin.record.RecordingSettings;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.store.ClusterSnapshot;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RuleChangeWarmupTest {
    @Test
    void disabledRuleMayBeMissingInTheNewRules() throws Exception {
        TelemetrySettings telemetry = MonitorFixtures.telemetrySettings(
                Duration.ofSeconds(60), RecordingSettings.OFF, 2000, 1000, TelemetrySettings.TIMING_WINDOW);
        try (RuleSet before = MonitorFixture.rules(RuleTexts.MEMORY_IS_HIGH);
                RuleSet after = MonitorFixture.rules(RuleTexts.LOG_RECEIVES_ALL)) {
            MonitorSettings settings = TestLanes.settings(before, telemetry, 2000)
                    .forCluster("default", Map.of("memory is high", "did not return"), SilenceIndex.NONE);
            ClusterSnapshot empty = ClusterSnapshot.of(1, List.of());
            try (ClusterMonitor monitor = new ClusterMonitor(before, settings, empty, MonitorFixture.START)) {
                List<Telemetry> readings = IntStream.range(0, 1000)
                        .<Telemetry>mapToObj(node -> SampleTelemetry.memory("n" + node, 0, 50))
                        .toList();
                monitor.put(readings, MonitorFixture.START);
                RuleChangeWarmup warmup = RuleChangeWarmup.of(List.of(monitor)).orElseThrow();
                assertThatCode(() -> warmup.run(after)).doesNotThrowAnyException();
            }
        }
    }
}
