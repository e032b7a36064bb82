package io.tocsin.notify.slack;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.bus.Address;
import io.tocsin.connect.ConnectFixtures;
import io.tocsin.fake.FakeSlack;
import io.tocsin.fake.Fault;
import io.tocsin.notify.Eventually;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.notify.template.WordingSettings;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.platform.secret.Secret;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class SlackSocketTest {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final List<JsonObject> problems = new CopyOnWriteArrayList<>();
    private final ManualClock clock = new ManualClock(SampleNotifications.T0);
    private FakeSlack slack;
    private SlackSocket socket;
    private Context context;

    @BeforeEach
    void setUp(Vertx vertx) {
        vertx.eventBus().<JsonObject>localConsumer(Address.PROBLEM, message -> problems.add(message.body()));
        context = vertx.getOrCreateContext();
        slack = FakeSlack.start(vertx);
        socket = socket(vertx, failures -> PAUSE);
    }

    private SlackSocket socket(Vertx vertx, IntFunction<Duration> pause) {
        SlackSettings settings = new SlackSettings(
                "slack",
                null,
                null,
                Secret.of("xoxb-fake"),
                "C0123",
                slack.api(),
                new SlackAnswerSettings(null, Secret.of("xapp-fake"), Map.of()),
                WordingSettings.BUILT_IN,
                false,
                false,
                Map.of());
        return new SlackSocket(vertx, settings, ConnectFixtures.connector(vertx), clock, payload -> {}, pause);
    }

    private void connections(int count) {
        passTimeUntil(() -> slack.connections().size() == count);
    }

    /** Timers run on the event loop of the socket, as those of a real clock do. */
    private void passTimeUntil(BooleanSupplier condition) {
        Eventually.await()
                .until(() -> Future.<Boolean>future(met -> context.runOnContext(any -> {
                            if (!condition.getAsBoolean()) {
                                clock.advanceIfAwaited(PAUSE);
                            }
                            met.complete(condition.getAsBoolean());
                        }))
                        .await());
    }

    @Test
    void brokenSocketIsReplaced() {
        context.runOnContext(any -> socket.keepOpen(true));
        connections(1);
        slack.connections().get(0).close();
        connections(2);
        assertThat(slack.violations()).isEmpty();
        assertThat(problems).isEmpty();
    }

    @Test
    void memberThatServesTheReceiverAgainConnectsAtOnce(Vertx vertx) throws Exception {
        CountDownLatch failed = new CountDownLatch(1);
        SlackSocket patient = socket(vertx, failures -> {
            failed.countDown();
            return Duration.ofHours(1);
        });
        slack.play(Fault.answer(200, "{\"ok\":false,\"error\":\"internal_error\"}"));
        context.runOnContext(any -> patient.keepOpen(true));
        assertThat(failed.await(60, TimeUnit.SECONDS)).isTrue();
        context.runOnContext(any -> {
            patient.keepOpen(false);
            patient.keepOpen(true);
        });
        Eventually.await().until(() -> slack.connections().size() == 1);
    }

    @Test
    void socketThatCannotBeOpenedIsAProblemUntilItCan() {
        Fault refused = Fault.answer(200, "{\"ok\":false,\"error\":\"invalid_auth\"}");
        slack.play(refused, refused, refused);
        context.runOnContext(any -> socket.keepOpen(true));
        connections(1);
        passTimeUntil(() -> problems.size() == 2);
        assertThat(problems.get(0).getString("problem"))
                .startsWith("receivers.slack: clicks on buttons in Slack have no effect: HTTP 200")
                .contains("invalid_auth");
        assertThat(problems.get(1)).isEqualTo(new JsonObject().put("subject", "buttons of slack"));
    }

    @Test
    void eleventhSocketIsOpenedAgainAfterPausesOnlyAndIsAProblem(Vertx vertx) {
        List<Integer> pauses = new CopyOnWriteArrayList<>();
        SlackSocket eleventh = socket(vertx, failures -> {
            pauses.add(failures);
            return PAUSE;
        });
        slack.occupySockets(10);
        context.runOnContext(any -> eleventh.keepOpen(true));
        for (int failures = 1; failures <= 3; failures++) {
            int expected = failures;
            Eventually.await().until(() -> pauses.contains(expected));
            assertThat(slack.connections()).hasSize(failures);
            slack.occupySockets(failures < 3 ? 10 : 0);
            context.runOnContext(any -> clock.advance(PAUSE));
        }
        passTimeUntil(() -> problems.size() == 2);
        assertThat(problems.get(0).getString("problem")).contains("Slack allows an app 10 connections");
    }
}
