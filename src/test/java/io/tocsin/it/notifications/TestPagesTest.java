package io.tocsin.it.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Appliance;
import io.tocsin.FreePorts;
import io.tocsin.OwnThread;
import io.tocsin.Slow;
import io.tocsin.cli.CliFixture;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.fake.FakeCall;
import io.tocsin.fake.FakeNtfy;
import io.tocsin.fake.FakeNtfy.Message;
import io.tocsin.fake.FakeSlack;
import io.tocsin.fake.FakeTwilio;
import io.tocsin.fake.SignedRequest;
import io.tocsin.it.HttpCaller;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.clock.ManualClock;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A whole appliance on a set clock, which begins on Monday, 9 March, at 07:55 UTC. Bob follows ann at 09:00. */
class TestPagesTest {
    private static final String TEST_PAGE = "Test page from Tocsin";
    private static final String BOB = "+436602222222";
    private static final String RULES = """
            package rules;
            import io.tocsin.model.*;
            rule "a disk is unhealthy" when $c : ComponentHealth(status == HealthStatus.UNHEALTHY)
            then insertLogical(Finding.of("disk", $c).critical("disk is broken").quietFor("0s")); end
            """;

    @TempDir
    Path folder;

    private final ManualClock clock = new ManualClock(at("09T07:55"));
    private final Vertx vertx = Vertx.vertx();
    private final FakeNtfy ntfy = new FakeNtfy(vertx, clock::instant);
    private final FakeTwilio twilio = new FakeTwilio(vertx, clock::instant);
    private final FakeSlack slack = FakeSlack.start(vertx, clock::instant);
    private final int port = FreePorts.free();
    private final String address = "http://127.0.0.1:" + port;
    private final HttpCaller http = new HttpCaller(address);
    private Appliance tocsin;

    private static Instant at(String time) {
        return Instant.parse("2026-03-" + time + ":00Z");
    }

    /** @param bob his entry under {@code oncall.people} */
    private void start(String bob, String handover) throws Exception {
        Files.writeString(
                Files.createDirectories(folder.resolve("rules/threshold")).resolve("disk.drl"), RULES);
        Files.writeString(
                Files.createDirectories(folder.resolve("rules/routing")).resolve("routes.csv"), """
                labels,receivers,group_wait,escalate
                node=of-bob,bob,0s,never
                node=of-team,team,0s,never
                alertname=disk,oncall,0s,never
                alertname=test,oncall,0s,never
                """);
        Files.writeString(
                folder.resolve("tocsin.yaml"),
                twilio.config(address)
                        + """
                http: {port: %d}
                accounts: {session_key: %s}
                hazelcast: {enabled: false}
                collect: {host: {enabled: false}}
                telemetry: {default_ttl: 24h}
                rehearse: false
                receivers:
                  ann-phone: {type: webhook, preset: ntfy, url: "%s", ack_topic: second-topic-of-ann}
                  bob-phone: {type: webhook, preset: ntfy, url: "%s", ack_topic: second-topic-of-bob, title: "{{#critical}}{{node}} fails{{/critical}}"}
                  eve-phone: {type: webhook, preset: ntfy, url: "%s", link: "https://tocsin.example.org"}
                  team: {type: webhook, preset: ntfy, url: "%s", ack_topic: second-topic-of-team}
                  bob-slack: {type: slack, token: xoxb-fake, api: "%s", channel: U012ABC, signing_secret: "%s"}
                oncall:
                  shift_notices: true
                  people: {ann: {receivers: [ann-phone]}, bob: %s, eve: {receivers: [eve-phone]}}
                  rotas: {oncall: {people: [bob, ann], handover: "%s", test_page: true}}
                """.formatted(
                                        port,
                                        "s".repeat(32),
                                        ntfy.url("ann"),
                                        ntfy.url("bob"),
                                        ntfy.url("eve"),
                                        ntfy.url("team"),
                                        slack.api(),
                                        SignedRequest.SECRET,
                                        bob,
                                        handover));
        startAgain();
    }

    private void start() throws Exception {
        start("{receivers: [bob-phone, team]}", "mon 09:00");
    }

