package io.tocsin.collect.push;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.sources.HeapBudget;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class SeriesCacheTest {
    private static final int BYTES = 1_000_000;

    private final HeapBudget budget = new HeapBudget(BYTES, 0, () -> false);
    private Instant now = Instant.EPOCH;
    private final SeriesCache cache = new SeriesCache(budget);

    @Test
    void seriesWithoutSamplesAreForgottenAndGiveTheirBytesBack() {
        // two series of different names
        budget.add(BYTES - 800);
        assertThat(find(1, "first")).isEqualTo("first");
        assertThat(find(2, "first")).isEqualTo("first");
        assertThat(find(3, "passing")).isEqualTo("passing");
        assertThat(cache.size()).isEqualTo(2);

        for (int i = 0; i < 3; i++) {
            pass(SeriesCache.FORGOTTEN_EARLY);
            find(3, "new");
            assertThat(find(1, "again")).isEqualTo("first");
        }
        assertThat(find(3, "again")).isEqualTo("new");
        assertThat(find(2, "again")).isNotEqualTo("first");
    }

    @Test
    void seriesThatReportOnceInHalfAnHourAreRemembered() {
        find(1, "first");
        for (int i = 0; i < 10; i++) {
            pass(Duration.ofMinutes(30));
            find(100 + i, "another");
            assertThat(find(1, "again")).isEqualTo("first");
        }
        assertThat(cache.size()).isLessThan(6);

        cache.clear();
        assertThat(cache.size()).isZero();
        assertThat(budget.free(false)).isEqualTo(BYTES);
        assertThat(find(1, "again")).isEqualTo("again");
    }

    private void pass(Duration time) {
        cache.sweep(now);
        now = now.plus(time);
        cache.sweep(now);
    }

    private String find(int number, String created) {
        SeriesKey key = new SeriesKey();
        key.append(new byte[] {1, 2, 3, (byte) number}, 0, 4);
        return cache.find(key.end(), () -> KnownSeries.refused(created).with(cache.claim("m" + number, "n" + number)))
                .fault();
    }
}
