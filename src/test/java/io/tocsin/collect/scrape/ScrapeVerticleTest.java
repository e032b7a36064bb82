package io.tocsin.collect.scrape;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.tocsin.FreePorts;
import io.tocsin.collect.FakeClusterRouter;
import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.metrics.ExporterSettings;
import io.tocsin.collect.metrics.MetricsFixtures;
import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Kinds;
import io.tocsin.config.Overrides;
import io.tocsin.connect.Connector;
import io.tocsin.connect.ProxySettings;
import io.tocsin.model.CheckResult;
import io.tocsin.model.Connection;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Metric;
import io.tocsin.model.SystemState;
import io.tocsin.platform.call.TestPorts;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.serve.BodyLimit;
import io.tocsin.sources.SeriesEnd;
import io.tocsin.sources.TargetLabels;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Targets that behave well and badly, side by side. */
@ExtendWith(VertxExtension.class)
class ScrapeVerticleTest {
    private static final String TEXT = "text/plain; version=0.0.4";

    @TempDir
    Path folder;

    private final Set<String> mine = ConcurrentHashMap.newKeySet();
    private final ManualClock clock = new ManualClock(FakeClusterRouter.NOW);
    private Vertx vertx;
    private FakeClusterRouter router;
    private int port;

    /** What the path {@code /own} answers. */
    private volatile String page;

    private volatile String pageType = TEXT;

    private final TestPorts ports = TestPorts.create();

    @BeforeEach
    void start(Vertx vertx) throws Exception {
        this.vertx = vertx;
        router = new FakeClusterRouter(vertx, clock);
        port = vertx.createHttpServer()
                .requestHandler(this::answer)
                .listen(0, "127.0.0.1")
                .await(60, TimeUnit.SECONDS)
                .actualPort();
    }

    /** A wait in which time passes from look to look. */
    private ConditionFactory await() {
        return clock.passing(Duration.ofMillis(500));
    }

    private void answer(HttpServerRequest request) {
        HttpServerResponse response = request.response().putHeader("Content-Type", TEXT);
        switch (request.path()) {
            case "/good" -> response.end("# TYPE temp gauge\ntemp{room=\"a\",rack=\"own\"} 21.5\ngo_threads 7\n");
            case "/own" -> response.putHeader("Content-Type", pageType).end(page);
            case "/host" -> response.end("node_uname_info{nodename=\"web-1\"} 1\n");
            case "/zipped" -> response.putHeader("Content-Encoding", "gzip").end(zipped("temp 3\n"));
            case "/bomb" -> response.putHeader("Content-Encoding", "gzip").end(zipped("a".repeat(1 << 20)));
            case "/html" -> response.putHeader("Content-Type", "text/html").end("<html>");
            case "/page" -> response.end("<!DOCTYPE html>\n<html></html>\n");
            case "/moved" ->
                response.setStatusCode(302).putHeader("Location", "/good").end();
            case "/broken" -> response.setStatusCode(500).end("no");
            case "/gateway" -> response.setStatusCode(502).end("no");
            case "/names" -> response.end("temp 4\nkube_temp{node=\"" + "n".repeat(300) + "\"} 5\n");
            case "/partly" -> response.end("temp 4\ntemp{ 5\n");
            case "/endless" -> endless(response.setChunked(true));
            case "/huge" ->
                response.putHeader("Content-Length", String.valueOf(BodyLimit.MOST_HELD + 1))
                        .write("a 1\n");
            case "/inflated" -> response.putHeader("Content-Encoding", "gzip").end(lines(BodyLimit.MOST_HELD + 1));
            case "/slow" -> {
                response.setChunked(true);
                long timer = vertx.setPeriodic(20, any -> response.write("t"));
                response.closeHandler(any -> vertx.cancelTimer(timer));
            }
            default -> response.end(request.getHeader("Authorization") == null ? "" : "secret 1\n");
        }
    }

    private static void endless(HttpServerResponse response) {
        if (!response.closed()) {
            response.write("a 1\n".repeat(50_000)).onSuccess(any -> endless(response));
        }
    }

    /** At least as many line feeds, compressed. */
    private static Buffer lines(long count) {
        int part = 1 << 20;
        Buffer zipped = zipped("\n".repeat(part));
        Buffer all = Buffer.buffer();
        for (long length = 0; length < count; length += part) {
            all.appendBuffer(zipped);
        }
        return all;
    }

