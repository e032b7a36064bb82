package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.model.CheckResult;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Metric;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Total;
import io.tocsin.model.Window;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Windows and totals through handovers, kills and changes of the rules, on a set clock. */
class SavedWindowTest {
    private static final String RULES = """
            rule "the error budget burns fast"
            when
                Total(metric == "requests_per_second", where == "code=~5..", by == "service", over == "1h", $g : group, $long : increase)
                $t : Total(metric == "requests_per_second", by == "service", over == "1h", group == $g, ratio($long, increase) > 0.0144)
                Total(metric == "requests_per_second", where == "code=~5..", by == "service", over == "5m", group == $g, $short : increase)
                Total(metric == "requests_per_second", by == "service", over == "5m", group == $g, ratio($short, increase) > 0.0144)
            then
                insertLogical(Finding.of("budget_burns", $t).critical("the error budget burns fast"));
            end
            rule "a node is busy"
            when
                $w : Window(metric == "requests_per_second", where == "code=200", over == "30m", mean > 1000000)
            then
                insertLogical(Finding.of("busy", $w).warning("it is busy"));
            end
            rule "a check keeps failing"
            when
                $w : Window(metric == "health_check", where == "check=db", over == "5m", failures >= 20)
            then
                insertLogical(Finding.of("keeps_failing", $w).critical("it keeps failing"));
            end
            rule "backups fail often"
            when
                $w : Window(metric == "health_check", where == "check=backup", over == "7d", failures >= 2)
            then
                insertLogical(Finding.of("backups_fail", $w).warning("backups fail often"));
            end
            """;

    private static RuleSet rules;

    @BeforeAll
    static void compile() throws RuleProblems {
        rules = MonitorFixture.rules(RULES);
    }

    @AfterAll
    static void dispose() {
        rules.close();
    }

    private static List<Telemetry> requests(double second, double errors) {
        return List.of(rate(second, "200", 100), rate(second, "500", errors));
    }

    private static Metric rate(double second, String code, double value) {
        Map<String, String> labels = Map.of("service", "shop", "code", code);
        Head head = new Head(SavingMonitor.CLUSTER, "n1", at(second), at(second), labels, null, true, null);
        return new Metric(head, "requests_per_second", value);
    }

    /** Reports every ten seconds, both ends included. */
    private static void report(SavingMonitor monitor, int from, int to, double errors) {
        for (int second = from; second <= to; second += 10) {
            monitor.put(second, requests(second, errors));
        }
    }

    /** Reports a check every ten seconds, both ends included. */
    private static void check(SavingMonitor monitor, String name, int from, int to, CheckResult result) {
        for (int second = from; second <= to; second += 10) {
            Head head = Head.of(SavingMonitor.CLUSTER, "n1", at(second), null);
            monitor.put(second, List.of(new HealthCheck(head, name, result, null, null, null)));
        }
    }

