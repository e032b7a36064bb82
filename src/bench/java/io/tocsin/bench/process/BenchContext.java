package io.tocsin.bench.process;

import io.tocsin.bench.BenchOutput;
import io.tocsin.bench.Progress;
import io.tocsin.cli.command.ProductServices;
import io.tocsin.cli.output.AnsiStyle;
import io.tocsin.cli.output.Terminal;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * The environment of a bench that starts processes: temporary folder, Vert.x, progress. Closes everything that it is
 * given when the bench ends, also on Ctrl-C.
 */
public final class BenchContext {
    private static final int INTERRUPTED = 130;
    private static final int CANNOT_MEASURE = 2;
    private static final Duration NEVER = Duration.ofDays(1);
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final Terminal terminal;
    private final Progress progress;
    private final JavaCommand java;
    private final CleanupStack cleanup = new CleanupStack();
    private Path folder;
    private Vertx vertx;
    private OrphanKiller orphanKiller;
    private volatile boolean interrupted;

    private BenchContext(Terminal terminal) {
        this.terminal = terminal;
        progress = new Progress(terminal);
        java = new JavaCommand(terminal.env().getOrDefault("TOCSIN_JAVA_OPTS", ""));
    }

    /** The bench itself. */
    @FunctionalInterface
    public interface Task {
        /**
         * Measures.
         *
         * @throws BenchFault if it cannot measure
         */
        BenchOutput measure(BenchContext context) throws IOException;
    }

    /**
     * Runs a bench and prints its result.
     *
     * @return the exit code: 0, 1 if the product did not work correctly, 2 if nothing could be measured
     */
    public static int run(Task task, Terminal terminal, ProductServices.OutputOptions output) throws IOException {
        BenchContext context = new BenchContext(terminal);
        Thread hook = new Thread(context::interrupted, "tocsin-bench-stop");
        Runtime.getRuntime().addShutdownHook(hook);
        BenchOutput report;
        try {
            context.open();
            report = task.measure(context);
        } catch (BenchFault | UncheckedIOException fault) {
            context.awaitInterruption();
            context.progress.clear();
            terminal.err().println("tocsin: " + fault.getMessage());
            return CANNOT_MEASURE;
        } finally {
            context.cleanup.close();
            context.awaitInterruption();
            Runtime.getRuntime().removeShutdownHook(hook);
        }
        context.progress.clear();
        if (context.cleanup.failure() != null) {
            terminal.err().println("tocsin: " + context.cleanup.failure());
        }
        terminal.out().println(output.json() ? report.json() : report.table(new AnsiStyle(output.colour())));
        return report.good() ? 0 : 1;
    }

    private void interrupted() {
        interrupted = true;
        cleanup.close();
        Runtime.getRuntime().halt(INTERRUPTED);
    }

    /** After Ctrl-C the shutdown hook ends this process; errors that closing causes must not be printed before. */
    private void awaitInterruption() {
        while (interrupted) {
            Waits.pause(SECOND);
        }
    }

    private void open() throws IOException {
        folder = Files.createTempDirectory("tocsin-bench-");
        cleanup.closeAtEnd(() -> TemporaryFolders.delete(folder));
        // members on a busy machine delay this process too, and warnings about that would go between the figures
        vertx = Vertx.vertx(new VertxOptions().setBlockedThreadCheckInterval(NEVER.toMillis()));
        cleanup.closeAtEnd(() -> vertx.close().await());
        orphanKiller = cleanup.closeAtEnd(new OrphanKiller());
    }

    /** Closes a resource when the bench ends. */
    public <T extends AutoCloseable> T closeAtEnd(T resource) {
        return cleanup.closeAtEnd(resource);
    }

    /** Shows the current step. */
    public void show(String text) {
        progress.show(text);
    }

    /** Prints a problem of the members on stderr. */
    public void warn(String text) {
        progress.clear();
        terminal.err().println(text);
    }

    /** Creates an empty folder; it is deleted at the end. */
    public Path folder(String name) throws IOException {
        return Files.createDirectories(folder.resolve(name));
    }

    public Vertx vertx() {
        return vertx;
    }

    /**
     * Creates a process without starting it. It is killed at the end, also if the bench itself is killed.
     *
     * @param environment variables beside those of this process
     */
    public MemberProcess process(
            Path home, MemberProcess.Ports ports, List<String> command, Map<String, String> environment) {
        return closeAtEnd(new MemberProcess(home, ports) {
            @Override
            protected Process spawn(ProcessBuilder builder) throws IOException {
                builder.environment().putAll(environment);
                Process process = builder.command(command).start();
                orphanKiller.watch(process);
                return process;
            }
        });
    }

    /** The command that starts an appliance. */
    public JavaCommand java() {
        return java;
    }

    /** Deletes temporary folders. */
    private static final class TemporaryFolders {
        private TemporaryFolders() {}

        /** Deletes a folder with its contents; what cannot be deleted is left in the system's temporary folder. */
        public static void delete(Path folder) throws IOException {
            List<Path> all;
            try (Stream<Path> files = Files.walk(folder)) {
                all = files.sorted(Comparator.reverseOrder()).toList();
            }
            all.stream().map(Path::toFile).forEach(File::delete);
        }
    }

