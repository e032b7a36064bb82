package io.tocsin.recover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.connect.ConnectFixtures;
import io.tocsin.platform.secret.Secret;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs small scripts and calls a server of its own. */
@ExtendWith(VertxExtension.class)
class RecoveryVerticleTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration PATIENT = Duration.ofSeconds(30);
    private static final JsonObject ALERT = new JsonObject()
            .put("id", "memory-1")
            .put("cluster", "main")
            .put("node", "n3; touch broken")
            .put("message", "$(touch broken)");

    @TempDir
    Path folder;

    private final Queue<JsonObject> reports = new ConcurrentLinkedQueue<>();
    private final Queue<JsonObject> audited = new ConcurrentLinkedQueue<>();
    private final AtomicReference<Instant> now = new AtomicReference<>(NOW);
    private Vertx vertx;

    @BeforeEach
    void listen(Vertx vertx) {
        this.vertx = vertx;

        vertx.eventBus().<JsonObject>localConsumer(Address.AUDIT, message -> audited.add(message.body()));
    }

    private JsonObject run(RecoverySettings.Target target, Duration timeout) {
        return run(target, timeout, "act", NOW);
    }

    private JsonObject run(RecoverySettings.Target target, Duration timeout, String action, Instant at) {
        var settings = new RecoverySettings("act", target, "acted", List.of(), timeout, false);
        String deployed = deploy(settings);
        order(action, at);
        await().atMost(Duration.ofMinutes(1)).until(() -> !reports.isEmpty());
        vertx.undeploy(deployed).await();
        return reports.remove();
    }

    private String deploy(RecoverySettings... settings) {
        return vertx.deployVerticle(new RecoveryVerticle(
                        List.of(settings),
                        ConnectFixtures.connector(vertx),
                        now::get,
                        new SimpleMeterRegistry(),
                        report -> {
                            reports.add(report.json());
                            return Future.succeededFuture();
                        }))
                .await();
    }

    private void order(String action, Instant at) {
        JsonObject order = new JsonObject()
                .put("action", action)
                .put("number", 2)
                .put("at", at.toString())
                .put("alert", ALERT);
        vertx.eventBus().publish(Address.RECOVER, order, Address.LOCAL);
    }

    private static RecoverySettings.Command sh(String script) {
        return new RecoverySettings.Command(List.of("sh", "-c", script));
    }

    @Test
    void telemetryReachesTheCommandAsDataOnly() {
        Path input = folder.resolve("input");
        JsonObject report = run(
                sh("cd " + folder + " && cat > " + input + " && echo \"$TOCSIN_NODE\" and \"$TOCSIN_MESSAGE\""),
                PATIENT);
        assertThat(report)
                .isEqualTo(new JsonObject()
                        .put("what", "recovered")
                        .put("cluster", "main")
                        .put("alert_id", "memory-1")
                        .put("number", 2)
                        .put("outcome", "done")
                        .put("detail", "exit code 0: n3; touch broken and $(touch broken)"));
        assertThat(vertx.fileSystem().readFileBlocking(input.toString()).toJsonObject())
                .isEqualTo(ALERT);
        assertThat(folder.resolve("broken")).doesNotExist();
        assertThat(audited)
                .extracting(one -> one.getString("outcome") + " " + one.getString("detail"))
                .containsExactly("ok attempt 2 begins", "ok exit code 0: n3; touch broken and $(touch broken)");
    }

    @Test
    void commandThatHangsIsKilledWithItsChildren() throws Exception {
        Path pids = folder.resolve("pids");
        boolean waited = false;
        // on a busy machine the shell may need more time until it waits
        for (int seconds = 2; !waited && seconds <= 32; seconds *= 2) {
            JsonObject report = run(
                    sh("echo waiting; sleep 300 & echo $! $$ > " + pids + ".new; mv " + pids + ".new " + pids
                            + "; wait"),
                    Duration.ofSeconds(seconds));
            assertThat(report.getString("outcome")).isEqualTo("failed");
            assertThat(report.getString("detail")).startsWith("sh did not end within " + seconds + "s and was killed");
            waited = report.getString("detail").endsWith(": waiting") && Files.exists(pids);
        }
        assertThat(waited).isTrue();
        for (String pid : Files.readString(pids).strip().split(" ")) {
            await().until(() -> ProcessHandle.of(Long.parseLong(pid)).isEmpty()
                    || !ProcessHandle.of(Long.parseLong(pid)).get().isAlive());
        }
    }

    @Test
    void commandThatRunsWhenTocsinStopsIsKilledForThatReason() {
        String deployed = deploy(new RecoverySettings(
                "act", sh("touch " + folder + "/begun; sleep 300"), "acted", List.of(), PATIENT, false));
        order("act", NOW);
        await().atMost(PATIENT).until(() -> folder.resolve("begun").toFile().exists());
        vertx.undeploy(deployed).await();
        await().until(() -> audited.size() == 2);
        assertThat(List.copyOf(audited).get(1).getString("detail")).isEqualTo("sh was killed, as Tocsin stopped");
    }

    @Test
    void firstAndLastLinesOfAFloodAreKept() {
        JsonObject report = run(sh("echo first; seq 1 200000; echo last; exit 3"), PATIENT);
        assertThat(report.getString("outcome")).isEqualTo("failed");
        assertThat(report.getString("detail"))
                .startsWith("exit code 3: first | 1 | 2 | … | ")
                .endsWith("| 199999 | 200000 | last")
                .hasSizeLessThan(2000);
    }

    @Test
    void programWithoutPermissionFails() throws Exception {
        Path plain = Files.writeString(folder.resolve("plain"), "#!/bin/sh\n");
        assertThat(run(new RecoverySettings.Command(List.of(plain.toString())), PATIENT)
                        .getString("detail"))
                .contains(plain + " cannot be started", "Permission denied");
    }

    @Test
    void actionThatIsNotConfiguredOrLateIsNotRun() {
        Path mark = folder.resolve("mark");
        assertThat(run(sh("touch " + mark), PATIENT, "other", NOW).getString("detail"))
                .isEqualTo("not run, as the configuration has no such action");
        assertThat(run(sh("touch " + mark), PATIENT, "act", NOW.minusSeconds(90))
                        .getString("detail"))
                .isEqualTo("not run, as it could begin only 1m30s after the decision");
        assertThat(mark).doesNotExist();
    }

    @Test
    void commandThatWaitedTooLongForOthersIsNotRun() {
        Path mark = folder.resolve("mark");
        Path end = folder.resolve("end");
        String hangs = "touch " + folder + "/begun-$$; until [ -e " + end + " ]; do sleep 0.1; done";
        deploy(
                new RecoverySettings("hang", sh(hangs), "hung", List.of(), Duration.ofMinutes(10), false),
                new RecoverySettings("act", sh("touch " + mark), "acted", List.of(), PATIENT, false));
        for (int i = 0; i < 16; i++) {
            order("hang", NOW);
        }
        await().until(() -> folder.toFile().list().length == 16);
        order("act", NOW);
        await().until(() -> audited.size() == 17);
        now.set(NOW.plusSeconds(90));
        vertx.fileSystem().createFileBlocking(end.toString());
        await().until(() -> reports.size() == 17);
        assertThat(reports)
                .extracting(one -> one.getString("detail"))
                .containsOnlyOnce("not run, as it could begin only 1m30s after the decision");
        assertThat(mark).doesNotExist();
    }

    private JsonObject post(Consumer<HttpServerRequest> handler, Duration timeout) {
        var server = vertx.createHttpServer()
                .requestHandler(handler::accept)
                .listen(0, "127.0.0.1")
                .await();
        String url = "http://127.0.0.1:" + server.actualPort() + "/hook-secret";
        return run(
                new RecoverySettings.Webhook(Secret.of(url), Map.of("Authorization", Secret.of("Bearer token-secret"))),
                timeout);
    }

    @Test
    void webhookGetsTheAlertAndItsAnswerHasNoSecrets() {
        Queue<JsonObject> bodies = new ConcurrentLinkedQueue<>();
        JsonObject report = post(
                request -> request.body().onSuccess(body -> {
                    bodies.add(body.toJsonObject());
                    request.response()
                            .setStatusCode(500)
                            .end("no " + request.path() + " with " + request.getHeader("Authorization"));
                }),
                PATIENT);
        assertThat(bodies).containsExactly(ALERT);
        assertThat(report.getString("outcome")).isEqualTo("failed");
        assertThat(report.getString("detail"))
                .startsWith("127.0.0.1 returned status 500: no ***")
                .doesNotContain("secret");
    }

    @Test
    void statusOfAWebhookCountsHoweverLongItsHeadersAre() {
        JsonObject report = post(
                request -> request.response()
                        .putHeader("Link", "x".repeat(100_000))
                        .end(),
                PATIENT);
        assertThat(report.getString("outcome")).isEqualTo("done");
    }

    @Test
    void webhookThatDoesNotAnswerMayHaveRun() {
        int seconds = 1;
        JsonObject report = post(request -> {}, Duration.ofSeconds(seconds));
        // the time limit includes the connection, which takes longer on a busy machine
        while (report.getString("detail").startsWith("no connection to") && seconds < 30) {
            seconds *= 2;
            report = post(request -> {}, Duration.ofSeconds(seconds));
        }
        assertThat(report.getString("outcome")).isEqualTo("unknown");
        assertThat(report.getString("detail"))
                .isEqualTo("no response from 127.0.0.1 within " + seconds + "s, so it is unknown whether it ran");
    }
}
