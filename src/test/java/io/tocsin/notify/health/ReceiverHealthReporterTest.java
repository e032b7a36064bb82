package io.tocsin.notify.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.model.CheckResult;
import io.tocsin.model.HealthCheck;
import io.tocsin.notify.ReceiverHealth;
import io.tocsin.platform.call.LocalCodec;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.sources.TelemetryBatch;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class ReceiverHealthReporterTest {
    private static final ReceiverHealth DOWN = new ReceiverHealth("pagerduty", false, "HTTP 500", "a-1");
    private static final ReceiverHealth UP = new ReceiverHealth("pagerduty", true, null, null);

    private final ManualClock clock = new ManualClock(Instant.parse("2026-01-02T03:04:05Z"));
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final List<HealthCheck> received = new CopyOnWriteArrayList<>();
    private Vertx vertx;
    private ReceiverHealthReporter reporter;

    @BeforeEach
    void setUp(Vertx vertx) {
        this.vertx = vertx;
        vertx.eventBus().registerDefaultCodec(TelemetryBatch.class, new LocalCodec<>(TelemetryBatch.class));
        reporter = new ReceiverHealthReporter(vertx, "main", "here", clock, registry, any -> true);
    }

    private void listen() {
        vertx.eventBus().<TelemetryBatch>localConsumer(Address.INTAKE, message -> {
            received.add((HealthCheck) message.body().messages().get(0));
            message.reply(null);
        });
    }

    private void awaitReceived(int count) {
        await().until(() -> received.size() == count);
    }

    @Test
    void undeliveredReportIsCountedAndRepeated() {
        reporter.report(DOWN);
        await().until(() -> registry.find("tocsin_receiver_health_dropped_total")
                        .tag("reason", "no_handlers")
                        .counter()
                != null);
        listen();
        reporter.repeat();
        awaitReceived(1);
        HealthCheck check = received.get(0);
        assertThat(check.checkName()).isEqualTo("receiver:pagerduty");
        assertThat(check.node()).isEqualTo("here");
        assertThat(check.result()).isEqualTo(CheckResult.FAIL);
        assertThat(check.error()).isEqualTo("HTTP 500");
        assertThat(check.details()).containsEntry("alert_id", "a-1");
    }

    @Test
    void latestReportOfEachReceiverIsRepeated() {
        listen();
        reporter.report(DOWN);
        reporter.report(new ReceiverHealth("slack", true, null, null));
        reporter.report(UP);
        awaitReceived(3);
        received.clear();
        reporter.repeat();
        reporter.repeat();
        awaitReceived(4);
        assertThat(received).allMatch(check -> check.result() == CheckResult.PASS);
        assertThat(received).extracting(HealthCheck::checkName).containsOnly("receiver:pagerduty", "receiver:slack");
    }

    @Test
    void nextSenderRepeatsTheLatestReportUntilItHasItsOwn() {
        AtomicBoolean sending = new AtomicBoolean();
        ReceiverHealthReporter next =
                ReceiverHealthReporter.start(vertx, "main", "here", clock, registry, any -> sending.get());
        listen();
        reporter.report(DOWN);
        awaitReceived(1);
        await().untilAsserted(() -> {
            // the member that sent to the receiver has died, and this one has taken over
            sending.set(true);
            next.repeat();
            sending.set(false);
            assertThat(received).hasSizeGreaterThan(1);
        });
        assertThat(received).allMatch(check -> check.result() == CheckResult.FAIL);
        assertThat(received.get(received.size() - 1).error()).isEqualTo("HTTP 500");

        sending.set(true);
        next.report(UP);
        // an earlier report may still arrive
        await().until(() -> received.get(received.size() - 1).result() == CheckResult.PASS);
        assertThat(received)
                .extracting(HealthCheck::node)
                .as("one series for all senders")
                .containsOnly("here");
    }

    @Test
    void checkIsRepeatedAfterTwentySecondsOfItsClock() {
        ReceiverHealthReporter started =
                ReceiverHealthReporter.start(vertx, "main", "here", clock, registry, any -> true);
        listen();
        started.report(DOWN);
        awaitReceived(1);
        await().until(() -> clock.next().isPresent());
        assertThat(clock.next()).contains(clock.instant().plusSeconds(20));

        clock.advance(Duration.ofSeconds(20));
        awaitReceived(2);
        assertThat(received).allMatch(check -> check.result() == CheckResult.FAIL);
    }

    @Test
    void invalidReportsAreCountedAndIgnored() {
        AtomicBoolean sending = new AtomicBoolean();
        ReceiverHealthReporter next =
                ReceiverHealthReporter.start(vertx, "main", "here", clock, registry, any -> sending.get());
        listen();
        List<Object> garbage = List.of(
                17,
                "text",
                new JsonObject(),
                new JsonObject().put("receiver", 3).put("up", true),
                new JsonObject().put("receiver", "r\u001b[31m").put("up", false),
                new JsonObject().put("receiver", "x".repeat(5000)).put("up", false));
        garbage.forEach(body -> vertx.eventBus().publish(Address.MEMBER_RECEIVERS, body));
        await().until(() -> registry.find("tocsin_receiver_health_dropped_total")
                        .tag("reason", "no word of a receiver")
                        .counter()
                != null);
        await().untilAsserted(() -> assertThat(registry.get("tocsin_receiver_health_dropped_total")
                        .tag("reason", "no word of a receiver")
                        .counter()
                        .count())
                .isEqualTo(garbage.size()));
        sending.set(true);
        next.repeat();
        assertThat(received).isEmpty();
    }

    @Test
    void receiverWithoutReportIsNotRepeated() {
        listen();
        reporter.repeat();
        reporter.report(UP);
        awaitReceived(1);
        assertThat(received).hasSize(1);
    }
}
