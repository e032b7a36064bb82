package io.tocsin.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.DebianPackage;
import io.tocsin.Slow;
import io.tocsin.cli.CliFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imported tables lead labels to the receivers that the real amtool names. */
@Slow
class ImportWithAmtoolIT {
    private final CliFixture cli = new CliFixture();

    @TempDir
    Path folder;

    @BeforeEach
    void putAmtoolIntoThePath() {
        Path amtool = DebianPackage.program("/usr/bin/amtool", "prometheus-alertmanager");
        cli.env.put("PATH", amtool.getParent().toString());
    }

    private String imported(Path file, int labelSets) {
        var result = cli.run("import", file.toString(), folder.resolve("new").toString(), "--amtool-sets=" + labelSets);
        assertThat(result.out()).contains("same receivers as amtool for " + labelSets + " label sets");
        assertThat(result.code()).isZero();
        return result.out();
    }

    @Test
    void treeOfThreeHundredRoutes() throws IOException {
        Path file = Files.writeString(folder.resolve("alertmanager.yml"), GeneratedRoutes.of(300, 1));
        assertThat(imported(file, 40)).contains("300 routes").doesNotContain("a copy");
    }

    @Test
    void fileWithAliasesAndMergedMatchers() {
        assertThat(imported(ImportCommandTest.SHOP, 40)).doesNotContain("a copy");
    }

    @Test
    void routesOfAFileThatAmtoolRefuses() throws IOException {
        Path file = Files.writeString(
                folder.resolve("alertmanager.yml"),
                GeneratedRoutes.of(10, 2).replace("https://hooks.example/1'", "hush-placeholder'"));
        assertThat(imported(file, 10)).contains("a copy with only the routes").doesNotContain("hush");
    }
}
