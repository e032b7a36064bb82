package io.tocsin.cli.rules.test;

import io.tocsin.cli.command.ProductServices;
import io.tocsin.cli.output.Terminal;
import io.tocsin.config.SiteConversion;
import io.tocsin.config.SiteRoutes;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.model.Text;
import io.tocsin.platform.files.FileErrors;
import io.tocsin.scenario.CaseResult;
import io.tocsin.scenario.ExpectationMismatch;
import io.tocsin.scenario.Scenario;
import io.tocsin.scenario.ScenarioRunner;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The command {@code test}: compiles the rules once, runs the selected scenarios and prints the results. */
public final class TestRun {
    private static final int PASSED = 0;
    private static final int FAILED = 1;
    private static final int UNREADABLE = 2;
    private static final int MAX_THREADS = 8;

    private final ProductServices.TestOptions options;
    private final Path folder;
    private final Terminal terminal;
    private final ProductServices.OutputOptions output;

    TestRun(ProductServices.TestOptions options, Terminal terminal, ProductServices.OutputOptions output) {
        this.options = options;
        this.folder = options.rules() != null ? options.rules() : ScenarioSelection.rulesFolder(options.paths());
        this.terminal = terminal;
        this.output = output;
    }

    /**
     * Runs the scenarios, once or until Ctrl-C.
     *
     * @return the exit code: 1 if a case failed, a file is invalid or nothing was selected
     */
    public static int run(ProductServices.TestOptions options, Terminal terminal, ProductServices.OutputOptions output)
            throws Exception {
        TestRun tests = new TestRun(options, terminal, output);
        return options.watch() ? new ScenarioWatch(tests, options, terminal).run() : tests.once();
    }

    private int once() throws IOException, InterruptedException {
        CompletableFuture<ScenarioSelection> reading = CompletableFuture.supplyAsync(this::selection);
        try (RuleSet rules = RuleSet.load(folder)) {
            ScenarioRunner runner = runner(rules);
            return run(rules, runner, reading.get(), true);
        } catch (RuleProblems problems) {
            return invalid(problems);
        } catch (ExecutionException fault) {
            terminal.err().println("tocsin: " + Text.clean(fault.getCause().getMessage()));
            return UNREADABLE;
        }
    }

    private ScenarioSelection selection() {
        try {
            return ScenarioSelection.read(options.paths(), options.cases());
        } catch (IOException fault) {
            throw new UncheckedIOException("scenarios cannot be read: " + FileErrors.text(fault), fault);
        }
    }

    /** A runner that is warmed up, with the mappings of the site. */
    ScenarioRunner runner(RuleSet rules) {
        ScenarioRunner runner = new ScenarioRunner(
                rules, SiteConversion.of(config(), terminal.env()), () -> SiteRoutes.missing(config(), terminal.env()));
        runner.warmUp();
        return runner;
    }

    /** The configuration file, which may be missing: the given one, else that beside the rules, else that of the working directory. */
    Path config() {
        if (options.config() != null) {
            return options.config();
        }
        Path beside = folder.resolve("../config").normalize();
        return (Files.isDirectory(beside) ? beside : Path.of("config")).resolve("tocsin.yaml");
    }

    /** The folder of the rules. */
    Path folder() {
        return folder;
    }

    /** Prints the problems of the rules; no scenario runs. */
    int invalid(RuleProblems problems) {
        if (output.json()) {
            JsonArray json = new JsonArray();
            for (RuleProblem problem : problems.problems()) {
                json.addAll(ResultJson.problems(List.of(problem)));
                json.getJsonObject(json.size() - 1)
                        .put("file", folder.resolve(problem.file()).toString());
            }
            terminal.out()
                    .println(new JsonObject()
                            .put("passed", 0)
                            .put("failed", 0)
                            .put("cases", new JsonArray())
                            .put("problems", json)
                            .encodePrettily());
        } else {
            problems.problems().forEach(problem -> terminal.out().println(Text.clean(folder + "/" + problem)));
        }
        terminal.err().println("tocsin: the rules do not compile; no scenario was run");
        return FAILED;
    }

    /**
     * Runs a selection and prints the results.
     *
     * @param all whether it is everything that the command selects
     * @return the exit code
     */
    int run(RuleSet rules, ScenarioRunner runner, ScenarioSelection selection, boolean all)
            throws IOException, InterruptedException {
        ResultText text = new ResultText(terminal, output, selection.files() == 1, options.verbose());
        Set<String> knownToFail = selection.scenarios().stream()
                .filter(Scenario::knownFailure)
                .map(Scenario::file)
                .collect(Collectors.toSet());
        long began = System.nanoTime();
        List<CaseResult> cases = runParallel(runner, selection.scenarios(), result -> {
            if (!output.json()) {
                text.print(result, knownToFail.contains(result.file()));
            }
        });
        Duration took = Duration.ofNanos(System.nanoTime() - began);
        RuleCoverage coverage = RuleCoverage.of(rules, selection, all && coversFolder(), cases);
        ScenarioResults results =
                new ScenarioResults(cases, selection.problems(), selection.files(), coverage, took, knownToFail);
        if (output.json()) {
            terminal.out().println(ResultJson.of(results).encodePrettily());
        } else {
            text.problems(results.problems());
            text.summary(results);
        }
        if (options.junit() != null && !junit(results)) {
            return UNREADABLE;
        }
        if (selection.nothing() != null) {
            terminal.err().println("tocsin: " + selection.nothing());
            return FAILED;
        }
        return results.failed() == 0 ? PASSED : FAILED;
    }

