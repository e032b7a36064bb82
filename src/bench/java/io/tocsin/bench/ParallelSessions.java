package io.tocsin.bench;

import io.tocsin.evaluate.RuleSet;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Measures the cost of a reading while more and more lanes run in parallel, each with its own session. */
final class ParallelSessions {
    private static final int SERIES = 10_000;
    private static final String NAME = "lanes";
    private static final String WHAT = "lanes in parallel, 10,000 series each";

    private final Duration length;

    /** The readings of one lane, and the CPU time of its thread in nanoseconds. */
    private record LaneWork(long readings, long cpu) {}

    private ParallelSessions(Duration length) {
        this.length = length;
    }

    /** Measures one lane, then more, up to the number of processors. */
    static GrowthCurve measure(Duration length, Consumer<String> progress) {
        ParallelSessions bench = new ParallelSessions(length);
        List<Measurement> rows = new ArrayList<>();
        try (RuleSet rules = BenchRules.thresholds("warning", "30s").routed().compiled()) {
            int cores = Runtime.getRuntime().availableProcessors();
            for (int lanes = 1; lanes <= cores; lanes = lanes < cores ? Math.min(2 * lanes, cores) : cores + 1) {
                progress.accept(NAME + ": " + lanes + " of " + cores);
                Measurement result = bench.measure(rules, lanes);
                double first = (rows.isEmpty() ? result : rows.get(0)).figure(GrowthCurve.CPU);
                rows.add(result.with(GrowthCurve.TIMES_FIRST, result.figure(GrowthCurve.CPU) / first));
            }
        }
        return new GrowthCurve(NAME, WHAT, rows);
    }

    private Measurement measure(RuleSet rules, int lanes) {
        ExecutorService threads = Executors.newFixedThreadPool(lanes);
        try {
            List<Future<LaneWork>> all = IntStream.range(0, lanes)
                    .mapToObj(any -> threads.submit(() -> measureLane(rules)))
                    .toList();
            long readings = 0;
            long cpu = 0;
            for (Future<LaneWork> one : all) {
                readings += one.get().readings();
                cpu += one.get().cpu();
            }
            return new Measurement(NAME + "_" + lanes, WHAT)
                    .with(NAME, lanes)
                    .with(Measurement.PER_SEC, readings * 1e9 / length.toNanos())
                    .with(GrowthCurve.CPU, (double) cpu / readings);
        } catch (ExecutionException fault) {
            throw new IllegalStateException(fault.getCause());
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(ended);
        } finally {
            threads.shutdownNow();
        }
    }

    private LaneWork measureLane(RuleSet rules) {
        try (WholeSession session = new WholeSession(rules)) {
            Traffic traffic = new Traffic(SERIES);
            measureLane(session, traffic);
            return measureLane(session, traffic);
        }
    }

    private LaneWork measureLane(WholeSession session, Traffic traffic) {
        var bean = ManagementFactory.getThreadMXBean();
        long cpu = bean.getCurrentThreadCpuTime();
        long end = System.nanoTime() + length.toNanos();
        long readings = 0;
        do {
            var batch = traffic.next();
            session.take(batch, traffic.now());
            readings += batch.size();
        } while (System.nanoTime() < end);
        return new LaneWork(readings, bean.getCurrentThreadCpuTime() - cpu);
    }
}
