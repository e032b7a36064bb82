package io.tocsin.platform.execute;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * One run of a command, without Tocsin's settings in its environment. Keeps the beginning and the end of its output, but
 * never waits for it, as a child in the background may keep it open for ever. For one thread.
 */
public final class CommandRun {
    /** The most bytes of input: a pipe takes them at once, also if the command never reads. */
    public static final int MOST_INPUT = 60_000;

    private static final int BEGINNING = 64 * 1024;
    private static final int END = 8 * 1024;
    private static final long POLL_MILLIS = 20;

    /** How often children are looked for that were started while others were killed. */
    private static final int MOST_ROUNDS = 10;

    /** Set in the environment of the command and its children, to find them again. */
    private static final String MARK = "TOCSIN_RUN";

    private static final Path PROCESSES = Path.of("/proc");

    private final Process process;
    private final String mark;
    private final Output out;
    private final Output errors;

    private CommandRun(Process process, String mark) {
        this.process = process;
        this.mark = mark;
        this.out = new Output(process.getInputStream());
        this.errors = new Output(process.getErrorStream());
    }

    /**
     * Lets this process start commands also after its Java has been updated on disk. By default, Java starts them through its program
     * {@code jspawnhelper}, whose new version refuses the old process. Call it before the first command. It changes nothing outside Linux,
     * or if the user has chosen a mechanism.
     */
    public static void avoidSpawnHelper() {
        if (System.getProperty("os.name").equals("Linux")) {
            System.getProperties().putIfAbsent("jdk.lang.Process.launchMechanism", "FORK");
        }
    }

    /**
     * Starts a command without input.
     *
     * @throws IOException if there is no such program or it must not be run
     */
    public static CommandRun start(List<String> words) throws IOException {
        return start(words, Map.of(), new byte[0]);
    }

    /**
     * Starts a command without input whose standard error is no part of its {@link #output}, but in {@link #errors}.
     *
     * @throws IOException if there is no such program or it must not be run
     */
    public static CommandRun startWithErrorsApart(List<String> words) throws IOException {
        return start(new ProcessBuilder(words), Map.of(), new byte[0]);
    }

    /**
     * Starts a command.
     *
     * @param variables added to its environment
     * @param input its standard input, at most {@link #MOST_INPUT} bytes
     * @throws IOException if there is no such program or it must not be run
     */
    public static CommandRun start(List<String> words, Map<String, String> variables, byte[] input) throws IOException {
        if (input.length > MOST_INPUT) {
            throw new IllegalArgumentException("input of " + input.length + " bytes, more than " + MOST_INPUT);
        }
        return start(new ProcessBuilder(words).redirectErrorStream(true), variables, input);
    }

    private static CommandRun start(ProcessBuilder builder, Map<String, String> variables, byte[] input)
            throws IOException {
        builder.environment().keySet().removeIf(name -> name.startsWith("TOCSIN__"));
        builder.environment().putAll(variables);
        String mark = UUID.randomUUID().toString();
        builder.environment().put(MARK, mark);
        CommandRun run = new CommandRun(builder.start(), mark);
        run.write(input);
        return run;
    }

    private void write(byte[] input) {
        try (OutputStream in = process.getOutputStream()) {
            in.write(input);
        } catch (IOException closed) {
            // the command does not read its input, which it need not
            return;
        }
    }

