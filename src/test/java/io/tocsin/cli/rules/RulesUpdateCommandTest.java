package io.tocsin.cli.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Releases;
import io.tocsin.Slow;
import io.tocsin.cli.CliFixture;
import io.tocsin.cli.CliFixture.Result;
import io.tocsin.cli.run.check.RuleCheck;
import io.tocsin.config.share.RuleTree;
import io.tocsin.platform.files.TemporaryFolders;
import io.tocsin.platform.settings.ShippedFiles;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code rules update} on the files of real releases. Most cases keep only a few rules, which compile quickly. */
@Slow
class RulesUpdateCommandTest {
    private final CliFixture cli = new CliFixture();

    @TempDir
    Path project;

    private Path rules;

    @BeforeEach
    void install() throws IOException {
        cli.rules = RuleCheck::check;
        rules = project.resolve("rules");
        Files.createDirectories(project.resolve("config/exporters"));
        Files.createDirectories(project.resolve("docs/runbooks"));
        Files.writeString(project.resolve("config/tocsin.yaml"), "");
        installNewFiles("docs/runbooks");
        installNewFiles("config/exporters");
    }

    private static Set<String> filesUpToVersion020() {
        return ShippedFiles.released().stream()
                .takeWhile(line -> !line.startsWith("3c06af78 "))
                .map(line -> line.split(" ", 3)[2])
                .collect(Collectors.toSet());
    }

    /** An update adds a runbook or mapping that came after 0.2.0, which would count among the files of each case. */
    private void installNewFiles(String folder) throws IOException {
        Set<String> released = filesUpToVersion020();
        try (Stream<Path> files = Files.walk(Path.of(folder))) {
            for (Path file : files.filter(one -> Files.isRegularFile(one) && !released.contains(one.toString()))
                    .toList()) {
                Files.createDirectories(project.resolve(file).getParent());
                Files.copy(file, project.resolve(file));
            }
        }
    }

    private void copy(Path from, String... stems) throws IOException {
        for (String stem : stems) {
            Files.createDirectories(rules.resolve(stem).getParent());
            Files.copy(from.resolve(stem + ".drl"), rules.resolve(stem + ".drl"));
            Files.copy(from.resolve(stem + ".scenario.yaml"), rules.resolve(stem + ".scenario.yaml"));
        }
    }

    /** The present files prove at least 0.2.0, so that all that is missing of that release counts as deleted. */
    private void installOldCpuRule() throws IOException {
        copy(Path.of("rules"), "trend/disk_full", "routing/log");
        copy(Releases.rules("a869089e"), "threshold/cpu");
        recordNewRulesAsDeleted();
    }

    /** An update would otherwise add the rule files that came after 0.2.0, which would count among the files of each case. */
    private void recordNewRulesAsDeleted() throws IOException {
        Set<String> released = filesUpToVersion020();
        try (Stream<Path> files = Files.walk(Path.of("rules"))) {
            String anyHash = "1".repeat(16) + " ";
            Files.write(
                    rules.resolve(".bases"),
                    files.filter(one -> Files.isRegularFile(one) && !released.contains(one.toString()))
                            .map(one -> anyHash + anyHash + Path.of("rules").relativize(one))
                            .toList());
        }
    }

    @Test
    void filesThatWereSplitOffADeletedOneAreNotAdded() throws Exception {
        RuleTree.read(Releases.rules("0.2.0")).writeTo(rules);
        Files.delete(rules.resolve("cause/likely.drl"));
        Files.delete(rules.resolve("cause/likely.scenario.yaml"));

        Result result = run("rules", "update");

        assertThat(result.code()).as(result.err()).isZero();
        assertThat(rules.resolve("linux/links.drl")).hasSameTextualContentAs(Path.of("rules/linux/links.drl"));
        assertThat(RuleTree.read(rules).texts().keySet()).noneMatch(file -> file.contains("likely"));
    }

    private Result run(String... words) {
        Stream<String> site = Stream.of("--rules", rules.toString(), "--config", project + "/config/tocsin.yaml");
        return cli.run(Stream.concat(Stream.of(words), site).toArray(String[]::new));
    }

