package io.tocsin.notify.slack;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.bus.Failure;
import io.tocsin.connect.ConnectFixtures;
import io.tocsin.connect.Connector;
import io.tocsin.fake.FakeSlack;
import io.tocsin.fake.SignedRequest;
import io.tocsin.notify.Answer;
import io.tocsin.notify.Eventually;
import io.tocsin.notify.FakeAnswers;
import io.tocsin.notify.FencingCheck;
import io.tocsin.notify.NotifyFixtures;
import io.tocsin.notify.ReceiverAnswer;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.notify.template.WordingSettings;
import io.tocsin.platform.call.TestPorts;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.platform.secret.Secret;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class SlackAnswerVerticleTest {
    private FakeSlack slack;
    private final TestPorts ports = TestPorts.create();
    private FakeAnswers answers;
    private SlackAppReceiver receiver;
    private SlackAnswerVerticle verticle;
    private volatile boolean servedHere;

    @BeforeEach
    void setUp(Vertx vertx) throws Exception {
        slack = FakeSlack.start(vertx, () -> SampleNotifications.T0);
        answers = new FakeAnswers(vertx, ports);
        SlackSettings settings = new SlackSettings(
                "slack",
                null,
                null,
                Secret.of("xoxb-fake"),
                "C0123",
                slack.api(),
                new SlackAnswerSettings(
                        Secret.of(SignedRequest.SECRET), Secret.of("xapp-fake"), Map.of("U012ABC", "ann")),
                WordingSettings.BUILT_IN,
                false,
                false,
                Map.of());
        Connector connector = ConnectFixtures.connector(vertx);
        receiver = new SlackAppReceiver(
                settings,
                NotifyFixtures.receiverServices(
                        connector,
                        () -> SampleNotifications.T0,
                        FencingCheck.ALWAYS,
                        alertId -> CompletableFuture.completedStage(
                                List.of(Map.of("channel", "C0123", "ts", "1503435956.000001")))));
        verticle = new SlackAnswerVerticle(
                List.of(settings),
                connector,
                new ManualClock(SampleNotifications.T0),
                any -> servedHere,
                ports.slack,
                ports.answers);
        verticle.recheck(); // members may change before the start
        vertx.deployVerticle(verticle).toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
        deliver(1, ChangeKind.FIRED);
    }

    @AfterEach
    void theContractWasKept() {
        assertThat(slack.violations()).isEmpty();
    }

    private Notification deliver(int revision, ChangeKind change) throws Exception {
        Notification notification = SampleNotifications.notification("slack", "n1", revision, change);
        receiver.deliver(notification).toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
        return notification;
    }

    private List<String> buttons() {
        return FakeSlack.buttons(slack.posts().values().iterator().next()).stream()
                .map(button -> button.getJsonObject("text").getString("text"))
                .toList();
    }

    @Test
    void messageHasTheButtonsThatApply() throws Exception {
        assertThat(buttons()).containsExactly("Acknowledge", "Resolve", "Silence 2 h", "Escalate now");
        deliver(2, ChangeKind.ACKNOWLEDGED);
        assertThat(buttons()).containsExactly("Resolve", "Silence 2 h");
        deliver(3, ChangeKind.RESOLVED);
        assertThat(buttons()).isEmpty();
    }

    @Test
    void clickIsTheAnswerOfAnAccountAndCountsOnce() throws Exception {
        answers.reply(new JsonObject().put("acknowledged_by", "ann"));
        SignedRequest click = slack.click("Acknowledge", "U012ABC");
        assertThat(answers.send("slack", click)).isEqualTo("200");
        assertThat(answers.send("slack", click)).as("a repetition").isEqualTo("200");
        assertThat(answers.send("slack", slack.click("Resolve", "U099"))).isEqualTo("200");
        Eventually.await().until(() -> answers.taken().size() == 2);
        String alert = SampleNotifications.notification("slack", "n1", 1, ChangeKind.FIRED)
                .alertId();
        assertThat(answers.taken())
                .containsExactly(
                        new ReceiverAnswer(
                                "slack",
                                new Answer.Way("slack", false),
                                Answer.ACK,
                                alert,
                                "U012ABC",
                                "name of U012ABC",
                                "ann",
                                false,
                                true),
                        new ReceiverAnswer(
                                "slack",
                                new Answer.Way("slack", false),
                                Answer.RESOLVE,
                                alert,
                                "U099",
                                "name of U099",
                                null,
                                false,
                                true));
        assertThat(slack.toPersons()).isEmpty();
    }

    @Test
    void personWhoseClickHasNoEffectAloneGetsTheReason() throws Exception {
        answers.refuse(Failure.CONFLICT, "alert a-1 still holds: <!channel> is at 96 %");
        answers.send("slack", slack.click("Resolve", "U012ABC"));
        Eventually.await().until(() -> slack.toPersons().size() == 1);
        answers.reply(new JsonObject().put("acknowledged_by", "bob"));
        answers.send("slack", slack.click("Acknowledge", "U012ABC"));
        Eventually.await().until(() -> slack.toPersons().size() == 2);
        assertThat(slack.toPersons())
                .extracting(one -> one.getString("channel") + " " + one.getString("user") + " " + one.getString("text"))
                .containsExactly(
                        "C0123 U012ABC alert a-1 still holds: &lt;!channel&gt; is at 96 %",
                        "C0123 U012ABC bob already acknowledged this alert.");
    }

    @Test
    void personWhoAcknowledgesBetweenTwoReturnsLearnsWhatThatMeans() throws Exception {
        answers.reply(new JsonObject().put("state", "resolved").put("acknowledged_by", "ann"));
        answers.send("slack", slack.click("Acknowledge", "U012ABC"));
        Eventually.await().until(() -> slack.toPersons().size() == 1);
        assertThat(slack.toPersons().get(0).getString("text"))
                .isEqualTo(
                        "Acknowledged. The alert has resolved; if it comes back, its escalation starts from the beginning.");
    }

    @Test
    void personWhoEscalatesLearnsWhetherItWorked() throws Exception {
        answers.reply(new JsonObject());
        answers.send("slack", slack.click("Escalate now", "U012ABC"));
        Eventually.await().until(() -> slack.toPersons().size() == 1);
        answers.refuse(Failure.CONFLICT, "there is no one else to escalate to");
        answers.send("slack", slack.click("Escalate now", "U012ABC"));
        Eventually.await().until(() -> slack.toPersons().size() == 2);
        assertThat(answers.taken()).extracting(ReceiverAnswer::what).containsOnly(Answer.NEXT_PERSON);
        assertThat(slack.toPersons())
                .extracting(one -> one.getString("text"))
                .containsExactly("Escalated. Someone else is being notified.", "there is no one else to escalate to");
    }

    @Test
    void silenceIsPostedInTheThread() throws Exception {
        answers.reply(new JsonObject().put("ends_at", "2026-11-23T15:30:00Z"));
        answers.send("slack", slack.click("Silence 2 h", "U012ABC"));
        Eventually.await().until(() -> slack.replies().size() == 1);
        assertThat(slack.replies().get(0).getString("text")).isEqualTo("🔕 ann silences this alert until 15:30 UTC");
        assertThat(slack.replies().get(0).getString("thread_ts")).isEqualTo("1503435956.000001");
    }

    @Test
    void forgedOldAndTruncatedRequestsChangeNothing() throws Exception {
        SignedRequest click = slack.click("Acknowledge", "U012ABC");
        Buffer half = click.body().slice(0, click.body().length() / 2);
        assertThat(answers.send("slack", click.with(half))).startsWith("401 X-Slack-Signature: is wrong");
        assertThat(answers.send("slack", click.forged("X-Slack-Signature", "v0=00")))
                .startsWith("401 X-Slack-Sig");
        assertThat(answers.send("slack", click.forged("X-Slack-Signature", null)))
                .startsWith("401 ");
        assertThat(answers.send("slack", click.forged("X-Slack-Request-Timestamp", "1531420618")))
                .startsWith("401 X-Slack-Request-Timestamp: is ");
        assertThat(answers.send("slack", SignedRequest.slack(half.toString(), SampleNotifications.T0)))
                .startsWith("400 body: has no field payload");
        assertThat(answers.send("slack", SignedRequest.slack("payload=%7B%7D", SampleNotifications.T0)))
                .as("something else that people do in Slack")
                .isEqualTo("200");
        assertThat(answers.taken()).isEmpty();
    }

    private void serve(boolean here) {
        servedHere = here;
        verticle.recheck();
    }

    private void connections(int count) {
        Eventually.await().until(() -> slack.connections().size() == count);
    }

    @Test
    void socketModeBringsTheSameClicks() {
        answers.reply(new JsonObject().put("acknowledged_by", "ann"));
        serve(true);
        connections(1);
        slack.clickBySocket("Acknowledge", "U012ABC");
        slack.send(new JsonObject().put("type", "events_api").put("envelope_id", "other"));
        Eventually.await().until(() -> slack.acknowledged().size() == 2);
        assertThat(slack.acknowledged()).containsExactly("e0", "other");
        Eventually.await().until(() -> answers.taken().size() == 1);
        assertThat(answers.taken().get(0).account()).isEqualTo("ann");
    }

    @Test
    void nextSocketIsOpenBeforeTheLastOneEnds() {
        serve(true);
        connections(1);
        slack.send(new JsonObject().put("type", "disconnect").put("reason", "refresh_requested"));
        connections(2);
        assertThat(slack.connections().get(0).isClosed()).isFalse();
        slack.clickBySocket("Resolve", "U012ABC");
        Eventually.await().until(() -> answers.taken().size() == 1);
    }

    @Test
    void oneMemberHoldsTheSocket() {
        serve(true);
        connections(1);
        serve(false);
        Eventually.await().until(() -> slack.connections().get(0).isClosed());
    }
}
