package io.tocsin.night;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The nights that are kept as files, and the list of those that still fail. */
final class KeptNights {
    static final Path FOLDER = Path.of("src/test/resources/nights");

    private KeptNights() {}

    static Night read(String name) {
        return NightFile.read(FOLDER.resolve(name + NightFile.SUFFIX));
    }

    /** By night, the kinds of its violations. */
    static Map<String, List<String>> knownFaults() {
        try (Stream<String> lines = Files.lines(FOLDER.resolve("known-faults.txt"))) {
            return lines.filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.split(": ", 2))
                    .collect(Collectors.toMap(parts -> parts[0], parts -> List.of(parts[1].split("; "))));
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    /** Whether a listed night has the seed of a generated one, and the same kind of violation. A night without a seed has 0. */
    static boolean isKnown(Night generated, Violation violation) {
        return generated.seed() != 0
                && knownFaults().entrySet().stream()
                        .anyMatch(fault -> fault.getValue().contains(violation.kind())
                                && read(fault.getKey()).seed() == generated.seed());
    }
}
