package io.tocsin.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Appliance;
import io.tocsin.OwnThread;
import io.tocsin.Slow;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.it.EditedRules;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.RuleBlocker;
import io.tocsin.it.SampleMessages;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.store.SqliteTemplate;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** An appliance with rules that do not return: it loses their thread, but monitors all clusters. */
@Execution(ExecutionMode.CONCURRENT)
@Slow
class StuckRuleTest {
    /** More than there are lanes, so that clusters share them. */
    private static final List<String> CLUSTERS =
            IntStream.range(0, 8).mapToObj(number -> "c" + number).toList();

    private static final String RULE = """
            rule "%1$s is named"
            when
                $m : Metric(name == "%1$s", %2$s)
            then
                insertLogical(Finding.of("%1$s", $m).warning("named"));
            end
            """;
    private static final String HARMLESS = "node matches \"a+\"";
    private static final String MATCHING = "node matches \"b.*\"";
    private static final String HEADER = "package rules; import io.tocsin.model.*;\n";

    @TempDir
    Path folder;

    private final RuleBlocker blocker = new RuleBlocker();
    private final ManualClock clock = new ManualClock(Instant.parse("2026-01-02T03:04:05Z"));
    private Appliance tocsin;
    private HttpCaller http;

    @AfterEach
    void stop() {
        blocker.close();
        if (tocsin != null) {
            tocsin.close();
        }
    }

    private void start(String drl) throws Exception {
        Path rules = EditedRules.only(folder.resolve("rules"), "threshold/component", "routing/log")
                .folder();
        Files.writeString(rules.resolve("threshold/named.drl"), HEADER + drl);
        start();
    }

    private void start() throws Exception {
        Map<String, String> sets = new HashMap<>(Map.of(
                "http.port", "0",
                "hazelcast.enabled", "false",
                "collect.host.enabled", "false",
                "rules.watch", "false",
                "rules.stuck_after", "6s"));
        SqliteTemplate.copyTo(folder.resolve("data"));
        Overrides overrides = new Overrides(folder.resolve("rules"), folder.resolve("data"));
        tocsin = Appliance.start(
                ConfigLoader.load(null, sets, Map.of(), overrides).settings(), clock);
        http = new HttpCaller(tocsin.address());
    }

    /** Tasks of an abandoned thread find their pool closed when it returns, which is no error. */
    private static ConditionFactory await() {
        return Awaitility.await().dontCatchUncaughtExceptions();
    }

    private static JsonObject metric(String cluster, String name, String node) {
        return new JsonObject()
                .put("type", "metric")
                .put("cluster", cluster)
                .put("node", node)
                .put("name", name)
                .put("value", 1)
                .put("ttl", "1h");
    }

    private static JsonObject unhealthy(String cluster, String node) {
        return SampleMessages.component(node, "disk", "unhealthy")
                .put("cluster", cluster)
                .put("ttl", "1h");
    }

    /** Sends telemetry on which a rule does not return. */
    private CompletableFuture<HttpCaller.Answer> sendBlocking(JsonObject message) {
        int before = blocker.waits();
        CompletableFuture<HttpCaller.Answer> answer = OwnThread.supply(() -> http.post("/api/v1/telemetry", message));
        await().until(() -> blocker.waits() > before);
        return answer;
    }

    /** Lets as much time pass as a rule may take, and as restoring an alert may take longer. */
    private void exceedTheLimit() {
        clock.advance(Duration.ofMillis(6_100));
    }

    private void assertRefused(CompletableFuture<HttpCaller.Answer> answer) throws Exception {
        exceedTheLimit();
        HttpCaller.Answer refused = answer.get(60, TimeUnit.SECONDS);
        assertThat(refused.status()).as(refused.body()).isEqualTo(503);
        assertThat(refused.body()).contains("was stuck in a rule and restarts; try again");
    }

    /** Sends a node's failure in every cluster, again if it is refused, and waits for the alerts. */
    private void assertEveryClusterIsMonitored(String node) {
        await().untilAsserted(() -> {
            for (String cluster : CLUSTERS) {
                assertThat(http.post("/api/v1/telemetry", unhealthy(cluster, node))
                                .status())
                        .isEqualTo(202);
            }
        });
        await().untilAsserted(
                        () -> assertThat(open("component_unhealthy", node)).containsOnlyKeys(CLUSTERS));
    }

    /** The ids of the open alerts of a type, by cluster. */
    private Map<String, String> open(String type, String node) {
        Map<String, String> open = new TreeMap<>();
        http.alerts("&state=firing&alert_type=" + type + (node == null ? "" : "&node=" + node))
                .forEach(alert -> open.put(alert.getString("cluster"), alert.getString("id")));
        return open;
    }

