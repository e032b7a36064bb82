package io.tocsin.monitor.lane;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.monitor.simulate.SimulatedStore;
import io.tocsin.store.ClusterSnapshot;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** How long a restore may take before a rule is quarantined for it. */
class RestoreTimeTest {
    /** They take about ten seconds, which is all that other work may take by default. */
    @Test
    void twoWindowsOnEachOfAHundredThousandSeriesHaveAMinuteMore() {
        Map<Integer, byte[]> blocks = new HashMap<>();
        for (int number = 0; number < 300_000 / 32; number++) {
            blocks.put(number, new byte[1]);
        }
        ClusterSnapshot empty = new SimulatedStore().snapshot();
        assertThat(ClusterRestorer.extraTime(empty)).isZero();
        assertThat(ClusterRestorer.extraTime(empty.withState(blocks))).isGreaterThan(Duration.ofMinutes(1));
    }
}
