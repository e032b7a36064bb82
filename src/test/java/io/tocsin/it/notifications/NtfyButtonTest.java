package io.tocsin.it.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Appliance;
import io.tocsin.Slow;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.fake.FakeNtfy;
import io.tocsin.fake.FakeNtfy.Message;
import io.tocsin.it.HttpCaller;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.clock.ManualClock;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A whole appliance on a set clock, which its phones reach only through ntfy. */
@Slow
class NtfyButtonTest {
    private static final String TOPIC = "second-topic-of-the-test";
    private static final String REFUSED = "Not acknowledged";
    private static final String RULES = """
            package rules;
            import io.tocsin.model.*;
            rule "a disk is unhealthy" when $c : ComponentHealth(component == "disk", status == HealthStatus.UNHEALTHY)
            then insertLogical(Finding.of("disk", $c).critical("disk is broken").quietFor("0s")); end
            rule "a disk is degraded" when $c : ComponentHealth(component == "disk", status == HealthStatus.DEGRADED)
            then insertLogical(Finding.of("disk", $c).warning("disk is slow").quietFor("0s")); end
            """;

    @TempDir
    Path folder;

    private final ManualClock clock = new ManualClock(Instant.parse("2026-03-03T12:00:00Z"));
    private final Vertx vertx = Vertx.vertx();
    private final FakeNtfy ntfy = new FakeNtfy(vertx, clock::instant);
    private final Map<String, String> sets = new HashMap<>();
    private Appliance tocsin;
    private HttpCaller http;

    @BeforeEach
    void configure() throws Exception {
        Files.writeString(
                Files.createDirectories(folder.resolve("rules/threshold")).resolve("disk.drl"), RULES);
        Files.writeString(
                Files.createDirectories(folder.resolve("rules/routing")).resolve("routes.csv"),
                "labels,receivers,group_wait,escalate\nalertname=disk,ann,0s,never\n");
        Files.writeString(
                folder.resolve("tocsin.yaml"), """
                http: {port: 0, link: "http://127.0.0.1:8626", answer_links: 1h}
                accounts: {session_key: %s}
                hazelcast: {enabled: false}
                collect: {host: {enabled: false}}
                telemetry: {default_ttl: 24h}
                receivers:
                  phone: {type: webhook, preset: ntfy, url: "%s", ack_topic: %s, headers: {Authorization: Bearer tk_s3cret}}
                  other: {type: webhook, preset: ntfy, url: "%s", ack_topic: another-second-topic, headers: {Authorization: Bearer tk_s3cret}}
                oncall: {people: {ann: {receivers: [phone]}, bob: {receivers: [other]}}}
                """.formatted("s".repeat(32), ntfy.url("ann"), TOPIC, ntfy.url("bob")));
        start();
    }

    private void start() throws Exception {
        Overrides overrides = new Overrides(folder.resolve("rules"), folder.resolve("data"));
        tocsin = Appliance.start(
                ConfigLoader.load(folder.resolve("tocsin.yaml"), sets, Map.of(), overrides)
                        .settings(),
                clock);
        http = new HttpCaller(tocsin.address());
    }

    @AfterEach
    void stop() {
        tocsin.close();
        vertx.close().await();
    }

    private void eventually(ThrowingRunnable assertion) {
        await().untilAsserted(() -> {
            clock.advanceUnlessDue(Duration.ofSeconds(1), Port.class);
            assertion.run();
        });
    }

    private static JsonObject disk(String node, String status) {
        return JsonObject.of("type", "component_health", "node", node, "component", "disk", "status", status);
    }

    private List<Message> titled(String start) {
        return ntfy.messages("ann").stream()
                .filter(one -> one.title().startsWith(start))
                .toList();
    }

    private Message message(String start) {
        eventually(() -> assertThat(titled(start))
                .as("%s in %s", start, ntfy.messages("ann"))
                .isNotEmpty());
        return titled(start).get(0);
    }

    private Message page(String node, String status) {
        http.telemetry(disk(node, status));
        return message(node + ": ");
    }

    private JsonObject alert(String node) {
        return http.alerts("&node=" + node).get(0);
    }

    private void command(String node, String what, JsonObject body) {
        var response = http.post("/api/v1/alerts/" + alert(node).getString("id") + "/" + what, body);
        assertThat(response.status()).as(response.body()).isEqualTo(200);
    }

