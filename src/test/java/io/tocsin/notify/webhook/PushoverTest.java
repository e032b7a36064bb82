package io.tocsin.notify.webhook;

import static io.tocsin.notify.SampleNotifications.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.connect.ConnectFixtures;
import io.tocsin.fake.FakePushover;
import io.tocsin.fake.Fault;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Incident;
import io.tocsin.model.Severity;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.DeliveryResult.Delivered;
import io.tocsin.notify.DeliveryResult.GiveUp;
import io.tocsin.notify.DeliveryResult.Retry;
import io.tocsin.notify.Digest;
import io.tocsin.notify.FencingCheck;
import io.tocsin.notify.Receiver;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.notify.TestReceivers;
import io.tocsin.oncall.Recipients;
import io.tocsin.store.outbox.DeliveryPlan;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Notification;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What rings at Pushover, and until when. Each message is sent by a new receiver, as after a restart. */
@ExtendWith(VertxExtension.class)
class PushoverTest {
    private static final String N1 = "🚨 n1: memory at 96 %";

    @TempDir
    Path folder;

    private final Map<String, List<Map<String, String>>> accepted = new ConcurrentHashMap<>();
    private Vertx vertx;
    private FakePushover pushover;
    private String name = "ann";
    private boolean sendResolved = true;
    private String token = FakePushover.TOKEN;
    private String user = FakePushover.USER;

    @BeforeEach
    void start(Vertx vertx) {
        this.vertx = vertx;
        pushover = new FakePushover(vertx, () -> T0);
    }

    @AfterEach
    void contractIsKept() {
        assertThat(pushover.violations()).isEmpty();
    }

