package io.tocsin.collect.push;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogram;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Gauge;
import io.opentelemetry.proto.metrics.v1.Histogram;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.metrics.v1.Sum;
import io.opentelemetry.proto.metrics.v1.Summary;
import io.opentelemetry.proto.metrics.v1.SummaryDataPoint;
import io.opentelemetry.proto.resource.v1.Resource;
import io.tocsin.bus.Decoded;
import io.tocsin.bus.InvalidMessage;
import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.RequestBudget;
import io.tocsin.collect.metrics.MetricsFixtures;
import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.Percentile;
import io.tocsin.model.Reading;
import io.tocsin.model.Telemetry;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OtlpDecoderTest {
    private static final Instant NOW = Instant.parse("2026-12-20T03:00:00Z");

    private final MetricsMapper mapper = MetricsFixtures.metricsMapper(MappingSettings.DEFAULT);
    private final SeriesFinder finder = new SeriesFinder(mapper, MappingSettings.DEFAULT);
    private final ResourceLabels labels = new ResourceLabels(MappingSettings.DEFAULT, List.of("service.name"));

    private Decoded decode(byte[] body) {
        PushedSamples samples = new PushedSamples(mapper, NOW, 1000, RequestBudget.withRoomFor(32 << 20));
        OtlpDecoder.decode(body, finder, labels, samples);
        return samples.decoded();
    }

    private static KeyValue attribute(String name, String value) {
        return KeyValue.newBuilder()
                .setKey(name)
                .setValue(AnyValue.newBuilder().setStringValue(value))
                .build();
    }

    private static byte[] request(Metric... metrics) {
        return request(List.of(attribute("service.name", "shop"), attribute("host.name", "web-1")), metrics);
    }

    private static byte[] request(List<KeyValue> resource, Metric... metrics) {
        return ExportMetricsServiceRequest.newBuilder()
                .addResourceMetrics(ResourceMetrics.newBuilder()
                        .setResource(Resource.newBuilder().addAllAttributes(resource))
                        .addScopeMetrics(ScopeMetrics.newBuilder().addAllMetrics(List.of(metrics))))
                .build()
                .toByteArray();
    }

    private static long nanos(long secondsAgo) {
        return NOW.minusSeconds(secondsAgo).toEpochMilli() * 1_000_000;
    }

    private static Metric gauge(String name, String unit, double value) {
        NumberDataPoint point = NumberDataPoint.newBuilder()
                .setTimeUnixNano(nanos(1))
                .setAsDouble(value)
                .addAttributes(attribute("pool.name", "a"))
                .build();
        return Metric.newBuilder()
                .setName(name)
                .setUnit(unit)
                .setGauge(Gauge.newBuilder().addDataPoints(point))
                .build();
    }

    private static Metric sum(AggregationTemporality temporality, boolean monotonic, long ago, long value) {
        NumberDataPoint point = NumberDataPoint.newBuilder()
                .setStartTimeUnixNano(nanos(ago + 10))
                .setTimeUnixNano(nanos(ago))
                .setAsInt(value)
                .build();
        return Metric.newBuilder()
                .setName("orders")
                .setUnit("{order}")
                .setSum(Sum.newBuilder()
                        .addDataPoints(point)
                        .setAggregationTemporality(temporality)
                        .setIsMonotonic(monotonic))
                .build();
    }

    private static Map<String, Double> figures(Decoded decoded) {
        assertThat(decoded.rejected()).isEmpty();
        return decoded.accepted().stream()
                .map(Reading.class::cast)
                .collect(Collectors.toMap(Reading::metric, Reading::figure, (first, second) -> second));
    }

    @Test
    void gaugeHasTheNodeOfItsHostAndNamesAsPrometheusWritesThem() {
        Decoded decoded = decode(request(gauge("db.client.connections", "{connection}", 17)));

        assertThat(decoded.accepted()).singleElement().satisfies(one -> {
            assertThat(one.node()).isEqualTo("web-1");
            assertThat(one.cluster()).isEqualTo("default");
            assertThat(one.labels()).containsEntry("pool_name", "a").containsEntry("job", "shop");
            assertThat(one.timestamp()).isEqualTo(NOW.minusSeconds(1));
            assertThat(((Reading) one).metric()).isEqualTo("db_client_connections");
            assertThat(((Reading) one).figure()).isEqualTo(17);
        });
        decode(request(gauge("db.client.connections", "{connection}", 18)));
        assertThat(finder.size()).isEqualTo(1);
    }

    @Test
    void namespacesOfAServiceHaveSeriesOfTheirOwn() {
        for (String namespace : List.of("eu", "us")) {
            List<KeyValue> resource =
                    List.of(attribute("service.name", "shop"), attribute("service.namespace", namespace));
            assertThat(decode(request(resource, gauge("queue", "", 1))).accepted())
                    .singleElement()
                    .extracting(one -> ((Reading) one).subject())
                    .isEqualTo("shop/queue{job=" + namespace + "/shop, pool_name=a}");
        }
    }

    @Test
    void namespaceThatIsALabelIsNoPartOfTheJob() {
        ResourceLabels both = new ResourceLabels(MappingSettings.DEFAULT, List.of("service.name", "service.namespace"));
        assertThat(both.ofResource(Map.of("service.name", "shop", "service.namespace", "eu")))
                .isEqualTo(Map.of("job", "shop", "service_namespace", "eu", "node", "shop"));
    }

    @Test
    void serviceIsTheNodeIfNoAttributeNamesOne() {
        List<KeyValue> resource = List.of(attribute("service.name", "shop"), attribute("cluster", "eu"));

        assertThat(decode(request(resource, gauge("queue", "", 1))).accepted())
                .singleElement()
                .satisfies(one -> {
                    assertThat(one.node()).isEqualTo("shop");
                    assertThat(one.cluster()).isEqualTo("eu");
                });
    }

    @Test
    void countersBecomeRatesWhateverTheirTemporality() {
        var cumulative = AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE;
        var delta = AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA;

        assertThat(figures(decode(request(sum(cumulative, true, 20, 100))))).isEmpty();
        assertThat(figures(decode(request(sum(cumulative, true, 10, 150)))))
                .containsExactlyEntriesOf(Map.of("orders_per_second", 5.0));
        decode(request(sum(delta, true, 10, 70)));
        assertThat(figures(decode(request(sum(delta, true, 0, 70)))))
                .containsExactlyEntriesOf(Map.of("orders_per_second", 7.0));
        assertThat(figures(decode(request(sum(cumulative, false, 0, -3)))))
                .containsExactlyEntriesOf(Map.of("orders", -3.0));
    }

    @Test
    void changesOfAValueThatMayFallAreRefusedByName() {
        Decoded decoded = decode(
                request(sum(AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA, false, 0, 3), gauge("queue", "", 1)));

        assertThat(decoded.accepted()).hasSize(1);
        assertThat(decoded.rejected())
                .singleElement()
                .satisfies(one -> assertThat(one.error()).startsWith("orders: ").contains("cumulative"));
    }

    @Test
    void histogramsBecomeLatencies() {
        Decoded decoded = decode(request(histogram("http.server.request.duration", "s")));

        assertThat(latency(decoded, Percentile.P50)).isEqualTo(100);
    }

    /** The name of a part of a histogram, such as its number of observations, ends like this. */
    @Test
    void histogramsMayHaveAnyName() {
        for (String name : List.of("order.items.count", "order.items.sum")) {
            assertThat(figures(decode(request(histogram(name, "{item}")))))
                    .containsKey(PrometheusNames.label(name) + "_p50");
        }
    }

    private static Metric histogram(String name, String unit) {
        HistogramDataPoint classic = HistogramDataPoint.newBuilder()
                .setTimeUnixNano(nanos(0))
                .setCount(100)
                .setSum(10)
                .addAllExplicitBounds(List.of(0.1, 0.2, 0.4))
                .addAllBucketCounts(List.of(50L, 50L, 0L, 0L))
                .build();
        return Metric.newBuilder()
                .setName(name)
                .setUnit(unit)
                .setHistogram(Histogram.newBuilder()
                        .addDataPoints(classic)
                        .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA))
                .build();
    }

    @Test
    void exponentialHistogramsBecomeLatenciesToo() {
        // scale 3: each bucket is 9 % wide; 100 observations just below a quarter of a second
        ExponentialHistogramDataPoint point = ExponentialHistogramDataPoint.newBuilder()
                .setTimeUnixNano(nanos(0))
                .setCount(100)
                .setScale(3)
                .setPositive(ExponentialHistogramDataPoint.Buckets.newBuilder()
                        .setOffset(-17)
                        .addBucketCounts(100))
                .build();
        Metric metric = Metric.newBuilder()
                .setName("http.server.request.duration")
                .setUnit("s")
                .setExponentialHistogram(ExponentialHistogram.newBuilder()
                        .addDataPoints(point)
                        .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA))
                .build();

        assertThat(latency(decode(request(metric)), Percentile.P99)).isCloseTo(250, within(20.0));
    }

    private static double latency(Decoded decoded, Percentile percentile) {
        return decoded.accepted().stream()
                .filter(LatencyMetric.class::isInstance)
                .map(LatencyMetric.class::cast)
                .filter(one -> one.percentile() == percentile)
                .findFirst()
                .orElseThrow()
                .latencyMs();
    }

    @Test
    void summariesKeepTheirQuantiles() {
        decode(request(summary(10, 10, 8)));

        assertThat(figures(decode(request(summary(0, 20, 9))))).containsEntry("batch_size_p50", 9.0);
    }

    private static Metric summary(long ago, long count, double median) {
        SummaryDataPoint point = SummaryDataPoint.newBuilder()
                .setTimeUnixNano(nanos(ago))
                .setCount(count)
                .setSum(10 * count)
                .addQuantileValues(SummaryDataPoint.ValueAtQuantile.newBuilder()
                        .setQuantile(0.5)
                        .setValue(median))
                .build();
        return Metric.newBuilder()
                .setName("batch.size")
                .setSummary(Summary.newBuilder().addDataPoints(point))
                .build();
    }

    @Test
    void jsonIsReadLikeProtobuf() {
        byte[] json = """
                {"resourceMetrics": [{"scopeMetrics": [{"scope": {"name": "x"}, "metrics": [
                  {"gauge": {"dataPoints": [{"asDouble": 17, "timeUnixNano": "%d", "unknown": [{}],
                     "attributes": [{"key": "pool.name", "value": {"stringValue": "a"}}]}]},
                   "unit": "{connection}", "name": "db.client.connections"},
                  {"name": "orders", "sum": {"dataPoints": [{"asInt": "5", "timeUnixNano": %d}],
                     "aggregationTemporality": 2, "isMonotonic": false}}]}],
                  "resource": {"attributes": [{"key": "host.name", "value": {"stringValue": "web-1"}},
                     {"key": "service.name", "value": {"stringValue": "shop"}}]}}]}
                """.formatted(nanos(1), nanos(0)).getBytes(StandardCharsets.UTF_8);

        List<Telemetry> read = decode(OtlpJson.toProtobuf(json, RequestBudget.withRoomFor(32 << 20)))
                .accepted();
        List<Telemetry> same = decode(request(
                        gauge("db.client.connections", "{connection}", 17),
                        sum(AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE, false, 0, 5)))
                .accepted();

        assertThat(read).isEqualTo(same).hasSize(2);
    }

    @Test
    void wrongJsonIsRefusedWithItsPlace() {
        assertThatThrownBy(() ->
                        OtlpJson.toProtobuf("[]".getBytes(StandardCharsets.UTF_8), RequestBudget.withRoomFor(32 << 20)))
                .isInstanceOf(InvalidMessage.class);
        assertThatThrownBy(() -> OtlpJson.toProtobuf(
                        "{\"resourceMetrics\":[{]".getBytes(StandardCharsets.UTF_8),
                        RequestBudget.withRoomFor(32 << 20)))
                .isInstanceOf(InvalidMessage.class);
        assertThatThrownBy(() ->
                        OtlpJson.toProtobuf("""
                        {"resourceMetrics": [{"scopeMetrics": [{"metrics": [
                          {"gauge": {"dataPoints": [{"timeUnixNano": "soon"}]}}]}]}]}
                        """.getBytes(StandardCharsets.UTF_8), RequestBudget.withRoomFor(32 << 20)))
                .isInstanceOf(InvalidMessage.class)
                .hasMessageContainingAll("line 2", "timeUnixNano", "a number", "soon");
        assertThatThrownBy(() -> decode(new byte[] {10, 99, 1})).isInstanceOf(InvalidMessage.class);
    }

    @ParameterizedTest
    @CsvSource({
        "http.server.request.duration, s, false, false, http_server_request_duration_seconds",
        "system.network.io, By, true, false, system_network_io_bytes_total",
        "orders.total, {order}, true, false, orders_total",
        "cpu.utilization, 1, false, true, cpu_utilization_ratio",
        "disk.speed, By/s, false, true, disk_speed_bytes_per_second",
        "process.memory.bytes, By, false, true, process_memory_bytes",
        "2xx, '', false, true, _2xx",
    })
    void namesFollowTheRulesOfPrometheus(String name, String unit, boolean counter, boolean gauge, String expected) {
        assertThat(PrometheusNames.metric(name, unit, counter, gauge)).isEqualTo(expected);
    }
}
