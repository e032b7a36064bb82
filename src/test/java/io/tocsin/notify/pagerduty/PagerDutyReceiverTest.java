package io.tocsin.notify.pagerduty;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.connect.ConnectFixtures;
import io.tocsin.fake.FakePagerDuty;
import io.tocsin.fake.FakePagerDuty.State;
import io.tocsin.fake.Fault;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Incident;
import io.tocsin.model.Severity;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.FencingCheck;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.notify.template.WordingSettings;
import io.tocsin.platform.secret.Secret;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Notification;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class PagerDutyReceiverTest {
    private static final String KEY = "SECRETMARK0123456789abcdefabcdef";
    private static final String OPENED_SINCE = "the incident was opened again since";
    private static final Instant BEFORE = SampleNotifications.T0.minusSeconds(1);

    private FakePagerDuty pagerDuty;
    private PagerDutyReceiver receiver;

    @BeforeEach
    void setUp(Vertx vertx) {
        pagerDuty = FakePagerDuty.start(vertx);
        receiver = receiver(vertx);
    }

    private PagerDutyReceiver receiver(Vertx vertx) {
        return new PagerDutyReceiver(
                ConnectFixtures.connector(vertx),
                PagerDutyFixtures.pagerDutySettings(
                        "pagerduty", Secret.of(KEY), pagerDuty.url(), "http://127.0.0.1:8626/"),
                () -> SampleNotifications.T0,
                FencingCheck.ALWAYS);
    }

    @AfterEach
    void theContractWasKept() {
        assertThat(pagerDuty.violations()).isEmpty();
    }

    private DeliveryResult deliver(Notification notification) {
        assertThat(receiver.skips(notification)).isEmpty();
        DeliveryResult outcome = result(receiver.deliver(notification));
        assertThat(outcome.text()).doesNotContain("SECRETMARK");
        return outcome;
    }

    private static DeliveryResult result(Future<DeliveryResult> delivery) {
        try {
            return delivery.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private DeliveryResult deliver(long revision, ChangeKind change) {
        return deliver(SampleNotifications.notification("pagerduty", "n1", revision, change));
    }

    /** Skipped notifications take no capacity. */
    private void skips(Notification notification, String reason) {
        assertThat(receiver.skips(notification)).contains(new DeliveryResult.Skip(reason));
    }

    private void skips(long revision, ChangeKind change, String reason) {
        skips(SampleNotifications.notification("pagerduty", "n1", revision, change), reason);
    }

    private FakePagerDuty.Incident incident() {
        assertThat(pagerDuty.incidents()).hasSize(1);
        return pagerDuty.incidents().values().iterator().next();
    }

    @Test
    void alertIsOneIncidentFromStartToEnd() {
        deliver(1, ChangeKind.FIRED);
        assertThat(incident().state()).isEqualTo(State.TRIGGERED);
        deliver(2, ChangeKind.ACKNOWLEDGED);
        assertThat(incident().state()).isEqualTo(State.ACKED);
        deliver(3, ChangeKind.RESOLVED);
        assertThat(incident().state()).isEqualTo(State.RESOLVED);
        assertThat(incident().opened()).isEqualTo(1);
        assertThat(pagerDuty.incidents())
                .containsOnlyKeys(SampleNotifications.alert("n1", Severity.CRITICAL, AlertState.FIRING, 1)
                        .id());
    }

    @Test
    void teamThatIsAffectedAfterTheAcknowledgementGetsAnAcknowledgedIncident() {
        deliver(SampleNotifications.notification("pagerduty", "n1", 1, ChangeKind.ACKNOWLEDGED)
                .as(ChangeKind.ACKNOWLEDGED, "ann" + Incident.TAKEN));
        assertThat(incident().state()).isEqualTo(State.ACKED);
        assertThat(pagerDuty.events().get(0).encode()).contains("ann is working on the cause");
    }

    @Test
    void eventHasEveryKnownField() {
        deliver(1, ChangeKind.FIRED);
        JsonObject event = pagerDuty.events().get(0);
        JsonObject payload = event.getJsonObject("payload");
        assertThat(payload.getString("summary")).isEqualTo("n1: memory at 96 %");
        assertThat(payload.getString("source")).isEqualTo("n1");
        assertThat(payload.getString("severity")).isEqualTo("critical");
        assertThat(payload.getString("component")).isEqualTo("store");
        assertThat(payload.getString("group")).isEqualTo("default");
        assertThat(payload.getString("class")).isEqualTo("memory_usage");
        assertThat(payload.getString("timestamp")).isEqualTo("2026-11-23T13:30:00Z");
        JsonObject details = payload.getJsonObject("custom_details");
        assertThat(details.getDouble("value")).isEqualTo(96);
        assertThat(details.getJsonArray("rules").getString(0))
                .isEqualTo("threshold/memory.drl:12 memory is above 85 percent");
        assertThat(event.getJsonArray("links").encode()).contains("http://127.0.0.1:8626/#/alerts/");
    }

    @Test
    void escalationOpensAnUnknownIncidentAndSkipsAnOpenOne() {
        assertThat(deliver(1, ChangeKind.ESCALATED)).isInstanceOf(DeliveryResult.Delivered.class);
        skips(2, ChangeKind.ESCALATED, "the incident is already open at PagerDuty");
        skips(3, ChangeKind.ROUTED, "the incident is already open at PagerDuty");
    }

    @Test
    void escalationOpensTheIncidentThatAPersonResolvedTooEarly(Vertx vertx) {
        deliver(1, ChangeKind.FIRED);
        receiver = new PagerDutyReceiver(
                ConnectFixtures.connector(vertx),
                new PagerDutySettings(
                        "pagerduty",
                        Secret.of(KEY),
                        pagerDuty.url(),
                        null,
                        new PagerDutyAnswerSettings(Secret.of("webhook"), Map.of(), null, null),
                        WordingSettings.BUILT_IN,
                        false),
                () -> SampleNotifications.T0,
                FencingCheck.ALWAYS);
        deliver(2, ChangeKind.ESCALATED);
        assertThat(incident().triggers()).isEqualTo(2);
        skips(3, ChangeKind.ROUTED, "the incident is already open at PagerDuty");
    }

    @Test
    void resolutionOfAnUnknownIncidentIsNotSent() {
        skips(1, ChangeKind.RESOLVED, "PagerDuty was not notified of the alert");
        skips(1, ChangeKind.ACKNOWLEDGED, "PagerDuty was not notified of the alert");
    }

    @Test
    void changeOfSeverityUpdatesTheIncident() {
        Alert warning = SampleNotifications.alert("n1", Severity.WARNING, AlertState.FIRING, 1);
        deliver(SampleNotifications.notification("pagerduty", warning, ChangeKind.FIRED));
        deliver(2, ChangeKind.RAISED);
        assertThat(incident().payload().getString("severity")).isEqualTo("critical");
        assertThat(incident().opened()).isEqualTo(1);
    }

    @Test
    void risingSeverityNotifiesAgainAfterAnAcknowledgement() {
        deliver(1, ChangeKind.FIRED);
        deliver(2, ChangeKind.ACKNOWLEDGED);
        deliver(3, ChangeKind.FELL);
        assertThat(incident().state()).isEqualTo(State.ACKED);
        deliver(SampleNotifications.answered(
                SampleNotifications.notification("pagerduty", "n1", 4, ChangeKind.RAISED)));
        assertThat(incident().state()).isEqualTo(State.TRIGGERED);
        assertThat(incident().opened()).isEqualTo(2);
    }

    @Test
    void expiredAcknowledgementNotifiesAgain() {
        deliver(1, ChangeKind.FIRED);
        deliver(2, ChangeKind.ACKNOWLEDGED);
        deliver(3, ChangeKind.ACK_EXPIRED);
        assertThat(incident().state()).isEqualTo(State.TRIGGERED);
        assertThat(incident().opened()).isEqualTo(2);
    }

    @Test
    void secondWithdrawalWithinASecondPagesAgain() {
        deliver(1, ChangeKind.FIRED);
        deliver(2, ChangeKind.ACKNOWLEDGED);
        deliver(3, ChangeKind.ACK_EXPIRED);
        deliver(4, ChangeKind.ACKNOWLEDGED);
        Alert alert = SampleNotifications.alert("n1", Severity.CRITICAL, AlertState.FIRING, 5);
        deliver(SampleNotifications.notification(
                "pagerduty", alert, ChangeKind.ACK_EXPIRED, SampleNotifications.T0.plusMillis(300)));
        assertThat(incident().state()).isEqualTo(State.TRIGGERED);
    }

    private static Notification afterSilence(String node, long revision) {
        Alert alert = SampleNotifications.alert(node, Severity.CRITICAL, AlertState.FIRING, revision)
                .in(new Incident("shared", List.of(), 0));
        return SampleNotifications.notification("pagerduty", alert, ChangeKind.FIRED)
                .because(ChangeReason.RELEASED);
    }

    /** Without a webhook, Tocsin does not know that people have acknowledged the incident at PagerDuty. */
    @Test
    void endOfASilenceNotifiesAgainOnceForAnIncident() {
        deliver(afterSilence("n1", 1));
        deliver(afterSilence("n2", 1));
        deliver(afterSilence("n1", 2));
        deliver(afterSilence("n2", 2));
        assertThat(incident().opened()).isEqualTo(2);
        assertThat(incident().triggers()).isEqualTo(2);
    }

    @Test
    void incidentThatWasNotOpenedAgainIsTriedAgain() {
        deliver(afterSilence("n1", 1));
        pagerDuty.play(Fault.serverError());
        assertThat(deliver(afterSilence("n1", 2))).isInstanceOf(DeliveryResult.Retry.class);
        deliver(afterSilence("n1", 2));
        assertThat(incident().opened()).isEqualTo(2);
    }

    /** The other alerts may have opened it before the page of this one was sent. */
    @Test
    void sharedIncidentIsAcknowledgedAndResolvedWithAnAlertThatWasNotSent() {
        deliver(afterSilence("n1", 1));
        Alert last = SampleNotifications.alert("n2", Severity.CRITICAL, AlertState.RESOLVED, 1)
                .in(new Incident("shared", List.of(), 0));
        deliver(SampleNotifications.notification("pagerduty", last, ChangeKind.ACKNOWLEDGED));
        assertThat(incident().state()).isEqualTo(State.ACKED);
        deliver(SampleNotifications.notification("pagerduty", last, ChangeKind.RESOLVED));
        assertThat(incident().state()).isEqualTo(State.RESOLVED);
    }

    @Test
    void resolveIsNotRepeatedWhenTheFollowingTriggerFails() {
        deliver(1, ChangeKind.FIRED);
        deliver(2, ChangeKind.ACKNOWLEDGED);
        pagerDuty.play(Fault.serverError());
        assertThat(deliver(3, ChangeKind.ACK_EXPIRED)).isInstanceOf(DeliveryResult.Retry.class);
        assertThat(incident().state()).as("not closed yet").isEqualTo(State.ACKED);
        pagerDuty.play(Fault.noDedupKey(), Fault.resetAfterAccepting());
        Notification expired = SampleNotifications.notification("pagerduty", "n1", 3, ChangeKind.ACK_EXPIRED);
        DeliveryResult lost = deliver(expired);
        assertThat(lost).isInstanceOf(DeliveryResult.Retry.class);
        assertThat(incident().opened()).isEqualTo(2);
        deliver(SampleNotifications.answered(
                expired, new Notification.Attempt(SampleNotifications.T0, 1, "retry", lost.text(), lost.progress())));
        assertThat(incident().state()).isEqualTo(State.TRIGGERED);
        assertThat(incident().opened())
                .as("one call, though its answer got lost")
                .isEqualTo(2);
    }

    @Test
    void fallingSeverityOfAnUnknownIncidentOpensItOnlyWhereItIsRouted() {
        Notification fell = SampleNotifications.notification("pagerduty", "n1", 1, ChangeKind.FELL);
        skips(SampleNotifications.unrouted(fell), "PagerDuty was not notified of the alert");
        assertThat(deliver(fell)).isInstanceOf(DeliveryResult.Delivered.class);
    }

    @Test
    void fallingSeverityOfAnAcknowledgedAlertOpensNoIncident() {
        Alert acknowledged = SampleNotifications.alert("n1", Severity.WARNING, AlertState.ACKNOWLEDGED, 1);
        skips(
                SampleNotifications.notification("pagerduty", acknowledged, ChangeKind.FELL),
                "PagerDuty was not notified of the alert");
    }

    /** Of another alert of the shared incident. */
    private static Notification acknowledgement(Instant decidedAt) {
        Alert alert = SampleNotifications.alert("n3", Severity.CRITICAL, AlertState.ACKNOWLEDGED, 2)
                .in(new Incident("shared", List.of(), 0));
        return SampleNotifications.notification("pagerduty", alert, ChangeKind.ACKNOWLEDGED, decidedAt);
    }

    @Test
    void acknowledgementFromBeforeTheIncidentWasOpenedAgainIsNotSent() {
        deliver(afterSilence("n1", 2));
        skips(acknowledgement(BEFORE), OPENED_SINCE);
        deliver(acknowledgement(SampleNotifications.T0));
        assertThat(incident().state()).isEqualTo(State.ACKED);
    }

    @Test
    void olderAcknowledgementIsNotSentThoughTheAnswerToThePageGotLost(Vertx vertx) {
        deliver(afterSilence("n1", 1));
        pagerDuty.play(Fault.noDedupKey(), Fault.resetAfterAccepting());
        DeliveryResult lost = deliver(afterSilence("n1", 2));
        assertThat(lost).isInstanceOf(DeliveryResult.Retry.class);
        skips(acknowledgement(BEFORE), OPENED_SINCE);

        receiver = receiver(vertx);
        deliver(SampleNotifications.answered(
                afterSilence("n1", 2), new Notification.Attempt(SampleNotifications.T0, 1, "retry", lost.text())));
        skips(acknowledgement(BEFORE), OPENED_SINCE);
    }

    @Test
    void olderAcknowledgementThatIsDueWithThePageIsNotSent() {
        deliver(afterSilence("n1", 1));
        Notification older = acknowledgement(BEFORE);
        assertThat(receiver.skips(older)).isEmpty();
        Future<DeliveryResult> page = receiver.deliver(afterSilence("n1", 2));
        assertThat(result(receiver.deliver(older))).isEqualTo(new DeliveryResult.Skip(OPENED_SINCE));
        assertThat(result(page)).isInstanceOf(DeliveryResult.Delivered.class);
        assertThat(incident().state()).isEqualTo(State.TRIGGERED);
    }

    @Test
    void connectionThatBreaksAfterTheEventOpensNoSecondIncident() {
        pagerDuty.play(Fault.resetAfterAccepting());
        assertThat(deliver(1, ChangeKind.FIRED)).isInstanceOf(DeliveryResult.Retry.class);
        assertThat(deliver(1, ChangeKind.FIRED)).isInstanceOf(DeliveryResult.Delivered.class);
        assertThat(incident().opened()).isEqualTo(1);
        assertThat(incident().triggers()).isEqualTo(2);
    }

    @Test
    void faultsAreClassified() {
        for (Fault success : new Fault[] {Fault.noDedupKey(), Fault.answer(200, "{\"status\":\"success\"}")}) {
            pagerDuty.play(success);
            assertThat(deliver(1, ChangeKind.FIRED)).isInstanceOf(DeliveryResult.Delivered.class);
        }
        pagerDuty.play(Fault.invalidEvent());
        assertThat(deliver(1, ChangeKind.FIRED)).isInstanceOf(DeliveryResult.GiveUp.class);
        Fault[] passing = {Fault.serverError(), Fault.badGateway(), Fault.reset(), Fault.page(), Fault.answer(408, "")};
        for (Fault fault : passing) {
            pagerDuty.play(fault);
            assertThat(deliver(1, ChangeKind.FIRED)).as("%s", fault.status()).isInstanceOf(DeliveryResult.Retry.class);
        }
        pagerDuty.play(Fault.rateLimited());
        assertThat(((DeliveryResult.Retry) deliver(1, ChangeKind.FIRED)).after())
                .contains(Duration.ofMinutes(1));
    }

    @Test
    void retryAfterOfARateLimitIsReturned() {
        pagerDuty.play(Fault.rateLimited(Duration.ofSeconds(42)));
        assertThat(((DeliveryResult.Retry) deliver(1, ChangeKind.FIRED)).after())
                .contains(Duration.ofSeconds(42));
    }

    @Test
    void keyInAResponseIsNotQuoted() {
        pagerDuty.play(Fault.answer(400, "bad: {request}"));
        assertThat(deliver(1, ChangeKind.FIRED).text()).contains("bad: ").doesNotContain("SECRETMARK");
    }

    @Test
    void tooLargeEventIsSentWithoutItsDetails() {
        Map<String, Object> context = Map.of("dump", "ä".repeat(300_000), "nan", Double.NaN);
        Alert alert = SampleNotifications.alert(
                        "n1", Severity.CRITICAL, AlertState.FIRING, 1, "x".repeat(3_000), context)
                .in(new Incident("incident-1", List.of(), 0));
        assertThat(deliver(SampleNotifications.notification("pagerduty", alert, ChangeKind.FIRED)))
                .isInstanceOf(DeliveryResult.Delivered.class);
        JsonObject details = incident().payload().getJsonObject("custom_details");
        assertThat(details.getString("note")).startsWith("details omitted");
        assertThat(details.getString("alert_id")).isEqualTo(alert.id());
        assertThat(incident().payload().getString("summary"))
                .startsWith("n1: xxx")
                .hasSizeLessThan(200);
        assertThat(details.getString("message")).hasSize(3_000);
    }

    @Test
    void addressesOfOtherSystemsAreLinks() {
        Map<String, Object> context = Map.of(
                "runbook_url",
                "https://r.example.org/disk",
                "generator_url",
                "http://prometheus:9090/graph?g0.expr=up",
                "dashboard_url",
                "javascript:alert(1)",
                "url",
                "https://other.example.org");
        Alert alert = SampleNotifications.alert("n1", Severity.CRITICAL, AlertState.FIRING, 1, "full", context);
        deliver(SampleNotifications.notification("pagerduty", alert, ChangeKind.FIRED));
        assertThat(pagerDuty.events().get(0).getJsonArray("links"))
                .extracting(link -> ((JsonObject) link).getString("text") + " "
                        + ((JsonObject) link).getString("href").replaceFirst("/#.*", ""))
                .containsExactly(
                        "Open in Tocsin http://127.0.0.1:8626",
                        "Runbook https://r.example.org/disk",
                        "Source http://prometheus:9090/graph?g0.expr=up");
    }

    @Test
    void unusualValuesGiveValidEvents() {
        Map<String, Object> context = Map.of("a\u001b", Double.NaN, "b", Map.of("c", "<!channel>\n\u0007"));
        Alert alert = SampleNotifications.alert("", Severity.INFO, AlertState.FIRING, 1, "\u001b[31m\nred", context);
        assertThat(deliver(SampleNotifications.notification("pagerduty", alert, ChangeKind.FIRED)))
                .isInstanceOf(DeliveryResult.Delivered.class);
        JsonObject payload = pagerDuty.events().get(0).getJsonObject("payload");
        assertThat(payload.getString("summary")).isEqualTo("\\u001b[31m\\nred");
        JsonObject details = payload.getJsonObject("custom_details").getJsonObject("context");
        assertThat(details.getString("a\\u001b")).isEqualTo("NaN");
        assertThat(details.getJsonObject("b").getString("c")).isEqualTo("<!channel>\\n\\u0007");
    }
}
