package io.tocsin.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A program that runs beside a test, with standard output and error in one file. Closing kills it. */
public class ChildProcess implements AutoCloseable {
    /** Long enough that only a program that hangs exceeds it, even on a busy machine. */
    private static final int TIMEOUT_SECONDS = 240;

    private final Path log;
    private final Process process;

    /** Starts a command in the folder of its log. */
    public ChildProcess(Path log, List<String> command) {
        this(
                log,
                new ProcessBuilder(command).directory(log.getParent().toFile()).redirectErrorStream(true));
    }

    /** Starts a command as the builder says, with standard output in the log. */
    public ChildProcess(Path log, ProcessBuilder builder) {
        this.log = log;
        try {
            process = builder.redirectOutput(log.toFile()).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    long pid() {
        return process.pid();
    }

    /** Writes to its standard input. */
    public void type(String text) {
        try {
            process.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What it has written so far. */
    public String output() {
        try {
            // not readString, which fails while a part of a character is written
            return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends a signal, such as {@code HUP}. */
    public void signal(String name) {
        PackagedJar.Result sent =
                PackagedJar.finish(log.getParent(), Map.of(), List.of("kill", "-" + name, Long.toString(pid())));
        assertThat(sent.code()).as(sent.all()).isZero();
    }

    /** {@code kill}; waits for the end. */
    public void terminate() {
        process.destroy();
        awaitExit();
    }

    /** {@code kill -9}; waits for the end. */
    public void kill() {
        process.destroyForcibly();
        awaitExit();
    }

    /** Its exit code, once it has ended by itself or was told to. */
    public int awaitExit() {
        try {
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new AssertionError(process.info() + " does not end:\n" + output());
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            process.destroyForcibly();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        kill();
    }
}
