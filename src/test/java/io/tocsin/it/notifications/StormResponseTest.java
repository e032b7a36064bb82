package io.tocsin.it.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Appliance;
import io.tocsin.FreePorts;
import io.tocsin.Slow;
import io.tocsin.bench.process.MemberClient.Answer;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.fake.ChatContract;
import io.tocsin.fake.FakeChat;
import io.tocsin.fake.FakeOpsgenie;
import io.tocsin.fake.FakePagerDuty;
import io.tocsin.fake.FakeSlack;
import io.tocsin.fake.Fault;
import io.tocsin.fake.SignedRequest;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.TestKey;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.store.PostgresServer;
import io.tocsin.store.PostgresSettings;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A whole appliance on a set clock, in which 300 disks are full: what its receivers get, and what one press acknowledges. */
@Slow
class StormResponseTest {
    private static final int STORM = 300;
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final String RULES = """
            package rules;
            import io.tocsin.model.*;
            rule "a component is unhealthy" when $c : ComponentHealth(status == HealthStatus.UNHEALTHY)
            then insertLogical(Finding.of($c.component(), $c).critical($c.component() + " is broken")); end
            rule "a component is degraded" when $c : ComponentHealth(status == HealthStatus.DEGRADED)
            then insertLogical(Finding.of($c.component(), $c).warning($c.component() + " is <degraded>")); end
            """;

    @TempDir
    Path folder;

    private final ManualClock clock = new ManualClock(Instant.parse("2026-03-03T01:00:00Z"));
    private final Vertx vertx = Vertx.vertx();
    private final FakePagerDuty pagerDuty = FakePagerDuty.start(vertx, clock::instant);
    private final FakeSlack slack = FakeSlack.start(vertx, clock::instant);
    private final FakeChat phone = FakeChat.start(vertx, clock::instant, ChatContract.NTFY);
    private final List<Appliance> members = new ArrayList<>();
    private HttpCaller http;

    /** Starts with these rows of {@code labels,receivers,group_by,group_wait,escalate}. */
    private void start(String rows) throws Exception {
        start(rows, Map.of());
    }

    private void start(String rows, Map<String, String> sets) throws Exception {
        Files.writeString(
                Files.createDirectories(folder.resolve("rules/threshold")).resolve("component.drl"), RULES);
        Files.writeString(
                Files.createDirectories(folder.resolve("rules/routing")).resolve("routes.csv"),
                "labels,receivers,group_by,group_wait,escalate\n" + rows + "\n");
        Files.writeString(folder.resolve("tocsin.yaml"), """
                http: {port: 0, link: "https://tocsin.example.org"}
                accounts: {session_key: %s}
                hazelcast: {enabled: false}
                collect: {host: {enabled: false}}
                rehearse: false
                telemetry: {default_ttl: 24h}
                receivers:
                  pagerduty: {url: "%s", routing_key: %s}
                  slack: {token: xoxb-fake, api: "%s", channel: C0OPS, signing_secret: "%s"}
                  phone: {type: webhook, preset: ntfy, url: "%s"}
                """.formatted(
                "s".repeat(32), pagerDuty.url(), "k".repeat(32), slack.api(), SignedRequest.SECRET, phone.url()));
        startMember(sets);
    }

    private void startMember(Map<String, String> sets) throws Exception {
        Overrides overrides = new Overrides(folder.resolve("rules"), folder.resolve("data" + members.size()));
        Appliance member = Appliance.start(
                ConfigLoader.load(folder.resolve("tocsin.yaml"), sets, Map.of(), overrides)
                        .settings(),
                clock);
        members.add(member);
        http = new HttpCaller(member.address());
    }

    private void restart(Map<String, String> sets) throws Exception {
        members.remove(0).close();
        startMember(sets);
    }

    @AfterEach
    void stop() {
        members.forEach(Appliance::close);
        vertx.close().await();
        assertThat(List.of(pagerDuty.violations(), slack.violations(), phone.violations()))
                .allMatch(List::isEmpty);
    }

    /** Waits while time passes, in which the rate limits let messages through. */
    private void eventually(ThrowingRunnable assertion) {
        await().untilAsserted(() -> {
            clock.advance(Duration.ofSeconds(1));
            assertion.run();
        });
    }

    private static JsonObject reading(String node, String component, String status) {
        return JsonObject.of("type", "component_health", "node", node, "component", component, "status", status);
    }

