package io.tocsin.monitor.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tocsin.Release;
import io.tocsin.Slow;
import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.ExceptionLookup;
import io.tocsin.evaluate.RandomFacts;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.exceptions.ExceptionTable;
import io.tocsin.evaluate.parse.FactGraph;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.evaluate.why.Explanation;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertBuilder;
import io.tocsin.model.AlertKey;
import io.tocsin.model.CheckResult;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.Dependency;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.LimitType;
import io.tocsin.model.Metric;
import io.tocsin.model.MetricAlert;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.Percentile;
import io.tocsin.model.Reading;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Statistics;
import io.tocsin.model.ThroughputMetric;
import io.tocsin.model.Topology;
import io.tocsin.model.Trend;
import io.tocsin.oncall.Recipients;
import io.tocsin.scenario.ScenarioFacts;
import io.tocsin.tracking.StoredAlert;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Explains every shipped rule for a node without data, a healthy node and a node for which it matches. */
@Slow
class WhyNotAnswerTest {
    private static final RuleSet RULES = load();
    private static final ScenarioFacts SCENARIOS = new ScenarioFacts(RULES);
    private static final List<Object> MANY_FACTS = manyFacts();

    private static RuleSet load() {
        try {
            return RuleSet.load(Path.of("rules"));
        } catch (RuleProblems problems) {
            throw new AssertionError(problems);
        }
    }

    @AfterAll
    static void close() {
        RULES.close();
    }

    static Stream<String> rules() {
        return RULES.rules().stream().map(rule -> rule.ref().name());
    }

    static Stream<String> rows() {
        return rules().filter(rule -> RULES.rule(rule).ref().file().endsWith(".csv"));
    }

    /** A row is compiled for its first explanation, so all questions are asked in one test. */
    @ParameterizedTest
    @MethodSource("rows")
    void rowIsExplainedToo(String row) {
        nodeWithoutDataIsExplained(row);
        healthyNodeIsExplained(row);
        answerIsBoundedForManyFacts(row);
    }

    @ParameterizedTest
    @MethodSource("rulesInFiles")
    void nodeWithoutDataIsExplained(String rule) {
        JsonObject answer = ask(rule, "n9", List.of(), List.of("n1"));
        assertSensible(rule, answer, hasNoCondition(rule));
        if (answer.getBoolean("about_nodes")) {
            assertThat(answer.getString("says"))
                    .matches(
                            "n9 has never reported \\(known nodes: n1\\); (there is no .* of|no rule concludes .* for) n9.*");
        }
    }

    @ParameterizedTest
    @MethodSource("rulesInFiles")
    void healthyNodeIsExplained(String rule) {
        JsonObject answer = ask(rule, "n1", healthy(), List.of("n1"));
        assertSensible(
                rule, answer, hasNoCondition(rule) || rule.startsWith("cluster health follows from the nodes of"));
    }

    /** Such a rule lists facts, and always holds. */
    private static boolean hasNoCondition(String rule) {
        return FactGraph.ownText(RULES.drl(rule)).contains("\nwhen\nthen");
    }

    static Stream<String> rulesInFiles() {
        return rules().filter(rule -> !RULES.rule(rule).ref().file().endsWith(".csv"));
    }

    @ParameterizedTest
    @MethodSource("rulesInFiles")
    void matchingRuleHolds(String rule) {
        for (List<Object> facts : SCENARIOS.of(rule)) {
            List<String> nodes = facts.stream()
                    .map(WhyNotAnswerTest::nodeOf)
                    .map(node -> Objects.requireNonNullElse(node, "n1"))
                    .distinct()
                    .toList();
            for (String node : nodes) {
                if (RULES.whyNot(rule).explain(facts, node).holds()) {
                    assertSensible(rule, ask(rule, node, facts, nodes), true);
                    return;
                }
            }
        }
        for (int seed = 0; seed < 3000; seed++) {
            List<Object> facts = new RandomFacts(seed).list();
            if (RULES.whyNot(rule).explain(facts, "n1").holds()) {
                assertSensible(rule, ask(rule, "n1", facts, List.of("n1")), true);
                return;
            }
        }
        throw new AssertionError("no facts were found for " + rule);
    }