    private static Buffer zipped(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(text.getBytes(java.nio.charset.StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
        return Buffer.buffer(bytes.toByteArray());
    }

    private ScrapeVerticle scrape(List<String> targets, List<String> files) {
        // a busy machine must not look like a slow target
        ScrapeSettings job = TargetDiscoveryTest.job("app", targets, files, List.of(), Duration.ofMinutes(1));
        ScrapeSettings hasty =
                TargetDiscoveryTest.job("hasty", List.of(url("slow")), List.of(), List.of(), Duration.ofMillis(100));
        List<ScrapeSettings> jobs = targets.contains(url("html")) ? List.of(job, hasty) : List.of(job);
        Connector connector = connector();
        MappingSettings mapping = MappingSettings.DEFAULT;
        ScrapeVerticle verticle = new ScrapeVerticle(
                jobs, Kinds.DISCOVERIES, mapping, MetricsFixtures.metricsMapper(mapping), router.collector, connector);
        return verticle.listedAt(ports.targets)
                .inCluster(null, List::of, target -> mine.isEmpty() || mine.contains(target.key()));
    }

    private Connector connector() {
        return new Connector(
                vertx, "test", ProxySettings.NONE, name -> new InetAddress[] {InetAddress.getLoopbackAddress()});
    }

    private String url(String path) {
        return "http://web-1:" + port + "/" + path;
    }

    private HealthCheck check(String path) {
        List<HealthCheck> all = router.all(HealthCheck.class).stream()
                .filter(one -> url(path).equals(one.details().get("url")))
                .toList();
        return all.isEmpty() ? null : all.get(all.size() - 1);
    }

    private JsonArray targets() throws Exception {
        return ports.targets.caller().get().await(60, TimeUnit.SECONDS).getJsonArray("targets");
    }

    @Test
    void eachTargetIsReportedSeparately() throws Exception {
        Map<String, String> errors = Map.of(
                "bomb", "more than 100000 bytes, the limit body_size_limit",
                "html",
                        "returned text/html, expected text/plain or application/openmetrics-text; does the path serve"
                                + " metrics? If so, set fallback_scrape_protocol",
                "page",
                        "no metrics: line 1: found \"<!DOCTYPE html>\", expected the name of a metric, such as up or"
                                + " http_requests_total; line 2: found \"<html></html>\", expected the name of a metric,"
                                + " such as up or http_requests_total",
                "moved", "returned status 302, a redirect to /good; expected 200, redirects are not followed",
                "broken", "returned status 500, expected 200",
                "endless", "more than 100000 bytes, the limit body_size_limit",
                "slow", "no complete response within 100ms");
        List<String> paths = java.util.stream.Stream.concat(
                        errors.keySet().stream(), java.util.stream.Stream.of("good", "zipped", "partly"))
                .toList();
        vertx.deployVerticle(scrape(
                paths.stream()
                        .filter(path -> !path.equals("slow"))
                        .map(this::url)
                        .toList(),
                List.of()));

        await().until(() -> paths.stream().allMatch(path -> check(path) != null));
        errors.forEach((path, error) -> {
            assertThat(check(path).error()).isEqualTo(url(path) + ": " + error);
            assertThat(check(path).result()).isEqualTo(path.equals("slow") ? CheckResult.TIMEOUT : CheckResult.FAIL);
        });
        HealthCheck good = check("good");
        assertThat(good.result()).isEqualTo(CheckResult.PASS);
        assertThat(good.checkName()).isEqualTo("app");
        assertThat(good.node()).isEqualTo("web-1");
        assertThat(good.durationMs()).isPositive();
        assertThat(good.details()).containsEntry("samples", 1);
        assertThat(good.head().seriesLabels()).containsOnlyKeys("instance", "metrics_path");
        assertThat(good.labels()).containsEntry("rack", "r1");
        assertThat(check("partly").result()).isEqualTo(CheckResult.PASS);
        assertThat(check("partly").details())
                .containsEntry("problem", "line 2: found \"5\", expected the name of a label");
        assertThat(targets()).hasSize(paths.size()).allSatisfy(one -> {
            JsonObject target = (JsonObject) one;
            String path = target.getString("url").replaceFirst(".*/", "");
            assertThat(target.getBoolean("up")).as(path).isEqualTo(!errors.containsKey(path));
            assertThat(target.getString("error")).isEqualTo(errors.get(path));
        });
    }

    @Test
    void samplesHaveTheLabelsOfTheirTarget() {
        vertx.deployVerticle(scrape(List.of(url("good")), List.of()));
        await().until(() -> !router.all(Metric.class).isEmpty());
        Metric temp = router.all(Metric.class).get(0);
        assertThat(temp.name()).isEqualTo("temp");
        assertThat(temp.value()).isEqualTo(21.5);
        assertThat(temp.node()).isEqualTo("web-1");
        assertThat(temp.labels()).containsAllEntriesOf(Map.of("room", "a", "rack", "r1", "exported_rack", "own"));
        assertThat(temp.head().ttl()).isEqualTo(Duration.ofSeconds(63));
    }

    /** Scrapes a page with further keys of the job; returns the readings of the first scrape. */
    private List<Metric> scrapeOnce(String keys, String text) throws Exception {
        page = text;
        Path file = Files.writeString(
                folder.resolve("tocsin.yaml"),
                "collect: {scrape: {app: {targets: [\"" + url("own") + "\"], every: 24h, timeout: 1m, " + keys
                        + "}}}\n");
        List<ScrapeSettings> jobs = ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE)
                .settings()
                .sources()
                .scrape();
        MappingSettings mapping = MappingSettings.DEFAULT;
        vertx.deployVerticle(new ScrapeVerticle(
                jobs,
                Kinds.DISCOVERIES,
                mapping,
                MetricsFixtures.metricsMapper(mapping),
                router.collector,
                connector()));
        await().until(() -> check("own") != null);
        return router.batches().stream()
                .filter(batch -> batch.messages().stream().anyMatch(HealthCheck.class::isInstance))
                .limit(1)
                .flatMap(batch -> batch.messages().stream())
                .filter(Metric.class::isInstance)
                .map(Metric.class::cast)
                .toList();
    }

    @Test
    void counterThatAppearsOnAScrapedTargetHasBegunAtZero() throws Exception {
        page = "old_total 1\n";
        vertx.deployVerticle(scrape(List.of(url("own")), List.of()));
        await().until(() -> !router.all(Metric.class).isEmpty());
        page = "old_total 1\nkills_total 1\n";
        await().until(() ->
                router.all(Metric.class).stream().anyMatch(one -> one.name().equals("kills_per_second")));
        Map<String, Double> first = new HashMap<>();
        router.all(Metric.class)
                .forEach(one -> first.putIfAbsent(one.name(), one.counter().increaseSince(Double.NaN)));
        assertThat(first).isEqualTo(Map.of("old_per_second", 0.0, "kills_per_second", 1.0));
    }

    /** As a Pushgateway lists what was pushed with and without an instance. */
    @Test
    void honoredLabelThatIsEmptyMeansNone() throws Exception {
        assertThat(scrapeOnce("honor_labels: true", """
                        backup_ok{instance="",job="backup"} 0
                        backup_ok{instance="db-1",job="backup"} 1
                        process_open_fds 9
                        """))
                .extracting(Metric::node, Metric::labels)
                .containsExactly(
                        tuple(null, Map.of("job", "backup")),
                        tuple("db-1", Map.of("job", "backup")),
                        tuple("web-1", Map.of("job", "app", "instance", "web-1:" + port)));
    }

    @Test
    void seriesOfOtherNodesAndJobsAreMarkedAsRelayed() throws Exception {
        assertThat(scrapeOnce("honor_labels: true", """
                        backup_ok{instance="db-1",job="backup"} 1
                        kube_node_info{node="worker-1"} 1
                        process_open_fds 9
                        """))
                .extracting(one -> one.head().infoLabels().contains(Head.RELAYED))
                .containsExactly(true, true, false);
    }

    @Test
    void labelsThatAreNotHonoredAreKeptUnderFreeNames() throws Exception {
        assertThat(scrapeOnce("honor_labels: false", "ok{instance=\"\",none=\"\",job=\"b\",exported_job=\"c\"} 0\n"))
                .extracting(Metric::labels)
                .containsExactly(Map.of(
                        "job", "app", "instance", "web-1:" + port, "exported_job", "c", "exported_exported_job", "b"));
    }

    @Test
    void sampleThatIsLateByDesignIsOfThePresentAndOneOfYearsAgoIsOld() throws Exception {
        Instant now = router.collector.now();
        assertThat(scrapeOnce(
                        "honor_timestamps: true",
                        "queue 5 " + now.minusSeconds(600).toEpochMilli() + "\ndead 99 1600000000000\n"))
                .singleElement()
                .satisfies(queue -> {
                    assertThat(queue.name()).isEqualTo("queue");
                    assertThat(Duration.between(queue.timestamp(), queue.receivedAt()))
                            .isLessThan(Duration.ofMinutes(1));
                });
        assertThat(check("own").result()).isEqualTo(CheckResult.PASS);
        assertThat(check("own").details())
                .containsEntry(
                        "problem",
                        "line 2: found a time stamp of 2020-09-13T12:26:40Z, expected one at most 1h back, or honor_timestamps: false");
        assertThat(router.count("tocsin_scrape_rejected_total", "reason", "old"))
                .isPositive();
    }

    @Test
    void timeStampsThatAreNotHonoredDoNotCount() throws Exception {
        assertThat(scrapeOnce("honor_timestamps: false", "past 1 1600000000000\nfuture 2 9600000000000\n"))
                .hasSize(2)
                .allMatch(metric -> metric.timestamp().equals(metric.receivedAt()));
    }

    /** Only OpenMetrics ends at {@code # EOF}. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                              | scheme: http                                   | 2
            ''                              | fallback_scrape_protocol: OpenMetricsText1.0.0 | 1
            text/html; charset=UTF-8        | scheme: http                                   | 0
            text/html; charset=UTF-8        | fallback_scrape_protocol: PrometheusText0.0.4  | 2
            text/plain                      | fallback_scrape_protocol: OpenMetricsText1.0.0 | 2
            application/vnd.google.protobuf | fallback_scrape_protocol: PrometheusText0.0.4  | 0
            """)
    void fallbackProtocolCountsIfTheContentTypeNamesNoFormat(String type, String keys, int samples) throws Exception {
        pageType = type;
        assertThat(scrapeOnce(keys, "a 1\n# EOF\nb 2\n")).hasSize(samples);
        assertThat(check("own").result()).isEqualTo(samples == 0 ? CheckResult.FAIL : CheckResult.PASS);
    }

    /** An exporter on another host, such as a mysqld_exporter, answers also when the node is down. */
    @Test
    void answerProvesThatTheNodeIsUpIfItDescribesTheHostAndIsRecent() {
        ScrapeSettings often = job("often", List.of(url("host"), url("good")), Duration.ofMinutes(1));
        ScrapeSettings seldom = job("seldom", List.of(url("host")), Duration.ofMinutes(5));
        MappingSettings mapping = MappingSettings.DEFAULT;
        vertx.deployVerticle(new ScrapeVerticle(
                List.of(often, seldom),
                Kinds.DISCOVERIES,
                mapping,
                MetricsFixtures.metricsMapper(mapping),
                router.collector,
                connector()));
        // some may have been scraped again by then
        await().until(() -> router.all(HealthCheck.class).stream()
                        .map(check -> check.checkName() + " " + check.details().get("url"))
                        .distinct()
                        .count()
                == 3);
        assertThat(router.all(HealthCheck.class))
                .allMatch(check -> check.result() == CheckResult.PASS)
                .filteredOn(HealthCheck::answeredByNode)
                .extracting(HealthCheck::checkName, check -> check.details().get("url"))
                .containsOnly(tuple("often", url("host")));
    }

    @Test
    void failedScrapeSaysWhetherTheMachineAnswers() throws Exception {
        int closed = FreePorts.free();
        vertx.deployVerticle(scrape(
                List.of(url("html"), url("gateway"), url("broken"), "http://web-1:" + closed + "/refused"), List.of()));
        await().until(() -> router.all(HealthCheck.class).stream()
                        .map(check -> check.details().get("url"))
                        .distinct()
                        .count()
                == 5);
        // on a busy machine the time of a scrape ends before it has connected
        await().until(() -> router.all(HealthCheck.class).stream()
                .anyMatch(check ->
                        url("slow").equals(check.details().get("url")) && check.connection() == Connection.ACCEPTED));
        Map<String, Connection> found = new HashMap<>();
        router.all(HealthCheck.class)
                .forEach(check ->
                        found.put(check.details().get("url").toString().replaceFirst(".*/", ""), check.connection()));
        assertThat(found)
                .containsEntry("html", null)
                .containsEntry("broken", null)
                .containsEntry("gateway", Connection.UNKNOWN)
                .containsEntry("refused", Connection.REFUSED);
        assertThat(router.all(HealthCheck.class)).allMatch(check -> check.observer() != null);
    }

    private static ScrapeSettings job(String name, List<String> targets, Duration every) {
        return TargetDiscoveryTest.job(name, targets, List.of(), List.of(), every, Duration.ofMinutes(1), 100_000);
    }

    @Test
    void sampleOfANodeWithATooLongNameIsRejected() {
        vertx.deployVerticle(scrape(List.of(url("names")), List.of()));
        await().until(() -> check("names") != null);
        assertThat(check("names").details())
                .containsEntry(
                        "problem", "line 2: kube_temp.labels: expected a name of at most 256 characters, found 300");
        assertThat(router.all(Metric.class)).extracting(Metric::node).containsOnly("web-1");
    }

    @Test
    void checkOfATargetHasTheNodeOfItsMetrics() throws Exception {
        Path file = folder.resolve("targets.yaml");
        Files.writeString(
                file, "- targets: [\"" + url("good") + "\"]\n  labels: {node: \"db-1 \", cluster: \" main\"}\n");
        vertx.deployVerticle(scrape(List.of(), List.of(file.toString())));
        await().until(() -> check("good") != null);
        Metric temp = router.all(Metric.class).get(0);
        assertThat(check("good").node()).isEqualTo(temp.node());
        assertThat(check("good").cluster()).isEqualTo(temp.cluster());
    }

    @Test
    void targetIsNeitherFailedNorSilentBecauseOfOtherBodiesInMemory() throws Exception {
        router.collector.bodyBytes().set(BodyLimit.MOST_HELD);
        // so seldom that no scrape is skipped because the one before still runs
        Duration every = Duration.ofHours(24);
        MappingSettings mapping = MappingSettings.DEFAULT;
        vertx.deployVerticle(new ScrapeVerticle(
                        List.of(job("app", List.of(url("good")), every)),
                        Kinds.DISCOVERIES,
                        mapping,
                        MetricsFixtures.metricsMapper(mapping),
                        router.collector,
                        connector())
                .listedAt(ports.targets));
        await().until(() -> check("good") != null);
        assertThat(router.count("tocsin_collect_skipped_total", "source", "scrape"))
                .isPositive();
        clock.passing(every).until(() -> router.all(HealthCheck.class).size() > 1);
        assertThat(router.all(Metric.class)).isEmpty();
        JsonObject target = targets().getJsonObject(0);
        assertThat(target.getString("problem"))
                .isEqualTo("the latest scrape was skipped: too many bodies are being read");
        assertThat(target.getValue("up")).isNull();

        router.collector.bodyBytes().set(0);
        clock.passing(every).until(() -> !router.all(Metric.class).isEmpty());
        assertThat(router.all(HealthCheck.class))
                .extracting(HealthCheck::result)
                .containsOnly(CheckResult.PASS);
        assertThat(targets().getJsonObject(0).getString("problem")).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"huge", "inflated"})
    void targetFailsWhoseBodyNeverFitsIntoMemory(String path) {
        // scraped once, so that nothing is decompressed when the test ends
        ScrapeSettings job = TargetDiscoveryTest.job(
                "app",
                List.of(url(path)),
                List.of(),
                List.of(),
                Duration.ofHours(1),
                Duration.ofMinutes(1),
                Integer.MAX_VALUE);
        MappingSettings mapping = MappingSettings.DEFAULT;
        vertx.deployVerticle(new ScrapeVerticle(
                List.of(job),
                Kinds.DISCOVERIES,
                mapping,
                MetricsFixtures.metricsMapper(mapping),
                router.collector,
                connector()));
        await().until(() -> check(path) != null);
        assertThat(check(path).result()).isEqualTo(CheckResult.FAIL);
        assertThat(check(path).error())
                .isEqualTo(url(path) + ": more than " + BodyLimit.MOST_HELD
                        + " bytes, the limit of all bodies in memory (an eighth of the heap, at least 64 MiB)");
    }

