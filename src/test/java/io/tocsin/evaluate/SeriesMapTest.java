package io.tocsin.evaluate;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SeriesMapTest {
    private final SeriesMap map = new SeriesMap(
            new SessionSettings("c", null, Duration.ofMinutes(1), Duration.ofDays(1), new SeriesLimit(10)),
            new ExpiryWheel());
    private final Series first = new Series("c|metric|n1|load");
    private final Series second = new Series("c|metric|n2|load");
    private final Series third = new Series("c|metric|n3|load");

    SeriesMapTest() {
        List.of(first, second, third).forEach(map::add);
    }

    /** Looks series up with keys that are equal, but not the same objects. */
    private List<Series> lookUp(Series... order) {
        return List.of(order).stream()
                .map(one -> map.ofNextReading(String.valueOf(one.key.toCharArray())))
                .toList();
    }

    @Test
    void seriesAreFoundInAnyOrderOfReadings() {
        for (int round = 0; round < 3; round++) {
            assertThat(lookUp(first, second, third)).containsExactly(first, second, third);
            assertThat(lookUp(third, first, first, second)).containsExactly(third, first, first, second);
        }
    }

    @Test
    void removedSeriesIsNotFoundThroughItsPredecessor() {
        lookUp(first, second, third, first, second, third);
        map.remove(second);

        lookUp(first);
        assertThat(map.ofNextReading(second.key)).isNull();

        Series again = new Series(second.key);
        map.add(again);
        assertThat(lookUp(first, second, third, first, second)).containsExactly(first, again, third, first, again);
    }
}
