package io.tocsin.bench.command;

import io.tocsin.bench.Benches;
import io.tocsin.cli.command.Output;
import io.tocsin.cli.output.Terminal;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tocsin bench latency}. */
@Command(
        name = "latency",
        description = {
            "Measure the latency from a reading to PagerDuty.",
            "Starts an appliance on this machine and measures the time from the request with a critical reading until"
                    + " a local PagerDuty stub has the event, including the commit to disk, with 0, 1,000 and 50,000"
                    + " other readings per second. Stops everything that it started."
        },
        footer = {"", "Example:", "  ./tocsin bench latency --alerts 1000"})
final class BenchLatencyCommand implements Callable<Integer> {
    private static final int MAX_ALERTS = 100_000;

    private final Terminal terminal;
    private final Benches.Bench<Benches.Latency> latency;

    @Option(
            names = "--alerts",
            paramLabel = "N",
            defaultValue = "500",
            description = "Number of alerts at each load, sent at twenty per second. Default: 500.")
    private int alerts;

    @Option(
            names = "--other",
            paramLabel = "FILE",
            description = "The tocsin.jar of another version, to measure in turn with this one.")
    private Path other;

    @Mixin
    private Output output;

    BenchLatencyCommand(Terminal terminal, Benches.Bench<Benches.Latency> latency) {
        this.terminal = terminal;
        this.latency = latency;
    }

    @Override
    public Integer call() throws Exception {
        BenchOptions.within("--alerts", alerts, 1, MAX_ALERTS);
        BenchOptions.file("--other", other);
        return latency.run(new Benches.Latency(alerts, other), terminal, output.options(terminal));
    }
}