    private static String nodeOf(Object fact) {
        if (fact instanceof Statistics statistics) {
            return statistics.node();
        }
        if (fact instanceof Dependency dependency) {
            return dependency.node();
        }
        return fact instanceof Reading reading ? reading.node() : fact instanceof Alert alert ? alert.node() : null;
    }

    @Test
    void rowOfALimitTableIsExplainedLikeARule() {
        Metric queue = new Metric(Head.of("main", "n1", RandomFacts.NOW, null), "queue_depth", 700);
        JsonObject answer = ask("queue_depth of any node is too high, warning", "n1", List.of(queue), List.of("n1"));
        assertThat(answer.getString("says")).isEqualTo("value > 1000: is 700, 300 short");
        assertThat(answer.getJsonObject("rule").getString("file")).isEqualTo("threshold/limits.csv");
    }

    @Test
    void constantsSeveralConclusionsAndDisabledRulesAreExplained() throws Exception {
        String rule = """
                rule "%s"
                when
                    $m : Metric(name == queue(), value > deep())
                then
                    insertLogical(Finding.of("a", $m).warning("a"));
                    insertLogical(new Route("none", "nobody"));
                end
                """;
        String drl = "import io.tocsin.model.*;\nfunction double deep() { return 100; }\n"
                + "function String queue() { return \"depth\"; }\n"
                + rule.formatted("on") + rule.formatted("off").replace("when", "enabled false when");
        try (RuleSet rules = RuleSet.of(Map.of("x.drl", drl))) {
            assertThat(ask(rules, "on", 70).getString("says")).startsWith("value > 100.0: is 70, 30 short");
            assertThat(ask(rules, "on", 170).getString("says"))
                    .startsWith("it holds; no alert is open yet; it holds and notifies nobody, but");
            JsonObject disabled = ask(rules, "off", 170);
            assertThat(disabled.getString("says"))
                    .isEqualTo("the rule is disabled by enabled false; it would hold if it were enabled");
            assertThat(List.of(disabled.getBoolean("holds"), disabled.getBoolean("enabled")))
                    .containsOnly(false);
        }
    }

    private static JsonObject ask(RuleSet rules, String rule, double depth) {
        List<Object> facts = List.of(new Metric(head("n1"), "depth", depth));
        WhyNotRequest request = request(rules, rule, "n1", facts, List.of("n1"), Map.of(), null);
        return new WhyNotAnswer(request, rules.whyNot(rule).explain(facts, "n1")).json();
    }

    @Test
    void openAlertOfARowIsFound() {
        AlertKey key = new AlertKey("main", "queue_depth_high", "n1");
        StoredAlert life = AlertBuilder.of(key, RandomFacts.NOW).life();
        for (String severity : List.of("warning", "critical")) {
            String rule = "queue_depth of any node is too high, " + severity;
            assertThat(ask(rule, "n1", List.of(), List.of("n1"), Map.of(key, life))
                            .getString("says"))
                    .endsWith("; alert " + life.alert().id() + " of n1 is firing");
        }
    }

    @Test
    void readingThatANodeNeverReportedIsNotComparedWithAnother() {
        Object memory = new ResourceUsage(head("n1"), ResourceType.MEMORY, 96, null, null);
        Object elsewhere = new ResourceUsage(head("n2"), ResourceType.CPU, 95, null, null);
        JsonObject answer = ask("cpu is above 90 percent", "n1", List.of(memory, elsewhere), List.of("n1", "n2"));
        assertThat(answer.getString("says"))
                .isEqualTo("n1 has never reported a ResourceUsage with resourceType == ResourceType.CPU");
        assertThat(answer.getJsonArray("attempts")).hasSize(1);
        assertThat(answer.getJsonArray("attempts").getJsonObject(0).getValue("about"))
                .isNull();
    }

