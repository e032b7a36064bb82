package io.tocsin.bench.process;

import io.tocsin.model.Text;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An appliance, or another server, as a process with its own folder and ports; for benches and tests. It can be started
 * again on the same data, and its output is kept over all starts. What does not succeed throws a {@link BenchFault}.
 */
public abstract class MemberProcess implements AutoCloseable {
    /** The file in its folder that takes standard output. */
    protected static final String OUT = "out.log";
    /** The same for standard error. */
    protected static final String ERR = "err.log";

    private static final Duration START_TIMEOUT = Duration.ofMinutes(8);
    private static final Duration END_TIMEOUT = Duration.ofMinutes(1);
    /** The JVM reports a collection a moment later. */
    private static final Duration REPORT_DELAY = Duration.ofMillis(500);

    private static final int LOG_LINES = 12;

    private final Path home;
    private final Ports ports;
    private final MemberClient http;
    private volatile Process process;
    private volatile boolean stopping;
    private volatile boolean frozen;
    private boolean closed;

    /** Does not start the process. */
    protected MemberProcess(Path home, Ports ports) {
        this.home = home;
        this.ports = ports;
        this.http = new MemberClient(url());
    }

    /** The ports of a member, for HTTP and for other members. */
    public record Ports(int http, int bus) {}

    /** Sets the command line and starts it; folder and output are set already. */
    protected abstract Process spawn(ProcessBuilder builder) throws IOException;

    /** Starts the process without waiting until it is ready. */
    public synchronized void launch() {
        if (closed) {
            throw new BenchFault("interrupted");
        }
        ProcessBuilder builder = new ProcessBuilder()
                .directory(home.toFile())
                .redirectOutput(Redirect.appendTo(home.resolve(OUT).toFile()))
                .redirectError(Redirect.appendTo(home.resolve(ERR).toFile()));
        // settings of another appliance on this machine do not apply here
        builder.environment()
                .keySet()
                .removeIf(name -> name.toUpperCase(Locale.ROOT).startsWith("TOCSIN__"));
        try {
            process = spawn(builder);
        } catch (IOException fault) {
            throw new BenchFault("a member cannot be started: " + Text.clean(fault.getMessage()));
        }
        stopping = false;
        frozen = false;
    }

    /** Starts the process and waits until it is ready. */
    public MemberProcess start() {
        launch();
        awaitReady();
        return this;
    }

    /** Waits until it is ready; if it ends instead, the fault has the end of its output. */
    public void awaitReady() {
        Waits.until("a member is ready", START_TIMEOUT, () -> !alive() || ready());
        if (!alive()) {
            throw new BenchFault("a process ended with " + process.exitValue() + ":" + tail(OUT) + tail(ERR));
        }
    }

    public boolean ready() {
        try {
            return http().get("/-/ready").status() == 200;
        } catch (UncheckedIOException notYet) {
            return false;
        }
    }

    /** {@code kill -9}; waits for the end. */
    public void kill() {
        stopping = true;
        process.destroyForcibly();
        awaitEnd();
        frozen = false;
    }

    /** {@code kill}; waits for the end and returns the exit code. */
    public int terminate() {
        stopping = true;
        process.destroy();
        return awaitEnd();
    }

    /** Stops the process until {@link #thaw}, as a stopped virtual machine does. */
    public void freeze() {
        frozen = true;
        signal("STOP");
    }

    public void thaw() {
        signal("CONT");
        frozen = false;
    }

    /** Sends a signal, such as {@code HUP}. */
    protected void signal(String name) {
        if (!succeeds("kill", "-" + name, Long.toString(pid()))) {
            throw new BenchFault("kill -" + name + " failed");
        }
    }

    private static boolean succeeds(String... command) {
        try {
            Process started = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(Redirect.DISCARD)
                    .start();
            return Waits.ends(started, END_TIMEOUT) && started.exitValue() == 0;
        } catch (IOException none) {
            return false;
        }
    }

    /** Waits until the process has ended; returns its exit code. */
    protected int awaitEnd() {
        if (!Waits.ends(process, END_TIMEOUT)) {
            throw new BenchFault("a process does not end:" + tail(OUT) + tail(ERR));
        }
        return process.exitValue();
    }

    /** Kills the process and prevents another start. */
    @Override
    public synchronized void close() {
        closed = true;
        if (alive()) {
            kill();
        }
    }

    public boolean alive() {
        return process != null && process.isAlive();
    }

    public boolean frozen() {
        return frozen;
    }

    /** Whether requests may be sent to it. */
    public boolean available() {
        return !stopping && !frozen && alive();
    }

    public MemberClient http() {
        return http;
    }

    public long pid() {
        return process.pid();
    }

    public int port() {
        return ports.http();
    }

    public int busPort() {
        return ports.bus();
    }

    public final String url() {
        return "http://127.0.0.1:" + ports.http();
    }

    /** Its address among members, which names it as an owner. */
    public String address() {
        return "127.0.0.1:" + busPort();
    }

    /** The CPU time that the process has used. */
    public Duration cpu() {
        return process.toHandle().info().totalCpuDuration().orElse(Duration.ZERO);
    }

    /** The heap in use after a full collection, bytes; NaN if this Java has no {@code jcmd}. */
    public double heap() {
        Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        if (!succeeds(jcmd.toString(), Long.toString(pid()), "GC.run")) {
            return Double.NaN;
        }
        Waits.pause(REPORT_DELAY);
        return http().metrics().sum("jvm_gc_live_data_size_bytes");
    }

    /** The resident memory of the process, bytes; NaN where the system does not tell. */
    public double resident() {
        try (Stream<String> lines = Files.lines(Path.of("/proc", Long.toString(pid()), "status"))) {
            return lines.filter(line -> line.startsWith("VmRSS:"))
                    .mapToDouble(line -> 1024 * Double.parseDouble(line.replaceAll("\\D", "")))
                    .findFirst()
                    .orElse(Double.NaN);
        } catch (IOException | UncheckedIOException none) {
            return Double.NaN;
        }
    }

    /** The size of all files in its data folder, bytes. */
    public long dataBytes() throws IOException {
        try (Stream<Path> files = Files.walk(home.resolve("data"))) {
            return files.map(Path::toFile)
                    .filter(File::isFile)
                    .mapToLong(File::length)
                    .sum();
        }
    }

    /** The SQLite file of its store. */
    public Path database() {
        return home.resolve("data").resolve("tocsin.db");
    }

    /** All that it wrote to {@link #OUT} or {@link #ERR}. */
    protected String read(String name) {
        try {
            // not readString, which fails while the process has written a part of a character
            return Files.exists(home.resolve(name))
                    ? new String(Files.readAllBytes(home.resolve(name)), StandardCharsets.UTF_8)
                    : "";
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    private String tail(String name) {
        List<String> lines = read(name).lines().toList();
        return lines.stream()
                .skip(Math.max(0, lines.size() - LOG_LINES))
                .map(line -> "\n  " + Text.clean(Text.cut(line, 300)))
                .collect(Collectors.joining());
    }
}
