package io.tocsin.cli.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.cli.CliFixture;
import io.tocsin.cli.CliFixture.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatchdogCheckTest {
    @TempDir
    Path project;

    @Test
    void checkAdvisesNeedsDeliveryUntilItIsSetToEitherValue() throws IOException {
        assertThat(check("")).doesNotContain("needs_delivery");
        assertThat(check("watchdog: {url: 'https://h/ping'}"))
                .contains("tocsin.yaml:1:", "set watchdog.needs_delivery to true");
        assertThat(check("watchdog: {url: 'https://h/ping', needs_delivery: true}"))
                .doesNotContain("needs_delivery");
        assertThat(check("watchdog: {url: 'https://h/ping', needs_delivery: false}"))
                .doesNotContain("needs_delivery");
    }

    private String check(String config) throws IOException {
        Files.createDirectories(project.resolve("rules"));
        Files.writeString(Files.createDirectories(project.resolve("config")).resolve("tocsin.yaml"), config);
        Result result = new CliFixture().run("check", project.toString());
        assertThat(result.code()).as(result.out()).isZero();
        return result.out();
    }
}
