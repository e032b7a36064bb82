package io.tocsin.notify.dispatch;

import static io.tocsin.notify.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.Slow;
import io.tocsin.bus.AlertJson;
import io.tocsin.connect.ConnectFixtures;
import io.tocsin.fake.FakeSlack;
import io.tocsin.fake.Fault;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.Severity;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.notify.TestReceivers;
import io.tocsin.notify.slack.SlackFixtures;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.platform.secret.Secret;
import io.tocsin.store.PostgresServer;
import io.tocsin.store.SqlStore;
import io.tocsin.store.SqliteTemplate;
import io.tocsin.store.Store;
import io.tocsin.store.StoreFixtures;
import io.tocsin.store.StoreSettings;
import io.tocsin.store.Transaction;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.LifecycleState;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.StoredAlert;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Thousands of alerts at once, from the store to Slack. */
@ExtendWith(VertxExtension.class)
@Execution(ExecutionMode.CONCURRENT)
@Slow
class StormTest {
    private static final Pattern DIGEST = Pattern.compile("^([\\d,]+) alerts[, ]");

    /** {@link StormOnPostgresTest} sets it. */
    boolean postgres;

    @TempDir
    Path data;

    private final ManualClock clock = new ManualClock(SampleNotifications.T0);
    private StoreSettings settings;
    private Vertx vertx;
    private FakeSlack slack;
    private Store store;
    private long epoch;
    private String deployed;

    @BeforeEach
    void start(Vertx vertx) {
        this.vertx = vertx;
        slack = FakeSlack.start(vertx, clock::instant);
        if (postgres) {
            settings = StoreSettings.of(PostgresServer.database(data), data, StoreSettings.DEGRADED_AFTER);
        } else {
            SqliteTemplate.copyTo(data);
            settings = StoreSettings.sqlite(null, data);
        }
        open();
    }

    private void open() {
        Clock clock = Clock.fixed(SampleNotifications.T0, ZoneOffset.UTC);
        store = SqlStore.open(settings, new SimpleMeterRegistry(), clock);
        epoch = store.claim("default").epoch();
    }

    private void deploy() {
        var to = SlackFixtures.slackSettings("slack", Secret.of(slack.url()), "http://127.0.0.1:8626");
        var verticle = DispatchFixtures.dispatchVerticle(
                to,
                TestReceivers.of(to, ReceiverServices.of(ConnectFixtures.connector(vertx), clock::instant)),
                store.outbox(),
                clock,
                new SimpleMeterRegistry(),
                news -> {});
        deployed = vertx.deployVerticle(verticle).await();
    }

    @AfterEach
    void stop() {
        vertx.undeploy(deployed).await();
        store.close();
        assertThat(slack.violations()).isEmpty();
    }

    private void happens(ChangeKind change, Severity severity, int from, int to) {
        AlertState state = change == ChangeKind.RESOLVED ? AlertState.RESOLVED : AlertState.FIRING;
        long revision = change == ChangeKind.FIRED ? 1 : 2;
        List<Notification> notifications = IntStream.range(from, to)
                .mapToObj(i -> SampleNotifications.notification(
                        "slack",
                        SampleNotifications.alert("n" + i, severity, state, revision),
                        change,
                        clock.instant()))
                .toList();
        store.commit(StoreFixtures.transaction(
                        "default",
                        epoch,
                        clock.instant(),
                        List.of(),
                        notifications,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        0))
                .toCompletableFuture()
                .join();
        vertx.eventBus().publish(io.tocsin.bus.Address.OUTBOX + "slack", "");
    }

    /** Lets second after second pass until everything is sent; returns how many seconds that took. */
    private long passes() {
        var begun = clock.instant();
        await().until(() -> {
            if (store.outbox().backlog("slack") == 0) {
                return true;
            }
            clock.advanceIfAwaited(Duration.ofSeconds(1));
            return false;
        });
        return Duration.between(begun, clock.instant()).toSeconds();
    }

    /** How many notifications a message reports. */
    private static int reported(JsonObject message) {
        Matcher digest = DIGEST.matcher(message.getString("text"));
        return digest.find() ? Integer.parseInt(digest.group(1).replace(",", "")) : 1;
    }

    private int reportedInTotal() {
        return slack.messages().stream().mapToInt(StormTest::reported).sum();
    }

    private Notification one(int node, Severity severity) {
        Alert alert = SampleNotifications.alert("n" + node, severity, AlertState.FIRING, 1);
        return store.history().notifications(alert.id()).get(0);
    }

