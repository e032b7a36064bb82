package io.tocsin.collect.scrape;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.collect.CollectorContext;
import io.tocsin.collect.MappingSettings;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.connect.ClientTlsSettings;
import io.tocsin.connect.Connector;
import io.tocsin.connect.ProxySettings;
import io.tocsin.platform.clock.ManualClock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.datagram.DatagramSocket;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.junit5.VertxExtension;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(VertxExtension.class)
class TargetDiscoveryTest {
    private static final TargetDiscovery.Found NO_TARGETS = new TargetDiscovery.Found(List.of(), List.of(), true);

    @TempDir
    Path folder;

    private final AtomicReference<List<String>> addresses = new AtomicReference<>(List.of());

    /** Names resolve once it is complete. */
    private CompletableFuture<Void> nameServer = CompletableFuture.completedFuture(null);

    private final List<MultiMap> requests = new CopyOnWriteArrayList<>();
    private volatile Consumer<HttpServerResponse> answer;
    private String url;
    private TargetLists stored = TargetLists.NONE;
    private Vertx vertx;
    private Context context;

    @BeforeEach
    void use(Vertx vertx) {
        this.vertx = vertx;
        context = vertx.getOrCreateContext();
    }

    static ScrapeSettings job(
            String name, List<String> targets, List<String> files, List<String> dns, Duration timeout) {
        return job(name, targets, files, dns, Duration.ofSeconds(1), timeout, 100_000);
    }

    static ScrapeSettings job(
            String name,
            List<String> targets,
            List<String> files,
            List<String> dns,
            Duration every,
            Duration timeout,
            int bodyLimit) {
        List<ScrapeSettings.Discovery> discovery = new ArrayList<>();
        if (!files.isEmpty()) {
            discovery.add(new ScrapeSettings.Files(files));
        }
        if (!dns.isEmpty()) {
            discovery.add(new ScrapeSettings.Dns(dns));
        }
        return new ScrapeSettings(
                name,
                targets,
                discovery,
                every,
                timeout,
                "http",
                "/metrics",
                ClientTlsSettings.DEFAULT,
                Map.of(),
                Map.of("rack", "r1"),
                false,
                List.of("go_*"),
                new ScrapeSettings.Limits(bodyLimit, 1000, 64, 256, 4096),
                true,
                null);
    }

    private TargetDiscovery discovery(List<String> targets, List<String> files, List<String> dns, String servers) {
        return discovery(job("app", targets, files, dns, Duration.ofSeconds(1)), servers);
    }

    private TargetDiscovery discovery(ScrapeSettings job, String servers) {
        Connector connector = new Connector(vertx, "test", ProxySettings.NONE, name -> {
            nameServer.join();
            InetAddress[] found = new InetAddress[addresses.get().size()];
            for (int i = 0; i < found.length; i++) {
                found[i] = InetAddress.getByName(addresses.get().get(i));
            }
            if (found.length == 0) {
                throw new UnknownHostException(name);
            }
            return found;
        });
        return new TargetDiscovery(
                job,
                new TargetDiscovery.Scope(
                        MappingSettings.DEFAULT,
                        new CollectorContext("main", "here", new ManualClock(Instant.EPOCH), new SimpleMeterRegistry()),
                        connector,
                        vertx,
                        vertx.createSharedWorkerExecutor("test"),
                        List.of(new FileDiscoveryKind(), new DnsDiscoveryKind(servers), new HttpDiscoveryKind())),
                stored);
    }

    private TargetDiscovery.Found search(TargetDiscovery discovery) throws Exception {
        return onContext(() -> discovery.search().map(all -> discovery.found()));
    }

    private <T> T onContext(Supplier<Future<T>> work) throws Exception {
        Promise<T> done = Promise.promise();
        context.runOnContext(any -> work.get().onComplete(done));
        return done.future().await(60, TimeUnit.SECONDS);
    }

