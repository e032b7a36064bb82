package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.rules;
import static io.tocsin.monitor.SampleTelemetry.metric;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Release;
import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.query.WhyNotService;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Alerts whose rules match facts that other rules conclude. */
class DeclaredFactsTest {
    private static final String OVERLOADED = """
            declare Overloaded
                node : String @key
            end
            rule "a node is overloaded" when
                Metric(name == "load", value > 8, $n : node)
            then insertLogical(new Overloaded($n)); end
            """;

    private static final String ALERT = """
            rule "overload is an alert" when
                Overloaded($n : node)
            then insertLogical(Finding.of("overload", $n).critical("overloaded")); end
            """;

    private static final String COUNT = """
            rule "many are overloaded" when
                accumulate(Overloaded(); $count : count(); $count >= 2)
            then insertLogical(Finding.ofCluster("many", "default").critical($count + " nodes")); end
            """;

    /** The same history goes to a rule on readings, and to one that is two facts away from them. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Metric(name == \"load\", value > 8, $n : node)",
                "Metric(name == \"load\", value > 8, fresh, $n : node)",
                "Metric(name == \"load\", !fresh, $n : node)",
                "Metric(name == \"load\", ended, $n : node)",
                "Window(metric == \"load\", over == \"2m\", mean > 8, $n : node)",
                "Source(check == null, $n : node) accumulate(Metric(name == \"load\", node == $n, fresh, $v : value); $sum : sum($v); $sum > 12)"
            })
    @Slow
    void alertBehavesAsIfItsRuleMatchedTheReadings(String condition) throws RuleProblems {
        String raise =
                "rule \"raise\" when %s then insertLogical(Finding.of(\"x\", $n).warning(\"x\").holdFor(\"70s\").quietFor(\"10s\")); end\n";
        try (RuleSet plain = rules(raise.formatted(condition));
                RuleSet chained = rules(raise.formatted("Second($n : node)") + """
                        declare First node : String end
                        declare Second node : String end
                        rule "second" when First($n : node) then insertLogical(new Second($n)); end
                        rule "first" when %s then insertLogical(new First($n)); end
                        """.formatted(condition))) {
            List<String> all = new ArrayList<>();
            for (int seed = 0; seed < 10; seed++) {
                List<String> expected = history(plain, seed);
                assertThat(history(chained, seed)).as("seed " + seed).isEqualTo(expected);
                all.addAll(expected);
            }
            assertThat(all)
                    .anyMatch(change -> change.contains("FIRED"))
                    .anyMatch(change -> change.contains("RESOLVED"));
        }
    }

    private static List<String> history(RuleSet rules, int seed) {
        Random random = new Random(seed);
        try (MonitorFixture monitor = new MonitorFixture(rules)) {
            for (int second = 1; second < 2_000; second += 1 + random.nextInt(random.nextInt(10) == 0 ? 150 : 15)) {
                monitor.advance(second);
                Head head = SampleTelemetry.head("n" + random.nextInt(2), second)
                        .labelled(Map.of("cpu", "c" + random.nextInt(2)));
                Metric reading = new Metric(head, "load", 5 + random.nextInt(8));
                List<Telemetry> known = List.copyOf(monitor.monitor().session().readings());
                switch (random.nextInt(25)) {
                    case 0 -> monitor.restartWithState(second);
                    case 1 -> {
                        monitor.restart(second);
                        monitor.put(second, known);
                    }
                    case 2 -> monitor.reload(second, rules);
                    case 3, 4 -> {
                        monitor.monitor().session.removal().end(reading.key());
                        monitor.put(second, metric("n0", "other", second, 1));
                    }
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
    void findingHasTheReadingsThatNowConcludeItsFact() throws RuleProblems {
        try (RuleSet rules = rules(ALERT + OVERLOADED + """
                        rule "so is one with a long queue" when Metric(name == "queue", value > 8, $n : node)
                        then insertLogical(new Overloaded($n)); end
                        """);
                MonitorFixture monitor = new MonitorFixture(rules)) {
            monitor.put(1, metric("n1", "load", 1, 9));
            monitor.put(2, metric("n1", "queue", 2, 9));
            monitor.put(3, metric("n1", "load", 3, 1));

            assertThat(monitor.life(monitor.alert("overload").id())
                            .because()
                            .get(0)
                            .facts())
                    .extracting(fact -> ((Metric) fact).name())
                    .containsExactly("queue");
            monitor.restart(4);
            monitor.put(5, metric("n1", "load", 5, 1));
            assertThat(monitor.isOpen("overload")).isTrue();
            monitor.put(6, metric("n1", "queue", 6, 1));
            assertThat(monitor.alerts()).isEmpty();
        }
    }

    @Test
    void endedSeriesIsSeenThroughAFactThatPassesItsFreshnessOn() throws RuleProblems {
        try (RuleSet rules = rules("""
    declare Raid node : String fresh : boolean end
    rule "raid" when $m : Metric(name == "raid") then insertLogical(new Raid($m.node(), $m.fresh())); end
    rule "gone" when Raid(!fresh, $n : node) then insertLogical(Finding.of("gone", $n).critical("gone")); end
    """);
                MonitorFixture monitor = new MonitorFixture(rules)) {
            Metric raid = metric("n1", "raid", 1, 1);
            monitor.put(1, raid);
            monitor.monitor().session.removal().end(raid.key());
            monitor.put(2, metric("n1", "other", 2, 1));

            assertThat(monitor.isOpen("gone")).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ended | $m.value() > 0 | ended       | false
            ended | $m.value() > 0 | isSet(this) | false
            fresh | $m.value() < 0 | !fresh      | false
            fresh | $m.fresh()     | !fresh      | true
            seen  | $m.fresh()     | !seen       | true
            """)
    void valueOfAFieldAndNotItsNameLetsSilenceCompleteAHold(String field, String value, String asked, boolean fires)
            throws RuleProblems {
        try (RuleSet rules = rules("""
    declare Job node : String %1$s : boolean end
    function boolean isSet(Job job) { return job.%1$s(); }
    rule "job" when $m : Metric(name == "job") then insertLogical(new Job($m.node(), %2$s)); end
    rule "over" when $j : Job(%3$s) then insertLogical(Finding.of("over", $j).critical("is " + $j.%1$s()).holdFor("10m")); end
    """.formatted(field, value, asked));
                MonitorFixture monitor = new MonitorFixture(rules)) {
            monitor.put(1, metric("n1", "job", 1, 1));
            monitor.advance(900);

            assertThat(monitor.kinds("over")).contains("PENDING");
            assertThat(monitor.kinds("over").contains("FIRED")).isEqualTo(fires);
        }
    }

    @Test
    void disabledRuleOnStaleReadingsLetsNoSilenceCompleteAHold() throws RuleProblems {
        try (RuleSet rules = rules(ALERT.replace(".critical(", ".holdFor(\"10m\").critical(") + OVERLOADED + """
    rule "off" enabled false when Metric(!fresh, $n : node) then insertLogical(new Overloaded($n)); end
    """);
                MonitorFixture monitor = new MonitorFixture(rules)) {
            monitor.put(1, metric("n1", "load", 1, 9));
            monitor.advance(700);

            assertThat(monitor.kinds("overload")).contains("PENDING").doesNotContain("FIRED");
        }
    }

    @Test
    void ownReadingIsKeptBeforeTheManyBehindASharedFact() throws RuleProblems {
        try (RuleSet rules = rules("""
    declare Busy end
    rule "busy" when Metric(name == "load") then insertLogical(new Busy()); end
    rule "slow" when Busy() $m : Metric(name == "slow") then insertLogical(Finding.of("slow", $m).warning("slow")); end
    """);
                MonitorFixture monitor = new MonitorFixture(rules)) {
            IntStream.range(0, 20).forEach(i -> monitor.put(1, metric("n" + i, "load", 1, 9)));
            Metric own = metric("web", "slow", 2, 1);
            monitor.put(2, own);

            assertThat(monitor.life(monitor.alert("slow").id()).because().get(0).reads(own.key()))
                    .isTrue();
        }
    }

    @Test
    void factsDifferByAllTheirFieldsWhateverIsTheKey() throws RuleProblems {
        try (RuleSet rules = rules(COUNT + """
                        declare Overloaded
                            node : String @key
                            load : double
                            weight : long = 3
                            kind : String = "a \\"b\\""
                        end
                        rule "any" when $m : Metric() then insertLogical(new Overloaded($m.node(), $m.value())); end
                        rule "shown" when $o : Overloaded(load == 7, weight == 3)
                        then insertLogical(Finding.of("shown", $o.node()).info("" + $o)); end
                        """);
                MonitorFixture monitor = new MonitorFixture(rules)) {
            monitor.put(1, metric("n1", "a", 1, 9), metric("n1", "b", 1, 9), metric("n1", "c", 1, 7));

            assertThat(monitor.alert("many").message()).isEqualTo("2 nodes");
            assertThat(monitor.alert("shown").message())
                    .isEqualTo("Overloaded(node: n1, load: 7.0, weight: 3, kind: a \"b\")");
        }
    }

    @Test
    void ruleOnAMissingFactWaitsForTheRulesThatConcludeIt() throws RuleProblems {
        try (RuleSet rules = rules("""
                        rule "calm" when Metric($n : node) not Overloaded(node == $n)
                        then insertLogical(Finding.of("calm", $n).info("calm")); end
                        """ + OVERLOADED);
                MonitorFixture monitor = new MonitorFixture(rules)) {
            monitor.put(1, metric("n1", "load", 1, 9));
            assertThat(monitor.monitor().session().conclusions().firingCounts()).doesNotContainKey("calm");
            monitor.put(2, metric("n1", "load", 2, 1));
            assertThat(monitor.isOpen("calm")).isTrue();
        }
    }

    @Test
    void matchedFactThatIsInsertedAgainDoesNotSupportItself() throws RuleProblems {
        try (RuleSet rules = rules(
                        ALERT + OVERLOADED + "rule \"again\" when $o : Overloaded() then insertLogical($o); end");
                MonitorFixture monitor = new MonitorFixture(rules)) {
            monitor.put(1, metric("n1", "load", 1, 9));
            monitor.put(2, metric("n1", "load", 2, 1));

            assertThat(monitor.kinds("overload")).containsExactly("FIRED", "RESOLVED");
        }
    }

    @Test
    void alertOutlastsARenamedFieldAndEndsWithAnotherLimit() throws RuleProblems {
        String renamed = ALERT.replace(": node", ": host") + OVERLOADED.replace("node : String", "host : String");
        try (RuleSet first = rules(ALERT + OVERLOADED);
                RuleSet second = rules(renamed);
                RuleSet third = rules(renamed.replace("> 8", "> 20"));
                MonitorFixture monitor = new MonitorFixture(first)) {
            monitor.put(1, metric("n1", "load", 1, 9));
            String id = monitor.alert("overload").id();
            monitor.reload(2, second);
            monitor.restart(3, first);
            monitor.reload(4, second);
            assertThat(monitor.alert("overload").id()).isEqualTo(id);

            monitor.reload(5, third);
            assertThat(monitor.alerts()).isEmpty();
        }
    }

    /** The engine names the rule of a constraint that throws, but not that of an aggregate. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Metric(name == \"odd\", labels[\"x\"].isEmpty(), $n : node)",
                "Source($n : node) accumulate($m : Metric(name == \"odd\"); $sum : sum($m.labels().get(\"x\").length()); $sum > 0)"
            })
    void ruleIsQuarantinedWithOneThatConcludesItsFacts(String failing) throws RuleProblems {
        try (RuleSet rules = rules(ALERT + OVERLOADED + "rule \"broken\" when " + failing
                        + " then insertLogical(new Overloaded($n)); end");
                MonitorFixture monitor = new MonitorFixture(rules)) {
            monitor.put(1, metric("n1", "load", 1, 9));
            monitor.put(2, metric("n1", "odd", 2, 1));
            monitor.put(3, metric("n1", "load", 3, 1));

            assertThat(monitor.alert("rule_quarantined").message())
                    .startsWith("rule \"broken\"")
                    .endsWith("so are the rules that need its facts: \"overload is an alert\"");
            assertThat(monitor.isOpen("overload")).isTrue();
            assertThat(WhyNotService.explain("overload is an alert", "n1", monitor.monitor())
                            .getString("says"))
                    .contains("it needs the facts of rule \"broken\"");
        }
    }

    @Test
    void whyNotGoesOnIntoTheRuleThatCouldConcludeAMissingFact() throws RuleProblems {
        try (RuleSet rules = rules(ALERT + OVERLOADED);
                MonitorFixture monitor = new MonitorFixture(rules)) {
            monitor.put(1, metric("n1", "load", 1, 5), metric("n2", "load", 1, 9));

            JsonObject answer = WhyNotService.explain("overload is an alert", "n1", monitor.monitor());

            assertThat(answer.getString("says")).isEqualTo("no rule concludes Overloaded for n1");
            assertThat(answer.getJsonArray("fact_rules").getJsonObject(0).getString("says"))
                    .startsWith("value > 8: is 5");
            assertThat(WhyNotService.explain("a node is overloaded", "n2", monitor.monitor())
                            .getString("says"))
                    .isEqualTo("it holds and concludes Overloaded(node: n2)");
        }
    }

    @Test
    @Release
    void hundredThousandFactsAreCountedInOneFiring() throws RuleProblems {
        try (RuleSet rules = rules(COUNT + OVERLOADED.replace("$n : node", "$n : subject"));
                MonitorFixture monitor = new MonitorFixture(rules)) {
            monitor.put(1, loads(1, 9));
            assertThat(monitor.alert("many").message()).isEqualTo("100000 nodes");
            assertThat(monitor.monitor().session().conclusions().firingCounts().get("many are overloaded")[0])
                    .isEqualTo(1);

            monitor.put(2, loads(2, 1));
            assertThat(monitor.isOpen("many")).isFalse();
        }
    }

    private static List<Telemetry> loads(int second, double value) {
        return IntStream.range(0, 100_000)
                .<Telemetry>mapToObj(i -> new Metric(
                        SampleTelemetry.head("n" + i / 20, second).labelled(Map.of("cpu", "c" + i % 20)),
                        "load",
                        value))
                .toList();
    }
}
