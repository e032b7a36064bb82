package io.tocsin.monitor.lane;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LaneTicksTest {
    private final List<Runnable> queued = new ArrayList<>();
    private Instant now = Instant.EPOCH;
    private Instant deadline = now.plusSeconds(3600);
    private boolean undisturbed = true;
    private int count;
    private final LaneTicks ticks = new LaneTicks(queued::add, () -> now, () -> {
        count++;
        return deadline == null ? null : new LaneTicks.Sleep(deadline, () -> undisturbed);
    });

    @Test
    void laneSleepsUntilItsDeadline() {
        deadline = now.plusMillis(500);
        assertThat(wakes()).isTrue();
        now = deadline.minusMillis(1);
        assertThat(wakes()).isFalse();
        now = deadline;
        assertThat(wakes()).isTrue();
    }

    @Test
    void changeEndsTheSleep() {
        ticks.run();
        assertThat(wakes()).isFalse();
        undisturbed = false;
        assertThat(wakes()).isTrue();
    }

    @Test
    void sleepIsTooShortToBeTakenForAPause() {
        ticks.run();
        now = now.plus(ClusterAssignment.MIN_PAUSE.dividedBy(4));
        assertThat(wakes()).isTrue();
    }

    @Test
    void laneThatMayNotSleepTicksAtEveryCheckUntilItStops() {
        deadline = null;
        assertThat(List.of(wakes(), wakes())).containsOnly(true);
        ticks.stop();
        ticks.check();
        assertThat(queued).isEmpty();
    }

    @Test
    void busyLaneHasOneTickWaiting() {
        ticks.check();
        ticks.check();
        assertThat(queued).hasSize(1);
    }

    private boolean wakes() {
        int before = count;
        ticks.check();
        queued.forEach(Runnable::run);
        queued.clear();
        return count > before;
    }
}
