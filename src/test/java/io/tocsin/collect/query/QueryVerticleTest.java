package io.tocsin.collect.query;

import static io.tocsin.fake.FakeQueryServer.TIMED_OUT;
import static io.tocsin.fake.FakeQueryServer.vector;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.collect.FakeClusterRouter;
import io.tocsin.collect.MappingSettings;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.connect.Connector;
import io.tocsin.connect.ProxySettings;
import io.tocsin.fake.FakeQueryServer;
import io.tocsin.fake.IssuedCertificate;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Metric;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.store.DocumentKind;
import io.tocsin.store.DocumentStore;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What queries report. The server's answers are set in their order, so no test depends on how many runs fit into a wait. */
@ExtendWith(VertxExtension.class)
class QueryVerticleTest {
    @TempDir
    Path folder;

    private final ManualClock clock = new ManualClock(FakeClusterRouter.NOW);
    private final Documents documents = new Documents();
    private volatile boolean placedHere = true;
    private Vertx vertx;
    private FakeClusterRouter router;
    private FakeQueryServer server;
    private Connector connector;
    private QueryVerticle verticle;
    private String deployment;

    private static final class Documents implements DocumentStore {
        private final Map<String, String> stored = new ConcurrentHashMap<>();
        private volatile boolean unavailable;

        @Override
        public CompletionStage<String> update(String name, boolean limited, UnaryOperator<String> change) {
            return unavailable
                    ? CompletableFuture.failedStage(new IllegalStateException("unavailable"))
                    : CompletableFuture.completedStage(stored.compute(name, (any, old) -> change.apply(old)));
        }

        @Override
        public DocumentKind kind() {
            return QueryVerticle.DOCUMENTS;
        }

        @Override
        public String read(String name) {
            return all().get(name);
        }

        @Override
        public Map<String, String> all() {
            if (unavailable) {
                throw new IllegalStateException("unavailable");
            }
            return Map.copyOf(stored);
        }
    }

    @BeforeEach
    void prepare(Vertx vertx) {
        this.vertx = vertx;
        router = new FakeClusterRouter(vertx, clock);
        server = FakeQueryServer.start(vertx);
        connector = new Connector(vertx, "test", ProxySettings.NONE);
    }

    @AfterEach
    void stop() {
        if (deployment != null) {
            vertx.undeploy(deployment).await();
        }
    }

