package io.tocsin.cli;

import io.tocsin.cli.output.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Map;

/** A terminal that captures its output. */
public final class CapturedTerminal {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    /** Behaves like a pipe, with an empty environment. */
    public Terminal pipe() {
        return terminal(Map.of(), false, 100, Clock.systemUTC());
    }

    public Terminal terminal(Map<String, String> env, boolean watched, int width, Clock clock) {
        return terminal(env, watched, width, clock, null);
    }

    public Terminal terminal(Map<String, String> env, boolean watched, int width, Clock clock, InputStream keyboard) {
        return new Terminal(print(out), print(err), env, watched, watched, width, clock, keyboard);
    }

    private static PrintStream print(ByteArrayOutputStream to) {
        return new PrintStream(to, true, StandardCharsets.UTF_8);
    }

    public String out() {
        return out.toString(StandardCharsets.UTF_8);
    }

    public String err() {
        return err.toString(StandardCharsets.UTF_8);
    }

    public void clear() {
        out.reset();
        err.reset();
    }
}
