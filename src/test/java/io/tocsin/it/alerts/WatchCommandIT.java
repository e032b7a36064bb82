package io.tocsin.it.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tocsin.Slow;
import io.tocsin.it.ChildProcess;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.SampleMessages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ./tocsin watch} on a running appliance. */
@Slow
class WatchCommandIT {

    @TempDir
    Path folder;

    private LocalAppliance tocsin;
    private ChildProcess watch;

    @BeforeEach
    void start() {
        EditedRules editedRules = EditedRules.only(folder.resolve("rules"), "threshold/component", "routing/log")
                .withTimes("1s", "0s");
        tocsin = new LocalAppliance(folder, editedRules.folder()).start();
    }

    @AfterEach
    void stop() {
        if (watch != null) {
            watch.close();
        }
        tocsin.close();
    }

    @Test
    void everyChangeIsALineAlsoAfterARestart() {
        watch = new ChildProcess(folder.resolve("watch.log"), PackagedJar.command("watch", "--url", tocsin.url()));
        health("n1", "unhealthy");
        await().untilAsserted(() ->
                assertThat(lines("n1")).anyMatch(line -> line.contains("🚨 critical") && line.contains("firing")));
        health("n1", "healthy");
        await().untilAsserted(() -> assertThat(lines("n1")).last().asString().contains("resolved"));

        tocsin.stop();
        await().untilAsserted(() -> assertThat(watch.output()).contains("tocsin: "));
        tocsin.start();
        await().untilAsserted(() -> assertThat(watch.output()).contains("tocsin: reconnected"));
        health("n2", "unhealthy");
        await().untilAsserted(() -> assertThat(lines("n2"))
                .anyMatch(line -> line.contains("component_unhealthy") && line.contains("firing")));
        assertThat(watch.output()).as("no screen where there is no terminal").doesNotContain("\u001b");
        assertThat(lines("n1")).doesNotHaveDuplicates();
    }

    @Test
    void terminalShowsAScreenAndQRestoresTheTerminal() {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/script")), "script makes a terminal");
        String command = "stty rows 20 cols 90; stty -g; "
                + PackagedJar.PROJECT.resolve("tocsin") + " watch --url " + tocsin.url()
                + "; echo; echo code $?; stty -g";
        watch = new ChildProcess(
                folder.resolve("watch.log"),
                List.of("script", "-qec", command, folder.resolve("typescript").toString()));
        await().untilAsserted(() -> assertThat(watch.output()).contains("\u001b[?1049h", "● live", "no open alerts"));
        health("n1", "unhealthy");
        await().untilAsserted(() -> assertThat(watch.output()).contains("1 🚨 critical", "store is unhealthy"));
        watch.type("q");
        watch.awaitExit();
        assertThat(watch.output()).contains("code 0");
        String after = watch.output().substring(watch.output().lastIndexOf("\u001b[?1049l"));
        List<String> words = after.lines().filter(line -> line.contains(":")).toList();
        assertThat(watch.output().lines().toList().get(0).strip())
                .as("the terminal as before")
                .isEqualTo(words.get(words.size() - 1).strip());
    }

    private void health(String node, String status) {
        tocsin.http().telemetry(SampleMessages.component(node, "store", status));
    }

    private List<String> lines(String node) {
        return watch.output()
                .lines()
                .filter(line -> line.contains(node + "/store"))
                .toList();
    }
}