    @Test
    void signThatTheJobDropsStillHoldsBackTheEndOfASeries() {
        page = "go_up 1\ntemp 1\nrest 1\n";
        vertx.deployVerticle(scrape(List.of(url("own")), List.of()));
        await().until(() -> !router.all(Metric.class).isEmpty());
        page = "go_up 0\nrest 1\n";
        int before = router.all(Metric.class).size();
        await().until(() -> router.all(Metric.class).size() > before + 8);
        assertThat(endedSeries()).isEmpty();

        page = "go_up 1\nrest 1\n";
        await().until(() -> !endedSeries().isEmpty());
        assertThat(endedSeries())
                .containsExactly(router.all(Metric.class).get(0).key());
    }

    private List<String> endedSeries() {
        return router.all(SystemState.class).stream()
                .map(SeriesEnd::of)
                .filter(SeriesEnd.Named.class::isInstance)
                .flatMap(end -> ((SeriesEnd.Named) end).keys().stream())
                .toList();
    }

    @Test
    void nextScrapeFollowsChangedMappings() {
        MetricsMapper mapper = MetricsFixtures.metricsMapper(MappingSettings.DEFAULT);
        ScrapeSettings job =
                TargetDiscoveryTest.job("app", List.of(url("good")), List.of(), List.of(), Duration.ofMillis(200));
        vertx.deployVerticle(new ScrapeVerticle(
                List.of(job), Kinds.DISCOVERIES, MappingSettings.DEFAULT, mapper, router.collector, connector()));
        await().until(() -> !router.all(Metric.class).isEmpty());

        mapper.replaceExporters(new ExporterSettings(
                List.of(),
                List.of("temp"),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of()));
        await().until(() -> {
            List<HealthCheck> scrapes = router.all(HealthCheck.class);
            int batch = router.batches().size() - 1;
            return scrapes.size() > 1
                    && router.batches().get(batch).messages().stream().noneMatch(Metric.class::isInstance)
                    && router.batches().get(batch).messages().stream().anyMatch(HealthCheck.class::isInstance);
        });
    }

