package io.tocsin.cli.rules.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tocsin.Slow;
import io.tocsin.cli.rules.update.UpdatePlan.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Has dpkg upgrade the default files of an earlier release below a temporary root, with the real scripts of the package. The commands
 * with which those set up the user and the service do nothing here.
 */
@Slow
class DebianUpgradeTest {
    private static final String TABLE = "rules/jvm/jvm.csv";

    @TempDir
    Path folder;

    @Test
    void fileThatDpkgKeepsIsMergedFromTheReleaseThatItCameFrom() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/dpkg")), "needs dpkg");
        Path root = folder.resolve("root");
        Files.createDirectories(root.resolve("var/lib/dpkg/updates"));
        Files.createFile(root.resolve("var/lib/dpkg/status"));
        standIns();
        install(root, pack("9ca00f9b", "1", List.of()));
        ReleasedFolder site = new ReleasedFolder(root.resolve("etc/tocsin"), DefaultFiles.shipped());
        // the next release only adds rows to this table, so its text will not show whether they were deleted
        site.edit(TABLE, text -> text + "jvm_threads,warning,jvm_threads_current,*,,max,2000,,5m,many,none: ours\n");

        install(root, pack("current", "2", List.of("preinst", "postinst", "postrm")));

        assertThat(site.home().resolve(".before-upgrade")).doesNotExist();
        UpdatePlan plan = site.plan();
        Entry table = plan.with(UpdatePlan.Outcome.MERGED).get(0);
        assertThat(plan.basesOf(table)).containsExactly(site.defaults().versionIn(TABLE, "9ca00f9b"));
        assertThat(table.result()).contains("jvm_threads,");
        assertThat(plan.kept()).extracting(Entry::name).isEmpty();
    }

    private void standIns() throws IOException {
        for (String command :
                "getent adduser install chown setpriv nice systemctl deb-systemd-helper deb-systemd-invoke ldconfig start-stop-daemon"
                        .split(" ")) {
            script(folder.resolve("bin/" + command), "#!/bin/sh\n[ $(basename $0) != setpriv ]\n");
        }
        String classes = Stream.of(System.getProperty("java.class.path").split(":"))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(":"));
        // the package has no jar here, so the classes under test take its place
        script(
                folder.resolve("bin/java"),
                "#!/bin/sh\nwhile [ $1 != -cp ]; do shift; done\nshift 2\nexec '%s/bin/java' -cp '%s' \"$@\"\n"
                        .formatted(System.getProperty("java.home"), classes));
    }

    private static void script(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        assertThat(Files.writeString(file, text).toFile().setExecutable(true, false))
                .isTrue();
    }

    private Path pack(String release, String version, List<String> scripts) throws Exception {
        Path tree = folder.resolve(release);
        ReleasedFolder.of(release, tree.resolve("etc/tocsin"));
        String conffiles;
        try (Stream<Path> files = Files.walk(tree)) {
            conffiles = files.filter(Files::isRegularFile)
                    .map(file -> "/" + tree.relativize(file) + "\n")
                    .collect(Collectors.joining());
        }
        Path control = Files.createDirectories(tree.resolve("DEBIAN"));
        Files.writeString(control.resolve("conffiles"), conffiles);
        Files.writeString(
                control.resolve("control"),
                "Package: tocsin\nVersion: " + version + "\nArchitecture: all\nMaintainer: test\nDescription: test\n");
        for (String name : scripts) {
            script(control.resolve(name), Files.readString(Path.of("src/package/deb", name)));
        }
        run("dpkg-deb", "--nocheck", "-Znone", "--build", tree.toString(), tree + ".deb");
        return Path.of(tree + ".deb");
    }

    private void install(Path root, Path deb) throws Exception {
        run(
                "dpkg",
                "--root=" + root,
                "--log=" + folder.resolve("dpkg.log"),
                "--force-not-root,script-chrootless,confold,unsafe-io",
                "--install",
                deb.toString());
    }

    private void run(String... command) throws Exception {
        Path log = folder.resolve("output");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().compute("PATH", (name, path) -> folder.resolve("bin") + ":" + path);
        int code = builder.start().waitFor();
        assertThat(code).as(Files.readString(log)).isZero();
    }
}