    private void disks(String prefix, int count, String status, String env) {
        List<JsonObject> readings = IntStream.range(0, count)
                .mapToObj(i -> reading(prefix + i, "disk", status).put("labels", JsonObject.of("env", env)))
                .toList();
        Answer answer = http.post("/api/v1/telemetry", "application/json", new JsonArray(readings).encode());
        assertThat(answer.status()).as(answer.body()).isEqualTo(202);
    }

    private List<String> nodesOf(String state) {
        return http.alerts("&state=" + state).stream()
                .filter(alert -> List.of("disk", "db").contains(alert.getString("alert_type")))
                .map(alert -> alert.getString("node"))
                .toList();
    }

    /** Waits for the message about several alerts, and returns the path to which its first action posts. */
    private String actionOfPhone() {
        eventually(() -> assertThat(phone.received().toString()).contains("Acknowledge these"));
        JsonObject action = new JsonArray(phone.last().headers().get("Actions")).getJsonObject(0);
        assertThat(action.getMap()).containsEntry("label", "Acknowledge these").containsEntry("body", "answer=ack");
        return URI.create(action.getString("url")).getPath();
    }

    private List<String> typesAtPagerDuty() {
        return pagerDuty.events().stream()
                .filter(event -> event.containsKey("payload"))
                .map(event -> event.getJsonObject("payload").getString("class"))
                .toList();
    }

    private void broken(String... components) {
        List<JsonObject> readings = Stream.of(components)
                .map(one -> reading("db-1", one, "unhealthy"))
                .toList();
        Answer answer = http.post("/api/v1/telemetry", "application/json", new JsonArray(readings).encode());
        assertThat(answer.status()).as(answer.body()).isEqualTo(202);
    }

    @Test
    void alertsOfOneHostShareTheirMessagesWhateverTheirTypes() throws Exception {
        start("node=db-1,phone,node any_type,,never");
        broken("disk", "db", "queue", "cache");
        await().until(() -> !phone.received().isEmpty());
        assertThat(phone.last().body()).contains("disk is", "db is", "queue is", "cache is");

        clock.advance(Duration.ofSeconds(5));
        broken("swap", "clock");
        eventually(() -> assertThat(phone.received()).hasSize(2));
        assertThat(phone.last().body()).contains("swap is", "clock is");
    }

    @Test
    void unrelatedAlertTakesTheNextPlaceAlsoAfterARestart() throws Exception {
        start("alertname=~.+,pagerduty,,0s,never");
        disks("s", STORM, "unhealthy", "prod");
        // the burst of the rate limit, as the clock stands still
        await().until(() -> pagerDuty.events().size() == 10);

        http.telemetry(reading("db-1", "db", "unhealthy"));
        eventually(() -> assertThat(typesAtPagerDuty()).hasSizeGreaterThan(11));
        assertThat(typesAtPagerDuty().subList(10, 12)).contains("db");

        http.telemetry(reading("queue-1", "queue", "unhealthy"));
        restart(Map.of());
        await().until(() -> typesAtPagerDuty().contains("queue"));
    }

    @Test
    void stormInOneIncidentIsFewEventsAlthoughOneFailsAndEndsAsAWhole() throws Exception {
        start("alertname=~.+,pagerduty,,30s,never");
        pagerDuty.play(Fault.answer(500, "try again"));
        disks("s", STORM, "unhealthy", "prod");
        eventually(() -> assertThat(http.metric("tocsin_notifications_total{outcome=\"sent\",receiver=\"pagerduty\""))
                .isEqualTo(STORM));
        assertThat(pagerDuty.incidents()).hasSize(1);
        assertThat(pagerDuty.events()).hasSizeLessThanOrEqualTo(3);

        restart(Map.of());
        disks("s", STORM, "healthy", "prod");
        eventually(() -> assertThat(pagerDuty.incidents().values())
                .singleElement()
                .returns(FakePagerDuty.State.RESOLVED, FakePagerDuty.Incident::state)
                .returns(1, FakePagerDuty.Incident::opened));
    }

    @Test
    void stormInOneIncidentIsOnePageAtOpsgenie() throws Exception {
        FakeOpsgenie opsgenie = new FakeOpsgenie(vertx, clock::instant);
        start(
                "alertname=~.+,genie,,30s,never",
                Map.of(
                        "receivers.genie.type",
                        "webhook",
                        "receivers.genie.preset",
                        "opsgenie",
                        "receivers.genie.url",
                        opsgenie.url(),
                        "receivers.genie.fields.api_key",
                        FakeOpsgenie.KEY));
        Instant began = clock.instant();
        disks("s", STORM, "unhealthy", "prod");
        // no faster than real time, or a delivery that a slow machine holds up for six seconds would miss the minute
        clock.passing(Duration.ofMillis(20))
                .until(() -> http.metric("tocsin_notifications_total{outcome=\"sent\",receiver=\"genie\"") == STORM);
        assertThat(opsgenie.pages).containsExactly("P1");
        assertThat(clock.instant()).isBefore(began.plusSeconds(60));

        disks("s", STORM, "healthy", "prod");
        eventually(() -> assertThat(opsgenie.open).isEmpty());
    }

