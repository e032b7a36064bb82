package io.tocsin.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import org.junit.jupiter.api.Test;

@Slow
class EscalationBenchTest {
    @Test
    void everyAlertEscalatesInTime() {
        Measurement result = EscalationBench.measure(900, text -> {});

        assertThat(result.figure("alerts")).isEqualTo(900);
        // a third reached the first level while others still fired; all reach the second and the third
        assertThat(result.figure("escalations")).isBetween(300.0 + 900 + 899, 302.0 + 900 + 900);
        // no later than the next tick, apart from the time of the step itself
        assertThat(result.figure("late_ms_max") - result.figure("step_ms_max")).isLessThanOrEqualTo(100);
    }
}
