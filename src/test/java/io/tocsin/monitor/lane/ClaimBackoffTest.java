package io.tocsin.monitor.lane;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.monitor.MonitorFixture;
import java.time.Instant;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class ClaimBackoffTest {
    private static final Instant NOW = MonitorFixture.START;
    private static final Predicate<String> NOT_HELD = any -> false;

    private final ClaimBackoff backoff = new ClaimBackoff();

    @Test
    void pauseGrowsUntilTheStoreIsAvailableAgain() {
        Instant at = NOW;
        for (int pause : new int[] {1, 2, 4, 8, 16, 30, 30}) {
            backoff.failed("c1", at);
            assertThat(backoff.due(at.plusSeconds(pause).minusMillis(1), false, NOT_HELD))
                    .isEmpty();
            at = at.plusSeconds(pause);
            assertThat(backoff.due(at, false, NOT_HELD)).containsExactly("c1");
        }
        backoff.failed("c1", at);
        assertThat(backoff.due(at.plusMillis(100), true, NOT_HELD)).containsExactly("c1");
        backoff.failed("c1", at);
        assertThat(backoff.due(at.plusSeconds(2), true, NOT_HELD)).containsExactly("c1");
    }

    @Test
    void pauseBeginsAnewOnceAClusterHasWorkedForAWhile() {
        Instant at = NOW;
        for (int pause : new int[] {1, 2, 4}) {
            backoff.failed("c1", at);
            at = at.plusSeconds(pause);
            backoff.due(at, true, NOT_HELD);
            backoff.succeeded("c1", at);
        }
        Instant soon = at.plusSeconds(60);
        backoff.failed("c1", soon);
        assertThat(backoff.due(soon.plusSeconds(7), true, NOT_HELD)).isEmpty();
        assertThat(backoff.due(soon.plusSeconds(8), true, NOT_HELD)).containsExactly("c1");
        backoff.succeeded("c1", soon);

        Instant later = soon.plusSeconds(3600);
        backoff.failed("c1", later);

        assertThat(backoff.due(later.plusSeconds(1), true, NOT_HELD)).containsExactly("c1");
    }

    @Test
    void heldClusterIsNotClaimed() {
        backoff.held("c1", NOW);
        backoff.held("c2", NOW);
        assertThat(backoff.due(NOW.plusMillis(200), true, "c1"::equals)).containsExactly("c2");
        assertThat(backoff.due(NOW.plusMillis(250), true, NOT_HELD)).containsExactly("c2");
        assertThat(backoff.due(NOW.plusMillis(300), true, NOT_HELD)).containsExactlyInAnyOrder("c1", "c2");
    }
}
