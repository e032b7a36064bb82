package io.tocsin.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.ProcessAppliance;
import io.tocsin.it.SampleMessages;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Start and end of a process. A failed start prints one clear error, exits with 2 and leaves nothing behind. */
@Slow
class StartIT {
    @TempDir
    Path folder;

    private EditedRules editedRules;
    private ProcessAppliance tocsin;

    @BeforeEach
    void prepare() {
        editedRules = EditedRules.only(folder.resolve("rules"), "threshold/memory", "routing/log");
        tocsin = new ProcessAppliance(folder, editedRules.folder());
    }

    @AfterEach
    void stop() {
        tocsin.close();
    }

    @Test
    void logsItsAddressStopsInTimeAndKeepsItsData() throws IOException {
        editedRules.withShortTimes();
        Path compiled = tocsin.data().resolve("compiled");
        tocsin.clustered()
                .config("clusters: {main: {nodes: [n1, n2, n3]}}")
                .flag("-Dtocsin.compiled=")
                .start();
        Awaitility.await()
                .untilAsserted(() -> assertThat(tocsin.output())
                        .contains(
                                "TOCSIN IS UP",
                                tocsin.url(),
                                "4 rules",
                                "main (3 nodes, quorum 2)",
                                tocsin.data().resolve("tocsin.db").toString(),
                                "127.0.0.1:" + tocsin.busPort()));
        assertThat(tocsin.output()).doesNotContain("WARN", "Exception", "\u001b[");
        tocsin.http().telemetry(SampleMessages.memory("n1", 97));
        String id = tocsin.http().alerts("").get(0).getString("id");
        assertNoSecondOneStarts();

        // a process that exceeds its time to stop ends with 1
        assertThat(tocsin.terminate()).isZero();
        assertThat(tocsin.output()).contains("stopping", "stopped").doesNotContain("Exception");

        Path damaged = onlyFile(compiled);
        byte[] whole = Files.readAllBytes(damaged);
        Files.write(damaged, Arrays.copyOf(whole, whole.length / 2));
        Path leftover = Files.createDirectory(tocsin.data().resolve("rehearsal-4711"));
        Files.writeString(leftover.resolve("tocsin.db"), "of a warm-up");
        Path foreign = Files.createDirectory(tocsin.data().resolve("rehearsal-notes"));
        tocsin.set("rehearse=true").start();
        assertThat(onlyFile(compiled)).isEqualTo(damaged).hasSize(whole.length);
        tocsin.http().telemetry(SampleMessages.memory("n1", 97));
        Awaitility.await()
                .untilAsserted(() ->
                        assertThat(tocsin.http().alert(id).getString("state")).isEqualTo("firing"));

        // what an earlier release left when it was killed during its warm-up
        Awaitility.await().untilAsserted(() -> assertThat(leftover).doesNotExist());
        assertThat(foreign).exists();
        editedRules.edit("routing/log.drl", "package ", "// edited\npackage ");
        assertThat(tocsin.http().post("/-/reload?force=true", new JsonObject()).status())
                .isEqualTo(200);
        try (Stream<Path> files = Files.list(compiled)) {
            assertThat(files).hasSize(2);
        }
    }

    private void assertNoSecondOneStarts() {
        assertStartFails(
                new LocalAppliance(folder, editedRules.folder()),
                tocsin.data().toString(),
                "is in use by process " + tocsin.pid(),
                "--data");
        // a member that does not respond for seconds counts as away, and the second one would start
        Awaitility.await().untilAsserted(() -> {
            try (var second = new LocalAppliance(folder.resolve("second"), editedRules.folder())) {
                assertStartFails(
                        second.clustered().set("hazelcast.members=127.0.0.1:" + tocsin.busPort()),
                        "store.url: 127.0.0.1:" + tocsin.busPort() + " is in the cluster tocsin",
                        "postgresql://");
            }
        });
        assertThat(tocsin.ready()).isTrue();
    }

