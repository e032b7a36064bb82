package io.tocsin.it.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tocsin.it.PackagedJar;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code ./tocsin} tells Java, for example about its terminal. This Java prints its arguments. */
class LauncherTerminalTest {
    /** The launcher builds a jar that is smaller. */
    private static final long COMPLETE_JAR = 6_000_000;

    @TempDir
    Path folder;

    @BeforeEach
    void install() throws IOException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/script")), "script makes a terminal");
        Files.copy(PackagedJar.PROJECT.resolve("tocsin"), folder.resolve("tocsin"));
        Path java = Files.createDirectories(folder.resolve("jdk/bin")).resolve("java");
        script(java, "if [ \"$1\" = -version ]; then echo 'version \"25.0.1\"'; else printf '%s\\n' \"$@\"; fi");
        jar("target");
    }

    private static void script(Path file, String text) throws IOException {
        Files.writeString(file, "#!/bin/sh\n" + text + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private Path jar(String name) throws IOException {
        Path file = Files.createDirectories(folder.resolve(name)).resolve("tocsin.jar");
        try (RandomAccessFile jar = new RandomAccessFile(file.toFile(), "rw")) {
            jar.setLength(COMPLETE_JAR);
        }
        return file;
    }

    private void sources(long modified) throws IOException {
        Files.createDirectories(folder.resolve("src/main"));
        Files.createFile(folder.resolve("pom.xml"));
        Files.setLastModifiedTime(folder.resolve("pom.xml"), FileTime.fromMillis(modified));
        Files.setLastModifiedTime(folder.resolve("src/main"), FileTime.fromMillis(modified));
    }

    private PackagedJar.Result run() {
        return command("run");
    }

    private PackagedJar.Result command(String word) {
        return PackagedJar.finish(
                folder,
                Map.of(
                        "JAVA_HOME",
                        folder.resolve("jdk").toString(),
                        "PATH",
                        folder.resolve("bin") + ":" + System.getenv("PATH")),
                List.of("./tocsin", word));
    }

    private List<String> properties(String command) {
        PackagedJar.Result result = PackagedJar.finish(
                folder,
                Map.of("JAVA_HOME", folder.resolve("jdk").toString()),
                List.of("script", "-qec", "unset COLUMNS; stty rows 30 cols 97; " + command, "/dev/null"));
        assertThat(result.code()).as(result.all()).isZero();
        return result.out()
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith("-Dtocsin."))
                .toList();
    }

    @Test
    void terminalAndItsWidthAreRecognized() {
        assertThat(properties("./tocsin watch"))
                .containsExactly(
                        "-Dtocsin.in.terminal=true",
                        "-Dtocsin.out.terminal=true",
                        "-Dtocsin.err.terminal=true",
                        "-Dtocsin.columns=97");
    }

    @Test
    void checkoutThatCannotBeWrittenRunsWhatWasBuilt() throws IOException {
        sources(0);
        // root may write to any folder, but not below a file
        Files.createFile(folder.resolve(".build"));
        PackagedJar.Result result = run();
        assertThat(result.code()).as(result.all()).isZero();
        assertThat(result.out()).contains("target/tocsin.jar\nrun\n");
    }

    @Test
    void buildThatCannotBeCopiedLeavesTheFormerOne() throws IOException {
        sources(1000);
        Path former = jar(".build/20260101-000000-1");
        Files.setLastModifiedTime(former, FileTime.fromMillis(0));
        Files.writeString(folder.resolve(".build/newest"), "20260101-000000-1\n");

        // target has no tocsin-bench.jar
        PackagedJar.Result result = run();
        assertThat(result.code()).as(result.all()).isEqualTo(2);
        assertThat(result.err()).contains("the build cannot be copied to");
        assertThat(former).exists();
        try (Stream<Path> builds = Files.list(folder.resolve(".build"))) {
            assertThat(builds.filter(Files::isDirectory)).containsExactly(former.getParent());
        }
    }

    /** The jar in target can be of 0.1.0, which has no backup. */
    @Test
    void backupBeforeTheFirstBuildOfAnUpdatedCheckoutBuilds() throws IOException {
        sources(System.currentTimeMillis() + 60_000);
        script(Files.createDirectories(folder.resolve("bin")).resolve("mvn"), "echo Maven was called; exit 1");
        assertThat(command("alerts").out()).contains("target/tocsin.jar\nalerts\n");
        PackagedJar.Result backup = command("backup");
        assertThat(backup.err()).contains("Maven was called");
        assertThat(backup.code()).isEqualTo(2);

        Path build = jar(".build/20260101-000000-1");
        Files.writeString(folder.resolve(".build/newest"), "20260101-000000-1\n");
        assertThat(command("backup").out())
                .as("a nightly backup does not depend on Maven")
                .contains(folder.relativize(build) + "\nbackup\n");
    }

    /** The former build has the manual of the former version, which lacks the upgrade steps of the new one. */
    @Test
    void helpInAnUpdatedCheckoutBuildsButTheListOfCommandsDoesNot() throws IOException {
        sources(System.currentTimeMillis() + 60_000);
        script(Files.createDirectories(folder.resolve("bin")).resolve("mvn"), "echo Maven was called; exit 1");
        Path former = jar(".build/20260101-000000-1");
        Files.writeString(folder.resolve(".build/newest"), "20260101-000000-1\n");

        assertThat(command("help").err()).contains("Maven was called");
        assertThat(command("--help").out()).contains(folder.relativize(former) + "\n--help\n");
    }

    /** This Tocsin runs until both archives are there, and they can be prepared only once it is up. */
    @ParameterizedTest
    @ValueSource(strings = {"lib", ".build/20260101-000000-1"})
    void classArchivesArePreparedAfterTheStartAtALowPriority(String place) throws IOException {
        Path jar = jar(place);
        Files.setLastModifiedTime(jar, FileTime.fromMillis(1000));
        Path archiver = jar.resolveSibling("archive-classes.sh");
        if (place.equals("lib")) {
            Files.createFile(jar.resolveSibling("run.jsa"));
        } else {
            sources(0);
            Files.writeString(folder.resolve(".build/newest"), "20260101-000000-1\n");
            archiver = Files.createDirectories(folder.resolve("src/package")).resolve("archive-classes.sh");
        }
        script(archiver, "[ -e up ] && nice >\"$5/$4.jsa\"");
        script(
                Files.createDirectories(folder.resolve("bin")).resolve("sleep"),
                "until [ -e up ]; do /bin/sleep 0.05; done");
        script(
                folder.resolve("jdk/bin/java"),
                "echo \"$@\"; : >up; until [ -s " + place + "/commands.jsa ]; do /bin/sleep 0.05; done");

        assertThat(run().out()).doesNotContain("SharedArchiveFile");
        assertThat(jar.resolveSibling("run.jsa")).hasContent("19");
        assertThat(run().out()).contains(place + "/run.jsa");
    }

    /** This Java writes into the archive how readily Linux would end it. */
    @Test
    void javaThatWritesAnArchiveIsEndedFirstWhenMemoryIsShort() throws IOException {
        assumeTrue(Files.isWritable(Path.of("/proc/self/oom_score_adj")), "only Linux has this setting");
        script(
                folder.resolve("jdk/bin/java"),
                "for word; do case $word in *AtExit=*) cat /proc/self/oom_score_adj >\"${word#*=}\";; esac; done");
        String archiver =
                PackagedJar.PROJECT.resolve("src/package/archive-classes.sh").toString();

        PackagedJar.finish(
                folder, Map.of(), List.of("sh", archiver, "jdk/bin/java", "target/tocsin.jar", "rules", "run", "."));

        assertThat(folder.resolve("run.jsa")).hasContent("1000");
    }

    @Test
    void tooOldJavaIsAFailureWithoutAStackTrace() throws IOException {
        Files.writeString(folder.resolve("jdk/release"), "IMPLEMENTOR=\"x\"\nJAVA_VERSION=\"21.0.2\"\n");
        PackagedJar.Result result = run();
        assertThat(result.err())
                .isEqualTo("tocsin: " + folder
                        + "/jdk/bin/java is version 21; install Java 25 or later, or set JAVA_HOME\n");
        assertThat(result.code()).isEqualTo(2);
    }

    @Test
    void redirectedStreamIsNoTerminal() {
        assertThat(properties("./tocsin alerts 2>/dev/null | cat"))
                .containsExactly(
                        "-Dtocsin.in.terminal=true",
                        "-Dtocsin.out.terminal=false",
                        "-Dtocsin.err.terminal=false",
                        "-Dtocsin.columns=120");
        assertThat(properties("./tocsin alerts 2>/dev/null </dev/null"))
                .containsExactly(
                        "-Dtocsin.in.terminal=false",
                        "-Dtocsin.out.terminal=true",
                        "-Dtocsin.err.terminal=false",
                        "-Dtocsin.columns=97");
    }
}
