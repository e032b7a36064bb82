package io.tocsin.cli.rules.test;

import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Terminal;
import io.tocsin.config.reload.FileWatcher;
import io.tocsin.scenario.ScenarioFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Repeats a command whenever a rule or scenario file is saved, added or deleted. Polls, as not every file system sends events. */
public final class WatchLoop {
    private static final String HOME_AND_CLEAR = "\u001b[H\u001b[2J\u001b[3J";
    private static final long POLL_MS = 200;
    private static final long STOP_TIMEOUT_MS = 2_000;
    private static final int MAX_DEPTH = 16;

    private final List<Path> scenarios;
    private final Path rules;
    private final Path mappings;
    private SortedMap<String, Path> known = new TreeMap<>();

    /** For some files or the scenarios below them, and for rule files and mappings below their folders. */
    public WatchLoop(List<Path> scenarios, Path rules, Path mappings) {
        this.mappings = mappings;
        this.scenarios = scenarios;
        this.rules = rules;
    }

    /** What a command does at first and after each change. */
    public interface Action {
        /** @param changed empty the first time */
        void run(Set<Path> changed) throws IOException, InterruptedException;
    }

    /** Runs an action now and after each change, until Ctrl-C. Returns the exit code. */
    public int run(Terminal terminal, Action action) throws IOException {
        Thread watching = Thread.currentThread();
        CountDownLatch ended = new CountDownLatch(1);
        Thread stop = new Thread(() -> stop(watching, ended), "tocsin-stop");
        Runtime.getRuntime().addShutdownHook(stop);
        try {
            FileWatcher watcher = FileWatcher.ofSaves(this::list, terminal.clock()::instant);
            action.run(Set.of());
            while (true) {
                Set<Path> changed = awaitChanges(watcher);
                if (terminal.outIsTerminal()) {
                    terminal.out().print(HOME_AND_CLEAR);
                }
                action.run(changed);
            }
        } catch (InterruptedException interrupted) {
            terminal.err().println("stopped");
            return 0;
        } finally {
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
    private static Set<Path> awaitChanges(FileWatcher watcher) throws InterruptedException {
        Set<Path> changed = new TreeSet<>();
        while (true) {
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
            if (watcher.hasChanged()) {
                watcher.changedFiles().forEach(name -> changed.add(Path.of(name)));
            } else if (!changed.isEmpty()) {
                return changed;
            }
        }
    }

    private FileWatcher.Listing list() {
        known = new TreeMap<>();
        scenarios.forEach(path -> add(path, ScenarioFile.ENDING));
        add(rules, ".drl");
        add(rules, ".csv");
        if (mappings != null) {
            add(mappings, ".yaml");
        }
        return new FileWatcher.Listing(known, List.of());
    }

    /** Adds a file whatever its name, or the files with an ending below a folder. */
    private void add(Path path, String ending) {
        try (Stream<Path> walk = Files.walk(path, MAX_DEPTH, FileVisitOption.FOLLOW_LINKS)) {
            walk.filter(file -> file.equals(path)
                            ? !Files.isDirectory(file)
                            : file.toString().endsWith(ending))
                    .filter(Files::exists)
                    .map(Path::normalize)
                    .forEach(file -> known.put(file.toString(), file));
        } catch (IOException | UncheckedIOException vanished) {
            // it is missing, or a folder was deleted meanwhile; the next poll finds the rest
            return;
        }
    }

    /** Those of some files that exist. */
    public Set<Path> existing(Set<Path> some) {
        Set<Path> existing = new TreeSet<>(some);
        existing.retainAll(known.values());
        return existing;
    }

    /** How many files it watches. */
    public int count() {
        return known.size();
    }
}
