package io.tocsin.monitor.lane;

import static io.tocsin.monitor.SampleTelemetry.memory;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.model.Reading;
import io.tocsin.monitor.MonitorFixture;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class LaneClockTest {
    private Instant steady = MonitorFixture.START;
    private Duration jumps = Duration.ZERO;
    private final LaneClock clock = new LaneClock(() -> steady, () -> jumps);

    private static Instant at(double second) {
        return MonitorFixture.at(second);
    }

    private Instant received(double second) {
        return clock.received(List.of(memory("n1", second, 20))).get(0).receivedAt();
    }

    @Test
    void jumpsWhenTheLaneSaysSo() {
        jumps = Duration.ofHours(1);
        assertThat(clock.now()).isEqualTo(at(0));
        assertThat(clock.followJump()).isEqualTo(Duration.ofHours(1));
        assertThat(clock.now()).isEqualTo(at(3600));
        assertThat(clock.steady()).isEqualTo(at(0));
        assertThat(clock.followJump()).isZero();
        assertThat(clock.jumps()).isEqualTo(Duration.ofHours(1));
    }

    @Test
    void telemetryOnTheWayIsReceivedByThePresentTime() {
        steady = at(7200);
        for (int hours : new int[] {1, 0, -1}) {
            jumps = Duration.ofHours(hours);
            int before = (int) clock.jumps().toSeconds();
            clock.followJump();
            int after = 3600 * hours;
            assertThat(received(7199 + before)).isEqualTo(at(7199 + after));
            assertThat(received(7200 + after)).isEqualTo(at(7200 + after));
        }
        steady = at(7231);
        assertThat(received(7230)).as("a late message, long after the jump").isEqualTo(at(7230));
    }

    @Test
    void timestampOfTheSourceStaysAsItIs() {
        jumps = Duration.ofHours(1);
        clock.followJump();
        Reading reading = memory("n1", 0, 20);
        Reading stamped = reading.with(reading.head().observedAt(at(3599)));
        assertThat(clock.received(List.of(stamped))).allSatisfy(one -> {
            assertThat(one.timestamp()).isEqualTo(at(3599));
            assertThat(one.receivedAt()).isEqualTo(at(3600));
        });
    }
}
