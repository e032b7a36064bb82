package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.metrics.MetricSeries;
import io.tocsin.collect.metrics.MetricType;
import io.tocsin.collect.metrics.MetricsFixtures;
import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.collect.metrics.SampleBatch;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.model.Total;
import io.tocsin.model.Window;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The increase of a counter depends neither on when it is sampled, nor on whether its source declares it as a counter. */
class CounterIncreaseTest {
    private static RuleSet rules;

    private final MonitorFixture monitor = new MonitorFixture(rules);
    private final MetricsMapper mapper = MetricsFixtures.metricsMapper(MappingSettings.DEFAULT);
    private final Map<String, MetricSeries> series = new HashMap<>();
    private Duration ttl = Duration.ofMinutes(3);

    @BeforeAll
    static void compile() throws RuleProblems {
        rules = RuleSet.of(Map.of("limits.csv", """
                metric,node,window,direction,limit,clear,hold,severity,runbook
                pushes,*,increase over 5m,max,30000,,0s,warning,none: a test
                pushes,*,rate over 5m,min,100,,10m,warning,none: a test
                errors_total,*,increase over 1h,max,0,,0s,warning,none: a test
                """, "total.drl", """
                package rules;

                import io.tocsin.model.*;

                /** Runbook: none: a test. */
                rule "many pushes"
                when
                    $t : Total(metric == "pushes", over == "5m", rate > 200)
                then
                    insertLogical(Finding.of("many_pushes", $t).warning("many").value($t.rate()));
                end
                """));
    }

    @AfterEach
    void close() {
        monitor.close();
    }

    @AfterAll
    static void discard() {
        rules.close();
    }

    private void sample(String name, MetricType type, String node, double second, double value) {
        SampleBatch batch = mapper.batch(at(second), ttl);
        MetricSeries one =
                series.computeIfAbsent(name + type + node, key -> mapper.series(name, type, Map.of("node", node)));
        batch.add(one, value, at(second).toEpochMilli());
        monitor.put(second, batch.telemetry());
    }

    private <T> T only(Class<T> type) {
        List<?> facts = monitor.monitor().session().lookup().facts(List.of(type), Integer.MAX_VALUE);
        assertThat(facts).hasSize(1);
        return type.cast(facts.get(0));
    }

    @ParameterizedTest(name = "{0} every {1} s from second {2}, up to {3} s late")
    @CsvSource({
        "COUNTER, 60, 3, 0",
        "UNKNOWN, 60, 3, 0",
        "COUNTER, 60, 8, 5",
        "UNKNOWN, 60, 59, 5",
        "COUNTER, 15, 7, 2",
        "COUNTER, 47, 1, 3",
        "COUNTER, 120, 31, 4",
        "UNKNOWN, 4, 1, 1"
    })
    void steadyCounterHasASteadyIncrease(MetricType type, int interval, int phase, int jitter) {
        Random random = new Random(phase);
        ttl = Duration.ofSeconds(3L * interval);
        for (int second = 0, scrape = 0, due = phase; second < 1800; second++) {
            if (second == due) {
                sample("pushes", type, "n1", second, 90 * second);
                scrape += jitter > 0 && random.nextInt(6) == 0 ? 2 : 1;
                due = phase + scrape * interval + random.nextInt(jitter + 1);
            }
            monitor.advance(second + 0.5);
            if (second > phase + 300 + 2 * interval) {
                assertThat(only(Window.class).increase()).as("second " + second).isEqualTo(27_000);
                assertThat(only(Total.class).rate()).as("second " + second).isEqualTo(90);
            }
        }
        assertThat(monitor.kinds("pushes_increase_high")).isEmpty();
        assertThat(monitor.kinds("pushes_rate_low")).containsExactly("PENDING", "FIRED");
    }

    @Test
    void totalIsSteadyThoughItsSeriesAreReadAtDifferentTimes() {
        int[] intervals = {60, 60, 15, 47};
        int[] rates = {200, 10, 33, 1};
        for (int second = 0; second < 1500; second++) {
            for (int i = 0; i < rates.length; i++) {
                int shifted = second + 13 * i + 7;
                if (shifted % intervals[i] == 0 && shifted / intervals[i] % 7 != 3 + i) {
                    sample("pushes", MetricType.COUNTER, "n" + i, second, rates[i] * second);
                }
            }
            monitor.advance(second + 0.5);
            if (second > 500) {
                assertThat(only(Total.class).rate()).as("second " + second).isCloseTo(244, within(0.01));
            }
        }
        assertThat(monitor.kinds("many_pushes")).containsExactly("FIRED");
    }

    @ParameterizedTest
    @EnumSource(names = {"COUNTER", "UNKNOWN"})
    void oneEventCountsAsOneForTheWholePeriod(MetricType type) {
        Set<Double> increases = new HashSet<>();
        for (int second = 3; second < 183 + 300; second++) {
            if (second % 60 == 3) {
                sample("pushes", type, "n1", second, second < 183 ? 7 : 8);
            }
            monitor.advance(second + 0.5);
            if (second >= 183) {
                increases.add(only(Window.class).increase());
            }
        }
        assertThat(increases).containsExactly(1.0);
        monitor.advance(183 + 311);
        assertThat(only(Window.class).increase()).isZero();
    }

    @Test
    void increaseOnlyFallsOnceTheCounterStandsStill() {
        double before = 3600;
        for (int second = 3; second < 8000; second += 15) {
            sample("errors_total", MetricType.COUNTER, "n1", second, Math.min(second, 4158));
            if (second > 4000) {
                assertThat(only(Window.class).increase()).isLessThanOrEqualTo(before);
                before = only(Window.class).increase();
            }
        }
        assertThat(monitor.kinds("errors_total_increase_high")).containsExactly("FIRED", "RESOLVED");
    }

    @ParameterizedTest
    @CsvSource({"0 1 2 3 2 3 4, 7", "10 14 2 5, 9", "90 100 95 105, 15", "5 5 0 1 0 1, 2", "0 1 0 0 1 1, 2"})
    void increaseIsTheSameWithAndWithoutADeclaredType(String values, double increase) {
        int second = 3;
        for (String value : values.split(" ")) {
            second += 15;
            sample("pushes", MetricType.COUNTER, "scraped", second, Double.parseDouble(value));
            sample("pushes", MetricType.UNKNOWN, "written", second, Double.parseDouble(value));
        }
        assertThat(monitor.monitor().session().lookup().facts(List.of(Window.class), 10))
                .extracting(window -> ((Window) window).increase())
                .containsExactly(increase, increase);
    }

    @Test
    void gaugeIsNotMixedWithTheCounterOfTheSameStem() {
        for (int second = 0; second <= 120; second += 60) {
            sample("pushes_total", MetricType.COUNTER, "n1", second, 1000 * second);
            sample("pushes", MetricType.GAUGE, "n1", second, second);
        }
        assertThat(only(Total.class).increase()).isEqualTo(120);
    }

    @Test
    void ruleGoesOnWhenItsSourceBeginsToDeclareTheCounter() {
        for (int second = 0; second <= 1200; second += 60) {
            sample("pushes", second < 300 ? MetricType.UNKNOWN : MetricType.COUNTER, "n1", second, second);
        }
        assertThat(only(Total.class).rate()).isEqualTo(1);
    }
}
