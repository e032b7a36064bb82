package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.rules;
import static io.tocsin.monitor.SampleTelemetry.memory;
import static io.tocsin.monitor.SampleTelemetry.metric;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.model.Severity;
import io.tocsin.monitor.evidence.ChangedRules;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Edits of a rule while only its {@code staysWhile} or {@code clear} holds the alert. */
class EditedStayingRuleTest {
    private static final String STAYS = ".staysWhile(Metric(name == \"load\", value > 5))";

    private static String rule(String title, String type, String severity, String ending) {
        return """
                rule "%s" when $m : Metric(name == "load", value > %s)
                then insertLogical(Finding.of(%s, $m).%s("high")%s); end
                """.formatted(title, ending.contains("clear") ? "limit(8)" : "8", type, severity, ending);
    }

    private static void hold(MonitorFixture monitor) {
        monitor.put(1, metric("n1", "load", 1, 9));
        monitor.put(2, metric("n1", "load", 2, 6));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            old | "load"    | critical | .staysWhile(Metric(name == "load", value > 5))
            new | $m.name() | warning  | .staysWhile(Metric(name == "load", value > 5))
            new | $m.name() | critical | .staysWhile(Window(metric == "load", over == "1m", value > 5))
            new | "load"    | critical | .clear(5)
            """)
    void alertStaysAndRisesOnlyWhenItsRuleMatchesAgain(String title, String type, String severity, String ending)
            throws RuleProblems {
        try (RuleSet before = rules(rule("old", type, "warning", ending));
                RuleSet after = rules(rule(title, type, severity, ending))) {
            for (String way : List.of("reload", "restart", "restart and reload")) {
                try (MonitorFixture monitor = new MonitorFixture(before)) {
                    hold(monitor);
                    if (way.startsWith("restart")) {
                        monitor.restart(5, way.endsWith("reload") ? before : after);
                    }
                    if (way.endsWith("reload")) {
                        monitor.reload(6, after);
                    }
                    monitor.put(10, metric("n1", "load", 10, 6));
                    monitor.restart(15);
                    monitor.put(20, metric("n1", "load", 20, 7));
                    assertThat(monitor.kinds("load")).as(way).doesNotContain("RESOLVED", "RAISED");
                    assertThat(monitor.alert("load").stale()).as(way).isFalse();

                    monitor.put(30, metric("n1", "load", 30, 9));
                    monitor.put(40, metric("n1", "load", 40, 7));
                    assertThat(monitor.alert("load").severity())
                            .isEqualTo(Severity.ofWord(severity).orElseThrow());
                    monitor.put(50, metric("n1", "load", 50, 1));
                    assertThat(monitor.alerts()).as(way).isEmpty();
                }
            }
        }
    }

    @Test
    void neighbourDoesNotAdoptTheAlertOfADeletedRule() throws RuleProblems {
        String neighbour = rule("other", "$m.node()", "warning", STAYS);
        try (RuleSet before = rules(rule("old", "$m.name()", "warning", STAYS) + neighbour);
                RuleSet after = rules(neighbour);
                MonitorFixture monitor = new MonitorFixture(before)) {
            hold(monitor);
            monitor.reload(5, after);

            assertThat(monitor.isOpen("load")).isFalse();
            assertThat(monitor.isOpen("n1")).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void memoryAlertThatItsFormerRuleHeldOutlastsTheUpdate(boolean whileStopped) throws Exception {
        String present = Files.readString(Path.of("rules/threshold/memory.drl"));
        String former = present.replace(".clear(limit() - 5)", "") + """
                rule "memory alert stays until 80 percent"
                when
                    $u : ResourceUsage(usagePercent > limit() - 5, usagePercent <= limit(), $s : subject)
                    Alert(alertType == "memory_usage", subject == $s, state != AlertState.PENDING)
                then
                    insertLogical(Finding.of("memory_usage", $u).warning("still high"));
                end
                """;
        try (RuleSet before = RuleSet.of(Map.of("memory.drl", former));
                RuleSet after = RuleSet.of(Map.of("memory.drl", present));
                MonitorFixture monitor = new MonitorFixture(before)) {
            monitor.put(1, memory("n1", 1, 90));
            monitor.put(40, memory("n1", 40, 83));
            monitor.restart(200, whileStopped ? after : before);
            monitor.reload(205, after);
            monitor.put(240, memory("n1", 240, 82));
            monitor.advance(270);
            assertThat(monitor.alert("memory_usage").message()).isEqualTo("memory at 82 %");

            monitor.put(280, memory("n1", 280, 80));
            monitor.advance(300);
            assertThat(monitor.kinds("memory_usage")).containsOnlyOnce("FIRED", "RESOLVED");
        }
    }

    @Test
    void ruleAsTheLastReleaseWroteItDoesNotCountAsEdited() throws RuleProblems {
        String released = """
                rule "old (stays)"
                when
                    $kept : Alert(alertType == "load", this.hasFiredAs(Severity.WARNING), $keptSubject : subject)
                    $still : Metric(name == "load", value > 5, subject == $keptSubject)
                then
                    insertLogical(Finding.of("load", $still).keepsOpen($kept).warning("high"));
                end""";
        String text = rule("old", "\"load\"", "warning", STAYS);
        try (RuleSet before = rules(text);
                RuleSet after = rules("\n" + text);
                MonitorFixture monitor = new MonitorFixture(before)) {
            hold(monitor);

            assertThat(new ChangedRules(after, (hash, name) -> released))
                    .rejects(monitor.life(monitor.alert("load").id()));
        }
    }
}
