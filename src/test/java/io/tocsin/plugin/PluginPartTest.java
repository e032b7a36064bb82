package io.tocsin.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.OwnThread;
import io.tocsin.Slow;
import io.tocsin.bus.Address;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.platform.secret.Secret;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A verticle from a jar, beside a bus that stands for Tocsin's. */
class PluginPartTest {
    private static final String HEALTHY = "no problem";

    @TempDir
    Path data;

    private final Vertx tocsin = Vertx.vertx();
    private final ManualClock clock = new ManualClock(Instant.parse("2026-01-05T00:00:00Z"));

    /** The time of the limits of a stop, which passes only in the tests of those. */
    private final ManualClock stops = new ManualClock(Instant.EPOCH);

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final Map<String, String> problems = new ConcurrentHashMap<>();
    private final Witness witness = new Witness();
    private PluginPart part;
    private Path jar;

    @BeforeEach
    void prepare() throws Exception {
        jar = new VerticleJar().writeTo(data.resolve("tickets.jar"));
        part = part(Duration.ofHours(1));
    }

    /** @param blocking how long a verticle may block its thread */
    private PluginPart part(Duration blocking) {
        var limits = new PluginPart.RealTime(
                blocking, limit -> stops.passed(limit).toCompletionStage().toCompletableFuture());
        return new PluginPart(
                tocsin,
                data,
                (subject, text) -> problems.put(subject, text == null ? HEALTHY : text),
                clock,
                registry,
                limits);
    }

    @AfterEach
    void stop() {
        witness.release().complete(null);
        part.close();
        witness.close();
        tocsin.close().await();
    }

    private PluginSettings entry(String does, Object... more) {
        JsonObject config = JsonObject.of("does", does, "witness", witness.name());
        for (int i = 0; i < more.length; i += 2) {
            config.put((String) more[i], more[i + 1]);
        }
        return new PluginSettings(
                "tickets", jar, VerticleJar.CLASS, Secret.of(config.encode()), Map.of("token", Secret.of("t0k")));
    }

    private void reload(PluginSettings... entries) {
        part.apply(List.of(entries));
        part.commit();
    }

    /** Deploys it by a reload, which does not wait for it. */
    private void deploy(PluginSettings entry) {
        part.start(List.of());
        part.open();
        reload(entry);
    }

    private void run(PluginSettings entry) {
        deploy(entry);
        awaitProblem(HEALTHY);
    }

    private String awaitProblem(String... parts) {
        clock.passing(Duration.ofSeconds(1))
                .untilAsserted(
                        () -> assertThat(problems.get("verticle tickets")).contains(parts));
        return problems.get("verticle tickets");
    }

    private void alert(String message) {
        tocsin.eventBus().publish(Address.ALERTS, JsonObject.of("message", message));
    }

    private void awaitSeen(String... all) {
        await().untilAsserted(() -> assertThat(witness.seen()).containsExactly(all));
    }

    private double dropped() {
        return registry.get("tocsin_publish_dropped_total").counter().count();
    }

    @Test
    void verticleAndThoseThatItDeploysGetAlertsInOrderOnAThreadOfTheirOwn() {
        run(entry("deploy"));
        List<String> storm = IntStream.range(0, 300).mapToObj(i -> "alert " + i).toList();
        storm.forEach(this::alert);

        await().untilAsserted(() -> assertThat(witness.seen()).hasSize(302).containsSequence(storm));
        assertThat(witness.thread().getName()).startsWith("verticle-tickets-");
    }

    @Test
    void requestsGetTheirRepliesAndFailuresInBothDirections() {
        tocsin.eventBus().<String>consumer(Address.COMMAND_ACK, request -> {
            if (request.body().equals("known")) {
                request.reply("acknowledged");
            } else {
                request.fail(404, "no such alert");
            }
        });
        run(entry("request", "at", Address.COMMAND_ACK, "body", "known"));
        assertThat(witness.seen()).contains("reply acknowledged");
        reload(entry("request", "at", Address.COMMAND_ACK, "body", "unknown"));
        await().until(() -> witness.seen().contains("failure no such alert"));
        reload(entry("request", "at", "nobody", "body", "any"));
        await().until(() -> witness.seen().contains("failure No handlers for address nobody"));

        reload(entry("serve", "at", "tickets.open"));
        await().until(
                        () -> tocsin.eventBus()
                                .request("tickets.open", "any")
                                .await()
                                .body(),
                        "served"::equals);
    }

