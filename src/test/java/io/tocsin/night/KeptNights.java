package io.tocsin.night;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The nights that are kept as files, and the list of those that may have a surplus message. */
final class KeptNights {
    static final Path FOLDER = Path.of("src/test/resources/nights");

    /** The violations that docs/known-faults.md describes. With none of them a page is lost or late, or an end is false. */
    private static final Set<String> SURPLUS = Set.of(
            "a call is not due",
            "a call is repeated",
            "a return repeats a step",
            "somebody off the route is informed",
            "somebody off the route is called",
            "an acknowledged alert escalates",
            "an alert escalates while its readings are normal",
            "a consequence is notified too early",
            "a server of an outage is notified by itself",
            "a silenced incident pages",
            "a warning reaches a method for critical alerts",
            "a warning comes in quiet hours");

    private KeptNights() {}

    static Night read(String name) {
        return NightFile.read(FOLDER.resolve(name + NightFile.SUFFIX));
    }

    /** The names in {@code surplus.txt}. */
    static List<String> withSurplus() {
        try (Stream<String> lines = Files.lines(FOLDER.resolve("surplus.txt"))) {
            return lines.filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .toList();
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    /** Whether a violation is a surplus message of a listed night. */
    static boolean isKnown(String name, Violation violation) {
        return SURPLUS.contains(violation.kind()) && withSurplus().contains(name);
    }

    /** The same for a generated night, from whose seed a listed one was shrunk. A night without a seed has 0. */
    static boolean isKnown(Night generated, Violation violation) {
        return generated.seed() != 0
                && SURPLUS.contains(violation.kind())
                && withSurplus().stream().anyMatch(name -> read(name).seed() == generated.seed());
    }
}
