package io.tocsin.config.reload;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.RuleProblems;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which failed scenarios prevent a rule change, and which only expect the old number. */
class ThresholdOnlyChangeTest {
    private static final String HEAD = """
            package rules;
            import io.tocsin.model.*;
            import java.util.List;
            import static io.tocsin.model.Rules.*;
            """;
    private static final String MEMORY = HEAD + """
            rule "memory is above 85 percent"
            when
                $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent > 85)
            then
                insertLogical(Finding.of("memory_usage", $u).warning("high").max(85).holdFor("30s"));
            end
            """;
    private static final String SLACK = HEAD + """
            rule "warnings go to Slack"
            when
                $a : Alert(severity >= Severity.WARNING, state != AlertState.PENDING)
            then
                insertLogical(new Route($a.id(), "slack"));
            end
            """;
    private static final String LIMITS = """
            metric,node,direction,limit,clear,hold,severity,runbook
            queue_depth,*,max,1000,800,1m,warning,none: no
            """;
    private static final Map<String, String> IN_FORCE =
            Map.of("memory.drl", MEMORY, "slack.drl", SLACK, "limits.csv", LIMITS);

    private final List<RuleSet> ruleSets = new ArrayList<>();
    private final List<String> checkedInForce = new ArrayList<>();

    @AfterEach
    void close() {
        ruleSets.forEach(RuleSet::close);
    }

    private RuleSet rules(Map<String, String> texts) throws RuleProblems {
        ruleSets.add(RuleSet.of(texts));
        return ruleSets.get(ruleSets.size() - 1);
    }

    private static RuleSetCheck.Result failing(List<String> files) {
        return new RuleSetCheck.Result(
                files.stream()
                        .map(file -> new RuleProblem(file + ".scenario.yaml", 3, 1, "case \"fires\"", "", false))
                        .toList(),
                files.stream()
                        .map(file -> new RuleSetCheck.Case(file + ".scenario.yaml", "fires", 3, false))
                        .toList(),
                0);
    }

    /** The scenarios that prevent a change, given those that fail now and those that fail under the rules in force. */
    private List<String> errors(Map<String, String> changed, List<String> failing, String... inForce)
            throws RuleProblems {
        Map<String, String> texts = new TreeMap<>(IN_FORCE);
        texts.putAll(changed);
        texts.values().removeIf(String::isEmpty);
        return new ThresholdOnlyChange(rules(IN_FORCE), rules(texts))
                        .classify(failing(failing), some -> {
                            checkedInForce.addAll(some);
                            return failing(List.of(inForce));
                        })
                        .stream()
                        .filter(one -> !one.warning())
                        .map(one -> one.file().replace(".scenario.yaml", ""))
                        .toList();
    }

    private List<RuleProblem> classify(Map<String, String> before, Map<String, String> after) throws RuleProblems {
        return new ThresholdOnlyChange(rules(before), rules(after))
                .classify(failing(List.of("memory")), some -> failing(List.of()));
    }

    @Test
    void changedConstantOfAnotherFileIsAChangedNumber() throws Exception {
        String memory = MEMORY.replace("> 85", "> high()").replace("(85)", "(high())");
        String constant = "function double high() { return 85; }";
        Map<String, String> before = Map.of("memory.drl", memory, "shared.drl", constant);
        assertThat(classify(before, Map.of("memory.drl", memory, "shared.drl", constant.replace("85", "90"))))
                .singleElement()
                .matches(one -> one.warning() && one.what().startsWith("expects the old number"));
        assertThat(classify(before, Map.of("memory.drl", memory, "shared.drl", constant.replace("85", "85 * 2"))))
                .singleElement()
                .matches(one -> !one.warning());
    }

    @Test
    void disablingIsAcceptedDespiteFailedScenariosButEnablingIsNot() throws Exception {
        Map<String, String> enabled = Map.of("memory.drl", MEMORY);
        Map<String, String> disabled = Map.of("memory.drl", MEMORY.replace("when", "@by(me) enabled false\nwhen"));
        assertThat(classify(enabled, disabled))
                .singleElement()
                .matches(one -> one.warning() && one.what().contains("is disabled"));
        assertThat(classify(disabled, enabled)).singleElement().matches(one -> !one.warning());
    }

    @Test
    void changedNumberIsAcceptedDespiteFailedScenarios() throws Exception {
        String edited = MEMORY.replace("85", "92").replace("30s", "2m").replace("rule \"", "// at night\nrule \"");
        assertThat(errors(Map.of("memory.drl", edited), List.of("memory", "slack")))
                .isEmpty();
        assertThat(errors(Map.of("limits.csv", LIMITS.replace("1000,800,1m", "500,,5m")), List.of("limits")))
                .isEmpty();
        assertThat(checkedInForce).isEmpty();
    }

    @Test
    void anyOtherEditMustPassItsScenario() throws Exception {
        assertThat(errors(Map.of("memory.drl", MEMORY.replace(".warning(", ".critical(")), List.of("memory")))
                .containsExactly("memory");
        assertThat(errors(Map.of("slack.drl", SLACK.replace("\"slack\"", "\"chat\"")), List.of("slack")))
                .containsExactly("slack");
        assertThat(errors(Map.of("limits.csv", LIMITS.replace("*", "web-*")), List.of("limits")))
                .containsExactly("limits");
        assertThat(errors(Map.of("more.drl", SLACK.replace("Slack", "chat")), List.of("more")))
                .containsExactly("more");
    }

    @Test
    void editThatBreaksTheScenarioOfOtherRulesIsRejected() throws Exception {
        assertThat(errors(Map.of("slack.drl", ""), List.of("memory"))).containsExactly("memory");
        assertThat(checkedInForce).containsExactly("memory.scenario.yaml");
    }

    @Test
    void changedNumberDoesNotExcuseAnotherEdit() throws Exception {
        String edited = MEMORY.replace("85", "92");
        assertThat(errors(Map.of("memory.drl", edited, "slack.drl", ""), List.of("memory", "limits")))
                .containsExactly("limits");
    }

    @Test
    void changedCommentOrNameIsNoChangedNumber() throws Exception {
        String edited = MEMORY.replace("rule \"memory is above 85 percent", "rule \"memory is above 90 percent")
                .replace("when", "when // 90: at night");
        assertThat(errors(Map.of("memory.drl", edited, "slack.drl", ""), List.of("memory")))
                .containsExactly("memory");
    }

    @Test
    void scenarioThatAlreadyFailedDoesNotPreventAnEditElsewhere() throws Exception {
        assertThat(errors(Map.of("slack.drl", ""), List.of("memory", "limits"), "memory"))
                .containsExactly("limits");
    }
}
