package io.tocsin.collect.scrape;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Slow;
import io.tocsin.collect.FakeClusterRouter;
import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.metrics.MetricsFixtures;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Kinds;
import io.tocsin.config.Overrides;
import io.tocsin.connect.Connector;
import io.tocsin.connect.ProxySettings;
import io.tocsin.model.SystemState;
import io.tocsin.platform.call.TestPorts;
import io.tocsin.platform.clock.ManualClock;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Targets that leave their source, and sources that cannot be read, across restarts. No name of a target resolves. */
@ExtendWith(VertxExtension.class)
@Slow
class DepartedTargetsTest {
    private static final String SUBJECT = "scrape job app";

    @TempDir
    Path folder;

    private final ManualClock clock = new ManualClock(FakeClusterRouter.NOW);
    private final Map<String, String> stored = new ConcurrentHashMap<>();
    private final Map<String, String> problems = new ConcurrentHashMap<>();
    private final TestPorts ports = TestPorts.create();
    private Vertx vertx;
    private FakeClusterRouter router;
    private int port;
    private String running;

    /** What the server answers; null for an error. */
    private volatile String served;

    @BeforeEach
    void serve(Vertx vertx) throws Exception {
        this.vertx = vertx;
        router = new FakeClusterRouter(vertx, clock);
        port = vertx.createHttpServer()
                .requestHandler(request -> {
                    String list = served;
                    request.response()
                            .setStatusCode(list == null ? 503 : 200)
                            .putHeader("Content-Type", "application/json")
                            .end(String.valueOf(list));
                })
                .listen(0, "127.0.0.1")
                .await(60, TimeUnit.SECONDS)
                .actualPort();
    }

    /** Lets a kind of source list these hosts, and returns the keys of its job. */
    private String listing(String kind, String... hosts) throws IOException {
        String targets = Arrays.stream(hosts).map(host -> '"' + host + '"').collect(Collectors.joining(",", "[", "]"));
        String list = "[{\"targets\":" + targets + "}]";
        served = list;
        Path file = Files.createDirectories(folder.resolve("targets")).resolve("web.json");
        Files.move(Files.writeString(folder.resolve("written"), list), file, StandardCopyOption.ATOMIC_MOVE);
        return switch (kind) {
            case "targets" -> "targets: " + targets;
            case "file" -> "files: [\"" + file + "\"]";
            case "pattern" -> "files: [\"" + file.resolveSibling("*.json") + "\"]";
            default -> "http_sd: {url: \"http://cmdb:" + port + "/?key=SECRETMARK\"}";
        };
    }

    private void breakSources() throws IOException {
        served = null;
        Files.move(folder.resolve("targets"), folder.resolve("unmounted"));
    }

    private void stop() throws Exception {
        vertx.undeploy(running).await(60, TimeUnit.SECONDS);
    }

