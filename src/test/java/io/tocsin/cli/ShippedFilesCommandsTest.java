package io.tocsin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code init} and {@code rules diff}. */
class ShippedFilesCommandsTest {
    private final CliFixture cli = new CliFixture();

    @TempDir
    Path folder;

    @Test
    void configPrintsTheShippedReferenceAndSchema() throws Exception {
        assertThat(cli.run("config", "reference").out()).contains("\nhttp:\n  host: 127.0.0.1 ", "TOCSIN__HTTP__PORT");
        assertThat(cli.run("config", "reference", "--markdown").out())
                .isEqualTo(Files.readString(Path.of("docs/reference/configuration.md")));
        assertThat(cli.run("config", "schema").out()).isEqualTo(Files.readString(Path.of("config/tocsin.schema.json")));
        assertThat(cli.run("config", "schema", "--scenarios").out())
                .isEqualTo(Files.readString(Path.of("config/scenario.schema.json")));
    }

    @Test
    void initWritesFilesOnceAndDiffShowsWhatWasEdited() throws Exception {
        Path target = folder.resolve("site");
        var written = cli.run("init", target.toString());
        assertThat(written.code()).isZero();
        assertThat(written.out())
                .contains("config/tocsin.yaml", "rules/threshold/memory.drl", "docs/runbooks/memory.md");
        assertThat(written.err()).contains("NEXT STEPS", "tocsin run");
        Path rules = target.resolve("rules");
        assertThat(cli.run("rules", "diff", "--rules", rules.toString()).out())
                .isEqualTo("no difference from the shipped rules\n");

        Path memory = rules.resolve("threshold/memory.drl");
        String shipped = Files.readString(memory);
        Files.writeString(memory, shipped.replace("usagePercent > limit(85))", "usagePercent > limit(70))"));
        Files.delete(rules.resolve("threshold/cpu.drl"));
        Files.writeString(rules.resolve("threshold/own.csv"), "metric,node\n");
        var diff = cli.run("rules", "diff", "--rules", rules.toString());
        assertThat(diff.code()).isEqualTo(1);
        assertThat(diff.out())
                .contains("threshold/memory.drl  differs", "usagePercent > limit(70))")
                .containsPattern("(?m)^-.*usagePercent > limit\\(85\\)")
                .containsPattern("(?m)^\\+.*usagePercent > limit\\(70\\)")
                .contains("threshold/cpu.drl  shipped, not in this folder", "threshold/own.csv  in this folder only")
                .doesNotContain("network.drl");

        var again = cli.run("init", target.toString());
        assertThat(again.out()).contains("threshold/cpu.drl").doesNotContain("memory.drl");
        assertThat(again.err()).contains("kept 1 file that differs from the shipped one: rules/threshold/memory.drl");
        assertThat(Files.readString(memory)).contains("usagePercent > limit(70))");
    }

    @Test
    void diffIgnoresHowAnEditorSavesText() throws Exception {
        cli.run("init", folder.toString());
        Path memory = folder.resolve("rules/threshold/memory.drl");
        Files.writeString(memory, "\ufeff" + Files.readString(memory).replace("\n", "\r\n"));
        assertThat(cli.run("rules", "diff", "--rules", folder.resolve("rules").toString())
                        .out())
                .isEqualTo("no difference from the shipped rules\n");
    }

    @Test
    void unwritableFolderIsNamed() throws Exception {
        Path file = Files.createFile(folder.resolve("file"));
        var refused = cli.run("init", file.toString());
        assertThat(refused.code()).isEqualTo(2);
        assertThat(refused.err())
                .startsWith("tocsin: " + file + "/config/")
                .endsWith(".yaml cannot be written: Not a directory\n");
    }
}
