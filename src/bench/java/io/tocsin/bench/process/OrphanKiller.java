package io.tocsin.bench.process;

import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;

/**
 * Kills the members if the bench is killed: a shell reads their process ids from a pipe and kills them when the pipe
 * breaks.
 */
final class OrphanKiller implements AutoCloseable {
    private static final String SCRIPT =
            "trap '' INT TERM HUP; while read -r pid; do pids=\"$pids $pid\"; done; kill -9 $pids 2>/dev/null";

    private final Process shell;

    OrphanKiller() {
        Process started = null;
        try {
            started = new ProcessBuilder("sh", "-c", SCRIPT).start();
        } catch (IOException none) {
            // without a shell the shutdown hook has to do
        }
        shell = started;
    }

    void watch(Process process) {
        if (shell == null) {
            return;
        }
        try {
            Writer pipe = shell.outputWriter(StandardCharsets.US_ASCII);
            pipe.write(process.pid() + "\n");
            pipe.flush();
        } catch (IOException gone) {
            process.destroyForcibly();
            throw new BenchFault("the shell that kills orphaned members has ended");
        }
    }

    /** Ends the shell without killing: the members have ended, and their process ids may be reused. */
    @Override
    public void close() {
        if (shell != null) {
            shell.destroyForcibly();
        }
    }
}
