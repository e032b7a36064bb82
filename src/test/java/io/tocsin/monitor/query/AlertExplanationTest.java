package io.tocsin.monitor.query;

import static io.tocsin.monitor.SampleTelemetry.component;
import static io.tocsin.monitor.SampleTelemetry.head;
import static io.tocsin.monitor.SampleTelemetry.memory;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleFinder;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.model.Alert;
import io.tocsin.model.Head;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.Metric;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.json.StoredAlertJson;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Explanations of pending, firing, quiet and resolved alerts. */
class AlertExplanationTest {
    private static final String RULES = MonitorFixture.HEADER + """
            rule "memory is high" when
                $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent > 85)
            then insertLogical(Finding.of("memory_usage", $u).warning("high").value($u.usagePercent()).max(85)
                .holdFor("30s").quietFor("15s")); end
            rule "component is unhealthy" when
                $c : ComponentHealth(status == HealthStatus.UNHEALTHY)
            then insertLogical(Finding.of("component_unhealthy", $c).critical("bad")); end
            rule "all to slack and teams" when
                $a : Alert(state != AlertState.PENDING)
            then insertLogical(new Route($a.id(), $a.subject().contains("n1") ? "teams" : "slack")); end
            """;

    private final RuleSet rules = rules(RULES);
    private final MonitorFixture fixture = new MonitorFixture(rules);

