package io.tocsin.it;

import io.tocsin.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The application of {@code docs/examples/shop} as a process with only its own libraries. */
final class ShopProcess implements AutoCloseable {
    static final Path PROJECT = PackagedJar.PROJECT.resolve("docs/examples/shop");

    /** The dependencies of its pom; no class of Tocsin. */
    private static final TestClassPath LIBRARIES = TestClassPath.of(
            "vertx-core",
            "vertx-core-logging",
            "vertx-hazelcast",
            "hazelcast",
            "jackson-core",
            "netty-buffer",
            "netty-codec-base",
            "netty-codec-classes-quic",
            "netty-codec-compression",
            "netty-codec-dns",
            "netty-codec-http",
            "netty-codec-http2",
            "netty-codec-http3",
            "netty-codec-socks",
            "netty-common",
            "netty-handler",
            "netty-handler-proxy",
            "netty-resolver",
            "netty-resolver-dns",
            "netty-tcnative-classes",
            "netty-transport",
            "netty-transport-native-unix-common");

    private final int port = FreePorts.free();
    private final Path log;
    private final Process process;

    /** Starts the application; compiles it into the folder first, unless an earlier one did so. */
    ShopProcess(Path folder, int member, String kind) {
        this(folder, folder.resolve("shop-classes"), member, kind, LIBRARIES);
    }

    private ShopProcess(Path folder, Path classes, int member, String kind, TestClassPath libraries) {
        if (!Files.exists(classes)) {
            libraries.compile(PROJECT.resolve("src/main/java"), classes);
        }
        log = folder.resolve("shop-" + port + ".log");
        TestClassPath all = libraries.and(classes).and(PROJECT.resolve("src/main/resources"));
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                all.path(),
                "example.Main",
                "127.0.0.1:" + member,
                Integer.toString(port),
                kind);
        try {
            process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts the application with the libraries of the release 0.1.0. */
    static ShopProcess released(Path folder, int member) {
        Path vertx = PackagedJar.PROJECT.resolve("target/vertx-0.1.0");
        return new ShopProcess(
                folder, folder.resolve("shop-classes-0.1.0"), member, "data", LIBRARIES.replacedBy(vertx));
    }

    /** The node whose health it reports. */
    String node() {
        return "shop-" + port;
    }

    int port() {
        return port;
    }

    /** Sends a line to standard input. */
    void send(String line) {
        try {
            Writer keyboard = process.outputWriter(StandardCharsets.UTF_8);
            keyboard.write(line + "\n");
            keyboard.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String output() {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** {@code kill -9}. */
    void kill() {
        process.destroyForcibly();
        awaitExit();
    }

    /** {@code kill}. */
    void terminate() {
        process.destroy();
        awaitExit();
    }

    /** Its exit code, once it has ended by itself or was told to. */
    int awaitExit() {
        try {
            if (!process.waitFor(4, TimeUnit.MINUTES)) {
                throw new AssertionError("does not end\n" + output());
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        if (process.isAlive()) {
            kill();
        }
    }
}