    @Test
    void thousandsOfAlertsAreSentWithinSecondsInFewMessages() {
        happens(ChangeKind.FIRED, Severity.WARNING, 0, 6000);
        happens(ChangeKind.FIRED, Severity.CRITICAL, 6000, 6001);
        deploy();
        passes();
        assertThat(slack.messages()).hasSize(2);
        assertThat(reportedInTotal()).isEqualTo(6001);
        assertThat(slack.messages().get(0).encode())
                .contains("5,000 fired: 1 critical, 4,999 warning", "`n6000: memory at 96 %`", "4,980 more");
        assertThat(Stream.of(one(17, Severity.WARNING), one(6000, Severity.CRITICAL)))
                .allSatisfy(notification -> {
                    assertThat(notification.state()).isEqualTo(NotificationState.SENT);
                    assertThat(notification.attempts())
                            .singleElement()
                            .satisfies(attempt -> assertThat(attempt.detail()).startsWith("ok, in a digest of "));
                });
    }

    @Test
    void criticalAlertWithinAStormIsInTheNextMessage() {
        deploy();
        happens(ChangeKind.FIRED, Severity.WARNING, 0, 3000);
        await().until(() -> !slack.messages().isEmpty());
        happens(ChangeKind.FIRED, Severity.WARNING, 3000, 6000);
        happens(ChangeKind.FIRED, Severity.CRITICAL, 6000, 6001);
        passes();
        assertThat(slack.messages().get(1).getString("text")).contains("n6000: memory at 96 %");
        assertThat(reportedInTotal()).isEqualTo(6001);
    }

    @Test
    void fewAlertsHaveAMessageEach() {
        happens(ChangeKind.FIRED, Severity.WARNING, 0, 10);
        deploy();
        assertThat(passes()).isGreaterThanOrEqualTo(9);
        assertThat(slack.messages()).hasSize(10).allMatch(message -> reported(message) == 1);
    }

    @Test
    void alertsOfAGroupAreOneMessage() {
        deploy();
        happens(ChangeKind.FIRED, Severity.CRITICAL, 9, 10);
        await().until(() -> !slack.messages().isEmpty());
        List<Notification> notifications = IntStream.range(0, 4)
                .mapToObj(i -> SampleNotifications.notification(
                        "slack",
                        SampleNotifications.alert("n" + i, Severity.WARNING, AlertState.FIRING, 1),
                        ChangeKind.FIRED,
                        clock.instant()))
                .map(one -> one.planned(
                        one.state(),
                        null,
                        one.detail(),
                        one.createdAt().plusSeconds(one.alert().node().endsWith("0") ? 0 : 30)))
                .toList();
        store.commit(StoreFixtures.transaction(
                        "default",
                        epoch,
                        clock.instant(),
                        List.of(),
                        notifications,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        0))
                .toCompletableFuture()
                .join();
        vertx.eventBus().publish(io.tocsin.bus.Address.OUTBOX + "slack", "");
        passes();
        assertThat(slack.messages()).extracting(StormTest::reported).containsExactly(1, 1, 3);
    }

    @Test
    void alertsSuppressedByMaintenanceAreSentInOneMessage() {
        List<Notification> notifications = IntStream.range(0, 3)
                .mapToObj(i -> SampleNotifications.alert("n" + i, Severity.WARNING, AlertState.FIRING, 2))
                .map(alert -> new Notification(
                        alert,
                        "slack",
                        ChangeKind.FIRED,
                        "maintenance backup is over",
                        true,
                        clock.instant(),
                        NotificationState.PENDING,
                        null,
                        clock.instant(),
                        List.of()))
                .map(one -> one.because(ChangeReason.MAINTENANCE_OVER))
                .toList();
        store.commit(StoreFixtures.transaction(
                        "default",
                        epoch,
                        clock.instant(),
                        List.of(),
                        notifications,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        0))
                .toCompletableFuture()
                .join();
        deploy();
        passes();
        assertThat(slack.messages())
                .singleElement()
                .satisfies(message -> assertThat(reported(message)).isEqualTo(3));
    }

    @Test
    void resolutionsAreSentThoughUrgentAlertsFireEverySecond() {
        deploy();
        happens(ChangeKind.FIRED, Severity.WARNING, 0, 1);
        await().until(() -> slack.messages().size() == 1);
        happens(ChangeKind.FIRED, Severity.CRITICAL, 1, 3);
        happens(ChangeKind.RESOLVED, Severity.WARNING, 0, 1);
        int more = 0;
        while (slack.messages().stream()
                .noneMatch(one -> one.encode().toLowerCase(Locale.ROOT).contains("resolved"))) {
            assertThat(more).as("more urgent ones that went first").isLessThan(40);
            int before = slack.messages().size();
            happens(ChangeKind.FIRED, Severity.CRITICAL, 3 + more, 4 + more);
            await().until(() -> {
                if (slack.messages().size() > before) {
                    return true;
                }
                clock.advanceIfAwaited(Duration.ofSeconds(1));
                return false;
            });
            more++;
        }
    }

