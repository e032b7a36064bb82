package io.tocsin.platform.clock;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/** The action of a timer may wait for a thread that uses the clock, as it does when both need the same lock of the product. */
class ManualClockTest {
    private static final Instant BEGIN = Instant.parse("2026-03-03T12:00:00Z");
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final ManualClock clock = new ManualClock(BEGIN);
    private final List<Instant> seen = new ArrayList<>();

    private void waitForAnotherUser() {
        FutureTask<Boolean> used = new FutureTask<>(() -> {
            clock.after(SECOND, () -> {}).run();
            return seen.add(clock.instant());
        });
        new Thread(used, "another-user").start();
        assertThat(used).succeedsWithin(Duration.ofSeconds(30));
    }

    @Test
    void clockIsFreeWhileATimerRunsHoweverTimePasses() {
        clock.every(SECOND, this::waitForAnotherUser);

        clock.advance(SECOND);
        clock.advanceIfAwaited(SECOND);
        clock.advanceUnlessDue(SECOND, String.class);

        assertThat(seen).containsExactly(BEGIN.plusSeconds(1), BEGIN.plusSeconds(2), BEGIN.plusSeconds(3));
    }

    @Test
    void clockIsFreeWhileOverdueTimersRun() {
        clock.after(Duration.ZERO, this::waitForAnotherUser);
        clock.every(SECOND, this::waitForAnotherUser);

        clock.advance(SECOND.multipliedBy(2));

        assertThat(seen).containsExactly(BEGIN, BEGIN.plusSeconds(2), BEGIN.plusSeconds(2));
    }
}
