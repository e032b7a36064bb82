package io.tocsin.notify.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.connect.ConnectFixtures;
import io.tocsin.fake.FakeSlack;
import io.tocsin.model.Incident;
import io.tocsin.model.Suppression;
import io.tocsin.notify.FencingCheck;
import io.tocsin.notify.NotifyFixtures;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.notify.TestReceivers;
import io.tocsin.notify.slack.SlackFixtures;
import io.tocsin.notify.slack.SlackSettings;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.platform.secret.Secret;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What a channel reads if an alert about the node {@code early} is notified before its cause on {@code cause} fires. */
@ExtendWith(VertxExtension.class)
class OutageMessagesTest {
    private final MemoryOutbox outbox = new MemoryOutbox();
    private final ManualClock clock = new ManualClock(SampleNotifications.T0);
    private Vertx vertx;
    private FakeSlack slack;

    @BeforeEach
    void start(Vertx vertx) {
        this.vertx = vertx;
        slack = FakeSlack.start(vertx, clock::instant);
    }

    private void deploy(SlackSettings settings) {
        ReceiverServices services = NotifyFixtures.receiverServices(
                ConnectFixtures.connector(vertx),
                clock::instant,
                FencingCheck.ALWAYS,
                id -> outbox.progress("slack", id));
        vertx.deployVerticle(DispatchFixtures.dispatchVerticle(
                        settings,
                        TestReceivers.of(settings, services),
                        outbox,
                        clock,
                        new SimpleMeterRegistry(),
                        any -> {}))
                .await();
    }

    private void deployWebhook() {
        deploy(SlackFixtures.slackSettings("slack", Secret.of(slack.url()), null));
    }

    private void deployApp() {
        deploy(SlackFixtures.slackSettings("slack", null, null, Secret.of("xoxb-fake"), "C0123", slack.api()));
    }

    private void send(Notification notification) {
        outbox.add(notification);
        vertx.eventBus().send(Address.OUTBOX + "slack", null);
        await().until(() -> {
            clock.advanceIfAwaited(Duration.ofSeconds(1));
            return outbox.backlog("slack") == 0;
        });
    }

    private static Notification early(long revision, ChangeKind change) {
        return SampleNotifications.notification("slack", "early", revision, change);
    }

    private static Notification cause(long revision, ChangeKind change, boolean continues) {
        Notification one = SampleNotifications.notification("slack", "cause", revision, change);
        Incident naming = Incident.of(one.alert()).withConsequences(List.of("its consequence"), 0, List.of());
        return one.with(
                one.alert().in(continues ? naming.continuing(early(1, change).alertId()) : naming));
    }

    private static Notification endOfConsequence(Duration causeFiredAfter) {
        Notification end = early(3, ChangeKind.RESOLVED);
        String causeId = cause(1, ChangeKind.FIRED, false).alertId();
        return end.with(end.alert()
                .suppressed(new Suppression(
                        Suppression.Kind.CONSEQUENCE,
                        causeId,
                        null,
                        "",
                        SampleNotifications.T0.plus(causeFiredAfter),
                        null)));
    }

    private static Notification continued(Notification one) {
        String causeId = cause(1, ChangeKind.FIRED, false).alertId();
        return one.with(one.alert().in(Incident.of(one.alert()).continuedBy(causeId)));
    }

    private void playOutage(boolean continues, Duration causeFiredAfter) {
        send(early(1, ChangeKind.FIRED));
        send(cause(1, ChangeKind.FIRED, continues));
        Notification end = endOfConsequence(causeFiredAfter);
        send(continues ? continued(end) : end);
        send(cause(2, ChangeKind.RESOLVED, continues));
    }

    /** Each message as its node, with a mark if it tells an end. */
    private static List<String> shown(Collection<JsonObject> messages) {
        return messages.stream()
                .map(one -> one.getString("text"))
                .map(text ->
                        (text.contains("Resolved") ? "end of " : "") + (text.contains("early:") ? "early" : "cause"))
                .toList();
    }

