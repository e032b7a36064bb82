package io.tocsin.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.FreePorts;
import io.tocsin.Slow;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code ./tocsin}, from any folder and through a symbolic link. */
@DisabledOnOs(OS.WINDOWS)
@Slow
class LauncherIT {
    @TempDir
    Path folder;

    @Test
    void helpListsEveryCommand() {
        PackagedJar.Result help = tocsin("--help");
        assertThat(help.code()).isZero();
        assertThat(help.err()).isEmpty();
        assertThat(help.out())
                .contains("run", "check", "test", "alerts", "why", "ack", "resolve", "status", "bench")
                .contains("Usage");
        assertThat(LocalAppliance.command(Map.of(), "run", "--help").out())
                .contains("--data", "--rules", "--set", "--config");
    }

    @Test
    void mistypedCommandIsCorrected() {
        PackagedJar.Result result = tocsin("chekc");
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).contains("chekc", "did you mean", "check");
    }

    @Test
    void brokenCopyFailsItsCheckWithFileAndLine() {
        EditedRules editedRules = EditedRules.only(
                        folder.resolve("rules"), "threshold/memory", "threshold/cpu", "routing/log")
                .edit("threshold/cpu.drl", "ResourceType.CPU", "ResourceType.CPUU")
                .edit("threshold/memory.drl", ".holdFor(", ".heldFor(");
        PackagedJar.Result result = LocalAppliance.command(Map.of(), "check", editedRules.folder() + "/");
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.out())
                .contains("threshold/cpu.drl:" + editedRules.line("threshold/cpu.drl", "CPUU"))
                .contains("threshold/memory.drl:" + editedRules.line("threshold/memory.drl", "heldFor"));
    }

    @Test
    void shippedScenarioPassesUnlessItExpectsTheWrongThing() throws IOException {
        String scenario = "rules/threshold/memory.scenario.yaml";
        PackagedJar.Result result = tocsin("test", scenario);
        assertThat(result.code()).as(result.all()).isZero();
        assertThat(result.out()).contains("0 failed");

        String text = Files.readString(PackagedJar.PROJECT.resolve(scenario));
        Path wrong = Files.writeString(
                folder.resolve("memory.scenario.yaml"), text.replace("usage_percent: 89.5", "usage_percent: 79.5"));
        PackagedJar.Result failed = LocalAppliance.command(Map.of(), "test", "--rules", "rules", wrong.toString());
        assertThat(failed.code()).as(failed.all()).isEqualTo(1);
        assertThat(failed.out()).contains("memory.scenario.yaml", "1 failed");
    }

    @Test
    void worksFromAnotherFolderThroughALinkToALink() throws IOException {
        Files.createSymbolicLink(folder.resolve("bell"), PackagedJar.PROJECT.resolve("tocsin"));
        Path further = Files.createSymbolicLink(folder.resolve("ring"), Path.of("bell"));
        PackagedJar.Result result = PackagedJar.finish(folder, Map.of(), List.of(further.toString(), "--version"));
        assertThat(result.code()).as(result.all()).isZero();
        assertThat(result.out()).startsWith("tocsin ");
    }

    @Test
    void unreachableApplianceIsReported() {
        PackagedJar.Result result =
                LocalAppliance.command(Map.of(), "status", "--url", "http://127.0.0.1:" + FreePorts.free());
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).contains("127.0.0.1").doesNotContain("Exception");
    }

    private static PackagedJar.Result tocsin(String... words) {
        List<String> command = new java.util.ArrayList<>(
                List.of(PackagedJar.PROJECT.resolve("tocsin").toString()));
        command.addAll(List.of(words));
        return PackagedJar.finish(PackagedJar.PROJECT, Map.of(), command);
    }
}
