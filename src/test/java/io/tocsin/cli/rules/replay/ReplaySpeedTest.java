package io.tocsin.cli.rules.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.LauncherFlags;
import io.tocsin.cli.CapturedTerminal;
import io.tocsin.cli.command.ProductServices;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replays a large recording without loss; with {@code -Dtocsin.figures=true} it also prints the speed. */
class ReplaySpeedTest {
    private static final Path RULES = Path.of("rules");
    private static final boolean FIGURES = Boolean.getBoolean("tocsin.figures");

    @TempDir
    Path folder;

    @Test
    void everyReadingIsReplayedUnderBothRuleSets() throws Exception {
        Path recordings = folder.resolve("recordings");
        Duration length = FIGURES ? Duration.ofHours(1) : Duration.ofMinutes(3);
        long readings = new SyntheticRecording(4, FIGURES ? 300 : 20).record(recordings, length);
        // compiling all rules again takes longer than a short replay
        Path other = folder.resolve("rules");
        copy(FIGURES ? "" : "threshold/memory", other);
        Path memory = other.resolve("threshold/memory.drl");
        Files.writeString(
                memory, Files.readString(memory).replace("usagePercent > limit(85)", "usagePercent > limit(90)"));

        JsonObject one = replay(recordings, RULES, null);
        JsonObject both = replay(recordings, other, RULES);

        assertThat(one.getJsonObject("past").getLong("readings")).isEqualTo(readings);
        assertThat(both.getJsonObject("past").getLong("readings")).isEqualTo(readings);
        assertThat(both.getJsonArray("notes")).isEmpty();
        if (FIGURES) {
            System.out.printf(
                    "%,d readings, %,d bytes%n",
                    readings, Files.size(Files.list(recordings).findFirst().orElseThrow()));
            print("one rule set", one);
            print("two rule sets", both);
        }
    }

    private static void print(String what, JsonObject report) {
        System.out.printf(
                "%s: %.1f s, %,.0f readings a second, %s alerts, %s changes%n",
                what,
                report.getDouble("seconds"),
                report.getJsonObject("past").getLong("readings") / report.getDouble("seconds"),
                report.getJsonObject("rules").getLong("alerts"),
                report.getJsonObject("changes"));
    }

    /** Copies the shipped files whose names begin with a prefix. */
    private static void copy(String prefix, Path to) throws IOException {
        try (var files = Files.walk(RULES)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = RULES.relativize(file).toString();
                if (name.startsWith(prefix)) {
                    Files.createDirectories(to.resolve(name).getParent());
                    Files.copy(file, to.resolve(name));
                }
            }
        }
    }

    private static JsonObject replay(Path recordings, Path rules, Path against) throws Exception {
        return FIGURES
                ? inNewProcess(recordings, rules, against)
                : run(new ProductServices.ReplayOptions(
                        List.of(recordings), rules, against, null, Duration.ofSeconds(10)));
    }

    /** With the JVM options of the launcher. */
    private static JsonObject inNewProcess(Path recordings, Path rules, Path against) throws Exception {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(LauncherFlags.of("replay"));
        // the tests' own settings of the log would write into the report
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !Path.of(entry).endsWith("test-classes"))
                .collect(Collectors.joining(File.pathSeparator));
        command.addAll(List.of("-cp", classPath, "io.tocsin.Main", "replay", "-o", "json"));
        command.addAll(List.of("--rules", rules.toString()));
        command.addAll(against == null ? List.of() : List.of("--against", against.toString()));
        command.add(recordings.toString());
        Path report = recordings.resolveSibling("report.json");
        Process process = new ProcessBuilder(command)
                .redirectOutput(report.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        assertThat(process.waitFor()).isZero();
        return new JsonObject(Files.readString(report));
    }

    private static JsonObject run(ProductServices.ReplayOptions past) throws InterruptedException {
        CapturedTerminal terminal = new CapturedTerminal();
        int code = Replay.run(past, terminal.pipe(), new ProductServices.OutputOptions(false, true, false));
        assertThat(code).as(terminal.err()).isZero();
        return new JsonObject(terminal.out());
    }
}