    @Test
    void causeContinuesTheMessageAndOnlyItsEndIsTold() {
        deployWebhook();
        playOutage(true, Duration.ofSeconds(20));
        assertThat(shown(slack.messages())).containsExactly("early", "end of cause");
    }

    @Test
    void causeIsToldToAReceiverThatDoesNotKnowTheConsequence() {
        deployWebhook();
        send(cause(1, ChangeKind.FIRED, true));
        assertThat(shown(slack.messages())).containsExactly("cause");
    }

    @Test
    void endOfAConsequenceIsToldToAReceiverThatDoesNotKnowTheCause() {
        deployWebhook();
        send(early(1, ChangeKind.FIRED));
        send(endOfConsequence(Duration.ofSeconds(20)));
        assertThat(shown(slack.messages())).containsExactly("early", "end of early");
    }

    @Test
    void causeThatWasToldSoonAfterHasTheOnlyEnd() {
        deployWebhook();
        playOutage(false, Duration.ofSeconds(20));
        assertThat(shown(slack.messages())).containsExactly("early", "cause", "end of cause");
    }

    @Test
    void causeWhoseMessageHasNamedNoConsequenceLeavesItAnEndOfItsOwn() {
        deployWebhook();
        send(SampleNotifications.notification("slack", "cause", 1, ChangeKind.FIRED));
        send(early(1, ChangeKind.FIRED));
        send(endOfConsequence(Duration.ofSeconds(20)));
        assertThat(shown(slack.messages())).containsExactly("cause", "early", "end of early");
    }

    @Test
    void consequenceWhoseRetryArrivesAfterTheEndOfItsCauseHasAnEndOfItsOwn() {
        deployWebhook();
        send(cause(1, ChangeKind.FIRED, false));
        send(cause(2, ChangeKind.RESOLVED, false));
        Notification late = early(1, ChangeKind.FIRED);
        Notification.Attempt failed = new Notification.Attempt(SampleNotifications.T0, 0, "retry", "500");
        send(late.after(List.of(failed), late.state(), null, clock.instant()));
        send(endOfConsequence(Duration.ofSeconds(20)));
        assertThat(shown(slack.messages())).containsExactly("cause", "end of cause", "early", "end of early");
    }

    @Test
    void oldAlertHasAnEndOfItsOwn() {
        deployWebhook();
        playOutage(false, Duration.ofHours(1));
        assertThat(shown(slack.messages())).containsExactly("early", "cause", "end of early", "end of cause");
    }

    @Test
    void appChangesItsOneMessageToTheCause() {
        deployApp();
        playOutage(true, Duration.ofSeconds(20));
        assertThat(shown(slack.posts().values())).containsExactly("end of cause");
        assertThat(shown(slack.replies())).containsExactly("end of cause");
    }

    @Test
    void appShowsTheEndInEachMessageThatItHasPosted() {
        deployApp();
        playOutage(false, Duration.ofSeconds(20));
        assertThat(shown(slack.posts().values())).containsExactlyInAnyOrder("end of early", "end of cause");
    }

    @Test
    void causeThatWaitedIsToldIfTheEndOfTheConsequenceWasToldMeanwhile() {
        deployWebhook();
        send(early(1, ChangeKind.FIRED));
        send(continued(endOfConsequence(Duration.ofSeconds(20))));
        send(cause(1, ChangeKind.FIRED, true));
        assertThat(shown(slack.messages())).containsExactly("early", "end of early", "cause");
    }

    @Test
    void appPostsAnewAConsequenceThatStandsByItselfAgain() {
        deployApp();
        send(early(1, ChangeKind.FIRED));
        send(cause(1, ChangeKind.FIRED, true));
        send(continued(early(3, ChangeKind.FIRED)));
        send(continued(early(4, ChangeKind.RESOLVED)));
        assertThat(shown(slack.posts().values())).containsExactlyInAnyOrder("cause", "end of early");
    }
}
