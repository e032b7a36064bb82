package io.tocsin.bench;

import io.tocsin.cli.command.ProductServices;
import io.tocsin.cli.output.AnsiStyle;
import io.tocsin.cli.output.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;

/**
 * {@code bench growth}: how the cost of a reading grows. Runs in this process without a disk, as {@link EngineBench}
 * does.
 */
public final class GrowthBench {
    private static final int NEEDS_MB = 3000;

    private GrowthBench() {}

    /** Measures, prints, and writes the chart if a file is given. Returns the exit code. */
    public static int run(Benches.Growth plan, Terminal terminal, ProductServices.OutputOptions output)
            throws IOException {
        Machine machine = Machine.here();
        if (machine.heapMaxMb() < NEEDS_MB) {
            terminal.err()
                    .println("tocsin: needs a heap of " + NEEDS_MB + " MiB, has " + machine.heapMaxMb()
                            + "; set TOCSIN_JAVA_OPTS=-Xmx" + NEEDS_MB + "m");
            return 2;
        }
        Progress progress = new Progress(terminal);
        Duration length = Duration.ofSeconds(plan.seconds());
        Growth growth = new Growth(length, Integer.MAX_VALUE, HeapUse::used, progress::show);
        GrowthReport report = new GrowthReport(
                machine,
                List.of(
                        growth.series(),
                        growth.windows(),
                        growth.rules(),
                        growth.alerts(),
                        growth.clusters(),
                        ParallelSessions.measure(length, progress::show)));
        progress.clear();
        if (plan.svg() != null) {
            Files.writeString(plan.svg(), new Plot(report.curves()).svg());
        }
        terminal.out().println(output.json() ? report.json() : report.table(new AnsiStyle(output.colour())));
        return 0;
    }
}
