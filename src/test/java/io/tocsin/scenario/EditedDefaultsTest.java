package io.tocsin.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.collect.metrics.Conversion;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.oncall.DefaultRoute;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An edit of a default rule fails only the default scenarios that are about it. All but the slow case compile only a few files. */
@Slow
class EditedDefaultsTest {
    private static final Path RULES = Path.of("rules");
    private static final String FEW = "(routing/\\w+|escalation/ladder_\\w+|threshold/memory)\\..*";
    private static final String LADDER = "escalation/ladder_critical";
    private static final String MEMORY = "threshold/memory";

    private final Map<String, String> texts = new TreeMap<>(ShippedRules.texts());

    private void edit(String file, String from, String to) {
        assertThat(texts.get(file)).contains(from);
        texts.put(file, texts.get(file).replace(from, to));
    }

    private RuleSet few() throws RuleProblems {
        texts.keySet().removeIf(name -> !name.matches(FEW) && !name.startsWith("site/"));
        return RuleSet.of(texts);
    }

    private static List<CaseResult> failed(ScenarioRunner runner, Path scenario) throws ScenarioFault {
        return runner.run(ScenarioReader.read(scenario)).stream()
                .filter(one -> !one.passed())
                .toList();
    }

    /** The first failed case of each scenario that is beside one of the rule files, by their common name. */
    private static Map<String, CaseResult> failed(RuleSet rules) throws ScenarioFault {
        ScenarioRunner runner = new ScenarioRunner(rules);
        Map<String, CaseResult> failed = new TreeMap<>();
        for (String file : rules.texts().keySet()) {
            Path scenario = RULES.resolve(ScenarioFile.beside(file));
            if (Files.exists(scenario)) {
                failed(runner, scenario).forEach(one -> failed.putIfAbsent(file.substring(0, file.indexOf('.')), one));
            }
        }
        return failed;
    }

    @Test
    void editedRoutingFailsItsOwnScenarioAndThoseOfTheSite(@TempDir Path site) throws Exception {
        edit(LADDER + ".drl", "minutes(5)", "minutes(3)");
        texts.remove("routing/pagerduty.drl");
        texts.put("site/chat.drl", texts.get("routing/log.drl").replace("log\"", "chat\""));
        Path memory = RULES.resolve(MEMORY + ScenarioFile.ENDING);
        try (RuleSet rules = few()) {
            Map<String, CaseResult> failed = failed(rules);
            assertThat(failed).containsOnlyKeys(LADDER);
            assertThat(LinesToChange.of(failed.get(LADDER)))
                    .endsWith("line 7: - at: 4m59s", "line 8: expect: {escalations: []}");

            ScenarioRunner runner = new ScenarioRunner(rules);
            assertThat(failed(runner, Files.copy(memory, site.resolve("own.scenario.yaml"))))
                    .isNotEmpty();
            assertThat(failed(runner, RULES.resolve("routing/pagerduty.scenario.yaml")))
                    .isNotEmpty();
            Scenario.Case first = ScenarioReader.read(memory).cases().get(0);
            assertThat(runner.runGuard(memory.toString(), first).passed()).isFalse();
        }
    }

    @Test
    void criticalAlertWithoutAReceiverFailsItsScenarioUntilATableRoutesIt() throws Exception {
        for (String file : List.of("routing/slack.drl", "routing/pagerduty.drl")) {
            edit(file, "Alert(state", "Alert(alertType != \"memory_usage\", state");
        }
        try (RuleSet rules = few()) {
            assertThat(failed(rules).get(MEMORY).failures())
                    .singleElement()
                    .asString()
                    .contains("nobody would hear of the critical alert memory_usage n1");

            texts.put("routing/teams.csv", "type,receivers\nmemory_usage,db-pager\n");
            try (RuleSet routed = few()) {
                assertThat(failed(routed)).isEmpty();
            }
        }
    }

