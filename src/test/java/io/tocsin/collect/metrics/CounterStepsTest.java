package io.tocsin.collect.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.collect.MappingSettings;
import io.tocsin.model.CounterStep;
import io.tocsin.model.Metric;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rate of a counter carries its samples, from which a window gets the exact increase. */
class CounterStepsTest {
    private static final Instant START = Instant.parse("2026-12-20T03:00:00Z");
    private static final Map<String, String> TARGET = Map.of("job", "shop", "instance", "web-1:8080");

    private final MetricsMapper mapper = MetricsFixtures.metricsMapper(MappingSettings.DEFAULT);

    /** What the readings of some samples add up to, as a window adds them. */
    private double increase(String samples, BiConsumer<SampleBatch, Double> add) {
        List<CounterStep> steps = new ArrayList<>();
        Instant at = START;
        for (String sample : samples.split(" ")) {
            at = at.plusSeconds(15);
            SampleBatch batch = mapper.batch(at, Duration.ofMinutes(1));
            add.accept(batch, Double.valueOf(sample));
            batch.telemetry().stream()
                    .filter(one -> one instanceof Metric metric && metric.name().endsWith("_per_second"))
                    .forEach(one -> steps.add(((Metric) one).counter()));
        }
        double increase = 0;
        double known = Double.NaN;
        for (CounterStep step : steps) {
            increase += step.increaseSince(known);
            known = step.to();
        }
        return increase;
    }

    @ParameterizedTest
    @CsvSource({
        "100 110 2 9 1 4, false, 23",
        "1 1 1, false, 0",
        "3 3 2 2, false, 2",
        "0 100 60 130, false, 230",
        "1 1 1, true, 1",
        "2 3 5, true, 5",
        "5000 5001, true, 1"
    })
    void countersAndTheCountsOfHistogramsAddUp(String samples, boolean appeared, double expected) {
        MetricSeries counter = mapper.series("kills_total", MetricType.COUNTER, TARGET);
        MetricSeries count = mapper.series("http_seconds_count", MetricType.SUMMARY, TARGET);
        MetricSeries whole = mapper.series("rpc_seconds", MetricType.WHOLE_HISTOGRAM, TARGET);
        if (appeared) {
            List.of(counter, count, whole).forEach(MetricSeries::appeared);
        }
        assertThat(increase(samples, (batch, value) -> batch.add(counter, value, 0)))
                .isEqualTo(expected);
        assertThat(increase(samples, (batch, value) -> batch.add(count, value, 0)))
                .isEqualTo(expected);
        assertThat(increase(
                        samples,
                        (batch, value) -> batch.addHistogram(
                                whole, new double[0], new long[] {value.longValue()}, Double.NaN, 0, false)))
                .isEqualTo(expected);
    }

    @Test
    void smallStepBackIsACorrection() {
        MetricSeries counter = mapper.series("waits_total", MetricType.COUNTER, TARGET);
        assertThat(increase("90 100 99 101", (batch, value) -> batch.add(counter, value, 0)))
                .isEqualTo(11);
    }

    @Test
    void infiniteSampleIsSkipped() {
        MetricSeries counter = mapper.series("waits_total", MetricType.COUNTER, TARGET);
        assertThat(increase("90 100 Infinity 101", (batch, value) -> batch.add(counter, value, 0)))
                .isEqualTo(11);
    }

    @Test
    void increasesThatASourceTellsCountAsTheyAre() {
        MetricSeries counter = mapper.series("jobs_total", MetricType.COUNTER, TARGET);
        assertThat(increase("3 0 5", (batch, value) -> batch.addIncrease(counter, value, START.toEpochMilli(), 0)))
                .isEqualTo(8);
    }
}