    @Test
    void onlyMessagesInProgressAtAKillAreRepeated() {
        slack.play(Fault.slowBody()); // accepted without a response
        happens(ChangeKind.FIRED, Severity.WARNING, 0, 6000);
        deploy();
        await().until(() -> slack.messages().size() == 1);
        store.close();
        vertx.undeploy(deployed).await();
        open();
        clock.advance(Duration.ofSeconds(1));
        deploy();
        passes();
        assertThat(slack.messages()).extracting(StormTest::reported).containsExactly(5000, 5000, 1000);
    }

    @Test
    void refusedDigestIsSentAgainAsPlainText() {
        slack.play(Fault.answer(400, "invalid_blocks"));
        happens(ChangeKind.FIRED, Severity.WARNING, 0, 100);
        deploy();
        passes();
        assertThat(slack.messages()).singleElement().satisfies(message -> {
            assertThat(reported(message)).isEqualTo(100);
            assertThat(message.containsKey("attachments")).isFalse();
        });
        assertThat(one(17, Severity.WARNING).attempts())
                .extracting(Notification.Attempt::outcome)
                .containsExactly("retry", "sent");
    }

    @Test
    void resolutionIsSentToReceiversThatWereNotified() {
        happens(ChangeKind.FIRED, Severity.WARNING, 0, 100);
        deploy();
        passes();
        happens(ChangeKind.RESOLVED, Severity.WARNING, 0, 100);
        passes();
        assertThat(slack.messages()).hasSize(2);
        assertThat(slack.messages().get(1).encode()).contains("100 alerts resolved", "\"color\":\"good\"");
    }

    @Test
    void alertThatResolvesBeforeItsNotificationIsNotSent() {
        deploy();
        happens(ChangeKind.FIRED, Severity.CRITICAL, 100, 101);
        await().until(() -> store.outbox().backlog("slack") == 0);
        happens(ChangeKind.FIRED, Severity.WARNING, 0, 100);
        happens(ChangeKind.RESOLVED, Severity.WARNING, 0, 100);
        passes();
        assertThat(slack.messages()).hasSize(1);
        assertThat(store.history().notifications(one(17, Severity.WARNING).alertId()))
                .extracting(Notification::stateDetail)
                .containsExactly("superseded by revision 2 (resolved)", "Slack was not notified of the alert");
    }

    /** Alerts that are stored, so that they are still open after a restart. */
    private void openAlerts(int many) {
        List<Notification> notifications = IntStream.range(0, many)
                .mapToObj(i -> SampleNotifications.notification(
                        "slack",
                        SampleNotifications.alert("n" + i, Severity.WARNING, AlertState.FIRING, 1),
                        ChangeKind.FIRED,
                        clock.instant()))
                .toList();
        LifecycleState tracking = ModelFixtures.tracking(1, List.of(), null, Set.of("slack"), Set.of());
        List<Transaction.Change> changes = notifications.stream()
                .map(one -> new Transaction.Change(new StoredAlert(one.alert(), tracking, List.of()), List.of(), false))
                .toList();
        store.commit(StoreFixtures.transaction(
                        "default",
                        epoch,
                        clock.instant(),
                        changes,
                        notifications,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        0))
                .toCompletableFuture()
                .join();
        vertx.eventBus().publish(io.tocsin.bus.Address.OUTBOX + "slack", "");
    }

    private void awaitReported(int alerts) {
        await().until(() -> {
            if (reportedInTotal() == alerts && store.outbox().backlog("slack") == 0) {
                return true;
            }
            clock.advanceIfAwaited(Duration.ofSeconds(5));
            return false;
        });
    }

    private void refuse(int messages) {
        IntStream.range(0, messages).forEach(i -> slack.play(Fault.answer(403, "<html>Please log in</html>")));
    }

    @Test
    void receiverThatAcceptsMessagesAgainGetsOpenAlertsInOneDigest() {
        refuse(6);
        openAlerts(5);
        deploy();
        awaitReported(5);
        assertThat(slack.messages()).extracting(StormTest::reported).containsExactly(1, 4);
        assertThat(Duration.between(SampleNotifications.T0, clock.instant()))
                .as("the second test")
                .isGreaterThanOrEqualTo(Duration.ofMinutes(10));
        assertThat(one(0, Severity.WARNING).attempts())
                .extracting(Notification.Attempt::outcome)
                .startsWith("failed")
                .endsWith("sent");
    }

    @Test
    void alertsWhoseSmallDigestIsRefusedAgainHaveAMessageEach() {
        refuseDigestTwice(20);
        clock.advance(Duration.ofHours(1));
        awaitReported(22);
        assertThat(slack.messages()).extracting(StormTest::reported).hasSize(22).containsOnly(1);
    }

