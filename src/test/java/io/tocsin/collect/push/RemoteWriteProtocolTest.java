package io.tocsin.collect.push;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.bench.load.WriteRequests;
import io.tocsin.bench.load.WriteRequests.Sample;
import io.tocsin.collect.CollectorContext;
import io.tocsin.collect.FakeClusterRouter;
import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.metrics.MetricsFixtures;
import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.collect.metrics.SampleBatch;
import io.tocsin.collect.metrics.ShippedMappings;
import io.tocsin.model.Metric;
import io.tocsin.model.SystemState;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.serve.BodyLimit;
import io.tocsin.sources.HeapBudget;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class RemoteWriteProtocolTest {
    private static final String VERSION_2 = "application/x-protobuf;proto=io.prometheus.write.v2.Request";
    private static final long AT = FakeClusterRouter.NOW.toEpochMilli();
    private static final Sample GOOD = new Sample(Map.of("__name__", "up", "instance", "web-1:9100"), 1, AT);
    private static final Sample BAD = new Sample(Map.of("instance", "web-1:9100"), 1, AT);
    private static final byte[] DECLARES_2_GIB = {(byte) 0xff, (byte) 0xff, (byte) 0xff, (byte) 0xff, 7, 0};

    private final HttpClient client = HttpClient.newHttpClient();
    private FakeClusterRouter clusterRouter;
    private HttpServer server;

    @BeforeEach
    void serve(Vertx vertx) throws Exception {
        clusterRouter = new FakeClusterRouter(vertx);
        serve(vertx, 1024 * 1024);
    }

    private void serve(Vertx vertx, int maxBody) throws Exception {
        PushSettings settings = new PushSettings(true, maxBody, 5000, List.of());
        MetricsMapper mapper = MetricsFixtures.metricsMapper(MappingSettings.DEFAULT);
        server = clusterRouter
                .serve(RemoteWriteProtocol.of(
                        vertx, settings, new SeriesFinder(mapper, MappingSettings.DEFAULT), clusterRouter.collector))
                .toCompletionStage()
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS);
    }

    private HttpResponse<String> send(byte[] body, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + server.actualPort() + "/api/v1/write"))
                .POST(HttpRequest.BodyPublishers.ofByteArray(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private HttpResponse<String> write(Sample... samples) throws Exception {
        return send(
                WriteRequests.compressed(WriteRequests.version1(List.of(samples))),
                "Content-Type",
                "application/x-protobuf",
                "Content-Encoding",
                "snappy");
    }

    @Test
    void samplesAreAnsweredOnceTheyAreEvaluated() throws Exception {
        HttpResponse<String> answer = write(GOOD);

        assertThat(answer.statusCode()).isEqualTo(204);
        assertThat(clusterRouter.all(Metric.class))
                .singleElement()
                .satisfies(metric -> assertThat(metric.node()).isEqualTo("web-1"));
        assertThat(clusterRouter.count("tocsin_collected_total", "source", "remote_write"))
                .isEqualTo(1);
    }

    @Test
    void floodThatHasEndedGivesItsBytesBackThoughNoSeriesIsNew(Vertx vertx) throws Exception {
        HeapBudget budget = new HeapBudget(1_000_000, 0, () -> false);
        ManualClock clock = new ManualClock(FakeClusterRouter.NOW);
        server = clusterRouter
                .serve(RemoteWriteProtocol.of(
                        vertx,
                        new PushSettings(true, 1 << 20, 5000, List.of()),
                        new SeriesFinder(ShippedMappings.within(budget), MappingSettings.DEFAULT),
                        new CollectorContext("main", "here", clock, new SimpleMeterRegistry())))
                .await();
        write(IntStream.range(0, 2000)
                .mapToObj(i -> new Sample(Map.of("__name__", "noisy", "id", "r" + i), 1, AT))
                .toArray(Sample[]::new));
        assertThat(budget.free(false)).isLessThan(600_000);

        await().atMost(Duration.ofSeconds(30)).until(() -> {
            clock.advance(Duration.ofMinutes(10));
            return budget.free(false) == 1_000_000;
        });
    }

    @Test
    void largeRequestIsReadWhole() throws Exception {
        Sample[] samples = IntStream.range(0, 4000)
                .mapToObj(i -> new Sample(Map.of("__name__", "up", "instance", "host-" + i), i, AT))
                .toArray(Sample[]::new);

        assertThat(write(samples).statusCode()).isEqualTo(204);
        assertThat(clusterRouter.all(Metric.class))
                .hasSize(4000)
                .allSatisfy(metric -> assertThat(metric.node()).isEqualTo("host-" + (int) metric.value()));
    }

    /** Prometheus ends the series of the former pod when that of the new one already reports. */
    @Test
    void targetGoesOnWhenItsPodIsReplaced() throws Exception {
        write(up("a", 1, 0));
        write(up("b", 1, 15));
        assertThat(write(up("a", SampleBatch.END, 30)).statusCode()).isEqualTo(204);
        assertThat(formerLabels()).containsExactly(Map.of("pod", "a"));

        write(up("b", SampleBatch.END, 45));
        assertThat(formerLabels()).containsExactly(Map.of("pod", "a"), Map.of());
        String target = "{instance=10.0.0.7:9100, job=node-exporter}";
        assertThat(clusterRouter.all(SystemState.class))
                .extracting(gone -> gone.stateData().get("reason"))
                .containsExactly(
                        "the target " + target + " had other labels before: {pod=a}",
                        "Prometheus no longer finds the target " + target);
    }

    /** Prometheus sends a backlog in several requests at a time. */
    @Test
    void targetGoesOnAlsoWhenItsFormerPodIsReportedLater() throws Exception {
        write(up("b", 1, 60));
        write(up("a", 1, 0));
        write(up("a", SampleBatch.END, 30));
        assertThat(formerLabels()).containsExactly(Map.of("pod", "a"));

        write(up("b", SampleBatch.END, 45));
        assertThat(formerLabels()).as("it has reported since").hasSize(1);
    }

    @Test
    void seriesOfATargetEndWhenItGetsAnotherLabel() throws Exception {
        Sample former = up("a", 1, 0);
        Map<String, String> labels = new HashMap<>(former.labels());
        labels.put("team", "web");
        write(former);
        write(new Sample(labels, 1, AT - 45_000));
        write(up("a", SampleBatch.END, 30));
        assertThat(formerLabels()).containsExactly(Map.of("team", ""));
    }

    @Test
    void targetEndsAlsoWhenTheClockOfItsSenderWasAhead() throws Exception {
        write(up("a", 1, 3600));
        write(up("a", SampleBatch.END, 60));
        assertThat(formerLabels()).containsExactly(Map.of());
    }

    /** For each message that series are gone, the former labels of the target; none if the whole target is gone. */
    private List<Object> formerLabels() {
        return clusterRouter.all(SystemState.class).stream()
                .filter(gone -> gone.snapshotType().equals(SystemState.SERIES_GONE))
                .map(gone -> gone.stateData().getOrDefault("former_labels", Map.of()))
                .toList();
    }

    /** The seconds count from a minute before now. */
    private static Sample up(String pod, double value, int second) {
        Map<String, String> labels =
                Map.of("__name__", "up", "job", "node-exporter", "instance", "10.0.0.7:9100", "pod", pod);
        return new Sample(labels, value, AT + (second - 60) * 1000);
    }

    @Test
    void secondVersionSaysHowMuchWasWritten() throws Exception {
        byte[] body = WriteRequests.compressed(WriteRequests.version2(List.of(GOOD, BAD), 2));
        HttpResponse<String> answer = send(body, "Content-Type", VERSION_2, "Content-Encoding", "snappy");

        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.body()).startsWith("1 of 2 samples were refused: ").contains("__name__");
        assertThat(answer.headers().firstValue("X-Prometheus-Remote-Write-Samples-Written"))
                .hasValue("1");
        assertThat(answer.headers().firstValue("X-Prometheus-Remote-Write-Histograms-Written"))
                .hasValue("0");
        assertThat(answer.headers().firstValue("X-Prometheus-Remote-Write-Exemplars-Written"))
                .hasValue("0");
        assertThat(clusterRouter.all(Metric.class)).hasSize(1);
        assertThat(clusterRouter.count("tocsin_collect_rejected_total", "source", "remote_write", "reason", "invalid"))
                .isEqualTo(1);
    }

    /** Prometheus takes an answer that counts fewer than it has sent for an error. */
    @Test
    void exemplarsAloneCountAsWritten() throws Exception {
        String symbols = "2200" + "22085f5f6e616d655f5f" + "22027570";
        String exemplar = "2209" + "11000000000000f03f";
        byte[] plain = HexFormat.of().parseHex(symbols + "2a1a" + "0a020102" + exemplar + exemplar);
        HttpResponse<String> answer = send(WriteRequests.compressed(plain), "Content-Type", VERSION_2);

        assertThat(answer.statusCode()).isEqualTo(204);
        assertThat(answer.headers().firstValue("X-Prometheus-Remote-Write-Exemplars-Written"))
                .hasValue("2");
        assertThat(answer.headers().firstValue("X-Prometheus-Remote-Write-Samples-Written"))
                .hasValue("0");
    }

    @Test
    void sampleOfYearsAgoIsRefusedUntilItsTimestampMoves() throws Exception {
        Sample dead = new Sample(Map.of("__name__", "queue"), 99, 1_600_000_000_000L);
        for (int i = 0; i < 2; i++) {
            assertThat(write(dead).body())
                    .isEqualTo(
                            "1 of 1 samples were refused: timestamp: expected one at most 7 days back, found 2020-09-13T12:26:40Z\n");
        }
        assertThat(write(new Sample(dead.labels(), 5, dead.timestamp() + 15_000))
                        .statusCode())
                .isEqualTo(204);
        assertThat(clusterRouter.all(Metric.class)).extracting(Metric::value).containsExactly(5.0);
        assertThat(write(new Sample(GOOD.labels(), 1, 60_000)).statusCode())
                .as("a clock that was never set")
                .isEqualTo(204);
    }

    @Test
    void onlyWhatCanSucceedLaterIsAskedForAgain() throws Exception {
        clusterRouter.isBusy();
        HttpResponse<String> busy = write(GOOD);
        assertThat(busy.statusCode()).isEqualTo(503);
        assertThat(busy.headers().firstValue("Retry-After")).hasValue("1");
        clusterRouter.works();
        assertThat(write(GOOD).statusCode()).isEqualTo(204);

        clusterRouter.refuses("new");
        HttpResponse<String> full =
                write(GOOD, new Sample(Map.of("__name__", "up", "instance", "a", "cluster", "new"), 1, AT));
        assertThat(full.statusCode()).isEqualTo(400);
        assertThat(full.body()).contains("telemetry.max_clusters");
    }

    @Test
    void bodiesOfOtherCollectorsCountToo() throws Exception {
        clusterRouter.collector.bodyBytes().set(BodyLimit.MOST_HELD);
        assertThat(write(GOOD).statusCode()).as("a small request").isEqualTo(204);
        await().until(() -> clusterRouter.collector.bodyBytes().get() == BodyLimit.MOST_HELD);
        clusterRouter.collector.bodyBytes().set(BodyLimit.MOST_WITH_RESERVE);
        assertThat(write(GOOD).statusCode()).isEqualTo(503);
        clusterRouter.collector.bodyBytes().set(0);
        assertThat(write(GOOD).statusCode()).isEqualTo(204);
    }

    @Test
    void bombsAreRefusedBeforeTheyTakeMemory() throws Exception {
        HttpResponse<String> answer = send(DECLARES_2_GIB, "Content-Encoding", "snappy");

        assertThat(answer.statusCode()).isEqualTo(413);
        assertThat(answer.body()).contains("1048576", "collect.push.max_body");
        assertThat(clusterRouter.count(
                        "tocsin_collect_rejected_total", "source", "remote_write", "reason", "too_large"))
                .isEqualTo(1);
    }

    @Test
    void bodyThatIsRefusedWhileItIsReadIsCounted() throws Exception {
        assertThat(send(new byte[1024 * 1024 + 1]).statusCode()).isEqualTo(413);
        assertThat(clusterRouter.count(
                        "tocsin_collect_rejected_total", "source", "remote_write", "reason", "too_large"))
                .isEqualTo(1);
    }

    /** The setting would not help. */
    @Test
    void bodyThatMemoryLimitsIsRefusedWithThatLimit(Vertx vertx) throws Exception {
        serve(vertx, Integer.MAX_VALUE);
        HttpResponse<String> answer = send(DECLARES_2_GIB, "Content-Encoding", "snappy");

        assertThat(answer.statusCode()).isEqualTo(413);
        assertThat(answer.body())
                .contains(BodyLimit.MOST_HELD / 2 + " bytes", "a sixteenth of the heap")
                .doesNotContain("max_body");
    }

    @Test
    void otherBodiesAreRefusedWithTheReason() throws Exception {
        assertThat(send(new byte[] {1, 2, 3}, "Content-Type", "application/json")
                        .statusCode())
                .isEqualTo(415);
        assertThat(send(new byte[] {1, 2, 3}, "Content-Type", "application/x-protobuf;proto=other.Message")
                        .statusCode())
                .isEqualTo(415);
        assertThat(send(new byte[] {1, 2, 3}, "Content-Encoding", "gzip").body())
                .contains("expected snappy", "gzip");
        for (byte[] broken :
                new byte[][] {{}, {5}, {5, 1, 2}, {(byte) 0xff}, WriteRequests.compressed(new byte[] {7})}) {
            HttpResponse<String> answer = send(broken, "Content-Encoding", "snappy");
            assertThat(answer.statusCode()).isEqualTo(400);
            assertThat(answer.body()).startsWith("the body");
        }
    }
}
