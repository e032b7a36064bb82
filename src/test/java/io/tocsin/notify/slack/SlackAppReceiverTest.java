package io.tocsin.notify.slack;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.connect.ConnectFixtures;
import io.tocsin.fake.FakeSlack;
import io.tocsin.fake.Fault;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Digest;
import io.tocsin.notify.FencingCheck;
import io.tocsin.notify.NotifyFixtures;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.notify.template.TemplateFixtures;
import io.tocsin.notify.template.WordingSettings;
import io.tocsin.platform.secret.Secret;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class SlackAppReceiverTest {
    private final List<Map<String, String>> answers = new ArrayList<>();
    private FakeSlack slack;
    private SlackAppReceiver receiver;

    @BeforeEach
    void setUp(Vertx vertx) {
        slack = FakeSlack.start(vertx);
        receiver = receiver(vertx, "xoxb-fake");
    }

    @AfterEach
    void theContractWasKept() {
        assertThat(slack.violations()).isEmpty();
    }

    private SlackAppReceiver receiver(Vertx vertx, String token) {
        return receiver(vertx, token, "C0123");
    }

    private SlackAppReceiver receiver(Vertx vertx, String token, String channel) {
        return new SlackAppReceiver(
                SlackFixtures.slackSettings(
                        "slack", null, "http://127.0.0.1:8626", Secret.of(token), channel, slack.api()),
                NotifyFixtures.receiverServices(
                        ConnectFixtures.connector(vertx),
                        () -> SampleNotifications.T0,
                        FencingCheck.ALWAYS,
                        alertId -> CompletableFuture.completedStage(List.copyOf(answers))));
    }

    private DeliveryResult deliver(int revision, ChangeKind change) throws Exception {
        return deliver(SampleNotifications.notification("slack", "n1", revision, change));
    }

    private DeliveryResult deliver(Notification notification) throws Exception {
        DeliveryResult outcome = receiver.deliver(notification)
                .toCompletionStage()
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS);
        answers.add(0, outcome.progress());
        return outcome;
    }

    private JsonObject onlyPost() {
        assertThat(slack.posts()).hasSize(1);
        return slack.posts().values().iterator().next();
    }

    @Test
    void alertIsOneMessageWithItsHistoryInTheThread() throws Exception {
        assertThat(deliver(1, ChangeKind.FIRED))
                .isEqualTo(new DeliveryResult.Delivered(
                        "posted C0123 1503435956.000001", Map.of("channel", "C0123", "ts", "1503435956.000001")));
        deliver(2, ChangeKind.ESCALATED);
        deliver(3, ChangeKind.ACKNOWLEDGED);
        deliver(4, ChangeKind.RESOLVED);
        assertThat(onlyPost().encode()).contains("\"color\":\"good\"", "Resolved");
        assertThat(slack.replies())
                .extracting(one -> one.getString("thread_ts"))
                .containsOnly("1503435956.000001")
                .hasSize(3);
        assertThat(slack.replies())
                .extracting(one -> one.getBoolean("reply_broadcast"))
                .containsExactly(true, false, false);
    }

    @Test
    void plainTextInCyrillicFitsAnUpdate() {
        WordingSettings cyrillic = TemplateFixtures.wordingSettings(null, "Диск заполнен. ".repeat(200));
        JsonObject message = SlackMessage.fallback(
                SampleNotifications.notification("slack", "n1", 2, ChangeKind.ESCALATED),
                SlackMessage.wording(new SlackSettings(
                        "slack", null, null, null, null, null, null, cyrillic, false, false, Map.of())));

        assertThat(message.getString("text")).endsWith("…");
        assertThat(message.getString("text").getBytes(StandardCharsets.UTF_8)).hasSizeBetween(2_500, 4_000);
    }

    @Test
    void furtherConsequencesOnlyUpdateTheMessage() throws Exception {
        deliver(1, ChangeKind.FIRED);
        deliver(2, ChangeKind.ROUTED);
        onlyPost();
        assertThat(slack.replies()).isEmpty();
    }

    @Test
    void deletedMessageIsPostedAgain() throws Exception {
        deliver(1, ChangeKind.FIRED);
        slack.deletePosts();
        assertThat(deliver(2, ChangeKind.RESOLVED)).isInstanceOf(DeliveryResult.Delivered.class);
        onlyPost();
    }

    @Test
    void digestIsNeverReplaced() throws Exception {
        Notification first = SampleNotifications.notification("slack", "n1", 1, ChangeKind.FIRED);
        DeliveryResult outcome = receiver.deliver(new Digest(List.of(first), SampleNotifications.T0))
                .toCompletionStage()
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS);
        assertThat(outcome).isEqualTo(new DeliveryResult.Delivered("ok"));
    }

    @Test
    void refusedTokenIsNamedWithoutTheSecret(Vertx vertx) throws Exception {
        receiver = receiver(vertx, "xoxb-SECRETMARK");
        DeliveryResult outcome = deliver(1, ChangeKind.FIRED);
        assertThat(outcome).isInstanceOf(DeliveryResult.GiveUp.class);
        assertThat(outcome.text()).contains("invalid_auth").doesNotContain("SECRETMARK");
    }

    @Test
    void refusedAttachmentIsReplacedByPlainText() throws Exception {
        deliver(1, ChangeKind.FIRED);
        slack.play(Fault.okFalse("invalid_attachments"));
        DeliveryResult refused = deliver(2, ChangeKind.RESOLVED);
        assertThat(refused.text()).startsWith("plain text follows: ");
        deliver(SampleNotifications.answered(
                SampleNotifications.notification("slack", "n1", 2, ChangeKind.RESOLVED),
                new Notification.Attempt(SampleNotifications.T0, 5, "retry", refused.text(), refused.progress())));
        assertThat(onlyPost().getString("text")).contains("Resolved");
        assertThat(onlyPost().getJsonArray("attachments")).isEmpty();
    }

    @Test
    void errorsThatPassAreRetried() throws Exception {
        deliver(1, ChangeKind.FIRED);
        for (String error : List.of("update_failed", "team_added_to_org", "external_channel_migrating")) {
            slack.play(Fault.okFalse(error));
            assertThat(deliver(2, ChangeKind.RESOLVED)).as(error).isInstanceOf(DeliveryResult.Retry.class);
        }
    }

    @Test
    void changesGoToTheChannelOfTheConfiguration(Vertx vertx) throws Exception {
        deliver(1, ChangeKind.FIRED);
        receiver = receiver(vertx, "xoxb-fake", "C0456");
        assertThat(deliver(2, ChangeKind.ESCALATED).text()).startsWith("posted C0456 ");
        deliver(3, ChangeKind.ACKNOWLEDGED);
        assertThat(slack.posts()).hasSize(2);
        assertThat(slack.replies()).extracting(one -> one.getString("channel")).containsExactly("C0456");

        slack.archive("C0456");
        assertThat(deliver(4, ChangeKind.RESOLVED).text())
                .endsWith("the channel is archived: restore it, or set another channel");
    }
}
