package io.tocsin.it;

import io.tocsin.LauncherFlags;
import io.tocsin.evaluate.engine.RulesForJar;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs the packaged program. */
public final class PackagedJar {
    /** The project's folder. */
    public static final Path PROJECT = Path.of("").toAbsolutePath();

    /** The program {@code java} of this process. */
    public static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    /**
     * Flags for a short run: code is compiled quickly rather than well, and large pages save a tenth of the processor time of a
     * start on virtual machines, where page faults are slow. Bytecode is not verified; {@link io.tocsin.it.process.StartIT} turns that on for one process.
     */
    public static final List<String> QUICK = List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:C1MaxInlineSize=10",
            "-XX:+UseSerialGC",
            "-XX:MetaspaceSize=256m",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-BytecodeVerificationRemote",
            "-XX:+IgnoreUnrecognizedVMOptions",
            "-XX:+UseTransparentHugePages");

    /** The jar of this build. */
    public static final Path JAR = PROJECT.resolve("target/tocsin.jar");

    private static final Path COMPILED = PROJECT.resolve("target/compiled");

    /** The class archives of the commands that load the rule engine. */
    private static final Map<String, String> ARCHIVES =
            Map.of("run", "run.aot", "replay", "rules.aot", "test", "rules.aot", "check", "rules.aot");

    private PackagedJar() {}

    /** The result of a command. */
    public record Result(int code, String out, String err) {
        public String all() {
            return out + err;
        }
    }

    /** The command line of the program, for a short run. */
    public static List<String> command(String... words) {
        return command(QUICK, List.of(words));
    }

    public static List<String> command(List<String> flags, List<String> words) {
        return command(JAR, flags, words);
    }

    static List<String> command(Path jar, List<String> flags, List<String> words) {
        List<String> command = new ArrayList<>();
        command.add(JAVA);
        command.addAll(LauncherFlags.common());
        // tests with the same rules compile them only once
        command.add("-Dtocsin.compiled=" + COMPILED);
        command.addAll(flags);
        // only -Pall starts enough processes to gain by writing the archives
        File archive = JAR.resolveSibling(ARCHIVES.getOrDefault(words.get(0), "commands.aot"))
                .toFile();
        if (jar.equals(JAR) && archive.lastModified() > JAR.toFile().lastModified()) {
            command.addAll(List.of("-XX:AOTCache=" + archive, "-Xlog:aot=off"));
        }
        command.addAll(List.of("-jar", jar.toString()));
        command.addAll(words);
        return command;
    }

    /** Spares the processes that will read these rules compiling them. */
    public static void compile(Path rules) {
        RulesForJar.compile(rules, JAR, COMPILED);
    }

    /** Runs one of its commands in the project's folder and waits for the end. */
    public static Result run(String... words) {
        return finish(PROJECT, Map.of(), command(words));
    }

    /** Runs any command and waits for the end. */
    public static Result finish(Path folder, Map<String, String> environment, List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().putAll(environment);
        try {
            Path out = Files.createTempFile("tocsin-out", ".log");
            Path err = Files.createTempFile("tocsin-err", ".log");
            try (ChildProcess process = new ChildProcess(out, builder.redirectError(err.toFile()))) {
                int code = process.awaitExit();
                return new Result(code, process.output(), new String(Files.readAllBytes(err), StandardCharsets.UTF_8));
            } finally {
                Files.delete(out);
                Files.delete(err);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
