package io.tocsin.notify.pagerduty;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.bus.Failure;
import io.tocsin.connect.ConnectFixtures;
import io.tocsin.fake.FakePagerDuty;
import io.tocsin.fake.Fault;
import io.tocsin.fake.SignedRequest;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Incident;
import io.tocsin.model.Severity;
import io.tocsin.model.Sha256;
import io.tocsin.notify.Eventually;
import io.tocsin.notify.FakeAnswers;
import io.tocsin.notify.FencingCheck;
import io.tocsin.notify.LogCapture;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.notify.template.WordingSettings;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.call.TestPorts;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.platform.secret.Secret;
import io.tocsin.store.MemoryRecords;
import io.tocsin.store.kept.ServiceIncident;
import io.tocsin.tracking.ChangeKind;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(VertxExtension.class)
class PagerDutyAnswerVerticleTest {
    private static final Instant FIRED = Instant.parse("2026-03-01T12:00:00Z");
    private static final Instant ANSWERED = FIRED.plusSeconds(60);
    private static final Secret OTHER = Secret.of("another secret");

    private final JsonArray incident = new JsonArray();
    private final JsonArray clusters = new JsonArray();
    private final Map<String, JsonArray> alerts = new ConcurrentHashMap<>(Map.of("a-1", incident));
    private final MemoryRecords<ServiceIncident> store = new MemoryRecords<>(ServiceIncident::id);
    private final ManualClock clock = new ManualClock(FIRED);
    private Vertx vertx;
    private final TestPorts ports = TestPorts.create();
    private FakeAnswers answers;
    private FakePagerDuty pagerDuty;
    private String member;

    @BeforeEach
    void start(Vertx vertx) throws Exception {
        this.vertx = vertx;
        answers = new FakeAnswers(vertx, ports);
        pagerDuty = FakePagerDuty.start(vertx);
        TestPorts.answerQueries(
                vertx,
                ports,
                query -> query.getString("what").equals("clusters")
                        ? clusters
                        : alerts.getOrDefault(query.getString("incident_id"), new JsonArray()));
        startMember(null);
        open("a-1", false, FIRED);
        trigger("a-1");
        assertThat(send("incident.triggered", null, FIRED)).isEqualTo("200");
    }

    /** Replaces the member by one that knows only what is stored. */
    private void startMember(String apiKey) {
        if (member != null) {
            vertx.undeploy(member).await();
        }
        member = vertx.deployVerticle(new PagerDutyAnswerVerticle(
                        List.of(
                                receiver("others", OTHER, null),
                                receiver("pagerduty", Secret.of(SignedRequest.SECRET), apiKey),
                                receiver("more", OTHER, null)),
                        new IncidentKeys(vertx, store, ConnectFixtures.connector(vertx), clock),
                        () -> Duration.ZERO,
                        ports.pagerDuty,
                        ports.queries,
                        ports.answers,
                        ports.commands,
                        Duration.ofMinutes(1)))
                .await();
    }

    private PagerDutySettings receiver(String name, Secret secret, String apiKey) {
        return new PagerDutySettings(
                name,
                Secret.of("x".repeat(32)),
                pagerDuty.url(),
                "https://tocsin.example.org",
                new PagerDutyAnswerSettings(
                        secret, Map.of("PABC123", "ann"), apiKey == null ? null : Secret.of(apiKey), pagerDuty.api()),
                WordingSettings.BUILT_IN,
                false);
    }

    /** Opens an incident at PagerDuty by an alert whose id is not the key, as in a group. */
    private void trigger(String key) {
        Alert alert = SampleNotifications.alert("n1", Severity.CRITICAL, AlertState.FIRING, 1)
                .in(new Incident(key, List.of(), 0));
        new PagerDutyReceiver(
                        ConnectFixtures.connector(vertx),
                        receiver("pagerduty", OTHER, null),
                        () -> FIRED,
                        FencingCheck.ALWAYS)
                .deliver(SampleNotifications.notification("pagerduty", alert, ChangeKind.FIRED))
                .await();
    }

    private void open(String alert, boolean acknowledged, Instant since) {
        incident.add(new JsonObject()
                .put("id", alert)
                .put("acknowledged", acknowledged)
                .put("since", since.toString()));
    }

