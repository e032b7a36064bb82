package io.tocsin.cli.rules.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.tocsin.Releases;
import io.tocsin.Slow;
import io.tocsin.cli.rules.update.UpdatePlan.Outcome;
import io.tocsin.evaluate.parse.RuleFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plans and writes updates of a small product with two releases before the present one. */
@Slow
class UpdatePlanTest {
    private static final String CPU = "rules/cpu.drl";
    private static final String CPU_CASES = "rules/cpu.scenario.yaml";
    private static final String DISK = "rules/disk.drl";
    private static final String RETIRED = "rules/retired.drl";
    private static final String RAID = "rules/linux/raid.drl";
    private static final String RUNBOOK = "docs/runbooks/cpu.md";
    private static final Map<String, String> FIRST = Map.of(CPU, "1\n", CPU_CASES, "1", RETIRED, "1", RUNBOOK, "1");
    private static final Map<String, String> SECOND = Map.of(CPU, "2", CPU_CASES, "1", DISK, "2", RUNBOOK, "1");
    private static final Map<String, String> PRESENT =
            Map.of(CPU, "3", CPU_CASES, "3", DISK, "2", RAID, "3", RUNBOOK, "3");
    private static final DefaultFiles DEFAULTS = BasesTest.product(List.of(FIRST, SECOND), PRESENT);

    private static final BaseRecord NO_RECORD = new BaseRecord(Map.of(), List.of());

    @TempDir
    Path folder;

    private static Map<String, Outcome> outcomes(Map<String, String> files) {
        Map<String, Outcome> outcomes = new TreeMap<>();
        new UpdatePlanner(DEFAULTS, files, new Bases(DEFAULTS, NO_RECORD, files, Map.of(), false), Set.of())
                .plan(DEFAULTS.names(), NO_RECORD)
                .entries()
                .forEach(one -> outcomes.put(one.name(), one.outcome()));
        return outcomes;
    }

    /** With another text for one file; null deletes it. */
    private static Map<String, String> with(Map<String, String> files, String name, String text) {
        Map<String, String> changed = new TreeMap<>(files);
        changed.compute(name, (same, former) -> text);
        return changed;
    }

    private Installation install(String name, Map<String, String> files) throws IOException {
        Path home = folder.resolve(name);
        Files.createDirectories(home.resolve("config/exporters"));
        for (String file : files.keySet()) {
            Files.createDirectories(home.resolve(file).getParent());
            Files.writeString(home.resolve(file), files.get(file));
        }
        return new Installation(home.resolve("rules"), home.resolve("config/tocsin.yaml"));
    }

    private static UpdateWriter writer(Installation site, String copies) throws IOException {
        return new UpdateWriter(site, UpdatePlan.of(site, DEFAULTS), site.besideRules(copies));
    }

    @Test
    void missingFileIsAddedOnlyIfItIsLaterThanTheProvenRelease() {
        assertThat(outcomes(FIRST)).containsEntry(DISK, Outcome.ADDED);
        assertThat(outcomes(with(SECOND, DISK, null)))
                .containsEntry(DISK, Outcome.DELETED)
                .containsEntry(RAID, Outcome.ADDED);
        assertThat(outcomes(with(PRESENT, RAID, null))).isEqualTo(Map.of(RAID, Outcome.DELETED));
    }

    @Test
    void neitherNewRunbooksNorAnOwnFileWithANewNameProveARelease() {
        assertThat(outcomes(with(FIRST, RUNBOOK, "3"))).containsEntry(RAID, Outcome.ADDED);
        assertThat(outcomes(with(FIRST, RAID, "own")))
                .containsEntry(RAID, Outcome.EDITED)
                .containsEntry(DISK, Outcome.ADDED);
    }

    @Test
    void rulesThatProveNoReleaseGoByTheOtherFolders() {
        assertThat(outcomes(Map.of(CPU, "own", RUNBOOK, "1"))).containsEntry(RAID, Outcome.ADDED);
        assertThat(outcomes(Map.of(CPU, "own", RUNBOOK, "3"))).containsEntry(RAID, Outcome.DELETED);
    }

    @Test
    void mappingsThatProveNoReleaseGoByTheRulesEvenBesideNewRunbooks() throws IOException {
        DefaultFiles shipped = DefaultFiles.shipped();
        String rule = "rules/threshold/cpu.drl";
        String runbook = "docs/runbooks/exesdb.md";
        Installation site = install(
                "site",
                Map.of(
                        rule,
                        Files.readString(Releases.folder("a869089e").resolve(rule)),
                        runbook,
                        shipped.text(runbook),
                        "config/exporters/node.yaml",
                        "own"));
        assertThat(UpdatePlan.of(site, shipped).with(Outcome.ADDED))
                .extracting(UpdatePlan.Entry::name)
                .contains("config/exporters/redis.yaml")
                .doesNotContain("config/exporters/node.yaml");
    }

