package io.tocsin.bench;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.StateBlocks;
import io.tocsin.model.Metric;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.store.ClusterSnapshot;
import io.tocsin.store.RetentionSettings;
import io.tocsin.store.SqlStore;
import io.tocsin.store.StoreSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures series that have a window of five minutes and one of an hour, both full: the cost of a reading beside that without
 * windows, their heap, and what it takes to save them to an SQLite file and to restore them.
 */
final class WindowBench {
    private static final int WINDOWS_PER_SERIES = 2;
    private static final Duration LONG_STEP = Duration.ofMinutes(2);
    private static final Duration TTL = Duration.ofMinutes(10);
    private static final int STEPS = 30;
    private static final String HOLD = "30s";

    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private final int series;
    private final LongSupplier heap;
    private final Consumer<String> progress;

    /** {@code heap} gives the bytes in use. */
    WindowBench(int series, LongSupplier heap, Consumer<String> progress) {
        this.series = series;
        this.heap = heap;
        this.progress = progress;
    }

    /** The usual threshold rules, and two windows on each of their metrics. */
    static RuleSet rulesWithWindows() {
        return BenchRules.thresholds("warning", HOLD).windowed("").compiled();
    }

    /** Gives every step of both windows a reading, with as few readings as possible. */
    static void fill(Contender contender, Traffic traffic) {
        for (Duration step : List.of(LONG_STEP, Traffic.EVERY)) {
            for (int i = 0; i < STEPS; i++) {
                traffic.advance(step);
                report(contender, traffic);
            }
        }
    }

    private static void report(Contender contender, Traffic traffic) {
        for (int from = 0; from < traffic.series(); from += Traffic.BATCH) {
            List<Metric> batch = IntStream.range(from, Math.min(traffic.series(), from + Traffic.BATCH))
                    .mapToObj(number -> traffic.reading(number, TTL, false))
                    .toList();
            contender.take(batch, traffic.now());
        }
    }

    /** @param length of all measured rounds of each variant */
    List<Measurement> measure(Duration length) {
        progress.accept("windows: filling those of " + series + " series");
        try (RuleSet without = BenchRules.thresholds("warning", HOLD).compiled();
                RuleSet elsewhere = BenchRules.thresholds("warning", HOLD)
                        .windowed("other_")
                        .compiled();
                RuleSet with = rulesWithWindows()) {
            long empty = heap.getAsLong();
            WholeSession plain = new WholeSession(without);
            report(plain, new Traffic(series));
            long before = heap.getAsLong();
            WholeSession windowed = new WholeSession(with);
            Traffic traffic = new Traffic(series);
            fill(windowed, traffic);
            double bytes = (double) (heap.getAsLong() - before - (before - empty)) / series / WINDOWS_PER_SERIES;
            Measurement saved = saveAndRestore(windowed.monitor(), with);

            AlternatingRuns runs = new AlternatingRuns(length, progress);
            runs.add("no_windows", "the whole session with " + series + " series", plain, series);
            runs.add(
                    "other_windows",
                    "the same; rules name windows of other metrics",
                    new WholeSession(elsewhere),
                    series);
            runs.add(
                    new Measurement("two_windows", "the same; each series has two windows").with("series", series),
                    windowed,
                    traffic);
            List<Measurement> results = new ArrayList<>(runs.run("times_no_windows"));
            results.add(new Measurement("heap_window", "heap of a window with its fact").with("bytes", bytes));
            results.add(saved);
            return results;
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    private Measurement saveAndRestore(ClusterMonitor monitor, RuleSet rules) throws IOException {
        progress.accept("windows: saving");
        Measurement result = new Measurement("save_windows", "all windows saved to SQLite, and restored")
                .with("windows", series * WINDOWS_PER_SERIES);
        Path folder = Files.createTempDirectory("tocsin-bench");
        try (SqlStore store = SqlStore.open(
                new StoreSettings(null, folder, StoreSettings.DEGRADED_AFTER, null, RetentionSettings.DEFAULT),
                new SimpleMeterRegistry(),
                Clock.systemUTC())) {
            long epoch = store.claim(Traffic.CLUSTER).epoch();
            // the second save replaces rows, as all but the first of a cluster do
            save(monitor, store, epoch, new Measurement("", ""));
            save(monitor, store, epoch, result);
            long begun = threads.getCurrentThreadCpuTime();
            ClusterSnapshot stored = store.claim(Traffic.CLUSTER);
            new ClusterMonitor(rules, monitor.settings(), stored, monitor.now()).close();
            return result.with("restore_cpu_ms", (threads.getCurrentThreadCpuTime() - begun) / 1e6);
        } finally {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    private void save(ClusterMonitor monitor, SqlStore store, long epoch, Measurement result) {
        StateBlocks blocks = monitor.saved().state();
        blocks.markAllChanged();
        List<Double> encodeMs = new ArrayList<>();
        List<Double> writeMs = new ArrayList<>();
        long bytes = 0;
        blocks.beginSave();
        while (blocks.hasUnsaved()) {
            long cpu = threads.getCurrentThreadCpuTime();
            Map<Integer, byte[]> batch = blocks.nextBatch();
            encodeMs.add((threads.getCurrentThreadCpuTime() - cpu) / 1e6);
            long begun = System.nanoTime();
            store.saveState(Traffic.CLUSTER, epoch, batch).toCompletableFuture().join();
            writeMs.add((System.nanoTime() - begun) / 1e6);
            bytes += batch.values().stream().mapToLong(block -> block.length).sum();
        }
        result.with("bytes_each", (double) bytes / series / WINDOWS_PER_SERIES)
                .with("batches", writeMs.size())
                .with("lane_cpu_ms", sum(encodeMs))
                .with("batch_lane_cpu_ms", Quantiles.median(encodeMs))
                .with("write_ms", sum(writeMs))
                .with("batch_write_ms", Quantiles.median(writeMs));
    }

    private static double sum(List<Double> values) {
        return values.stream().mapToDouble(Double::doubleValue).sum();
    }
}