    private void startAgain() throws Exception {
        Overrides overrides = new Overrides(folder.resolve("rules"), folder.resolve("data"));
        tocsin = Appliance.start(
                ConfigLoader.load(folder.resolve("tocsin.yaml"), Map.of(), Map.of(), overrides)
                        .settings(),
                clock);
    }

    @AfterEach
    void stop() {
        tocsin.close();
        vertx.close().await();
    }

    /** Lets the appliance run until a time. The request waits for what the last step has set going. */
    private void runUntil(String time, Duration step) {
        Instant end = at(time);
        await().pollInterval(Duration.ofMillis(5)).until(() -> {
            http.get("/api/v1/oncall?days=1");
            Duration left = Duration.between(clock.instant(), end);
            clock.advanceUnlessDue(Collections.min(List.of(step, left)), Port.class);
            return !clock.instant().isBefore(end);
        });
    }

    private void runUntil(String time) {
        runUntil(time, Duration.ofMinutes(2));
    }

    private void eventually(ThrowingRunnable assertion) {
        await().pollInterval(Duration.ofMillis(50)).untilAsserted(() -> {
            clock.advanceUnlessDue(Duration.ofSeconds(1), Port.class);
            assertion.run();
        });
    }

    private List<Message> titled(String topic, String part) {
        return ntfy.messages(topic).stream()
                .filter(one -> one.title().contains(part))
                .toList();
    }

    private Message message(String topic, String part) {
        eventually(() -> assertThat(titled(topic, part))
                .as("%s in %s", part, ntfy.messages(topic))
                .isNotEmpty());
        return titled(topic, part).get(0);
    }

    /** All that a topic has got about tests, each with its day and hour. */
    private List<String> aboutTests(String topic) {
        return ntfy.messages(topic).stream()
                .filter(one -> one.title().matches("(?i).*\\btest\\b.*"))
                .map(one -> one.at().truncatedTo(ChronoUnit.HOURS).toString().substring(8, 13) + " " + one.title())
                .toList();
    }

    private JsonObject person(String name) {
        return new JsonObject(http.get("/api/v1/oncall").body())
                .getJsonArray("people").stream()
                        .map(JsonObject.class::cast)
                        .filter(one -> one.getString("name").equals(name))
                        .findFirst()
                        .orElseThrow();
    }

    private void breakDisk(String node) {
        http.telemetry(
                JsonObject.of("type", "component_health", "node", node, "component", "disk", "status", "unhealthy"));
    }

    private String state(String node) {
        return http.alerts("&node=" + node).get(0).getString("state");
    }

    private CliFixture.Result run(String... words) {
        return new CliFixture()
                .run(Stream.concat(Stream.of(words), Stream.of("--url", address))
                        .toArray(String[]::new));
    }

