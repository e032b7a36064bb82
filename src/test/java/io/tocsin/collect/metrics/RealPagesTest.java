package io.tocsin.collect.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.tocsin.model.LatencyMetric;
import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import io.tocsin.record.PackedTelemetry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Readings of samples as real exporters send them: with time stamps, with labels that change, and without counters that are 0. */
class RealPagesTest {
    private static final Instant START = Instant.parse("2026-12-20T03:00:00Z");
    private static final Map<String, String> TARGET = Map.of("job", "shop", "instance", "web-1:8080");

    @TempDir
    Path folder;

    private MetricsMapper mapper;

    private SampleBatch batch(int second) {
        return mapper.batch(START.plusSeconds(second), Duration.ofMinutes(1));
    }

    private static long stamp(int second) {
        return START.plusSeconds(second).toEpochMilli();
    }

    private MetricSeries series(String name, Map<String, String> own) {
        Map<String, String> labels = new HashMap<>(TARGET);
        labels.putAll(own);
        return mapper.series(name, MetricType.UNKNOWN, labels);
    }

    private static List<Metric> named(String name, SampleBatch batch) {
        return batch.telemetry().stream()
                .filter(one -> one instanceof Metric metric && metric.name().equals(name))
                .map(Metric.class::cast)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"checkout_seconds, true", "poll_seconds, false"})
    void onlyAListedHistogramIsAwaited(String name, boolean awaited) throws Exception {
        mapper = ShippedMappings.replacedBy("foreground: [checkout_*]", folder);
        MetricSeries whole = mapper.series(name, MetricType.WHOLE_HISTOGRAM, TARGET);
        ExpositionText summary = new ExpositionText(mapper, Map.of("instance", "web-2"));
        SampleBatch batch = batch(0);
        for (int round = 1; round <= 2; round++) {
            batch.telemetry();
            batch = batch(15 * round);
            batch.addHistogram(whole, new double[] {1}, new long[] {round, round}, round, 0, false);
            summary.add(
                    "# TYPE %1$s summary\n%1$s{quantile=\"0.99\"} 3\n%1$s_count %2$d".formatted(name, round), batch);
        }

        // as between members and in recordings
        List<Telemetry> readings = PackedTelemetry.read(PackedTelemetry.of(batch.telemetry()));

        assertThat(readings)
                .filteredOn(LatencyMetric.class::isInstance)
                .hasSize(4)
                .allSatisfy(one -> {
                    assertThat(((LatencyMetric) one).awaited()).isEqualTo(awaited);
                    assertThat(one.labels())
                            .allSatisfy((label, value) -> assertThat(TARGET).containsKey(label));
                });
    }

    @ParameterizedTest
    @CsvSource({
        "2, true, false",
        "2, false, false",
        "20, true, false",
        "100, false, false",
        "2, true, true",
        "20, false, true"
    })
    void gaugesCombineWhateverTheirTimeStamps(int age, boolean stampedFirst, boolean twoRequests) throws Exception {
        mapper = ShippedMappings.mapper();
        MetricSeries used = series("container_memory_rss", Map.of("name", "shop"));
        MetricSeries limit = series("container_spec_memory_limit_bytes", Map.of("name", "shop"));
        for (int second = 0; second <= 90; second += 15) {
            List<Metric> readings = new ArrayList<>();
            SampleBatch batch = batch(second);
            for (MetricSeries one : stampedFirst ? List.of(used, limit) : List.of(limit, used)) {
                batch.add(one, one == used ? second : 100, stamp(one == used ? second - age : second));
                if (twoRequests) {
                    readings.addAll(named("container_memory_percent", batch));
                    batch = batch(second);
                }
            }
            readings.addAll(named("container_memory_percent", batch));
            assertThat(readings).extracting(Metric::value).containsExactly((double) second);
        }
    }

    @Test
    void gaugesOfTwoPrometheusServersAreNotAddedUp() throws Exception {
        mapper = ShippedMappings.replacedBy("metric: {lag: {value: shop_lag}}", folder);
        List<MetricSeries> pair =
                List.of(series("shop_lag", Map.of("replica", "a")), series("shop_lag", Map.of("replica", "b")));
        for (int turn = 0; turn < 6; turn++) {
            SampleBatch request = batch(7 * turn);
            request.add(pair.get(turn % 2), 5, stamp(7 * turn));
            assertThat(named("lag", request)).noneMatch(one -> one.value() != 5);
        }
    }

    @Test
    void fileSystemOfOpenTelemetryHasItsInodesAndItsMode() throws Exception {
        mapper = ShippedMappings.mapper();
        ExpositionText source = new ExpositionText(mapper, Map.of("node", "web-1"));
        List<Double> readOnly = new ArrayList<>();
        int second = 0;
        for (String mode : List.of("rw", "rw", "ro", "ro", "ro", "ro", "rw", "rw", "rw")) {
            SampleBatch batch = batch(second += 60);
            source.add(
                    """
                    system_filesystem_usage_bytes{%1$s,state="used"} 30
                    system_filesystem_usage_bytes{%1$s,state="free"} 70
                    system_filesystem_inodes_usage{%1$s,state="used"} 99
                    system_filesystem_inodes_usage{%1$s,state="free"} 1
                    """.formatted("device=\"/dev/sda1\",type=\"ext4\",mountpoint=\"/\",mode=\"" + mode + "\""), batch);
            List<Metric> modes = named("filesystem_read_only", batch);
            modes.forEach(one -> readOnly.add(one.value()));
            assertThat(named("filesystem_inodes_percent", batch))
                    .hasSameSizeAs(modes)
                    .allMatch(one -> one.value() == 99);
        }
        assertThat(readOnly).containsExactly(0.0, 0.0, 1.0, 1.0, 0.0);
    }

    @Test
    void computedRateCountsTheFirstValueOfACounterThatAppears() throws Exception {
        mapper = ShippedMappings.replacedBy("metric: {failures_per_second: {value: shop_errors_total}}", folder);
        MetricSeries errors = series("shop_errors_total", Map.of("code", "500"));
        errors.appeared();
        List<Metric> rates = new ArrayList<>();
        for (int second = 0; second <= 30; second += 15) {
            SampleBatch batch = batch(second);
            batch.add(errors, 3, 0);
            rates.addAll(named("failures_per_second", batch));
        }
        assertThat(rates).extracting(Metric::value).containsExactly(0.2, 0.0);
        assertThat(rates.get(0).counter().increase()).isEqualTo(3, within(1e-9));
    }
}
