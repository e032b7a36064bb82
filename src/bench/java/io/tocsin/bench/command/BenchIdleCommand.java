package io.tocsin.bench.command;

import io.tocsin.bench.Benches;
import io.tocsin.cli.Output;
import io.tocsin.cli.Terminal;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tocsin bench idle}. */
@Command(
        name = "idle",
        description = {
            "Measure memory and CPU while nothing is wrong.",
            "Starts an appliance with the shipped rules on this machine, which scrapes 30 healthy servers every 15"
                    + " seconds. Prometheus and Alertmanager do the same if they are installed. Takes twelve minutes"
                    + " and stops everything that it started."
        },
        footer = {
            "",
            "Memory, threads and wake-ups are measured on Linux only. Exits with 1 if the",
            "servers were not scraped without failures.",
            "",
            "Example:",
            "  ./tocsin bench idle --after 100 --seconds 60"
        })
final class BenchIdleCommand implements Callable<Integer> {
    private static final int MAX_SECONDS = 86_400;

    private final Terminal terminal;
    private final Benches.Bench<Benches.Idle> idle;

    @Option(
            names = "--after",
            paramLabel = "N",
            defaultValue = "600",
            description = "Seconds from the start until CPU time is measured. Default: 600.")
    private int after;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "120",
            description = "Length of that measurement in seconds. Default: 120.")
    private int seconds;

    @Option(
            names = "--other",
            paramLabel = "FILE",
            description = "The tocsin.jar of another version, to measure at the same time.")
    private Path other;

    @Mixin
    private Output output;

    BenchIdleCommand(Terminal terminal, Benches.Bench<Benches.Idle> idle) {
        this.terminal = terminal;
        this.idle = idle;
    }

    @Override
    public Integer call() throws Exception {
        BenchOptions.within("--after", after, 1, MAX_SECONDS);
        BenchOptions.within("--seconds", seconds, 1, MAX_SECONDS);
        BenchOptions.otherJar(other);
        return idle.run(new Benches.Idle(after, seconds, other), terminal, output.options(terminal));
    }
}