    @Test
    void pressOfAnAffectedTeamAcknowledgesAllCausesForThatTeamOnly() throws Exception {
        Files.writeString(Files.createDirectories(folder.resolve("rules/cause")).resolve("disk.drl"), """
                package rules;
                import io.tocsin.model.*;
                rule "a shop needs its disk" @notify_affected
                when $cause : Alert(alertType == "disk", $n : node) $a : Alert(alertType == "shop", node == "shop-" + $n)
                then insertLogical(new Consequence($a.id(), $cause.id())); end
                """);
        start("alertname=disk,pagerduty,,30s,never\nalertname=shop,phone,,30s,never");
        disks("s", 40, "unhealthy", "prod");
        List<JsonObject> shops = IntStream.range(0, 40)
                .mapToObj(i -> reading("shop-s" + i, "shop", "unhealthy"))
                .toList();
        http.post("/api/v1/telemetry", "application/json", new JsonArray(shops).encode());

        assertThat(http.post(actionOfPhone(), FORM, "answer=ack").body()).contains("phone has acknowledged 40 alerts.");
        assertThat(nodesOf("firing")).hasSize(40);
        assertThat(http.alerts("&alert_type=disk"))
                .allMatch(alert -> alert.getJsonObject("incident")
                                .getJsonArray("team_acks")
                                .size()
                        == 1);
    }

    @Test
    void onePressAcknowledgesTheStormAndListsWhatIsLeftAlsoAfterARestart() throws Exception {
        start("alertname=~.+,phone,,30s,never");
        disks("old", 1, "degraded", "prod");
        await().until(() -> phone.received().size() == 1);
        clock.advance(Duration.ofMinutes(2));
        disks("s", STORM, "degraded", "prod");
        String link = actionOfPhone();
        disks("late", 1, "degraded", "prod");
        http.telemetry(reading("s7", "disk", "unhealthy").put("labels", JsonObject.of("env", "prod")));
        restart(Map.of());

        await().untilAsserted(() -> assertThat(http.get(link).body())
                .contains("299 alerts to acknowledge", "Not included: 3 alerts", "&lt;degraded&gt;")
                .containsPattern("s7[^\n]*has got worse")
                .containsPattern("late0[^\n]*came later")
                .containsPattern("old0[^\n]*belongs to another group"));
        assertThat(http.post(link, FORM, "answer=silence").status()).isEqualTo(400);
        assertThat(nodesOf("acknowledged")).isEmpty();

        Answer pressed = http.post(link, FORM, "answer=ack");
        assertThat(pressed.status()).isEqualTo(200);
        assertThat(pressed.body()).contains("phone has acknowledged 299 alerts.", "Not acknowledged: 3 alerts");
        assertThat(nodesOf("firing")).containsExactlyInAnyOrder("old0", "late0", "s7");
        assertThat(http.post(link, FORM, "answer=ack").status())
                .as("pressed twice")
                .isEqualTo(200);

        String id = http.alerts("&state=acknowledged").get(0).getString("id");
        assertThat(http.post("/api/v1/alerts/" + id + "/unack", JsonObject.of("requested_by", "ann"))
                        .status())
                .isEqualTo(200);
        assertThat(http.post(link, FORM, "answer=ack").status())
                .as("the link is used")
                .isEqualTo(409);
        assertThat(nodesOf("firing")).hasSize(4);
    }

    @Test
    void personWhomTheStormEscalatesToStopsAllItsEscalations() throws Exception {
        start("alertname=~.+,pagerduty,,30s,ann after 5m; slack after 10m");
        restart(Map.of("oncall.people.ann.receivers", "phone"));
        disks("s", STORM, "unhealthy", "prod");
        clock.advance(Duration.ofMinutes(5));

        assertThat(http.post(actionOfPhone(), FORM, "answer=ack").body()).contains("ann has acknowledged 300 alerts.");
        assertThat(http.alerts("&alert_type=disk"))
                .hasSize(STORM)
                .allSatisfy(alert -> assertThat(alert.getMap())
                        .containsEntry("acknowledged_by", "ann")
                        .containsEntry("next_escalation_at", null));
    }