    @Test
    @Slow
    void twoWeeksOfShiftsWithOneTestThatIsIgnored() throws Exception {
        start();
        runUntil("09T08:01");
        Message test = message("bob", TEST_PAGE);
        assertThat(test.headers().get("Priority")).isEqualTo("5");
        assertThat(test.button().getString("label")).isEqualTo("Confirm test");
        assertThat(test.body())
                .contains("nothing is wrong", "on call from Mon 9 Mar 09:00 UTC", "as it is at night")
                .doesNotContain("tocsin ack");
        ntfy.press(test);
        message("bob", "Test confirmed");

        runUntil("09T09:10");
        runUntil("16T07:55", Duration.ofHours(3));
        runUntil("16T08:01");
        message("ann", TEST_PAGE);
        runUntil("16T09:01");
        assertThat(message("ann", "You have not confirmed").body()).contains("since Mon 16 Mar 09:00 UTC");
        assertThat(message("bob", "ann has not confirmed").body()).contains("The shift goes ahead");
        assertThat(run("oncall").out().replaceAll(" +", " "))
                .contains("oncall ann 2026-03-23 09:00 UTC bob", "ann not yet - 2026-03-16 08:0")
                .containsPattern("bob 2026-03-09 08:0. UTC bob-phone -");
        // the long steps of the clock have cut the connection to ntfy, which would be named first
        eventually(() -> assertThat(run("status").out())
                .contains("may not reach ann, who has not confirmed the last test page"));

        runUntil("23T07:55", Duration.ofHours(3));
        runUntil("23T08:01");
        eventually(() -> assertThat(titled("bob", TEST_PAGE)).hasSize(2));
        assertThat(aboutTests("ann"))
                .containsExactly("16T08 " + TEST_PAGE, "16T09 You have not confirmed the test page");
        assertThat(aboutTests("bob"))
                .containsExactly(
                        "09T08 " + TEST_PAGE,
                        "09T08 Test confirmed",
                        "16T09 ann has not confirmed the test page",
                        "23T08 " + TEST_PAGE);
        assertThat(ntfy.messages("team")).isEmpty();
        assertThat(ntfy.messages("eve")).isEmpty();
        assertThat(http.alerts("&alert_type=test_page")).isEmpty();
        eventually(() -> assertThat(
                        new JsonObject(http.get("/api/v1/report?since=15d").body()).getJsonArray("people"))
                .map(JsonObject.class::cast)
                .filteredOn(one -> one.getInteger("messages") > 0)
                .extracting(one -> one.getInteger("pages"))
                .containsExactly(0, 0));
    }

    @Test
    void pressWhileTocsinIsDownConfirmsTheTestAndAcknowledgesNoAlert() throws Exception {
        start();
        runUntil("09T08:01");
        Message test = message("bob", TEST_PAGE);
        breakDisk("of-bob");
        message("bob", "of-bob fails");
        tocsin.close();
        ntfy.press(test);
        clock.advance(Duration.ofHours(1));
        startAgain();
        message("bob", "Test confirmed");
        runUntil("09T09:10");
        assertThat(state("of-bob")).isEqualTo("firing");
        assertThat(aboutTests("bob")).containsExactly("09T08 " + TEST_PAGE, "09T09 Test confirmed");
        assertThat(aboutTests("ann")).isEmpty();
        assertThat(person("bob").getString("reached_at")).startsWith("2026-03-09T08:0");
    }

    @Test
    @Slow
    void testWaitsWhileAPageIsUnansweredAndTheResponseToThatPageCounts() throws Exception {
        start();
        breakDisk("of-bob");
        message("bob", "of-bob fails");
        runUntil("09T08:20");
        assertThat(run("oncall", "ring", "bob", "--wait").err()).contains("bob gets no test page");
        assertThat(titled("bob", TEST_PAGE)).isEmpty();

        // anybody in the team's topic may have pressed this one
        ntfy.press(message("team", "of-bob"));
        eventually(() -> assertThat(state("of-bob")).isEqualTo("acknowledged"));
        message("bob", TEST_PAGE);
        assertThat(person("bob").getString("reached_by")).isNull();

        breakDisk("n1");
        ntfy.press(message("ann", "n1"));
        eventually(() -> assertThat(person("ann").getString("reached_by")).isEqualTo("ann-phone"));
    }

    @Test
    @Slow
    void afterASwapTheNewPersonIsTestedAndOnlyAPostToHerLinkConfirms() throws Exception {
        start();
        runUntil("09T08:01");
        message("bob", TEST_PAGE);
        JsonObject override = JsonObject.of(
                "person", "eve", "from", "2026-03-09T09:00:00Z", "until", "2026-03-09T10:00:00Z", "created_by", "eve");
        assertThat(http.post("/api/v1/oncall/takeovers", override).status()).isEqualTo(200);
        Message test = message("eve", TEST_PAGE);
        assertThat(new JsonArray(test.headers().get("Actions"))).hasSize(1);
        String link = URI.create(test.button().getString("url")).getPath();
        assertThat(http.get(link).body()).contains("Confirm test").doesNotContain("Silence");
        assertThat(person("eve").getString("reached_at")).isNull();
        assertThat(http.post(
                                link,
                                "application/x-www-form-urlencoded",
                                test.button().getString("body"))
                        .body())
                .contains("The test page has reached you");

        runUntil("09T10:01");
        message("eve", "bob has not confirmed");
        message("bob", "You have not confirmed");
        assertThat(aboutTests("bob"))
                .containsExactly("09T08 " + TEST_PAGE, "09T10 You have not confirmed the test page");
        assertThat(aboutTests("ann")).isEmpty();
    }

