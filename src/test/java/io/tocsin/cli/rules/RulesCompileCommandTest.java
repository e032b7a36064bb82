package io.tocsin.cli.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.cli.CliFixture;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code rules compile}. The drill of the package measures what it saves a start. */
@Slow
class RulesCompileCommandTest {
    @TempDir
    Path home;

    private CliFixture.Result compile(Path data) throws IOException {
        Path config = Files.writeString(home.resolve("empty.yaml"), "");
        return new CliFixture()
                .run("rules", "compile", "--config=" + config, "--rules=" + home.resolve("rules"), "--data=" + data);
    }

    @Test
    void brokenRuleIsNamedWithWhatAStartWouldDo(@TempDir Path unused) throws IOException {
        Path rules = EditedRules.only(home.resolve("rules"), "threshold/memory").folder();
        try (LocalAppliance tocsin = new LocalAppliance(home, rules).start()) {
            CliFixture.Result sound = compile(tocsin.data());
            assertThat(sound.code()).as(sound.err()).isZero();
            tocsin.stop();

            Files.writeString(rules.resolve("broken.drl"), "rule \"broken\" when NoSuchFact() then end\n");
            CliFixture.Result result = compile(tocsin.data());
            assertThat(result.code()).isEqualTo(1);
            assertThat(result.err()).contains("broken.drl:1", "a start takes the last active rules");
            assertThat(compile(unused).err()).contains("may not start");
        }
    }

    @Test
    void mistypedDataFolderIsNotCreated() throws IOException {
        CliFixture.Result result = compile(home.resolve("dta"));
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).contains("dta: no such data folder");
        assertThat(home.resolve("dta")).doesNotExist();
    }
}
