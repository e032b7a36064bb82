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

    /** Installs the real archiver, and a Java that writes the output of a command as its archives. */
    private void archiver(String place, String content, String run) throws IOException {
        Path scripts = folder.resolve("lib");
        jar(place);
        if (!place.equals("lib")) {
            sources(0);
            Files.writeString(folder.resolve(".build/newest"), "20260101-000000-1\n");
            scripts = Files.createDirectories(folder.resolve("src/package"));
        }
        Files.copy(
                PackagedJar.PROJECT.resolve("src/package/archive-classes.sh"), scripts.resolve("archive-classes.sh"));
        Files.writeString(folder.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
        script(folder.resolve("jdk/bin/java"), """
                case $* in
                  *AOTMode=record*) ;;
                  *AOTMode=create*) for last; do :; done; { %s; } >"${last#*=}" ;;
                  *) echo "$@"; %s ;;
                esac""".formatted(content, run));
    }

    private String shell(String command) {
        PackagedJar.Result result = PackagedJar.finish(
                folder, Map.of("JAVA_HOME", folder.resolve("jdk").toString()), List.of("sh", "-ec", command));
        assertThat(result.code()).as(result.all()).isZero();
        return result.out();
    }

    /** This Tocsin runs until the last archive is there, and they can be prepared only once it is up. */
    @ParameterizedTest
    @ValueSource(strings = {"lib", ".build/20260101-000000-1"})
    void classArchivesArePreparedAfterTheStartAtALowPriority(String place) throws IOException {
        archiver(
                place,
                "[ -e up ] && nice",
                ": >up; until [ -s " + place + "/commands.aot.stamp ]; do /bin/sleep 0.05; done");
        script(
                Files.createDirectories(folder.resolve("bin")).resolve("sleep"),
                "until [ -e up ]; do /bin/sleep 0.05; done");

        assertThat(run().out()).doesNotContain("AOTCache");
        assertThat(folder.resolve(place + "/run.aot")).hasContent("19");
        assertThat(run().out()).contains(place + "/run.aot");
        assertThat(command("check").out()).contains(place + "/rules.aot");
        assertThat(command("alerts").out()).contains(place + "/commands.aot");
    }

    /** Java would run outdated classes with such an archive, or crash, or start slowly for ever. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "touch -t 202001010000 lib/tocsin.jar",
                "cp -p lib/tocsin.jar former; echo more >>lib/tocsin.jar; touch -r former lib/tocsin.jar",
                "echo 'JAVA_VERSION=\"25.0.2\"' >jdk/release",
                "echo CLASSES >lib/commands.aot",
                "mkdir copy; cp -a tocsin lib copy; cd copy"
            })
    void classArchiveThatNoLongerFitsIsLeftOutUntilItIsWrittenAnew(String change) throws IOException {
        archiver("lib", "echo classes", ":");
        assertThat(shell("./tocsin rules compile >/dev/null; ./tocsin alerts")).contains("lib/commands.aot");

        assertThat(shell(change + "; ./tocsin alerts; ./tocsin rules compile >/dev/null; ./tocsin alerts")
                        .lines())
                .satisfiesExactly(
                        before -> assertThat(before).doesNotContain("AOTCache"),
                        after -> assertThat(after).contains("lib/commands.aot"));
    }

    /** In a container of 512 MB, the first heap would have 8 MB, and Java would stop with "Unable to use AOT cache". */
    @Test
    void firstHeapHasRoomForTheObjectsOfAClassArchive() throws IOException {
        archiver("lib", "echo classes", ":");
        assertThat(shell("./tocsin rules compile >/dev/null; ./tocsin demo"))
                .contains("run.aot", "-XX:MinHeapSize=32m");
    }

    /** Java would refuse to start with both. */
    @ParameterizedTest
    @ValueSource(strings = {"-Xshare:off", "-XX:SharedArchiveFile=own.jsa", "@options"})
    void classArchiveGivesWayToTheOptionsOfTheUser(String option) throws IOException {
        archiver("lib", "echo classes", ":");
        assertThat(shell("./tocsin rules compile >/dev/null; TOCSIN_JAVA_OPTS=" + option + " ./tocsin alerts"))
                .contains(option)
                .doesNotContain("AOTCache");
    }

    @Test
    void javaThatWritesAnArchiveIsEndedFirstWhenMemoryIsShort() throws IOException {
        assumeTrue(Files.isWritable(Path.of("/proc/self/oom_score_adj")), "only Linux has this setting");
        archiver("lib", "cat /proc/self/oom_score_adj", ":");

        shell("./tocsin rules compile");

        assertThat(folder.resolve("lib/run.aot")).hasContent("1000");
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