    @Test
    void requestThatItFailsOrThrowsAtHasTheReasonWithoutItsSecrets() {
        run(entry("deny"));

        assertThatThrownBy(() -> tocsin.eventBus().request("refuses", "any").await())
                .hasMessage("bad token ***");
        assertThatThrownBy(() -> tocsin.eventBus()
                        .request("throws", JsonObject.of("message", "throw"))
                        .await())
                .hasMessage("java.lang.IllegalStateException: refused ***");
        awaitProblem("has thrown");
    }

    @Test
    void readingOfItsStartWaitsUntilTocsinTakesReadings() {
        part.start(List.of());
        reload(entry("request", "at", Address.TELEMETRY, "body", "reading"));
        awaitSeen("start");

        tocsin.eventBus().consumer(Address.TELEMETRY, request -> request.reply("accepted"));
        part.open();
        awaitSeen("start", "reply accepted");
    }

    @Test
    void consumerAtARequestAddressTakesNothingFromTocsin() {
        tocsin.eventBus().consumer(Address.COMMAND_ACK, request -> request.reply("Tocsin"));
        deploy(entry("serve", "at", Address.COMMAND_ACK));

        awaitProblem("listens at tocsin.command.ack, where only Tocsin may");
        assertThat(IntStream.range(0, 4)
                        .mapToObj(i -> tocsin.eventBus()
                                .request(Address.COMMAND_ACK, "any")
                                .await()
                                .body()))
                .containsOnly("Tocsin");
    }

    @Test
    void onlyAChangedEntryOrJarRedeploys() throws Exception {
        run(entry("listen"));
        reload(entry("listen"));
        // a reload that fails in another part is taken back before its commit
        part.apply(List.of());
        reload(entry("listen"));
        reload(entry("listen", "project", "OPS"));
        awaitSeen("start", "stop", "start");
        // only a verticle whose start has ended is stopped
        problems.clear();
        awaitProblem(HEALTHY);

        new VerticleJar().with("edition.txt", "2").writeTo(jar);
        reload(entry("listen", "project", "OPS"));
        awaitSeen("start", "stop", "start", "stop", "start 2");

        Thread last = witness.thread();
        reload();
        await().until(() -> !last.isAlive());
        await().untilAsserted(() -> assertThat(data.resolve("verticle-copies")).isEmptyDirectory());
    }

    @Test
    void formerVersionRunsOnWhileItsJarIsWrittenOverWithABrokenOne() throws Exception {
        new VerticleJar().with("edition.txt", "1").writeTo(jar);
        run(entry("listen"));
        Files.writeString(jar, "half a jar");
        reload(entry("listen"));

        awaitProblem("runs on in its former version, because " + jar + " is not a jar");
        alert("edition?");
        awaitSeen("start 1", "edition?", "runs 1");

        reload();
        awaitProblem(HEALTHY);
    }

    @Test
    void failedStartIsNamedWithoutItsPasswordAndTriedAgainByAReload() {
        deploy(entry("fail", "password", "hunter2"));

        assertThat(awaitProblem("has failed to start"))
                .contains("IllegalStateException: no log-in with *** at " + VerticleJar.CLASS + ".start(")
                .doesNotContain("hunter2");
        await().until(() -> !witness.thread().isAlive());
        reload(entry("fail", "password", "hunter2"));
        awaitSeen("start", "start");
    }

    @Test
    void lateStartIsAProblemUntilItFinishes() {
        deploy(entry("wait"));
        awaitProblem("has not finished starting within 5s");
        witness.release().complete(null);
        awaitProblem(HEALTHY);
    }

    @Test
    void verticleThatClosesItsVertxIsAProblem() {
        deploy(entry("close"));
        awaitProblem("has closed its Vert.x instance");
    }