    @Test
    void pressLeavesOtherGroupsAndTheAlertsOfOtherReceivers() throws Exception {
        start("env=shop,slack,,30s,never\nenv!=shop,phone,env,30s,never");
        disks("prod", 1, "unhealthy", "prod");
        disks("shop", 1, "unhealthy", "shop");
        await().until(() -> phone.received().size() == 1);
        disks("test", 30, "unhealthy", "test");

        assertThat(http.post(actionOfPhone(), FORM, "answer=ack").status()).isEqualTo(200);
        assertThat(nodesOf("firing")).containsExactlyInAnyOrder("prod0", "shop0");
    }

    @Test
    void namedAlertsThatHaveResolvedStillStandForTheirGroup() throws Exception {
        start("alertname=~.+,phone,,30s,never");
        disks("s", 21, "degraded", "prod");
        clock.advance(Duration.ofSeconds(1));
        disks("t", 10, "degraded", "prod");
        String link = actionOfPhone();
        disks("s", 21, "healthy", "prod");
        eventually(() -> assertThat(nodesOf("firing")).hasSize(10));

        assertThat(http.post(link, FORM, "answer=ack").body()).contains("phone has acknowledged 10 alerts.");
    }

    @Test
    void buttonInSlackAcknowledgesTheStormAndTheDatabaseThatItNames() throws Exception {
        start("alertname=~.+,slack,,0s,never");
        disks("first", 1, "unhealthy", "prod");
        await().until(() -> slack.posts().size() == 1);
        // the clock stands still, so these wait for the rate limit together
        disks("s", STORM, "unhealthy", "prod");
        clock.advance(Duration.ofMillis(100));
        http.telemetry(reading("db-1", "db", "unhealthy"));
        eventually(() -> assertThat(slack.posts()).hasSize(2));
        assertThat(slack.posts().toString()).contains("301 alerts", "db-1");
        SignedRequest click = slack.click("Acknowledge these", "U012ABC");
        disks("late", 1, "unhealthy", "prod");

        http.callBack(click);
        await().until(() -> !slack.toPersons().isEmpty());
        assertThat(slack.toPersons().get(0).getString("text"))
                .startsWith("name of U012ABC has acknowledged 302 alerts. Not acknowledged: late0")
                .endsWith("(came later).");
        assertThat(nodesOf("firing")).containsExactly("late0");
    }

    @Test
    void anyMemberOnPostgresTakesThePressOnceAndPagerDutyGetsFewEvents() throws Exception {
        start("alertname=~.+,phone pagerduty,,30s,never");
        members.remove(0).close();
        PostgresSettings database = PostgresServer.database();
        List<Integer> ports = List.of(FreePorts.free(), FreePorts.free());
        Map<String, String> sets = new HashMap<>(Map.of(
                "store.url",
                "postgresql://" + PostgresServer.USER + ":any@127.0.0.1:" + database.port() + "/" + database.database(),
                "hazelcast.enabled",
                "true",
                // a recording of the same instant is in the folder, as the clock stands still
                "telemetry.record",
                "false",
                "hazelcast.key_file",
                TestKey.FILE.toString(),
                "hazelcast.cluster_name",
                "storm-" + ports.get(0),
                "hazelcast.members",
                "127.0.0.1:" + ports.get(0) + ",127.0.0.1:" + ports.get(1)));
        for (int port : ports) {
            sets.put("hazelcast.port", Integer.toString(port));
            startMember(sets);
        }
        // a member that finds the cluster still held by the other claims it again only after some time has passed
        eventually(() -> disks("s", STORM, "unhealthy", "prod"));
        String link = actionOfPhone();
        // a press supersedes the triggers that still wait, and PagerDuty would then have no incident to acknowledge
        eventually(() -> assertThat(pagerDuty.incidents()).isNotEmpty());
        // one of them does not own the cluster
        List<HttpCaller> both =
                members.stream().map(one -> new HttpCaller(one.address())).toList();
        for (HttpCaller member : both) {
            eventually(() -> assertThat(member.get(link).body()).contains("300 alerts to acknowledge"));
        }

        eventually(() ->
                assertThat(both.get(0).post(link, FORM, "answer=ack").status()).isEqualTo(200));
        assertThat(nodesOf("acknowledged")).hasSize(STORM);
        assertThat(both.get(1).post(link, FORM, "answer=ack").body()).contains("This link was used");
        eventually(() -> assertThat(pagerDuty.incidents().values())
                .singleElement()
                .returns(FakePagerDuty.State.ACKED, FakePagerDuty.Incident::state));
        assertThat(pagerDuty.events()).hasSizeLessThan(10);
    }
}
