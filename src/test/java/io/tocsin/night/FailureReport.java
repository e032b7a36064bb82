package io.tocsin.night;

import static org.junit.jupiter.api.Assertions.assertAll;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Shrinks a failing night, and writes it to {@code target/nights}: as data, as a transcript, and as a scenario with its rules. */
final class FailureReport {
    private static final Path FOLDER = Path.of("target", "nights");

    /** Shrinking takes a while, and further failures are likely to have the same cause. */
    private static final int MOST_REPORTED = 5;

    private FailureReport() {}

    /** Plays nights by their names, and goes on after the first failures, so that one long run shows several. */
    static void assertAllPass(Simulation simulation, Stream<Map.Entry<String, Night>> nights) {
        List<AssertionError> failures = nights.<AssertionError>mapMulti((night, failed) -> {
                    try {
                        assertPasses(simulation, night.getKey(), night.getValue());
                    } catch (AssertionError failure) {
                        failed.accept(failure);
                    }
                })
                .limit(MOST_REPORTED)
                .toList();
        assertAll(failures.stream().map(failure -> () -> {
            throw failure;
        }));
    }

    /** Fails for each violation that is not on the list of known faults. */
    static void assertPasses(Simulation simulation, String name, Night night) {
        List<Violation> found;
        try {
            found = simulation.violations(night).stream()
                    .filter(one -> !KeptNights.isKnown(night, one))
                    .toList();
        } catch (RuntimeException fault) {
            throw new AssertionError(
                    write(name + NightFile.SUFFIX, NightFile.text(night, name)) + " cannot be played", fault);
        }
        if (!found.isEmpty()) {
            throw new AssertionError(name + ": " + found + "\n"
                    + write(simulation, name, night, found.get(0).kind()));
        }
    }

    /** Returns what to tell the developer. */
    static String write(Simulation simulation, String name, Night night, String kind) {
        Night small = simulation.shrunk(night, kind);
        Transcript played = simulation.play(small);
        Violation violation = Invariant.violations(small, played).stream()
                .filter(one -> one.kind().equals(kind))
                .findFirst()
                .orElseThrow();
        String text = NightFile.text(small, violation.toString());
        Path file = write(name + NightFile.SUFFIX, text);
        write(name + ".txt", TranscriptText.withAlerts(played));
        write(name + ".scenario.yaml", ScenarioText.failing(small, played, violation));
        Stream.of(simulation.rules(small).texts(), SiteRules.exceptions(small))
                .forEach(texts -> texts.forEach((path, rule) -> write(name + "-rules/" + path, rule)));
        return "shrunk to " + file + "\n" + text;
    }

    private static Path write(String name, String text) {
        Path file = FOLDER.resolve(name);
        try {
            Files.createDirectories(file.getParent());
            return Files.writeString(file, text);
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }
}