    /** Waits for the end of the command; false after the time limit, or when {@code givenUp} is true. */
    public boolean waitFor(Duration timeout, BooleanSupplier givenUp) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        boolean last;
        boolean ended;
        do {
            // before the command is looked at: it may have ended while Tocsin itself stood still
            last = System.nanoTime() >= deadline || givenUp.getAsBoolean();
            ended = process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS);
            out.drain(deadline);
            errors.drain(deadline);
        } while (!ended && !last);
        return ended;
    }

    /** The exit code of a command that has ended. */
    public int exitCode() {
        return process.exitValue();
    }

    /** What it wrote to standard output and standard error; what is left out in the middle is said. */
    public String output() {
        return out.text();
    }

    /** What it wrote to standard error, if that is kept apart; otherwise empty. */
    public String errors() {
        return errors.text();
    }

    /** How many bytes are missing in the middle of the output, as it is too long. */
    public long leftOut() {
        return Math.max(0, out.rest - END);
    }

    /**
     * Kills the command with all its children, detached ones too. Does nothing after a normal end: what the command left
     * running on purpose goes on.
     */
    public void kill() {
        if (process.isAlive()) {
            List<ProcessHandle> tree = process.descendants().toList();
            process.destroyForcibly();
            tree.forEach(ProcessHandle::destroyForcibly);
            // each of them may have started others until it was dead
            Set<ProcessHandle> killed = new HashSet<>();
            List<ProcessHandle> more = marked();
            for (int round = 0; round < MOST_ROUNDS && killed.addAll(more); round++) {
                more.forEach(ProcessHandle::destroyForcibly);
                more = marked();
            }
        }
        out.close();
        errors.close();
    }

    /**
     * A child whose parent has ended is no descendant any more; where the system exposes environments, it is found by the
     * mark in its own.
     */
    private List<ProcessHandle> marked() {
        byte[] wanted = (MARK + "=" + mark).getBytes(StandardCharsets.US_ASCII);
        return ProcessHandle.allProcesses()
                .filter(one -> one.pid() != process.pid() && holds(environment(one.pid()), wanted))
                .toList();
    }

    private static byte[] environment(long pid) {
        try {
            return Files.readAllBytes(PROCESSES.resolve(pid + "/environ"));
        } catch (IOException notOurs) {
            // another user's process, one that has ended, or a system without /proc
            return new byte[0];
        }
    }

    private static boolean holds(byte[] environment, byte[] wanted) {
        int last = environment.length - wanted.length;
        for (int from = 0; from <= last; from++) {
            if (Arrays.equals(environment, from, from + wanted.length, wanted, 0, wanted.length)) {
                return true;
            }
        }
        return false;
    }

    /** One output of the command: its beginning, and the last bytes after it. */
    private static final class Output {
        private final InputStream pipe;
        private final ByteArrayOutputStream beginning = new ByteArrayOutputStream();
        private final byte[] chunk = new byte[8192];

        /** The last bytes after the beginning; {@code rest} counts all of them. Null until there are any. */
        private byte[] end;

        private long rest;

        Output(InputStream pipe) {
            this.pipe = pipe;
        }

        /** Takes what is there, and what arrives meanwhile until the deadline. */
        void drain(long deadline) {
            try {
                int there = pipe.available();
                while (there > 0 || pipe.available() > 0 && System.nanoTime() < deadline) {
                    int read = pipe.read(chunk, 0, Math.min(chunk.length, pipe.available()));
                    if (read <= 0) {
                        return;
                    }
                    keep(read);
                    there -= read;
                }
            } catch (IOException e) {
                // closed by the end of the command; the output is what was read so far
                return;
            }
        }

        private void keep(int read) {
            int first = Math.min(read, BEGINNING - beginning.size());
            beginning.write(chunk, 0, first);
            end = end == null && first < read ? new byte[END] : end;
            for (int i = first; i < read; i++) {
                end[(int) (rest++ % END)] = chunk[i];
            }
        }

        String text() {
            String text = beginning.toString(StandardCharsets.UTF_8);
            if (rest == 0) {
                return text;
            }
            int kept = (int) Math.min(rest, END);
            byte[] last = new byte[kept];
            for (int i = 0; i < kept; i++) {
                last[i] = end[(int) ((rest - kept + i) % END)];
            }
            return text
                    + (rest > END ? "\n… " + (rest - END) + " bytes left out …\n" : "")
                    + new String(last, StandardCharsets.UTF_8);
        }

        void close() {
            try {
                pipe.close();
            } catch (IOException e) {
                // the pipe is closed already
                return;
            }
        }
    }
}
