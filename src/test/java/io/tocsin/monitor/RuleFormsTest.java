package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.rules;
import static io.tocsin.monitor.SampleTelemetry.metric;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.model.Alert;
import io.tocsin.model.Metric;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rule means the same when its condition moves into a fact, or when other rules stand beside it. */
@Slow
class RuleFormsTest {
    private static final String SHARE = """
            import java.util.Map;
            declare Share node : String share : double boxed : Double all : Map end
            rule "share" when
                Metric(name == "errors", $n : node, $errors : value)
                Metric(name == "requests", node == $n, $all : value)
            then insertLogical(new Share($n, ratio($errors, $all), $all == 0 ? null : Double.valueOf($errors / $all),
                Map.of("share", ratio($errors, $all)))); end
            """;

    private static final String REGIONS = """
            declare Failing region : String end
            rule "errors" when $m : Metric(name == "errors", value > 5)
            then insertLogical(new Failing(label($m, "region"))); end
            rule "dark" when Total(metric == "requests", by == "region", over == "5m", !fresh, $region : group)
            then insertLogical(new Failing($region)); end
            rule "two" when %s
            then insertLogical(Finding.ofCluster("regions", "default").critical("two fail").holdFor("2m")); end
            """;

    private static final String STORM = """
            declare Storm zone : String end
            rule "storm" when Metric(name == "wind", value > 8) then insertLogical(new Storm("a")); end
            rule "hit" when Storm(zone == "a") Source(check == null, $n : node)
            then insertLogical(Finding.of("hit", $n).warning("hit").holdFor("%s")); end
            """;

    private static String raising(String type, String condition) {
        return "rule \"%s\" when %s then insertLogical(Finding.of(\"%1$s\", $s)); end\n".formatted(type, condition);
    }

    private static void serve(MonitorFixture monitor, String node, int second, double errors, double requests) {
        monitor.put(second, metric(node, "errors", second, errors), metric(node, "requests", second, requests));
    }

    @ParameterizedTest
    @ValueSource(strings = {"share > 0.1%d", "share >= 0.1%d", "boxed > 0.1%d", "all[\"share\"] >= 0.1%d"})
    void idleServiceCrossesNoneOfManyLimits(String limit) throws RuleProblems {
        String twelve = IntStream.range(0, 12)
                .mapToObj(i -> raising("r" + i, "$s : Share(" + limit.formatted(i) + ")"))
                .collect(Collectors.joining());
        try (RuleSet rules = rules(SHARE + twelve);
                MonitorFixture monitor = new MonitorFixture(rules)) {
            serve(monitor, "idle", 1, 0, 0);
            serve(monitor, "bad", 1, 6, 10);

            assertThat(monitor.alerts())
                    .hasSize(12)
                    .allMatch(alert -> alert.subject().equals("bad"));
        }
    }

    @Test
    void idleServiceIsNotWorseThanTheWorst() throws RuleProblems {
        try (RuleSet rules = rules(SHARE
                        + raising("worst", "$s : Share($x : share, share > 0.05) not Share(share > $x)")
                        + raising("better", "$s : Share($x : share) exists Share(share > $x)"));
                MonitorFixture monitor = new MonitorFixture(rules)) {
            serve(monitor, "bad", 1, 6, 10);
            serve(monitor, "idle", 2, 0, 0);

            assertThat(monitor.kinds("worst")).containsExactly("FIRED");
            assertThat(monitor.kinds("better")).isEmpty();
        }
    }

    @Test
    void negativeZeroIsZeroForAnyNumberOfRules() throws RuleProblems {
        String five = IntStream.range(0, 5)
                .mapToObj(i -> raising("is" + i, "$s : Share(share == " + i + ".0)"))
                .collect(Collectors.joining());
        try (RuleSet rules = rules(SHARE + five);
                MonitorFixture monitor = new MonitorFixture(rules)) {
            serve(monitor, "n1", 1, -0.0, 10);

            assertThat(monitor.alerts()).extracting(Alert::alertType).containsExactly("is0");
        }
    }