    @Test
    void failingConstraintIsExplainedWithItsFigures() {
        JsonObject answer = ask("memory is above 85 percent", "n1", healthy(), List.of("n1"));
        assertThat(answer.getString("says")).isEqualTo("usagePercent > limit(85): is 71.2, 13.8 short");
        JsonObject attempt = answer.getJsonArray("attempts").getJsonObject(0);
        assertThat(attempt.getString("key")).isEqualTo("main/memory_usage/n1");
        assertThat(attempt.getJsonObject("would_say").getString("message")).isEqualTo("memory at 71.2 %");
        JsonObject failing = attempt.getJsonArray("steps")
                .getJsonObject(0)
                .getJsonArray("seen")
                .getJsonObject(0)
                .getJsonArray("constraints")
                .getJsonObject(1);
        assertThat(failing.getDouble("left")).isEqualTo(71.2);
        assertThat(failing.getString("operator")).isEqualTo(">");
        assertThat(failing.getInteger("right")).isEqualTo(85);
        assertThat(failing.getDouble("by")).isCloseTo(13.8, org.assertj.core.data.Offset.offset(1e-9));
        assertThat(failing.getInteger("line"))
                .isEqualTo(RULES.rule("memory is above 85 percent").ref().line() + 2);
    }

    @Test
    void bothSidesOfAComparisonAreEvaluated() {
        assertThat(summary("latency p95 is worse than its own baseline"))
                .isEqualTo(
                        "mean > baselineMean * 1.5: is 100, 50 short of 150; mean > baselineMean + 3 * baselineDeviation:"
                                + " is 100, 15 short of 115; mean > baselineMean + 20: is 100, 20 short of 120");
        assertThat(summary("disk is full within the hour at this slope"))
                .contains(
                        "slopePerMinute > 0.01: is 0",
                        "minutesUntil(100, value, slopePerMinute) < 60: is not a number");
        assertThat(summary("node is down when most of its observers say so"))
                .isEqualTo("counts 0 of 3 HealthCheck: $bad * 2 > $m: is 0, 3 short of 3");
        assertThat(summary("quorum is lost"))
                .isEqualTo("votesLeftInTopology(this, $lost) < quorum: $lost is empty, quorum is 2");
        assertThat(summary("health check fails")).startsWith("result == CheckResult.FAIL: is pass");
        assertThat(summary("memory is above 85 percent (clear)"))
                .isEqualTo("usagePercent > limit() - 5: is 71.2, 8.8 short of 80");
    }

    @Test
    void expiredReadingIsExplained() {
        ResourceUsage old = new ResourceUsage(head("n1").fresh(false), ResourceType.MEMORY, 71, null, null);
        assertThat(ask("memory is above 85 percent", "n1", List.of(old), List.of("n1"))
                        .getString("says"))
                .isEqualTo("usagePercent > limit(85): is 71, 14 short (the reading expired at 2026-03-01T12:01:00Z)");
    }

    @Test
    void quarantinedRuleIsExplainedByItsFault() {
        JsonObject answer = new WhyNotAnswer(
                        request(
                                "memory is above 85 percent",
                                "n1",
                                healthy(),
                                List.of("n1"),
                                Map.of(),
                                "NullPointerException"),
                        RULES.whyNot("memory is above 85 percent").explain(healthy(), "n1"))
                .json();
        assertThat(answer.getString("says"))
                .isEqualTo("the rule is quarantined because it failed: NullPointerException");
        assertThat(answer.getJsonArray("suppressed_by").getJsonObject(0).getString("kind"))
                .isEqualTo("quarantine");
    }

    @Test
    void questionThatOverflowsTheStackFailsAtOnce() {
        Vertx vertx = Vertx.vertx();
        try {
            Future<?> answer = new TimeLimitedExecutor(vertx).submit(RULES, "-", Duration.ofSeconds(10), () -> {
                throw new StackOverflowError();
            });
            assertThatThrownBy(() -> answer.await(60, TimeUnit.SECONDS)).isInstanceOf(StackOverflowError.class);
        } finally {
            vertx.close();
        }
    }

