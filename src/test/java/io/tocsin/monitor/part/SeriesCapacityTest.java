package io.tocsin.monitor.part;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.evaluate.SeriesGrowth;
import io.tocsin.sources.HeapBudget;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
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
        capacity.forCollectors().refused("m", () -> new HeapBudget.Refusal("new series", null, false));

        assertThat(acquired).isEqualTo(taken);
        assertThat(capacity.problem(registry, Instant.EPOCH)).isEqualTo("new series are refused: " + reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0   | the 1000000 series (telemetry.max_series)
            700 | the heap of 1024 MB (-Xmx)
            """)
    void refusedShareNamesTheLimitThatLeavesLessRoom(long megabytesHeld, String limit) {
        SeriesCapacity capacity = new SeriesCapacity(1_000_000, 1024 << 20);
        IntStream.range(0, 600_000).forEach(_ -> capacity.forLanes().acquire());
        capacity.forCollectors().add(megabytesHeld << 20);
        capacity.forCollectors().refused("m", () -> new HeapBudget.Refusal("new series", null, false));

        assertThat(capacity.problem(new SimpleMeterRegistry(), Instant.EPOCH))
                .isEqualTo("new series are refused: they exceed their share of " + limit);
    }

    @Test
    void oneProblemNamesWhatIsRefusedAndWhoSendsItUntilFiveMinutesHavePassed() {
        SeriesCapacity capacity = new SeriesCapacity(1_000_000, 256 << 20);
        MeterRegistry registry = new SimpleMeterRegistry();
        HeapBudget budget = capacity.forCollectors();
        budget.refused("a", () -> new HeapBudget.Refusal("new alerts Slow from prometheus-1", null, false));
        budget.refused("b", () -> new HeapBudget.Refusal(null, "10.0.0.7 by alertmanager", false));

        assertThat(capacity.problem(registry, Instant.EPOCH))
                .isEqualTo(
                        "new alerts Slow from prometheus-1 are refused: they exceed their share of the heap of 256 MB (-Xmx);"
                                + " sent from 10.0.0.7 by alertmanager");
        assertThat(capacity.isCritical()).isFalse();

        budget.refused("c", () -> new HeapBudget.Refusal("new critical alerts Down", null, true));
        assertThat(capacity.problem(registry, Instant.ofEpochSecond(300)))
                .startsWith("new critical alerts Down are refused");
        assertThat(capacity.isCritical()).isTrue();
        assertThat(capacity.problem(registry, Instant.ofEpochSecond(600))).isNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # the series that an edit begins to read | the spare MB | the objection
            100000 | 96 |
            13000  | 0  |
            100000 | 60 | 100000 series, which takes 95 MB, but the heap has 60 MB to spare
            14000  | 0  | 14000 series, which takes 13 MB, but the heap has 0 MB to spare
            """)
    void objectsOnlyToAnEditThatIsLargeAndDoesNotFit(int series, long spareMegabytes, String objection) {
        SeriesCapacity capacity = new SeriesCapacity(1_000_000, 256 << 20);
        IntStream.range(0, 200_000).forEach(any -> capacity.forLanes().acquire());

        assertThat(capacity.objection(() -> new SeriesGrowth(series, series * 1000L), () -> spareMegabytes << 20))
                .isEqualTo(
                        objection == null
                                ? null
                                : "the rules would begin to read " + objection
                                        + "; name fewer metrics, raise -Xmx or drop series");
    }
}
