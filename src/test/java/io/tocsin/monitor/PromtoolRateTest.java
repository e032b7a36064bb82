package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.tocsin.DebianPackage;
import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Total;
import io.tocsin.model.Window;
import io.tocsin.sources.CounterRate;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The rates of windows and totals follow {@code rate()} and {@code sum(rate())} of Prometheus, for counters that are scraped at
 * random phases, late or not at all, and that change their pace. Prometheus extrapolates where Tocsin waits for a sample, and its
 * rate dips when a scrape is missed. So Tocsin's rate must be within 2 % of the range that Prometheus shows from four intervals
 * before to two intervals after: with missed scrapes, Tocsin's period begins up to two intervals early, and the first sample that
 * Prometheus uses is up to two late. One sample too many would be 5 to 20 %. Windows are also compared with a plain interpolation.
 *
 * <p>{@code -Dtocsin.seeds=20} runs more seeds.
 */
@Slow
class PromtoolRateTest {
    private static final int SEEDS = Integer.getInteger("tocsin.seeds", 3);
    private static final int SECONDS = 2400;

    private static final String RULES = """
            rule "rates"
            when
                $w : Window(metric == "calls_total", over == "5m", rate < 0)
                Total(metric == "calls_total", over == "5m", rate < 0)
            then
                insertLogical(Finding.of("never", $w).info("never"));
            end
            """;

    /** Takes Tocsin's series, that of Prometheus, two intervals, six intervals and the last second. */
    private static final String COMPARISON = """
              - expr: >
                  max_over_time((%1$s offset %3$ds / max_over_time(%2$s[%4$ds:3s]))[1700s:3s]) > 1.02
                  or min_over_time((%1$s offset %3$ds / min_over_time(%2$s[%4$ds:3s]))[1700s:3s]) < 0.98
                  or absent(%1$s / %2$s)
                eval_time: %5$ds
                exp_samples: []
            """;

    /** A counter and the times at which it is scraped. */
    private static final class Target {
        private final String node;
        private final int interval;
        private final SplittableRandom random;
        private final CounterRate counter = new CounterRate();
        private final TreeMap<Integer, Long> samples = new TreeMap<>();
        private final int changesAt;
        private int planned;
        private int due;
        private int perSecond;
        private long value = 1_000_000;

        Target(String node, int interval, SplittableRandom random) {
            this.node = node;
            this.interval = interval;
            this.random = random;
            changesAt = random.nextInt(800, 1800);
            planned = random.nextInt(interval);
            due = planned;
            perSecond = random.nextInt(20, 200);
        }

        /** Lets a second pass, and returns its sample in the notation of promtool. */
        String pass(int second, MonitorFixture monitor) {
            perSecond = second == changesAt ? random.nextInt(20, 200) : perSecond;
            value += perSecond + random.nextInt(3);
            if (second != due) {
                return "_";
            }
            planned += random.nextInt(12) == 0 ? 2 * interval : interval;
            due = planned + random.nextInt(1 + interval / 10);
            samples.put(second, value);
            double rate = counter.take(value, at(second).toEpochMilli());
            if (!Double.isNaN(rate)) {
                Head head = SampleTelemetry.head(node, second).lasting(Duration.ofSeconds(3L * interval));
                monitor.put(second, new Metric(head, "calls_per_second", rate, counter.step()));
            }
            return Long.toString(value);
        }

        /** Where the pace changes within a step of ten seconds, the window can be off by a quarter of that step's difference. */
        void assertInterpolated(Window window) {
            int start = Math.max(samples.firstKey(), samples.lastKey() - 300);
            int before = samples.floorKey(start);
            int after = samples.higherKey(start);
            double atStart = samples.get(before)
                    + (samples.get(after) - samples.get(before)) * (start - before) / (double) (after - before);
            double error = Math.abs(start - changesAt) < 3 * interval ? 180 * 10 / 4 : 5;
            assertThat(window.increase()).isCloseTo(samples.lastEntry().getValue() - atStart, within(error));
        }
    }

    @Test
    void ratesFollowThoseOfPrometheus(@TempDir Path folder) throws Exception {
        StringBuilder tests = new StringBuilder("tests:\n");
        try (RuleSet rules = MonitorFixture.rules(RULES)) {
            for (int seed = 0; seed < SEEDS; seed++) {
                int interval = 15 << seed % 3;
                tests.append("- name: seed " + seed + "\n  interval: 1s\n  promql_expr_test:\n");
                Map.of("window", "rate(calls_total[5m])", "total", "sum(rate(calls_total[5m]))")
                        .forEach((ours, theirs) ->
                                tests.append(COMPARISON.formatted(ours, theirs, 2 * interval, 6 * interval, SECONDS)));
                tests.append("  input_series:\n");
                play(rules, interval, new SplittableRandom(seed))
                        .forEach((name, values) ->
                                tests.append("  - {series: '%s', values: '%s'}\n".formatted(name, values)));
            }
        }
        Path promtool = DebianPackage.program("/usr/bin/promtool", "prometheus");
        Path file = Files.writeString(folder.resolve("rates.yaml"), tests);
        Process process = new ProcessBuilder(promtool.toString(), "test", "rules", file.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    /** The samples of three counters and Tocsin's rates, for each second. */
    private static Map<String, StringJoiner> play(RuleSet rules, int interval, SplittableRandom random) {
        List<Target> targets = IntStream.range(0, 3)
                .mapToObj(i -> new Target("n" + i, interval, random))
                .toList();
        Map<String, StringJoiner> lines = new TreeMap<>();
        try (MonitorFixture monitor = new MonitorFixture(rules)) {
            for (int second = 0; second <= SECONDS; second++) {
                monitor.advance(second);
                for (Target target : targets) {
                    append(lines, "calls_total{node=\"" + target.node + "\"}", second, target.pass(second, monitor));
                }
                for (Object fact : monitor.monitor().session().lookup().facts(List.of(Window.class, Total.class), 10)) {
                    if (fact instanceof Window window) {
                        targets.get(Integer.parseInt(window.node().substring(1)))
                                .assertInterpolated(window);
                        append(lines, "window{node=\"" + window.node() + "\"}", second, window.rate());
                    } else {
                        append(lines, "total", second, ((Total) fact).rate());
                    }
                }
            }
        }
        return lines;
    }

    private static void append(Map<String, StringJoiner> lines, String name, int second, Object value) {
        lines.computeIfAbsent(name, first -> new StringJoiner(" ", "_ ".repeat(second), ""))
                .add(value.toString());
    }
}
