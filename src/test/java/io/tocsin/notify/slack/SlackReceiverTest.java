package io.tocsin.notify.slack;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.FreePorts;
import io.tocsin.connect.ConnectFixtures;
import io.tocsin.fake.FakeSlack;
import io.tocsin.fake.Fault;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertBuilder;
import io.tocsin.model.AlertState;
import io.tocsin.model.Resolution;
import io.tocsin.model.Severity;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Digest;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.notify.template.TemplateFixtures;
import io.tocsin.notify.template.WordingSettings;
import io.tocsin.platform.secret.Secret;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class SlackReceiverTest {
    private volatile Instant now = SampleNotifications.T0;
    private FakeSlack slack;
    private SlackReceiver receiver;

    @BeforeEach
    void setUp(Vertx vertx) {
        slack = FakeSlack.start(vertx, () -> now);
        receiver = receiver(vertx, slack.url("SECRETMARKhook"));
    }

    private SlackReceiver receiver(Vertx vertx, String url) {
        return new SlackReceiver(
                SlackFixtures.slackSettings("slack", Secret.of(url), "http://127.0.0.1:8626"),
                ReceiverServices.of(ConnectFixtures.connector(vertx), () -> now));
    }

    @AfterEach
    void theContractWasKept() {
        assertThat(slack.violations()).isEmpty();
    }

    private DeliveryResult deliver(Notification notification) {
        now = now.plusSeconds(1);
        try {
            DeliveryResult outcome = receiver.deliver(notification)
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get(60, TimeUnit.SECONDS);
            assertThat(outcome.text()).doesNotContain("SECRETMARK");
            return outcome;
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private DeliveryResult fired() {
        return deliver(SampleNotifications.notification("slack", "n1", 1, ChangeKind.FIRED));
    }

    private String blocks(int message) {
        return slack.messages().get(message).getJsonArray("attachments").encode();
    }

    @Test
    void messageNamesAChannelOnlyIfOneIsConfigured(Vertx vertx) {
        fired();
        SlackSettings legacy = SlackFixtures.slackSettings("slack", Secret.of(slack.url()), null, null, "#db", null);
        receiver = new SlackReceiver(legacy, ReceiverServices.of(ConnectFixtures.connector(vertx), () -> now));
        fired();
        assertThat(slack.messages()).extracting(one -> one.getString("channel")).containsExactly(null, "#db");
    }

    @Test
    void firingAlertHasFieldsColourAndLink() {
        assertThat(fired()).isEqualTo(new DeliveryResult.Delivered("ok"));
        JsonObject message = slack.messages().get(0);
        assertThat(message.getString("text")).startsWith("🚨 n1: memory at 96 %");
        assertThat(message.getBoolean("link_names")).isFalse();
        assertThat(message.getJsonArray("attachments").getJsonObject(0).getString("color"))
                .isEqualTo("danger");
        String id = SampleNotifications.alert("n1", Severity.CRITICAL, AlertState.FIRING, 1)
                .id();
        assertThat(blocks(0))
                .contains(
                        "🚨 n1: memory at 96 %",
                        "Value: 96 % (max 85 %)\\nCritical since 13:30 UTC",
                        "<http://127.0.0.1:8626/#/alerts/" + id + "|Open in Tocsin>")
                .doesNotContain("docs/runbooks", "tocsin ack");
    }

    @Test
    void addressesOfOtherSystemsAreLinks() {
        Map<String, Object> context = Map.of(
                "runbook_url", "https://r.example.org/disk", "generator_url", "http://prometheus:9090/graph?a=1&b=2");
        Alert alert = SampleNotifications.alert("n1", Severity.CRITICAL, AlertState.FIRING, 1, "full", context);
        deliver(SampleNotifications.notification("slack", alert, ChangeKind.FIRED));
        assertThat(blocks(0))
                .contains("<https://r.example.org/disk|Runbook>", "<http://prometheus:9090/graph?a=1&amp;b=2|Source>")
                .doesNotContain("docs/runbooks/memory.md");
    }

    @Test
    void longAddressesDoNotMakeTheLayoutInvalid() {
        String query = "/graph?expr=" + "x".repeat(900);
        Map<String, Object> context = new HashMap<>();
        for (String name : List.of("dashboard", "generator", "panel", "silence")) {
            context.put(name + "_url", "https://" + name + ".example.org" + query);
        }
        Alert alert = SampleNotifications.alert("n1", Severity.CRITICAL, AlertState.FIRING, 1, "full", context);
        assertThat(deliver(SampleNotifications.notification("slack", alert, ChangeKind.FIRED)))
                .isInstanceOf(DeliveryResult.Delivered.class);
        assertThat(blocks(0)).contains("|Open in Tocsin>", "|Dashboard>", "|Panel>");
    }

    @Test
    void messagesOfEveryChangeAndSeverityAreValid() {
        for (ChangeKind change : ChangeKind.values()) {
            for (Severity severity : Severity.values()) {
                for (AlertState state : AlertState.values()) {
                    Notification told = SampleNotifications.notification(
                            "slack", SampleNotifications.alert("n1", severity, state, 2), change);
                    assertThat(receiver.skips(told).isEmpty()).isEqualTo(change.told());
                    assertThat(deliver(told)).isInstanceOf(DeliveryResult.Delivered.class);
                }
            }
        }
    }

    @Test
    void resolutionIsSentOnlyIfTheStartWas() {
        assertThat(receiver.skips(SampleNotifications.notification("slack", "n1", 1, ChangeKind.RESOLVED)))
                .contains(new DeliveryResult.Skip("Slack was not notified of the alert"));
        assertThat(receiver.skips(SampleNotifications.notification("slack", "n1", 2, ChangeKind.RESOLVED)))
                .isEmpty();
    }

    @Test
    void messageNamesTheResponderAndTheEnd() {
        deliver(SampleNotifications.notification("slack", "n1", 2, ChangeKind.ACKNOWLEDGED));
        assertThat(blocks(0)).contains("Acknowledged by anna: n1: memory at 96 %", "on it");
        deliver(SampleNotifications.notification("slack", "n1", 3, ChangeKind.RESOLVED));
        assertThat(blocks(1))
                .contains(
                        "\"color\":\"good\"",
                        "✅ Resolved after 5 minutes: \\\"n1",
                        "A fresh reading is below the limit");
    }

    @Test
    void presentValueIsBesideTheValueAtTheStart() {
        Alert alert = AlertBuilder.like(SampleNotifications.alert("n1", Severity.CRITICAL, AlertState.FIRING, 2))
                .firedWith("memory at 89 %", 89.0)
                .alert();
        deliver(SampleNotifications.notification("slack", alert, ChangeKind.ESCALATED));
        assertThat(blocks(0)).contains("Value: 96 % (max 85 %)\\nWhen it fired: memory at 89 %");
        deliver(SampleNotifications.notification(
                "slack",
                AlertBuilder.like(alert)
                        .state(AlertState.RESOLVED)
                        .resolution(new Resolution(SampleNotifications.T0, "back to normal", null, 61.0, null))
                        .alert(),
                ChangeKind.RESOLVED));
        assertThat(blocks(1)).contains("Back to normal, now 61 %");
    }

    @Test
    void hostileTextInEveryFieldGivesValidMessages() {
        String evil = "<!channel> <@U1> <http://evil|x> & &lt; `b` *x* \u001b[31m\n\u202e ";
        for (int times : new int[] {1, 3, 10, 60, 400, 4000}) {
            String text = evil.repeat(times);
            Alert alert = SampleNotifications.alert(text, Severity.WARNING, AlertState.ACKNOWLEDGED, 1, text, Map.of());
            DeliveryResult outcome = deliver(SampleNotifications.notification("slack", alert, ChangeKind.FIRED));
            assertThat(outcome).isInstanceOf(DeliveryResult.Delivered.class);
        }
        slack.messages()
                .forEach(message -> assertThat(message.encode())
                        .doesNotContain("<!", "<@", "<http://evil", "\u001b", "\\u001B", "\u202e"));
    }

    @Test
    void refusedLayoutIsSentAgainAsPlainText() {
        slack.play(Fault.answer(400, "invalid_blocks"));
        Notification first = SampleNotifications.notification("slack", "n1", 1, ChangeKind.FIRED);
        DeliveryResult refused = deliver(first);
        assertThat(refused).isInstanceOf(DeliveryResult.Retry.class);
        Notification again = attempted(first, refused);
        assertThat(deliver(again)).isEqualTo(new DeliveryResult.Delivered("ok, as plain text"));
        assertThat(slack.messages().get(0).containsKey("attachments")).isFalse();
        slack.play(Fault.answer(400, "invalid_payload"));
        assertThat(deliver(again)).isInstanceOf(DeliveryResult.GiveUp.class);
    }

    private DeliveryResult deliver(List<Notification> together) {
        now = now.plusSeconds(1);
        return receiver.deliver(new Digest(together, now)).await();
    }

    @Test
    void digestCountsAllAlertsAndNamesTheMostSevere() {
        List<Notification> together = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            together.add(SampleNotifications.notification(
                    "slack",
                    SampleNotifications.alert("n" + i, Severity.WARNING, AlertState.FIRING, 1),
                    ChangeKind.FIRED));
        }
        together.add(SampleNotifications.notification("slack", "worst", 2, ChangeKind.ESCALATED));
        assertThat(deliver(together)).isEqualTo(new DeliveryResult.Delivered("ok"));
        String id = together.get(300).alertId();
        assertThat(slack.messages().get(0).getString("text"))
                .startsWith("301 alerts, first worst: memory at 96 %")
                .contains("300 warnings fired");
        assertThat(blocks(0))
                .contains(
                        "300 warnings fired\\n1 critical alert escalated",
                        "🚨 `Escalated: worst: memory at 96 %`, for 1s",
                        "<http://127.0.0.1:8626/#/alerts/" + id + "|Open>",
                        "281 more: <http://127.0.0.1:8626|Tocsin's page>");
    }

    @Test
    void digestDistinguishesItsAlertsAndHasTheTextOfTheConfiguration(Vertx vertx) {
        WordingSettings wording = TemplateFixtures.wordingSettings(null, "<!channel> kubectl logs {{labels.pod}}");
        receiver = new SlackReceiver(
                new SlackSettings(
                        "slack", Secret.of(slack.url()), null, null, null, null, null, wording, false, false, Map.of()),
                ReceiverServices.of(ConnectFixtures.connector(vertx), () -> now));
        deliver(SampleNotifications.crashingPods().notifications());
        assertThat(blocks(0))
                .contains(SampleNotifications.crashingPodTitles())
                .contains("\\n`&lt;!channel&gt; kubectl logs cart-5`");
    }

    @Test
    void digestOfHostileTextIsValidInBothForms() {
        String evil = "<!channel> <@U1> <http://evil|x> & &lt; `b` *x* \u001b[31m\n".repeat(60);
        List<Notification> together = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            Alert alert = SampleNotifications.alert(evil + i, Severity.WARNING, AlertState.FIRING, 1, evil, Map.of());
            together.add(SampleNotifications.notification("slack", alert, ChangeKind.FIRED));
        }
        assertThat(deliver(together)).isInstanceOf(DeliveryResult.Delivered.class);
        together.set(7, attempted(together.get(7), DeliveryResult.Retry.asPlainText("HTTP 400")));
        assertThat(deliver(together)).isEqualTo(new DeliveryResult.Delivered("ok, as plain text"));
    }

    private static Notification attempted(Notification notification, DeliveryResult result) {
        return SampleNotifications.answered(
                notification,
                new Notification.Attempt(SampleNotifications.T0, 3, "retry", result.text(), result.progress()));
    }

    @Test
    void permanentErrorsAreNotRetried() {
        slack.play(
                Fault.gone(),
                Fault.answer(403, "invalid_token"),
                Fault.answer(404, "no_service"),
                Fault.okFalse("channel_not_found"));
        for (int i = 0; i < 4; i++) {
            assertThat(fired()).isInstanceOf(DeliveryResult.GiveUp.class);
        }
        assertThat(fired()).isInstanceOf(DeliveryResult.Delivered.class);
    }

    @Test
    void temporaryErrorsAreRetried() {
        Fault[] faults = {
            Fault.serverError(),
            Fault.badGateway(),
            Fault.page(),
            Fault.hugeBody(),
            Fault.reset(),
            Fault.resetAfterAccepting(),
            Fault.answer(408, ""),
            Fault.redirect("http://127.0.0.1:1/")
        };
        for (Fault fault : faults) {
            slack.play(fault);
            assertThat(fired()).as("%s", fault.status()).isInstanceOf(DeliveryResult.Retry.class);
        }
        assertThat(slack.requests()).isEqualTo(faults.length);
    }

    @Test
    void rateLimitIsRespectedInEveryForm() {
        Instant until = now.plusSeconds(121).truncatedTo(ChronoUnit.SECONDS);
        slack.play(Fault.rateLimited(Duration.ofSeconds(7)));
        assertThat(fired()).isEqualTo(retry("HTTP 429 Request Limit Exceeded", 7));
        now = now.plusSeconds(10);
        slack.play(Fault.rateLimitedUntil(until));
        assertThat(fired()).isEqualTo(retry("HTTP 429 Request Limit Exceeded", 109));
        now = now.plusSeconds(200);
        slack.play(Fault.rateLimitedInBody(3), Fault.rateLimited(), Fault.okFalse("rate_limited"));
        assertThat(((DeliveryResult.Retry) fired()).after()).contains(Duration.ofSeconds(3));
        assertThat(((DeliveryResult.Retry) fired()).after()).contains(Duration.ofSeconds(30));
        assertThat(((DeliveryResult.Retry) fired()).after()).contains(Duration.ofSeconds(30));
    }

    private static DeliveryResult retry(String reason, int seconds) {
        return new DeliveryResult.Retry(reason, Optional.of(Duration.ofSeconds(seconds)));
    }

    @Test
    void addressInAResponseIsNotQuoted() {
        slack.play(Fault.answer(403, "no access to {request}"));
        assertThat(fired().text()).contains("no access to").doesNotContain("SECRETMARK", "B0000");
    }

    @Test
    void unreachableServerIsRetriedAndNoSecretIsNamed(Vertx vertx) {
        receiver = receiver(vertx, "http://127.0.0.1:" + FreePorts.free() + "/services/T0000/B0000/SECRETMARKhook");
        assertThat(fired()).isInstanceOf(DeliveryResult.Retry.class);
    }
}
