package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.rules;
import static io.tocsin.monitor.SampleTelemetry.metric;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tocsin.Slow;
import io.tocsin.evaluate.RuleFinder;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.evaluate.rules.RuleFiles;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.EffectOnWork;
import io.tocsin.model.Metric;
import io.tocsin.model.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Findings that say when they end, by {@code staysWhile} and {@code clear}. */
@Slow
class StayingAlertsTest {
    private static final String HEADER =
            "package rules; import io.tocsin.model.*; import static io.tocsin.model.Rules.*;\n";

    private static final String OPENS = """
            /** The load is high. Runbook: https://wiki/load */
            rule "load is high"
            when
                $m : Metric(name == "load", value > limit(8))
            then
                insertLogical(Finding.of("load", $m).critical("high").value($m.value()).max(limit())
                    .context("team", "ops").work("fails").holdFor("20s").quietFor("10s").runbook("https://wiki/load")%s);
            end
            """;

    private static final String COPY = """
            rule "load is still high"
            when
                $m : %s, $s : subject)
                Alert(alertType == "load", subject == $s, state != AlertState.PENDING)
            then
                insertLogical(Finding.of("load", $m).critical("high").quietFor("10s"));
            end
            """;

    private static final String ABOVE_FIVE = "Metric(name == \"load\", value > 5";
    private static final String WINDOW = "Window(metric == \"load\", over == \"1m\", value > 5";

    private static final String BUSY = """
            declare Busy node : String load : double end
            rule "a node is busy" when Metric(name == "load", value > 5, $n : node, $v : value)
            then insertLogical(new Busy($n, $v)); end
            """;