    @Test
    @Slow
    void bothAreToldInTheMorningOfAShiftThatBeganAtNight() throws Exception {
        start("{receivers: [bob-phone]}", "tue 00:00");
        runUntil("09T20:55", Duration.ofHours(1));
        runUntil("09T21:01");
        message("bob", TEST_PAGE);
        runUntil("10T00:01", Duration.ofMinutes(10));
        runUntil("10T07:01", Duration.ofMinutes(30));
        message("bob", "You have not confirmed");
        assertThat(aboutTests("bob"))
                .containsExactly("09T21 " + TEST_PAGE, "10T07 You have not confirmed the test page");
        message("ann", "bob has not confirmed");
        assertThat(aboutTests("ann")).containsExactly("10T07 bob has not confirmed the test page");
    }

    @Test
    @Slow
    void replyToATestAndReplyToAnAlertAreNeverTakenForEachOther() throws Exception {
        start("{phone: '" + BOB + "', ways: [sms]}", "mon 09:00");
        runUntil("09T08:01");
        eventually(() -> assertThat(twilio.messages())
                .anyMatch(sms -> sms.body().contains("test page") && sms.body().endsWith("wake you.\nReply AWAKE")));
        String webhook = address + "/api/v1/phone/events";
        assertThat(twilio.receive(webhook, BOB, "ack")).contains("No alert waits", "reply AWAKE");
        assertThat(person("bob").getString("reached_at")).isNull();

        breakDisk("of-bob");
        eventually(
                () -> assertThat(twilio.messages()).anyMatch(sms -> sms.body().contains("of-bob")));
        assertThat(twilio.receive(webhook, BOB, "Awake!")).contains("has reached you", "reply ACK");
        assertThat(state("of-bob")).isEqualTo("firing");
        assertThat(person("bob").getString("reached_by")).isEqualTo("bob/sms");
        assertThat(twilio.receive(webhook, BOB, "ack")).endsWith("Acknowledged.");
        assertThat(state("of-bob")).isEqualTo("acknowledged");
    }

    @Test
    @Slow
    void noTestSmsInvitesAReplyThatWouldAcknowledgeASilencedAlert() throws Exception {
        start("{phone: '" + BOB + "', ways: [sms]}", "mon 09:00");
        pageBobBySms();
        JsonObject silence = JsonObject.of(
                "matchers", JsonArray.of("node=of-bob"), "ends_at", "2026-03-09T12:00:00Z", "created_by", "ann");
        assertThat(http.post("/api/v1/silences", silence).status()).isEqualTo(200);
        runUntil("09T08:20");
        assertThat(twilio.messages()).noneMatch(sms -> sms.body().contains("test page"));
    }

    @Test
    @Slow
    void replyAckToATestGetsTheHintAlsoAfterAnAlertThatIsOver() throws Exception {
        start("{phone: '" + BOB + "', ways: [sms]}", "mon 09:00");
        pageBobBySms();
        JsonObject by = JsonObject.of("acknowledged_by", "ann");
        http.post("/api/v1/alerts/" + http.alerts("&node=of-bob").get(0).getString("id") + "/ack", by);
        runUntil("09T08:01");
        eventually(
                () -> assertThat(twilio.messages()).anyMatch(sms -> sms.body().contains("test page")));
        assertThat(twilio.receive(address + "/api/v1/phone/events", BOB, "ack"))
                .contains("Already acknowledged", "reply AWAKE");
    }

    private void pageBobBySms() {
        breakDisk("of-bob");
        eventually(
                () -> assertThat(twilio.messages()).anyMatch(sms -> sms.body().contains("of-bob")));
        twilio.messages().forEach(sms -> sms.deliver());
    }

