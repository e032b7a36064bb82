package io.tocsin.cli.rules.test;

import io.tocsin.cli.command.ProductServices;
import io.tocsin.cli.output.AnsiStyle;
import io.tocsin.cli.output.Terminal;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.model.Text;
import io.tocsin.scenario.CaseResult;
import java.util.List;
import java.util.Locale;

/** Prints results: a line for each file, the timeline of failed cases, and a summary. */
final class ResultText {
    /** With fewer simulated hours, a rate would mostly measure the start of the first case. */
    private static final double MIN_HOURS_FOR_RATE = 10;

    private final Terminal terminal;
    private final AnsiStyle style;
    private final boolean quiet;
    private final boolean everyCase;
    private final boolean verbose;
    private String file;
    private int passed;

    /**
     * A printer for one run.
     *
     * @param everyCase whether each passed case has its own line
     * @param verbose whether passed cases have their timeline too
     */
    ResultText(Terminal terminal, ProductServices.OutputOptions output, boolean everyCase, boolean verbose) {
        this.terminal = terminal;
        this.style = new AnsiStyle(output.colour());
        this.quiet = output.quiet();
        this.everyCase = everyCase || verbose;
        this.verbose = verbose;
    }

    /** @param knownToFail whether its file says {@code known_failure: true} */
    void print(CaseResult result, boolean knownToFail) {
        if (!result.file().equals(file)) {
            endOfFile();
            file = result.file();
        }
        if (knownToFail) {
            marked(result);
            return;
        }
        if (!result.passed()) {
            line(style.red("✗ ") + result.file() + ":" + result.line() + "  " + style.bold(result.name()));
            timeline(result);
            return;
        }
        passed++;
        if (everyCase && !quiet) {
            line(style.green("✓ ") + style.faint(result.file() + ":" + result.line()) + "  " + result.name());
            if (verbose) {
                timeline(result);
            }
        }
    }

    private void marked(CaseResult result) {
        String title = result.file() + ":" + result.line() + "  " + result.name();
        if (result.passed()) {
            line(style.green("✓ ") + title);
            line(
                    style.amber(
                            "  this rule guard passes now; delete its line known_failure, so that test fails if it breaks again"));
        } else {
            line(style.amber("known failure ") + title);
        }
        if (verbose) {
            timeline(result);
        }
    }

    private void timeline(CaseResult result) {
        new CaseText(style, terminal.width()).lines(result).forEach(this::line);
        line("");
    }

    private void endOfFile() {
        if (file != null && passed > 0 && !everyCase && !quiet) {
            line(style.green("✓ ") + file + style.faint("  " + Text.counted(passed, "case")));
        }
        file = null;
        passed = 0;
    }

    /** Prints the problems of invalid files. */
    void problems(List<RuleProblem> problems) {
        endOfFile();
        for (RuleProblem problem : problems) {
            line(style.red("✗ ") + problem.file() + ":" + problem.line() + ":" + problem.column() + ": "
                    + style.red(problem.what() + (problem.hint().isEmpty() ? "" : "; " + problem.hint())));
        }
    }

    void summary(ScenarioResults results) {
        endOfFile();
        RuleCoverage coverage = results.coverage();
        if (coverage != null && !coverage.silent().isEmpty()) {
            line(style.amber("rules that no scenario fired:"));
            coverage.silent()
                    .forEach(rule -> line("  " + style.faint(rule.ref().place()) + "  "
                            + rule.ref().name()));
        }
        String counts = results.passed() + " passed, " + results.failed() + " failed"
                + (results.knownFailures() == 0 ? "" : ", " + Text.counted(results.knownFailures(), "known failure"));
        String details = String.format(
                Locale.ROOT,
                " (%d %s%s, %.1f simulated hours in %.2f s%s)",
                results.files(),
                results.files() == 1 ? "file" : "files",
                coverage == null ? "" : ", " + coverage.fired() + " of " + coverage.rules() + " rules fired",
                results.simulatedHours(),
                results.seconds(),
                results.simulatedHours() < MIN_HOURS_FOR_RATE
                        ? ""
                        : String.format(Locale.ROOT, ", %.0f hours a second", results.simulatedHoursPerSecond()));
        line((results.failed() == 0 ? style.green(counts) : style.red(counts)) + details);
    }

    private void line(String text) {
        terminal.out().println(text);
    }
}
