package io.tocsin.bench.command;

import io.tocsin.bench.Benches;
import io.tocsin.cli.command.Output;
import io.tocsin.cli.output.Terminal;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tocsin bench idle}. */
@Command(
        name = "idle",
        description = {
            "Measure memory and CPU beside other monitors, at rest and in an outage.",
            "Starts an appliance with the shipped rules on this machine, which scrapes healthy servers every 15"
                    + " seconds. Prometheus and VictoriaMetrics, each with Alertmanager, do the same if they are installed,"
                    + " with Tocsin's default alerts for Linux in PromQL."
                    + " Takes twelve minutes and stops everything that it started."
        },
        footer = {
            "",
            "Memory, threads and wake-ups are measured on Linux only. Exits with 1 if the",
            "servers were not scraped without failures, or if the outage has lost readings",
            "or kept an unrelated alert from PagerDuty.",
            "TOCSIN_JAVA_OPTS sets the heap of the appliance.",
            "",
            "Examples:",
            "  ./tocsin bench idle --after 100 --seconds 60",
            "  ./tocsin bench idle --servers 1000 --outage 300"
        })
final class BenchIdleCommand implements Callable<Integer> {
    private static final int MAX_SECONDS = 86_400;
    private static final int MAX_SERVERS = 5000;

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

    @Option(names = "--servers", paramLabel = "N", defaultValue = "30", description = "Servers to scrape. Default: 30.")
    private int servers;

    @Option(
            names = "--outage",
            paramLabel = "N",
            defaultValue = "0",
            description = "Servers that then die and return, which takes four more minutes. Default: 0.")
    private int outage;

    @Option(
            names = "--evaluate",
            paramLabel = "N",
            split = ",",
            defaultValue = "15",
            description = "Seconds between the evaluations of the peers; 15,60 runs them twice. Default: 15.")
    private Set<Integer> evaluateEvery;

    @Option(
            names = "--faults",
            description = "At the end, give a server five faults, and exit with 1 if a product misses one.")
    private boolean faults;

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
        BenchOptions.within("--servers", servers, 1, MAX_SERVERS);
        BenchOptions.within("--outage", outage, 0, servers);
        evaluateEvery.forEach(every -> BenchOptions.within("--evaluate", every, 1, 60));
        BenchOptions.file("--other", other);
        return idle.run(
                new Benches.Idle(after, seconds, other, servers, outage, List.copyOf(evaluateEvery), faults),
                terminal,
                output.options(terminal));
    }
}
