package io.tocsin.collect.probe;

import io.tocsin.model.Text;
import io.tocsin.platform.execute.CommandRun;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs a command within its time limit. What its end means depends on the {@link Kind} of the command. */
final class CommandProbe implements Probe {
    private static final int LONGEST_LINE = 200;
    private static final int THREADS = 16;

    /** What the exit code and the output of a command mean. */
    interface Kind {
        /** Starts the command. */
        CommandRun start(List<String> words) throws IOException;

        /**
         * The result of a command that has ended.
         *
         * @param details what was found so far, to add to
         */
        ProbeResult evaluate(String program, CommandRun run, Map<String, Object> details);
    }

    /** Exit code 0 passes. The error contains the first line of the output. */
    private static final Kind ANY_COMMAND = new Kind() {
        @Override
        public CommandRun start(List<String> words) throws IOException {
            return CommandRun.start(words);
        }

        @Override
        public ProbeResult evaluate(String program, CommandRun run, Map<String, Object> details) {
            return run.exitCode() == 0
                    ? ProbeResult.pass(details)
                    : ProbeResult.fail(
                            details, program + " ended with exit code " + run.exitCode() + ", expected 0" + said(run));
        }
    };

    private final List<String> words;
    private final Duration timeout;
    private final Kind kind;
    private final WorkerExecutor worker;
    private volatile boolean closed;

    CommandProbe(Vertx vertx, ProbeSettings.Command target, Duration timeout) {
        this(vertx, target.words(), timeout, ANY_COMMAND);
    }

    CommandProbe(Vertx vertx, List<String> words, Duration timeout, Kind kind) {
        if (words.isEmpty()) {
            throw new IllegalArgumentException("a command probe needs at least one word, the program");
        }
        this.words = words;
        this.timeout = timeout;
        this.kind = kind;
        // shared by all commands; their time limits are their own, this one only avoids warnings about blocked threads
        this.worker = vertx.createSharedWorkerExecutor("tocsin-probe", THREADS, 10, TimeUnit.MINUTES);
    }

    @Override
    public Future<ProbeResult> check() {
        return worker.executeBlocking(this::run, false);
    }

    @Override
    public void close() {
        closed = true;
        worker.close();
    }

    private ProbeResult run() throws InterruptedException {
        // arguments may contain secrets, so only the program is named
        String program = words.get(0);
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("command", program);
        CommandRun run;
        try {
            run = kind.start(words);
        } catch (IOException e) {
            return ProbeResult.fail(details, program + " cannot be started: " + Text.cut(e.getMessage(), LONGEST_LINE));
        }
        try {
            boolean ended = run.waitFor(timeout, () -> closed);
            if (!ended) {
                return ProbeResult.timeout(
                        details,
                        program + " did not end within " + Text.duration(timeout) + " and was killed" + said(run));
            }
            details.put("exit_code", run.exitCode());
            return kind.evaluate(program, run, details);
        } finally {
            run.kill();
        }
    }

    private static String said(CommandRun run) {
        String line = run.output().strip().lines().findFirst().orElse("");
        return line.isEmpty() ? "" : ": " + Text.cut(line, LONGEST_LINE);
    }
}
