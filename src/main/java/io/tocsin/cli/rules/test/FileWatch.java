package io.tocsin.cli.rules.test;

import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Terminal;
import io.tocsin.scenario.ScenarioFile;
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
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Finds changed, new and deleted rule and scenario files by polling, as not every file system sends events. */
public final class FileWatch {
    private static final String HOME_AND_CLEAR = "\u001b[H\u001b[2J\u001b[3J";
    private static final long POLL_MS = 200;
    private static final long STOP_TIMEOUT_MS = 2_000;
    private static final int MAX_DEPTH = 16;

    private final List<Path> scenarios;
    private final Path rules;
    private final Path mappings;
    private Map<Path, Stamp> known = Map.of();

    private record Stamp(FileTime modified, long size) {}

    /** For some files or the scenarios below them, and for rule files and mappings below their folders. */
    public FileWatch(List<Path> scenarios, Path rules, Path mappings) {
        this.mappings = mappings;
        this.scenarios = scenarios;
        this.rules = rules;
    }

    /** For some files, and the rule files below a folder. */
    public FileWatch(List<Path> files, Path rules) {
        this(files, rules, null);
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
            changed();
            action.run(Set.of());
            while (true) {
                Set<Path> changed = awaitChanges();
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
    private Set<Path> awaitChanges() throws IOException, InterruptedException {
        Set<Path> changed = new TreeSet<>();
        while (true) {
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
            Set<Path> now = changed();
            if (now.isEmpty() && !changed.isEmpty()) {
                return changed;
            }
            changed.addAll(now);
        }
    }

    /** The files that changed since the last call. */
    private Set<Path> changed() throws IOException {
        Map<Path, Stamp> now = new HashMap<>();
        for (Path path : scenarios) {
            scan(path, ScenarioFile.ENDING, now);
        }
        scan(rules, ".drl", now);
        scan(rules, ".csv", now);
        if (mappings != null) {
            scan(mappings, ".yaml", now);
        }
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
    public Set<Path> existing(Set<Path> some) {
        Set<Path> existing = new TreeSet<>(some);
        existing.retainAll(known.keySet());
        return existing;
    }

    /** How many files it watches. */
    public int count() {
        return known.size();
    }

    private static void scan(Path path, String suffix, Map<Path, Stamp> into) throws IOException {
        if (!Files.isDirectory(path)) {
            stamp(path, into);
            return;
        }
        try (Stream<Path> walk = Files.walk(path, MAX_DEPTH, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : walk.filter(one -> one.toString().endsWith(suffix)).toList()) {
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
