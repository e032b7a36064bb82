package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.model.Alert;
import io.tocsin.model.CheckResult;
import io.tocsin.model.CounterStep;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Metric;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.plain.PlainWindows;
import io.tocsin.monitor.plain.PlainWindows.Series;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;

/**
 * The part of {@link RuleResultProperties} for windows and totals. Plays random histories with gaps, lost readings, resets of
 * counters, nodes that are replaced and reloads to random patterns. After each step, the rules must see exactly the windows and
 * groups of a plain evaluation that shares no code with them, with the same figures.
 */
@Tag(Slow.TAG)
class WindowResultProperties {
    private static final int RULES = 16;
    private static final int HISTORIES = 4;
    private static final int STEPS = 150;
    private static final List<String> METRICS = List.of("depth", "requests_per_second", "health_check");
    private static final List<Double> VALUES = List.of(0.0, 0.0, 0.1, 0.2, 1.0, 1.0, 3.0, -1.5, 123456.789);
    private static final Map<String, Predicate<Series>> WHERES = new TreeMap<>(Map.of(
            "", any -> true,
            "pool=x", series -> series.pool().equals("x"),
            "pool!=x", series -> !series.pool().equals("x"),
            "pool=~x|y, node!~n1",
                    series -> !series.pool().isEmpty() && !series.node().equals("n1")));
    private static final Map<String, Function<Series, String>> GROUPS = new TreeMap<>(Map.of(
            "",
            any -> "",
            "pool",
            Series::pool,
            "node",
            Series::node,
            "pool, node",
            series -> series.node() + "," + series.pool()));

    /** A rule that reports every figure of every fact that its pattern matches. The period is in seconds, 0 for the present. */
    private record Asked(String name, boolean total, String metric, String where, String by, int period) {
        static Asked draw(int number, Random random) {
            boolean total = number % 3 > 0;
            return new Asked(
                    "r" + number,
                    total,
                    pick(METRICS, random),
                    pick(List.copyOf(WHERES.keySet()), random),
                    total ? pick(List.copyOf(GROUPS.keySet()), random) : "",
                    number % 3 == 1 ? 0 : pick(List.of(60, 150, 300), random));
        }

        String drl() {
            String figures = List.of("count sum mean minimum maximum increase failures failureShare coverage"
                            .concat(total ? " series" : " value previous changes")
                            .split(" "))
                    .stream()
                    .map(field -> ".context(\"%s\", \"\" + $f.%s())".formatted(field, field))
                    .collect(Collectors.joining());
            return """
                    rule "%s"
                    when
                        $f : %s(metric == "%s"%s%s%s)
                    then
                        insertLogical(Finding.of("%s", $f).info("seen")%s%s);
                    end
                    """.formatted(
                            name,
                            total ? "Total" : "Window",
                            metric,
                            where.isEmpty() ? "" : ", where == \"" + where + "\"",
                            by.isEmpty() ? "" : ", by == \"" + by + "\"",
                            period == 0 ? "" : ", over == \"" + period + "s\"",
                            name,
                            figures,
                            total
                                    ? ".context(\"id\", $f.group())"
                                    : ".context(\"id\", $f.node() + \"/\" + label($f, \"pool\"))"
                                            + ".context(\"series\", $f.fresh() ? \"1\" : \"0\")");
        }

        Map<String, Map<String, Double>> expected(PlainWindows plain, int now) {
            Predicate<Series> selected =
                    WHERES.get(where).and(series -> series.metric().equals(metric));
            if (by.contains("node")) {
                selected = selected.and(plain::goesOn);
            }
            return total ? plain.totals(selected, GROUPS.get(by), period, now) : plain.windows(selected, period, now);
        }
    }

    private static <T> T pick(List<T> some, Random random) {
        return some.get(random.nextInt(some.size()));
    }