    @Test
    void installationWithoutAnyDefaultGetsNone() {
        assertThat(outcomes(Map.of(CPU, "own")).values()).noneMatch(Outcome::changes);
    }

    @Test
    void ruleAndScenarioStayIfEitherWasEditedOrDeleted() {
        assertThat(outcomes(with(FIRST, CPU, "own")))
                .containsEntry(CPU, Outcome.EDITED)
                .containsEntry(CPU_CASES, Outcome.PAIRED);
        assertThat(outcomes(with(FIRST, CPU_CASES, "own"))).containsEntry(CPU, Outcome.PAIRED);
        assertThat(outcomes(with(FIRST, CPU_CASES, null))).containsEntry(CPU, Outcome.PAIRED);
        assertThat(outcomes(with(FIRST, RETIRED, "own"))).containsEntry(RETIRED, Outcome.EDITED);
    }

    @Test
    void windowsLineEndsAreNoEditAndALinkStaysALink() throws IOException {
        Installation site = install("site", with(FIRST, CPU, "\ufeff1\r\n"));
        Files.createSymbolicLink(site.path(CPU), Files.move(site.path(CPU), folder.resolve("linked.drl")));
        writer(site, "copies").write();
        assertThat(site.path(CPU)).isSymbolicLink().hasContent("3");
        assertThat(Files.readString(site.besideRules("copies/" + CPU))).isEqualTo("\ufeff1\r\n");
    }

    @Test
    void fileThatCannotBeWrittenLeavesAllAsTheyWere() throws IOException {
        Installation site = install("site", FIRST);
        UpdateWriter writer = writer(site, "copies");
        Files.writeString(site.path("rules/linux"), "a file in the place of a folder");
        assertThatIOException().isThrownBy(writer::write);
        assertThat(site.read(FIRST.keySet())).isEqualTo(FIRST);
        assertThat(site.rules().toFile().list()).noneMatch(name -> name.startsWith("."));
    }

    @Test
    void updateThatIsKilledAfterAnyStepPutsNoMixInForceAndIsFinishedByTheNext() throws IOException {
        int steps = writer(install("counted", FIRST), "copies").steps().size();
        for (int done = 1; done < steps; done++) {
            Installation site = install("killed" + done, FIRST);
            for (UpdateWriter.Step step : writer(site, "copies").steps().subList(0, done)) {
                step.run();
            }
            if (!site.read(DEFAULTS.names()).equals(FIRST)) {
                assertThat(RuleFolder.read(site.rules(), false).problems())
                        .singleElement()
                        .asString()
                        .contains("has not finished");
                assertThat(UpdateWriter.interrupted(site)).contains(site.besideRules("copies"));
            }

            writer(site, "later").write();

            assertThat(site.read(DEFAULTS.names()))
                    .as("killed after step " + done)
                    .isEqualTo(PRESENT);
            assertThat(site.rules().toFile().list((any, name) -> name.startsWith(".")))
                    .containsExactly(".bases");
            FIRST.forEach((name, text) ->
                    assertThat(site.besideRules("copies/" + name)).hasContent(text));
        }
    }

    @Test
    void fileThatIsEditedAfterTheKillStays() throws IOException {
        Installation site = install("site", FIRST);
        for (UpdateWriter.Step step : writer(site, "copies").steps()) {
            if (UpdateWriter.interrupted(site).isEmpty()) {
                step.run();
            }
        }
        Files.writeString(site.path(CPU), "own");
        writer(site, "later").write();
        assertThat(site.read(DEFAULTS.names())).isEqualTo(with(with(PRESENT, CPU, "own"), CPU_CASES, "1"));
    }

    @Test
    void rulesOfEveryReleaseCountAsUneditedAndGetAllNewDefaults() throws IOException {
        DefaultFiles shipped = DefaultFiles.shipped();
        assertThat(Releases.ALL)
                .allSatisfy(release -> assertThat(
                                UpdatePlan.of(new Installation(Releases.rules(release), null), shipped)
                                        .entries())
                        .as("run hashes.sh for " + release)
                        .filteredOn(one -> !one.outcome().changes())
                        .extracting(UpdatePlan.Entry::name)
                        .isSubsetOf("rules/README.md"));
    }
}
