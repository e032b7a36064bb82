package io.tocsin.bench;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Metric;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Measures the cost of a reading and the heap of each item while the number of series, rules, alerts or clusters grows.
 */
final class Growth {
    private static final List<Integer> SERIES = List.of(1_000, 10_000, 100_000, 1_000_000);
    private static final List<Integer> WINDOWED = List.of(1_000, 10_000, 100_000);
    private static final List<Integer> RULES = List.of(10, 50, 200, 1_000, 2_000);
    private static final List<Integer> ALERTS = List.of(0, 1_000, 10_000, 100_000);
    private static final List<Integer> CLUSTERS = List.of(1, 10, 100, 1_000, 2_000);

    private static final int USUAL_SERIES = 10_000;
    private static final String HOLD = "30s";
    private static final Duration AFTER_HOLD = Duration.ofSeconds(31);
    private static final Duration TTL = Duration.ofHours(4);

    private final Duration length;
    private final int max;
    private final LongSupplier heap;
    private final Consumer<String> progress;

    /** Measures no more than {@code max} of anything; {@code heap} gives the bytes in use. */
    Growth(Duration length, int max, LongSupplier heap, Consumer<String> progress) {
        this.heap = heap;
        this.length = length;
        this.max = max;
        this.progress = progress;
    }

    private List<Integer> upToMax(List<Integer> sizes) {
        return sizes.stream().filter(size -> size <= max).toList();
    }

    /** Creates a contender that holds that many of what is measured. */
    @FunctionalInterface
    private interface ContenderFactory {
        Contender create(int number, Traffic traffic);
    }

    GrowthCurve series() {
        try (RuleSet rules = usualRules()) {
            return measure("series", "series of one monitored cluster", SERIES, n -> new Traffic(n), (n, traffic) -> {
                WholeSession session = new WholeSession(rules);
                fill(session, traffic);
                return session;
            });
        }
    }

    GrowthCurve windows() {
        try (RuleSet rules = WindowBench.rulesWithWindows()) {
            return measure(
                    "windowed", "series with two full windows each", WINDOWED, n -> new Traffic(n), (n, traffic) -> {
                        WholeSession session = new WholeSession(rules);
                        WindowBench.fill(session, traffic);
                        return session;
                    });
        }
    }

    GrowthCurve rules() {
        return measure(
                "rules",
                "threshold rules, with 10,000 series of 50 metrics",
                RULES,
                Growth::usualTraffic,
                (n, traffic) -> {
                    RuleSet rules =
                            BenchRules.thresholds(n, List.of("warning"), HOLD).compiled();
                    WholeSession session = new WholeSession(rules);
                    fill(session, traffic);
                    return new Contender() {
                        @Override
                        public void take(List<Metric> batch, Instant now) {
                            session.take(batch, now);
                        }

                        @Override
                        public void close() {
                            session.close();
                            rules.close();
                        }
                    };
                });
    }

    private static Traffic usualTraffic(int any) {
        return new Traffic(USUAL_SERIES);
    }

    private static RuleSet usualRules() {
        return BenchRules.thresholds("warning", HOLD).routed().compiled();
    }

    GrowthCurve alerts() {
        try (RuleSet rules = usualRules()) {
            return measure(
                    "open_alerts",
                    "open alerts, with readings of 10,000 other series",
                    ALERTS,
                    n -> new Traffic(USUAL_SERIES, n),
                    (n, traffic) -> {
                        WholeSession session = new WholeSession(rules);
                        fireAlerts(session, traffic, n);
                        return session;
                    });
        }
    }

    private static void fireAlerts(WholeSession session, Traffic traffic, int alerts) {
        for (int from = 0; from < alerts; from += Traffic.BATCH) {
            traffic.advance(Duration.ofMillis(1));
            session.take(
                    IntStream.range(from, Math.min(alerts, from + Traffic.BATCH))
                            .mapToObj(i -> traffic.reading(USUAL_SERIES + i, TTL, true))
                            .toList(),
                    traffic.now());
        }
        traffic.advance(AFTER_HOLD);
        session.advance(traffic.now());
    }

    GrowthCurve clusters() {
        try (RuleSet rules = usualRules()) {
            int series = Traffic.BATCH
                    * upToMax(CLUSTERS).stream().max(Integer::compare).orElse(1);
            return measure(
                    "clusters",
                    "monitored clusters with " + series + " series in all, each with its own session",
                    CLUSTERS,
                    n -> new Traffic(series),
                    (n, traffic) -> {
                        Sessions clusters = new Sessions(rules, n);
                        fill(clusters, traffic);
                        return clusters;
                    });
        }
    }

    /** Several sessions; each batch goes to one of them, and to the same one in each cycle of the traffic. */
    private static final class Sessions implements Contender {
        private final List<WholeSession> sessions;
        private int next;

        private Sessions(RuleSet rules, int number) {
            sessions = IntStream.range(0, number)
                    .mapToObj(any -> new WholeSession(rules))
                    .toList();
        }

        @Override
        public void take(List<Metric> batch, Instant now) {
            sessions.get(next++ % sessions.size()).take(batch, now);
        }

        @Override
        public void close() {
            sessions.forEach(WholeSession::close);
        }
    }

    private static void fill(Contender contender, Traffic traffic) {
        for (int taken = 0; taken < traffic.series(); taken += Traffic.BATCH) {
            contender.take(traffic.next(), traffic.now());
        }
    }

    private GrowthCurve measure(
            String name,
            String what,
            List<Integer> sizes,
            IntFunction<Traffic> trafficOf,
            ContenderFactory contenderOf) {
        AlternatingRuns runs = new AlternatingRuns(length, text -> progress.accept(name + ": " + text));
        for (int size : upToMax(sizes)) {
            progress.accept(name + ": preparing " + size);
            Traffic traffic = trafficOf.apply(size);
            long before = heap.getAsLong();
            Contender contender = contenderOf.create(size, traffic);
            Measurement result = new Measurement(name + "_" + size, what).with(name, size);
            if (size > 0) {
                result.with(GrowthCurve.BYTES, (double) (heap.getAsLong() - before) / size);
            }
            runs.add(result, contender, traffic);
        }
        return new GrowthCurve(name, what, runs.run(GrowthCurve.TIMES_FIRST));
    }
}
