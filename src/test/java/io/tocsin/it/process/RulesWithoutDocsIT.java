package io.tocsin.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.it.EditedRules;
import io.tocsin.it.PackagedJar;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup leaves out the default runbooks. This needs a process of its own, as the working folder of the tests has them. */
@Slow
class RulesWithoutDocsIT {
    @Test
    void checkMissesNoRunbookThatTheJarHas(@TempDir Path home) throws IOException {
        EditedRules.shipped(home.resolve("rules"));

        PackagedJar.Result checked = PackagedJar.finish(home, Map.of(), PackagedJar.command("check"));

        assertThat(checked.code()).as(checked.all()).isZero();
        assertThat(checked.all()).doesNotContain("runbook");
    }
}
