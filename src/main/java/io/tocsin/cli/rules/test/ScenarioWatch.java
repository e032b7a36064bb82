package io.tocsin.cli.rules.test;

import io.tocsin.cli.command.ProductServices;
import io.tocsin.cli.output.Terminal;
import io.tocsin.collect.metrics.ExportersReader;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.model.Text;
import io.tocsin.scenario.ScenarioFile;
import io.tocsin.scenario.ScenarioRunner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;

/**
 * Runs scenarios again when files change: a changed scenario file alone, after a changed rule all of them, as every case runs
 * under all rules. Ends with Ctrl-C.
 */
final class ScenarioWatch {
    private static final int MAX_FILES_NAMED = 5;

    private final TestRun tests;
    private final ProductServices.TestOptions options;
    private final Terminal terminal;
    private final WatchLoop files;
    private RuleSet rules;
    private ScenarioRunner runner;

    ScenarioWatch(TestRun tests, ProductServices.TestOptions options, Terminal terminal) {
        this.tests = tests;
        this.options = options;
        this.terminal = terminal;
        this.files =
                new WatchLoop(options.paths(), tests.folder(), tests.config().resolveSibling(ExportersReader.SECTION));
    }

    int run() throws IOException {
        try {
            return files.run(terminal, changed -> {
                if (changed.isEmpty()) {
                    runAll();
                } else {
                    runAgain(changed);
                }
            });
        } finally {
            close();
        }
    }

    private void runAgain(Set<Path> changed) throws IOException, InterruptedException {
        terminal.out()
                .println("changed: "
                        + Text.clean(changed.stream()
                                .limit(MAX_FILES_NAMED)
                                .map(Path::toString)
                                .collect(Collectors.joining(", ")))
                        + (changed.size() > MAX_FILES_NAMED
                                ? " and " + (changed.size() - MAX_FILES_NAMED) + " more"
                                : ""));
        boolean ruleChanged = changed.stream().anyMatch(path -> !path.toString().endsWith(ScenarioFile.ENDING));
        if (ruleChanged || runner == null) {
            runAll();
        } else {
            run(List.copyOf(files.existing(changed)), false);
        }
    }

    /** Compiles the rules and runs everything; prints the problems of invalid rules instead. */
    private void runAll() throws IOException, InterruptedException {
        close();
        try {
            rules = compiled();
            runner = tests.runner(rules);
            run(options.paths(), true);
        } catch (RuleProblems problems) {
            tests.invalid(problems);
            printWaiting();
        }
    }

    /** On a thread of its own: the interruption that ends the watch would appear as errors of the rules. */
    private RuleSet compiled() throws RuleProblems, InterruptedException {
        FutureTask<RuleSet> compiling = new FutureTask<>(() -> RuleSet.load(tests.folder()));
        Thread thread = new Thread(compiling, "tocsin-compile");
        thread.setDaemon(true);
        thread.start();
        try {
            return compiling.get();
        } catch (ExecutionException fault) {
            if (fault.getCause() instanceof RuleProblems problems) {
                throw problems;
            }
            throw new IllegalStateException(fault.getCause());
        }
    }

    private void run(List<Path> paths, boolean all) throws IOException, InterruptedException {
        if (!paths.isEmpty()) {
            tests.run(rules, runner, ScenarioSelection.read(paths, options.cases()), all);
        }
        printWaiting();
    }

    private void printWaiting() {
        terminal.err().println("watching " + Text.counted(files.count(), "file") + ", press Ctrl-C to stop");
    }

    private void close() {
        if (rules != null) {
            rules.close();
        }
        rules = null;
        runner = null;
    }
}