    private static void fire(MonitorFixture monitor) {
        monitor.put(1, metric("n1", "load", 1, 9));
        monitor.put(25, metric("n1", "load", 25, 9));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ".staysWhile(Metric(name == \"load\", value > 5))",
                ".staysWhile(Metric(name == \"load\", value > limit() - 3))",
                ".staysWhile(Busy.class)",
                ".staysWhile(Metric(name == \"load\", $s : subject)\nand not Metric(subject == $s, value <= 5), \"high\")",
                ".clear(5)",
                ".clear(limit() - 3)"
            })
    void alertChangesAsWithARuleThatMatchesIt(String ending) throws RuleProblems {
        try (RuleSet copied = rules(OPENS.formatted("") + COPY.formatted(ABOVE_FIVE));
                RuleSet said = rules(OPENS.formatted(ending) + BUSY)) {
            List<String> all = new ArrayList<>();
            for (int seed = 0; seed < 6; seed++) {
                List<String> expected = history(copied, seed);
                assertThat(history(said, seed)).as("seed " + seed).isEqualTo(expected);
                all.addAll(expected);
            }
            assertThat(all).anyMatch(one -> one.contains("RESOLVED")).anyMatch(one -> one.contains("STALE"));
        }
    }

    private static List<String> history(RuleSet rules, int seed) {
        Random random = new Random(seed);
        try (MonitorFixture monitor = new MonitorFixture(rules)) {
            for (int second = 1; second < 2_000; second += 1 + random.nextInt(random.nextInt(10) == 0 ? 150 : 15)) {
                monitor.advance(second);
                Metric reading = metric("n" + random.nextInt(2), "load", second, 3 + random.nextInt(10));
                switch (random.nextInt(25)) {
                    case 0 -> monitor.restartWithState(second);
                    case 1 -> monitor.restart(second);
                    case 2 -> monitor.reload(second, rules);
                    default -> monitor.put(second, reading);
                }
            }
            return monitor.changes.stream()
                    .map(one -> one.transition().at() + " " + one.transition().kind() + " "
                            + one.alert().subject())
                    .toList();
        }
    }

    @Test
    void keptAlertSaysWhatItSaidAndNamesTheLineOfItsEnding() throws RuleProblems {
        try (RuleSet rules = RuleSet.of(Map.of("x.drl", HEADER + OPENS.formatted("\n.staysWhile(Busy.class)") + BUSY));
                MonitorFixture monitor = new MonitorFixture(rules)) {
            fire(monitor);
            monitor.put(30, metric("n1", "load", 30, 6));
            monitor.put(50, metric("n1", "load", 50, 7));

            Alert alert = monitor.alert("load");
            assertThat(alert.severity()).isEqualTo(Severity.CRITICAL);
            assertThat(alert.message()).isEqualTo("high");
            assertThat(alert.symptom().runbook()).isEqualTo("https://wiki/load");
            assertThat(alert.symptom().context())
                    .containsEntry("team", "ops")
                    .containsEntry(EffectOnWork.MARK, "fails");
            assertThat(monitor.life(alert.id()).because()).singleElement().satisfies(reason -> {
                assertThat(reason.rule().name()).isEqualTo("load is high (stays)");
                assertThat(reason.rule().place()).isEqualTo("x.drl:9");
                assertThat(reason.facts()).containsExactly(metric("n1", "load", 30, 6));
            });
            assertThat(rules.reviewProblems()).isEmpty();
            assertThat(new RuleFinder(rules).find("load").ref().name()).isEqualTo("load is high");
            assertThat(new RuleFinder(rules).find("stays").ref().name()).isEqualTo("load is high (stays)");
        }
    }

    @Test
    void endingNeitherOpensAnAlertNorCompletesAHoldNorRaisesAWarning() throws RuleProblems {
        try (RuleSet rules = rules(OPENS.formatted(".staysWhile(Busy.class)") + BUSY + """
                        rule "load is raised" when $m : Metric(name == "load", value > 6, node == "n2")
                        then insertLogical(Finding.of("load", $m).warning("raised")); end
                        """);
                MonitorFixture monitor = new MonitorFixture(rules)) {
            monitor.put(1, metric("n1", "load", 1, 9));
            monitor.put(10, metric("n1", "load", 10, 7), metric("n2", "load", 10, 7));
            monitor.put(40, metric("n1", "load", 40, 7), metric("n2", "load", 40, 7));

            assertThat(monitor.alerts()).singleElement().satisfies(alert -> {
                assertThat(alert.node()).isEqualTo("n2");
                assertThat(alert.severity()).isEqualTo(Severity.WARNING);
            });
        }
    }

    @Test
    void criticalAlertThatSwingsAroundItsLimitDoesNotFallToAWarning() throws RuleProblems {
        try (RuleSet rules = rules(OPENS.formatted(".clear(5)") + """
                        rule "load is raised" when $m : Metric(name == "load", value > 2)
                        then insertLogical(Finding.of("load", $m).warning("raised")); end
                        """);
                MonitorFixture monitor = new MonitorFixture(rules)) {
            fire(monitor);
            monitor.put(30, metric("n1", "load", 30, 7));
            monitor.put(35, metric("n1", "load", 35, 9));
            monitor.put(40, metric("n1", "load", 40, 7));
            assertThat(monitor.kinds("load")).contains("RAISED").doesNotContain("FELL");

            monitor.put(45, metric("n1", "load", 45, 5));
            monitor.put(50, metric("n1", "load", 50, 9));
            assertThat(monitor.alert("load").severity()).isEqualTo(Severity.WARNING);
        }
    }

    @Test
    void alertAboutADeclaredFactStaysWhileOneWithItsTextsHolds() throws RuleProblems {
        try (RuleSet rules = rules("""
                        declare Burning node : String tier : String rate : double end
                        rule "burning" when Metric(name in ("gold", "free"), value > 1, $n : node, $tier : name, $v : value)
                        then insertLogical(new Burning($n, $tier, $v)); end
                        rule "fast" when $b : Burning(rate > 10)
                        then insertLogical(Finding.of("burn", $b).critical("fast").staysWhile(Burning.class)); end
                        """);
                MonitorFixture monitor = new MonitorFixture(rules)) {
            monitor.put(1, metric("n1", "gold", 1, 20), metric("n1", "free", 1, 5), metric("n2", "gold", 1, 5));
            monitor.put(2, metric("n1", "gold", 2, 5));
            assertThat(monitor.alert("burn").labels()).containsEntry("tier", "gold");

            monitor.put(3, metric("n1", "gold", 3, 0));
            assertThat(monitor.alerts()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            label($m, "tier") | Burning(rate > 10)
            $tier             | Burning(rate > 10)
            label($m, "tier") | Metric(name == "burn", value > 10)
            $tier             | Metric(name == "burn", value > 10)
            """)
    void alertWithoutALabelIsNotHeldByAFactOfItsNodeThatHasIt(String tier, String pattern) throws RuleProblems {
        try (RuleSet rules = rules("""
                        declare Burning node : String tier : String rate : double end
                        rule "burning" when $m : Metric(name == "burn", value > 1, $tier : labels["tier"])
                        then insertLogical(new Burning($m.node(), %s, $m.value())); end
                        rule "fast" when $b : %s
                        then insertLogical(Finding.of("burn", $b).critical("fast").staysWhile(Burning.class)); end
                        """.formatted(tier, pattern));
                MonitorFixture monitor = new MonitorFixture(rules)) {
            Metric gold = new Metric(SampleTelemetry.head("n1", 1).labelled(Map.of("tier", "gold")), "burn", 5);
            monitor.put(1, metric("n1", "burn", 1, 20), gold);
            monitor.put(2, metric("n1", "burn", 2, 5));
            assertThat(monitor.isOpen("burn")).isTrue();

            monitor.put(3, metric("n1", "burn", 3, 0));
            assertThat(monitor.alerts()).isEmpty();
        }
    }

    @Test
    void computedTypeStaysOnlyIfItsRuleHasRaisedIt() throws RuleProblems {
        try (RuleSet rules = rules(BUSY + """
                        rule "high" when $m : Metric(name == "load", value > 8, $name : name)
                        then insertLogical(Finding.of($name + "_high", $m).critical("at " + fig($m.value()))
                            .staysWhile($busy : Busy(), "still at " + fig($busy.load()))); end
                        rule "other" when $m : Metric(name == "load", value > 8)
                        then insertLogical(Finding.of("other_high", $m).critical("other")); end
                        """);
                MonitorFixture monitor = new MonitorFixture(rules)) {
            fire(monitor);
            monitor.put(30, metric("n1", "load", 30, 6));
            monitor.restart(35);
            monitor.put(40, metric("n1", "load", 40, 7));

            assertThat(monitor.alerts()).extracting(Alert::message).containsExactly("still at 7");
            monitor.put(50, metric("n1", "load", 50, 1));
            assertThat(monitor.alerts()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {".staysWhile(Metric(name == \"load\", value > limit() - 3))", ".clear(5)"})
    void exceptionMovesTheLevelAndKeepsItsSeverity(String ending) throws RuleProblems {
        try (RuleSet rules = RuleSet.of(Map.of(
                        "x.drl",
                        HEADER + OPENS.formatted(ending),
                        "exceptions.csv",
                        "alert,severity,node,limit,becomes\nload,critical,n1,20,warning\n"));
                MonitorFixture monitor = new MonitorFixture(rules)) {
            monitor.put(1, metric("n1", "load", 1, 21));
            monitor.put(25, metric("n1", "load", 25, 21));
            monitor.put(30, metric("n1", "load", 30, 18));
            monitor.advance(50);
            assertThat(monitor.alert("load").severity()).isEqualTo(Severity.WARNING);

            monitor.put(55, metric("n1", "load", 55, 17));
            monitor.advance(70);
            assertThat(monitor.alerts()).isEmpty();
        }
    }

    /** The restart keeps no window, so nothing is found until the next reading. */
    @ParameterizedTest
    @ValueSource(strings = {ABOVE_FIVE, WINDOW})
    void alertThatAFormerRuleKeptOpenIsTakenOver(String pattern) throws RuleProblems {
        try (RuleSet former = rules(OPENS.formatted("") + COPY.formatted(pattern));
                RuleSet present = rules(OPENS.formatted(".staysWhile(" + pattern + "))"));
                MonitorFixture monitor = new MonitorFixture(former)) {
            fire(monitor);
            monitor.put(30, metric("n1", "load", 30, 6));
            monitor.restart(200, present);
            monitor.advance(230);
            assertThat(monitor.alert("load").stale()).isTrue();

            monitor.put(240, metric("n1", "load", 240, 6));
            monitor.advance(260);
            assertThat(monitor.alert("load").stale()).isFalse();
            assertThat(monitor.alert("load").state()).isEqualTo(AlertState.FIRING);
            assertThat(monitor.kinds("load")).containsOnlyOnce("FIRED").doesNotContain("RESOLVED");

            monitor.put(270, metric("n1", "load", 270, 1));
            monitor.advance(290);
            assertThat(monitor.alerts()).isEmpty();
        }
    }

    /** The manual has the program restarted first, and its rules updated afterwards. */
    @ParameterizedTest
    @ValueSource(strings = {ABOVE_FIVE, WINDOW})
    void alertIsAlsoTakenOverByAnUpdateThatComesBeforeTheNextReading(String pattern) throws RuleProblems {
        try (RuleSet former = rules(OPENS.formatted("") + COPY.formatted(pattern));
                RuleSet present = rules(OPENS.formatted(".staysWhile(" + pattern + "))"));
                MonitorFixture monitor = new MonitorFixture(former)) {
            fire(monitor);
            monitor.put(30, metric("n1", "load", 30, 6));
            monitor.restart(200, former);
            monitor.reload(205, present);
            monitor.advance(235);
            assertThat(monitor.alert("load").stale()).isTrue();

            monitor.put(240, metric("n1", "load", 240, 6));
            monitor.advance(260);
            assertThat(monitor.alert("load").stale()).isFalse();

            monitor.put(270, metric("n1", "load", 270, 1));
            monitor.advance(290);
            assertThat(monitor.alerts()).isEmpty();
        }
    }

    @Test
    void deletedRuleOfTheSameTypeEndsItsAlertWithTheNextReading() throws RuleProblems {
        String own = """
                rule "the queue is long"
                when
                    $m : Metric(name == "queue", value > 5)
                then
                    insertLogical(Finding.of("load", $m).critical("long"));
                end
                """;
        String kept = OPENS.formatted(".staysWhile(" + ABOVE_FIVE + "))");
        try (RuleSet before = rules(kept + own);
                RuleSet after = rules(kept);
                MonitorFixture monitor = new MonitorFixture(before)) {
            monitor.put(1, metric("n1", "queue", 1, 9));
            assertThat(monitor.alert("load").state()).isEqualTo(AlertState.FIRING);
            monitor.restart(200, after);
            monitor.put(210, metric("n1", "queue", 210, 9));
            monitor.advance(240);

            assertThat(monitor.alerts()).isEmpty();
        }
    }

    @Test
    void factWithAFieldForTheSubjectKeepsItsOwnAlertOpen() throws RuleProblems {
        String text = """
                declare Loaded node : String subject : String value : double end
                rule "loaded"
                when
                    $m : Metric(name == "load", value > 5)
                then
                    insertLogical(new Loaded($m.node(), $m.subject(), $m.value()));
                end
                rule "overloaded"
                when
                    $loaded : Loaded(value > 8)
                then
                    insertLogical(Finding.of("load", $loaded).critical("high").staysWhile(Loaded.class));
                end
                """;
        try (RuleSet rules = rules(text);
                MonitorFixture monitor = new MonitorFixture(rules)) {
            fire(monitor);
            monitor.put(30, metric("n1", "load", 30, 6));
            monitor.advance(60);
            assertThat(monitor.alert("load").state()).isEqualTo(AlertState.FIRING);

            monitor.put(65, metric("n1", "load", 65, 1));
            monitor.advance(100);
            assertThat(monitor.alerts()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true", "false,false"})
    void deletingOrDisablingItsRuleEndsTheAlert(boolean deleted, boolean restarted) throws RuleProblems {
        String rule = OPENS.formatted(".staysWhile(Busy.class)");
        try (RuleSet before = rules(rule + BUSY);
                RuleSet after = rules((deleted ? "" : rule.replace("\nwhen", "\nenabled false\nwhen")) + BUSY);
                MonitorFixture monitor = new MonitorFixture(before)) {
            fire(monitor);
            monitor.put(30, metric("n1", "load", 30, 6));
            if (restarted) {
                monitor.restart(40, after);
            } else {
                monitor.reload(40, after);
            }
            monitor.advance(55);

            assertThat(monitor.alerts()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            .staysWhile()                          | 9:13 | staysWhile takes a pattern
            .staysWhile(value > 5)                 | 9:13 | staysWhile takes a pattern
            .staysWhile(Metric() not Window())     | 9:13 | staysWhile takes a pattern
            .staysWhile(Bussy.class)               | 9:   | Bussy
            .staysWhile(TimeOfDay())               | 9:13 | TimeOfDay has no subject
            .staysWhile(Metric(valeu > 5))         | 9:20 | Metric has no field "valeu"
            .staysWhile(Metric(node == $n))        | 9:28 | $n is not bound
            .staysWhile(Always.class)              | 9:   | supports itself forever
            .clear(9)                              | 9:8  | above its limit of 8
            .clear(limit() + 1)                    | 9:8  | above its limit of 8
            .clear("5")                            | 9:8  | clear takes one number
            .work("failing")                       | 9:8  | work cannot be "failing"
            """)
    void mistakeIsReportedOnceWhereItStands(String ending, String place, String words) {
        String text = HEADER + OPENS.formatted("\n" + ending) + """
                declare Always node : String end
                rule "always" when then insertLogical(new Always("n1")); end
                """;

        assertThat(errorsOf(text)).singleElement().satisfies(problem -> {
            assertThat(problem.place()).startsWith("x.drl:" + place);
            assertThat(problem.text()).contains(words);
        });
    }

    @Test
    void whicheverCharacterIsMissingEachProblemHasAPlaceInTheFile() {
        String whole =
                HEADER + OPENS.formatted("\n.clear(5)\n.staysWhile($s : Metric(value > 5)\nand not Source(), \"x\")");
        for (int at = whole.indexOf("rule \""); at < whole.length(); at++) {
            String text = whole.substring(0, at) + whole.substring(at + 1);
            String[] lines = text.split("\n", -1);
            RuleFiles files = new RuleFiles(Map.of("x.drl", text));

            assertThat(Stream.concat(files.errors().stream(), files.reviewProblems().stream()))
                    .as(text)
                    .allMatch(one -> one.line() <= lines.length && one.column() <= lines[one.line() - 1].length() + 1);
        }
    }

    @Test
    void clearNeedsAMarkedLimit() {
        String text = HEADER + OPENS.formatted(".clear(5)").replaceAll("limit\\(8?\\)", "8");

        assertThat(errorsOf(text)).singleElement().asString().contains("usagePercent > limit(85)");
    }

    private static List<RuleProblem> errorsOf(String text) {
        return catchThrowableOfType(
                        RuleProblems.class,
                        () -> RuleSet.of(Map.of("x.drl", text)).close())
                .problems();
    }
}
