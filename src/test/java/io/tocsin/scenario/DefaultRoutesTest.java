package io.tocsin.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Release;
import io.tocsin.Releases;
import io.tocsin.Slow;
import io.tocsin.collect.metrics.Conversion;
import io.tocsin.config.SiteRoutes;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The rota and the receivers with the key {@code alerts} are paged whatever has become of the rules for Slack and PagerDuty. */
@Slow
class DefaultRoutesTest {
    private static final List<String> OLDER = Releases.olderSince("0.1.0");
    private static final String FEW =
            "(routing/(log|slack|pagerduty|oncall_rota|receiver_alerts)|threshold/(external|memory))\\.drl";
    private static final String CASE = """
            cases:
            - name: the first page
              oncall: {rotas: {oncall: {people: [ann, bob]}}}
              receivers: {pager: {alerts: critical}, chat: {alerts: critical_and_warnings}}
              timeline:
              - at: 0s
                send: {type: system_alert, node: n1, alert_type: sample, severity: critical, ttl: 1h}
              - at: 1s
                expect: {notifications: %s}
            """;

    private static Map<String, String> routing(Path folder) {
        Map<String, String> texts = new TreeMap<>(RuleFolder.read(folder, false).texts());
        texts.keySet().removeIf(name -> !name.matches(FEW));
        return texts;
    }

    private static Map<String, String> todayWithout(String... files) {
        Map<String, String> texts = routing(Path.of("rules"));
        for (String file : files) {
            texts.compute("routing/" + file, (name, text) -> text.replace("\nwhen\n", "\nenabled false\nwhen\n"));
        }
        return texts;
    }

    private static void assertPaged(Map<String, String> texts, String... receivers) throws Exception {
        List<String> expected = List.of(receivers).stream()
                .map(one -> "{receiver: " + one + "}")
                .toList();
        try (RuleSet rules = RuleSet.of(texts)) {
            assertThat(new ScenarioRunner(rules).run(ScenarioReader.read("first page", CASE.formatted(expected))))
                    .singleElement()
                    .satisfies(result -> assertThat(result.failures()).isEmpty());
        }
    }

    @Test
    void rulesForSlackAndPagerDutyCanBeSwitchedOff() throws Exception {
        assertPaged(todayWithout("slack.drl", "pagerduty.drl"), "log", "ann", "pager", "chat");
    }

    @Test
    void rulesForTheRotaAndTheKeyCanBeSwitchedOff() throws Exception {
        assertPaged(todayWithout("oncall_rota.drl", "receiver_alerts.drl"), "log", "slack", "pagerduty");
    }

    @Test
    void folderOfThePreviousReleaseKeepsPagingThem() throws Exception {
        folderOfAnEarlierReleaseKeepsPagingThem(Releases.PREVIOUS);
    }

    @ParameterizedTest
    @FieldSource("OLDER")
    @Release
    void folderOfAnEarlierReleaseKeepsPagingThem(String release) throws Exception {
        assertPaged(routing(Releases.rules(release)), "log", "slack", "pagerduty", "ann", "pager", "chat");
    }

    @Test
    void keptFilesBesideTheNewOnesPageNobodyTwice() throws Exception {
        Map<String, String> mixed = routing(Path.of("rules"));
        mixed.putAll(routing(Releases.rules(Releases.PREVIOUS)));
        assertPaged(mixed, "log", "slack", "pagerduty", "ann", "pager", "chat");
    }

    @Test
    void defaultScenariosPassWithoutSlackAndPagerDutyOnlyWhereSomebodyElseIsPaged(@TempDir Path site) throws Exception {
        Scenario memory = ScenarioReader.read(Path.of("rules/threshold/memory.scenario.yaml"));
        Path config = site.resolve("tocsin.yaml");
        try (RuleSet rules = RuleSet.of(todayWithout("slack.drl", "pagerduty.drl"))) {
            ScenarioRunner runner =
                    new ScenarioRunner(rules, Conversion::shipped, () -> SiteRoutes.missing(config, Map.of()));
            assertThat(runner.run(memory).stream().flatMap(result -> result.failures().stream()))
                    .anyMatch(failure -> failure.toString().contains("nobody would hear of the critical alert"));

            for (String yaml : List.of(
                    "receivers: {phone: {type: webhook, url_file: missing, alerts: critical}}",
                    "oncall: {rotas: {oncall: {people: [ann]}}}")) {
                Files.writeString(config, yaml);
                assertThat(runner.run(memory)).allMatch(CaseResult::passed);
            }
        }
    }
}
