package io.tocsin.night;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plays every night that has failed once. Those in {@code known-faults.txt} must still fail as it says, and all others must pass. */
class KeptNightsTest {
    static final Path FOLDER = Path.of("src/test/resources/nights");
    private static final Simulation SIMULATION = new Simulation();

    @AfterAll
    static void close() {
        SIMULATION.close();
    }

    static List<String> names() throws IOException {
        return NightFile.below(FOLDER).stream().map(NightFile::name).toList();
    }

    /** By night, the kinds of its violations. */
    private static Map<String, List<String>> knownFaults() throws IOException {
        return Files.readAllLines(FOLDER.resolve("known-faults.txt")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.split(": ", 2))
                .collect(Collectors.toMap(parts -> parts[0], parts -> List.of(parts[1].split("; "))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("names")
    void nightFailsOnlyAsTheListSays(String name) throws IOException {
        List<Violation> found = SIMULATION.violations(NightFile.read(FOLDER.resolve(name + NightFile.SUFFIX)));

        assertThat(found.stream().map(Violation::kind))
                .as("%s has %s. Once it passes, take it out of known-faults.txt and docs/known-faults.md", name, found)
                .containsExactlyInAnyOrderElementsOf(knownFaults().getOrDefault(name, List.of()));
    }

    @Test
    void eachKnownFaultHasANightAndIsExplainedToUsers() throws IOException {
        String page = Files.readString(Path.of("docs/known-faults.md"));

        assertThat(names().stream().filter(name -> page.contains("`" + name + "`")))
                .containsExactlyInAnyOrderElementsOf(knownFaults().keySet());
    }

    @Test
    void nightIsReadAsItWasWritten(@TempDir Path folder) throws IOException {
        for (long seed = 0; seed < 60; seed++) {
            Night night = NightKind.MIXED.night(seed);
            Path file = Files.writeString(folder.resolve(seed + NightFile.SUFFIX), NightFile.text(night, "any"));

            assertThat(NightFile.read(file)).isEqualTo(night);
        }
    }
}
