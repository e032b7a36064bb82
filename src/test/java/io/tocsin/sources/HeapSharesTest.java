package io.tocsin.sources;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class HeapSharesTest {
    private final AtomicBoolean memoryLow = new AtomicBoolean();
    private final HeapBudget budget = new HeapBudget(1000, 80, memoryLow::get);
    private final HeapShares shares = new HeapShares(budget, false);

    /** Returns the bytes that were taken, one at a time. */
    private static int flood(HeapShares of, IntFunction<String> name, IntFunction<String> sender) {
        int taken = 0;
        for (; of.admit(name.apply(taken), sender.apply(taken), 1, Long.MAX_VALUE); taken++) {
            of.add(name.apply(taken), sender.apply(taken), 1);
        }
        return taken;
    }

    @Test
    void eachNameStopsAtHalfOfWhatItHasFoundFree() {
        assertThat(flood(shares, i -> "first", i -> "node" + i)).isEqualTo(500);
        assertThat(flood(shares, i -> "second", i -> "node" + i)).isEqualTo(250);
        assertThat(shares.admit("third", "node1", 100, Long.MAX_VALUE)).isTrue();
    }

    @Test
    void senderOfEverNewNamesLeavesAQuarter() {
        assertThat(flood(shares, i -> "name" + i, i -> "prometheus")).isEqualTo(750);
    }

    @Test
    void reserveIsLeftWhenAllElseIsTaken() {
        // names share their counters, so each seems to hold a few bytes of others
        assertThat(flood(shares, i -> "name" + i, i -> "node" + i)).isBetween(990, 1000);
        budget.add(budget.free(false));
        assertThat(flood(new HeapShares(budget, true), i -> "name" + i, i -> "node" + i))
                .isEqualTo(80);
    }

    @Test
    void whileMemoryIsLowOnlyNewcomersAndTheReserveHaveRoom() {
        shares.add("large", "n1", 100);
        memoryLow.set(true);

        assertThat(shares.admit("large", "n1", 1, Long.MAX_VALUE)).isFalse();
        assertThat(flood(shares, i -> "name" + i, i -> "node" + i)).isEqualTo(20);
        assertThat(budget.free(true)).isEqualTo(80);
        shares.add("large", "n1", -100);
        assertThat(budget.free(false)).isEqualTo(100);

        memoryLow.set(false);
        assertThat(budget.free(false)).isEqualTo(980);
    }

    @Test
    void partOfALostThreadGivesItsBytesBackOnce() {
        HeapBudget lost = budget.part();
        lost.add(600);
        lost.releaseAll();
        lost.add(-600);

        assertThat(budget.free(false)).isEqualTo(1000);
    }
}
