package io.tocsin.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the log says after a start. */
class StartLogTest {
    @TempDir
    Path home;

    private String startWith(String config, String row) throws IOException {
        Path rules = EditedRules.only(home.resolve("rules"), "routing/slack", "routing/pagerduty")
                .folder();
        if (!row.isEmpty()) {
            Files.writeString(rules.resolve("routing/teams.csv"), "labels,receivers,escalate\n" + row + "\n");
        }
        try (LocalAppliance tocsin =
                new LocalAppliance(home, rules).config(config).start()) {
            return tocsin.output();
        }
    }

    @Test
    void plainInstallationGetsAHintAndNoWarningAboutSlackOrPagerDuty() throws IOException {
        assertThat(startWith("{}", "")).contains("./tocsin add ntfy URL").doesNotContain("there is no receiver");
    }

    @Test
    void serverOnEveryAddressIsShownByItsLink() throws IOException {
        Path tokens = Files.writeString(home.resolve("tokens"), "ann admin sha256:" + "0".repeat(64) + "\n");
        Files.setPosixFilePermissions(tokens, PosixFilePermissions.fromString("rw-------"));
        String config = """
                http: {host: 0.0.0.0, link: "https://tocsin.example.org"}
                accounts: {tokens_file: "%s"}
                """.formatted(tokens);

        assertThat(startWith(config, ""))
                .containsPattern("API\\W+https://tocsin.example.org \\(http on port \\d+ of every address");
    }

    @Test
    void receiverThatNoDefaultRuleReachesIsStillWarnedOf() throws IOException {
        assertThat(startWith("receivers: {chat: {type: log}}", "")).contains("there is no receiver pagerduty or slack");
    }

    @Test
    void defaultNameThatARowHasIsStillMissed() throws IOException {
        assertThat(startWith("receivers: {slack: {type: log}}", "team=db,pagerduty,never"))
                .contains("there is no receiver pagerduty:");
    }
}
