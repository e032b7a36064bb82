package io.tocsin.collect.push;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.exporter.otlp.http.metrics.OtlpHttpMetricExporter;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceResponse;
import io.opentelemetry.sdk.common.Clock;
import io.opentelemetry.sdk.metrics.Aggregation;
import io.opentelemetry.sdk.metrics.InstrumentType;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.metrics.export.AggregationTemporalitySelector;
import io.opentelemetry.sdk.metrics.export.DefaultAggregationSelector;
import io.opentelemetry.sdk.metrics.export.PeriodicMetricReader;
import io.opentelemetry.sdk.resources.Resource;
import io.tocsin.collect.FakeClusterRouter;
import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.RequestBudget;
import io.tocsin.collect.metrics.MetricsFixtures;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.Metric;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(VertxExtension.class)
class OtlpProtocolTest {
    private static final String JSON = "application/json";
    private static final String PROTOBUF = "application/x-protobuf";
    private static final String GOOD = "{\"name\":\"queue\",\"gauge\":{\"dataPoints\":[{\"asInt\":\"7\"}]}}";
    private static final String BAD = "{\"name\":\"\",\"gauge\":{\"dataPoints\":[{\"asInt\":\"7\"}]}}";

    private static final AttributeKey<String> SERVICE = AttributeKey.stringKey("service.name");
    private static final AttributeKey<String> HOST = AttributeKey.stringKey("host.name");

    private final HttpClient client = HttpClient.newHttpClient();
    private FakeClusterRouter clusterRouter;
    private HttpServer server;

