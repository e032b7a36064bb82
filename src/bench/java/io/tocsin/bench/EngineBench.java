package io.tocsin.bench;

import io.tocsin.cli.command.ProductServices;
import io.tocsin.cli.output.Terminal;
import io.tocsin.evaluate.BareSession;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Metric;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** {@code bench engine}: readings a second, open alerts that escalate, heap. One thread, simulated time, and no disk except to save windows. */
public final class EngineBench {
    private static final int MANY_SERIES = 500_000;
    private static final int FEW_SERIES = 10_000;
    private static final int WINDOWED_SERIES = 100_000;
    private static final int ALERTS = 100_000;
    private static final int FEW_ALERTS = 5000;
    private static final int SILENCES = 10_000;
    private static final int ROUTE_ROWS = 1000;
    private static final int EXCEPTIONS = 1000;
    private static final int ROUTE_PAIRS = 30;
    private static final int SUM_STEPS = 10_000;
    private static final int MB = 1 << 20;

    private final int seconds;
    private final int series;
    private final Consumer<String> progress;
    private final List<Measurement> results = new ArrayList<>();
    private final List<String> leftOut = new ArrayList<>();

    private EngineBench(int seconds, int series, Consumer<String> progress) {
        this.seconds = seconds;
        this.series = series;
        this.progress = progress;
    }

    /**
     * Measures and prints.
     *
     * @param plan its number of series applies to the first rows
     * @return the exit code
     */
    public static int run(Benches.Engine plan, Terminal terminal, ProductServices.OutputOptions output) {
        Progress progress = new Progress(terminal);
        EngineBench bench = new EngineBench(plan.seconds(), plan.series(), progress::show);
        plan.parts().forEach(bench::measure);
        progress.clear();
        EngineReport report = new EngineReport(Machine.here(), bench.results, bench.leftOut);
        terminal.out().println(output.json() ? report.json() : report.table());
        return 0;
    }

    private void measure(Benches.EnginePart part) {
        switch (part) {
            case RATES -> {
                if (fits("rates at " + series + " series", (long) series * 1600 / MB + 500)) {
                    measureRates("", series);
                }
            }
            case RATES_500K -> {
                if (fits("rates at " + MANY_SERIES + " series", 1200)) {
                    measureRates("_500k", MANY_SERIES);
                }
            }
            case CONVERT -> {
                addIfFits("convert", 400, () -> ConversionBench.plain(seconds, progress));
                addIfFits("convert_buckets", 400, () -> ConversionBench.histograms(seconds, progress));
            }
            case SUMS -> {
                addIfFits("sum", 400, () -> SumBench.measure(FEW_SERIES, SUM_STEPS, progress));
                addIfFits("total", 400, () -> SumBench.total(FEW_SERIES, SUM_STEPS, progress));
            }
            case WINDOWS -> {
                if (fits("windows", 1500)) {
                    results.addAll(new WindowBench(WINDOWED_SERIES, HeapUse::used, progress)
                            .measure(Duration.ofSeconds(seconds)));
                }
            }
            case ALERTS -> {
                addIfFits("silences", 400, () -> SuppressionBench.silences(FEW_ALERTS, SILENCES, progress));
                addIfFits("consequences", 400, () -> SuppressionBench.consequences(FEW_ALERTS, progress));
                addIfFits("routes", 400, () -> RouteTableBench.measure(FEW_ALERTS, ROUTE_ROWS, ROUTE_PAIRS, progress));
            }
            case LADDER -> addIfFits("ladder", 1000, () -> EscalationBench.measure(ALERTS, progress));
            case HEAP -> {
                addIfFits("heap_series", 600, () -> HeapUse.series(FEW_SERIES, MANY_SERIES, progress));
                addIfFits("heap_alert", 800, () -> HeapUse.alerts(ALERTS, progress));
            }
        }
    }

    private void measureRates(String suffix, int series) {
        try (RuleSet withHold = BenchRules.thresholds("warning", "30s").compiled();
                RuleSet marked =
                        BenchRules.thresholds("warning", "30s").marked().compiled();
                RuleSet excepted = BenchRules.thresholds("warning", "30s")
                        .marked()
                        .excepted(EXCEPTIONS)
                        .compiled();
                RuleSet withoutHold =
                        BenchRules.thresholds("warning", "0s").routed().compiled()) {
            AlternatingRuns runs = new AlternatingRuns(Duration.ofSeconds(seconds), progress);
            runs.add("plain" + suffix, "a loop with a map of limits and a set of open keys", new PlainLoop(), series);
            runs.add("drools" + suffix, "the rule engine alone", new BareEngine(withHold), series);
            runs.add(
                    "session" + suffix,
                    "the whole session; no alert outlasts its hold",
                    new WholeSession(withHold),
                    series);
            if (suffix.isEmpty()) {
                runs.add(
                        "session_firing",
                        "the whole session; every alert fires and resolves",
                        new WholeSession(withoutHold),
                        series);
                runs.add("marked", "as session, with marked limits", new WholeSession(marked), series);
                runs.add(
                        "exceptions",
                        "as marked, with " + EXCEPTIONS + " exceptions",
                        new WholeSession(excepted),
                        series);
            }
            results.addAll(runs.run(Measurement.TIMES_PLAIN, Measurement.TIMES_DROOLS));
        }
    }

    private void addIfFits(String name, int needsMb, Supplier<Measurement> measurement) {
        if (fits(name, needsMb)) {
            results.add(measurement.get());
        }
    }

    private boolean fits(String part, long needsMb) {
        long heap = Machine.here().heapMaxMb();
        if (heap >= needsMb) {
            return true;
        }
        leftOut.add(part + " skipped: needs a heap of " + needsMb + " MiB, has " + heap + "; set TOCSIN_JAVA_OPTS=-Xmx"
                + needsMb + "m");
        return false;
    }

    /** The rule engine alone, with the same rules. */
    private static final class BareEngine implements Contender {
        private final BareSession session;

        BareEngine(RuleSet rules) {
            session = new BareSession(rules);
        }

        @Override
        public void take(List<Metric> batch, Instant now) {
            session.put(batch, now);
        }

        @Override
        public void close() {
            session.close();
        }
    }
}
