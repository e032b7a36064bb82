package io.tocsin.notify.dispatch;

import static io.tocsin.notify.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.spi.ILoggingEvent;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.connect.ConnectFixtures;
import io.tocsin.fake.ChatContract;
import io.tocsin.fake.FakeChat;
import io.tocsin.fake.FakePagerDuty;
import io.tocsin.fake.FakeSlack;
import io.tocsin.fake.FakeSmtp;
import io.tocsin.fake.Fault;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.notify.LogCapture;
import io.tocsin.notify.Receiver;
import io.tocsin.notify.ReceiverHealth;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.notify.TestReceivers;
import io.tocsin.notify.log.LogSettings;
import io.tocsin.notify.mail.MailSettings;
import io.tocsin.notify.pagerduty.PagerDutyFixtures;
import io.tocsin.notify.slack.SlackFixtures;
import io.tocsin.notify.template.WordingSettings;
import io.tocsin.notify.webhook.WebhookSettings;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.platform.log.JsonLayout;
import io.tocsin.platform.secret.Secret;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Receivers as they are deployed, against servers that misbehave. */
@ExtendWith(VertxExtension.class)
class DeliveryTest {
    private final MemoryOutbox outbox = new MemoryOutbox();
    private final ManualClock clock = new ManualClock(SampleNotifications.T0);
    private final List<ReceiverHealth> health = new CopyOnWriteArrayList<>();
    private final Map<ReceiverSettings.DailyLimit, DailyQuota> quotas = new HashMap<>();
    private Vertx vertx;
    private FakeSlack slack;
    private FakePagerDuty pagerDuty;

    @BeforeEach
    void setUp(Vertx vertx) {
        this.vertx = vertx;
        slack = FakeSlack.start(vertx, clock::instant);
        pagerDuty = FakePagerDuty.start(vertx, clock::instant);
    }

    @AfterEach
    void theContractsWereKept() {
        assertThat(slack.violations()).isEmpty();
        assertThat(pagerDuty.violations()).isEmpty();
    }

    private void deployAll() {
        deploy(new LogSettings("log"));
        deploy(SlackFixtures.slackSettings("slack", Secret.of(slack.url("SECRETMARKhook")), "http://127.0.0.1:8626"));
        deploy(PagerDutyFixtures.pagerDutySettings(
                "pagerduty", Secret.of("SECRETMARK0123456789abcdefabcdef"), pagerDuty.url(), null));
    }

    private void deploy(ReceiverSettings settings) {
        Receiver receiver =
                TestReceivers.of(settings, ReceiverServices.of(ConnectFixtures.connector(vertx), clock::instant));
        var verticle = DispatchFixtures.dispatchVerticle(
                settings, receiver, outbox, clock, new SimpleMeterRegistry(), health::add);
        settings.dailyLimit().ifPresent(limit -> verticle.limitedBy(quotas.computeIfAbsent(limit, DailyQuota::new)));
        vertx.deployVerticle(verticle).toCompletionStage().toCompletableFuture().join();
    }

    private void addForAll(String node, long revision, ChangeKind change) {
        for (String receiver : List.of("log", "slack", "pagerduty")) {
            outbox.add(SampleNotifications.notification(receiver, node, revision, change));
        }
    }

    private void awaitSent(String receiver) {
        await().until(() -> outbox.backlog(receiver) == 0);
    }

    private void advanceUntilSent(String receiver) {
        advanceUntilSent(receiver, Duration.ofSeconds(1));
    }

    @Test
    void unreachableReceiverDelaysNoOther() {
        for (int i = 0; i < 4; i++) {
            slack.play(Fault.slowBody(), Fault.serverError(), Fault.reset());
        }
        addForAll("n1", 1, ChangeKind.FIRED);
        addForAll("n1", 2, ChangeKind.ACKNOWLEDGED);
        addForAll("n1", 3, ChangeKind.RESOLVED);
        deployAll();
        awaitSent("log");
        awaitSent("pagerduty");
        assertThat(outbox.backlog("slack")).isEqualTo(3);
        assertThat(pagerDuty.incidents().values())
                .singleElement()
                .satisfies(incident -> assertThat(incident.state()).isEqualTo(FakePagerDuty.State.RESOLVED));
    }

    @Test
    void everyTemporaryFaultEndsInOneMessageAndOneIncident() {
        slack.play(Fault.serverError(), Fault.page(), Fault.reset(), Fault.rateLimitedInBody(2));
        pagerDuty.play(
                Fault.resetAfterAccepting(),
                Fault.serverError(),
                Fault.badGateway(),
                Fault.rateLimited(),
                Fault.noDedupKey());
        addForAll("n1", 1, ChangeKind.FIRED);
        deployAll();
        advanceUntilSent("slack");
        advanceUntilSent("pagerduty");
        assertThat(slack.messages()).hasSize(1);
        assertThat(pagerDuty.incidents()).hasSize(1);
        assertThat(outbox.all()).allMatch(row -> row.state() == NotificationState.SENT);
    }

