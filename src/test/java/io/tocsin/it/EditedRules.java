package io.tocsin.it;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A copy of the shipped rules, edited as text, as an operator does it. Each alert has its own message and incident, by which a
 * test tells it from others.
 */
public final class EditedRules {
    private final Path folder;

    private EditedRules(Path folder) {
        this.folder = folder;
    }

    /** Copies all rule and scenario files to a folder. */
    public static EditedRules shipped(Path to) {
        return copy(to, file -> true);
    }

    /** Copies only the named files, such as {@code threshold/memory}; fewer rules start faster. */
    public static EditedRules only(Path to, String... names) {
        return copy(to, file -> Stream.of(names).anyMatch(name -> file.startsWith(name + ".")));
    }

    private static EditedRules copy(Path to, java.util.function.Predicate<String> wanted) {
        Path shipped = PackagedJar.PROJECT.resolve("rules");
        try (Stream<Path> files = Files.walk(shipped)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = shipped.relativize(file).toString();
                if (wanted.test(name)) {
                    Files.createDirectories(to.resolve(name).getParent());
                    Files.copy(file, to.resolve(name));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        EditedRules rules = new EditedRules(to);
        rules.ungroup();
        return rules;
    }

    private void ungroup() {
        drl().forEach(file -> change(file, text -> text.replaceAll("\\.grouped\\(\"[^\"]+\"\\)", "")));
        for (String name : List.of("routing/slack.scenario.yaml", "routing/pagerduty.scenario.yaml")) {
            if (Files.exists(folder.resolve(name))) {
                change(folder.resolve(name), text -> text.replaceAll("(?s)- name: [^\n]*alerts of one type .*", ""));
            }
        }
    }

    /** Shortens holds and quiet times to a second and escalation levels to a few seconds. */
    public EditedRules withShortTimes() {
        drl().forEach(file -> change(
                file,
                text -> text.replace("minutes(5)", "seconds(2)")
                        .replace("minutes(10)", "seconds(2)")
                        .replace("minutes(15)", "seconds(3)")));
        return withTimes("1s", "1s");
    }

    /**
     * Leaves the escalation of critical alerts to those about memory, which is what a {@link io.tocsin.it.failover.MemoryLeakStory} needs; a test can
     * count the notifications of all others.
     */
    public EditedRules withOnlyMemoryEscalated() {
        return edit("escalation/ladder_critical.drl", "alertType != \"quorum_lost\"", "alertType == \"memory_usage\"");
    }

    /** Sets every hold and every quiet time. */
    public EditedRules withTimes(String hold, String quiet) {
        drl().forEach(file -> change(
                file,
                text -> text.replaceAll("holdFor\\((\"[^\"]+\"|\\w+\\(\\$\\w+\\))\\)", "holdFor(\"" + hold + "\")")
                        .replaceAll("quietFor\\(\"[^\"]+\"\\)", "quietFor(\"" + quiet + "\")")));
        return this;
    }

    /** Replaces a text; fails if the file does not contain it. */
    public EditedRules edit(String file, String from, String to) {
        change(folder.resolve(file), text -> {
            if (!text.contains(from)) {
                throw new AssertionError(file + " does not contain " + from);
            }
            return text.replace(from, to);
        });
        return this;
    }

    public Path folder() {
        return folder;
    }

    /** The number of the line that contains a text. */
    public int line(String file, String text) {
        try {
            List<String> lines = Files.readAllLines(folder.resolve(file));
            for (int i = 0; i < lines.size(); i++) {
                if (lines.get(i).contains(text)) {
                    return i + 1;
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        throw new AssertionError(file + " does not contain " + text);
    }

    private List<Path> drl() {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".drl")).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Puts the whole new file in the place of the old one, as an appliance may read it at any moment. */
    private static void change(Path file, UnaryOperator<String> edit) {
        try {
            Path next = file.resolveSibling("." + file.getFileName());
            Files.writeString(next, edit.apply(Files.readString(file)));
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