    /** Presses are judged in order, so all earlier ones are done with when this one is confirmed. */
    private void awaitEarlierPresses() {
        ntfy.press(page("last", "unhealthy"));
        message("Acknowledged by ann: last");
    }

    private void assertRefused(Message pressed, String why) {
        ntfy.press(pressed);
        assertThat(message(REFUSED).body()).contains(why);
        assertThat(alert("n1").getString("state")).isNotEqualTo("acknowledged");
    }

    @Test
    void pressAcknowledgesAndNothingReplacesTheCriticalPage() {
        Message page = page("n1", "unhealthy");
        assertThat(page.body()).endsWith("tocsin ack " + alert("n1").getString("id"));
        assertThat(page.headers().get("Click")).isNull();
        assertThat(page.headers().get("Actions")).doesNotContain("s3cret", "clear", ":8626");
        assertThat(http.post(
                                "/answer/" + page.button().getString("body"),
                                "application/x-www-form-urlencoded",
                                "answer=silence")
                        .status())
                .isEqualTo(404);

        ntfy.press(page);
        Message confirmation = message("Acknowledged by ann");
        assertThat(confirmation.sequence()).isNotNull().isNotEqualTo(page.sequence());
        eventually(() -> assertThat(http.get("/api/v1/audit").body()).contains("by ntfy"));
        http.telemetry(disk("n1", "healthy"));
        assertThat(message("Resolved").sequence()).isEqualTo(confirmation.sequence());
        assertThat(List.of(confirmation, message("Resolved")))
                .as("without a sound")
                .allMatch(one -> "2".equals(one.headers().get("Priority")));
    }

    @Test
    void confirmationReplacesAWarning() {
        Message warning = page("n1", "degraded");
        ntfy.press(warning);
        assertThat(message("Acknowledged by ann").sequence()).isNotNull().isEqualTo(warning.sequence());
    }

    @Test
    void pressWhileTocsinIsDownCountsAsOfItsTime() throws Exception {
        Message late = page("n1", "unhealthy");
        Message inTime = page("n2", "unhealthy");
        tocsin.close();
        ntfy.press(inTime);
        clock.advance(Duration.ofHours(2));
        start();
        message("Acknowledged by ann: n2");
        assertRefused(late, "has expired");
    }

    @Test
    void pressLeavesOutAnotherTeamsServerThatHasJoinedTheOutageSince() throws Exception {
        tocsin.close();
        for (String family : List.of("quorum", "cause")) {
            Path rules = Path.of("rules", family);
            Files.copy(
                    rules.resolve("nodes_down.drl"),
                    Files.createDirectories(folder.resolve(rules)).resolve("nodes_down.drl"));
        }
        Files.writeString(
                folder.resolve("rules/threshold/disk.drl"), RULES.replace("of(\"disk\"", "of(\"node_failure\""));
        Files.writeString(folder.resolve("rules/routing/routes.csv"), """
                labels,receivers,group_wait,escalate
                node=db,bob,0s,never
                alertname=~node.*,ann,0s,never
                """);
        start();
        breakDisks(5);
        // the clock stands still, as only servers that die within 90 seconds join
        Message page =
                await().until(() -> titled("5 of "), all -> !all.isEmpty()).get(0);
        Instant pressed = clock.instant();
        await().until(() -> clock.advanceUnlessDue(Duration.ofSeconds(2), Port.class));
        http.telemetry(disk("n5", "unhealthy"));
        http.telemetry(disk("db", "unhealthy"));
        eventually(() -> assertThat(alert("db").getValue("suppression")).isNotNull());

        ntfy.press(page, pressed);
        message("Acknowledged by ann");
        assertThat(http.alerts("&alert_type=nodes_down")
                        .get(0)
                        .getJsonObject("context")
                        .getJsonArray("nodes"))
                .contains("n5")
                .doesNotContain("db");
    }

    @Test
    void alertThatHasGotWorseRingsAgainAndNeedsItsNewButton() {
        Message warning = page("n1", "degraded");
        http.telemetry(disk("n1", "unhealthy"));
        Message critical = message("Now critical");
        assertThat(critical.sequence()).isNotEqualTo(warning.sequence());
        assertRefused(warning, "has got worse");
        ntfy.press(critical);
        assertThat(message("Acknowledged by ann").sequence()).isNotIn(critical.sequence(), warning.sequence());
    }

