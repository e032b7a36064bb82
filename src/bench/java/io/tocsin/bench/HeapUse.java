package io.tocsin.bench;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Metric;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Measures the heap of a series and of an open alert: the difference between few and many after a full collection. */
final class HeapUse {
    private static final Duration TTL = Duration.ofHours(4);

    private HeapUse() {}

    static Measurement series(int few, int many, Consumer<String> progress) {
        progress.accept("heap: " + many + " series");
        try (RuleSet rules = BenchRules.thresholds("warning", "30s").compiled();
                WholeSession session = new WholeSession(rules)) {
            Traffic traffic = new Traffic(many);
            put(session, traffic, 0, few, false);
            long before = used();
            put(session, traffic, few, many, false);
            double each = (double) (used() - before) / (many - few);
            return new Measurement("heap_series", "heap of a series")
                    .with("series", session.monitor().session().size())
                    .with("bytes", each);
        }
    }

    static Measurement alerts(int alerts, Consumer<String> progress) {
        progress.accept("heap: " + alerts + " open alerts");
        try (RuleSet rules = BenchRules.thresholds("critical", "0s")
                        .routed()
                        .laddered()
                        .compiled();
                WholeSession session = new WholeSession(rules)) {
            Traffic traffic = new Traffic(alerts);
            put(session, traffic, 0, alerts, false);
            long before = used();
            put(session, traffic, 0, alerts, true);
            double each = (double) (used() - before) / alerts;
            return new Measurement("heap_alert", "heap of an open alert with its explanation, escalations and history")
                    .with("alerts", session.monitor().openAlerts().size())
                    .with("bytes", each);
        }
    }

    private static void put(WholeSession session, Traffic traffic, int from, int to, boolean crossing) {
        for (int i = from; i < to; i += Traffic.BATCH) {
            List<Metric> batch = new ArrayList<>();
            for (int j = i; j < Math.min(to, i + Traffic.BATCH); j++) {
                batch.add(traffic.reading(j, TTL, crossing));
            }
            traffic.advance(Duration.ofMillis(10));
            session.take(batch, traffic.now());
        }
    }

    /** The heap in use after a full collection, bytes. */
    static long used() {
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 3; i++) {
            System.gc();
            least = Math.min(
                    least,
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
        }
        return least;
    }
}
