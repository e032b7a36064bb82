package io.tocsin.notify.slack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.config.Settings;
import io.tocsin.connect.ConnectFixtures;
import io.tocsin.fake.FakeSlack;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Digest;
import io.tocsin.notify.FencingCheck;
import io.tocsin.notify.NotifyFixtures;
import io.tocsin.notify.Receiver;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.oncall.OnCall;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Circumstance;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Ann is on call in the week from 2 March, then bob, and then cem, whose id at Slack is unknown. */
@ExtendWith(VertxExtension.class)
class SlackMentionsTest {
    private static final String IDS = "mention: {ann: U012ABC, bob: U034DEF}";

    @TempDir
    Path folder;

    private final List<Map<String, String>> progress = new ArrayList<>();
    private Instant now = Instant.parse("2026-03-03T12:00:00Z");
    private Vertx vertx;
    private FakeSlack slack;

    @BeforeEach
    void start(Vertx running) {
        vertx = running;
        slack = FakeSlack.start(vertx, () -> now);
    }

    @AfterEach
    void theContractWasKept() {
        assertThat(slack.violations()).isEmpty();
    }

    private Receiver receiver(String keys) throws Exception {
        Path file = Files.writeString(folder.resolve("tocsin.yaml"), """
                receivers: {slack: {%s}}
                oncall:
                  rotas: {db: {people: [ann, bob, cem], from: "2026-03-02"}}
                  people: {ann: {receivers: [slack]}, bob: {receivers: [slack]}, cem: {receivers: [slack]}}
                """.formatted(keys));
        Settings settings =
                ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE).settings();
        return new SlackKind()
                .create(
                        (SlackSettings) settings.receivers().get(1),
                        NotifyFixtures.receiverServices(
                                        ConnectFixtures.connector(vertx),
                                        () -> now,
                                        FencingCheck.ALWAYS,
                                        id -> CompletableFuture.completedStage(List.copyOf(progress)))
                                .withOnCall(new OnCall(Set.of("slack"), settings.onCall())));
    }

    private Receiver webhook() throws Exception {
        return receiver("url: \"" + slack.url() + "\", " + IDS);
    }

    private static Notification asking(String rota, String node, int revision, ChangeKind change) {
        Notification one = SampleNotifications.notification("slack", node, revision, change);
        return new Notification(
                one.alert(),
                "slack",
                change,
                null,
                "<@U999> <!channel> @here",
                revision == 1,
                false,
                true,
                false,
                one.createdAt(),
                NotificationState.PENDING,
                null,
                one.createdAt(),
                List.of(),
                List.of(Circumstance.asks(rota)));
    }

    private void sent(Future<DeliveryResult> delivery, Duration pause) {
        DeliveryResult result = delivery.await();
        assertThat(result).isInstanceOf(DeliveryResult.Delivered.class);
        progress.add(0, result.progress());
        now = now.plus(pause);
    }

    private static String onCall(JsonObject message) {
        return Pattern.compile("On call: [^\"]*")
                .matcher(message.encode())
                .results()
                .map(MatchResult::group)
                .reduce("", String::concat);
    }

    @Test
    void messageMentionsWhoeverIsOnCallWhenItIsSent() throws Exception {
        Receiver receiver = webhook();
        for (int week = 0; week < 3; week++) {
            sent(receiver.deliver(asking("db", "n1", 2, ChangeKind.ESCALATED)), Duration.ofDays(7));
        }

        assertThat(slack.messages())
                .extracting(SlackMentionsTest::onCall)
                .containsExactly("On call: <@U012ABC>", "On call: <@U034DEF>", "On call: `cem`");
        assertThat(slack.messages()).noneMatch(one -> one.encode().contains("<@U999"));
    }

    @Test
    void messageAboutSeveralAlertsMentionsEachPersonOnce() throws Exception {
        List<Notification> all = List.of(
                asking("db", "n1", 1, ChangeKind.FIRED),
                asking("db", "n2", 1, ChangeKind.FIRED),
                asking("db/next", "n3", 1, ChangeKind.FIRED),
                asking("removed", "n4", 1, ChangeKind.FIRED));
        sent(webhook().deliver(new Digest(all, now)), Duration.ZERO);

        assertThat(onCall(slack.messages().get(0)))
                .isIn("On call: <@U012ABC>, <@U034DEF>", "On call: <@U034DEF>, <@U012ABC>");
    }

    @Test
    void nameInAnotherLetterCaseIsMentioned() throws Exception {
        Receiver receiver = receiver("url: \"" + slack.url() + "\", mention: {Ann: U012ABC}");
        sent(receiver.deliver(asking("db", "n1", 1, ChangeKind.FIRED)), Duration.ZERO);

        assertThat(onCall(slack.messages().get(0))).isEqualTo("On call: <@U012ABC>");
    }

    @Test
    void receiverWithoutIdsNamesNobody() throws Exception {
        sent(receiver("url: \"" + slack.url() + "\"").deliver(asking("db", "n1", 1, ChangeKind.FIRED)), Duration.ZERO);

        assertThat(onCall(slack.messages().get(0))).isEmpty();
    }

    @Test
    void appMentionsInItsReplyUntilSomebodyResponds() throws Exception {
        Receiver app = receiver("token: xoxb-fake, channel: C0123, api: \"" + slack.api() + "\", " + IDS);
        sent(app.deliver(asking("db", "n1", 1, ChangeKind.FIRED)), Duration.ZERO);
        assertThat(slack.posts().values()).extracting(SlackMentionsTest::onCall).containsExactly("On call: <@U012ABC>");

        sent(app.deliver(asking("db", "n1", 2, ChangeKind.ESCALATED)), Duration.ZERO);
        sent(app.deliver(asking("db", "n1", 3, ChangeKind.ACKNOWLEDGED)), Duration.ZERO);
        sent(app.deliver(asking("db", "n1", 4, ChangeKind.RESOLVED)), Duration.ZERO);

        assertThat(slack.replies())
                .extracting(SlackMentionsTest::onCall)
                .containsExactly("On call: <@U012ABC>", "", "");
        assertThat(slack.posts().values()).extracting(SlackMentionsTest::onCall).containsExactly("");
    }

    @Test
    void onlyAnIdIsAccepted() {
        assertThatThrownBy(() -> receiver("url: \"" + slack.url() + "\", mention: {ann: \"@ann\"}"))
                .hasMessageContaining("receivers.slack.mention.ann: is not the id of a member of Slack");
    }
}