    @BeforeEach
    void serve(Vertx vertx) throws Exception {
        clusterRouter = new FakeClusterRouter(vertx);
        PushSettings settings = new PushSettings(true, 1024 * 1024, 5000, PushSettings.DEFAULT.resourceLabels());
        SeriesFinder finder =
                new SeriesFinder(MetricsFixtures.metricsMapper(MappingSettings.DEFAULT), MappingSettings.DEFAULT);
        server = clusterRouter
                .serve(OtlpProtocol.of(vertx, settings, finder, MappingSettings.DEFAULT, clusterRouter.collector))
                .toCompletionStage()
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS);
    }

    private static byte[] request(String... metrics) {
        return ("{\"resourceMetrics\":[{\"scopeMetrics\":[{\"metrics\":[" + String.join(",", metrics) + "]}]}]}")
                .getBytes(StandardCharsets.UTF_8);
    }

    private HttpResponse<byte[]> send(String path, byte[] body, String type, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + server.actualPort() + path))
                .header("Content-Type", type)
                .POST(HttpRequest.BodyPublishers.ofByteArray(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
    }

    private static JsonObject json(HttpResponse<byte[]> answer) {
        return new JsonObject(new String(answer.body(), StandardCharsets.UTF_8));
    }

    private static byte[] gzip(byte[] plain) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(plain);
        }
        return bytes.toByteArray();
    }

    @Test
    void answersInTheEncodingOfTheRequest() throws Exception {
        HttpResponse<byte[]> json = send("/v1/metrics", request(GOOD), JSON);
        assertThat(json.statusCode()).isEqualTo(200);
        assertThat(json(json)).isEqualTo(new JsonObject());

        byte[] protobuf = OtlpJson.toProtobuf(request(GOOD), RequestBudget.withRoomFor(32 << 20));
        HttpResponse<byte[]> second =
                send("/api/v1/otlp/v1/metrics", gzip(protobuf), PROTOBUF, "Content-Encoding", "gzip");
        assertThat(second.statusCode()).isEqualTo(200);
        assertThat(second.headers().firstValue("content-type")).hasValue(PROTOBUF);
        assertThat(ExportMetricsServiceResponse.parseFrom(second.body()))
                .isEqualTo(ExportMetricsServiceResponse.getDefaultInstance());
        assertThat(clusterRouter.all(Metric.class)).hasSize(2);
    }

    @Test
    void partialSuccessNamesWhatWasRefused() throws Exception {
        JsonObject partial = json(send("/v1/metrics", request(GOOD, BAD), JSON)).getJsonObject("partialSuccess");
        assertThat(partial.getString("rejectedDataPoints")).isEqualTo("1");
        assertThat(partial.getString("errorMessage")).contains("__name__");

        HttpResponse<byte[]> protobuf = send(
                "/v1/metrics", OtlpJson.toProtobuf(request(GOOD, BAD), RequestBudget.withRoomFor(32 << 20)), PROTOBUF);
        var read = ExportMetricsServiceResponse.parseFrom(protobuf.body()).getPartialSuccess();
        assertThat(read.getRejectedDataPoints()).isEqualTo(1);
        assertThat(read.getErrorMessage()).isEqualTo(partial.getString("errorMessage"));

        HttpResponse<byte[]> nothing = send("/v1/metrics", request(BAD), JSON);
        assertThat(nothing.statusCode()).isEqualTo(400);
        assertThat(json(nothing).getInteger("code")).isEqualTo(3);
    }

    @Test
    void pointWithoutAValueIsRefusedAndZeroIsTaken() throws Exception {
        String points = """
                {"name": "queue", "gauge": {"dataPoints": [{}, {"flags": 1}, {"asInt": "0"}, {"asDouble": 0}]}}
                """;
        JsonObject partial = json(send("/v1/metrics", request(points), JSON)).getJsonObject("partialSuccess");

        assertThat(partial.getString("errorMessage"))
                .isEqualTo(
                        "1 of 4 samples were refused: queue: expected as_double, as_int or the flag for no recorded value, found none");
        assertThat(clusterRouter.all(Metric.class)).extracting(Metric::value).containsExactly(0.0, 0.0);
    }

    @Test
    void histogramOfAClusterThatIsRefusedIsNoSuccess() throws Exception {
        clusterRouter.refuses("new");
        String histogram = """
                {"name": "wait", "unit": "s", "histogram": {"aggregationTemporality": 1, "dataPoints": [
                  {"count": "1", "sum": 1, "bucketCounts": ["1", "0"], "explicitBounds": [2],
                   "attributes": [{"key": "cluster", "value": {"stringValue": "new"}}]}]}}
                """;
        HttpResponse<byte[]> answer = send("/v1/metrics", request(histogram), JSON);

        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(json(answer).getString("message")).contains("telemetry.max_clusters");
    }

    /** The first samples of counters are taken, although they have no readings yet. */
    @Test
    void refusedClusterBesideNewCountersIsAPartialSuccess() throws Exception {
        clusterRouter.refuses("new");
        String counters = """
                {"name": "orders", "sum": {"isMonotonic": true, "aggregationTemporality": 2, "dataPoints": [
                  {"asInt": "7", "attributes": [{"key": "shop", "value": {"stringValue": "a"}}]},
                  {"asInt": "8", "attributes": [{"key": "shop", "value": {"stringValue": "b"}}]}]}}
                """;
        String gauge = """
                {"name": "queue", "gauge": {"dataPoints": [
                  {"asInt": "7", "attributes": [{"key": "cluster", "value": {"stringValue": "new"}}]}]}}
                """;
        HttpResponse<byte[]> answer = send("/v1/metrics", request(counters, gauge), JSON);

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(json(answer).getJsonObject("partialSuccess").getString("rejectedDataPoints"))
                .isEqualTo("1");
    }

    @Test
    void counterWithoutLatinLettersIsTakenWithTheOthers() throws Exception {
        String orders =
                "{\"name\":\"订单\",\"sum\":{\"isMonotonic\":true,\"aggregationTemporality\":2,\"dataPoints\":[{\"asInt\":\"7\"}]}}";
        HttpResponse<byte[]> answer = send("/v1/metrics", request(orders, GOOD), JSON);

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(json(answer)).isEqualTo(new JsonObject());
        assertThat(clusterRouter.all(Metric.class))
                .singleElement()
                .satisfies(gauge -> assertThat(gauge.name()).isEqualTo("queue"));
    }

    @Test
    void onlyWhatCanSucceedLaterIsAskedForAgain() throws Exception {
        clusterRouter.isBusy();
        HttpResponse<byte[]> busy = send("/v1/metrics", request(GOOD), JSON);
        assertThat(busy.statusCode()).isEqualTo(503);
        assertThat(busy.headers().firstValue("Retry-After")).hasValue("1");

        assertThat(send("/v1/metrics", new byte[] {'{'}, JSON).statusCode()).isEqualTo(400);
        assertThat(send("/v1/metrics", request(GOOD), "text/plain").statusCode())
                .isEqualTo(415);
        assertThat(send("/v1/metrics", request(GOOD), JSON, "Content-Encoding", "zstd")
                        .statusCode())
                .isEqualTo(415);
        assertThat(send("/v1/metrics", request(GOOD), JSON, "Content-Encoding", "gzip")
                        .statusCode())
                .isEqualTo(400);
        HttpResponse<byte[]> bomb =
                send("/v1/metrics", gzip(new byte[50_000_000]), PROTOBUF, "Content-Encoding", "gzip");
        assertThat(bomb.statusCode()).isEqualTo(413);
    }

    /** As applications send: cumulative values with fixed buckets, or changes with exponential ones. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void metricsOfTheSdkBecomeReadings(boolean delta) {
        AtomicReference<Instant> now = new AtomicReference<>(FakeClusterRouter.NOW);
        var exporter = OtlpHttpMetricExporter.builder()
                .setEndpoint("http://127.0.0.1:" + server.actualPort() + "/v1/metrics")
                .setCompression("gzip")
                .setTimeout(Duration.ofMinutes(1));
        if (delta) {
            exporter.setAggregationTemporalitySelector(AggregationTemporalitySelector.deltaPreferred())
                    .setDefaultAggregationSelector(DefaultAggregationSelector.getDefault()
                            .with(InstrumentType.HISTOGRAM, Aggregation.base2ExponentialBucketHistogram()));
        }
        try (SdkMeterProvider sdk = SdkMeterProvider.builder()
                .setClock(clock(now::get))
                .setResource(Resource.create(Attributes.of(SERVICE, "shop", HOST, "web-1")))
                .registerMetricReader(PeriodicMetricReader.builder(exporter.build())
                        .setInterval(Duration.ofDays(1))
                        .build())
                .build()) {
            Meter meter = sdk.get("shop");
            meter.gaugeBuilder("queue.depth").buildWithCallback(gauge -> gauge.record(7));
            var orders = meter.counterBuilder("orders").setUnit("{order}").build();
            var durations = meter.histogramBuilder("http.server.request.duration")
                    .setUnit("s")
                    .build();
            for (int export = 0; export < 2; export++) {
                orders.add(20);
                durations.record(0.2);
                now.updateAndGet(before -> before.plusSeconds(10));
                assertThat(sdk.forceFlush().join(60, TimeUnit.SECONDS).isSuccess())
                        .isTrue();
            }
        }
        assertThat(clusterRouter.all(Metric.class))
                .anySatisfy(depth -> {
                    assertThat(depth.name()).isEqualTo("queue_depth");
                    assertThat(depth.value()).isEqualTo(7);
                    assertThat(depth.node()).isEqualTo("web-1");
                    assertThat(depth.labels()).containsEntry("job", "shop");
                })
                .anySatisfy(rate -> {
                    assertThat(rate.name()).isEqualTo("orders_per_second");
                    assertThat(rate.value()).isEqualTo(2);
                });
        assertThat(clusterRouter.all(LatencyMetric.class))
                .filteredOn(latency -> latency.operation().equals("http_server_request_duration"))
                .hasSizeGreaterThanOrEqualTo(3)
                .allSatisfy(latency -> assertThat(latency.latencyMs()).isBetween(190.0, 400.0));
    }

    private static Clock clock(Supplier<Instant> now) {
        return new Clock() {
            @Override
            public long now() {
                return TimeUnit.MILLISECONDS.toNanos(now.get().toEpochMilli());
            }

            @Override
            public long nanoTime() {
                return now();
            }
        };
    }
}
