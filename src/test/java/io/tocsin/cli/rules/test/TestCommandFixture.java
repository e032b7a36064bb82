package io.tocsin.cli.rules.test;

import io.tocsin.cli.CapturedTerminal;
import io.tocsin.cli.command.ProductServices;
import io.tocsin.cli.output.Terminal;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;

/** Runs the command {@code test} and captures its output. */
final class TestCommandFixture {
    private final CapturedTerminal captured = new CapturedTerminal();
    private final boolean onTerminal;

    TestCommandFixture() {
        this(false);
    }

    TestCommandFixture(boolean onTerminal) {
        this.onTerminal = onTerminal;
    }

    static ProductServices.TestOptions wanted(Path rules, Path... paths) {
        return new ProductServices.TestOptions(
                paths.length == 0 ? List.of(rules) : List.of(paths), rules, List.of(), null, false, false, null);
    }

    static ProductServices.TestOptions cases(Path rules, String... words) {
        return new ProductServices.TestOptions(List.of(rules), rules, List.of(words), null, false, false, null);
    }

    int run(ProductServices.TestOptions wanted) throws Exception {
        return TestRun.run(wanted, terminal(), new ProductServices.OutputOptions(false, false, false));
    }

    int run(ProductServices.TestOptions wanted, ProductServices.OutputOptions output) throws Exception {
        return TestRun.run(wanted, terminal(), output);
    }

    Terminal terminal() {
        return captured.terminal(
                Map.of(), onTerminal, 120, Clock.fixed(Instant.parse("2026-02-03T04:05:06.789Z"), ZoneOffset.UTC));
    }

    String out() {
        return captured.out();
    }

    String err() {
        return captured.err();
    }

    String lastLine() {
        List<String> lines = out().lines().toList();
        return lines.get(lines.size() - 1);
    }
}
