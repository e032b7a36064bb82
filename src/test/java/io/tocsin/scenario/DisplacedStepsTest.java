package io.tocsin.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.cli.run.check.RuleCheck;
import io.tocsin.collect.metrics.Conversion;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a check and a reload say of escalation rules beside the default ladder. */
class DisplacedStepsTest {
    private static final String LADDER = "ladder_critical.drl";

    @TempDir
    Path folder;

    private void write(String name, String condition, String conclusion) throws Exception {
        Files.writeString(folder.resolve(name + ".drl"), """
                package rules;
                import io.tocsin.model.*;
                import java.util.List;
                import static io.tocsin.model.Rules.*;
                /** An example. Runbook: none: it is a test. */
                rule "%1$s"
                when $a : Alert(alertType.startsWith("%1$s"), %2$s)
                then insertLogical(%3$s); end
                """.formatted(name, condition, conclusion));
    }

    private static List<String> lines(Stream<RuleProblem> problems) {
        return problems.filter(one -> !(one.file() + one.what()).contains("scenario"))
                .map(one -> one.file()
                        + (one.warning() ? " warning: " : " error: ")
                        + one.what().replaceAll("\\.drl:\\d+", ".drl"))
                .sorted()
                .toList();
    }

    @Test
    void bothWarnOfEachStepThatCannotHappenAndOfNoOther() throws Exception {
        Files.copy(Path.of("rules/escalation", LADDER), folder.resolve(LADDER));
        write(
                "acked",
                "state == AlertState.ACKNOWLEDGED",
                "new Escalation($a.id(), $a.level() + 1, hours(1), List.of(\"manager\"), \"slow\")");
        write(
                "dba",
                "level == 0, label(this, \"team\") == \"db\"",
                "new Escalation($a.id(), 1, minutes(10), List.of(\"dba\"), \"late\")");
        write("hasty", "!stale", "Escalation.step($a).to(\"chat\").every(\"1s\")");
        write("level", "level == 0", "Escalation.step($a).to(\"dba\").after(\"10m\")");
        write(
                "loaded",
                "level == 0, $n : node) Metric(name == \"load\", node == $n, value > 9",
                "new Escalation($a.id(), 1, minutes(10), List.of(\"dba\"), \"busy\")");
        write("nameless", "!stale", "Escalation.step($a).after(\"10m\")");
        write(
                "reminder",
                "!stale",
                "new Escalation($a.id(), $a.level() + 1, minutes(3), List.of(\"chat\"), \"again\")");
        write("sooner", "level == 0", "new Escalation($a.id(), 1, minutes(2), List.of(\"oncall\"), \"soon\")");
        write("step", "!stale", "Escalation.step($a).to(\"dba\").after(\"10m\").every(\"3m\")");
        String never = " warning: an alert of severity critical loses its step to ";
        List<String> expected = List.of(
                "acked.drl warning: this escalation never happens, as an acknowledged alert does not escalate",
                "dba.drl" + never + "dba, as " + LADDER + " takes the next level before this rule does",
                "hasty.drl warning: every 1s is too often, so the step is repeated every minute",
                "level.drl" + never + "dba, as " + LADDER + " takes the next level before this rule does",
                "loaded.drl warning: this escalation asks for a reading, so it was not tried; another rule may take its level first",
                "nameless.drl warning: this step notifies nobody",
                "reminder.drl" + never + "oncall, oncall/next, manager, as this rule takes the next level before "
                        + LADDER + " does");

        assertThat(lines(RuleCheck.check(folder, false).problems().stream())).isEqualTo(expected);
        try (RuleSet rules = RuleSet.load(folder)) {
            Duration limit = Duration.ofMinutes(5);
            List<RuleProblem> played = new ReloadScenarios(
                            limit, new CaseThreads(limit), Set.of(), Conversion::shipped, new PassedScenarios())
                    .run(rules, folder, files -> files, () -> false)
                    .problems();
            assertThat(lines(Stream.concat(played.stream(), rules.reviewProblems().stream())))
                    .isEqualTo(expected);
        }
    }
}