    private static List<String> figures(SavingMonitor monitor) {
        return Stream.concat(
                        monitor.facts(Window.class).stream().map(Window::toString),
                        monitor.facts(Total.class).stream()
                                .map(one -> List.of(one.key(), one.count(), one.sum(), one.increase(), one.coverage())
                                        .toString()))
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void handoversLoseNothingAndCountNothingTwice(boolean replicated) {
        SplittableRandom random = new SplittableRandom(5);
        try (SavingMonitor steady = new SavingMonitor(rules);
                SavingMonitor moved = new SavingMonitor(rules)) {
            for (int second = 3; second < 5000; second += 10) {
                List<Telemetry> batch = requests(second, random.nextInt(2));
                steady.put(second, batch);
                moved.put(second, batch);
                assertThat(figures(moved)).as("at %d s", second).hasSize(5).isEqualTo(figures(steady));
                if (random.nextInt(15) == 0) {
                    moved.save();
                    moved.reopen(second + 1);
                    moved.put(second + 1, replicated ? batch : List.of());
                }
            }
        }
    }

    /** The last regular save is from before the errors. */
    @Test
    void burnRateAlertStaysOpenThroughAKillJustAfterItFired() {
        try (SavingMonitor monitor = new SavingMonitor(rules)) {
            report(monitor, 10, 3600, 0);
            monitor.save();
            report(monitor, 3610, 3700, 100);
            assertThat(monitor.transitions()).containsExactly("fired");

            monitor.reopen(3705);
            report(monitor, 3730, 4000, 100);
            assertThat(monitor.openAlerts()).singleElement().matches(alert -> !alert.stale());
            assertThat(monitor.transitions()).containsOnlyOnce("fired").doesNotContain("resolved");

            report(monitor, 4010, 4400, 0);
            assertThat(monitor.transitions()).containsOnlyOnce("fired", "resolved");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {680, 830})
    void alertOnACheckThatKeepsFailingOutlastsAKillThatLosesFailures(int killedAt) {
        try (SavingMonitor monitor = new SavingMonitor(rules)) {
            check(monitor, "db", 10, 600, CheckResult.FAIL);
            monitor.save();
            check(monitor, "db", 610, killedAt, CheckResult.FAIL);
            monitor.reopen(killedAt + 25);
            check(monitor, "db", killedAt + 30, 1300, CheckResult.FAIL);
            assertThat(monitor.transitions()).containsOnlyOnce("fired").doesNotContain("resolved");
            assertThat(monitor.openAlerts()).singleElement().matches(alert -> !alert.stale());

            check(monitor, "db", 1310, 1600, CheckResult.PASS);
            assertThat(monitor.transitions()).containsOnlyOnce("fired", "resolved");
        }
    }

    @Test
    void checkThatPassesAfterAKillResolvesItsAlert() {
        try (SavingMonitor monitor = new SavingMonitor(rules)) {
            check(monitor, "db", 10, 430, CheckResult.FAIL);
            monitor.reopen(455);
            check(monitor, "db", 460, 470, CheckResult.FAIL);
            check(monitor, "db", 480, 600, CheckResult.PASS);
            assertThat(monitor.transitions()).containsOnlyOnce("fired", "resolved");
        }
    }

    /** A lane retires an empty cluster, which deletes what is saved of it. */
    @Test
    void silentClusterIsNotEmptyUntilItsReadingsHaveLeftTheirPeriods() {
        try (SavingMonitor monitor = new SavingMonitor(rules)) {
            check(monitor, "backup", 10, 10, CheckResult.FAIL);
            monitor.put(3 * 86_400, List.of());
            assertThat(monitor.isEmpty()).isFalse();
            monitor.put(8 * 86_400, List.of());
            assertThat(monitor.isEmpty()).isTrue();
        }
    }

    @Test
    void downtimeIsAGapThatResolvesNothing() {
        try (SavingMonitor monitor = new SavingMonitor(rules)) {
            report(monitor, 10, 1800, 10);
            monitor.save();
            monitor.reopen(2700);
            report(monitor, 2710, 2900, 10);
            Window window = monitor.facts(Window.class).get(0);
            assertThat(window.mean()).isEqualTo(100);
            assertThat(window.coverage()).isCloseTo(0.5, within(0.04));
            assertThat(monitor.transitions()).containsOnlyOnce("fired").doesNotContain("resolved");
        }
    }

    @Test
    void stateOfAnOlderRuleSetIsResampledOrDeleted() throws RuleProblems {
        try (RuleSet other = MonitorFixture.rules(
                        RULES.substring(RULES.indexOf("rule \"a node")).replace("30m", "2h"));
                SavingMonitor monitor = new SavingMonitor(rules)) {
            report(monitor, 10, 600, 0);
            monitor.save();
            monitor.reopen(605, other);
            report(monitor, 610, 610, 0);
            monitor.save();
            monitor.reopen(615);
            assertThat(monitor.facts(Total.class)).isEmpty();
            assertThat(monitor.facts(Window.class)).singleElement().matches(window -> window.count() == 61);
            assertThat(monitor.state().size()).as("the window and its series").isEqualTo(2);
        }
    }

    @Test
    void nothingStaysStoredOfANodeThatIsGoneOnceItsPastHasLeftTheTotals() {
        try (SavingMonitor monitor = new SavingMonitor(rules)) {
            report(monitor, 10, 600, 0);
            monitor.save();
            Head gone = Head.of(SavingMonitor.CLUSTER, "n1", at(605), null);
            monitor.put(605, List.of(new SystemState(gone, SystemState.NODE_GONE, Map.of())));
            assertThat(monitor.state().size()).as("the totals").isEqualTo(4);
            monitor.put(4400, List.of());
            monitor.save();
            assertThat(monitor.stored()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {-7200, 86_400})
    void periodsMoveWithAClockThatJumps(int by) {
        try (SavingMonitor steady = new SavingMonitor(rules);
                SavingMonitor jumped = new SavingMonitor(rules)) {
            report(steady, 10, 700, 1);
            report(jumped, 10, 600, 1);
            jumped.jumpClock(by);
            report(jumped, 610 + by, 700 + by, 1);
            assertThat(figures(jumped)).hasSize(5).isEqualTo(figures(steady));
        }
    }
}
