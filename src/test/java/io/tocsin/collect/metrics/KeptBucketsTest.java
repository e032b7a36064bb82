package io.tocsin.collect.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.collect.MappingSettings;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.ConfigProblems;
import io.tocsin.config.Overrides;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The buckets that a mapping names become the same counters on every path. */
class KeptBucketsTest {
    private static final Instant START = Instant.parse("2026-12-20T03:00:00Z");

    /** The requests up to 0.1, 0.5 and 1 second, and all. The third sample has no new ones, and the last follows a restart. */
    private static final long[][] SAMPLES = {{10, 20, 30, 40}, {60, 116, 129, 140}, {60, 116, 129, 140}, {1, 2, 3, 4}};

    private static final long[][] DELTAS = {{10, 20, 30, 40}, {50, 96, 99, 100}, {0, 0, 0, 0}, {1, 2, 3, 4}};

    @TempDir
    Path folder;

    private MetricsMapper mapper(String... buckets) throws Exception {
        return mapperOf("buckets:\n- " + String.join("\n- ", buckets));
    }

    private MetricsMapper mapperOf(String mapping) throws Exception {
        Files.writeString(Files.createDirectories(folder.resolve("exporters")).resolve("api.yaml"), mapping);
        Path config = Files.writeString(folder.resolve("tocsin.yaml"), "{}");
        MetricsMapper mapper = MetricsFixtures.metricsMapper(MappingSettings.DEFAULT);
        mapper.replaceExporters(ConfigLoader.load(config, Map.of(), Map.of(), new Overrides(null, null))
                .settings()
                .sources()
                .exporters());
        return mapper;
    }

    private MetricsMapper withTwoBucketsAndAMissingOne() throws Exception {
        return mapper("rpc_seconds_bucket{le=\"0.50\"}", "rpc_seconds_bucket{le=1}", "rpc_seconds_bucket{le=0.3}");
    }

    @ParameterizedTest
    @EnumSource(names = {"HISTOGRAM", "UNKNOWN"})
    void bucketsThatAreSeriesOfTheirOwn(MetricType type) throws Exception {
        MetricsMapper mapper = withTwoBucketsAndAMissingOne();
        List<MetricSeries> buckets = Stream.of("0.1", "0.5", "1.0", "+Inf")
                .map(le -> mapper.series("rpc_seconds_bucket", type, Map.of("node", "n1", "le", le)))
                .toList();
        assertReadings(mapper, SAMPLES, (batch, counts) -> {
            for (int i = 0; i < counts.length; i++) {
                batch.add(buckets.get(i), counts[i], 0);
            }
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void bucketsThatArriveTogether(boolean delta) throws Exception {
        MetricsMapper mapper = withTwoBucketsAndAMissingOne();
        MetricSeries whole = mapper.series("rpc_seconds", MetricType.WHOLE_HISTOGRAM, Map.of("node", "n1"));
        assertReadings(
                mapper,
                delta ? DELTAS : SAMPLES,
                (batch, counts) -> batch.addHistogram(whole, new double[] {0.1, 0.5, 1}, counts, Double.NaN, 0, delta));
    }

    @Test
    void countAndSumOfAWholeHistogramAreGaugesIfTheMappingListsThem() throws Exception {
        MetricsMapper mapper = mapperOf("gauges: [rpc_seconds_count, rpc_seconds_sum]");
        MetricSeries whole = mapper.series("rpc_seconds", MetricType.WHOLE_HISTOGRAM, Map.of("node", "n1"));
        double[] bounds = {0.1, 0.5, 1};
        mapper.batch(START, Duration.ofMinutes(1)).addHistogram(whole, bounds, SAMPLES[0], 5, 0, false);
        SampleBatch batch = mapper.batch(START.plusSeconds(10), Duration.ofMinutes(1));
        batch.addHistogram(whole, bounds, SAMPLES[1], 30, 0, false);

        assertThat(batch.telemetry())
                .hasAtLeastOneElementOfType(LatencyMetric.class)
                .filteredOn(Metric.class::isInstance)
                .extracting(one -> ((Metric) one).name() + " " + ((Metric) one).value())
                .containsExactly("rpc_seconds_count 140.0", "rpc_seconds_sum 30.0");
    }

    private static void assertReadings(MetricsMapper mapper, long[][] samples, BiConsumer<SampleBatch, long[]> add) {
        List<Telemetry> readings = new ArrayList<>();
        for (int i = 0; i < samples.length; i++) {
            SampleBatch batch = mapper.batch(START.plusSeconds(10L * i), Duration.ofMinutes(1));
            add.accept(batch, samples[i]);
            readings.addAll(batch.telemetry());
        }
        assertThat(readings).hasAtLeastOneElementOfType(LatencyMetric.class);
        assertThat(readings)
                .filteredOn(
                        one -> one instanceof Metric metric && metric.name().equals("rpc_seconds_bucket_per_second"))
                .map(Metric.class::cast)
                .map(one ->
                        one.labels().get("le") + ": " + Math.round(one.counter().increase()))
                .containsExactly("0.5: 96", "1: 99", "0.5: 0", "1: 0", "0.5: 2", "1: 3");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"rpc_seconds", "rpc_bucket{le=500ms}", "rpc_bucket{le=\"+Inf\"}", "rpc_bucket{le=1,code=200}"})
    void anythingButOneBucketIsRefused(String bucket) {
        assertThatThrownBy(() -> mapper(bucket))
                .isInstanceOfSatisfying(
                        ConfigProblems.class,
                        refused -> assertThat(refused.problems().toString())
                                .contains("api.yaml", "allowed: a bucket with a number as le"));
    }
}
