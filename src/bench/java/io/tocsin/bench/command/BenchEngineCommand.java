package io.tocsin.bench.command;

import io.tocsin.bench.Benches;
import io.tocsin.cli.command.Output;
import io.tocsin.cli.output.Terminal;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tocsin bench engine}. */
@Command(
        name = "engine",
        description = {
            "Measure readings per second on one lane.",
            "Compares the whole session, the bare rule engine and a plain loop. All parts together take about five minutes."
        },
        footer = {"", "Examples:", "  ./tocsin bench engine", "  ./tocsin bench engine --only rates --seconds 2"})
final class BenchEngineCommand implements Callable<Integer> {
    private static final int MAX_SECONDS = 3600;
    private static final int MAX_SERIES = 10_000_000;

    private final Terminal terminal;
    private final Benches.Bench<Benches.Engine> engine;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "5",
            description = "Length of each measurement in seconds. Default: 5.")
    private int seconds;

    @Option(
            names = "--series",
            paramLabel = "N",
            defaultValue = "10000",
            description = "Number of series. Default: 10000.")
    private int series;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "PART",
            description =
                    "What to measure: rates, rates_500k, convert, sums, windows, alerts, ladder, heap. Default: all.")
    private List<String> only = List.of();

    @Mixin
    private Output output;

    BenchEngineCommand(Terminal terminal, Benches.Bench<Benches.Engine> engine) {
        this.terminal = terminal;
        this.engine = engine;
    }

    @Override
    public Integer call() throws Exception {
        BenchOptions.within("--seconds", seconds, 1, MAX_SECONDS);
        BenchOptions.within("--series", series, 1, MAX_SERIES);
        Benches.Engine plan = new Benches.Engine(seconds, series, BenchOptions.only(only, Benches.EnginePart.class));
        return engine.run(plan, terminal, output.options(terminal));
    }
}