    @Property(tries = 1, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void rulesSeeWhatAPlainEvaluationComputes(@ForAll Random seeds) throws RuleProblems {
        Random random = new Random(seeds.nextLong());
        List<Asked> rules =
                IntStream.range(0, RULES).mapToObj(i -> Asked.draw(i, random)).toList();
        try (RuleSet compiled =
                MonitorFixture.rules(rules.stream().map(Asked::drl).collect(Collectors.joining()))) {
            for (int i = 0; i < HISTORIES; i++) {
                try (MonitorFixture monitor = new MonitorFixture(compiled)) {
                    new History(rules, compiled, monitor, random).play();
                }
            }
        }
    }

    private static final class History {
        private final List<Asked> rules;
        private final RuleSet compiled;
        private final MonitorFixture monitor;
        private final Random random;
        private final PlainWindows plain = new PlainWindows((int) MonitorFixture.TTL.toSeconds());
        private final Map<String, Integer> generations = new HashMap<>();
        private final Map<Series, Double> counters = new HashMap<>();
        private final List<String> steps = new ArrayList<>();
        private int second;

        History(List<Asked> rules, RuleSet compiled, MonitorFixture monitor, Random random) {
            this.rules = rules;
            this.compiled = compiled;
            this.monitor = monitor;
            this.random = random;
        }

        void play() {
            for (int i = 0; i < STEPS; i++) {
                second += random.nextInt(25) == 0 ? 20 + random.nextInt(300) : 1 + random.nextInt(6);
                monitor.advance(second);
                compare();
                step();
                compare();
            }
        }

        private void step() {
            String node = "n" + random.nextInt(3);
            switch (random.nextInt(30)) {
                case 0 -> {
                    steps.add(second + " reload");
                    monitor.reload(second, compiled);
                }
                case 1 -> {
                    steps.add(second + " gone " + node);
                    monitor.put(
                            second,
                            new SystemState(SampleTelemetry.head(node, second), SystemState.NODE_GONE, Map.of()));
                    plain.end(node);
                    generations.merge(node, 1, Integer::sum);
                }
                default -> {
                    List<Telemetry> batch = new ArrayList<>();
                    for (int left = 1 + random.nextInt(8); left > 0; left--) {
                        String of = "n" + random.nextInt(3);
                        batch.add(reading(new Series(
                                pick(METRICS, random),
                                of,
                                pick(List.of("", "x", "y"), random),
                                generations.getOrDefault(of, 0))));
                    }
                    monitor.put(second, batch);
                }
            }
        }

        private Telemetry reading(Series series) {
            Head head = SampleTelemetry.head(series.node(), second)
                    .labelled(series.pool().isEmpty() ? Map.of() : Map.of("pool", series.pool()));
            if (series.metric().equals("health_check")) {
                CheckResult result = pick(List.of(CheckResult.values()), random);
                sent(series, result == CheckResult.PASS ? 1 : 0, 0, 0);
                return new HealthCheck(head, "db", result, null, Map.of(), null);
            }
            if (series.metric().equals("depth")) {
                double value = pick(VALUES, random);
                sent(series, value, 0, 0);
                return new Metric(head, "depth", value);
            }
            double lost = random.nextInt(4) == 0 ? random.nextInt(50) : 0;
            double known = counters.getOrDefault(series, 1000.0);
            double grown = random.nextInt(3) * random.nextInt(10);
            double from = known + lost;
            double to = known > 2 * grown && known > lost && random.nextInt(6) == 0 ? grown : from + grown;
            counters.put(series, to);
            sent(series, grown, lost + grown, grown);
            return new Metric(head, series.metric(), grown, CounterStep.of(from, to, false));
        }

        private void sent(Series series, double value, double grown, double grownLately) {
            steps.add(second + " " + series + " " + value + " " + grown);
            plain.add(series, second, value, grown, grownLately);
        }

        private void compare() {
            assertThat(monitor.monitor().session().quarantined()).isEmpty();
            for (Asked rule : rules) {
                // within the first second of a step, the oldest readings may or may not have left
                if (rule.period == 0 || second % (rule.period / 30) != 0) {
                    compare(rule);
                }
            }
        }

        private void compare(Asked rule) {
            Map<String, Map<String, Object>> found = new TreeMap<>();
            for (Alert alert : monitor.alerts()) {
                if (alert.alertType().equals(rule.name)) {
                    monitor.monitor().session().findings(alert.key()).stream()
                            .map(standing -> standing.finding().context())
                            .forEach(context -> assertThat(found.put(String.valueOf(context.get("id")), context))
                                    .isNull());
                }
            }
            Map<String, Map<String, Double>> expected = rule.expected(plain, second);
            boolean same = found.keySet().equals(expected.keySet())
                    && expected.entrySet().stream().allMatch(one -> agree(one.getValue(), found.get(one.getKey())));
            assertThat(same)
                    .withFailMessage(() -> "%s at %d s%nexpected %s%nfound %s%nafter%n%s"
                            .formatted(rule, second, expected, found, String.join("\n", steps)))
                    .isTrue();
        }

        private static boolean agree(Map<String, Double> expected, Map<String, Object> found) {
            return expected.entrySet().stream().allMatch(figure -> {
                if (List.of(PlainWindows.LEAST_INCREASE, PlainWindows.MOST_INCREASE)
                        .contains(figure.getKey())) {
                    double increase = Double.parseDouble(found.get("increase").toString());
                    return increase >= expected.get(PlainWindows.LEAST_INCREASE)
                            && increase <= expected.get(PlainWindows.MOST_INCREASE);
                }
                Double actual = Double.valueOf(found.get(figure.getKey()).toString());
                return actual.equals(figure.getValue()) || Math.abs(actual - figure.getValue()) < 1e-7;
            });
        }
    }
}
