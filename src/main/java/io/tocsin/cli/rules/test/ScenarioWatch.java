package io.tocsin.cli.rules.test;

import io.tocsin.cli.command.ProductServices;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Terminal;
import io.tocsin.collect.metrics.ExportersReader;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.model.Text;
import io.tocsin.scenario.ScenarioFile;
import io.tocsin.scenario.ScenarioRunner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs scenarios again when files change: a changed scenario file alone, after a changed rule all of them, as every case runs
 * under all rules. Ends with Ctrl-C.
 */
final class ScenarioWatch {
    private static final String HOME_AND_CLEAR = "\u001b[H\u001b[2J\u001b[3J";
    private static final long POLL_MS = 200;
    private static final int MAX_FILES_NAMED = 5;
    private static final long STOP_TIMEOUT_MS = 2_000;

    private final TestRun tests;
    private final ProductServices.TestOptions options;
    private final Terminal terminal;
    private final ChangedFiles files;
    private RuleSet rules;
    private ScenarioRunner runner;

    ScenarioWatch(TestRun tests, ProductServices.TestOptions options, Terminal terminal) {
        this.tests = tests;
        this.options = options;
        this.terminal = terminal;
        this.files = new ChangedFiles(
                options.paths(), tests.folder(), tests.config().resolveSibling(ExportersReader.SECTION));
    }

    int run() throws IOException {
        Thread watching = Thread.currentThread();
        CountDownLatch ended = new CountDownLatch(1);
        Thread stop = new Thread(() -> stop(watching, ended), "tocsin-stop");
        Runtime.getRuntime().addShutdownHook(stop);
        try {
            files.changed();
            runAll();
            while (true) {
                runAgain(awaitChanges());
            }
        } catch (InterruptedException interrupted) {
            terminal.err().println("stopped");
            return 0;
        } finally {
            close();
            ended.countDown();
            Exit.removeHook(stop);
        }
    }

    private static void stop(Thread watching, CountDownLatch ended) {
        watching.interrupt();
        try {
            ended.await(STOP_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        // without this the exit code would be 130, but Ctrl-C is the regular end
        Runtime.getRuntime().halt(0);
    }

    /** Waits for changed files until one poll finds no further change, as editors write in several steps. */
    private Set<Path> awaitChanges() throws IOException, InterruptedException {
        Set<Path> changed = new TreeSet<>();
        while (true) {
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
            Set<Path> now = files.changed();
            if (now.isEmpty() && !changed.isEmpty()) {
                return changed;
            }
            changed.addAll(now);
        }
    }

    private void runAgain(Set<Path> changed) throws IOException, InterruptedException {
        if (terminal.outIsTerminal()) {
            terminal.out().print(HOME_AND_CLEAR);
        }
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

    /** Finds changed, new and deleted rule and scenario files by polling, as not every file system sends events. */
    private static final class ChangedFiles {
        private static final int MAX_DEPTH = 16;

        private final List<Path> scenarios;
        private final Path rules;
        private final Path mappings;
        private Map<Path, Stamp> known = Map.of();

        private record Stamp(FileTime modified, long size) {}

        /** For scenario files among some paths and below them, and rule files and mappings below their folders. */
        ChangedFiles(List<Path> scenarios, Path rules, Path mappings) {
            this.mappings = mappings;
            this.scenarios = scenarios;
            this.rules = rules;
        }

        /** The files that changed since the last call. */
        Set<Path> changed() throws IOException {
            Map<Path, Stamp> now = new HashMap<>();
            for (Path path : scenarios) {
                scan(path, ScenarioFile.ENDING, now);
            }
            scan(rules, ".drl", now);
            scan(rules, ".csv", now);
            scan(mappings, ".yaml", now);
            Set<Path> changed = new TreeSet<>();
            now.forEach((path, stamp) -> {
                if (!stamp.equals(known.get(path))) {
                    changed.add(path);
                }
            });
            Set<Path> gone = new HashSet<>(known.keySet());
            gone.removeAll(now.keySet());
            changed.addAll(gone);
            known = now;
            return changed;
        }

        /** Those of some files that exist. */
        Set<Path> existing(Set<Path> some) {
            Set<Path> existing = new TreeSet<>(some);
            existing.retainAll(known.keySet());
            return existing;
        }

        int count() {
            return known.size();
        }

        private static void scan(Path path, String suffix, Map<Path, Stamp> into) throws IOException {
            if (!Files.isDirectory(path)) {
                stamp(path, into);
                return;
            }
            try (Stream<Path> walk = Files.walk(path, MAX_DEPTH, FileVisitOption.FOLLOW_LINKS)) {
                for (Path file :
                        walk.filter(one -> one.toString().endsWith(suffix)).toList()) {
                    stamp(file.normalize(), into);
                }
            } catch (UncheckedIOException | NoSuchFileException vanished) {
                // a folder was deleted meanwhile; the next poll finds the rest
                return;
            }
        }

        private static void stamp(Path file, Map<Path, Stamp> into) throws IOException {
            try {
                BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
                into.put(file, new Stamp(attributes.lastModifiedTime(), attributes.size()));
            } catch (NoSuchFileException gone) {
                return;
            }
        }
    }
}