    /** The region eu has errors for half an hour or an hour, and us is dark from the 5th to the 45th minute. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "accumulate(Failing(); $count : count(); $count >= 2)",
                "accumulate($f : Failing(); $all : collectList($f); $all.size() >= 2)",
                "Failing(region == \"eu\") exists Failing(region != \"eu\")",
                "Failing(region == \"eu\") Total(metric == \"requests\", over == \"1h\") exists Total(metric == \"requests\", by == \"region\", over == \"5m\", !fresh)"
            })
    void regionThatStaysDarkKeepsTheAlertOpen(String twoFail) throws RuleProblems {
        try (RuleSet rules = rules(REGIONS.formatted(twoFail))) {
            for (boolean restart : List.of(false, true)) {
                try (MonitorFixture monitor = new MonitorFixture(rules)) {
                    for (int second = 10; second < 3600; second += 10) {
                        report(monitor, second, "eu", 9);
                        report(monitor, second, "asia", 0);
                        if (second < 300 || second >= 2700) {
                            report(monitor, second, "us", 0);
                        }
                        if (restart && second == 1500) {
                            monitor.restartWithState(second + 1);
                        }
                        if (second >= 600 && second < 2700) {
                            assertThat(monitor.kinds("regions"))
                                    .as("at %d s", second)
                                    .contains("FIRED")
                                    .doesNotContain("RESOLVED");
                        }
                    }
                    assertThat(monitor.isOpen("regions")).isFalse();
                }
            }
        }
    }

    @Test
    void countEndsWhenOneRegionRecoversBesideADarkOne() throws RuleProblems {
        try (RuleSet rules = rules(REGIONS.formatted("accumulate(Failing(); $count : count(); $count >= 2)")
                        .replace("2m", "0s"));
                MonitorFixture monitor = new MonitorFixture(rules)) {
            report(monitor, 5, "us", 0);
            for (int second = 10; second <= 130; second += 10) {
                report(monitor, second, "eu", second < 130 ? 9 : 0);
            }

            assertThat(monitor.kinds("regions")).contains("FIRED").endsWith("RESOLVED");
        }
    }

    private static void report(MonitorFixture monitor, int second, String region, double errors) {
        var head = SampleTelemetry.head("lb", second).labelled(Map.of("region", region));
        monitor.put(second, new Metric(head, "errors", errors), new Metric(head, "requests", 100));
    }

    private static void wind(MonitorFixture monitor, int second, int from, int to, double value) {
        IntStream.range(from, to).forEach(i -> monitor.put(second, metric("n" + i, "wind", second, value)));
    }

    @Test
    void alertsOnASharedFactFireForAFewOfItsReadingsOnly() throws RuleProblems {
        int nodes = 200;
        try (RuleSet rules = rules(STORM.formatted("0s"));
                MonitorFixture monitor = new MonitorFixture(rules)) {
            wind(monitor, 1, 0, nodes, 9);
            long[] firings =
                    monitor.monitor().session().conclusions().firingCounts().get("hit");
            long before = firings[0];
            wind(monitor, 2, 0, nodes, 10);
            wind(monitor, 3, 0, nodes - 1, 1);

            assertThat(monitor.alerts()).hasSize(nodes);
            assertThat(firings[0] - before).isLessThan(60L * nodes);
            wind(monitor, 4, nodes - 1, nodes, 1);
            assertThat(monitor.alerts()).isEmpty();
        }
    }

    @Test
    void oneFreshReadingAmongManyStaleOnesCompletesAHold() throws RuleProblems {
        try (RuleSet rules = rules(STORM.formatted("5m"));
                MonitorFixture monitor = new MonitorFixture(rules)) {
            wind(monitor, 1, 0, 60, 9);
            for (int second = 20; second <= 320; second += 20) {
                wind(monitor, second, 30, 31, 9);
            }

            assertThat(monitor.kinds("hit")).filteredOn("FIRED"::equals).hasSize(60);
            assertThat(monitor.alerts()).noneMatch(Alert::stale);
        }
    }

    @Test
    void alertsOnASharedFactOutlastARestartAndEndWithIt() throws RuleProblems {
        try (RuleSet rules = rules(STORM.formatted("0s"));
                MonitorFixture monitor = new MonitorFixture(rules)) {
            wind(monitor, 1, 0, 60, 9);
            monitor.restart(2);
            wind(monitor, 3, 0, 60, 9);
            assertThat(monitor.kinds("hit")).doesNotContain("RESOLVED");

            wind(monitor, 4, 0, 60, 1);
            assertThat(monitor.alerts()).isEmpty();
        }
    }

    @Test
    void findingAboutAFactIsAboutItsTextsAndNeverItsNumbers() throws RuleProblems {
        try (RuleSet rules = rules("""
                        declare Burn tier : String node : String rate : Double zone : String end
                        declare Fleet rate : double end
                        rule "burn" when Metric(name == "burn", $n : node, $v : value) then
                            insertLogical(new Burn("gold", $n, $v, "eu"));
                            insertLogical(new Burn("free", null, $v > 1 ? null : Double.valueOf($v), ""));
                            insertLogical(new Fleet($v));
                        end
                        """ + raising("burn_rate", "$s : Burn()") + raising("fleet", "$s : Fleet()"));
                MonitorFixture monitor = new MonitorFixture(rules)) {
            monitor.put(1, metric("n1", "burn", 1, 1));
            monitor.put(2, metric("n1", "burn", 2, 2));

            assertThat(monitor.kinds("burn_rate")).containsExactly("FIRED", "FIRED");
            assertThat(monitor.alerts())
                    .extracting(Alert::subject, Alert::node, Alert::labels)
                    .containsExactlyInAnyOrder(
                            tuple("n1/gold,eu", "n1", Map.of("tier", "gold", "zone", "eu")),
                            tuple("free,", null, Map.of("tier", "free")),
                            tuple("Fleet", null, Map.of()));
        }
    }
}
