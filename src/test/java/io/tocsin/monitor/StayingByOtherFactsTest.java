package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.rules;
import static io.tocsin.monitor.SampleTelemetry.check;
import static io.tocsin.monitor.SampleTelemetry.memory;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.model.Alert;
import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which facts hold an alert if {@code staysWhile} names another metric than the finding. */
class StayingByOtherFactsTest {
    private static final String CRASH = "Metric(name == \"crash\", value > 0)";
    private static final String NO_WORKERS = "Metric(name == \"workers\", value == 0)";

    private static RuleSet crashed(String pattern, String about, String staying) throws RuleProblems {
        return rules("""
                declare Idle pool : String end
                rule "idle" when $m : %s then insertLogical(new Idle(label($m, "pool"))); end
                rule "crashed" when $m : %s
                then insertLogical(Finding.of("crashed", %s).critical("crashed").staysWhile(%s)); end
                """.formatted(NO_WORKERS, pattern, about, staying));
    }

    /** @param series a node and its labels, such as {@code n1 pool=a} */
    private static Metric metric(String series, String name, int second, double value) {
        String[] words = series.split("[ =]");
        Map<String, String> labels = new HashMap<>();
        for (int i = 1; i < words.length; i += 2) {
            labels.put(words[i], words[i + 1]);
        }
        return new Metric(SampleTelemetry.head(words[0], second).labelled(labels), name, value);
    }

    @Test
    void seriesHoldsByItsNodeAndTheLabelsThatBothHave() throws RuleProblems {
        try (RuleSet rules = crashed(CRASH, "$m", NO_WORKERS)) {
            assertThat(List.of(
                            "n1", "n1 pool=a", "n1 pool=a kind=x", "n1 job=app instance=1", "n1 job=other instance=2"))
                    .allMatch(series -> holds(rules, metric(series, "workers", 1, 0)));
            assertThat(List.of("n2 pool=a", "n1 pool=b", "n1 job=app instance=2", "n1 job=other pool=b"))
                    .noneMatch(series -> holds(rules, metric(series, "workers", 1, 0)));
        }
    }

    private static boolean holds(RuleSet rules, Telemetry other) {
        try (MonitorFixture monitor = new MonitorFixture(rules)) {
            monitor.put(1, metric("n1 pool=a job=app instance=1", "crash", 1, 1), other);
            assertThat(monitor.isOpen("crashed")).isTrue();
            monitor.put(2, metric("n1 pool=a job=app instance=1", "crash", 2, 0));
            return monitor.isOpen("crashed");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Metric(name == "crash", value < 0)
            Metric(value < 0)
            Metric(name in ("crash", "workers"), value < 0)
            """)
    void ownMetricStillNeedsTheSameSubject(String staying) throws RuleProblems {
        try (RuleSet rules = crashed(CRASH, "$m", staying)) {
            assertThat(holds(rules, metric("n1 pool=a job=other", "crash", 1, -1)))
                    .isFalse();
        }
    }

    /** Pool a of n1 crashes once, and is broken for 30 minutes. Another pool is broken throughout. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Window(metric == "crash", over == "5m", maximum > 0) | $m | n1 | Metric(name == "workers", value == 0)
            Total(metric == "crash", by == "pool", sum > 0) | $m | n1 | Metric(name == "workers", value == 0)
            Trend(metric == "crash", mean > 0)  | $m        | n1 | Trend(metric == "workers", value == 0)
            Metric(name == "crash", value > 0)  | $m.node() | n2 | Window(metric == "workers", over == "1m", value == 0)
            Metric(name == "crash", value > 0)  | $m        | n1 | Total(metric == "workers", by == "pool", sum == 0)
            Metric(name == "crash", value > 0)  | $m        | n2 | HealthCheck(result != CheckResult.PASS)
            Metric(name == "crash", value > 0)  | $m        | n2 | ResourceUsage(usagePercent > 90)
            Metric(name == "crash", value > 0)  | $m        | n1 | Idle.class
            Metric(name == "crash", value > 0)  | $m        | n2 | Source($n : node) and Metric(name == "workers", value == 0, node == $n)
            """)
    void anyKindOfFactHoldsAnyKindOfSubjectAcrossARestart(String pattern, String about, String spare, String staying)
            throws RuleProblems {
        try (RuleSet rules = crashed(pattern, about, staying);
                MonitorFixture monitor = new MonitorFixture(rules)) {
            for (int second = 20; second < 3_200; second += 20) {
                boolean broken = second >= 1_100 && second < 3_000;
                if (second == 2_000) {
                    monitor.restartWithState(second);
                }
                monitor.put(second, metric("n1 pool=a", "crash", second, second == 1_200 ? 1 : 0));
                monitor.put(
                        second,
                        metric("n1 pool=a", "workers", second, broken ? 0 : 4),
                        metric(spare + " pool=b", "workers", second, 0),
                        check("n1", "http", second, !broken),
                        check("n2", "http", second, false),
                        memory("n1", second, broken ? 99 : 9),
                        memory("n2", second, 99));
                if (broken && second > 1_260) {
                    assertThat(monitor.isOpen("crashed")).as("at " + second).isTrue();
                }
            }
            assertThat(monitor.kinds("crashed")).containsOnlyOnce("FIRED", "RESOLVED");
        }
    }

    @Test
    void eachOfManyAlertsEndsWithItsOwnSeries() throws RuleProblems {
        try (RuleSet rules = crashed(CRASH, "$m", NO_WORKERS);
                MonitorFixture monitor = new MonitorFixture(rules)) {
            for (int second = 1; second <= 3; second++) {
                List<Telemetry> batch = new ArrayList<>();
                for (int i = 0; i < 300; i++) {
                    String series = "n" + i / 3 + " pool=" + i % 3;
                    batch.add(metric(series, "crash", second, second == 1 ? 1 : 0));
                    batch.add(metric(series, "workers", second, second == 3 ? i : 0));
                }
                monitor.put(second, batch);
                assertThat(monitor.alerts()).hasSize(second < 3 ? 300 : 1);
            }
            assertThat(monitor.alerts()).extracting(Alert::subject).containsExactly("n0/crash{pool=0}");
        }
    }
}
