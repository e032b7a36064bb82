package io.tocsin.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import org.junit.jupiter.api.Test;

@Slow
class SuppressionBenchTest {
    @Test
    void bothSidesAreMeasured() {
        for (Measurement one : new Measurement[] {
            SuppressionBench.silences(50, 20, text -> {}),
            SuppressionBench.consequences(50, text -> {}),
            RouteTableBench.measure(50, 20, 1, text -> {})
        }) {
            assertThat(one.figure("alerts")).isEqualTo(50);
            assertThat(one.figure("us_without")).isPositive();
            assertThat(one.figure("us_with")).isPositive();
        }
    }
}
