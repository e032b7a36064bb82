package io.tocsin.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Release;
import io.tocsin.Releases;
import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Upgraders keep their rules folder: that of each release loads, and its scenarios fail only where the upgrade steps say so. */
class ReleasedRulesTest {
    private static final List<String> OLDER = Releases.olderSince("0.1.0");

    /** The oldest release from which the manual has upgrade steps. */
    private static final String OLDEST_WITH_STEPS = "0.2.0";

    /** The cases that expect a flapping critical alert not to escalate. */
    private static final List<String> FLAPPING = Stream.of(
                    "an hour of 40 s down and 40 s up is notified four times, and once when it is stable",
                    "a longer outage while flapping is notified",
                    "an acknowledgement covers the flapping, but not an outage after 7 normal minutes")
            .map(name -> "routing/flap_detection.scenario.yaml: " + name)
            .toList();

    /** By release, the file and name of each case whose result was corrected on purpose. */
    private static final Map<String, List<String>> CORRECTED = Map.of(
            "9947d939",
            List.of(
                    "cause/node_failure.scenario.yaml: alerts that are still open when the node is up again are notified then",
                    FLAPPING.get(0),
                    FLAPPING.get(1)),
            "ccae0988",
            FLAPPING,
            "a869089e",
            FLAPPING,
            "bcbc7798",
            FLAPPING,
            "0.2.0",
            List.of(
                    "cause/likely.scenario.yaml: Redis, the proxy and the site are one page, and what outlasts the repair is another",
                    "cause/likely.scenario.yaml: a disk that was critical already is announced again when work fails"));

    @Test
    @Slow
    void scenariosOfThePreviousReleaseFailOnlyWhereAResultWasCorrected() throws Exception {
        scenariosFailOnlyWhereAResultWasCorrected(Releases.PREVIOUS);
    }

    @ParameterizedTest
    @FieldSource("OLDER")
    @Release
    void scenariosFailOnlyWhereAResultWasCorrected(String release) throws Exception {
        Path folder = Releases.rules(release);
        List<String> failed = new ArrayList<>();
        try (RuleSet rules = RuleSet.load(folder);
                Stream<Path> walk = Files.walk(folder)) {
            List<Path> files = walk.filter(path -> path.toString().endsWith(".scenario.yaml"))
                    .toList();
            assertThat(files).isNotEmpty();
            for (Path file : files) {
                new ScenarioRunner(rules)
                        .run(ScenarioReader.read(file)).stream()
                                .filter(result -> !result.passed())
                                .forEach(result -> failed.add(folder.relativize(file) + ": " + result.name()));
            }
        }
        assertThat(failed).containsExactlyInAnyOrderElementsOf(CORRECTED.getOrDefault(release, List.of()));
        if (Releases.ALL.indexOf(release) >= Releases.ALL.indexOf(OLDEST_WITH_STEPS)) {
            String steps = Files.readString(Path.of("docs/operations/upgrade-steps.md"))
                    .replaceAll("\\s+", " ");
            assertThat(failed).allSatisfy(one -> assertThat(steps).contains(one.split(": ", 2)));
        }
    }

    @Test
    void scenariosAboutPeoplePassAsTheyDid() throws Exception {
        Path release = Releases.folder("a869089e");
        try (RuleSet rules = RuleSet.load(release.resolve("rules"))) {
            assertThat(new ScenarioRunner(rules).run(ScenarioReader.read(release.resolve("people.scenario.yaml"))))
                    .hasSize(3)
                    .allSatisfy(result ->
                            assertThat(result.failures()).as(result.name()).isEmpty());
        }
    }
}
