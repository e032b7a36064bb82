package io.tocsin.cli.rules.replay;

import io.tocsin.cli.output.Terminal;
import java.util.Locale;

/** Shows the progress of a replay in the last line of a terminal; prints nothing elsewhere. */
public final class ProgressBar {
    private static final String ERASE_LINE = "\r\u001b[K";
    private static final long MIN_INTERVAL_NANOS = 100_000_000;
    private static final double MIN_SECONDS_FOR_RATE = 0.5;
    private static final int WIDTH = 32;

    private final Terminal terminal;
    private final boolean shown;
    private long began;
    private long last;

    /** One that shows nothing if it is to be quiet. */
    public ProgressBar(Terminal terminal, boolean quiet) {
        this.terminal = terminal;
        this.shown = terminal.errIsTerminal() && !quiet;
    }

    /** Shows what is being done. */
    public void show(String text) {
        if (shown) {
            terminal.err().print(ERASE_LINE + text);
            terminal.err().flush();
        }
    }

    /** Shows the progress, at most ten times a second. */
    public void show(double progress, long readings) {
        long now = System.nanoTime();
        if (!shown || now - last < MIN_INTERVAL_NANOS) {
            return;
        }
        last = now;
        began = began == 0 ? now : began;
        double seconds = (now - began) / 1e9;
        int filled = (int) Math.round(Math.min(1, progress) * WIDTH);
        show(String.format(
                Locale.ROOT,
                "replaying %s%s %3.0f %%  %,d readings%s",
                "━".repeat(filled),
                "╌".repeat(WIDTH - filled),
                progress * 100,
                readings,
                seconds < MIN_SECONDS_FOR_RATE
                        ? ""
                        : String.format(Locale.ROOT, ", %,.0f a second", readings / seconds)));
    }

    /** Empties the line. */
    public void clear() {
        show("");
    }
}