    /** Runs cases on all processors and reports the results in the order of the cases. */
    private static List<CaseResult> runParallel(
            ScenarioRunner runner, List<Scenario> scenarios, Consumer<CaseResult> report) throws InterruptedException {
        int threads = Math.min(MAX_THREADS, Runtime.getRuntime().availableProcessors());
        ExecutorService pool = Executors.newFixedThreadPool(threads, task -> {
            Thread thread = new Thread(task, "tocsin-scenario");
            thread.setDaemon(true);
            return thread;
        });
        try {
            List<Future<CaseResult>> running = new ArrayList<>();
            for (Scenario scenario : scenarios) {
                scenario.cases().forEach(one -> running.add(pool.submit(() -> runner.run(scenario.file(), one))));
            }
            List<CaseResult> results = new ArrayList<>();
            for (Future<CaseResult> one : running) {
                results.add(one.get());
                report.accept(results.get(results.size() - 1));
            }
            return results;
        } catch (ExecutionException fault) {
            throw new IllegalStateException(fault.getCause());
        } finally {
            pool.shutdownNow();
        }
    }

    /** Whether the command selects every scenario of the rules. */
    private boolean coversFolder() throws IOException {
        Set<Path> selected = absolute(ScenarioSelection.files(options.paths()));
        return Files.isDirectory(folder) && selected.containsAll(absolute(ScenarioSelection.files(List.of(folder))));
    }

    private static Set<Path> absolute(Set<Path> paths) {
        return paths.stream().map(path -> path.toAbsolutePath().normalize()).collect(Collectors.toSet());
    }

    private boolean junit(ScenarioResults results) {
        try {
            new JunitXml(terminal.clock().instant()).write(options.junit(), results);
            return true;
        } catch (IOException fault) {
            terminal.err()
                    .println("tocsin: --junit " + Text.clean(options.junit().toString()) + ": cannot be written: "
                            + Text.clean(FileErrors.reason(fault)));
            return false;
        }
    }

    /** The results as JSON. */
    private static final class ResultJson {
        private ResultJson() {}

        static JsonObject of(ScenarioResults results) {
            JsonArray cases = new JsonArray();
            results.cases()
                    .forEach(result -> cases.add(oneCase(result).put("known_failure", results.isKnownFailure(result))));
            JsonObject json = new JsonObject()
                    .put("passed", results.passed())
                    .put("failed", results.failed())
                    .put("known_failures", results.knownFailures())
                    .put("files", results.files())
                    .put("simulated_hours", rounded(results.simulatedHours()))
                    .put("seconds", results.seconds())
                    .put("hours_per_second", Math.round(results.simulatedHoursPerSecond()))
                    .put("cases", cases)
                    .put("problems", problems(results.problems()));
            RuleCoverage coverage = results.coverage();
            if (coverage != null) {
                JsonArray silent = new JsonArray();
                coverage.silent()
                        .forEach(rule -> silent.add(new JsonObject()
                                .put("name", rule.ref().name())
                                .put("file", rule.ref().file())
                                .put("line", rule.ref().line())));
                json.put(
                        "coverage",
                        new JsonObject()
                                .put("rules", coverage.rules())
                                .put("fired", coverage.fired())
                                .put("silent", silent));
            }
            return json;
        }

        static JsonArray problems(List<RuleProblem> problems) {
            JsonArray json = new JsonArray();
            problems.forEach(problem -> json.add(new JsonObject()
                    .put("file", problem.file())
                    .put("line", problem.line())
                    .put("column", problem.column())
                    .put("what", problem.what())
                    .put("hint", problem.hint())));
            return json;
        }

        private static JsonObject oneCase(CaseResult result) {
            JsonArray failures = new JsonArray();
            result.mismatches().forEach(mismatch -> failures.add(failure(mismatch)));
            JsonArray timeline = new JsonArray();
            result.events()
                    .forEach(one -> timeline.add(new JsonObject()
                            .put("at_seconds", one.at().toMillis() / 1000.0)
                            .put("what", one.what())
                            .put("text", one.text())));
            return new JsonObject()
                    .put("file", result.file())
                    .put("line", result.line())
                    .put("name", result.name())
                    .put("passed", result.passed())
                    .put("simulated_seconds", result.simulated().toMillis() / 1000.0)
                    .put("took_ms", result.took().toNanos() / 1000 / 1000.0)
                    .put("failures", failures)
                    .put("timeline", timeline);
        }

        private static JsonObject failure(ExpectationMismatch mismatch) {
            JsonObject got = null;
            if (mismatch.got() != null) {
                got = new JsonObject();
                for (ExpectationMismatch.Row row : mismatch.rows()) {
                    got.put(row.field(), mismatch.got().getValue(row.field()));
                }
            }
            return new JsonObject()
                    .put("text", mismatch.toString())
                    .put("line", mismatch.line())
                    .put("at_seconds", mismatch.at().toMillis() / 1000.0)
                    .put("list", mismatch.list())
                    .put("expected", mismatch.expected() == null ? null : new JsonObject(mismatch.expected()))
                    .put("got", got)
                    .put("why", new JsonArray(List.copyOf(mismatch.why())));
        }

        private static double rounded(double hours) {
            return Math.round(hours * 100) / 100.0;
        }
    }
}