    /** A job whose targets a server lists. */
    private TargetDiscovery served(String keys) throws Exception {
        int port = vertx.createHttpServer()
                .requestHandler(request -> {
                    requests.add(request.headers());
                    answer.accept(request.response());
                })
                .listen(0, "127.0.0.1")
                .await(60, TimeUnit.SECONDS)
                .actualPort();
        addresses.set(List.of("127.0.0.1"));
        url = "http://cmdb:" + port + "/targets";
        Path file = Files.writeString(
                folder.resolve("tocsin.yaml"),
                "collect: {scrape: {app: {token: of-targets, http_sd: {url: \"" + url + "\", " + keys + "}}}}");
        return discovery(
                ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE)
                        .settings()
                        .sources()
                        .scrape()
                        .get(0),
                "dns:");
    }

    private void answers(int status, String type, String body) {
        answer = response ->
                response.setStatusCode(status).putHeader("Content-Type", type).end(body);
    }

    /** Searches until the server is asked again; returns how many seconds that takes. */
    private long untilNextRequest(TargetDiscovery discovery) throws Exception {
        int before = requests.size();
        int searches = 0;
        while (requests.size() == before && searches < 100) {
            search(discovery);
            searches++;
        }
        return searches * TargetDiscovery.SEARCH_EVERY.toSeconds();
    }

    private static List<String> urls(TargetDiscovery.Found found) {
        return found.targets().stream()
                .map(target -> target.address().url().toString())
                .sorted()
                .toList();
    }

    @Test
    void targetsAreHostsPortsOrUrls() throws Exception {
        var found = search(discovery(
                List.of("web-1:9100", "[::1]:9100", "web-2", "https://web-3/m?x=1", "web-1:9100", "node_exporter:9100"),
                List.of(),
                List.of(),
                "dns:"));
        assertThat(urls(found))
                .containsExactly(
                        "http://[::1]:9100/metrics",
                        "http://node_exporter:9100/metrics",
                        "http://web-1:9100/metrics",
                        "http://web-2:80/metrics",
                        "https://web-3/m?x=1");
        ScrapeTarget first = found.targets().stream()
                .filter(one -> one.node().equals("web-1"))
                .findFirst()
                .orElseThrow();
        assertThat(first.labels()).isEqualTo(Map.of("job", "app", "instance", "web-1:9100", "rack", "r1"));
    }

    @Test
    void loopbackAddressMeansThisHost() throws Exception {
        var found = search(discovery(List.of("localhost:9100", "[::1]:1", "127.0.0.1"), List.of(), List.of(), "dns:"));
        assertThat(found.targets())
                .allSatisfy(target -> assertThat(target.about()).containsExactly("main", "here"))
                .extracting(target -> target.labels().get("instance"))
                .containsExactlyInAnyOrder("here:9100", "here:1", "here:80");
    }

    @Test
    void targetsWithTheSameLabelsAreDistinguishedByTheirPath() throws Exception {
        var found = search(
                discovery(List.of("http://web-1:80/a", "http://web-1:80/b", "web-2"), List.of(), List.of(), "dns:"));
        assertThat(found.targets())
                .extracting(target -> target.node() + " " + target.labels().get("metrics_path"))
                .containsExactlyInAnyOrder("web-1 /a", "web-1 /b", "web-2 null");
    }

    @Test
    void filesAreReadAsPrometheusReadsThem() throws Exception {
        Path json = Files.writeString(
                folder.resolve("a.json"),
                "[{\"targets\": [\"10.0.0.1:9100\"], \"labels\": {\"node\": \"web-1\", \"__scheme__\": \"https\","
                        + " \"__metrics_path__\": \"/m\", \"__param_module\": \"a b\", \"rack\": \"r2\"}}]");
        Files.writeString(folder.resolve("b.yaml"), "- targets: [web-2:9100]\n- targets: []\n");
        TargetDiscovery discovery = discovery(List.of(), List.of(folder + "/*"), List.of(), "dns:");
        var found = search(discovery);
        assertThat(found.problems()).isEmpty();
        assertThat(urls(found)).containsExactly("http://web-2:9100/metrics", "https://10.0.0.1:9100/m?module=a+b");
        assertThat(found.targets())
                .filteredOn(target -> target.node().equals("web-1"))
                .singleElement()
                .satisfies(target -> assertThat(target.labels())
                        .isEqualTo(Map.of("job", "app", "instance", "10.0.0.1:9100", "node", "web-1", "rack", "r2")));

        Files.writeString(json, "[{\"targets\": [\"web 3\"]}]");
        Files.delete(folder.resolve("b.yaml"));
        found = search(discovery);
        assertThat(urls(found)).as("as before the mistake").containsExactly("https://10.0.0.1:9100/m?module=a+b");
        assertThat(found.problems())
                .containsExactly(
                        json + ": [0].targets: \"web 3\" is not a target; write host:port, such as web-1:9100, or"
                                + " http://host:port/path");
        Files.writeString(json, "[{\"targets\": [");
        assertThat(search(discovery).problems()).singleElement().asString().startsWith(json + ": line 1: is not valid");
        Files.writeString(json, "");
        found = search(discovery);
        assertThat(urls(found)).as("a command that writes it may have failed").hasSize(1);
        assertThat(found.problems()).containsExactly(json + ": is empty; write [] for no targets");
        Files.writeString(json, "[]");
        assertThat(search(discovery)).isEqualTo(NO_TARGETS);
    }

    @Test
    void targetOfANodeWithATooLongNameIsLeftOut() throws Exception {
        Path file = Files.writeString(
                folder.resolve("a.yaml"),
                "- {targets: [web-1], labels: {node: " + "n".repeat(300) + "}}\n- targets: [web-2]\n");
        var found = search(discovery(List.of(), List.of(file.toString()), List.of(), "dns:"));
        assertThat(urls(found)).containsExactly("http://web-2:80/metrics");
        assertThat(found.problems())
                .containsExactly("web-1.labels: expected a name of at most 256 characters, found 300");
    }

    @Test
    void eachAddressOfANameIsATarget() throws Exception {
        TargetDiscovery discovery = discovery(List.of(), List.of(), List.of("web.internal:9100"), "dns:");
        assertThat(search(discovery).problems()).containsExactly("web.internal:9100 does not resolve");
        addresses.set(List.of("10.0.0.1", "::2"));
        await().untilAsserted(() -> assertThat(urls(search(discovery)))
                .containsExactly("http://10.0.0.1:9100/metrics", "http://[0:0:0:0:0:0:0:2]:9100/metrics"));
        addresses.set(List.of());
        TargetDiscovery.Found found = search(discovery);
        for (int i = 0; i < 10 && found.problems().isEmpty(); i++) {
            found = search(discovery);
        }
        assertThat(found.problems())
                .containsExactly("web.internal:9100 does not resolve; its last targets are scraped");
        assertThat(found.targets()).hasSize(2);
    }

    @Test
    void otherTargetsDoNotWaitForANameServerThatDoesNotAnswer() throws Exception {
        nameServer = new CompletableFuture<>();
        addresses.set(List.of("10.0.0.1"));
        TargetDiscovery discovery = discovery(List.of("web-1"), List.of(), List.of("web.internal:9100"), "dns:");
        var found = onContext(() -> {
            discovery.search();
            return Future.succeededFuture(discovery.found());
        });
        assertThat(urls(found)).containsExactly("http://web-1:80/metrics");
        assertThat(found.complete()).isFalse();
        nameServer.complete(null);
        assertThat(urls(search(discovery))).containsExactly("http://10.0.0.1:9100/metrics", "http://web-1:80/metrics");
    }

    @Test
    void addressesOfANameOutlastARestartUntilItResolves() throws Exception {
        addresses.set(List.of("10.0.0.1", "10.0.0.2"));
        TargetDiscovery before = discovery(List.of(), List.of(), List.of("web.internal:9100"), "dns:");
        List<ScrapeTarget> both = search(before).targets();
        stored = TargetLists.decode(before.lists().encode());

        addresses.set(List.of());
        TargetDiscovery after = discovery(List.of(), List.of(), List.of("web.internal:9100"), "dns:");
        assertThat(after.former()).isEqualTo(both);
        assertThat(search(after).targets()).isEqualTo(both);
        addresses.set(List.of("10.0.0.2"));
        assertThat(urls(search(after))).containsExactly("http://10.0.0.2:9100/metrics");
    }

    @Test
    void storedTargetWithoutItsQueryGivesWayToTheWholeOne() throws Exception {
        List<String> target = List.of("http://web-1/m?key=a");
        var lists = new TargetLists(List.of(), Map.of("former source", Map.of("list", TargetGroup.of(target))));
        stored = TargetLists.decode(lists.encode());
        var found = search(discovery(target, List.of(), List.of("web.internal:9100"), "dns:"));
        assertThat(urls(found)).isEqualTo(target);
    }

    @Test
    void serverIsAskedAsPrometheusAsksIt() throws Exception {
        answers(200, "application/json; charset=utf-8", """
                [{"targets": ["web-1:9100", "web 2"], "labels": {"rack": "r2", "__meta_tags": ["a"], "team": null}},
                 {"targets": null}]""");
        TargetDiscovery discovery = served("username: u, password: p");
        var found = search(discovery);
        assertThat(found.targets())
                .singleElement()
                .satisfies(target -> assertThat(target.labels())
                        .isEqualTo(Map.of("job", "app", "instance", "web-1:9100", "rack", "r2")));
        assertThat(found.problems()).singleElement().asString().startsWith("\"web 2\" is not a target");
        assertThat(requests.get(0).get("Accept")).isEqualTo("application/json");
        assertThat(requests.get(0).get("X-Prometheus-Refresh-Interval-Seconds")).isEqualTo("60");
        assertThat(requests.get(0).get("Authorization")).isEqualTo("Basic dTpw");

        answers(503, "text/plain", "");
        assertThat(untilNextRequest(discovery)).isEqualTo(60);
        answers(200, "application/json", "[]");
        assertThat(untilNextRequest(discovery)).isEqualTo(15);
        assertThat(search(discovery)).isEqualTo(NO_TARGETS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            401 | application/json | []   | returned status 401, expected 200
            204 | application/json | ''   | returned status 204, expected 200
            200 | text/html        | []   | returned text/html, expected application/json
            200 | application/json | ''   | the response: is empty; write [] for no targets
            200 | application/json | [{   | the response: line 1: is not valid
            200 | application/json | {}   | the response: expected a list of groups
            200 | application/json | [{}] | the response: [0].targets: expected a list
            """)
    void lastListCountsWhileTheServerFails(int status, String type, String body, String problem) throws Exception {
        answers(200, "application/json", "[{\"targets\": [\"web-1\"]}]");
        TargetDiscovery discovery = served("every: 1m");
        search(discovery);
        answers(status, type, body);
        untilNextRequest(discovery);
        var found = search(discovery);
        assertThat(urls(found)).containsExactly("http://web-1:80/metrics");
        assertThat(found.problems())
                .singleElement()
                .asString()
                .startsWith(url + ": " + problem)
                .endsWith("; its last targets are scraped");
    }

    @Test
    void problemsQuoteNoQuery() throws Exception {
        answer = response -> response.setStatusCode(301)
                .putHeader("Location", "/list?key=SECRETMARK")
                .end();
        TargetDiscovery discovery = served("every: 1m");
        assertThat(search(discovery).problems()).singleElement().asString().contains("a redirect to /list?…;");

        String labels = "{\"node\": \"" + "n".repeat(300) + "\"}";
        answers(200, "application/json", "[{\"targets\": [\"web-1/m?key=SECRETMARK\"], \"labels\": " + labels + "}]");
        untilNextRequest(discovery);
        assertThat(search(discovery).problems()).singleElement().asString().startsWith("web-1/m?….labels: expected");
    }

    @Test
    void listOfAServerIsBounded() throws Exception {
        answer = response -> response.putHeader("Content-Type", "application/json")
                .putHeader("Content-Length", "20000000")
                .write("[");
        TargetDiscovery discovery = served("every: 1m");
        assertThat(search(discovery).problems())
                .containsExactly(url + ": more than 16777216 bytes, the limit of a list of targets");

        answers(200, "application/json", "[{\"targets\": [" + "\"a\",".repeat(10_000) + "\"b\"]}]");
        untilNextRequest(discovery);
        var found = search(discovery);
        assertThat(found.problems()).singleElement().asString().startsWith("found 10001 targets, at most 10000");
        assertThat(found.complete()).as("the others are not gone").isFalse();
    }

    @Test
    void problemIsAnAlertOnceItHasLasted() {
        ManualClock clock = new ManualClock(Instant.EPOCH);
        AtomicReference<String> said = new AtomicReference<>("of before the start");
        DiscoveryAlert alert = new DiscoveryAlert(clock, said::set);
        var targets = discovery(List.of("web-1"), List.of(), List.of(), "dns:")
                .found()
                .targets();
        var kept = new TargetDiscovery.Found(targets, List.of("away"), true);
        alert.update(TargetDiscovery.Found.NOTHING);
        alert.update(kept);
        assertThat(said).hasValue("of before the start");
        clock.advance(Duration.ofSeconds(15));
        alert.update(kept);
        assertThat(said).hasValue("targets may be missing: away");

        alert.update(NO_TARGETS);
        clock.advance(Duration.ofSeconds(299));
        alert.update(kept);
        assertThat(said).hasValue(null);
        clock.advance(Duration.ofSeconds(1));
        alert.update(kept);
        assertThat(said).hasValue("targets may be missing: away");
    }

    @Test
    void serviceRecordsHaveHostAndPort() throws Exception {
        DatagramSocket server = vertx.createDatagramSocket();
        server.handler(packet -> {
            Buffer question = packet.data();
            int end = 12;
            while (question.getByte(end) != 0) {
                end += question.getByte(end) + 1;
            }
            // one answer about the name in the question: type SRV, class IN, 60 s, priority 0, weight 5, port 9100, a.b
            Buffer answer = question.getBuffer(0, end + 5).copy().setShort(2, (short) 0x8180);
            answer.setShort(6, (short) 1).setShort(8, (short) 0).setShort(10, (short) 0);
            answer.appendBytes(new byte[] {(byte) 0xc0, 12, 0, 33, 0, 1, 0, 0, 0, 60, 0, 11, 0, 0, 0, 5})
                    .appendShort((short) 9100)
                    .appendBytes(new byte[] {1, 'a', 1, 'b', 0});
            server.send(answer, packet.sender().port(), packet.sender().host());
        });
        int port = server.listen(0, "127.0.0.1")
                .await(60, TimeUnit.SECONDS)
                .localAddress()
                .port();
        String name = "_metrics._tcp.web.internal";
        TargetDiscovery discovery = discovery(List.of(), List.of(), List.of(name), "dns://127.0.0.1:" + port);
        await().untilAsserted(() -> {
            var found = search(discovery);
            assertThat(found.problems()).isEmpty();
            assertThat(urls(found)).containsExactly("http://a.b:9100/metrics");
        });
    }
}
