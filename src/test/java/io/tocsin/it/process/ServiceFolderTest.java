package io.tocsin.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.cli.ServiceCommands;
import io.tocsin.it.PackagedJar;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In which folder the launcher of the Debian package runs a command. This Java prints its folder and its arguments. */
class ServiceFolderTest {
    private static final long COMPLETE_JAR = 6_000_000;
    private static final List<String> COMMANDS = ServiceCommands.lines();

    private Path program;
    private Path service;
    private Path home;

    @BeforeEach
    void install(@TempDir Path folder) throws IOException {
        Path root = folder.toRealPath();
        program = Files.createDirectories(root.resolve("usr/share/tocsin"));
        service = Files.createDirectories(root.resolve("etc/tocsin"));
        home = Files.createDirectories(root.resolve("my home"));
        Files.createFile(home.resolve("mine"));
        Files.copy(PackagedJar.PROJECT.resolve("tocsin"), program.resolve("tocsin"));
        Path java = Files.createDirectories(program.resolve("runtime/bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\npwd -P\nprintf '%s\\n' \"$@\"\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
        Path jar = Files.createDirectories(program.resolve("lib")).resolve("tocsin.jar");
        Files.write(jar.resolveSibling("service-commands"), COMMANDS);
        try (RandomAccessFile file = new RandomAccessFile(jar.toFile(), "rw")) {
            file.setLength(COMPLETE_JAR);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "check",
                "add mine",
                "try mine",
                "rules update",
                "test rules/site",
                "test --junit mine",
                "webhook preview aws mine",
                "rules compile",
                "user add ann",
                "route test"
            })
    void commandWithoutAFolderUsesThatOfTheServiceAndSaysSo(String words) {
        PackagedJar.Result result = run(words);
        assertThat(result.out().lines()).startsWith(service.toString());
        assertThat(result.err()).isEqualTo("tocsin: using " + service + ", the folder of the service\n");
    }

    @Test
    void commandsLearnTheFolderInWhichTheyDoNotRun() {
        assertThat(run("webhook preview aws mine").out().lines()).contains("-Dtocsin.caller=" + home);
        assertThat(run("key create").out().lines()).startsWith(home.toString()).contains("-Dtocsin.service=" + service);
    }

    @Test
    void commandsLearnHowTheServiceIsStarted() {
        assertThat(run("status").out().lines()).contains("-Dtocsin.start=sudo systemctl start tocsin");
    }

    @Test
    void exposeUsesTheFolderOfTheServiceWithTheCertificateOfTheCaller() {
        var result = run("expose tocsin.example.org --cert a.pem --key=b.pem");
        assertThat(result.err()).contains("the folder of the service");
        assertThat(result.out().lines()).endsWith("--cert", home + "/a.pem", "--key=" + home + "/b.pem");
    }

    @Test
    void filesOfOptionsAreStillThoseOfTheCaller() {
        assertThat(run("add --ca ca.pem --token-file=token --ca-cert /a.pem --set=a=b 'x *' ''")
                        .out()
                        .lines())
                .endsWith(
                        "add",
                        "--ca",
                        home + "/ca.pem",
                        "--token-file=" + home + "/token",
                        "--ca-cert",
                        "/a.pem",
                        "--set=a=b",
                        "x *",
                        "");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "init",
                "restore /a.zip",
                "rules pull",
                "check mine",
                "add a --config=b",
                "user list --file b"
            })
    void commandThatFillsAFolderOrNamesItsFilesStays(String words) {
        assertStays(words);
    }

    @ParameterizedTest
    @ValueSource(strings = {"config/tocsin.yaml", "rules/a.drl"})
    void workingDirectoryWithFilesOfItsOwnWins(String file) throws IOException {
        Files.createDirectories(home.resolve(file).getParent());
        Files.createFile(home.resolve(file));
        assertStays("check");
    }

    @Test
    void archiveBesideThePackageLeavesTheServiceAlone() throws IOException {
        program = Files.move(program, program.resolveSibling("tocsin-1"));
        assertStays("add web-1");
        assertThat(run("status").out()).doesNotContain("systemctl");
    }

    private void assertStays(String words) {
        PackagedJar.Result result = run(words);
        assertThat(result.out().lines()).startsWith(home.toString());
        assertThat(result.err()).isEmpty();
    }

    private PackagedJar.Result run(String words) {
        return PackagedJar.finish(home, Map.of(), List.of("sh", "-c", "sh \"$0/tocsin\" " + words, program.toString()));
    }
}