    @Test
    void rowThatNamesOncallFailsNoDefaultScenario() throws Exception {
        texts.put("routing/teams.csv", "labels,receivers\nteam=db,oncall\n");
        try (RuleSet rules = RuleSet.of(texts)) {
            assertThat(failed(new ScenarioRunner(rules), RULES.resolve("cause/quorum_lost.scenario.yaml")))
                    .isEmpty();
        }
    }

    @Test
    void ruleThatNamesOncallFailsNoDefaultScenario() throws Exception {
        texts.put("site/rota.drl", texts.get("routing/log.drl").replace("log\"", "oncall\""));
        try (RuleSet rules = few()) {
            assertThat(failed(new ScenarioRunner(rules), RULES.resolve(MEMORY + ScenarioFile.ENDING)))
                    .isEmpty();
        }
    }

    @Test
    void receiverThatTheSiteLacksExcusesNoLostPage() throws Exception {
        edit("routing/pagerduty.drl", "Alert(state", "Alert(alertType != \"memory_usage\", state");
        try (RuleSet rules = few()) {
            CaseThreads threads = new CaseThreads(Duration.ofMinutes(1));
            Path memory = RULES.resolve(MEMORY + ScenarioFile.ENDING);
            assertThat(failed(
                            new ScenarioRunner(rules, threads, () -> DefaultRoute.OPTIONAL, Conversion::shipped),
                            memory))
                    .isEmpty();
            assertThat(failed(
                            new ScenarioRunner(
                                    rules,
                                    threads,
                                    () -> Set.of(
                                            "slack", "oncall", "alerts: critical", "alerts: critical_and_warnings"),
                                    Conversion::shipped),
                            memory))
                    .isNotEmpty();
        }
    }

    @Test
    void factOfTheSiteThatSilencesADefaultRuleFailsItsScenario() throws Exception {
        edit(MEMORY + ".drl", "\nthen", "\n    not Quiet()\nthen");
        texts.put(
                "site/quiet.drl",
                TwoRuleFolder.HEAD + "\ndeclare Quiet end\nrule \"always\" when then insertLogical(new Quiet()); end");
        try (RuleSet rules = few()) {
            assertThat(failed(rules)).containsOnlyKeys(MEMORY);
        }
    }

    @Test
    void otherLimitsAndDurationsFailOnlyTheScenariosBesideThem() throws Exception {
        edit(MEMORY + ".drl", "limit(85)", "limit(90)");
        edit(LADDER + ".drl", "minutes(5)", "minutes(3)");
        edit("escalation/ladder_warning.drl", "minutes(15)", "minutes(2)");
        edit("threshold/health_check.drl", "\"5m\"", "\"2m\"");
        edit("routing/slack.drl", "\"30s\"", "\"2m\"");
        edit("routing/flap_detection.drl", "30, 25", "60, 50");
        for (String topic : List.of("threshold/cpu", "threshold/latency", "linux/clock", "kafka/consumers")) {
            edit(topic + ".drl", "holdFor(\"", "holdFor(\"1");
        }
        List<String> edited = texts.keySet().stream()
                .filter(file -> !texts.get(file).equals(ShippedRules.texts().get(file)))
                .toList();
        texts.put("site/votes.drl", TwoRuleFolder.HEAD + """
                rule "a degraded node has no vote"
                when ComponentHealth(status == HealthStatus.DEGRADED, $n : node)
                then insertLogical(new NodeWithoutVote($n, "component_degraded"));
                end
                """);
        try (RuleSet rules = RuleSet.of(texts)) {
            Map<String, CaseResult> failed = failed(rules);
            assertThat(failed.keySet()).map(topic -> topic + ".drl").containsExactlyElementsOf(edited);
            assertThat(LinesToChange.of(failed.get(MEMORY)).get(0))
                    .startsWith("line 6: send:")
                    .contains("89.5");
        }
    }
}