    @Test
    void ruleThatIsAskedForAgainAndAgainCostsOneThread() throws Exception {
        Vertx vertx = Vertx.vertx();
        TimeLimitedExecutor executor = new TimeLimitedExecutor(vertx);
        CompletableFuture<String> returns = new CompletableFuture<>();
        String rule = "memory is above 85 percent";
        try {
            for (int asked = 0; asked < 4; asked++) {
                // the limit may pass before the task begins
                await().untilAsserted(() -> assertThatThrownBy(
                                () -> executor.submit(RULES, rule, Duration.ofMillis(50), returns::join)
                                        .await())
                        .hasMessageContaining("could not be evaluated on all facts within 50ms"));
            }
            Duration patient = Duration.ofMinutes(1);
            assertThat(executor.submit(RULES, "quorum is lost", patient, () -> "another")
                            .await())
                    .isEqualTo("another");

            returns.complete("late");
            await().until(() ->
                    executor.submit(RULES, rule, patient, () -> true).await());
        } finally {
            returns.complete("late");
            vertx.close();
        }
    }

    @Test
    void questionWhoseTimeEndsBeforeItBeginsIsNotEvaluated() {
        Vertx vertx = Vertx.vertx();
        TimeLimitedExecutor executor = new TimeLimitedExecutor(vertx);
        CompletableFuture<String> returns = new CompletableFuture<>();
        AtomicBoolean evaluated = new AtomicBoolean();
        Duration patient = Duration.ofMinutes(1);
        try {
            executor.submit(RULES, "first", patient, returns::join);
            Future<?> late = executor.submit(RULES, "second", Duration.ofMillis(1), () -> evaluated.getAndSet(true));
            assertThatThrownBy(late::await).hasMessageContaining("because of other requests");

            returns.complete("late");
            assertThat(executor.submit(RULES, "third", patient, evaluated::get).await())
                    .isFalse();
        } finally {
            returns.complete("late");
            vertx.close();
        }
    }

    @ParameterizedTest
    @MethodSource("rulesInFiles")
    @Release
    void answerIsBoundedForManyFacts(String rule) {
        assertThat(ask(rule, "n1", MANY_FACTS, List.of("n1")).encode()).hasSizeLessThan(64 * 1024);
    }

    private static List<Object> manyFacts() {
        List<Object> facts = new ArrayList<>();
        String detail = "y".repeat(2000);
        String error = "e".repeat(500);
        for (int i = 0; i < 20_000; i++) {
            facts.add(new HealthCheck(
                    head("n" + i % 3), "check" + i, CheckResult.FAIL, null, Map.of("x", detail), error));
            facts.add(ModelFixtures.source("n" + i % 3, "check" + i, RandomFacts.NOW, false, 0));
        }
        facts.add(ModelFixtures.source("n1", null, RandomFacts.NOW, false, 7000));
        return facts;
    }

    private static String summary(String rule) {
        return ask(rule, "n1", healthy(), List.of("n1")).getString("says");
    }