    @Test
    void targetsComeAndGoWithTheirFileAndTheirMember() throws Exception {
        Path file = folder.resolve("targets.yaml");
        Files.writeString(file, "- targets: [\"" + url("good") + "\", \"" + url("zipped") + "\"]\n");
        mine.add("app " + url("good"));
        ScrapeVerticle verticle = scrape(List.of(), List.of(file.toString()));
        vertx.deployVerticle(verticle).await(60, TimeUnit.SECONDS);
        await().until(() -> urls().equals(Set.of(url("good"))));
        mine.add("app " + url("zipped"));
        verticle.recheck();
        await().until(() -> urls().size() == 2);
        Files.writeString(file, "- targets: [\"" + url("zipped") + "\"]\n");
        await().until(() -> urls().equals(Set.of(url("zipped"))));
    }

    @Test
    void targetThatIsGoneIsForgotten() throws Exception {
        Path file = folder.resolve("targets.yaml");
        write(file, "- targets: [\"" + url("good") + "\"]\n");
        vertx.deployVerticle(scrape(List.of(), List.of(file.toString())));
        await().until(() -> check("good") != null);
        write(file, "- targets: [\"" + url("good") + "\"]\n  labels: {rack: r9, team: web, cluster: default}\n");
        await().until(() -> check("good").labels().get("rack").equals("r9"));
        assertThat(router.all(SystemState.class).stream()
                        .filter(TargetLabels::isOne)
                        .map(one -> one.labels().get("rack"))
                        .distinct())
                .containsExactly("r1", "r9");
        assertThat(router.departures()).as("other labels end no series").isEmpty();

        write(file, "[]");
        await().until(() -> router.departures().size() == 1);
        SystemState series = router.departures().get(0);
        assertThat(series.snapshotType()).isEqualTo(SystemState.SERIES_GONE);
        assertThat(series.labels()).isEqualTo(Map.of("job", "app", "instance", "web-1:" + port));
        assertThat(series.stateData())
                .isEqualTo(Map.of("reason", "job app no longer finds web-1:" + port, "check", "app"));
    }

