package io.tocsin.bench.command;

import io.tocsin.bench.Benches;
import io.tocsin.cli.command.Output;
import io.tocsin.cli.output.Terminal;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tocsin bench growth}. */
@Command(
        name = "growth",
        description = {
            "Measure how CPU time and memory grow with the load.",
            "Varies the number of series, windows, rules, open alerts, monitored clusters and lanes. Takes a few minutes."
        },
        footer = {"", "Example:", "  ./tocsin bench growth --svg growth.svg"})
final class BenchGrowthCommand implements Callable<Integer> {
    private static final int MAX_SECONDS = 600;

    private final Terminal terminal;
    private final Benches.Bench<Benches.Growth> growth;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "2",
            description = "Length of each measurement in seconds. Default: 2.")
    private int seconds;

    @Option(names = "--svg", paramLabel = "FILE", description = "Also write a chart as SVG.")
    private Path svg;

    @Mixin
    private Output output;

    BenchGrowthCommand(Terminal terminal, Benches.Bench<Benches.Growth> growth) {
        this.terminal = terminal;
        this.growth = growth;
    }

    @Override
    public Integer call() throws Exception {
        BenchOptions.within("--seconds", seconds, 1, MAX_SECONDS);
        return growth.run(new Benches.Growth(seconds, svg), terminal, output.options(terminal));
    }
}
