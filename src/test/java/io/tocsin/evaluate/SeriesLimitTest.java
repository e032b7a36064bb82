package io.tocsin.evaluate;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SeriesLimitTest {
    private final SeriesLimit limit = new SeriesLimit(4);

    @Test
    void seriesOfALostThreadGiveTheirPlacesBack() {
        SeriesLimit lost = limit.share();
        SeriesLimit next = limit.share();
        while (lost.acquire()) {}
        assertThat(next.acquire()).isFalse();
        lost.releaseAll();
        lost.release(1);
        for (int i = 0; i < 4; i++) {
            assertThat(next.acquire()).isTrue();
        }
        assertThat(next.acquire()).isFalse();
    }
}
