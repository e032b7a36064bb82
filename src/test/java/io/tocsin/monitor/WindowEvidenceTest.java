package io.tocsin.monitor;

import static io.tocsin.monitor.SampleTelemetry.check;
import static io.tocsin.monitor.SampleTelemetry.head;
import static io.tocsin.monitor.SampleTelemetry.metric;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.model.Telemetry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An alert on windows and totals does not resolve because readings are missing, and does resolve when they contradict it. */
class WindowEvidenceTest {
    private static final String RULES = RuleTexts.LOG_RECEIVES_ALL + """
            rule "few jobs"
            when
                $w : Window(metric == "jobs", over == "10m", increase < 30, coverage > 0.9)
            then
                insertLogical(Finding.of("few_jobs", $w).critical("few"));
            end
            rule "slow"
            when
                $w : Window(metric == "latency", over == "2m", mean > 5, coverage >= 0.9)
            then
                insertLogical(Finding.of("slow", $w).critical("slow"));
            end
            rule "few sales"
            when
                $w : Window(metric == "sales", over == "10m", increase < 30)
            then
                insertLogical(Finding.of("few_sales", $w).critical("few"));
            end
            rule "hot under load"
            when
                $t : Total(metric == "heat", over == "5m", mean > 30)
                Total(metric == "work", over == "5m", increase > 0)
            then
                insertLogical(Finding.of("hot", $t).critical("hot"));
            end
            rule "share of a node"
            when
                $n : Total(metric == "faults", by == "node", over == "5m")
                Total(metric == "faults", over == "5m", ratio($n.increase, increase) > 0.8)
            then
                insertLogical(Finding.of("share", $n).critical("most"));
            end
            rule "error ratio"
            when
                $e : Total(metric == "errors", over == "5m")
                Total(metric == "calls", over == "5m", ratio($e.increase, increase) > 0.1)
            then
                insertLogical(Finding.of("errors", $e).critical("errors"));
            end
            rule "checks in production"
            when
                $w : Window(metric == "health_check", where == "env=prod", over == "5m", failures >= 2)
            then
                insertLogical(Finding.of("checks", $w).critical("fails"));
            end
            """;

    private static RuleSet rules;
    private final MonitorFixture monitor = new MonitorFixture(rules);
    private int second;

    @BeforeAll
    static void compile() throws RuleProblems {
        rules = MonitorFixture.rules(RULES);
    }

    @AfterEach
    void close() {
        assertThat(monitor.monitor().session().quarantined()).isEmpty();
        monitor.close();
    }

    @AfterAll
    static void discard() {
        rules.close();
    }

    /** Sends a batch every 10 seconds, which is when readings leave a period of five minutes. */
    private void report(int seconds, Supplier<List<Telemetry>> batch) {
        for (int end = second + seconds; second < end; ) {
            second += 10;
            monitor.put(second, batch.get());
        }
    }

    private Telemetry reading(String node, String name, double value) {
        return metric(node, name, second, value);
    }

    @Test
    void alertOnTooFewEventsStaysWhenTheseLeaveDuringASilence() {
        report(900, () -> List.of(reading("n1", "jobs", second / 30), reading("n1", "sales", second / 30)));
        monitor.advance(second + 900);
        assertThat(monitor.kinds("few_jobs")).contains("FIRED").doesNotContain("RESOLVED");
        assertThat(monitor.kinds("few_sales")).contains("FIRED").doesNotContain("RESOLVED");
    }

    @Test
    void counterThatReportsLessOftenThanItsTtlResolvesItsAlert() {
        monitor.put(120, metric("n1", "sales", 120, 0));
        assertThat(monitor.isOpen("few_sales")).isTrue();
        monitor.put(240, metric("n1", "sales", 240, 100));
        assertThat(monitor.isOpen("few_sales")).isFalse();
    }

    @Test
    void readingsOfAnotherTotalAreNoEvidenceAboutALevel() {
        report(60, () -> List.of(reading("n1", "heat", 40), reading("n2", "work", second)));
        report(900, () -> List.of(reading("n2", "work", second)));
        assertThat(monitor.alert("hot").stale()).isTrue();

        report(90, () -> List.of(reading("n1", "heat", 20), reading("n2", "work", second)));
        assertThat(monitor.isOpen("hot")).isFalse();
    }

    @Test
    void readingsOfOtherNodesAreNoEvidenceAboutASilentOne() {
        report(60, () -> List.of(reading("n1", "faults", second), reading("n2", "faults", 0)));
        report(900, () -> List.of(reading("n2", "faults", 0)));
        assertThat(monitor.alert("share").stale()).isTrue();
    }

    @Test
    void callsThatGoOnResolveARatioWhoseCounterOfErrorsHasVanished() {
        report(60, () -> List.of(reading("n1", "errors", second), reading("n1", "calls", second)));
        report(330, () -> List.of(reading("n1", "calls", second)));
        assertThat(monitor.kinds("errors")).containsExactly("FIRED", "RESOLVED");
    }

    @Test
    void alertEndsWhenItsSeriesNoLongerSatisfiesTheMatchers() {
        report(30, () -> failure("prod"));
        report(10, () -> failure("test"));
        assertThat(monitor.kinds("checks")).containsExactly("FIRED", "RESOLVED");
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 12, 14, 16})
    void coverageAroundItsLimitChangesAnAlertOnlyTwice(int downtime) {
        scrape(180, 9);
        long revision = monitor.alert("slow").revision();
        second += downtime;
        scrape(180, 9);
        assertThat(monitor.kinds("slow")).containsExactly("FIRED", "STALE", "FRESH");
        assertThat(monitor.alert("slow").revision()).isEqualTo(revision + 2);

        scrape(120, 0);
        assertThat(monitor.isOpen("slow")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 22})
    void silenceWhileCoverageIsAroundItsLimitMakesTheAlertStale(int scraped) {
        scrape(180, 9);
        second += 12;
        scrape(scraped, 9);
        assertThat(monitor.alert("slow").stale()).isFalse();
        monitor.advance(second + 6);
        assertThat(monitor.alert("slow").stale()).isTrue();
    }

    /** Reports a latency every 2 seconds, which is twice in each step of a period of two minutes. */
    private void scrape(int seconds, double latency) {
        for (int end = second + seconds; second < end; ) {
            second += 2;
            monitor.put(
                    second,
                    metric("n1", "latency", second, latency)
                            .with(head("n1", second).lasting(Duration.ofSeconds(6))));
        }
    }

    private List<Telemetry> failure(String env) {
        return List.of(check("n1", "db", second, false).with(head("n1", second).describedBy(Map.of("env", env))));
    }
}
