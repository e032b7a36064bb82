package io.tocsin.bench;

import io.tocsin.cli.output.Terminal;

/** Shows the current step in one line of stderr; prints nothing if that is no terminal. */
public final class Progress {
    private static final String ERASE = "\r\u001b[K";

    private final Terminal terminal;

    public Progress(Terminal terminal) {
        this.terminal = terminal;
    }

    /** Replaces the line. */
    public void show(String text) {
        if (terminal.errIsTerminal()) {
            terminal.err().print(ERASE + text);
            terminal.err().flush();
        }
    }

    /** Erases the line. */
    public void clear() {
        show("");
    }
}
