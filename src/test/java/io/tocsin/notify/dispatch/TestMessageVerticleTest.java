package io.tocsin.notify.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.api.access.AccountsSettings;
import io.tocsin.api.access.SessionKey;
import io.tocsin.api.answer.AnswerLinks;
import io.tocsin.connect.ConnectFixtures;
import io.tocsin.fake.ChatContract;
import io.tocsin.fake.FakeChat;
import io.tocsin.fake.FakePagerDuty;
import io.tocsin.fake.FakeSmtp;
import io.tocsin.fake.Fault;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.notify.TestReceivers;
import io.tocsin.notify.log.LogSettings;
import io.tocsin.notify.mail.MailSettings;
import io.tocsin.notify.pagerduty.PagerDutyFixtures;
import io.tocsin.notify.template.WordingSettings;
import io.tocsin.notify.webhook.WebhookFixtures;
import io.tocsin.oncall.service.PlainText;
import io.tocsin.platform.call.TestPorts;
import io.tocsin.platform.secret.Secret;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class TestMessageVerticleTest {
    private static final String KEY = "k".repeat(32);

    private Vertx vertx;
    private FakeSmtp smtp;
    private FakePagerDuty pagerDuty;
    private FakeChat chat;
    private volatile boolean broken;

    private final TestPorts ports = TestPorts.create();

    @BeforeEach
    void setUp(Vertx vertx) throws Exception {
        this.vertx = vertx;
        smtp = FakeSmtp.start(vertx);
        pagerDuty = FakePagerDuty.start(vertx, () -> SampleNotifications.T0);
        chat = FakeChat.start(vertx, () -> SampleNotifications.T0, ChatContract.ANY);
        MailSettings mail = new MailSettings(
                "mail",
                new MailSettings.Server("127.0.0.1", smtp.port(), MailSettings.Encryption.NONE, null),
                null,
                new MailSettings.Address("", "tocsin@example.org"),
                List.of(new MailSettings.Address("", "ann@example.org")),
                "https://tocsin.example.org",
                WordingSettings.BUILT_IN);
        List<ReceiverSettings> receivers = List.of(
                new LogSettings("log"),
                mail,
                PagerDutyFixtures.pagerDutySettings("pages", Secret.of(KEY), pagerDuty.url(), null),
                WebhookFixtures.webhookSettings(
                        "chat",
                        Secret.of(chat.url()),
                        null,
                        null,
                        "POST",
                        Map.of(),
                        null,
                        null,
                        Map.of(),
                        null,
                        WordingSettings.BUILT_IN));
        AnswerLinks links = new AnswerLinks(
                SessionKey.of(AccountsSettings.NONE), Duration.ofHours(1), () -> SampleNotifications.T0, name -> name);
        vertx.deployVerticle(new TestMessageVerticle(
                        receivers,
                        settings -> TestReceivers.of(
                                settings,
                                ReceiverServices.of(ConnectFixtures.connector(vertx), () -> SampleNotifications.T0)
                                        .answeredAt(notification -> {
                                            if (broken) {
                                                throw new IllegalStateException("secret");
                                            }
                                            return links.path(notification);
                                        })),
                        ports.ways.caller(),
                        () -> SampleNotifications.T0,
                        ports.testMessages))
                .toCompletionStage()
                .toCompletableFuture()
                .get(2, TimeUnit.MINUTES);
    }

    private JsonObject test(String receiver) throws Exception {
        return ports.testMessages
                .caller()
                .send(receiver)
                .toCompletionStage()
                .toCompletableFuture()
                .get(2, TimeUnit.MINUTES);
    }

    @Test
    void answerOfTheReceiverIsReturned() throws Exception {
        assertThat(test("log").getBoolean("accepted")).isTrue();
        assertThat(test("mail"))
                .isEqualTo(new JsonObject()
                        .put("receiver", "mail")
                        .put("type", "mail")
                        .put("accepted", true)
                        .put("answer", "accepted")
                        .put("took_ms", 0L));
        assertThat(smtp.messages())
                .singleElement()
                .asString()
                .contains("This is a test of the receiver mail", "https://tocsin.example.org/answer/")
                .as("no link to an alert that is not stored")
                .doesNotContain("#/alerts/");

        smtp.answer("RCPT", "550 5.1.1 no such user");
        JsonObject refused = test("mail");
        assertThat(refused.getBoolean("accepted")).isFalse();
        assertThat(refused.getString("answer")).isEqualTo("550 5.1.1 no such user");
        assertThat(refused.getString("advice")).contains("receivers.mail");
        assertThatThrownBy(() -> test("mial")).hasMessageContaining("no receiver mial; configured: log, mail, pages");
    }

    @Test
    void noticeIsNotTitledAsATestAndAsksForNoAcknowledgement() {
        PlainText notice = new PlainText(PlainText.Purpose.NOTICE, "Your shift begins at 09:00.", null);
        ports.testMessages.caller().sendText("mail", notice).await();
        assertThat(smtp.messages())
                .singleElement()
                .asString()
                .contains("Notice from Tocsin", "Your shift begins at 09:00.")
                .doesNotContain("Test message", "/answer/");
        assertThatThrownBy(() ->
                        ports.testMessages.caller().sendText("pages", notice).await())
                .hasMessageContaining("pages gets no notices");
    }

    @Test
    void testPageByMailOffersOnlyItsConfirmation() {
        PlainText page =
                new PlainText(PlainText.Purpose.TEST_PAGE, "Nothing is wrong.", null, null, SampleNotifications.T0);
        ports.testMessages.caller().sendText("mail", page).await();
        assertThat(smtp.messages())
                .singleElement()
                .asString()
                .contains("Subject: Test page from Tocsin", "Confirm test: https://tocsin.example.org/answer/")
                .doesNotContain("Acknowledge", "#/alerts/");
    }

    @Test
    void receiverCanBeTestedAgainAfterAnUnexpectedError() throws Exception {
        broken = true;
        JsonObject failed = test("mail");
        assertThat(failed.getBoolean("accepted")).isFalse();
        assertThat(failed.getString("answer")).isEqualTo("unexpected IllegalStateException");
        broken = false;
        assertThat(test("mail").getBoolean("accepted")).isTrue();
    }

    @Test
    void noIncidentStaysOpen() throws Exception {
        assertThat(test("pages").getBoolean("accepted")).isTrue();
        assertThat(pagerDuty.events())
                .extracting(event -> event.getString("event_action"))
                .containsExactly("trigger", "resolve");
        assertThat(pagerDuty.events())
                .extracting(event -> event.getString("dedup_key"))
                .containsOnly("test-" + SampleNotifications.T0.toEpochMilli());
    }

    @Test
    void onlyAServiceThatDidNotAnswerIsSaidToBeOutOfReach() throws Exception {
        Fault wrongChat = Fault.answer(400, "{\"ok\":false,\"description\":\"Bad Request: chat not found\"}");
        chat.play(wrongChat, wrongChat, Fault.rateLimitedInBody(20), Fault.reset(), Fault.answer(400, "bad layout"));
        JsonObject refused = test("chat");
        assertThat(refused.getString("answer")).startsWith("HTTP 400 Bad Request: chat not found");
        assertThat(refused.getString("advice")).startsWith("correct receivers.chat");
        assertThat(test("chat").getString("advice")).contains("was reached", "test again in 20s");
        assertThat(test("chat").getString("advice")).startsWith("check that this member reaches the service");
        assertThat(test("chat").getString("answer")).isEqualTo("HTTP 200, as plain text");
    }
}
