package io.tocsin.collect.checkin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.bus.Address;
import io.tocsin.collect.CollectorContext;
import io.tocsin.collect.FakeClusterRouter;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Severity;
import io.tocsin.notify.LogCapture;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.serve.Routes;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class CheckInVerticleTest {
    private static final HttpClient CLIENT = HttpClient.newHttpClient();
    private static final Duration OFTEN = Duration.ofMillis(200);

    private final Map<String, String> stored = new ConcurrentHashMap<>();
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2026-03-02T03:00:00Z"));
    private Vertx vertx;
    private FakeClusterRouter router;
    private int port;
    private volatile boolean storeIsAway;
    private volatile boolean storeIsFull;

    @BeforeEach
    void start(Vertx vertx) {
        this.vertx = vertx;
        router = new FakeClusterRouter(vertx);
    }

    private CompletionStage<String> update(String name, boolean limited, UnaryOperator<String> change) {
        if (limited && storeIsFull && !stored.containsKey(name)) {
            return CompletableFuture.completedFuture(null);
        }
        return storeIsAway
                ? CompletableFuture.failedFuture(new IllegalStateException("no database"))
                : CompletableFuture.completedFuture(stored.compute(name, (any, before) -> change.apply(before)));
    }

    /** Jobs are evaluated only when they report, so that no other message follows those of a call. */
    private String deploy(Map<String, CheckInSettings> configured) {
        return deploy(configured, Duration.ofDays(1));
    }

    private String deploy(Map<String, CheckInSettings> configured, Duration every) {
        Routes http = new Routes(vertx);
        var collector = new CollectorContext(
                "main",
                "here",
                TimerClock.of(vertx, ((InstantSource) now::get).withZone(ZoneOffset.UTC)),
                router.registry);
        var documents = new CheckInVerticle.Documents(this::update, () -> Map.copyOf(stored));
        String id = await(vertx.deployVerticle(
                new CheckInVerticle(configured, documents, http, collector, () -> true).evaluateEvery(every)));
        port = await(vertx.createHttpServer()
                        .requestHandler(http.behind((ctx, route) -> Future.succeededFuture(), collector.clock()))
                        .listen(0, "127.0.0.1"))
                .actualPort();
        return id;
    }

    private static <T> T await(Future<T> future) {
        return future.toCompletionStage().toCompletableFuture().join();
    }

    private HttpResponse<String> call(String method, String path, String body, String... headers)
            throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/v1/" + path))
                .timeout(Duration.ofSeconds(60))
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        return CLIENT.send(
                (headers.length == 0 ? request : request.headers(headers)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private String get(String path) throws IOException, InterruptedException {
        HttpResponse<String> answer = call("GET", path, "");
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return answer.body();
    }

    private ExternalAlert lastAlert() {
        List<ExternalAlert> all = router.all(ExternalAlert.class);
        return all.get(all.size() - 1);
    }

    private JsonObject listed() throws IOException, InterruptedException {
        JsonArray all = new JsonObject(get("checkins")).getJsonArray("checkins");
        assertThat(all).hasSize(1);
        return all.getJsonObject(0);
    }

    @Test
    void firstCallAddsTheJobAndLaterOnesAreSilent() throws Exception {
        deploy(Map.of());
        assertThat(get("checkin/backup?every=1d&grace=1h&node=db1"))
                .isEqualTo("backup is new and expected every 1d. The next check-in is due by 2026-03-03 04:00 UTC\n");
        assertThat(get("checkin/backup?every=1d&grace=1h&node=db1")).isEmpty();
        assertThat(get("checkin/nightly?cron=0+3+*+*+*")).startsWith("nightly is new and expected at 0 3 * * * UTC. ");
        assertThat(get("checkin/other")).contains("Only failures raise an alert");
        assertThat(get("checkin/other")).isEmpty();
    }

    @Test
    void jobIsNotMissedBecauseTheClockJumpsAhead() throws Exception {
        deploy(Map.of());
        get("checkin/backup?every=10m&grace=1m&node=db1");
        now.set(now.get().plus(Duration.ofHours(5)));
        vertx.eventBus().publish(Address.CLOCK, Duration.ofHours(5).toMillis(), Address.LOCAL);
        Awaitility.await().until(() -> listed().getString("state").equals("ok"));
        now.set(now.get().plus(Duration.ofMinutes(12)));
        assertThat(listed().getString("state")).isEqualTo("missed");
    }

    @Test
    void failureIsAnAlertAtOnceAndTheNextSuccessEndsIt() throws Exception {
        deploy(Map.of());
        get("checkin/backup/start?every=1d&node=db1&severity=critical");
        assertThat(lastAlert().ended()).isTrue();
        now.set(now.get().plusSeconds(90));
        call("POST", "checkin/backup/2", "copying\u001b[31m\nno space left on device\n");

        ExternalAlert alert = lastAlert();
        assertThat(alert.ended()).isFalse();
        assertThat(alert.message()).isEqualTo("backup failed on db1 with exit code 2");
        assertThat(alert.severity()).isEqualTo(Severity.CRITICAL);
        assertThat(alert.subject()).isEqualTo("db1{checkin=backup}");
        assertThat(alert.context()).containsEntry("output", "copying\nno space left on device");
        assertThat(listed()).contains(Map.entry("state", "failed"), Map.entry("exit_code", 2));

        get("checkin/backup");
        assertThat(lastAlert().ended()).isTrue();
        assertThat(lastAlert().key()).isEqualTo(alert.key());
    }

    @Test
    void callsThatWereWrittenForHealthchecksAreTaken() throws Exception {
        deploy(Map.of());
        String run = "?rid=728b3763-ea80-4113-9fc0-f49b3adf226a";
        assertThat(call("HEAD", "checkin/backup/start" + run + "&create=1&every=1d", "")
                        .statusCode())
                .isEqualTo(200);
        now.set(now.get().plusSeconds(30));
        get("checkin/backup/start?rid=");
        call("POST", "checkin/backup/log" + run, "copying");
        assertThat(listed()).contains(Map.entry("state", "running"), Map.entry("output", "copying"));
        now.set(now.get().plusSeconds(60));
        call("POST", "checkin/backup" + run, "done");
        assertThat(listed()).contains(Map.entry("run_ms", 90_000), Map.entry("output", "copying\ndone"));

        assertThat(call("GET", "checkin/backup?rid=a+b", "").body())
                .contains("is not the id of a run; allowed: a UUID");
        assertThat(call("GET", "checkin/backup?create=0", "").statusCode()).isEqualTo(400);
    }

    @Test
    void logEndsNoAlertAndShowsWhereARunHangs() throws Exception {
        deploy(Map.of());
        assertThat(get("checkin/backup/log?every=1d")).startsWith("backup is new and expected every 1d");
        get("checkin/backup/start");
        now.set(now.get().plus(Duration.ofHours(25)));
        call("POST", "checkin/backup/log", "waiting for a lock");
        assertThat(lastAlert().ended()).isFalse();
        assertThat(lastAlert().context())
                .containsEntry("state", "missed")
                .containsEntry("output", "waiting for a lock");
    }

    /** Also if the member that has raised the alert is gone. */
    @Test
    void alertOfAJobThatMovesEndsAtItsFormerNode() throws Exception {
        deploy(Map.of());
        get("checkin/backup/fail?node=db1");
        String former = lastAlert().key();
        get("checkin/backup/fail?node=db2");
        assertThat(lastAlert().key()).isNotEqualTo(former);
        assertThat(lastAlert().ended()).isFalse();
        assertThat(router.all(ExternalAlert.class))
                .filteredOn(alert -> alert.key().equals(former))
                .last()
                .matches(ExternalAlert::ended);
    }

    @Test
    void alertOfAJobThatMovesIsClosedUnconfirmedUnlessItsRunHasSucceeded() throws Exception {
        deploy(Map.of());
        get("checkin/backup/fail?node=db1");
        get("checkin/backup/fail?node=db2");
        get("checkin/backup?node=db3");
        assertThat(router.all(ExternalAlert.class))
                .filteredOn(ExternalAlert::ended)
                .extracting(end -> end.node() + ": " + end.context().get(ExternalAlert.UNCONFIRMED))
                .containsOnly("db1: its job has moved to another node", "db2: null", "db3: null");
    }

    @Test
    void alertOfAJobThatIsConfiguredAnewEndsAtItsFormerNode() throws Exception {
        CheckInSettings daily = CheckInSettings.NONE.with("every", "1d");
        String id = deploy(Map.of("backup", daily.with("node", "db1")));
        get("checkin/backup/fail");
        String former = lastAlert().key();
        await(vertx.undeploy(id));
        router.batches().clear();

        deploy(Map.of("backup", daily.with("node", "db2")), OFTEN);
        awaitEnd(former);
        assertThat(lastAlert().node()).isEqualTo("db2");
        assertThat(lastAlert().ended()).isFalse();
    }

    private void awaitEnd(String alert) {
        org.awaitility.Awaitility.await()
                .until(() -> router.all(ExternalAlert.class).stream()
                        .anyMatch(one -> one.key().equals(alert) && one.ended()));
    }

    /** The cluster may have no owner yet after a restart, which is when a job gets another node. */
    @Test
    void endOfAnAlertAtItsFormerNodeIsSentUntilItIsTaken() throws Exception {
        CheckInSettings daily = CheckInSettings.NONE.with("every", "1d");
        String first = deploy(Map.of("backup", daily.with("node", "db1")));
        get("checkin/backup/fail");
        String former = lastAlert().key();
        await(vertx.undeploy(first));
        router.batches().clear();

        router.isBusy();
        String second = deploy(Map.of("backup", daily.with("node", "db2")), OFTEN);
        awaitEnd(former);
        await(vertx.undeploy(second));
        // in this order, as an evaluation may still be under way
        router.batches().clear();
        router.works();

        deploy(Map.of("backup", daily.with("node", "db2")), OFTEN);
        awaitEnd(former);
        org.awaitility.Awaitility.await()
                .until(() -> stored.containsKey("backup")
                        && CheckIn.decode(stored.get("backup")).place().node().equals("db2"));
    }

    @Test
    void jobThatIsRemovedBeforeTheEndAtItsFormerNodeIsTakenHasNoAlert() throws Exception {
        deploy(Map.of());
        get("checkin/backup/fail?node=db1");
        String former = lastAlert().key();
        router.isBusy();
        get("checkin/backup/fail?node=db2");
        String present = lastAlert().key();
        router.batches().clear();

        assertThat(call("DELETE", "checkins/backup", "").statusCode()).isEqualTo(200);
        awaitEnd(former);
        awaitEnd(present);
    }

    @Test
    void endOfTheAlertOfARemovedJobIsSentUntilItIsTaken() throws Exception {
        deploy(Map.of(), OFTEN);
        get("checkin/backup/fail");
        router.batches().clear();
        org.awaitility.Awaitility.await()
                .until(() -> !router.all(ExternalAlert.class).isEmpty());

        router.isBusy();
        now.set(now.get().plusSeconds(5));
        assertThat(call("DELETE", "checkins/backup", "").statusCode()).isEqualTo(200);
        org.awaitility.Awaitility.await()
                .until(() -> router.all(ExternalAlert.class).stream()
                                .filter(ExternalAlert::ended)
                                .count()
                        > 3);
        // an earlier one would not end an alert that another member has sent since
        assertThat(lastAlert().head().order()).isEqualTo(now.get());
    }

    @Test
    void missedJobIsFoundByTheResponsibleMember() throws Exception {
        deploy(Map.of(), OFTEN);
        get("checkin/backup?every=1d");
        now.set(now.get().plus(Duration.ofHours(26)));

        org.awaitility.Awaitility.await().until(() -> !lastAlert().ended());
        assertThat(lastAlert().message()).startsWith("backup has not checked in since 2026-03-02T03:00:00Z");
    }

    @Test
    void jobIsExpectedFromNowOnIfTheClockWasAheadWhenItReported() throws Exception {
        String id = deploy(Map.of());
        Instant right = now.get();
        now.set(right.plus(Duration.ofDays(365)));
        get("checkin/backup?every=1d");
        await(vertx.undeploy(id));

        now.set(right);
        deploy(Map.of(), OFTEN);
        org.awaitility.Awaitility.await()
                .until(() -> listed().getString("due_at").equals("2026-03-03T03:00:00Z"));
    }

    @Test
    void configurationTakesPrecedenceAndTheReplySaysSo() throws Exception {
        deploy(Map.of("backup", CheckInSettings.NONE.with("every", "1d").with("node", "db1")));
        assertThat(get("checkin/backup?every=2h&node=db1"))
                .isEqualTo("every=2h is ignored: the configuration has backup under collect.checkins\n");
        assertThat(listed()).contains(Map.entry("times", "every 1d"), Map.entry("configured", true));
        assertThat(call("DELETE", "checkins/backup", "").statusCode()).isEqualTo(409);
    }

    @Test
    void forgottenJobHasNoAlert() throws Exception {
        deploy(Map.of());
        get("checkin/backup/fail");
        assertThat(call("DELETE", "checkins/backup", "").statusCode()).isEqualTo(200);
        assertThat(lastAlert().ended()).isTrue();
        assertThat(stored).isEmpty();
        assertThat(call("DELETE", "checkins/backup", "").statusCode()).isEqualTo(404);
    }

    @Test
    void tokenIsValidForItsJobOnlyAndStoredAsAHash() throws Exception {
        deploy(Map.of());
        get("checkin/backup?every=1d");
        get("checkin/other?every=1d");
        String token = new JsonObject(call("POST", "checkins/backup/token", "").body()).getString("token");

        get("checkin/backup?token=" + token);
        assertThat(call("GET", "checkin/other?token=" + token, "").statusCode()).isEqualTo(401);
        assertThat(call("GET", "checkin/none?token=" + token, "").statusCode()).isEqualTo(401);
        assertThat(stored.toString()).doesNotContain(token);
        assertThat(get("checkins")).doesNotContain(token);
        assertThat(stored).doesNotContainKey("none");
    }

    private String newToken() throws IOException, InterruptedException {
        return new JsonObject(call("POST", "checkins/backup/token", "").body()).getString("token");
    }

    @Test
    void tokenIsValidUntilItIsReplacedOrItsJobForgotten() throws Exception {
        deploy(Map.of());
        get("checkin/backup");
        // before each change, this member has just read the jobs
        get("checkins");
        String first = newToken();
        get("checkin/backup?token=" + first);

        get("checkins");
        String second = newToken();
        assertThat(call("GET", "checkin/backup/fail?token=" + first, "").statusCode())
                .isEqualTo(401);
        assertThat(listed().getString("state")).isEqualTo("ok");
        get("checkin/backup?token=" + second);

        get("checkins");
        call("DELETE", "checkins/backup", "");
        assertThat(call("GET", "checkin/backup?token=" + second, "").statusCode())
                .isEqualTo(401);
        assertThat(stored).isEmpty();
    }

    @Test
    void mistakesAreNamedAndChangeNothing() throws Exception {
        deploy(Map.of());
        assertThat(call("GET", "checkin/backup?evry=1d", "").body())
                .contains("evry: is unknown; allowed: every, cron, zone");
        assertThat(call("GET", "checkin/backup?every=1x", "").body()).contains("every: ");
        assertThat(call("GET", "checkin/backup/done", "").body()).contains("allowed after the name");
        assertThat(call("GET", "checkin/backup%20db", "").body()).contains("is not a valid check-in name");
        assertThat(call("GET", "checkin/backup?every=1d&cron=@daily", "").body())
                .contains("set one of them");
        assertThat(call("GET", "checkin/backup", "", "Sec-Fetch-Site", "cross-site")
                        .statusCode())
                .isEqualTo(403);
        assertThat(stored).isEmpty();
    }

    @Test
    void longOutputKeepsItsEnd() throws Exception {
        deploy(Map.of());
        assertThat(call("POST", "checkin/backup/1", "x".repeat(3_000_000) + "the reason")
                        .statusCode())
                .isEqualTo(200);
        assertThat(listed().getString("output"))
                .hasSize(OutputText.MOST)
                .startsWith("…x")
                .endsWith("the reason");
    }

    @Test
    void outputWithoutTextCounts() throws Exception {
        deploy(Map.of());
        assertThat(call("POST", "checkin/backup", " ".repeat(20_000)).statusCode())
                .isEqualTo(200);
        assertThat(listed()).contains(Map.entry("state", "ok"), Map.entry("output", "…"));
    }

    @Test
    void configuredJobIsWatchedAlsoBeyondTheLimit() throws Exception {
        storeIsFull = true;
        deploy(Map.of("backup", CheckInSettings.NONE.with("every", "1d")), OFTEN);
        assertThat(call("GET", "checkin/other", "").statusCode()).isEqualTo(409);
        org.awaitility.Awaitility.await().until(() -> stored.containsKey("backup"));
        now.set(now.get().plus(Duration.ofHours(26)));
        assertThat(listed()).contains(Map.entry("name", "backup"), Map.entry("state", "missed"));
    }

    /** 29 February is a Sunday in 2032 and in 2060. */
    @Test
    void jobThatIsDueOnceInDecadesDisturbsNoOther() throws Exception {
        deploy(Map.of());
        assertThat(get("checkin/rare?cron=0+0+29+2+*/7")).contains("The next check-in is due by 2032-02-29 01:00 UTC");
        assertThat(listed()).contains(Map.entry("state", "ok"));
    }

    @Test
    void withoutTheStoreTheJobIsAskedToTryAgain() throws Exception {
        deploy(Map.of());
        storeIsAway = true;
        HttpResponse<String> answer = call("GET", "checkin/backup", "");
        assertThat(answer.statusCode()).isEqualTo(503);
        assertThat(answer.headers().firstValue("Retry-After")).hasValue("5");
        assertThat(router.all(ExternalAlert.class)).isEmpty();
    }

    @Test
    void faultIsLoggedOnceUntilACallSucceeds() throws Exception {
        deploy(Map.of());
        try (LogCapture log = LogCapture.open()) {
            for (boolean away : List.of(true, true, false, true)) {
                storeIsAway = away;
                call("GET", "checkin/backup", "");
            }
            assertThat(log.events())
                    .filteredOn(event -> event.getLoggerName().equals(CheckInVerticle.class.getName()))
                    .filteredOn(event -> event.getThrowableProxy() != null)
                    .extracting(event -> event.getThrowableProxy().getMessage())
                    .containsExactly("no database", "no database");
        }
    }
}