    private static Path onlyFile(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            List<Path> all = files.toList();
            assertThat(all).hasSize(1);
            return all.get(0);
        }
    }

    @Test
    void programAloneHasTheShippedRulesAndWritesToTheDataFolder() throws IOException {
        try (var alone = new ProcessAppliance(folder.resolve("alone"), Path.of("rules"))
                .config(Files.readString(PackagedJar.PROJECT.resolve("config/tocsin.yaml")))
                .flag("-XX:+BytecodeVerificationRemote")
                .start()) {
            assertThat(alone.data().resolve("tocsin.db")).exists();
            Awaitility.await()
                    .untilAsserted(() -> assertThat(alone.output())
                            .contains(
                                    "from this version; \"tocsin init\" writes them as files to edit",
                                    alone.data().resolve("tocsin.db").toString()));
            assertThat(alone.http().get("/api/v1/rules").json().encode()).contains("component is unhealthy");
            assertThat(alone.http().post("/-/reload", new JsonObject()).status())
                    .isEqualTo(200);
        }
    }

    @Test
    void aSignalDuringTheStartEndsItWithoutAnError() {
        tocsin.launch();
        Awaitility.await().until(() -> Files.exists(tocsin.data()));
        assertThat(tocsin.terminate()).isZero();
        assertThat(tocsin.output()).contains("stopped").doesNotContain("internal error", "\tat ");
    }

    @Test
    void allConfigMistakesAreReportedTogether() {
        tocsin.config("""
                telemetry:
                  default_ttl: soon
                collect:
                  host: {evry: 5s}
                receivers:
                  slack: {url: "http://hooks.example.org/x", url_file: nothing}
                """);
        PackagedJar.Result result = assertStartFails(tocsin, "tocsin.yaml:4:10: ", "evry", "every", "3 errors");
        assertThat(result.err()).contains("soon", "30s", "receivers.slack").doesNotContain("example.org/x");
        assertThat(tocsin.data()).doesNotExist();
    }

    @Test
    void ruleMistakesAreReportedWithFileAndLine() {
        editedRules
                .edit("threshold/memory.drl", "usagePercent > limit(85))", "usagePercnt > limit(85))")
                .edit("routing/log.drl", "then", "than");
        int unknown = editedRules.line("threshold/memory.drl", "usagePercnt > limit(85))");
        String reasons = assertStartFails(
                new LocalAppliance(folder, editedRules.folder()),
                "threshold/memory.drl:" + unknown,
                "usagePercnt",
                "routing/log.drl:",
                "usagePercent");
        assertThat(reasons.lines()).hasSizeLessThan(8);

        PackagedJar.Result check =
                LocalAppliance.command(Map.of(), "check", editedRules.folder().toString());
        assertThat(check.code()).isEqualTo(1);
        assertThat(check.out()).contains("threshold/memory.drl:" + unknown, "routing/log.drl:");
    }

    @Test
    void usedPortsAreReportedAndLeaveTheDataFree() throws IOException {
        try (var local = new LocalAppliance(folder, editedRules.folder()).clustered()) {
            try (var taken = new ServerSocket(local.port(), 1, InetAddress.getLoopbackAddress())) {
                assertStartFails(local, "http.port", "127.0.0.1:" + taken.getLocalPort(), "cannot be bound");
            }
            try (var taken = new ServerSocket(local.busPort(), 1, InetAddress.getLoopbackAddress())) {
                assertStartFails(local, "hazelcast.port", "127.0.0.1:" + taken.getLocalPort(), "cannot be bound");
            }
            local.start();
        }
    }

    @Test
    void dataDirectoryThatIsAFileIsReported() throws IOException {
        Files.writeString(tocsin.data(), "");
        assertStartFails(tocsin, "data folder " + tocsin.data(), "--data");
        assertThat(tocsin.data()).isEmptyFile();
    }

    @Test
    void corruptDatabasePreventsTheStart() throws IOException {
        var local = new LocalAppliance(folder, editedRules.folder());
        Files.createDirectories(local.data());
        byte[] rubbish = "this is no database".repeat(1000).getBytes(StandardCharsets.UTF_8);
        Path file = Files.write(local.data().resolve("tocsin.db"), rubbish);
        assertStartFails(local, file.toString());
        assertThat(file).hasBinaryContent(rubbish);
    }

    @Test
    void partlyDamagedDatabasePreventsTheStart() throws IOException {
        var local = new LocalAppliance(folder, editedRules.folder()).start();
        local.http().telemetry(SampleMessages.memory("n1", 97));
        local.stop();
        Path file = local.data().resolve("tocsin.db");
        byte[] bytes = Files.readAllBytes(file);
        Arrays.fill(bytes, 4096, bytes.length - 4096, (byte) 0x5a);
        Files.write(file, bytes);
        assertStartFails(new LocalAppliance(folder, editedRules.folder()), file.toString());
    }

    private static String assertStartFails(LocalAppliance tocsin, String... words) {
        String reasons = tocsin.failToStart();
        assertThat(reasons).contains(words).doesNotContain("\tat ", "Exception:");
        assertThat(tocsin.output()).doesNotContain("TOCSIN IS UP");
        return reasons;
    }

    private static PackagedJar.Result assertStartFails(ProcessAppliance tocsin, String... words) {
        PackagedJar.Result result = tocsin.runUntilExit();
        assertThat(result.code()).as(result.all()).isEqualTo(2);
        assertThat(result.err()).contains(words).doesNotContain("\tat ", "Exception:");
        assertThat(result.all()).doesNotContain("TOCSIN IS UP");
        return result;
    }
}
