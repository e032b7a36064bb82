package io.tocsin.evaluate;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class SeriesMapTest {
    private final SeriesMap map = new SeriesMap(
            EvaluateFixtures.sessionSettings("c", null, Duration.ofMinutes(1), Duration.ofDays(1), new SeriesLimit(10)),
            new ExpiryWheel());
    private final Series first = load("n1");
    private final Series second = load("n2");
    private final Series third = load("n3");

    SeriesMapTest() {
        List.of(first, second, third).forEach(map::add);
    }

    private static Series load(String node) {
        Metric reading = new Metric(Head.of("c", node, Instant.EPOCH, null), "load", 1);
        Series series = new Series(reading.key());
        series.take(reading, Duration.ofMinutes(1));
        return series;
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

        Series again = load("n2");
        map.add(again);
        assertThat(lookUp(first, second, third, first, second)).containsExactly(first, again, third, first, again);
    }
}