    private String send(String type, String person, Instant at) throws Exception {
        return answers.send("pagerduty", pagerDuty.event(type, "a-1", person, at));
    }

    private List<String> taken() {
        return answers.taken().stream()
                .map(one -> one.what().wire() + " " + one.alertId() + " " + one.account() + " at " + one.receiver())
                .toList();
    }

    @Test
    void answerCountsForEachAlertOfTheIncident() throws Exception {
        open("a-2", true, FIRED);
        open("a-3", false, FIRED);
        assertThat(send("incident.acknowledged", "PABC123", ANSWERED)).isEqualTo("200");
        assertThat(taken()).containsExactly("ack a-1 ann at pagerduty", "ack a-3 ann at pagerduty");
        assertThat(answers.taken()).allMatch(one -> one.known());
        assertThat(send("incident.resolved", "P9", ANSWERED.plusSeconds(1))).isEqualTo("200");
        assertThat(taken().subList(2, 5))
                .containsExactly(
                        "resolve a-1 null at pagerduty",
                        "resolve a-2 null at pagerduty",
                        "resolve a-3 null at pagerduty");
    }

    @Test
    void anotherMemberKnowsTheIncident() throws Exception {
        startMember(null);
        assertThat(send("incident.acknowledged", "PABC123", ANSWERED)).isEqualTo("200");
        assertThat(taken()).containsExactly("ack a-1 ann at pagerduty");
    }

    @Test
    void incidentThatOpensWithoutTheStoreIsAnsweredAndStoredLater() throws Exception {
        store.clear();
        store.unavailable = true;
        startMember(null);
        assertThat(send("incident.acknowledged", "PABC123", ANSWERED)).startsWith("503 ");
        assertThat(send("incident.triggered", null, FIRED)).isEqualTo("200");
        assertThat(send("incident.acknowledged", "PABC123", ANSWERED)).isEqualTo("200");
        assertThat(taken()).hasSize(1);

        store.unavailable = false;
        clock.advance(Duration.ofSeconds(10));
        Eventually.await()
                .until(() ->
                        store.stored().stream().anyMatch(one -> one.dedupKey().equals("a-1")));
    }

    @Test
    void answerToAnUnknownIncidentIsLogged() throws Exception {
        store.clear();
        startMember("u+wrongKey");
        try (LogCapture log = LogCapture.open()) {
            assertThat(send("incident.acknowledged", "PABC123", ANSWERED)).isEqualTo("200");
            assertThat(log.lines())
                    .anyMatch(line -> line.endsWith("HTTP 401; check receivers.pagerduty.api_key"))
                    .anyMatch(line ->
                            line.contains("acknowledgement at pagerduty has no effect on incident Q0000000000001")
                                    && line.contains("add incident.triggered to the events of the webhook"));
        }
        assertThat(taken()).isEmpty();
    }

    @Test
    void restApiNamesAllAlertsOfAnIncidentThatWasNeverReported() throws Exception {
        store.clear();
        startMember(FakePagerDuty.API_KEY);
        trigger("b-1");
        alerts.put("b-1", new JsonArray().add(incident.getJsonObject(0).copy().put("id", "b-1")));
        pagerDuty.merge("b-1", "a-1");
        pagerDuty.play(Fault.rateLimited());
        assertThat(send("incident.acknowledged", "PABC123", ANSWERED)).startsWith("503 ");
        assertThat(send("incident.acknowledged", "PABC123", ANSWERED)).isEqualTo("200");
        assertThat(taken()).containsExactlyInAnyOrder("ack a-1 ann at pagerduty", "ack b-1 ann at pagerduty");
        assertThat(pagerDuty.violations()).isEmpty();
    }

    private void group(int more, int bytes) {
        for (int i = 0; i < more; i++) {
            alerts.put(
                    "b-" + i,
                    new JsonArray().add(incident.getJsonObject(0).copy().put("id", "b-" + i)));
            pagerDuty.group("b-" + i, bytes, "a-1");
        }
    }