    @Test
    void targetsThatAReloadLeavesOutAreGone() throws Exception {
        ScrapeVerticle verticle = scrape(List.of(url("good"), url("zipped")), List.of());
        vertx.deployVerticle(verticle).await();
        await().until(() -> check("good") != null && check("zipped") != null);
        ScrapeSettings fewer = TargetDiscoveryTest.job(
                "app", List.of(url("good"), url("host")), List.of(), List.of(), Duration.ofMinutes(1));
        verticle.replace(List.of(fewer), connector()).await();
        await().until(() -> check("host") != null && !gone().isEmpty());
        assertThat(gone()).singleElement().asString().contains("/zipped");

        verticle.replace(List.of(), connector()).await();
        await().until(() -> gone().size() == 3);
        assertThat(targets()).isEmpty();
    }

    private List<String> gone() {
        return router.departures().stream()
                .filter(one -> one.stateData().get("reason").toString().startsWith("job app no longer finds"))
                .map(one -> one.labels() + " " + one.stateData())
                .toList();
    }

    /** Its metrics have no label {@code instance} then, as the node says the same. */
    @Test
    void targetThatIsGoneIsForgottenAlsoIfItsInstanceIsNamedAsItsNode() throws Exception {
        Path file = folder.resolve("targets.yaml");
        write(file, "- targets: [\"" + url("good") + "\"]\n  labels: {instance: web-1}\n");
        vertx.deployVerticle(scrape(List.of(), List.of(file.toString())));
        await().until(() -> !router.all(Metric.class).isEmpty());
        write(file, "[]");
        await().until(() -> !router.departures().isEmpty());
        Map<String, String> gone = router.departures().get(0).labels();
        assertThat(gone).isNotEmpty();
        assertThat(router.all(Metric.class))
                .allSatisfy(one -> assertThat(one.labels()).containsAllEntriesOf(gone));
        assertThat(check("good").labels()).containsAllEntriesOf(gone);
    }