    @Test
    void exceptionsAreOneProblemUntilAMessageIsHandledAgain() {
        run(entry("listen"));
        IntStream.range(0, 300).forEach(i -> alert("throw"));
        String problem = awaitProblem("has thrown java.lang.IllegalStateException: refused *** at ", ".note(");
        await().until(() -> witness.seen().size() == 301);

        clock.advance(Duration.ofMinutes(6));
        assertThat(problems).containsEntry("verticle tickets", problem);
        alert("fine");
        await().until(() -> witness.seen().contains("fine"));
        clock.advance(Duration.ofMinutes(6));
        awaitProblem(HEALTHY);
    }

    @Test
    void verticleDoesNotGetTheAlertAboutItself() {
        run(entry("listen"));
        for (String subject : List.of("m1/verticle tickets", "m1/verticle other")) {
            JsonObject alert = JsonObject.of("alert_type", "member_problem", "subject", subject, "message", subject);
            tocsin.eventBus().publish(Address.ALERTS, alert);
        }
        awaitSeen("start", "m1/verticle other");
    }

    @Test
    void whatWaitsForABlockedVerticleHasABoundAndTheRestIsCounted() {
        run(entry("listen"));
        alert("block");
        awaitSeen("start", "block");
        IntStream.range(0, BridgedEventBus.MAX_WAITING + 299).forEach(i -> alert("storm"));

        awaitProblem("has lost messages, because 10000 waited for it already");
        await().until(() -> dropped() == 300);
        witness.release().complete(null);
        await().until(() -> witness.seen().size() == 1 + BridgedEventBus.MAX_WAITING);
        clock.advance(Duration.ofMinutes(6));
        awaitProblem(HEALTHY);
    }

    @Test
    void arraysOfReadingsCountByTheirSize() {
        run(entry("listen"));
        alert("block");
        awaitSeen("start", "block");
        JsonArray readings = new JsonArray(Collections.nCopies(10_000, 1));
        IntStream.range(0, 12).forEach(i -> tocsin.eventBus().publish(Address.METRIC, readings));

        await().until(() -> dropped() == 2);
    }

    @Test
    void whatAPausedConsumerDiscardsIsCounted() {
        run(entry("pause"));
        IntStream.range(0, 1100).forEach(i -> alert("storm"));

        awaitProblem("has lost messages, because a paused consumer did not take them");
        await().until(() -> dropped() == 100);
    }

    @Test
    void whatAVerticleSendsHasABoundToo() {
        part.start(List.of());
        reload(entry("flood", "times", BridgedEventBus.MAX_WAITING + 7));

        awaitSeen("start", "sent");
        assertThat(dropped()).isEqualTo(7);
    }

    @Test
    @Slow
    void blockedVerticleIsNamedWithItsLineAndDoesNotHoldUpTheStop() {
        part = part(PluginPart.RealTime.USUAL.blocking());
        run(entry("listen"));
        alert("block");
        awaitProblem("has blocked its thread for more than 5s at " + VerticleJar.CLASS + ".note(");
        IntStream.range(0, BridgedEventBus.MAX_WAITING).forEach(i -> alert("storm"));
        await().until(() -> dropped() == 1);

        CompletableFuture<Void> closed = OwnThread.run(part::close);
        stops.passing(Duration.ofSeconds(1))
                .until(() -> closed.isDone() && !witness.thread().isAlive());
        assertThat(witness.seen()).contains("interrupted").doesNotContain("storm");
        assertThat(dropped()).isEqualTo(1 + BridgedEventBus.MAX_WAITING);
    }

    @Test
    void verticleThatNeverStopsIsReplacedAllTheSame() {
        run(entry("listen", "never_stops", true));
        Thread former = witness.thread();
        reload(entry("listen"));
        awaitSeen("start", "stop");

        stops.passing(Duration.ofSeconds(1)).until(() -> witness.seen().size() > 2);
        awaitSeen("start", "stop", "start");
        await().until(() -> !former.isAlive());
    }

    @Test
    void usualLimitEndsAWaitInRealTime() {
        assertThat(PluginPart.RealTime.USUAL.await(new CompletableFuture<>(), Duration.ofMillis(1)))
                .isFalse();
    }

    @Test
    void withoutVerticlesNothingRunsOrIsWritten() {
        part.start(List.of());
        part.open();
        reload();

        assertThat(clock.next()).isEmpty();
        assertThat(registry.getMeters()).isEmpty();
        assertThat(data.resolve("verticle-copies")).doesNotExist();
    }
}
