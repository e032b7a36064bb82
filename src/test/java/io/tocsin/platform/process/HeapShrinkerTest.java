package io.tocsin.platform.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class HeapShrinkerTest {
    private static final int BUSY = 50;
    private static final int IDLE = 3;

    private long heap = 400;
    private int collections;
    private int youngCollections;
    private boolean aboutToGrow;
    private HeapShrinker.Room lastRoom;
    private Duration cpu = Duration.ZERO;
    private final HeapShrinker shrinker =
            new HeapShrinker(() -> heap, () -> youngCollections, () -> aboutToGrow, room -> {
                lastRoom = room;
                collections++;
                heap = 100;
            });

    @Test
    void heapShrinksOnceWhenTheProcessBecomesIdle() {
        pass(Duration.ofHours(1), BUSY);
        assertThat(collections).isZero();
        pass(HeapShrinker.CHECK_EVERY, IDLE);
        assertThat(collections).isOne();
        heap = 110;
        pass(Duration.ofHours(1), IDLE);
        assertThat(collections).isOne();
    }

    @Test
    void heapThatHasGrownAgainShrinksAfterAPause() {
        pass(HeapShrinker.CHECK_EVERY, IDLE);
        heap = 400;
        pass(HeapShrinker.FIRST_PAUSE.minus(HeapShrinker.CHECK_EVERY), IDLE);
        assertThat(collections).isOne();
        pass(HeapShrinker.CHECK_EVERY, IDLE);
        assertThat(collections).isEqualTo(2);
    }

    @Test
    void heapThatKeepsGrowingBackIsShrunkEveryTenMinutes() {
        growBackFor(Duration.ofHours(1));
        collections = 0;
        growBackFor(Duration.ofHours(1));
        assertThat(collections).isEqualTo(6);
    }

    private void growBackFor(Duration time) {
        for (long check = 0; check < time.dividedBy(HeapShrinker.CHECK_EVERY); check++) {
            heap = 400;
            pass(HeapShrinker.CHECK_EVERY, IDLE);
        }
    }

    @Test
    void heapShrinksOnceMoreWhenItHasBeenCompacted() {
        pass(HeapShrinker.CHECK_EVERY, IDLE);
        youngCollections += HeapShrinker.COLLECTIONS_TO_COMPACT;
        pass(HeapShrinker.CHECK_EVERY, IDLE);
        assertThat(collections).isEqualTo(2);
        youngCollections += 1000;
        pass(Duration.ofHours(1), IDLE);
        assertThat(collections).isEqualTo(2);
    }

    @Test
    void heapThatIsAboutToGrowIsCollectedOnlyWhileTheProcessIsIdle() {
        pass(HeapShrinker.CHECK_EVERY, IDLE);
        aboutToGrow = true;

        pass(Duration.ofHours(1), BUSY);
        assertThat(collections).isOne();
        pass(HeapShrinker.CHECK_EVERY, IDLE);
        assertThat(collections).isEqualTo(2);
    }

    @Test
    void heapThatKeepsFillingUpIsLeftItsRoomUntilItFillsSlowly() {
        aboutToGrow = true;
        pass(HeapShrinker.CHECK_EVERY.multipliedBy(HeapShrinker.QUICK_FILLS - 1), IDLE);
        assertThat(lastRoom).isEqualTo(HeapShrinker.Room.LITTLE);
        pass(HeapShrinker.CHECK_EVERY, IDLE);
        assertThat(lastRoom).isEqualTo(HeapShrinker.Room.USUAL);

        aboutToGrow = false;
        pass(HeapShrinker.QUICK_FILL, IDLE);
        aboutToGrow = true;
        pass(HeapShrinker.CHECK_EVERY, IDLE);
        assertThat(lastRoom).isEqualTo(HeapShrinker.Room.LITTLE);
    }

    private void pass(Duration time, int cpuPercent) {
        for (long check = 0; check < time.dividedBy(HeapShrinker.CHECK_EVERY); check++) {
            cpu = cpu.plus(HeapShrinker.CHECK_EVERY.multipliedBy(cpuPercent).dividedBy(100));
            shrinker.check(cpu);
        }
    }
}
