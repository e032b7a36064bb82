package io.tocsin.bench;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Measures a step in which one series of a large sum changes: the whole session, by the processor time of the thread. The sum
 * is below its limit, above it, or the dividend of a ratio whose divisor is as large.
 */
final class SumBench {
    private static final int ROUNDS = 7;
    private static final Duration TTL = Duration.ofHours(1);

    private static final String RULE = """
            package rules;
            import io.tocsin.model.*;
            rule "the sum is too high"
            when
                accumulate(Metric(name == "errors", fresh, $e : value); $bad : sum($e)%s)
            then
                insertLogical(Finding.ofCluster("sum_high", "bench").warning("the sum is too high").value($bad));
            end
            """;

    private static final String RATIO =
            ") accumulate(Metric(name == \"requests\", fresh, $r : value); $all : sum($r); $bad / $all > 5";

    private static final String TOTAL = """
            package rules;

            import io.tocsin.model.*;

            rule "the total is too high"
            when
                $t : Total(metric == "errors", %s)
            then
                insertLogical(Finding.of("total_high", $t).warning("the total is too high").value($t.sum()));
            end
            """;

    private SumBench() {}

    /** The same for a {@code Total}, beside a total of ten series. */
    static Measurement total(int series, int steps, Consumer<String> progress) {
        progress.accept("total: " + series + " series");
        return new Measurement("total", "a step in which one series of a total changes")
                .with("series", series)
                .with("us_below_limit", microseconds(TOTAL.formatted("sum < 0"), series, steps))
                .with("us_of_ten_series", microseconds(TOTAL.formatted("sum < 0"), 10, steps))
                .with("us_firing", microseconds(TOTAL.formatted("sum > 0"), series, steps))
                .with("us_over_an_hour", microseconds(TOTAL.formatted("over == \"1h\", sum < 0"), series, steps));
    }

    /**
     * Measures the median of some rounds, after as many that warm up.
     *
     * @param steps in each round
     */
    static Measurement measure(int series, int steps, Consumer<String> progress) {
        progress.accept("sum: " + series + " series");
        return new Measurement("sum", "a step in which one series of a sum changes")
                .with("series", series)
                .with("us_below_limit", microseconds(RULE.formatted("; $bad < 0"), series, steps))
                .with("us_firing", microseconds(RULE.formatted("; $bad > 0"), series, steps))
                .with("us_ratio", microseconds(RULE.formatted(RATIO), series, Math.max(1, steps / 20)));
    }

    private static double microseconds(String rule, int series, int steps) {
        SplittableRandom random = new SplittableRandom(7);
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        try (RuleSet rules = RuleSet.of(Map.of("threshold/sum.drl", rule));
                WholeSession session = new WholeSession(rules)) {
            Instant now = Traffic.BEGIN;
            List<Metric> all = new ArrayList<>();
            for (int node = 0; node < series; node++) {
                all.add(reading("errors", node, random, now));
                all.add(reading("requests", node, random, now));
            }
            session.take(all, now);
            List<Double> rounds = new ArrayList<>();
            for (int round = -ROUNDS; round < ROUNDS; round++) {
                long begun = threads.getCurrentThreadCpuTime();
                for (int step = 0; step < steps; step++) {
                    now = now.plusMillis(1);
                    session.take(List.of(reading("errors", random.nextInt(series), random, now)), now);
                }
                if (round >= 0) {
                    rounds.add((threads.getCurrentThreadCpuTime() - begun) / 1e3 / steps);
                }
            }
            return Quantiles.median(rounds);
        } catch (RuleProblems broken) {
            throw new IllegalStateException("the rule on a sum cannot be used", broken);
        }
    }

    private static Metric reading(String name, int node, SplittableRandom random, Instant now) {
        return new Metric(Head.of(Traffic.CLUSTER, "node-" + node, now, TTL), name, random.nextDouble());
    }
}