    private static void assertSensible(String rule, JsonObject answer, boolean holds) {
        assertThat(answer.getBoolean("holds")).as(answer.encodePrettily()).isEqualTo(holds);
        assertThat(answer.getBoolean("complete")).isTrue();
        assertThat(answer.getString("says")).isNotBlank().doesNotContain("null", "GENERATED", "sCoPe", "@");
        assertThat(answer.getJsonObject("rule").getString("name")).isEqualTo(rule);
        JsonArray attempts = answer.getJsonArray("attempts");
        assertThat(attempts).isNotEmpty();
        JsonObject first = attempts.getJsonObject(0);
        JsonArray steps = first.getJsonArray("steps");
        assertThat(steps.isEmpty()).isEqualTo(hasNoCondition(rule));
        assertThat(steps.stream()
                        .allMatch(
                                step -> ((JsonObject) step).getString("verdict").equals("holds")))
                .isEqualTo(holds);
        assertThat(answer.encode()).doesNotContain("GENERATED", "sCoPe").hasSizeLessThan(20_000);
        RuleInfo info = RULES.rule(rule);
        steps.forEach(step -> {
            String text = ((JsonObject) step).getString("text");
            assertThat(RULES.drl(rule).replaceAll("(?m)^ *//.*", "").replaceAll("\\s+", " "))
                    .contains(text);
            assertThat(((JsonObject) step).getInteger("line"))
                    .isBetween(
                            info.ref().line() + (info.ref().file().endsWith(".csv") ? 0 : 2),
                            info.ref().line() + (int) info.text().lines().count());
        });
        if (holds) {
            assertThat(answer.getString("says")).startsWith("it holds");
            assertThat(first.getJsonObject("would_say") != null || rule.startsWith("cluster health"))
                    .isTrue();
        }
    }

    private static JsonObject ask(String rule, String node, List<Object> facts, List<String> nodes) {
        return ask(rule, node, facts, nodes, Map.of());
    }

    private static JsonObject ask(
            String rule, String node, List<Object> facts, List<String> nodes, Map<AlertKey, StoredAlert> lives) {
        Explanation found = RULES.whyNot(rule).explain(facts, node);
        return new WhyNotAnswer(request(rule, node, facts, nodes, lives, null), found).json();
    }

    private static WhyNotRequest request(
            String rule,
            String node,
            List<Object> facts,
            List<String> nodes,
            Map<AlertKey, StoredAlert> lives,
            String fault) {
        return request(RULES, rule, node, facts, nodes, lives, fault);
    }

    private static WhyNotRequest request(
            RuleSet rules,
            String rule,
            String node,
            List<Object> facts,
            List<String> nodes,
            Map<AlertKey, StoredAlert> lives,
            String fault) {
        return new WhyNotRequest(
                rules.written(rule),
                rules.drl(rule),
                rules.hash(),
                "main",
                node,
                RandomFacts.NOW,
                facts,
                nodes,
                lives,
                Set.of(),
                fault,
                new Recipients(Set.of("log")),
                Duration.ofSeconds(60),
                new ExceptionLookup(ExceptionTable.EMPTY, "default", any -> List.of(), any -> null));
    }

    private static Head head(String node) {
        return Head.of("main", node, RandomFacts.NOW, null);
    }

    private static List<Object> healthy() {
        List<Object> facts = new ArrayList<>();
        facts.add(new Topology("main", List.of("n1", "n2", "n3"), 2));
        facts.add(ModelFixtures.source("n1", null, RandomFacts.NOW, false, 3));
        for (String check : List.of("http", "tcp", "persistence_check")) {
            facts.add(ModelFixtures.source("n1", check, RandomFacts.NOW, false, 0));
            facts.add(new HealthCheck(head("n1"), check, CheckResult.PASS, 12.0, Map.of(), null));
        }
        for (ResourceType type : ResourceType.values()) {
            facts.add(new ResourceUsage(head("n1"), type, 71.2, null, null));
        }
        facts.add(new LatencyMetric(head("n1"), "read", 20, Percentile.P95, 100L));
        facts.add(new LatencyMetric(head("n1"), "read", 40, Percentile.P99, null));
        facts.add(new ThroughputMetric(head("n1"), "read", null, null, 50));
        facts.add(new ComponentHealth(head("n1"), "persistence", HealthStatus.HEALTHY, Map.of(), null));
        facts.add(new MetricAlert(head("n1"), "queue", 3, 5, LimitType.MAX, null));
        Map.of("disk_usage", "resource_usage", "latency_p95", "latency", "throughput", "throughput")
                .forEach((metric, type) ->
                        facts.add(new Trend("k", "n1", "n1", metric, 90, 100, 1, 0, 100, 5, 20, true, true, type)));
        return facts;
    }
}