    private static RuleSet rules(String text) {
        try {
            return RuleSet.of(Map.of("threshold/r.drl", text));
        } catch (RuleProblems problems) {
            throw new AssertionError(problems.problems().toString());
        }
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private JsonObject whyNot(String rule, String node) {
        return whyNot(rules, rule, node);
    }

    private JsonObject whyNot(RuleSet rules, String rule, String node) {
        return whyNot(fixture, rules, rule, node);
    }

    private static JsonObject whyNot(MonitorFixture fixture, RuleSet rules, String rule, String node) {
        String name = new RuleFinder(rules).find(rule).ref().name();
        WhyNotRequest request = WhyNotRequest.of(rules.rule(name), rules.whyNot(name), node, fixture.monitor(), rules);
        return new WhyNotAnswer(request, rules.whyNot(name).explain(request.facts(), node)).json();
    }

    @Test
    void pendingAlertIsExplainedByItsHold() {
        fixture.put(0, memory("n1", 0, 90));
        fixture.put(10, memory("n1", 10, 91));
        JsonObject answer = whyNot("memory is high", "n1");
        assertThat(answer.getBoolean("holds")).isTrue();
        assertThat(answer.getString("says"))
                .isEqualTo("it holds, but the alert fires at 2026-01-01T00:00:30Z if the finding lasts for 30s");
        JsonObject hold = answer.getJsonArray("suppressed_by").getJsonObject(0);
        assertThat(hold.getString("since")).isEqualTo("2026-01-01T00:00:00Z");
        assertThat(hold.getString("until")).isEqualTo("2026-01-01T00:00:30Z");
        assertThat(answer.getJsonArray("attempts")
                        .getJsonObject(0)
                        .getJsonObject("alert")
                        .getString("state"))
                .isEqualTo("pending");
    }

    @Test
    void pendingAlertWithoutReadingsSaysWhatItWaitsFor() {
        Head shortLived = Head.of("default", "n1", MonitorFixture.at(0), Duration.ofSeconds(10));
        fixture.put(0, new ResourceUsage(shortLived, ResourceType.MEMORY, 90, null, null));
        fixture.put(40, memory("n2", 40, 10));
        assertThat(whyNot("memory is high", "n1").getString("says"))
                .isEqualTo(
                        "it holds, but no reading shows that the finding lasted until 2026-01-01T00:00:30Z; the alert"
                                + " fires with the next one that does");
    }

    @Test
    void firingAlertIsNamed() {
        fixture.put(0, memory("n1", 0, 90));
        fixture.put(31, memory("n1", 31, 91));
        String id = fixture.alert("memory_usage").id();
        assertThat(whyNot("memory is high", "n1").getString("says")).isEqualTo("it holds: alert " + id + " is firing");
        assertThat(whyNot("teams", "n1").getString("says"))
                .isEqualTo("it holds for alert " + id + " and notifies teams,"
                        + " but receiver teams is not defined under receivers: in the configuration");
    }

    @Test
    void causeOfAFiringAlertIsNamed() {
        RuleSet causes = rules(RULES + """
                rule "a broken component explains the memory" when
                    $c : Alert(alertType == "component_unhealthy", $n : node)
                    $a : Alert(alertType == "memory_usage", node == $n)
                then insertLogical(new Consequence($a.id(), $c.id())); end
                """);
        try (MonitorFixture other = new MonitorFixture(causes)) {
            other.put(0, component("n1", "store", 0, HealthStatus.UNHEALTHY), memory("n1", 0, 90));
            other.put(31, memory("n1", 31, 91));
            assertThat(whyNot(other, causes, "memory is high", "n1").getString("says"))
                    .endsWith(" is firing, consequence of component_unhealthy n1/store");
        }
    }

    @Test
    void presentFactsAreThoseOfTheNewestReadings() {
        fixture.put(0, memory("n1", 0, 90));
        fixture.put(31, memory("n1", 31, 91));
        String id = fixture.alert("memory_usage").id();
        long revision = fixture.life(id).alert().revision();
        fixture.put(40, memory("n1", 40, 97));
        assertThat(fixture.life(id).alert().revision()).isEqualTo(revision);
        JsonObject reason = PresentFigures.facts(fixture.monitor(), id).getJsonObject(0);
        assertThat(reason.getString("rule")).isEqualTo("memory is high");
        assertThat(reason.getJsonArray("facts").getJsonObject(0).getDouble("usage_percent"))
                .isEqualTo(97);
        assertThat(PresentFigures.facts(fixture.monitor(), "unknown")).isEmpty();
    }

    @Test
    void alertInItsQuietTimeIsNamed() {
        fixture.put(0, memory("n1", 0, 90));
        fixture.put(31, memory("n1", 31, 91));
        fixture.put(40, memory("n1", 40, 70));
        JsonObject answer = whyNot("memory is high", "n1");
        assertThat(answer.getString("says"))
                .startsWith("usagePercent > 85: is 70, 15 short; alert ")
                .endsWith(" of n1 is firing, quiet since 2026-01-01T00:00:40Z");
        assertThat(answer.getJsonArray("suppressed_by").getJsonObject(0).getString("text"))
                .endsWith("and resolves at 2026-01-01T00:00:55Z");
    }

    @Test
    void alertResolvedByHandIsNamedAsMuted() {
        RuleSet silent = rules(MonitorFixture.HEADER + """
                rule "source is known" when $s : Source(check == null)
                then insertLogical(Finding.of("known", $s).warning("known")); end
                """);
        try (MonitorFixture other = new MonitorFixture(silent)) {
            other.put(0, memory("n1", 0, 10));
            String id = other.alert("known").id();
            other.resolve(1, id);
            String name = "source is known";
            WhyNotRequest request =
                    WhyNotRequest.of(silent.rule(name), silent.whyNot(name), "n1", other.monitor(), silent);
            JsonObject answer = new WhyNotAnswer(request, silent.whyNot(name).explain(request.facts(), "n1")).json();
            assertThat(answer.getString("says"))
                    .startsWith("it holds, but known of n1 was resolved by hand; it stays closed");
            assertThat(SuppressionReasons.of(other.monitor(), id)
                            .getJsonObject(0)
                            .getString("kind"))
                    .isEqualTo("muted");
        }
        silent.close();
    }

    @Test
    void unconfiguredReceiverIsStoredWithTheAlert() {
        fixture.put(0, component("n1", "store", 0, HealthStatus.UNHEALTHY));
        StoredAlert life = fixture.life(fixture.alert("component_unhealthy").id());
        assertThat(life.tracking().passedOver()).containsExactly("teams");
        assertThat(SuppressionReasons.of(fixture.monitor(), life.alert().id())
                        .getJsonObject(0)
                        .getString("text"))
                .isEqualTo("no one was notified: there is no receiver teams");
        fixture.put(10, component("n1", "store", 10, HealthStatus.HEALTHY));
        fixture.restart(20);
        assertThat(fixture.isOpen("component_unhealthy")).isFalse();
        assertThat(fixture.life(life.alert().id()).tracking().passedOver()).containsExactly("teams");
    }

    @Test
    void reasonKeepsTheHashOfItsRuleSet() {
        fixture.put(0, component("n1", "store", 0, HealthStatus.UNHEALTHY));
        String id = fixture.alert("component_unhealthy").id();
        String then = rules.hash();
        RuleSet without = rules(MonitorFixture.HEADER + """
                rule "memory is very high" when $u : ResourceUsage(usagePercent > 99)
                then insertLogical(Finding.of("memory_usage", $u).warning("high")); end
                """);
        fixture.restart(10, without);
        StoredAlert over = fixture.life(id);
        assertThat(over.alert().resolution().because()).isEqualTo("policy changed");
        assertThat(over.alert().ruleHash()).isEqualTo(then);
        assertThat(over.because()).singleElement().satisfies(because -> {
            assertThat(because.ruleHash()).isEqualTo(then);
            assertThat(because.rule().name()).isEqualTo("component is unhealthy");
            assertThat(because.facts()).hasSize(1);
        });
    }

    @Test
    void storedReasonsAreSmall() {
        fixture.put(0, memory("n1", 0, 90), component("n1", "store", 0, HealthStatus.UNHEALTHY));
        StoredAlertJson json = new StoredAlertJson();
        for (Alert alert : fixture.alerts()) {
            StoredAlert life = fixture.life(alert.id());
            assertThat(json.because(life.because()).length()
                            + json.tracking(life.tracking()).length())
                    .isLessThan(2048);
        }
    }

    @Test
    void ruleIsFoundByPartOfItsNameOrByItsPosition() {
        RuleFinder finder = new RuleFinder(rules);
        assertThat(finder.find("  MEMORY is ").ref().name()).isEqualTo("memory is high");
        assertThat(finder.find("threshold/r.drl:2").ref().name()).isEqualTo("memory is high");
        assertThat(problem(finder, "is"))
                .isEqualTo("\"is\" matches 2 rules: \"memory is high\","
                        + " \"component is unhealthy\"; write more of the name");
        assertThat(problem(finder, "memry is hihg")).contains("there is no rule", "did you mean \"memory is high\"");
        assertThat(problem(finder, "quux")).isEqualTo("there is no rule \"quux\"; GET /api/v1/rules lists all 3");
        assertThat(problem(finder, "")).startsWith("there is no rule \"\"");
    }

    @Test
    void ruleIsFoundByItsAlertType() throws RuleProblems {
        assertThat(new RuleFinder(rules).find("memory_usage").ref().name()).isEqualTo("memory is high");
        try (RuleSet shipped = RuleSet.load(Path.of("rules"))) {
            assertThat(problem(new RuleFinder(shipped), "queue_depth_high"))
                    .startsWith("\"queue_depth_high\" is the alert type of ")
                    .contains("\"queue_depth of any node is too high, warning\"");
            assertThat(new RuleFinder(shipped).find("shop_work_stopped").ref().name())
                    .isEqualTo("new failures or waits have taken the place of the work of a program");
        }
    }

    @Test
    void nodeSelectsAGroupOfTotals() {
        try (RuleSet totals = rules(MonitorFixture.HEADER + """
                        rule "errors" when
                            Total(metric == "errors", by == "service", $g : group, $errors : sum)
                            $t : Total(metric == "calls", by == "service", group == $g, ratio($errors, sum) > 0.05)
                        then insertLogical(Finding.of("error_ratio", $t).critical("errors")); end
                        """);
                MonitorFixture shop = new MonitorFixture(totals)) {
            shop.put(0, of("checkout", "errors", 50), of("search", "errors", 1));
            shop.put(0, of("checkout", "calls", 100), of("search", "calls", 100), of("cart", "calls", 100));
            assertThat(whyNot(shop, totals, "errors", "checkout").getBoolean("holds"))
                    .isTrue();
            assertThat(whyNot(shop, totals, "errors", "vm").getBoolean("holds")).isTrue();

            JsonObject healthy = whyNot(shop, totals, "errors", "search");
            assertThat(healthy.getBoolean("holds")).isFalse();
            assertThat(healthy.getBoolean("node_known")).isTrue();
            assertThat(healthy.getString("says")).contains("> 0.05").doesNotContain("never reported");
            assertThat(whyNot(shop, totals, "errors", "cart").getString("says"))
                    .startsWith("there is no Total")
                    .contains(" of cart");

            JsonObject unknown = whyNot(shop, totals, "errors", "serch");
            assertThat(unknown.getBoolean("holds")).isFalse();
            assertThat(unknown.getString("says"))
                    .isEqualTo("serch has never reported (known nodes: vm); the rule is about totals by service,"
                            + " so --node takes one of their groups, such as \"checkout\"");
        }
    }

    private static Metric of(String service, String name, double value) {
        return new Metric(
                head("default", "vm", MonitorFixture.at(0), null).labelled(Map.of("service", service)), name, value);
    }

    private static String problem(RuleFinder finder, String words) {
        try {
            return "found " + finder.find(words);
        } catch (IllegalArgumentException unknown) {
            return unknown.getMessage();
        }
    }
}
