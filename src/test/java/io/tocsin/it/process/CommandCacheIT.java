package io.tocsin.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Release;
import io.tocsin.it.EditedRules;
import io.tocsin.it.PackagedJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands keep compiled rules in the cache of their user, and work without one. */
@Release
class CommandCacheIT {
    @TempDir
    Path home;

    @BeforeEach
    void writeRules() throws IOException {
        EditedRules.only(home.resolve("rules"), "threshold/memory");
        Files.writeString(home.resolve("rules/threshold/memory.scenario.yaml"), """
                cases:
                - name: high memory fires
                  timeline:
                  - at: 0s
                    send: {type: resource_usage, node: n1, resource_type: memory, usage_percent: 90}
                  - at: 31s
                    expect: {alerts: [{alert_type: memory_usage, state: firing}]}
                """);
    }

    @Test
    void commandWorksWithoutACacheAndFillsOneIfItCan() throws IOException {
        Path notAFolder = Files.writeString(home.resolve("file"), "");

        runScenarios(notAFolder.toString());
        assertThat(home.resolve(".cache")).doesNotExist();

        runScenarios("");
        assertThat(home.resolve(".cache/tocsin")).isDirectoryContaining("glob:**.kjar");
    }

    /** The second process takes the rules about memory from a module that also has a rule on the former fact. */
    @Test
    void cachedRulesLoadAfterADeclarationHasChanged() throws IOException {

        for (String field : List.of("node", "host")) {
            Files.writeString(home.resolve("rules/hot.drl"), """
       declare Hot %1$s : String end
       declare Warm node : String end
       rule "warm" when Hot($n : %1$s) then insertLogical(new Warm($n)); end
       """.formatted(field));
            runScenarios("");
        }
    }

    private void runScenarios(String cacheHome) {
        List<String> flags = new ArrayList<>(PackagedJar.QUICK);
        flags.add("-Dtocsin.compiled=");
        PackagedJar.Result result = PackagedJar.finish(
                home,
                Map.of("HOME", home.toString(), "XDG_CACHE_HOME", cacheHome),
                PackagedJar.command(flags, List.of("test", "--rules", "rules")));
        assertThat(result.code()).as(result.all()).isZero();
    }
}