    @Test
    void nothingIsSentWithinARetryAfterInSecondsOrAsADate() {
        slack.play(
                Fault.rateLimited(Duration.ofSeconds(30)),
                Fault.rateLimitedUntil(SampleNotifications.T0.plusSeconds(90).truncatedTo(ChronoUnit.SECONDS)));
        pagerDuty.play(Fault.rateLimited(Duration.ofSeconds(45)));
        addForAll("n1", 1, ChangeKind.FIRED);
        deployAll();
        await().until(() ->
                outbox.all().stream().noneMatch(told -> told.attempts().isEmpty()));
        addForAll("n2", 1, ChangeKind.FIRED);
        advanceUntilSent("slack");
        advanceUntilSent("pagerduty");
        assertThat(clock.instant()).isAfterOrEqualTo(SampleNotifications.T0.plusSeconds(90));
        assertThat(slack.messages()).hasSize(2);
    }

    @Test
    void openIncidentIsNotTriggeredByAnEscalationAfterARestart() {
        deployAll();
        outbox.add(SampleNotifications.notification("pagerduty", "n1", 1, ChangeKind.FIRED));
        advanceUntilSent("pagerduty");
        for (String id : vertx.deploymentIDs()) {
            vertx.undeploy(id).toCompletionStage().toCompletableFuture().join();
        }
        outbox.add(SampleNotifications.notification("pagerduty", "n1", 2, ChangeKind.ESCALATED));
        deployAll();
        awaitSent("pagerduty");
        assertThat(pagerDuty.requests()).isEqualTo(1);
        assertThat(outbox.get(1).state()).isEqualTo(NotificationState.SKIPPED);
        assertThat(outbox.get(1).stateDetail()).isEqualTo("the incident is already open at PagerDuty");
    }

    @Test
    void burstStaysWithinTheRateLimitsOfSlackAndPagerDuty() {
        for (int i = 0; i < 200; i++) {
            outbox.add(SampleNotifications.notification("pagerduty", "n" + i, 1, ChangeKind.FIRED));
        }
        for (int i = 0; i < 5; i++) {
            outbox.add(SampleNotifications.notification("slack", "n" + i, 1, ChangeKind.FIRED));
        }
        deployAll();
        advanceUntilSent("slack");
        advanceUntilSent("pagerduty");
        assertThat(pagerDuty.incidents()).hasSize(200);
        assertThat(slack.messages()).hasSize(5);
    }

    @Test
    void noSecretIsInTheLogAnAttemptOrAReport() {
        JsonLayout layout = new JsonLayout();
        layout.start();
        try (LogCapture log = LogCapture.open()) {
            slack.play(Fault.answer(500, "{request}"), Fault.reset(), Fault.answer(403, "denied {request}"));
            pagerDuty.play(Fault.answer(500, "{request}"), Fault.answer(400, "invalid {request}"));
            addForAll("n1", 1, ChangeKind.FIRED);
            deployAll();
            advanceUntilSent("slack");
            advanceUntilSent("pagerduty");
            Stream<String> logged = log.events().stream().map((ILoggingEvent event) -> layout.doLayout(event));
            assertThat(Stream.concat(logged, Stream.of(outbox.all().toString(), health.toString())))
                    .noneMatch(text -> text.contains("SECRETMARK"));
            assertThat(health).hasSize(2);
        }
    }

    private FakeChat deployChat(String name, ChatContract service, Integer perDay) {
        FakeChat chat = FakeChat.start(vertx, clock::instant, service);
        deploy(chat(name, chat, service, perDay));
        return chat;
    }

    private static WebhookSettings chat(String name, FakeChat chat, ChatContract service, Integer perDay) {
        return new WebhookSettings(
                name,
                Secret.of(chat.url()),
                null,
                service.name().toLowerCase(Locale.ROOT),
                "POST",
                Map.of(),
                null,
                null,
                Map.of("chat", Secret.of("-4711")),
                null,
                WordingSettings.BUILT_IN,
                new WebhookSettings.LimitSettings(null, perDay),
                false,
                new WebhookSettings.GroupSettings(List.of(), 0, null),
                new WebhookSettings.ButtonSettings(null, null));
    }

    private void fire(String receiver, String node, Severity severity) {
        outbox.add(SampleNotifications.notification(
                receiver,
                SampleNotifications.alert(node, severity, AlertState.FIRING, 1),
                ChangeKind.FIRED,
                clock.instant()));
        vertx.eventBus().publish(Address.OUTBOX + receiver, "");
    }

    /** Lets time pass in these steps until nothing waits. */
    private void advanceUntilSent(String receiver, Duration step) {
        await().until(() -> {
            boolean sent = outbox.backlog(receiver) == 0;
            if (!sent) {
                clock.advanceIfAwaited(step);
            }
            return sent;
        });
    }