    /** Each query is written as its name, which is also its expression, and further keys. */
    private List<QuerySettings> settings(String... queries) throws Exception {
        StringBuilder yaml = new StringBuilder("collect:\n  queries:\n");
        for (String query : queries) {
            // a busy machine must not look like a slow server
            yaml.append("    %s: {url: '%s/', timeout: 1m, expr: %s}\n"
                    .formatted(query.split(",")[0], server.url(), query));
        }
        Path file = Files.writeString(folder.resolve("tocsin.yaml"), yaml);
        return ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE)
                .settings()
                .sources()
                .queries();
    }

    /** Also in the place of the one before, as after a restart. */
    private void start(String... queries) throws Exception {
        stop();
        var members = new QueryVerticle.Members(null, any -> placedHere);
        verticle = new QueryVerticle(
                settings(queries),
                true,
                MappingSettings.DEFAULT,
                Set.of("version"),
                router.collector,
                connector,
                documents,
                members);
        deployment = vertx.deployVerticle(verticle).await();
    }

    private ConditionFactory await() {
        return clock.passing(Duration.ofMinutes(1));
    }

    private void awaitMoreRuns(String query) {
        int before = server.requests(query).size();
        await().until(() -> server.requests(query).size() > before + 4);
    }

    private String stored(String query) {
        return documents.stored.getOrDefault(query, "");
    }

    private JsonObject status() {
        return JsonBinder.toJson(verticle.list().getFirst());
    }

    /** The values of the readings, and the ends of series, in their order. */
    private List<String> course() {
        return router.all(Telemetry.class).stream()
                .filter(one -> !(one instanceof ExternalAlert))
                .map(one -> one instanceof Metric metric ? "" + (int) metric.value() : "gone " + one.labels())
                .toList();
    }

    /** The message of each alert that is raised at present, by its type and labels. */
    private Map<String, String> alerts() {
        Map<String, String> raised = new HashMap<>();
        router.all(ExternalAlert.class)
                .forEach(one -> raised.compute(
                        one.alertType() + one.labels(), (key, old) -> one.ended() ? null : one.message()));
        return raised;
    }

    private Set<String> everRaised() {
        return router.all(ExternalAlert.class).stream()
                .map(ExternalAlert::alertType)
                .collect(Collectors.toSet());
    }

    @Test
    void otherMembersLearnFromTheStoreToWhichClustersTheResultsGo() throws Exception {
        List<QuerySettings> queries = settings("q, labels: {cluster: mail}");
        String url = queries.get(0).server();
        assertThat(ResultClusters.of(documents.all())
                        .workOf(url, queries, MappingSettings.DEFAULT)
                        .resultClusters())
                .containsExactly("mail");

        server.answer("q", vector("cluster=shop instance=web-1:80 1", "instance=web-2:80 1"));
        start("q");
        await().until(() -> stored("q").contains("web-1"));

        assertThat(ResultClusters.of(documents.all())
                        .workOf(url, queries, MappingSettings.DEFAULT)
                        .resultClusters())
                .containsExactlyInAnyOrder("shop", "default");
    }

    @Test
    void resultIsAReadingOfThePresentWithTheNameOfItsQuery() throws Exception {
        server.require("Basic dTpw");
        server.answer("q", vector("__name__=x cluster=shop instance=web-1:80 team=a version=2 empty= 0.5"));
        start("q, offset: 30s, labels: {team: b}, username: u, password: p");
        clock.advance(Duration.ofMinutes(1));
        Awaitility.await().until(() -> !course().isEmpty());

        Metric reading = router.all(Metric.class).get(0);
        assertThat(reading.subject()).isEqualTo("web-1/q{instance=web-1:80, team=b}");
        assertThat(reading.cluster()).isEqualTo("shop");
        assertThat(reading.labels()).containsEntry("version", "2");
        assertThat(reading.value()).isEqualTo(0.5);
        assertThat(reading.timestamp()).isEqualTo(clock.instant());
        assertThat(reading.head().isQueried()).isTrue();
        MultiMap request = server.requests("q").get(0);
        assertThat(request.get("time")).isEqualTo("" + (clock.instant().getEpochSecond() - 30));
        assertThat(request.get("timeout")).isEqualTo("60");
        assertThat(request.get("limit")).isEqualTo("1001");
    }

    @Test
    void seriesEndsWithTheThirdSuccessfulAnswerInARowThatLacksIt() throws Exception {
        server.answer(
                "q",
                vector("s=a 1", "s=b 0"),
                vector("s=a 2"),
                vector("s=a 3"),
                vector("s=a 4", "s=b NaN"),
                vector("s=a 5"),
                TIMED_OUT,
                vector("s=a 6").warning("a store is unreachable"),
                vector("s=a 7"),
                vector("s=a 8"),
                vector("s=a 9"));
        start("q");
        await().until(() -> course().contains("9"));

        assertThat(course()).startsWith("1", "0", "2", "3", "4", "5", "7", "8", "gone {s=b}", "9");
        assertThat(router.all(SystemState.class)).hasSize(1);
        assertThat(router.all(ExternalAlert.class).get(0).message())
                .isEqualTo("query q gets a partial answer, which neither raises nor resolves alerts;"
                        + " the server warns: a store is unreachable; if no data is missing, add a part of this text to"
                        + " harmless_warnings of the query");
        assertThat(alerts()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'isPartial': true",
                "'warnings': ['PromQL a', 'PromQL b', 'PromQL c', 'PromQL d', 'PromQL e', 'no store']"
            })
    void partialAnswerChangesNoValueAndEndsNoSeries(String sign) throws Exception {
        String partial =
                "{" + sign.replace('\'', '"') + "," + vector("s=a 20").body().substring(1);
        server.answer("q", vector("s=a 500", "s=b 500"), new FakeQueryServer.Answer(200, partial));
        start("q");
        awaitMoreRuns("q");

        assertThat(course()).containsExactly("500", "500");
        assertThat(alerts().get("query_failed{query=q}")).contains("gets a partial answer");
    }

    @Test
    void warningThatTheQueryListsAsHarmlessLosesNoResult() throws Exception {
        server.answer(
                "q",
                vector("s=a 1").warning("the flag x is deprecated since 2.0"),
                vector("s=a 2").warning("a store is unreachable"));
        start("q, harmless_warnings: [slow query, is deprecated]");
        awaitMoreRuns("q");

        assertThat(course()).containsExactly("1");
        assertThat(alerts().get("query_failed{query=q}")).contains("a store is unreachable");
    }

    @Test
    void queryThatMayBeEmptyEndsItsSeriesWithoutAWarning() throws Exception {
        server.answer("q", vector("s=a 1"), vector());
        start("q, allow_empty: true");
        await().until(() -> course().contains("gone {s=a}"));
        awaitMoreRuns("q");

        assertThat(everRaised()).isEmpty();
        assertThat(status().getString("state")).isEqualTo("ok");
    }

    @Test
    void answersBeforeARestartCount() throws Exception {
        server.answer("q", vector("s=a 1", "s=b 0"), vector("s=a 2"), vector("s=a 3"), TIMED_OUT);
        start("q");
        await().until(() -> stored("q").contains("\"answers\":2"));
        start("q");
        server.answer("q", vector("s=a 4"), TIMED_OUT);
        await().untilAsserted(() -> assertThat(course()).containsExactly("1", "0", "2", "3", "4", "gone {s=b}"));
    }

    @Test
    void endThatWasNotEvaluatedIsSentAgain() throws Exception {
        server.answer("q", vector("s=b 0"), vector());
        router.isBusy();
        start("q");
        await().until(() -> router.all(SystemState.class).size() > 1);
        router.works();
        await().until(() -> stored("q").contains("\"series\":[]"));
    }

    @Test
    void emptyQueryIsAWarningOnlyIfItsExpressionUsedToMatch() throws Exception {
        start("q");
        awaitMoreRuns("q");
        assertThat(status().getString("state")).isEqualTo("never_matched");
        assertThat(everRaised()).isEmpty();

        server.answer("q", vector("s=a 1", "s=b 2"), TIMED_OUT);
        await().until(() -> stored("q").contains("\"b\""));
        start("q");
        server.answer("q", vector());
        await().untilAsserted(() -> assertThat(alerts()).containsOnlyKeys("query_empty{query=q}"));
        assertThat(status().getString("state")).isEqualTo("empty");
        assertThat(router.all(SystemState.class)).hasSize(2);

        server.answer("q", vector("s=a 1"));
        await().until(() -> alerts().isEmpty());
    }

    @Test
    void failedServerIsOneAlertAndEndsNoSeries() throws Exception {
        List.of("a", "b", "c").forEach(query -> server.answer(query, vector("1")));
        start("a", "b", "c");
        await().until(() -> documents.all().size() == 3);
        server.setDown(true);
        await().until(() -> documents.all().size() == 4);
        awaitMoreRuns("a");

        assertThat(alerts().values())
                .containsExactly("query server " + server.url()
                        + " fails, so 3 queries have no results: returned status 503: Service Unavailable");
        assertThat(status().getString("state")).isEqualTo("server_failed");
        assertThat(router.all(SystemState.class)).isEmpty();

        start("a", "b", "c");
        server.setDown(false);
        await().until(() -> alerts().isEmpty());
        awaitMoreRuns("a");
        assertThat(everRaised()).containsExactly("query_server_failed");
    }

    @Test
    void shortOutageRaisesNothing() throws Exception {
        server.answer("q", TIMED_OUT, vector("1"));
        server.answer("vector(1)", TIMED_OUT, TIMED_OUT, vector("1"));
        start("q");
        awaitMoreRuns("q");
        assertThat(everRaised()).isEmpty();
    }

    @Test
    void queryThatFailsAloneIsNoFailedServerAndSaysWhy() throws Exception {
        server.require("Bearer SECRETMARK");
        server.answer("bad", FakeQueryServer.error(400, "bad_data", "1:4: parse error, user SECRETMARK"));
        server.answer("slow", TIMED_OUT);
        server.answer("many", vector("s=a 1", "s=b 1"));
        server.answer("large", vector("s=" + "a".repeat(2000) + " 1"));
        start(
                "bad, token: SECRETMARK",
                "slow, token: SECRETMARK",
                "many, token: SECRETMARK, result_limit: 1",
                "large, token: SECRETMARK, body_size_limit: 1024",
                "denied, token: wrong");
        await().until(() -> alerts().size() == 5);

        assertThat(alerts().values())
                .containsExactlyInAnyOrder(
                        "query bad fails: the server refuses it: 1:4: parse error, user ***",
                        "query slow fails: returned status 503: query timed out in expression evaluation",
                        "query many fails: more than 1 results, the limit result_limit; aggregate them, as with sum by"
                                + " (service), or select fewer",
                        "query large fails: the answer has more than 1024 bytes, the limit body_size_limit",
                        "query denied fails: returned status 401: Unauthorized");
        assertThat(everRaised()).containsExactly("query_failed");
        assertThat(course()).isEmpty();
    }

    @Test
    void serverIsVerifiedAndGetsTheClientCertificateAndTheToken() throws Exception {
        IssuedCertificate root = IssuedCertificate.root("Root", -1, 10);
        IssuedCertificate own = root.server("metrics.test", -1, 10);
        IssuedCertificate client = root.server("tocsin", -1, 10);
        Path ca = root.write(folder.resolve("ca.pem"));
        server = FakeQueryServer.start(
                vertx,
                new HttpServerOptions()
                        .setSsl(true)
                        .setKeyCertOptions(new PemKeyCertOptions()
                                .setCertPath(own.write(folder.resolve("s.crt")).toString())
                                .setKeyPath(
                                        own.writeKey(folder.resolve("s.key")).toString()))
                        .setClientAuth(ClientAuth.REQUIRED)
                        .setTrustOptions(new PemTrustOptions().addCertPath(ca.toString())));
        server.require("Bearer SECRETMARK");
        server.answer("good", vector("1"));
        Path token = Files.writeString(folder.resolve("token"), "SECRETMARK\n");
        String keys = ", token_file: '%s', tls: {ca: '%%s', server_name: %%s, cert: '%s', key: '%s'}"
                .formatted(token, client.write(folder.resolve("c.crt")), client.writeKey(folder.resolve("c.key")));
        Path otherCa = IssuedCertificate.root("Other", -1, 10).write(folder.resolve("other.pem"));
        start(
                "good" + keys.formatted(ca, "metrics.test"),
                "misnamed" + keys.formatted(ca, "other.test"),
                "untrusted" + keys.formatted(otherCa, "metrics.test"));
        await().until(() -> alerts().size() == 2 && course().contains("1"));

        assertThat(alerts().get("query_failed{query=misnamed}")).contains("it is for metrics.test, not for other.test");
        assertThat(alerts().get("query_failed{query=untrusted}")).contains("certificate");
        assertThat(server.requests("misnamed")).isEmpty();
        assertThat(server.requests("untrusted")).isEmpty();
        assertThat(verticle.list() + " " + alerts() + documents.all()).doesNotContain("SECRETMARK");
    }

    @Test
    void wrongLogInOfAllQueriesIsAFailedServer() throws Exception {
        server.require("Bearer right");
        start("q, username: tocsin, password: SECRETMARK");
        await().until(() -> !alerts().isEmpty());
        assertThat(everRaised()).containsExactly("query_server_failed");
        assertThat(alerts().toString()).contains("status 401").doesNotContain("SECRETMARK");
    }

    @Test
    void answerWithAMillionSeriesIsRefusedAndEndsNothing() throws Exception {
        String series = "{\"metric\":{\"s\":\"b\"},\"value\":[1,\"1\"]}";
        var million = new FakeQueryServer.Answer(
                200, vector().body().replace("[]", "[" + (series + ",").repeat(999_999) + series + "]"));
        server.answer("q", vector("s=a 1"), million, vector("s=a 2"));
        server.answer("roomy", million, vector());
        start("q", "roomy, body_size_limit: 67108864");
        await().until(() -> router.all(ExternalAlert.class).size() == 4);

        assertThat(router.all(ExternalAlert.class))
                .filteredOn(alert -> !alert.ended())
                .extracting(ExternalAlert::message)
                .satisfiesExactlyInAnyOrder(
                        message -> assertThat(message).contains("query q", "the limit body_size_limit"),
                        message -> assertThat(message).contains("query roomy", "more than 1000 results"));
        assertThat(course()).containsOnly("1", "2");
        assertThat(router.collector.bodyBytes()).hasValueLessThan(1 << 20);
    }

    @Test
    void unusableResultsAreLeftOutAndTheOthersTaken() throws Exception {
        server.answer(
                "q",
                vector("s=a version=1 1", "s=a version=2 2", "s=b +Inf", "s=c 3", "node=" + "n".repeat(300) + " 4"),
                vector("s=a version=1 1", "s=a version=2 2", "s=b +Inf", "s=c 3"));
        start("q");
        awaitMoreRuns("q");

        assertThat(course()).containsOnly("3");
        assertThat(router.all(ExternalAlert.class).get(0).message()).contains("at most 256 characters");
        assertThat(alerts().get("query_failed{query=q}")).contains("2 results become the same series /q{s=a}");
        assertThat(status().getString("problem")).contains("1 result with NaN or infinity");
        assertThat(router.count("tocsin_query_results_rejected_total", "reason", "invalid"))
                .isEqualTo(1);
    }

    @Test
    void queryWithNothingButNaNIsAWarningAndEndsNoSeries() throws Exception {
        var none = vector("s=a NaN", "s=b NaN");
        server.answer("q", vector("s=a 1", "s=b 1"), none, none, vector("s=a 2", "s=b NaN"));
        start("q");
        await().until(() -> course().contains("2"));
        awaitMoreRuns("q");
        assertThat(everRaised()).isEmpty();

        server.answer("q", none);
        await().until(() -> stored("q").contains("query_failed"));
        assertThat(alerts().get("query_failed{query=q}")).contains("all of them are NaN");
        assertThat(status().getString("state")).isEqualTo("failed");
        start("q");
        awaitMoreRuns("q");
        assertThat(router.all(ExternalAlert.class)).noneMatch(ExternalAlert::ended);
        assertThat(router.all(SystemState.class)).isEmpty();

        server.answer("q", vector("s=a 3", "s=b NaN"));
        await().until(() -> alerts().isEmpty());
    }

    @Test
    void infiniteResultIsAWarningAsNoLimitSeesIt() throws Exception {
        server.answer("q", vector("s=a 1", "s=b +Inf"));
        start("q");
        await().until(() -> !alerts().isEmpty());
        assertThat(alerts().get("query_failed{query=q}")).contains("/q{s=b} is infinite");
        assertThat(course()).containsOnly("1");
    }

    @Test
    void queryThatWasRemovedWhileNothingRanEndsOnceTheStoreAnswers() throws Exception {
        server.answer("q", vector("s=a 1"), FakeQueryServer.error(422, "execution", "no"));
        start("q");
        await().until(() -> stored("q").contains("query_failed"));
        documents.unavailable = true;
        start("other");
        awaitMoreRuns("other");
        documents.unavailable = false;

        await().until(() -> documents.all().isEmpty());
        assertThat(alerts()).isEmpty();
        assertThat(router.all(SystemState.class).get(0).stateData()).containsEntry("reason", "query q was removed");
    }

    @Test
    void memberThatLosesTheServerEndsNothing() throws Exception {
        server.answer("q", vector("1"));
        start("q");
        await().until(() -> documents.read("q") != null);
        placedHere = false;
        verticle.recheck();
        await().until(() -> status().getString("state").equals("not_running"));
        placedHere = true;
        verticle.recheck();
        awaitMoreRuns("q");
        assertThat(course()).containsOnly("1");
    }

    @Test
    void queriesAreSpreadOverTheirInterval() throws Exception {
        List<Long> quarters = settings(
                        IntStream.range(0, 40).mapToObj(i -> "q" + i).toArray(String[]::new))
                .stream()
                .map(query -> query.phase().toSeconds() / 15)
                .toList();
        assertThat(quarters.stream().collect(Collectors.groupingBy(quarter -> quarter, Collectors.counting())))
                .containsOnlyKeys(0L, 1L, 2L, 3L)
                .allSatisfy((quarter, queries) -> assertThat(queries).isBetween(5L, 15L));
    }
}