    @Test
    void pressAfterAWithdrawalIsRefusedOnceAlsoAcrossARestart() throws Exception {
        Message page = page("n1", "unhealthy");
        command("n1", "ack", JsonObject.of("acknowledged_by", "bob"));
        command("n1", "unack", JsonObject.of("requested_by", "bob"));
        assertRefused(page, "withdrawn by bob");
        tocsin.close();
        start();
        ntfy.press(page);
        awaitEarlierPresses();
        assertThat(titled(REFUSED)).hasSize(1);
        assertThat(alert("n1").getString("state")).isEqualTo("firing");
    }

    @Test
    void pressAfterTheAlertWasPassedOnIsRefused() {
        Message page = page("n1", "unhealthy");
        command("n1", "escalate", JsonObject.of("requested_by", "ann", "to", "bob"));
        assertRefused(page, "passed on");
    }

    @Test
    void pressDoesNotFollowAProblemIntoItsReturn() {
        Message page = page("n1", "unhealthy");
        http.telemetry(disk("n1", "healthy"));
        message("Resolved");
        http.telemetry(disk("n1", "unhealthy"));
        eventually(() -> assertThat(titled("n1: ")).hasSize(2));
        assertRefused(page, "come back");
    }

    @Test
    void garbageAndTheTokenOfAnotherInstallationGetNoReply() throws Exception {
        Message page = page("n1", "unhealthy");
        tocsin.close();
        sets.put("accounts.session_key", "t".repeat(32));
        start();
        ntfy.press(page);
        IntStream.range(0, 5000).forEach(i -> ntfy.post(TOPIC, "ack.\"\n".repeat(i % 1000)));
        awaitEarlierPresses();
        assertThat(titled(REFUSED)).isEmpty();
        assertThat(alert("n1").getString("state")).isEqualTo("firing");
    }

    private void breakDisks(int nodes) {
        http.post(
                "/api/v1/telemetry",
                "application/json",
                new JsonArray(IntStream.range(0, nodes)
                                .mapToObj(i -> disk("n" + i, "unhealthy"))
                                .toList())
                        .encode());
    }

    private Message storm() {
        breakDisks(40);
        eventually(() -> assertThat(ntfy.messages("ann").toString()).contains("Acknowledge these"));
        return ntfy.messages("ann").stream()
                .filter(one -> one.button().getString("label").equals("Acknowledge these"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void pressForAlertsThatAreAllAcknowledgedDoesNotSayTheOpposite() {
        Message all = storm();
        IntStream.range(0, 40).forEach(i -> command("n" + i, "ack", JsonObject.of("acknowledged_by", "bob")));
        ntfy.press(all);
        message("Already acknowledged");
    }

    @Test
    void onePressAcknowledgesAStormExceptWhatWasHandedBack() {
        Message all = storm();
        command("n1", "ack", JsonObject.of("acknowledged_by", "bob"));
        command("n1", "unack", JsonObject.of("requested_by", "bob"));
        ntfy.press(all);
        assertThat(message("Not all").body()).contains("39 alerts", "withdrawn by bob");
        assertThat(alert("n1").getString("state")).isEqualTo("firing");
    }

    @Test
    void lostSubscriptionIsAWarningAndCostsNoPage() {
        await().until(() -> ntfy.subscriptions() == 1);
        ntfy.allow(request -> !request.path().endsWith("/json"));
        Message page = page("n1", "unhealthy");
        eventually(() -> assertThat(ntfy.subscriptions()).isEqualTo(2));
        eventually(() -> {
            clock.advance(Duration.ofSeconds(4));
            assertThat(http.alerts("&alert_type=member_problem&severity=warning")
                            .toString())
                    .contains("other, phone", "HTTP 403")
                    .doesNotContain(TOPIC);
        });
        assertThat(ntfy.subscriptions()).isLessThan(5);
        ntfy.press(page);
        ntfy.allow(any -> true);
        clock.advance(Duration.ofMinutes(5));
        message("Acknowledged by ann");
    }

    @Test
    void withoutAnswerLinksThereIsNoButton() throws Exception {
        tocsin.close();
        sets.put("http.answer_links", "0s");
        start();
        assertThat(page("n1", "unhealthy").headers().get("Actions")).isNull();
    }
}