    @Test
    void teamsLosesNoCardInAStorm() {
        FakeChat teams = FakeChat.start(vertx, clock::instant, ChatContract.TEAMS);
        WebhookSettings settings = chat("teams", teams, ChatContract.TEAMS, null);
        Receiver receiver =
                TestReceivers.of(settings, ReceiverServices.of(ConnectFixtures.connector(vertx), clock::instant));
        DeliveryThrottle throttle = new DeliveryThrottle(settings.rate());
        for (int i = 0; i < 30; i++) {
            clock.advance(Duration.between(clock.instant(), throttle.nextStartAt(clock.instant())));
            throttle.take(clock.instant());
            assertThat(receiver.deliver(SampleNotifications.notification("teams", "n" + i, 1, ChangeKind.FIRED))
                            .await()
                            .text())
                    .startsWith("HTTP 202; the workflow posts the card later");
        }
        assertThat(teams.violations()).isEmpty();
        assertThat(teams.received()).hasSize(30);
    }

    @Test
    void warningsLeaveMessagesOfTheDayForCriticalAlerts() {
        FakeChat ann = deployChat("ann", ChatContract.NTFY, 10);
        FakeChat bob = deployChat("bob", ChatContract.NTFY, 10);
        try (LogCapture log = LogCapture.open()) {
            for (int i = 0; i < 2; i++) {
                fire("ann", "n" + i, Severity.WARNING);
                advanceUntilSent("ann");
            }
            clock.advance(Duration.ofSeconds(5));
            fire("ann", "n2", Severity.WARNING);
            await().until(() -> {
                clock.advanceIfAwaited(Duration.ofSeconds(1));
                return log.lines().stream().anyMatch(line -> line.contains("receiver ann: notifications wait"));
            });
        }
        assertThat(ann.received()).hasSize(2);

        fire("ann", "n3", Severity.CRITICAL);
        awaitSent("ann");
        assertThat(ann.last().body()).contains("n3", "n2");
        fire("bob", "n3", Severity.CRITICAL);
        awaitSent("bob");
        assertThat(bob.received()).hasSize(1);
        assertThat(health).allMatch(ReceiverHealth::up);
    }

    @Test
    void dayThatOthersHaveUsedUpIsReported() {
        deployChat("ann", ChatContract.NTFY, 250).use(250);
        fire("ann", "n1", Severity.CRITICAL);
        await().until(() -> !health.isEmpty());
        assertThat(health.get(0).toString()).contains("the messages of this day are used up");
    }

    @Test
    void groupThatBecameASupergroupIsFollowed() {
        FakeChat telegram = deployChat("telegram", ChatContract.TELEGRAM, null);
        telegram.upgrade("-4711", -1001234567890L);
        for (String node : List.of("n1", "n2")) {
            fire("telegram", node, Severity.CRITICAL);
            advanceUntilSent("telegram");
        }
        assertThat(telegram.received())
                .extracting(one -> one.json().getString("chat_id"))
                .containsExactly("-1001234567890", "-1001234567890");
        assertThat(outbox.all())
                .allSatisfy(
                        one -> assertThat(one.attempts())
                                .singleElement()
                                .extracting(Notification.Attempt::detail)
                                .isEqualTo(
                                        "HTTP 200; the chat has the new id -1001234567890, which is used; write it in receivers.telegram.fields.chat"));
    }

    private FakeSmtp deployMailWithAFullMailbox() throws Exception {
        FakeSmtp smtp = FakeSmtp.start(vertx).answer("RCPT TO:<bob", "452 4.2.2 mailbox full");
        deploy(new MailSettings(
                "mail",
                new MailSettings.Server("127.0.0.1", smtp.port(), MailSettings.Encryption.NONE, null),
                null,
                new MailSettings.Address("", "tocsin@example.org"),
                List.of(
                        new MailSettings.Address("", "ann@example.org"),
                        new MailSettings.Address("", "bob@example.org")),
                null,
                WordingSettings.BUILT_IN));
        return smtp;
    }

    @Test
    void mailWorksAgainAfterAnOutageAlthoughAMailboxIsFull() throws Exception {
        FakeSmtp smtp = deployMailWithAFullMailbox().answer("MAIL FROM", "421 4.3.2 shutting down");
        fire("mail", "n1", Severity.CRITICAL);
        await().until(() -> {
            clock.advanceIfAwaited(Duration.ofSeconds(20));
            return !health.isEmpty();
        });
        smtp.answer("MAIL FROM", "250 ok");
        await().until(() -> {
            clock.advanceIfAwaited(Duration.ofSeconds(20));
            return outbox.get(0).partlyDelivered();
        });
        assertThat(health.get(0).up()).isFalse();
        assertThat(health.get(health.size() - 1).up()).isTrue();
    }

    @Test
    void fullMailboxDelaysNoOtherAndIsNoFailureOfTheReceiver() throws Exception {
        FakeSmtp smtp = deployMailWithAFullMailbox();
        fire("mail", "n1", Severity.CRITICAL);
        await().until(() -> {
            clock.advanceIfAwaited(Duration.ofSeconds(20));
            return outbox.get(0).attempts().size() > CircuitBreaker.FAILURES;
        });
        assertThat(smtp.messages()).hasSize(1);

        advanceUntilSent("mail", Duration.ofHours(12));
        assertThat(outbox.get(0).state()).isEqualTo(NotificationState.SENT);
        assertThat(health).allMatch(ReceiverHealth::up);
    }
}