    @ParameterizedTest
    @CsvSource({"60, 1400", "500, 1400", "101, 10", "8, 500000"})
    void everyAlertOfALargeIncidentIsAcknowledged(int count, int bytes) throws Exception {
        startMember(FakePagerDuty.API_KEY);
        group(count - 1, bytes);
        assertThat(send("incident.acknowledged", "PABC123", ANSWERED)).isEqualTo("200");
        assertThat(taken()).hasSize(count).doesNotHaveDuplicates();
    }

    @Test
    void knownAlertIsAnsweredWhileTheRestApiFailsAndTheEventIsSentAgainForAWhile() throws Exception {
        startMember(FakePagerDuty.API_KEY);
        group(2, 10);
        pagerDuty.play(Fault.serverError(), Fault.page());
        assertThat(send("incident.acknowledged", "PABC123", ANSWERED)).startsWith("503 ");
        assertThat(taken()).containsExactly("ack a-1 ann at pagerduty");
        incident.getJsonObject(0).put("acknowledged", true);
        assertThat(send("incident.acknowledged", "PABC123", ANSWERED)).startsWith("503 ");
        assertThat(send("incident.acknowledged", "PABC123", ANSWERED)).isEqualTo("200");
        assertThat(taken()).hasSize(3);

        clock.advance(Duration.ofMinutes(12));
        pagerDuty.play(Fault.serverError());
        try (LogCapture log = LogCapture.open()) {
            assertThat(send("incident.resolved", "PABC123", ANSWERED.plusSeconds(1)))
                    .isEqualTo("200");
            assertThat(log.lines()).anyMatch(line -> line.contains("does not name the alerts of incident Q"));
        }
    }

    @Test
    void olderMemberThatRefusesAnUnacknowledgementHoldsNoEventBack() throws Exception {
        ports.commands.serve(
                vertx.getOrCreateContext(),
                command -> Refusals.failed(Failure.INVALID, "what: not a command of a member"));
        try (LogCapture log = LogCapture.open()) {
            assertThat(send("incident.unacknowledged", null, ANSWERED)).isEqualTo("200");
            assertThat(log.lines())
                    .anyMatch(line -> line.contains("unacknowledgement at pagerduty has no effect on alert a-1"));
        }
    }

    @Test
    void repeatedOutdatedAndOtherEventsChangeNothing() throws Exception {
        send("incident.resolved", "PABC123", ANSWERED);
        assertThat(taken()).hasSize(1);
        send("incident.resolved", "PABC123", ANSWERED);
        send("incident.acknowledged", "PABC123", ANSWERED.minusSeconds(1));
        send("incident.resolved", null, ANSWERED.plusSeconds(2));
        send("incident.reassigned", "PABC123", ANSWERED.plusSeconds(3));
        send("pagey.ping", null, ANSWERED.plusSeconds(3));
        incident.clear();
        open("a-1", false, ANSWERED.plusSeconds(3600));
        assertThat(send("incident.acknowledged", "PABC123", ANSWERED.plusSeconds(4)))
                .as("the alert has become worse since")
                .isEqualTo("200");
        assertThat(taken()).hasSize(1);
    }

    @Test
    void mergedIncidentIsNotResolved() throws Exception {
        JsonObject body = new JsonObject(
                pagerDuty.event("incident.resolved", "a-1", "PABC123", ANSWERED).body());
        body.getJsonObject("event")
                .getJsonObject("data")
                .put("resolve_reason", new JsonObject().put("type", "merge_resolve_reason"));
        assertThat(answers.send("pagerduty", SignedRequest.pagerDuty(body.encode())))
                .isEqualTo("200");
        assertThat(taken()).isEmpty();
    }

    @Test
    void eventIsSentAgainUntilItIsCarriedOutOrRefused() throws Exception {
        answers.refuse(Failure.BUSY, "cluster main has no owner at present");
        assertThat(send("incident.acknowledged", "PABC123", ANSWERED)).startsWith("503 ");
        answers.refuse(Failure.CONFLICT, "alert a-1 still holds");
        assertThat(send("incident.acknowledged", "PABC123", ANSWERED)).isEqualTo("200");
        assertThat(taken()).hasSize(2);
    }