    /** The command line that runs this version as another process. */
    static final class JavaCommand {
        /** The flags that the launcher of every version sets for {@code run}. */
        private static final List<String> FLAGS = List.of(
                "-XX:+UseG1GC",
                "-XX:G1ReservePercent=25",
                "-XX:FreqInlineSize=70",
                "-XX:MaxInlineLevel=6",
                "-XX:InlineSmallCode=800",
                "-XX:+ExitOnOutOfMemoryError",
                "--sun-misc-unsafe-memory-access=allow");

        /** The further flags of a version's launcher, one a line. Earlier versions have no such file. */
        private static final String OWN_FLAGS = "io/tocsin/bench/process/launcher-flags.txt";

        /** The flags with which a version's launcher starts a small site. Versions that always use G1 have no such file. */
        private static final String SMALL_SITE_FLAGS = "io/tocsin/bench/process/small-site-flags.txt";

        /** Says whether Linux gives large pages on request, which is when the launcher asks for them. */
        private static final Path LARGE_PAGES = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");

        private static final Pattern COLLECTOR = Pattern.compile("-XX:\\+Use(G1|Serial|Parallel|Z|Shenandoah)GC");

        private final String options;

        /** {@code options} are additional flags, separated by blanks. */
        public JavaCommand(String options) {
            this.options = options;
        }

        /**
         * The command line of {@code tocsin run}.
         *
         * @param jar the jar of another version; null for this one
         * @param flags additional JVM flags; the site counts as small unless they name a collector
         */
        public List<String> run(Path jar, List<String> flags, Path home, Path rules) throws IOException {
            List<String> command = new ArrayList<>();
            command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
            command.addAll(FLAGS);
            command.addAll(ownFlags(jar, OWN_FLAGS));
            List<String> added = Stream.concat(flags.stream(), Arrays.stream(options.split("\\s+")))
                    .filter(word -> !word.isEmpty())
                    .toList();
            if (lastCollector(added).map("-XX:+UseSerialGC"::equals).orElse(true)) {
                command.addAll(ownFlags(jar, SMALL_SITE_FLAGS));
            }
            if (!Files.isReadable(LARGE_PAGES) || !Files.readString(LARGE_PAGES).contains("[madvise]")) {
                command.remove("-XX:+UseTransparentHugePages");
            }
            command.addAll(added);
            String collector = lastCollector(command).orElseThrow();
            command.removeIf(COLLECTOR.asMatchPredicate().and(flag -> !flag.equals(collector)));
            command.addAll(jar == null ? program() : program(jar));
            command.addAll(List.of(
                    "run",
                    "--color",
                    "never",
                    "--config",
                    home.resolve("tocsin.yaml").toString()));
            command.addAll(List.of("--data", home.resolve("data").toString(), "--rules", rules.toString()));
            return command;
        }

        private static Optional<String> lastCollector(List<String> flags) {
            return flags.stream().filter(COLLECTOR.asMatchPredicate()).reduce((earlier, later) -> later);
        }

        private static List<String> ownFlags(Path jar, String file) throws IOException {
            if (jar == null) {
                return lines(JavaCommand.class.getClassLoader().getResourceAsStream(file));
            }
            Path beside = jar.resolveSibling("tocsin-bench.jar");
            if (!Files.exists(beside)) {
                return List.of();
            }
            try (ZipFile version = new ZipFile(beside.toFile())) {
                ZipEntry flags = version.getEntry(file);
                return flags == null ? List.of() : lines(version.getInputStream(flags));
            } catch (ZipException damaged) {
                throw new BenchFault(beside + ": " + damaged.getMessage()
                        + "; copy it again, as it has the flags of Java with which that version runs");
            }
        }

        private static List<String> lines(InputStream text) throws IOException {
            try (text) {
                return new String(text.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .toList();
            }
        }

        private static List<String> program() {
            List<String> path = Arrays.stream(
                            System.getProperty("java.class.path").split(File.pathSeparator))
                    .map(resource -> Path.of(resource).toAbsolutePath().toString())
                    .toList();
            if (path.size() > 1) {
                return List.of("-cp", path.stream().collect(Collectors.joining(File.pathSeparator)), "io.tocsin.Main");
            }
            return program(Path.of(path.get(0)));
        }

        private static List<String> program(Path jar) {
            Path archive = jar.resolveSibling("run.aot");
            // Java would run the classes of an archive that is older than the jar
            if (archive.toFile().lastModified() > jar.toFile().lastModified()) {
                return List.of(
                        "-XX:AOTCache=" + archive,
                        "-Xlog:aot=off",
                        "-XX:+UnlockDiagnosticVMOptions",
                        "-XX:ArchiveRelocationMode=0",
                        "-jar",
                        jar.toString());
            }
            // that of an earlier version; Java ignores it if it is missing
            return List.of(
                    "-XX:SharedArchiveFile=" + jar.resolveSibling("run.jsa"),
                    "-Xlog:cds=off",
                    "-Xlog:cds+dynamic=off",
                    "-jar",
                    jar.toString());
        }
    }
}