    /** The question evaluates every constraint, also those that the engine never reached. */
    @Test
    void whyNotOfAStuckRuleNamesItAndBlocksNoOther() throws Exception {
        start(RULE.formatted("poison", "value < 0, " + RuleBlocker.CONSTRAINT) + RULE.formatted("harmless", HARMLESS));
        http.telemetry(metric("c1", "poison", blocker.node()));
        HttpCaller.Answer answer =
                await().until(() -> whyNot("poison"), one -> one.body().contains("did not return within 2s"));
        assertThat(answer.status()).isEqualTo(503);
        assertThat(answer.body()).contains("rule \\\"poison is named\\\" (threshold/named.drl:2)");
        assertThat(whyNot("poison").body()).as("it is not tried again").isEqualTo(answer.body());
        // asked again while the answer takes longer than the limit
        assertThat(await().until(() -> whyNot("harmless"), one -> one.status() == 200)
                        .body())
                .contains("\"holds\":false");
        assertThat(http.post("/api/v1/telemetry", unhealthy("c1", "n1")).status())
                .isEqualTo(202);
    }

    private HttpCaller.Answer whyNot(String name) {
        return http.get("/api/v1/rules/" + name + "%20is%20named/why-not?cluster=c1&node=" + blocker.node());
    }

    @Test
    void whyNotIsAnsweredOnceTheRuleHasReturned() throws Exception {
        start(RULE.formatted("poison", "value < 0, " + RuleBlocker.CONSTRAINT));
        http.post("/api/v1/telemetry", metric("c1", "poison", blocker.node()));
        String path = "/api/v1/rules/poison%20is%20named/why-not?cluster=c1&node=" + blocker.node();
        assertThat(http.get(path).status()).isEqualTo(503);
        blocker.release();
        await().until(() -> http.get(path).status() == 200);
    }

