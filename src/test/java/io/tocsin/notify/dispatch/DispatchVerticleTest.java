package io.tocsin.notify.dispatch;

import static io.tocsin.notify.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.bus.AlertJson;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.LogCapture;
import io.tocsin.notify.PartialFailure;
import io.tocsin.notify.Receiver;
import io.tocsin.notify.ReceiverHealth;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.platform.call.TestPorts;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class DispatchVerticleTest {
    private static final DeliveryResult SENT = new DeliveryResult.Delivered("ok");

    private final MemoryOutbox outbox = new MemoryOutbox();
    private final ManualClock clock = new ManualClock(SampleNotifications.T0);
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final List<ReceiverHealth> health = new CopyOnWriteArrayList<>();
    private final List<Notification> delivered = new CopyOnWriteArrayList<>();
    private final AtomicBoolean ownsReceiver = new AtomicBoolean(true);
    private Vertx vertx;
    private String id;

    private record Named(String name, Rate rate) implements ReceiverSettings {
        @Override
        public String type() {
            return "test";
        }
    }

    private record WithIncidents(String name) implements ReceiverSettings {
        @Override
        public String type() {
            return "test";
        }

        @Override
        public Rate rate() {
            return new Rate(1000, Duration.ofSeconds(1));
        }

        @Override
        public boolean keepsIncidents() {
            return true;
        }
    }

    /** A receiver that answers as the test says. */
    private final class Scripted implements Receiver {
        private final int concurrency;
        private final Function<Notification, Future<DeliveryResult>> answer;

        Scripted(int concurrency, Function<Notification, Future<DeliveryResult>> answer) {
            this.concurrency = concurrency;
            this.answer = answer;
        }

        @Override
        public Future<DeliveryResult> deliver(Notification notification) {
            delivered.add(notification);
            return answer.apply(notification);
        }

        @Override
        public int concurrency() {
            return concurrency;
        }
    }

    @BeforeEach
    void setUp(Vertx vertx) {
        this.vertx = vertx;
    }

    private String deploy(String name, int concurrency, Function<Notification, Future<DeliveryResult>> answer) {
        var settings = new Named(name, new ReceiverSettings.Rate(1000, Duration.ofSeconds(1)));
        return deploy(settings, new Scripted(concurrency, answer));
    }

    private final TestPorts ports = TestPorts.create();

    private String deploy(ReceiverSettings settings, Receiver receiver) {
        return deploy(DispatchFixtures.dispatchVerticle(settings, receiver, outbox, clock, meters, health::add)
                .figuresFrom(ports.queries));
    }

    private String deploy(DispatchVerticle verticle) {
        return vertx.deployVerticle(verticle)
                .toCompletionStage()
                .toCompletableFuture()
                .join();
    }

    private static Function<Notification, Future<DeliveryResult>> always(DeliveryResult outcome) {
        return notification -> Future.succeededFuture(outcome);
    }

    private void addAndWake(Notification... notifications) {
        outbox.add(notifications);
        vertx.eventBus().publish(Address.OUTBOX + notifications[0].receiver(), "");
    }

    private void awaitState(int row, NotificationState state) {
        await().until(() -> outbox.get(row).state() == state);
    }

    private void awaitDelivered(int count) {
        await().until(() -> delivered.size() == count);
    }

    @Test
    void partialFailureIsRetriedTwiceAndThenOnlyWhileCritical() {
        for (Severity severity : List.of(Severity.CRITICAL, Severity.WARNING)) {
            outbox.add(SampleNotifications.notification(
                    "apprise",
                    SampleNotifications.alert(severity.wire(), severity, AlertState.FIRING, 1),
                    ChangeKind.FIRED));
        }
        deploy("apprise", 1, always(PartialFailure.of("HTTP 424")));
        int attempts = 0;
        for (int pause : new int[] {5, 30, 900, 900}) {
            int made = ++attempts;
            await().until(() -> outbox.get(0).attempts().size() == made
                    && outbox.get(1).attempts().size() == Math.min(made, 3));
            assertThat(outbox.get(0).nextAttemptAt()).isEqualTo(clock.instant().plusSeconds(pause));
            clock.advance(Duration.ofSeconds(pause));
            vertx.eventBus().publish(Address.OUTBOX + "apprise", "");
        }
        assertThat(outbox.get(1).state()).isEqualTo(NotificationState.SENT);
        assertThat(outbox.get(1).stateDetail())
                .contains("may have reached nobody", "HTTP 424")
                .isEqualTo(outbox.get(1).attempts().get(2).detail());
        assertThat(health).containsOnly(new ReceiverHealth("apprise", false, "HTTP 424", null));
    }

    @Test
    void notificationsFromBeforeTheStartAreSent() {
        outbox.add(SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED));
        deploy("r", 1, always(SENT));
        awaitState(0, NotificationState.SENT);
        assertThat(outbox.get(0).attempts()).singleElement().satisfies(attempt -> {
            assertThat(attempt.outcome()).isEqualTo("sent");
            assertThat(attempt.detail()).isEqualTo("ok");
        });
    }

    @Test
    void resolveWaitsForATriggerThatIsBeingSentUnderTheFormerName() {
        Promise<DeliveryResult> slow = Promise.promise();
        DispatchVerticle former = DispatchFixtures.dispatchVerticle(
                new WithIncidents("former"), new Scripted(1, any -> slow.future()), outbox, clock, meters, health::add);
        deploy(former);
        deploy(DispatchFixtures.dispatchVerticle(
                        new WithIncidents("r"), new Scripted(1, always(SENT)), outbox, clock, meters, health::add)
                .succeeding(() -> List.of(former)));
        addAndWake(SampleNotifications.notification("former", "n1", 1, ChangeKind.FIRED));
        awaitDelivered(1);

        addAndWake(
                SampleNotifications.notification("r", "n1", 4, ChangeKind.RESOLVED),
                SampleNotifications.notification("r", "n2", 4, ChangeKind.RESOLVED));
        await().until(() -> outbox.get(1).nextAttemptAt().isAfter(clock.instant()));
        addAndWake(SampleNotifications.notification("r", "n3", 1, ChangeKind.FIRED));
        awaitState(2, NotificationState.SENT);
        awaitState(3, NotificationState.SENT);
        assertThat(outbox.get(1).attempts()).isEmpty();

        slow.complete(SENT);
        await().until(() -> {
            clock.advance(Duration.ofSeconds(1));
            return outbox.get(1).state() == NotificationState.SENT;
        });
    }

    @Test
    void attemptUnderWayEndsAtTheFormerReceiverAndIsNotRepeatedByItsReplacement() {
        var settings = new Named("r", new ReceiverSettings.Rate(1000, Duration.ofSeconds(1)));
        Promise<DeliveryResult> slow = Promise.promise();
        DispatchVerticle verticle = DispatchFixtures.dispatchVerticle(
                settings, new Scripted(1, any -> slow.future()), outbox, clock, meters, health::add);
        deploy(verticle);
        addAndWake(SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED));
        awaitDelivered(1);

        verticle.replace(settings, new Scripted(2, always(SENT)), null).await();
        addAndWake(SampleNotifications.notification("r", "n2", 1, ChangeKind.FIRED));
        awaitState(1, NotificationState.SENT);
        slow.complete(SENT);
        awaitState(0, NotificationState.SENT);
        assertThat(delivered).hasSize(2);
        assertThat(outbox.released()).isZero();
    }

    @Test
    void dispatcherOnDemandHasLeaseAndMetersOnlyWhileItIsNeeded() {
        var settings = new Named("ann/sms", new ReceiverSettings.Rate(1000, Duration.ofSeconds(1)));
        DispatchVerticle verticle = DispatchFixtures.dispatchVerticle(
                        settings, new Scripted(1, always(SENT)), outbox, clock, meters, health::add)
                .onDemand();
        deploy(verticle);
        assertThat(outbox.leases()).isEmpty();
        assertThat(meters.getMeters()).isEmpty();
        assertThat(clock.next()).as("a timer").isEmpty();

        addAndWake(SampleNotifications.notification("ann/sms", "n1", 1, ChangeKind.FIRED));
        awaitState(0, NotificationState.SENT);
        await().until(() -> {
            clock.advanceIfAwaited(Duration.ofMinutes(10));
            return outbox.released() == 1;
        });

        outbox.add(SampleNotifications.notification("ann/sms", "n2", 1, ChangeKind.FIRED));
        verticle.wake();
        awaitState(1, NotificationState.SENT);
    }

    @Test
    void newNotificationIsSentOnceAfterAWakeUp() {
        deploy("r", 1, always(SENT));
        addAndWake(SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED));
        awaitState(0, NotificationState.SENT);
        addAndWake(SampleNotifications.notification("r", "n2", 1, ChangeKind.FIRED));
        awaitState(1, NotificationState.SENT);
        assertThat(delivered).hasSize(2);
    }

    @Test
    void changesOfOneAlertAreSentInOrderOneAtATime() {
        Promise<DeliveryResult> first = Promise.promise();
        outbox.add(
                SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED),
                SampleNotifications.notification("r", "n1", 2, ChangeKind.ACKNOWLEDGED),
                SampleNotifications.notification("r", "n2", 1, ChangeKind.FIRED));
        deploy(
                "r",
                4,
                n -> n.revision() == 1 && "n1".equals(n.alert().node())
                        ? first.future()
                        : always(SENT).apply(n));
        awaitState(2, NotificationState.SENT);
        assertThat(delivered).extracting(n -> n.alert().node() + n.revision()).containsExactly("n11", "n21");
        first.complete(SENT);
        awaitState(1, NotificationState.SENT);
        assertThat(delivered).extracting(n -> n.alert().node() + n.revision()).containsExactly("n11", "n21", "n12");
    }

    @Test
    void notificationThatWasSentDuringAQueryIsNotSentAgain() {
        Promise<DeliveryResult> delivery = Promise.promise();
        deploy("r", 2, notification -> delivery.future());
        addAndWake(SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED));
        awaitDelivered(1);
        CompletableFuture<Void> answer = new CompletableFuture<>();
        int before = outbox.queries();
        outbox.delayNextResult(answer);
        vertx.eventBus().publish(Address.OUTBOX + "r", "");
        await().until(() -> outbox.queries() > before);
        delivery.complete(SENT);
        awaitState(0, NotificationState.SENT);
        answer.complete(null);
        addAndWake(SampleNotifications.notification("r", "n2", 1, ChangeKind.FIRED));
        awaitDelivered(2);
        assertThat(delivered).extracting(n -> n.alert().node()).containsExactly("n1", "n2");
    }

    @Test
    void concurrencyOfTheReceiverIsNotExceeded() {
        List<Promise<DeliveryResult>> open = new CopyOnWriteArrayList<>();
        for (int i = 0; i < 10; i++) {
            outbox.add(SampleNotifications.notification("r", "n" + i, 1, ChangeKind.FIRED));
        }
        deploy("r", 4, n -> {
            Promise<DeliveryResult> promise = Promise.promise();
            open.add(promise);
            return promise.future();
        });
        awaitDelivered(4);
        open.get(2).complete(SENT);
        awaitDelivered(5);
        open.forEach(promise -> promise.tryComplete(SENT));
        await().until(() -> {
            open.forEach(promise -> promise.tryComplete(SENT));
            return outbox.backlog("r") == 0;
        });
        assertThat(delivered).hasSize(10);
    }

    @Test
    void hangingAttemptDelaysNoOther() {
        outbox.add(
                SampleNotifications.notification("down", "n1", 1, ChangeKind.FIRED),
                SampleNotifications.notification("up", "n1", 1, ChangeKind.FIRED),
                SampleNotifications.notification("up", "n2", 1, ChangeKind.FIRED));
        deploy("down", 1, n -> Promise.<DeliveryResult>promise().future());
        deploy("up", 1, always(SENT));
        awaitState(1, NotificationState.SENT);
        awaitState(2, NotificationState.SENT);
        assertThat(outbox.get(0).state()).isEqualTo(NotificationState.PENDING);
    }

    @Test
    void failedAttemptIsRepeatedAfterOneToTwoSeconds() {
        outbox.add(SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED));
        deploy("r", 1, n -> Future.succeededFuture(delivered.size() == 1 ? DeliveryResult.Retry.of("HTTP 500") : SENT));
        await().until(() -> outbox.get(0).attempts().size() == 1);
        assertThat(outbox.get(0).nextAttemptAt())
                .isBetween(SampleNotifications.T0.plusSeconds(1), SampleNotifications.T0.plusSeconds(2));
        advanceUntil(() -> outbox.get(0).state() == NotificationState.SENT);
        assertThat(outbox.get(0).attempts())
                .extracting(Notification.Attempt::outcome)
                .containsExactly("retry", "sent");
    }

    @Test
    void notificationThatBecomesDueDuringAQueryIsSentAtOnce() {
        Notification one = SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED);
        outbox.add(one.planned(one.state(), null, one.detail(), clock.instant().plusSeconds(30)));
        CompletableFuture<Void> answer = new CompletableFuture<>();
        outbox.delayNextResult(answer);
        deploy("r", 1, always(SENT));
        await().until(() -> outbox.queries() == 1);
        clock.advance(Duration.ofSeconds(30));
        answer.complete(null);
        awaitState(0, NotificationState.SENT);
        assertThat(delivered).hasSize(1);
    }

    @Test
    void repeatedMessageHasThePresentFigures() {
        JsonObject figures = new JsonObject().put("severity", "critical").put("message", "memory at 99 %");
        TestPorts.answerQueries(vertx, ports, query -> {
            String alert = query.getJsonObject("known").getJsonArray("default").getString(0);
            return JsonArray.of(figures.copy().put("id", alert));
        });
        outbox.add(SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED));
        deploy("r", 1, n -> Future.succeededFuture(delivered.size() < 6 ? DeliveryResult.Retry.of("HTTP 500") : SENT));
        advanceUntil(() -> outbox.get(0).state() == NotificationState.SENT);
        assertThat(delivered)
                .extracting(n -> n.alert().message())
                .startsWith("memory at 96 %")
                .endsWith("memory at 99 %");
    }

    @Test
    void notificationThatWaitsWhenASilenceBeginsIsNotSent() {
        Suppression silence = new Suppression(
                Suppression.Kind.SILENCE,
                "6f1c",
                "ann",
                "",
                SampleNotifications.T0,
                clock.instant().plusSeconds(3600));
        TestPorts.answerQueries(vertx, ports, query -> {
            JsonArray known = query.getJsonObject("known").getJsonArray("default");
            JsonArray figures = new JsonArray();
            known.forEach(id -> figures.add(new JsonObject()
                    .put("id", id)
                    .put("severity", "critical")
                    .put("suppression", AlertJson.suppression(silence))));
            return figures;
        });
        Instant later = SampleNotifications.T0.plusSeconds(30);
        outbox.add(
                SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED)
                        .planned(NotificationState.PENDING, null, "memory at 96 %", later),
                SampleNotifications.notification("r", "n2", 2, ChangeKind.RESOLVED)
                        .planned(NotificationState.PENDING, null, "back to normal", later));
        deploy("r", 1, always(SENT));
        advanceUntil(() -> outbox.get(0).state() != NotificationState.PENDING
                && outbox.get(1).state() != NotificationState.PENDING);
        assertThat(outbox.get(0).state()).isEqualTo(NotificationState.SKIPPED);
        assertThat(outbox.get(0).stateDetail()).startsWith("suppressed: silenced by ann until ");
        assertThat(delivered).extracting(Notification::change).containsExactly(ChangeKind.RESOLVED);
    }

    @Test
    void attemptIsRepeatedAfterAnUnexpectedErrorThatIsNotQuoted() {
        outbox.add(SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED));
        deploy("r", 1, n -> {
            throw new IllegalStateException("SECRETMARK");
        });
        await().until(() -> outbox.get(0).attempts().size() == 1);
        assertThat(outbox.get(0).attempts().get(0).detail()).isEqualTo("unexpected IllegalStateException");
    }

    @Test
    void attemptThatWaitedInVainForAPartOfTocsinSaysSo() {
        outbox.add(SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED));
        deploy("r", 1, n -> Future.failedFuture(new ReplyException(ReplyFailure.TIMEOUT, "SECRETMARK")));
        await().until(() -> outbox.get(0).attempts().size() == 1);
        assertThat(outbox.get(0).state()).isEqualTo(NotificationState.PENDING);
        assertThat(outbox.get(0).attempts().get(0).detail())
                .isEqualTo("a part of Tocsin has not responded in time; this member may be overloaded");
    }

    @Test
    void nothingIsSentWithinTheRetryAfterOfTheReceiver() {
        Instant until = SampleNotifications.T0.plusSeconds(90);
        outbox.add(SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED));
        deploy(
                "r",
                1,
                n -> Future.succeededFuture(
                        delivered.size() == 1
                                ? new DeliveryResult.Retry("HTTP 429", Optional.of(Duration.ofSeconds(90)))
                                : SENT));
        await().until(() -> outbox.get(0).attempts().size() == 1);
        addAndWake(SampleNotifications.notification("r", "n2", 1, ChangeKind.FIRED));
        await().until(() -> clock.next().isPresent());
        clock.advance(Duration.ofSeconds(89));
        await().until(() -> clock.next().equals(Optional.of(until)));
        assertThat(delivered).hasSize(1);
        clock.advance(Duration.ofSeconds(1));
        awaitDelivered(3);
    }

    @Test
    void notificationIsGivenUpAfterADayLoggedAndReportedOnce() {
        Notification old = SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED);
        Instant yesterday = SampleNotifications.T0.minus(Duration.ofHours(24));
        outbox.add(new Notification(
                old.alert(),
                "r",
                old.change(),
                old.detail(),
                true,
                yesterday,
                NotificationState.PENDING,
                null,
                SampleNotifications.T0,
                List.of(new Notification.Attempt(yesterday, 5, "retry", "HTTP 500"))));
        try (LogCapture log = LogCapture.of(vertx)) {
            deploy("r", 1, always(DeliveryResult.Retry.of("HTTP 502")));
            awaitState(0, NotificationState.FAILED);
            assertThat(outbox.get(0).stateDetail()).isEqualTo("given up after 1d: HTTP 502");
            await().untilAsserted(() -> assertThat(health)
                    .containsExactly(new ReceiverHealth("r", false, "given up after 1d: HTTP 502", old.alertId())));
            await().untilAsserted(() -> assertThat(log.lines())
                    .filteredOn(line -> line.contains("❌ receiver r"))
                    .singleElement()
                    .asString()
                    .contains("receiver r", old.alertId(), "HTTP 502"));
        }
    }

    @Test
    void permanentErrorIsNotRepeatedAndTheNextSuccessReportsTheReceiverAsUp() {
        outbox.add(SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED));
        deploy(
                "r",
                1,
                n -> Future.succeededFuture(delivered.size() == 1 ? new DeliveryResult.GiveUp("HTTP 403") : SENT));
        awaitState(0, NotificationState.FAILED);
        addAndWake(SampleNotifications.notification("r", "n2", 1, ChangeKind.FIRED));
        awaitState(1, NotificationState.SENT);
        await().untilAsserted(
                        () -> assertThat(health).extracting(ReceiverHealth::up).containsExactly(false, true));
        assertThat(health.get(0).receiver()).isEqualTo("r");
    }

    @Test
    void firstSuccessReportsTheReceiverAsUpOnce() {
        try (LogCapture log = LogCapture.of(vertx)) {
            outbox.add(
                    SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED),
                    SampleNotifications.notification("r", "n2", 1, ChangeKind.FIRED));
            deploy("r", 1, always(SENT));
            awaitState(0, NotificationState.SENT);
            awaitState(1, NotificationState.SENT);
            await().untilAsserted(() -> assertThat(health).containsExactly(new ReceiverHealth("r", true, null, null)));
            assertThat(log.lines()).noneMatch(line -> line.contains("works again"));
        }
    }

    @Test
    void notificationThatTheReceiverSkipsHasNoAttempt() {
        outbox.add(SampleNotifications.notification("r", "n1", 1, ChangeKind.ESCALATED));
        deploy("r", 1, always(new DeliveryResult.Skip("already open")));
        awaitState(0, NotificationState.SKIPPED);
        assertThat(outbox.get(0).stateDetail()).isEqualTo("already open");
        assertThat(outbox.get(0).attempts()).isEmpty();
    }

    @Test
    void fiveFailuresInARowOpenTheCircuitBreaker() {
        for (int i = 0; i < 8; i++) {
            outbox.add(SampleNotifications.notification("r", "n" + i, 1, ChangeKind.FIRED));
        }
        Promise<DeliveryResult> probe = Promise.promise();
        deploy(
                "r",
                1,
                n -> delivered.size() == 6
                        ? probe.future()
                        : Future.succeededFuture(delivered.size() < 6 ? DeliveryResult.Retry.of("refused") : SENT));
        awaitDelivered(5);
        await().until(() -> health.size() == 1);
        assertThat(health.get(0).up()).isFalse();
        clock.advance(Duration.ofSeconds(29));
        assertThat(delivered).hasSize(5);
        await().until(() -> clock.next().isPresent());
        clock.advance(Duration.ofSeconds(1));
        awaitDelivered(6);
        probe.complete(SENT);
        advanceUntil(() -> outbox.backlog("r") == 0);
        await().untilAsserted(
                        () -> assertThat(health).extracting(ReceiverHealth::up).containsExactly(false, true));
    }

    @Test
    void contactMethodThatIsMarkedAsFailingIsTriedAtOnceDespiteItsCircuitBreaker() {
        for (int i = 0; i < 5; i++) {
            outbox.add(SampleNotifications.notification("r", "n" + i, 1, ChangeKind.FIRED));
        }
        var settings = new Named("r", new ReceiverSettings.Rate(1000, Duration.ofSeconds(1)));
        Receiver down = new Scripted(1, always(DeliveryResult.Retry.of("HTTP 502")));
        deploy(DispatchFixtures.dispatchVerticle(settings, down, outbox, clock, meters, health::add)
                .contactMethodWhen(() -> true, () -> true));
        await().until(() -> health.size() == 1);

        addAndWake(SampleNotifications.notification("r", "new", 1, ChangeKind.FIRED));
        awaitDelivered(6);
        await().untilAsserted(() -> assertThat(health)
                .extracting(ReceiverHealth::fault)
                .containsExactly(ReceiverHealth.Fault.OUTAGE, ReceiverHealth.Fault.OUTAGE));
    }

    @Test
    void rateLimitApplies() {
        var slow = new Named("r", new ReceiverSettings.Rate(1, Duration.ofSeconds(1)));
        for (int i = 0; i < 3; i++) {
            outbox.add(SampleNotifications.notification("r", "n" + i, 1, ChangeKind.FIRED));
        }
        deploy(slow, new Scripted(1, always(SENT)));
        for (int sent = 1; sent <= 3; sent++) {
            int expected = sent;
            await().until(() -> outbox.backlog("r") == 3 - expected);
            if (sent < 3) {
                Instant next = SampleNotifications.T0.plusSeconds(sent);
                await().until(() -> clock.next().equals(Optional.of(next)));
                assertThat(delivered).hasSize(sent);
                clock.advance(Duration.ofSeconds(1));
            }
        }
    }

    @Test
    void unavailableStoreNeitherLosesNorRepeatsANotification() {
        outbox.add(SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED));
        deploy("r", 1, n -> {
            outbox.failNextCalls(3);
            return Future.succeededFuture(SENT);
        });
        awaitDelivered(1);
        advanceUntil(() -> outbox.get(0).state() == NotificationState.SENT);
        assertThat(delivered).hasSize(1);
    }

    @Test
    void stopWaitsForAttemptsInProgress() throws Exception {
        Promise<DeliveryResult> open = Promise.promise();
        outbox.add(
                SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED),
                SampleNotifications.notification("r", "n2", 1, ChangeKind.FIRED));
        var settings = new Named("r", new ReceiverSettings.Rate(1000, Duration.ofSeconds(1)));
        Receiver slow = new Scripted(1, n -> open.future());
        String id = deploy(DispatchFixtures.dispatchVerticle(settings, slow, outbox, clock, meters, health::add)
                .waitingFor(Duration.ofMinutes(1)));
        awaitDelivered(1);
        var undeployed = vertx.undeploy(id).toCompletionStage().toCompletableFuture();
        await().until(() -> failureOfAWakeUp() == ReplyFailure.NO_HANDLERS);
        assertThat(undeployed).isNotDone();
        open.complete(SENT);
        undeployed.get(60, TimeUnit.SECONDS);
        assertThat(outbox.get(0).state()).isEqualTo(NotificationState.SENT);
        assertThat(delivered).hasSize(1);
    }

    private ReplyFailure failureOfAWakeUp() throws Exception {
        return vertx.eventBus()
                .request(Address.OUTBOX + "r", "", new DeliveryOptions().setSendTimeout(100))
                .toCompletionStage()
                .toCompletableFuture()
                .handle((any, fault) -> ((ReplyException) fault).failureType())
                .get();
    }

    @Test
    void stopWaitsForThreeSecondsAtMost() throws Exception {
        outbox.add(SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED));
        var settings = new Named("r", new ReceiverSettings.Rate(1000, Duration.ofSeconds(1)));
        Receiver silent = new Scripted(1, n -> Promise.<DeliveryResult>promise().future());
        String id = deploy(DispatchFixtures.dispatchVerticle(settings, silent, outbox, clock, meters, health::add));
        awaitDelivered(1);
        vertx.undeploy(id).toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    @Test
    void resultsAndBacklogAreCounted() {
        outbox.add(SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED));
        deploy("r", 1, n -> Future.succeededFuture(delivered.size() == 1 ? DeliveryResult.Retry.of("HTTP 500") : SENT));
        await().until(() -> meters.get("tocsin_notification_backlog").gauge().value() == 1);
        advanceUntil(() -> meters.get("tocsin_notification_backlog").gauge().value() == 0);
        assertThat(meters.get("tocsin_notifications")
                        .tags("receiver", "r", "outcome", "retry")
                        .counter()
                        .count())
                .isEqualTo(1);
        assertThat(meters.get("tocsin_notifications")
                        .tags("receiver", "r", "outcome", "sent")
                        .counter()
                        .count())
                .isEqualTo(1);
    }

    /** One member of several, which owns the receiver when {@link #ownsReceiver} says so. */
    private DispatchVerticle deployTurn(Function<Notification, Future<DeliveryResult>> answer) {
        var settings = new Named("r", new ReceiverSettings.Rate(1000, Duration.ofSeconds(1)));
        var verticle = DispatchFixtures.dispatchVerticle(
                        settings, new Scripted(2, answer), outbox, clock, meters, health::add)
                .sendingWhen(ownsReceiver::get, true);
        id = vertx.deployVerticle(verticle)
                .toCompletionStage()
                .toCompletableFuture()
                .join();
        return verticle;
    }

    private double sends() {
        return meters.get("tocsin_receiver_sends").gauge().value();
    }

    @Test
    void memberThatDoesNotOwnTheReceiverSendsAndLogsNothing() {
        ownsReceiver.set(false);
        try (LogCapture log = LogCapture.of(vertx)) {
            var verticle = deployTurn(always(SENT));
            addAndWake(SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED));
            await().during(Duration.ofMillis(200))
                    .until(() -> delivered.isEmpty() && outbox.leases().isEmpty());
            assertThat(log.lines()).noneMatch(line -> line.contains("receiver r"));
            assertThat(health).isEmpty();

            ownsReceiver.set(true);
            verticle.recheck();
            awaitState(0, NotificationState.SENT);
            assertThat(sends()).isEqualTo(1);
            await().untilAsserted(() -> assertThat(log.lines())
                    .filteredOn(line -> line.contains("receiver r active"))
                    .hasSize(1));
            await().untilAsserted(() -> assertThat(health).containsExactly(new ReceiverHealth("r", true, null, null)));
        }
    }

    @Test
    void memberWithoutWakeUpsQueriesTheOutboxWithinFiveSeconds() {
        ownsReceiver.set(true);
        deployTurn(always(SENT));
        Duration most = Duration.ofSeconds(5);
        await().until(() -> clock.next().equals(Optional.of(clock.instant().plus(most))));
        outbox.add(SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED));

        clock.advance(most);
        awaitState(0, NotificationState.SENT);
    }

    @Test
    void memberThatLosesTheReceiverFinishesItsAttemptsAndReleasesTheLease() {
        Promise<DeliveryResult> open = Promise.promise();
        outbox.add(SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED));
        var verticle = deployTurn(n -> open.future());
        try (LogCapture log = LogCapture.of(vertx)) {
            awaitDelivered(1);
            // an open query of the outbox would still deliver what is added now
            await().until(() -> clock.next().equals(Optional.of(clock.instant().plus(WakeTimer.SOON))));
            ownsReceiver.set(false);
            verticle.recheck();
            addAndWake(SampleNotifications.notification("r", "n2", 1, ChangeKind.FIRED));
            await().during(Duration.ofMillis(200)).until(() -> outbox.released() == 0 && delivered.size() == 1);
            open.complete(SENT);
            await().until(() -> outbox.released() == 1);
            assertThat(outbox.get(0).state()).isEqualTo(NotificationState.SENT);
            assertThat(delivered).hasSize(1);
            await().until(() ->
                    log.lines().stream().anyMatch(line -> line.contains("receiver r: this member no longer")));
            await().until(() -> sends() == 0);
            await().untilAsserted(() -> assertThat(health).containsExactly(new ReceiverHealth("r", true, null, null)));
        }
    }

    @Test
    void memberThatHandedTheReceiverOverReportsNoBacklog() {
        CompletableFuture<Void> counted = new CompletableFuture<>();
        outbox.delayBacklog(counted);
        outbox.add(SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED)
                .planned(
                        NotificationState.PENDING,
                        null,
                        "memory at 96 %",
                        clock.instant().plusSeconds(3600)));
        var verticle = deployTurn(always(SENT));
        await().until(() -> clock.next().isPresent());
        ownsReceiver.set(false);
        verticle.recheck();
        vertx.setTimer(200, late -> counted.complete(null));
        await().until(() -> counted.isDone() && outbox.released() == 1);
        await().atMost(Duration.ofSeconds(30))
                .during(Duration.ofMillis(200))
                .until(() -> meters.get("tocsin_notification_backlog").gauge().value() == 0);
    }

    @Test
    void leaseOfAnotherMemberIsRequestedAgainWithoutLogging() {
        outbox.setHeldByOther(true);
        outbox.add(SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED));
        try (LogCapture log = LogCapture.of(vertx)) {
            deployTurn(always(SENT));
            for (int i = 1; i <= 8; i++) {
                Instant next = SampleNotifications.T0.plusMillis(250L * i);
                await().until(() -> clock.next().equals(Optional.of(next)));
                clock.advance(Duration.ofMillis(250));
            }
            assertThat(log.lines()).noneMatch(line -> line.contains("receiver r"));
            assertThat(delivered).isEmpty();
            outbox.setHeldByOther(false);
            await().until(() -> clock.next().isPresent());
            clock.advance(Duration.ofMillis(250));
            awaitState(0, NotificationState.SENT);
        }
    }

    @Test
    void memberThatIsFencedWhileSendingStopsAndAcquiresTheLeaseAgain() {
        List<Promise<DeliveryResult>> open = new CopyOnWriteArrayList<>();
        List<String> wakeUps = new CopyOnWriteArrayList<>();
        vertx.eventBus().<String>consumer(Address.OUTBOX + "r", woken -> wakeUps.add(woken.body()));
        deployTurn(n -> {
            Promise<DeliveryResult> promise = Promise.promise();
            open.add(promise);
            return delivered.size() <= 2 ? promise.future() : Future.succeededFuture(SENT);
        });
        try (LogCapture log = LogCapture.of(vertx)) {
            addAndWake(
                    SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED),
                    SampleNotifications.notification("r", "n2", 1, ChangeKind.FIRED));
            awaitDelivered(2);
            // the wake-up of what was added: it may come later than what it woke has begun
            await().until(() -> wakeUps.size() == 1);
            outbox.setHeldByOther(true);
            outbox.setHeldByOther(false);
            open.get(0).complete(SENT);
            await().until(() -> wakeUps.size() == 2);
            assertThat(outbox.leases()).as("not while something is under way").hasSize(1);
            open.get(1).complete(SENT);
            await().until(() -> outbox.leases().size() == 2);
            awaitState(0, NotificationState.SENT);
            awaitState(1, NotificationState.SENT);
            await().untilAsserted(() -> assertThat(log.lines())
                    .filteredOn(line -> line.contains("taken over"))
                    .hasSize(1));
        }
    }

    @Test
    void memberThatWasFencedUnnoticedSendsNothing() {
        deployTurn(always(SENT));
        await().until(() -> outbox.leases().size() == 1);
        outbox.setHeldByOther(true);
        addAndWake(SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED));
        await().until(() -> sends() == 0);
        assertThat(delivered).isEmpty();
    }

    @Test
    void memberThatWasFencedReleasesTheReceiverOnceItIsPlacedElsewhere() {
        var verticle = deployTurn(always(SENT));
        await().until(() -> sends() == 1);
        outbox.setHeldByOther(true);
        addAndWake(SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED));
        await().until(() -> sends() == 0 && clock.next().isPresent());
        ownsReceiver.set(false);
        verticle.recheck();
        advanceUntil(() -> outbox.released() == 1);
        assertThat(delivered).isEmpty();
    }

    @Test
    void receiverIsServedUntilItsLeaseCanBeReleased() {
        var verticle = deployTurn(always(SENT));
        await().until(() -> sends() == 1 && clock.next().isPresent());
        ownsReceiver.set(false);
        outbox.failNextCalls(1);
        verticle.recheck();
        await().until(() -> meters.find("tocsin_notification_outbox_errors")
                        .tags("outcome", "release")
                        .counter()
                != null);
        addAndWake(SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED));
        awaitState(0, NotificationState.SENT);
        assertThat(outbox.released()).isZero();
        advanceUntil(() -> outbox.released() == 1);
        await().until(() -> sends() == 0);
    }

    @Test
    void leaseIsReleasedLaterIfTheOutboxAnswersAfterThePostponedAttempt() {
        var verticle = deployTurn(always(SENT));
        await().until(() -> sends() == 1 && clock.next().isPresent());
        CompletableFuture<Void> answer = new CompletableFuture<>();
        int before = outbox.queries();
        outbox.delayNextResult(answer);
        ownsReceiver.set(false);
        outbox.failNextCalls(1);
        verticle.recheck();
        await().until(() -> outbox.queries() > before);
        clock.advance(Duration.ofSeconds(10));
        answer.complete(null);
        await().until(() -> clock.next().isPresent());
        advanceUntil(() -> outbox.released() == 1);
    }

    @Test
    void leaseThatAFailedAttemptHasTakenIsReleased() {
        outbox.cutOffWhileAcquiring();
        var verticle = deployTurn(always(SENT));
        await().until(() -> outbox.leases().size() == 1);
        ownsReceiver.set(false);
        try (LogCapture log = LogCapture.of(vertx)) {
            verticle.recheck();
            advanceUntil(() -> outbox.released() == 1);
            assertThat(log.lines()).noneMatch(line -> line.contains("this member no longer"));
        }
        assertThat(outbox.leases()).hasSize(1);
    }

    @Test
    void messageThatWasNotSentIsNoAttemptAndIsDueAgain() throws Exception {
        deploy(
                "r",
                1,
                notification ->
                        Future.succeededFuture(delivered.size() == 1 ? new DeliveryResult.Unsent("not sure") : SENT));
        addAndWake(SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED));
        advanceUntil(() -> delivered.size() == 2);
        awaitState(0, NotificationState.SENT);
        assertThat(outbox.get(0).attempts()).hasSize(1);
        assertThat(meters.counter("tocsin_notifications", "receiver", "r", "outcome", "unsent")
                        .count())
                .isEqualTo(1);
    }

    @Test
    void stoppingMemberReleasesItsLease() {
        deployTurn(always(SENT));
        await().until(() -> sends() == 1);
        vertx.undeploy(id).toCompletionStage().toCompletableFuture().join();
        assertThat(outbox.released()).isEqualTo(1);
    }

    @Test
    void stoppingMemberWithoutALeaseLogsNothing() {
        ownsReceiver.set(false);
        deployTurn(always(SENT));
        try (LogCapture log = LogCapture.of(vertx)) {
            vertx.undeploy(id).toCompletionStage().toCompletableFuture().join();
            assertThat(outbox.released()).isZero();
            assertThat(log.lines()).noneMatch(line -> line.contains("receiver r"));
        }
    }

    @Test
    void handoverSaysNothingAboutTheHealthOfTheReceiver() {
        outbox.add(SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED));
        var verticle = deployTurn(always(new DeliveryResult.GiveUp("HTTP 403")));
        await().until(() -> health.size() == 1);
        ownsReceiver.set(false);
        verticle.recheck();
        await().until(() -> sends() == 0);
        await().untilAsserted(
                        () -> assertThat(health).extracting(ReceiverHealth::up).containsExactly(false));
    }

    /** Lets second after second pass until it holds. */
    private void advanceUntil(java.util.concurrent.Callable<Boolean> condition) {
        await().until(() -> {
            if (condition.call()) {
                return true;
            }
            clock.advanceIfAwaited(Duration.ofSeconds(1));
            return false;
        });
    }
}
