package io.tocsin.bench.command;

import io.tocsin.bench.Benches;
import io.tocsin.cli.command.Output;
import io.tocsin.cli.output.Terminal;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tocsin bench storm}. */
@Command(
        name = "storm",
        description = {
            "Measure an alert storm.",
            "Starts an appliance with a heap of 512 MB on this machine and fires very many alerts at once. Stops"
                    + " everything that it started.",
            "",
            "rate: the first storm of a process and the third; in turn with the version"
                    + " of --other, and with Prometheus Alertmanager if it is installed.",
            "heap: larger storms: deliveries, queries, resolutions and memory, then the same with twice as many alerts."
        },
        footer = {
            "",
            "Exits with 1 if an alert was lost.",
            "",
            "Examples:",
            "  ./tocsin bench storm --only rate --rounds 1",
            "  ./tocsin bench storm --only heap --alerts 100000"
        })
final class BenchStormCommand implements Callable<Integer> {
    private static final int MAX_ALERTS = 500_000;
    private static final int MAX_ROUNDS = 100;
    private static final int RATE_ALERTS = 20_000;
    private static final int HEAP_ALERTS = 50_000;

    private final Terminal terminal;
    private final Benches.Bench<Benches.Storm> storm;

    @Option(
            names = "--alerts",
            paramLabel = "N",
            description = "Number of alerts at once. Default: 20000 for rate, 50000 for heap.")
    private Integer alerts;

    @Option(names = "--only", split = ",", paramLabel = "PART", description = "rate or heap. Default: both.")
    private List<String> only = List.of();

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "3",
            description = "How often rate starts each product; the median counts. Default: 3.")
    private int rounds;

    @Option(
            names = "--other",
            paramLabel = "FILE",
            description = "The tocsin.jar of another version, to measure in the same rounds.")
    private Path other;

    @Mixin
    private Output output;

    BenchStormCommand(Terminal terminal, Benches.Bench<Benches.Storm> storm) {
        this.terminal = terminal;
        this.storm = storm;
    }

    @Override
    public Integer call() throws Exception {
        if (alerts != null) {
            BenchOptions.within("--alerts", alerts, 1, MAX_ALERTS);
        }
        BenchOptions.within("--rounds", rounds, 1, MAX_ROUNDS);
        BenchOptions.file("--other", other);
        Benches.Storm plan = new Benches.Storm(
                BenchOptions.only(only, Benches.StormPart.class),
                alerts == null ? RATE_ALERTS : alerts,
                alerts == null ? HEAP_ALERTS : alerts,
                rounds,
                other);
        return storm.run(plan, terminal, output.options(terminal));
    }
}