    private JsonObject rule(String name) {
        return http.get("/api/v1/rules").json().getJsonArray("rules").stream()
                .map(JsonObject.class::cast)
                .filter(rule -> rule.getString("name").equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** The epochs of the clusters that get telemetry; others may still change. */
    private Map<String, Integer> epochs() {
        Map<String, Integer> epochs = new TreeMap<>();
        http.get("/api/v1/clusters").array().stream()
                .map(JsonObject.class::cast)
                .filter(one -> CLUSTERS.contains(one.getString("cluster")))
                .forEach(one -> epochs.put(one.getString("cluster"), one.getInteger("epoch")));
        return epochs;
    }

    private void awaitLostThreads() {
        await().atMost(Duration.ofMinutes(10)).until(() -> http.metric("tocsin_lane_threads_lost") == 0);
    }

    @Test
    void stuckRuleLosesItsThreadButEveryClusterIsMonitored() throws Exception {
        start(RULE.formatted("x", RuleBlocker.CONSTRAINT));
        assertEveryClusterIsMonitored("n1");
        Map<String, String> before = open("component_unhealthy", "n1");
        CompletableFuture<HttpCaller.Answer> answer = sendBlocking(metric("c0", "x", blocker.node()));
        assertRefused(answer);
        assertEveryClusterIsMonitored("n2");
        assertThat(http.metric("tocsin_lane_threads_lost"))
                .as("the thread has not returned")
                .isEqualTo(1);
        assertThat(http.metric("tocsin_lane_threads_replaced_total")).isEqualTo(1);

        JsonObject rule = rule("x is named");
        assertThat(rule.getString("state")).isEqualTo("quarantined");
        assertThat(rule.getString("last_error")).isEqualTo("did not return within 6s");
        List<JsonObject> alerts = http.alerts("&alert_type=rule_quarantined");
        assertThat(alerts).hasSize(1);
        assertThat(alerts.get(0).getString("cluster")).isEqualTo("c0");
        assertThat(alerts.get(0).getString("severity")).isEqualTo("critical");
        assertThat(alerts.get(0).getString("message"))
                .isEqualTo("rule \"x is named\" (threshold/named.drl:2) failed and is quarantined: did not return"
                        + " within 6s");

        http.telemetry(metric("c0", "x", blocker.node()));
        http.telemetry(metric("c1", "x", "n1"));
        assertThat(open("component_unhealthy", "n1")).as("one alert each").isEqualTo(before);
        Map<String, Integer> epochs = epochs();
        List<JsonObject> all = http.alerts("");

        blocker.release();
        awaitLostThreads();
        assertEveryClusterIsMonitored("n3");
        assertThat(epochs()).isEqualTo(epochs);
        assertThat(http.alerts("")).hasSize(all.size() + CLUSTERS.size()).containsAll(all);
        assertThat(http.alerts("&alert_type=x")).isEmpty();
        for (String id : before.values()) {
            assertThat(http.get("/api/v1/alerts/" + id + "/history").json().getJsonArray("notifications"))
                    .hasSize(1);
        }
        await().until(() -> http.get("/-/healthy").status() == 200);
    }

    @Test
    void memberThatLosesSeveralThreadsIsUnhealthy() throws Exception {
        start(IntStream.rangeClosed(1, 4)
                .mapToObj(number -> RULE.formatted("x" + number, "Boolean.getBoolean(node + " + number + ")"))
                .reduce("", String::concat));
        assertEveryClusterIsMonitored("n1");
        for (int number = 1; number <= 3; number++) {
            assertRefused(sendBlocking(metric("c0", "x" + number, blocker.node())));
            assertEveryClusterIsMonitored("n1" + number);
            await().until(() -> http.get("/-/healthy").status() == 200);
        }
        CompletableFuture<HttpCaller.Answer> answer = sendBlocking(metric("c0", "x4", blocker.node()));
        exceedTheLimit();
        await().until(() -> http.get("/-/healthy").status() == 503);
        assertThat(http.get("/-/healthy").json().getString("reason"))
                .contains("is stuck in rule \"x4 is named\" (threshold/named.drl:");
        assertThat(http.get("/-/ready").status()).isEqualTo(503);
        assertThat(http.metric("tocsin_lane_threads_replaced_total")).isEqualTo(3);

        blocker.release();
        awaitLostThreads();
        await().until(() -> http.get("/-/healthy").status() == 200);
        assertThat(answer.get(60, TimeUnit.SECONDS).status()).isEqualTo(503);
        assertEveryClusterIsMonitored("n2");
        assertThat(rule("x4 is named").getString("state")).isEqualTo("quarantined");
        http.telemetry(metric("c0", "x4", blocker.node()));
    }

    @Test
    void rulesReloadedWhileAThreadIsStuckApplyToItsSuccessor() throws Exception {
        start(RULE.formatted("x", RuleBlocker.CONSTRAINT));
        assertEveryClusterIsMonitored("n1");
        CompletableFuture<HttpCaller.Answer> answer = sendBlocking(metric("c0", "x", blocker.node()));
        Files.writeString(folder.resolve("rules/threshold/named.drl"), HEADER + RULE.formatted("x", MATCHING));
        CompletableFuture<HttpCaller.Answer> reload =
                OwnThread.supply(() -> http.post("/-/reload?force=true", new JsonObject()));
        // the lanes get the rules as soon as these are stored
        await().until(() -> storedRuleSets() == 2);
        assertRefused(answer);
        HttpCaller.Answer reloaded = reload.get(60, TimeUnit.SECONDS);
        assertThat(reloaded.status()).as(reloaded.body()).isEqualTo(200);
        assertThat(reloaded.json().getString("result")).isEqualTo("taken");

        assertThat(rule("x is named").getString("state")).isEqualTo("active");
        http.telemetry(metric("c0", "x", blocker.node()));
        await().untilAsserted(() -> assertThat(open("x", blocker.node())).containsOnlyKeys("c0"));
        await().untilAsserted(() -> assertThat(http.alerts("&alert_type=rule_quarantined&state=firing"))
                .isEmpty());
        blocker.release();
        awaitLostThreads();
        assertEveryClusterIsMonitored("n2");
    }

    private int storedRuleSets() throws SQLException {
        try (Connection store = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("data/tocsin.db"));
                Statement statement = store.createStatement();
                ResultSet count = statement.executeQuery("SELECT COUNT(*) FROM rule_set")) {
            count.next();
            return count.getInt(1);
        }
    }

    @Test
    void ruleThatIsStuckOnStoredReadingsDoesNotPreventTheStart() throws Exception {
        start(RULE.formatted("x", HARMLESS));
        http.telemetry(unhealthy("c0", blocker.node()));
        await().untilAsserted(() ->
                assertThat(open("component_unhealthy", blocker.node())).containsOnlyKeys("c0"));
        tocsin.close();
        Files.writeString(
                folder.resolve("rules/threshold/named.drl"),
                HEADER
                        + RULE.formatted("x", RuleBlocker.CONSTRAINT)
                                .replace("Metric(name == \"x\",", "ComponentHealth("));
        start();
        await().until(blocker::reached);
        exceedTheLimit();
        assertThat(open("component_unhealthy", blocker.node())).containsOnlyKeys("c0");
        assertEveryClusterIsMonitored("n1");
        assertThat(rule("x is named").getString("state")).isEqualTo("quarantined");
        blocker.release();
        awaitLostThreads();
        assertEveryClusterIsMonitored("n2");
    }
}