    @Test
    @Slow
    void ringPassesForSomebodyWhoHasOnlyNtfy() throws Exception {
        start();
        CliFixture.Result ring = run("oncall", "ring", "ann");
        assertThat(ring.code()).as(ring.out()).isZero();
        assertThat(ring.out()).containsPattern("ann-phone +delivered").doesNotContain("failed");
    }

    @Test
    @Slow
    void keyInATestCallLeavesTheAlertThatHasFiredSince() throws Exception {
        start("{phone: '" + BOB + "', ways: [call]}", "mon 09:00");
        runUntil("09T08:01");
        eventually(() -> assertThat(twilio.calls()).hasSize(1));
        FakeCall call = twilio.calls().get(0);
        assertThat(call.pickUp()).contains("This is a test page", "Press 1 to confirm the test");
        breakDisk("of-bob");
        eventually(() -> assertThat(twilio.calls()).hasSize(2));
        assertThat(call.press("1")).contains("The test page has reached you");
        assertThat(state("of-bob")).isEqualTo("firing");
        assertThat(person("bob").getString("reached_by")).isEqualTo("bob/call");
        twilio.calls().get(1).pickUpAndPress("1");
        assertThat(state("of-bob")).isEqualTo("acknowledged");
    }

    @Test
    @Slow
    void messageInSlackHasOneButtonThatConfirms() throws Exception {
        start("{receivers: [bob-slack]}", "mon 09:00");
        http.post("/api/v1/oncall/people/bob/test", new JsonObject());
        await().until(() -> !slack.posts().isEmpty());
        assertThat(slack.posts().values())
                .singleElement()
                .satisfies(post -> assertThat(FakeSlack.buttons(post)).hasSize(1));
        http.callBack(slack.click("Confirm test", "U012ABC"));
        await().until(() -> !slack.toPersons().isEmpty());
        assertThat(slack.toPersons().get(0).getString("text")).contains("The test page has reached you");
        assertThat(person("bob").getString("reached_by")).isEqualTo("bob-slack");
    }

    @Test
    @Slow
    void ringWaitsForTheResponseAcrossARestartAndFailsWithoutOne() throws Exception {
        start();
        CliFixture.Result unanswered = run("oncall", "ring", "eve", "--wait", "--for", "0s");
        assertThat(unanswered.code()).isEqualTo(1);
        assertThat(unanswered.err()).contains("eve has not responded");

        CompletableFuture<CliFixture.Result> ring = OwnThread.supply(() -> run("oncall", "ring", "ann", "--wait"));
        Message test = message("ann", TEST_PAGE);
        await().until(() -> http.get("/api/v1/oncall/people/ann").body().contains("delivered"));
        tocsin.close();
        startAgain();
        ntfy.press(test);
        eventually(() -> assertThat(ring).isDone());
        assertThat(ring.get().code()).as(ring.get().err()).isZero();
        assertThat(ring.get().out()).containsPattern("ann-phone +confirmed");
    }

    @Test
    @Slow
    void buttonOfAnOldTestConfirmsNothing() throws Exception {
        start();
        http.post("/api/v1/oncall/people/ann/test", new JsonObject());
        Message test = message("ann", TEST_PAGE);
        tocsin.close();
        clock.advance(Duration.ofDays(3));
        startAgain();
        ntfy.press(test);
        message("ann", "Test not confirmed");
        assertThat(person("ann").getString("reached_at")).isNull();
    }

    @Test
    @Slow
    void noticeAfterAnEditOfTheHandOverNamesTheWholeShift() throws Exception {
        start("{receivers: [bob-phone]}", "thu 09:00");
        runUntil("09T07:58");
        tocsin.close();
        start("{receivers: [bob-phone]}", "tue 09:00");
        eventually(() -> assertThat(ntfy.messages("bob")).isNotEmpty());
        assertThat(ntfy.messages("bob").get(0).body())
                .startsWith(
                        "Your next shift is for oncall from Tue 10 Mar 09:00 UTC until Tue 17 Mar 09:00.\nThen for oncall from Tue 24 Mar")
                .doesNotContain("Thu 12 Mar");
    }
}