    @Test
    void largeDigestThatIsRefusedAgainIsSplitBeforeAlertsHaveAMessageEach() {
        refuseDigestTwice(64);
        slack.play(Fault.answer(403, "blocked"));
        clock.advance(Duration.ofHours(1));
        awaitReported(62);
        assertThat(slack.messages())
                .extracting(StormTest::reported)
                .startsWith(1, 1, 4, 4)
                .hasSize(2 + 15);
        int before = slack.messages().size();
        clock.advance(Duration.ofHours(2));
        awaitReported(66);
        assertThat(slack.messages().subList(before, slack.messages().size()))
                .extracting(StormTest::reported)
                .containsExactly(1, 1, 1, 1);
    }

    /** The service refuses both digests, as it does if it rejects the text of one alert, but accepts two other alerts. */
    private void refuseDigestTwice(int alerts) {
        Fault accepted = new Fault(200, "text/plain", "ok", Map.of(), true, Fault.Ending.COMPLETE);
        slack.play(Fault.answer(403, "blocked"), accepted, Fault.answer(403, "blocked"));
        openAlerts(alerts);
        deploy();
        awaitRefusals(alerts, 1);
        happens(ChangeKind.FIRED, Severity.WARNING, alerts, alerts + 1);
        awaitRefusals(alerts, 2);
        happens(ChangeKind.FIRED, Severity.WARNING, alerts + 1, alerts + 2);
        passes();
    }

    private void awaitRefusals(int alerts, int times) {
        await().until(() -> {
            if (IntStream.range(0, alerts).allMatch(i -> {
                Notification one = one(i, Severity.WARNING);
                return one.state() == NotificationState.FAILED && one.attempts().size() == times;
            })) {
                return true;
            }
            clock.advanceIfAwaited(Duration.ofSeconds(1));
            return false;
        });
    }

    @Test
    void refusedNotificationsAreSentAtOnceAfterARestart() {
        refuse(5);
        openAlerts(5);
        deploy();
        await().until(() -> {
            clock.advanceIfAwaited(Duration.ofSeconds(1));
            return IntStream.range(0, 5).allMatch(i -> one(i, Severity.WARNING).state() == NotificationState.FAILED);
        });
        vertx.undeploy(deployed).await();
        store.close();
        open();
        deploy();
        await().until(() -> slack.messages().size() == 1);
        awaitReported(5);
        assertThat(slack.messages()).extracting(StormTest::reported).containsExactly(1, 4);
    }

    @Test
    void refusedNotificationOfAnAlertThatIsSilencedSinceIsNotRepeated() {
        refuse(1);
        openAlerts(1);
        deploy();
        await().until(() -> one(0, Severity.WARNING).state() == NotificationState.FAILED);
        store(silenced(SampleNotifications.alert("n0", Severity.WARNING, AlertState.FIRING, 2)));
        await().until(() -> {
            clock.advanceIfAwaited(Duration.ofSeconds(5));
            return one(0, Severity.WARNING).state() == NotificationState.SKIPPED;
        });
        assertThat(one(0, Severity.WARNING).stateDetail()).isEqualTo("suppressed: silenced by ann: new disks");
        assertThat(slack.messages()).isEmpty();
    }

    @Test
    void refusedEndOfASilencedAlertIsRepeated() {
        openAlerts(1);
        deploy();
        await().until(() -> slack.messages().size() == 1);
        refuse(1);
        Alert ended = silenced(SampleNotifications.alert("n0", Severity.WARNING, AlertState.RESOLVED, 2));
        store(ended, SampleNotifications.notification("slack", ended, ChangeKind.RESOLVED, clock.instant()));
        await().until(() -> {
            clock.advanceIfAwaited(Duration.ofSeconds(5));
            return slack.messages().size() == 2;
        });
        assertThat(slack.messages().get(1).encode()).contains("Resolved");
    }

    private static Alert silenced(Alert alert) {
        JsonObject silence = new JsonObject()
                .put("kind", "silence")
                .put("id", "s1")
                .put("by", "ann")
                .put("comment", "new disks")
                .put("since", SampleNotifications.T0.toString());
        return AlertJson.decode(AlertJson.encode(alert).put("suppression", silence));
    }

    private void store(Alert alert, Notification... notifications) {
        StoredAlert life = new StoredAlert(
                alert, ModelFixtures.tracking(1, List.of(), null, Set.of("slack"), Set.of()), List.of());
        Transaction.Change change = new Transaction.Change(life, List.of(), false);
        store.commit(StoreFixtures.transaction(
                        "default",
                        epoch,
                        clock.instant(),
                        List.of(change),
                        List.of(notifications),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        0))
                .toCompletableFuture()
                .join();
        vertx.eventBus().publish(io.tocsin.bus.Address.OUTBOX + "slack", "");
    }
}