    @Test
    void eventIsSentAgainWhileTheOwnerOfAClusterChanges() throws Exception {
        incident.clear();
        clusters.add(new JsonObject().put("cluster", "main").putNull("open_alerts"));
        assertThat(send("incident.acknowledged", "PABC123", ANSWERED)).startsWith("503 ");
        clusters.getJsonObject(0).put("open_alerts", 1);
        open("a-1", false, FIRED);
        assertThat(send("incident.acknowledged", "PABC123", ANSWERED)).isEqualTo("200");
        assertThat(taken()).containsExactly("ack a-1 ann at pagerduty");
    }

    @Test
    void allReceiversOfOneWebhookAreNotifiedUnlessOnlyOneKnowsTheAlert() throws Exception {
        SignedRequest event = pagerDuty.event("incident.acknowledged", "a-1", "PABC123", ANSWERED);
        byte[] signature = Sha256.hmac(
                OTHER.reveal().getBytes(StandardCharsets.UTF_8), event.body().getBytes());
        open("a-2", false, FIRED);
        incident.getJsonObject(1).put("receivers", JsonArray.of("log", "more"));
        answers.send(
                "pagerduty",
                event.forged("X-PagerDuty-Signature", "v1=" + HexFormat.of().formatHex(signature)));
        assertThat(answers.taken())
                .extracting(one -> one.alertId() + " " + one.receiver() + " " + one.known())
                .containsExactly("a-1 others false", "a-2 more true");
    }

    @Test
    void answerThatSeemsOlderThanTheAlertIsLogged() throws Exception {
        try (LogCapture log = LogCapture.open()) {
            assertThat(send("incident.acknowledged", "PABC123", FIRED.minusSeconds(301)))
                    .isEqualTo("200");
            assertThat(log.lines())
                    .anyMatch(
                            line -> line.contains("acknowledgement at pagerduty has no effect on alert a-1: it is from")
                                    && line.endsWith("is the clock of this host right?"));
        }
        assertThat(taken()).isEmpty();
    }

    @Test
    void signatureIsRequiredAndMayBeOneOfSeveral() throws Exception {
        SignedRequest event = pagerDuty.event("incident.acknowledged", "a-1", "PABC123", ANSWERED);
        String header = "X-PagerDuty-Signature";
        String right = event.headers().get(header);
        for (String wrong : new String[] {"", "v1=", "v1=00", right.substring(3), right.substring(0, 50)}) {
            assertThat(answers.send("pagerduty", event.forged(header, wrong)))
                    .as(wrong)
                    .startsWith("401 X-PagerDuty-Signature: is wrong");
        }
        assertThat(answers.send("pagerduty", event.forged(header, null))).startsWith("401 X-PagerDuty-Signature: is m");
        assertThat(answers.send("pagerduty", event.with(Buffer.buffer("{}")))).startsWith("401 ");
        assertThat(taken()).isEmpty();
        assertThat(answers.send("pagerduty", event.forged(header, "v1=00, " + right)))
                .isEqualTo("200");
        assertThat(taken()).hasSize(1);
    }

    @Test
    void signatureOfTheExampleIsRight() {
        assertThat(IncidentEvent.isSigned(
                        "v1=f75b30b2014d16304a1b88088373e561be42af985fc85fddf2b43de9a76a40bc",
                        Secret.of("secret"),
                        Buffer.buffer("{\"event\":{\"id\":\"1\"}}")))
                .isTrue();
    }

    @Test
    void unreadableEventIsRefusedWithTheReason() throws Exception {
        assertThat(answers.send("pagerduty", SignedRequest.pagerDuty("{\"event\":")))
                .isEqualTo("400 body: is not a JSON object");
        assertThat(answers.send("pagerduty", SignedRequest.pagerDuty("[]")))
                .isEqualTo("400 body: is not a JSON object");
        SignedRequest event = pagerDuty.event("incident.acknowledged", "a-1", "PABC123", ANSWERED);
        String late = event.body().toString().replace(ANSWERED.toString() + "\",\"agent", "soon\",\"agent");
        assertThat(answers.send("pagerduty", SignedRequest.pagerDuty(late)))
                .startsWith("400 event.occurred_at: is not a time");
    }
}