    private void start(String job) throws Exception {
        Path file = Files.writeString(folder.resolve("tocsin.yaml"), "collect: {scrape: {app: {" + job + "}}}\n");
        List<ScrapeSettings> jobs = ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE)
                .settings()
                .sources()
                .scrape();
        Connector connector = new Connector(vertx, "test", ProxySettings.NONE, name -> {
            if (!name.equals("cmdb")) {
                throw new UnknownHostException(name);
            }
            return new InetAddress[] {InetAddress.getLoopbackAddress()};
        });
        MappingSettings mapping = MappingSettings.DEFAULT;
        ScrapeVerticle verticle = new ScrapeVerticle(
                        jobs,
                        Kinds.DISCOVERIES,
                        mapping,
                        MetricsFixtures.metricsMapper(mapping),
                        router.collector,
                        connector)
                .remembering(new TargetMemory(
                        Map.copyOf(stored),
                        (name, document) -> CompletableFuture.completedStage(stored.put(name, document))))
                .listedAt(ports.targets)
                .reporting((subject, problem) -> problems.compute(subject, (any, before) -> problem));
        running = vertx.deployVerticle(verticle).await(60, TimeUnit.SECONDS);
    }

    private void runUntil(Callable<Boolean> reached) {
        await().until(() -> {
            clock.advance(TargetDiscovery.SEARCH_EVERY);
            return reached.call();
        });
    }

    private boolean isStored(String host) {
        return stored.getOrDefault("app", "").contains(host);
    }

    private List<String> scraped() throws Exception {
        return ports.targets.caller().get().await(60, TimeUnit.SECONDS).getJsonArray("targets").stream()
                .map(target -> ((JsonObject) target).getString("node"))
                .toList();
    }

    private List<SystemState> gone() {
        return router.departures();
    }

    /** The former node would otherwise page as silent. */
    @Test
    void nodeThatTheJobNamesByInstanceAfterARestartLeavesItsFormerName() throws Exception {
        start("targets: [web-1]");
        runUntil(() -> isStored("web-1"));
        stop();

        start("targets: [web-1], labels: {instance: shop}");
        runUntil(() -> !gone().isEmpty());
        assertThat(scraped()).containsExactly("shop");
        assertThat(gone()).extracting(SystemState::node).containsExactly("web-1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"targets", "pattern", "http_sd"})
    void targetThatLeavesDuringARestartIsGone(String kind) throws Exception {
        String first = "http://web-3/metrics?a=SECRETMARK";
        String second = "http://web-3/metrics?b=SECRETMARK";
        start(listing(kind, "web-1", "web-2", first, second));
        runUntil(() -> isStored("web-2"));
        stop();

        start(listing(kind, "web-1", first, second));
        runUntil(() -> !isStored("web-2"));
        assertThat(gone()).singleElement().satisfies(one -> {
            assertThat(one.node()).isEqualTo("web-2");
            assertThat(one.stateData()).containsEntry(SystemState.CHECK, "app");
        });
        assertThat(stored.get("app")).doesNotContain("SECRETMARK");
    }

    @ParameterizedTest
    @ValueSource(strings = {"file", "pattern", "http_sd"})
    void sourceThatCannotBeReadAfterARestartKeepsItsTargets(String kind) throws Exception {
        String job = listing(kind, "web-1", "web-2");
        start(job);
        runUntil(() -> isStored("web-2"));
        stop();
        breakSources();

        start(job);
        runUntil(() -> problems.containsKey(SUBJECT));
        assertThat(problems.get(SUBJECT))
                .startsWith("targets may be missing: ")
                .endsWith("; its last targets are scraped")
                .doesNotContain("SECRETMARK");
        assertThat(scraped()).containsExactly("web-1", "web-2");
        assertThat(gone()).isEmpty();

        listing(kind, "web-1");
        runUntil(() -> !isStored("web-2") && problems.isEmpty());
        assertThat(gone()).extracting(SystemState::node).containsExactly("web-2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"file", "pattern"})
    void folderThatIsEmptyAfterARestartKeepsItsTargets(String kind) throws Exception {
        String job = listing(kind, "web-1");
        start(job);
        runUntil(() -> isStored("web-1"));
        stop();
        breakSources();
        Files.createDirectory(folder.resolve("targets"));

        start(job);
        runUntil(() -> problems.containsKey(SUBJECT));
        assertThat(scraped()).containsExactly("web-1");
        assertThat(gone()).isEmpty();

        listing(kind);
        runUntil(() -> !isStored("web-1") && problems.isEmpty());
        assertThat(gone()).extracting(SystemState::node).containsExactly("web-1");
    }

    @Test
    void targetsWithSecretsWaitForTheirSourceAfterARestart() throws Exception {
        String job = listing("http_sd");
        served = """
                [{"targets": ["web-1", "http://web-2/m?key=SECRETMARK", "http://ann:SECRETMARK@web-5/"]},
                 {"targets": ["web-3"], "labels": {"__param_key": "SECRETMARK", "__tmp_key": "SECRETMARK"}},
                 {"targets": ["web-4"], "labels": {"__metrics_path__": "/m?key=SECRETMARK"}}]""";
        start(job);
        runUntil(() -> isStored("web-4"));
        assertThat(stored.get("app")).doesNotContain("SECRETMARK");
        stop();
        breakSources();
        problems.clear();

        start(job);
        runUntil(() -> problems.containsKey(SUBJECT));
        assertThat(problems.get(SUBJECT)).contains("targets with a query are not scraped");
        assertThat(scraped()).containsExactly("web-1");
        assertThat(gone()).isEmpty();

        listing("http_sd", "web-1", "http://web-2/m?key=SECRETMARK");
        runUntil(() -> !isStored("web-4"));
        assertThat(scraped()).containsExactly("web-1", "web-2");
        assertThat(gone()).extracting(SystemState::node).containsExactlyInAnyOrder("web-3", "web-4");
    }

    @Test
    void targetsOfAFormerSourceStayUntilTheNewOneIsRead() throws Exception {
        start(listing("pattern", "web-1", "web-2"));
        runUntil(() -> isStored("web-2"));
        stop();

        String job = listing("http_sd", "web-1");
        breakSources();
        start(job);
        runUntil(() -> problems.containsKey(SUBJECT));
        assertThat(scraped()).containsExactly("web-1", "web-2");

        listing("http_sd", "web-1");
        runUntil(() -> !isStored("web-2"));
        assertThat(gone()).extracting(SystemState::node).containsExactly("web-2");
    }

    @Test
    void targetStaysStoredUntilItsClusterKnowsThatItIsGone() throws Exception {
        start(listing("file", "web-1", "web-2"));
        runUntil(() -> isStored("web-2"));
        router.isBusy();
        listing("file", "web-1");
        runUntil(() -> gone().size() > 1);
        assertThat(isStored("web-2")).isTrue();

        router.works();
        runUntil(() -> !isStored("web-2"));
    }

    @Test
    void nodeKeepsItsCheckWhileTheJobHasAnotherTargetOnIt() throws Exception {
        start(listing("file", "web-1:1", "web-1:2"));
        runUntil(() -> isStored("web-1:2"));
        stop();
        start(listing("file", "web-1:1"));
        runUntil(() -> !isStored("web-1:2"));
        assertThat(gone()).isNotEmpty().noneMatch(one -> one.stateData().containsKey(SystemState.CHECK));
    }

    @Test
    void missingFolderIsAnAlertUntilItHasAFile() throws Exception {
        Path targets = folder.resolve("targets");
        start("files: [\"" + targets + "/*.json\"]");
        runUntil(() -> problems.containsKey(SUBJECT));
        assertThat(problems.get(SUBJECT)).isEqualTo("nothing is scraped: the folder " + targets + " does not exist");

        Files.createDirectory(targets);
        runUntil(() -> ("nothing is scraped: no file matches " + targets + "/*.json").equals(problems.get(SUBJECT)));
        listing("pattern");
        runUntil(problems::isEmpty);
    }

    @Test
    void probedSiteThatLeavesDuringARestartIsGone() throws Exception {
        String probe = "http://blackbox:9115/probe?key=SECRETMARK&target=";
        start(listing("targets", probe + "shop", probe + "blog", probe + "https://ann:SECRETMARK@wiki/?SECRETMARK"));
        runUntil(() -> isStored("wiki"));
        assertThat(scraped()).containsExactlyInAnyOrder("shop", "blog", "wiki");
        assertThat(stored.get("app")).doesNotContain("SECRETMARK");
        stop();

        start(listing("targets", probe + "shop", probe + "blog"));
        runUntil(() -> !isStored("wiki"));

        assertThat(gone()).extracting(SystemState::node).containsExactly("wiki");
        assertThat(gone().get(0).labels()).containsEntry("instance", "https://wiki/");
    }
}