    private Result refused(int code, String... words) throws Exception {
        RuleTree before = RuleTree.read(rules);
        Result result = run(words);
        assertThat(result.code()).as(result.err()).isEqualTo(code);
        assertThat(RuleTree.read(rules)).isEqualTo(before);
        assertThat(project.resolve("before-update")).doesNotExist();
        return result;
    }

    @Test
    void folderOfTheFirstReleaseBecomesThePresentOneAndItsFilesAreKept() throws Exception {
        RuleTree former = RuleTree.read(Releases.rules("0.1.0"));
        former.writeTo(rules);

        Result result = run("rules", "update", "-o", "json");

        assertThat(result.code()).as(result.err()).isZero();
        assertThat(RuleTree.read(rules).differences(RuleTree.read(Path.of("rules"))))
                .isEmpty();
        Path copies = Path.of(new JsonObject(result.out()).getString("copies"));
        assertThat(copies).hasParent(project.resolve("before-update"));
        assertThat(RuleTree.read(copies.resolve("rules"))).isEqualTo(former);
        assertThat(run("rules", "update").out()).contains("up to date");
    }

    @Test
    void everyRuleFileOfAReleaseIsKnownAsUnedited() throws Exception {
        List<String> known = ShippedFiles.released().stream()
                .map(line -> line.split(" ", 2)[1])
                .toList();
        for (String release : Releases.ALL) {
            Path folder = Releases.folder(release);
            try (Stream<Path> files = Files.walk(folder.resolve("rules"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
                    assertThat(known)
                            .as("run upgrade/hashes.sh for %s", release)
                            .contains(HexFormat.of().formatHex(hash, 0, 8) + " " + folder.relativize(file));
                }
            }
        }
    }

    @Test
    void checkPointsToTheDryRunWhichLeavesTheNewRulesForAReplay() throws Exception {
        installOldCpuRule();
        assertThat(run("check").err()).containsOnlyOnce("newer defaults are available for 2 files");

        String out = refused(0, "rules", "update", "--dry-run").out();

        assertThat(out).contains("replace    " + rules.resolve("threshold/cpu.drl"), "--against " + rules);
        Path updated = Path.of(out.replaceFirst("(?s).*replay --rules (\\S+).*", "$1"));
        assertThat(updated.resolve("threshold/cpu.drl")).hasSameTextualContentAs(Path.of("rules/threshold/cpu.drl"));
        TemporaryFolders.delete(updated.getParent());
    }

    @Test
    void conflictingRuleIsListedLastWithItsDifferencesUntilTheDefaultIsTaken() throws Exception {
        installOldCpuRule();
        Path cpu = rules.resolve("threshold/cpu.drl");
        Files.writeString(cpu, Files.readString(cpu).replace("2m", "10m"));
        String out = refused(0, "rules", "update").out();
        assertThat(out)
                .contains("1 file stays without our changes", cpu + ", as ", "together with it: ", "cpu.scenario.yaml")
                .endsWith("./tocsin rules update --take " + cpu + "\n");
        Path ownEdit = Path.of(out.replaceFirst("(?s).*Your edit: +(\\S+).*", "$1"));
        assertThat(ownEdit).content().containsPattern("\\+ [^\n]*10m");
        assertThat(ownEdit.resolveSibling("cpu.drl.ours.diff")).content().contains("limit(");
        TemporaryFolders.delete(ownEdit.getParent().getParent().getParent());
        assertThat(refused(2, "rules", "update", "--take", "cpu").err()).contains("is not a default file");

        assertThat(run("rules", "update", "--take", cpu.toString()).out())
                .contains("updated 2 files")
                .as("the cases that expect the deleted rule on silent nodes")
                .contains("These cases fail", "cpu.scenario.yaml:");
        assertThat(cpu).hasSameTextualContentAs(Path.of("rules/threshold/cpu.drl"));
        assertThat(run("check").err()).doesNotContain("newer defaults");
    }

    @Test
    void editIsMergedAndNamed() throws Exception {
        installOldCpuRule();
        Path cpu = rules.resolve("threshold/cpu.drl");
        Files.writeString(cpu, "// reviewed\n" + Files.readString(cpu));
        copy(Path.of("rules"), "routing/slack", "absence/node_silent");

        assertThat(run("rules", "update").out()).contains("merge      " + cpu, "updated 2 files");
        assertThat(cpu).hasContent("// reviewed\n" + Files.readString(Path.of("rules/threshold/cpu.drl")));
        assertThat(run("rules", "update").out()).contains("up to date");
    }

    @Test
    void rowInDoubtIsNamedWithTheCommandThatSettlesIt() throws Exception {
        copy(Path.of("rules"), "trend/disk_full", "routing/log");
        recordNewRulesAsDeleted();
        Path nginx = Files.createDirectories(rules.resolve("nginx")).resolve("nginx.csv");
        String withoutRow = Files.readString(Releases.rules("bcbc7798").resolve("nginx/nginx.csv"));
        Files.writeString(nginx, withoutRow);
        Files.copy(Path.of("rules/nginx/nginx.scenario.yaml"), nginx.resolveSibling("nginx.scenario.yaml"));

        assertThat(refused(0, "rules", "update").out())
                .contains("In doubt:\n    the row nginx_down (critical)\n    the row nginx_restarting (warning)\n")
                .contains("--base " + nginx + "=9ca00f9b", "--base " + nginx + "=bcbc7798");
        assertThat(refused(2, "rules", "update", "--base", nginx + "=2a1ed35").err())
                .contains("expected one of", "9ca00f9b");
        assertThat(refused(2, "rules", "update", "--base", "9ca00f9b").err()).contains("expected FILE=RELEASE");

        assertThat(run("rules", "update", "--base", nginx + "=9ca00f9").code()).isZero();
        assertThat(run("rules", "update").out()).contains("up to date").doesNotContain("In doubt");
        assertThat(nginx).content().doesNotContain("nginx_restarting");
    }

    @Test
    void afterInitADeletedRowIsNeverInDoubt() throws Exception {
        cli.run("init", project.toString());
        Path nginx = rules.resolve("nginx/nginx.csv");
        Files.writeString(nginx, Files.readString(nginx).replaceFirst("\n#.*\nnginx_restarting,.*\n", ""));
        assertThat(refused(0, "rules", "update").out()).contains(nginx + ", which has your edit and all our changes");
    }

    @Test
    void manyFailingCasesAreCounted() throws Exception {
        installOldCpuRule();
        StringBuilder cases = new StringBuilder("cases:\n");
        for (int number = 1; number <= 20; number++) {
            cases.append("- {name: case " + number + ", timeline: [{at: 1s, expect: {alerts: [{node: n1}]}}]}\n");
        }
        Files.writeString(rules.resolve("own.scenario.yaml"), cases);
        assertThat(run("rules", "update").out())
                .containsPattern("your files:\\R(  .*: case \\d\\R){5}  and \\d\\d more\\R");
    }

    @Test
    void guardThatExpectsTheFormerPageStopsTheUpdate() throws Exception {
        installOldCpuRule();
        Files.writeString(rules.resolve("busy.scenario.yaml"), """
                guard: true
                cases:
                - name: a busy CPU pages
                  timeline:
                  - at: 0s
                    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 99, ttl: 2h}
                  - at: 1h
                    expect: {fires: [{alert_type: cpu_usage, severity: critical}]}
                """);
        assertThat(refused(1, "rules", "update").err()).contains("busy.scenario.yaml:3", "would lose a real page");
    }

    @Test
    void resultThatFailsTheCheckIsNotWritten() throws Exception {
        installOldCpuRule();
        Files.copy(Path.of("rules/threshold/cpu.drl"), rules.resolve("own.drl"));
        assertThat(refused(1, "rules", "update").err()).contains("would fail \"tocsin check\"", "own.drl");
    }

    @Test
    void copiesCannotGoIntoTheRulesFolder() throws Exception {
        installOldCpuRule();
        assertThat(refused(2, "rules", "update", "--copies", rules + "/old").err())
                .contains("is in the rules folder");
    }
}