    private Receiver receiver() throws Exception {
        Path file = Files.writeString(
                folder.resolve("tocsin.yaml"), """
                receivers:
                  %s: {type: webhook, preset: pushover, url: "%s", link: "https://tocsin.example.org", fields: {token: %s, user: %s}, send_resolved: %s}
                """.formatted(name, pushover.url(), token, user, sendResolved));
        return TestReceivers.of(
                ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE).settings().receivers().stream()
                        .filter(one -> one.name().equals(name))
                        .findAny()
                        .orElseThrow(),
                new ReceiverServices(
                        ConnectFixtures.connector(vertx),
                        () -> T0,
                        FencingCheck.ALWAYS,
                        id -> CompletableFuture.completedStage(accepted.getOrDefault(id, List.of())),
                        one -> Optional.of("/answer/x")
                                .filter(any -> one.alert().open()),
                        () -> new Recipients(Set.of())));
    }

    private DeliveryResult deliver(Notification... all) throws Exception {
        Receiver receiver = receiver();
        Promise<DeliveryResult> done = Promise.promise();
        vertx.runOnContext(turn -> Future.succeededFuture()
                .compose(any ->
                        all.length == 1 ? receiver.deliver(all[0]) : receiver.deliver(new Digest(List.of(all), T0)))
                .onComplete(done));
        DeliveryResult result = done.future().await();
        assertThat(result.text()).doesNotContain("SECRETMARK");
        if (result instanceof Delivered) {
            for (Notification one : all) {
                accepted.computeIfAbsent(one.alertId(), id -> new CopyOnWriteArrayList<>())
                        .add(0, result.progress());
            }
        }
        return result;
    }

    @Test
    void messageAboutAGroupNamesWhatFitsAndCountsTheRest() throws Exception {
        deliver(SampleNotifications.crashingPods().notifications().toArray(Notification[]::new));
        assertThat(pushover.received().get(0).get("message")).contains(SampleNotifications.crashingPodTitles());

        deliver(IntStream.range(0, 15)
                .mapToObj(i ->
                        SampleNotifications.ofPrometheus("Broken", "It is " + "very ".repeat(15) + "bad", "pod=p" + i))
                .toArray(Notification[]::new));
        List<String> lines = pushover.received().get(1).get("message").lines().toList();
        assertThat(lines).last().isEqualTo(15 - (lines.size() - 2) + " more: see Tocsin's page");
    }

    @Test
    void withoutSendResolvedAnEndStillStopsTheRinging() throws Exception {
        sendResolved = false;
        deliver(change("n1", ChangeKind.FIRED));
        assertThat(pushover.ringing()).hasSize(1);
        deliver(change("n1", ChangeKind.RESOLVED));
        assertThat(pushover.ringing()).isEmpty();
        assertThat(pushover.received()).hasSize(1);
    }

    @Test
    void quietNewsOfACauseLeavesThePageRinging() throws Exception {
        deliver(change("n1", ChangeKind.FIRED));
        deliver(change("n1", ChangeKind.FIRED).following(false, false).because(ChangeReason.CONSEQUENCES));
        assertThat(pushover.ringing()).hasSize(1);
        assertThat(pushover.received()).extracting(one -> one.get("priority")).containsExactly("2", "-1");
    }

    @Test
    void endAfterAShiftStopsTheRingingWithoutAMessage() throws Exception {
        deliver(change("n1", ChangeKind.FIRED));
        assertThat(pushover.ringing()).hasSize(1);
        deliver(change("n1", ChangeKind.RESOLVED).as(ChangeKind.RESOLVED, DeliveryPlan.ONLY_CANCELS));
        assertThat(pushover.ringing()).isEmpty();
        assertThat(pushover.received()).hasSize(1);
    }

    @Test
    void pushServicesCountAsPhonesAndChatsDoNot() throws Exception {
        Path file = Files.writeString(folder.resolve("tocsin.yaml"), """
                receivers:
                  pushover: {type: webhook, preset: pushover, url: "%1$s", fields: {token: %2$s, user: %3$s}}
                  gotify: {type: webhook, preset: gotify, url: "%1$s", fields: {token: %2$s}}
                  ntfy: {type: webhook, preset: ntfy, url: "%1$s"}
                  chat: {type: webhook, preset: mattermost, url: "%1$s"}
                """.formatted(pushover.url(), token, user));
        assertThat(ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE)
                        .settings()
                        .receivers())
                .filteredOn(one -> one.deliveryTraits().filter().goesToPhone())
                .extracting(one -> one.name())
                .containsExactlyInAnyOrder("pushover", "gotify", "ntfy");
    }

    private static Notification change(String node, ChangeKind change) {
        AlertState state = switch (change) {
            case ACKNOWLEDGED -> AlertState.ACKNOWLEDGED;
            case RESOLVED -> AlertState.RESOLVED;
            default -> AlertState.FIRING;
        };
        Severity severity = change == ChangeKind.FELL ? Severity.WARNING : Severity.CRITICAL;
        return SampleNotifications.notification("ann", SampleNotifications.alert(node, severity, state, 1), change)
                .following(change == ChangeKind.FIRED, false);
    }

    private static Notification[] storm(ChangeKind change) {
        return IntStream.range(0, 300).mapToObj(i -> change("s" + i, change)).toArray(Notification[]::new);
    }

    @ParameterizedTest
    @EnumSource(names = {"ACKNOWLEDGED", "RESOLVED", "FELL"})
    void criticalAlertRingsOnceUntilItNeedsNobodyAnyMore(ChangeKind end) throws Exception {
        deliver(change("n1", ChangeKind.FIRED));
        assertThat(pushover.received().get(0)).containsEntry("url", "https://tocsin.example.org/answer/x");
        assertThat(pushover.ringing()).containsExactly(N1);
        deliver(change("n1", ChangeKind.ESCALATED));
        deliver(change("n2", ChangeKind.FIRED));
        assertThat(pushover.ringing()).containsExactly("🚨 Escalated: n1: memory at 96 %", "🚨 n2: memory at 96 %");

        assertThat(deliver(change("n1", end))).isEqualTo(new Delivered("HTTP 200"));

        assertThat(pushover.ringing()).containsExactly("🚨 n2: memory at 96 %");
        assertThat(pushover.received().get(3)).containsEntry("priority", end == ChangeKind.FELL ? "0" : "-1");
    }

    @Test
    void acknowledgementForOneReceiverLeavesAnotherOfTheSameApplicationRinging() throws Exception {
        deliver(change("n1", ChangeKind.FIRED));
        name = "bob";
        deliver(change("n1", ChangeKind.FIRED));
        deliver(change("n1", ChangeKind.ACKNOWLEDGED));
        assertThat(pushover.ringing()).containsExactly(N1);
    }

    @Test
    void acknowledgementOfACauseCancelsTheMessageThatItContinues() throws Exception {
        Notification consequence = change("n1", ChangeKind.FIRED);
        deliver(consequence);
        Notification cause = change("switch", ChangeKind.ACKNOWLEDGED);
        deliver(cause.with(cause.alert().in(Incident.of(cause.alert()).continuing(consequence.alertId()))));
        assertThat(pushover.ringing()).isEmpty();
    }

    @Test
    void stormRingsOnceAndItsEndCancelsOnlyWhatRings() throws Exception {
        Notification[] storm = storm(ChangeKind.FIRED);
        deliver(storm[299]);
        deliver(List.of(storm).subList(0, 299).toArray(Notification[]::new));
        deliver(change("n1", ChangeKind.FIRED));
        assertThat(pushover.ringing()).hasSize(3);

        deliver(storm(ChangeKind.RESOLVED));

        assertThat(pushover.ringing()).containsExactly(N1);
        assertThat(pushover.requests()).as("four messages, two cancellations").isEqualTo(6);
    }

    @Test
    void messageWhoseResponseWasLostIsReplacedByItsRepetition() throws Exception {
        pushover.play(Fault.resetAfterAccepting());
        Notification fired = change("n1", ChangeKind.FIRED);
        DeliveryResult lost = deliver(fired);
        assertThat(lost).isInstanceOf(Retry.class);
        deliver(SampleNotifications.answered(fired, new Notification.Attempt(T0, 0, "retry", lost.text())));
        assertThat(pushover.received()).hasSize(2);
        assertThat(pushover.ringing()).containsExactly(N1);
    }

    @Test
    void failedCancellationIsRetriedButHoldsNoEscalationBack() throws Exception {
        deliver(change("n1", ChangeKind.FIRED));
        pushover.play(Fault.serverError());
        assertThat(deliver(change("n1", ChangeKind.ESCALATED)).text())
                .startsWith("HTTP 200; an earlier message may still repeat: HTTP 500");

        pushover.play(Fault.serverError());
        assertThat(((Retry) deliver(change("n1", ChangeKind.ACKNOWLEDGED))).after())
                .contains(Duration.ofSeconds(5));
        assertThat(pushover.received()).hasSize(2);
        deliver(change("n1", ChangeKind.ACKNOWLEDGED));
        assertThat(pushover.ringing()).isEmpty();
    }

    @Test
    void plainMessageRingsToo() throws Exception {
        pushover.play(Fault.answer(400, "{\"url\":\"invalid\",\"errors\":[\"url is too long\"],\"status\":0}"));
        Notification fired = change("n1", ChangeKind.FIRED);
        DeliveryResult refused = deliver(fired);
        deliver(SampleNotifications.answered(
                fired, new Notification.Attempt(T0, 0, "retry", refused.text(), refused.progress())));
        assertThat(pushover.ringing()).containsExactly(N1);
    }

    @Test
    void textStaysTextAndFits() throws Exception {
        Alert alert = SampleNotifications.alert(
                "n1", Severity.WARNING, AlertState.FIRING, 1, "a&priority=2&html=1 <b> ".repeat(200), Map.of());
        Incident many = new Incident(alert.id(), List.of("x".repeat(900)), 3);
        deliver(SampleNotifications.notification("ann", alert.in(many), ChangeKind.FIRED));
        assertThat(pushover.received().get(0)).containsEntry("priority", "0").doesNotContainKey("html");
        assertThat(pushover.received().get(0).get("message")).startsWith("a&priority=2&html=1 <b> a");
    }

    @Test
    void whatNoRepetitionWouldChangeIsRefusedWithTheReason() throws Exception {
        Notification fired = change("n1", ChangeKind.FIRED);
        deliver(fired);
        pushover.useUp();
        assertThat(deliver(change("n1", ChangeKind.RESOLVED)))
                .isEqualTo(new GiveUp("HTTP 429 application has exceeded its monthly limit"));
        assertThat(pushover.ringing()).isEmpty();
        user = FakePushover.USER_WITHOUT_DEVICE;
        assertThat(deliver(fired)).isEqualTo(new GiveUp("HTTP 200 no active devices to send to"));
        user = "uSECRETMARKwrong";
        assertThat(deliver(fired)).isEqualTo(new GiveUp("HTTP 400 user identifier is invalid"));
        token = "aSECRETMARKwrong";
        assertThat(deliver(fired)).isEqualTo(new GiveUp("HTTP 400 application token is invalid"));
    }
}
