package io.tocsin.monitor.part;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeriesCapacityTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1000000 | 2097 | the heap of 2 MB has room for 2097 (-Xmx)
            100     | 100  | there are 100 already (telemetry.max_series)
            """)
    void takesWhatBothHeapAndSettingAllowAndNamesTheLowerOne(int max, int taken, String reason) {
        SeriesCapacity capacity = new SeriesCapacity(max, 2 << 20);
        MeterRegistry registry = new SimpleMeterRegistry();

        long acquired = IntStream.range(0, 5000)
                .filter(any -> capacity.forLanes().acquire())
                .count();
        registry.counter("tocsin_readings_total", "outcome", "full").increment();

        assertThat(acquired).isEqualTo(taken);
        assertThat(capacity.problem(registry, Instant.EPOCH)).isEqualTo("new series are refused: " + reason);
    }
}
