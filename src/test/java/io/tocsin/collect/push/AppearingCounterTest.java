package io.tocsin.collect.push;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.RequestBudget;
import io.tocsin.collect.metrics.MetricType;
import io.tocsin.collect.metrics.MetricsFixtures;
import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.model.Metric;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The first value of a pushed counter is an increase only if its target was known without it. */
class AppearingCounterTest {
    private static final Instant START = Instant.parse("2026-12-20T03:00:00Z");

    private final MetricsMapper mapper = MetricsFixtures.metricsMapper(MappingSettings.DEFAULT);
    private final SeriesFinder finder = new SeriesFinder(mapper, MappingSettings.DEFAULT);
    private final Map<String, Double> firstIncreases = new HashMap<>();

    /** Pushes two samples of 1, the first at a second. */
    private void push(String name, String instance, int second) {
        KnownSeries series = finder.series(name, MetricType.COUNTER, Map.of("job", "shop", "instance", instance));
        for (Instant at : new Instant[] {START.plusSeconds(second), START.plusSeconds(second + 1)}) {
            PushedSamples request = new PushedSamples(mapper, at, 10, RequestBudget.withRoomFor(32 << 20));
            request.add(series, 1, at.toEpochMilli());
            request.decoded().accepted().stream()
                    .map(Metric.class::cast)
                    .forEach(one -> firstIncreases.put(one.name(), one.counter().increaseSince(Double.NaN)));
        }
    }

    @Test
    void onlyACounterThatIsNewOnAKnownTargetCounts() {
        push("first", "web-1", 0);
        push("of_another_request", "web-1", 5);
        push("kills", "web-1", 60);
        push("of_another_target", "web-2", 65);
        push("after_a_silence", "web-1", 4000);
        assertThat(firstIncreases).hasSize(5).containsEntry("kills_per_second", 1.0);
        assertThat(firstIncreases.values()).containsOnlyOnce(1.0);
    }
}