    @Test
    void targetThatIsGoneIsForgottenOnceItsClusterIsBackInService() throws Exception {
        Path file = folder.resolve("targets.yaml");
        write(file, "- targets: [\"" + url("good") + "\"]\n");
        vertx.deployVerticle(scrape(List.of(), List.of(file.toString())));
        await().until(() -> check("good") != null);

        router.isBusy();
        write(file, "[]");
        await().until(() -> !router.departures().isEmpty());
        int refused = router.departures().size();
        router.works();
        await().until(() -> router.departures().size() > refused);
    }

    @Test
    void checkThatIsToldApartFromANewOneLeavesNoSeries() throws Exception {
        Path file = folder.resolve("targets.yaml");
        String other = url("good").replace("web-1", "web-2");
        write(file, "- targets: [\"" + url("good") + "\"]\n  labels: {node: web-1}\n");
        vertx.deployVerticle(scrape(List.of(), List.of(file.toString())));
        await().until(() -> check("good") != null);
        String former = check("good").key();

        router.isBusy();
        write(file, "- targets: [\"" + url("good") + "\", \"" + other + "\"]\n  labels: {node: web-1}\n");
        await().until(() -> !check("good").key().equals(former));
        assertThat(router.departures())
                .last()
                .satisfies(gone -> assertThat(gone.stateData()).containsEntry("series", former));
        int refused = router.departures().size();
        router.works();
        await().until(() -> router.departures().size() > refused);
    }

    /** Replaces a file at once, as it may be read at any time. */
    private void write(Path file, String text) throws IOException {
        Files.move(
                Files.writeString(folder.resolve("written"), text),
                file,
                StandardCopyOption.ATOMIC_MOVE,
                StandardCopyOption.REPLACE_EXISTING);
    }

    @Test
    void membersShareTheTargetsAndEachListsAll() throws Exception {
        List<String> members = List.of("a:1", "b:2");
        for (String member : members) {
            String path = member.equals("a:1") ? "good" : "zipped";
            vertx.deployVerticle(scrape(List.of(url("good"), url("zipped")), List.of())
                    .inCluster(member, () -> members, target -> target.key().endsWith(path)));
        }
        // without those of a member that answers late
        await().untilAsserted(() -> assertThat(targets())
                .extracting(target ->
                        ((JsonObject) target).getString("url") + " " + ((JsonObject) target).getString("member"))
                .containsExactlyInAnyOrder(url("good") + " a:1", url("zipped") + " b:2"));
    }

    private Set<String> urls() throws Exception {
        return targets().stream()
                .map(target -> ((JsonObject) target).getString("url"))
                .collect(Collectors.toSet());
    }
}
