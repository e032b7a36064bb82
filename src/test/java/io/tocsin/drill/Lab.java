package io.tocsin.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs the programs of a drill in a temporary folder, and ends them all with it. Shell commands never run as root. */
final class Lab implements AutoCloseable {
    private final Path folder;
    private final List<Process> started = new ArrayList<>();
    private final Map<String, String> environment = new HashMap<>();

    Lab(Path folder) throws IOException {
        this.folder = folder;
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
        set("HOME", folder);
        set("LANG", "C.UTF-8");
        set("PATH", "/usr/sbin:/usr/bin:/sbin:/bin");
    }

    /** Sets an environment variable for all later commands. */
    Lab set(String name, Object value) {
        environment.put(name, value.toString());
        return this;
    }

    /** Writes a file below the folder. */
    void write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    /** Deletes files or empty folders below the folder. */
    void delete(String... names) throws IOException {
        for (String name : names) {
            Files.delete(folder.resolve(name));
        }
    }

    /** Starts a shell command that keeps running. Its output goes to {@code target/drills.log}. */
    Process start(String command) throws IOException {
        return start(shell("exec " + command));
    }

    /** The same for a program that runs as the user of the build, because it needs the files of the build. */
    Process start(ProcessBuilder program) throws IOException {
        Process process = program.redirectOutput(ProcessBuilder.Redirect.appendTo(
                        Path.of("target/drills.log").toFile()))
                .start();
        started.add(process);
        return process;
    }

    /** Runs a shell command, which must succeed, and returns its output. */
    String run(String command) {
        try {
            Process process = shell(command).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.onExit().join().exitValue())
                    .as("%s: %s", command, output)
                    .isZero();
            return output.strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The names and versions of installed Debian packages. It fails if one is missing. */
    String versions(String... packages) {
        return run("dpkg-query -W -f '${Package} ${source:Upstream-Version}\\n' " + String.join(" ", packages))
                .replace("\n", ", ");
    }

    private ProcessBuilder shell(String command) {
        List<String> words = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) {
            words.addAll(List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"));
        }
        words.addAll(List.of("sh", "-c", command));
        ProcessBuilder builder =
                new ProcessBuilder(words).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(environment);
        return builder;
    }

    /** Kills a program with its children, as a crash would. */
    static void kill(Process process) {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly().onExit().join();
        children.forEach(ProcessHandle::destroyForcibly);
    }

    @Override
    public void close() {
        started.forEach(Lab::kill);
    }
}
