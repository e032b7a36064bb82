package io.tocsin.cli.alerts;

import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.output.Exit;
import io.tocsin.model.Text;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code watch}. */
@Command(
        name = "watch",
        description = {
            "Follow alerts as they change.",
            "On a terminal, it shows the open alerts, most severe first, until q or Ctrl-C. Otherwise it prints a line"
                    + " for each change.",
            "If the connection is lost, it reports this and reconnects."
        },
        footer = {"", "Examples:", "  ./tocsin watch", "  ./tocsin watch --severity critical"})
public final class WatchCommand extends RemoteCommand {
    private static final int MAX_QUEUED = 10_000;
    private static final long FRAME_MS = 100;
    private static final long REFRESH_MS = 1000;
    private static final int DEFAULT_ROWS = 24;

    @Mixin
    private AlertFilter filter;

    @Option(
            names = "--every",
            paramLabel = "DURATION",
            defaultValue = "2s",
            description = "Polling interval if the live stream is unavailable. Default: 2s.")
    private String every;

    @Option(
            names = "--times",
            paramLabel = "N",
            defaultValue = "0",
            description = "Poll N times instead of using the live stream, then exit. Default: no limit.")
    private int times;

    @Override
    protected int run() throws InterruptedException {
        Duration pause;
        try {
            pause = Text.duration(every);
        } catch (IllegalArgumentException e) {
            throw Exit.failure("--every: " + e.getMessage());
        }
        ApiClient api = api();
        BlockingQueue<WatchEvent> events = new ArrayBlockingQueue<>(MAX_QUEUED);
        try (WatchFeed feed = new WatchFeed(api, filter, pause, times, events)) {
            feed.start();
            if (terminal.outIsTerminal() && !output.json() && !output.quiet()) {
                screen(api, events);
            } else {
                lines(api, events);
            }
        }
        return 0;
    }

    private void lines(ApiClient api, BlockingQueue<WatchEvent> events) throws InterruptedException {
        WatchLines lines = new WatchLines(reply, api, filter);
        for (WatchEvent event = events.take(); !(event instanceof WatchEvent.End); event = events.take()) {
            lines.print(event);
            if (terminal.out().checkError()) {
                return;
            }
        }
    }

    private void screen(ApiClient api, BlockingQueue<WatchEvent> events) throws InterruptedException {
        WatchState watched = new WatchState(filter);
        WatchScreen screen = new WatchScreen(reply.ansi(), api.url(), api::times);
        try (FullScreen full = FullScreen.enter(terminal.out())) {
            // quits at once, without the queued events
            FullScreen.onQuitKey(() -> {
                events.clear();
                events.offer(new WatchEvent.End());
            });
            long sizeReadAt = System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(2 * REFRESH_MS);
            int[] size = null;
            for (boolean ended = false; !ended; ) {
                ended = applyEvents(watched, events);
                if (System.nanoTime() - sizeReadAt > TimeUnit.MILLISECONDS.toNanos(REFRESH_MS)) {
                    size = FullScreen.size();
                    sizeReadAt = System.nanoTime();
                }
                int rows = size == null ? DEFAULT_ROWS : size[0];
                // the last column stays free: clearing the rest of a full line would erase its last character
                int columns = (size == null ? terminal.width() : size[1]) - 1;
                full.show(screen.lines(watched, terminal.clock().instant(), columns, rows));
            }
        }
    }

    /** Applies the events of the next 100 ms; returns whether the watch has ended. */
    private boolean applyEvents(WatchState watched, BlockingQueue<WatchEvent> events) throws InterruptedException {
        WatchEvent event = events.poll(REFRESH_MS, TimeUnit.MILLISECONDS);
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(FRAME_MS);
        Instant now = terminal.clock().instant();
        while (event != null) {
            if (event instanceof WatchEvent.End) {
                return true;
            }
            watched.apply(event, now);
            long left = end - System.nanoTime();
            event = left > 0 ? events.poll(left, TimeUnit.NANOSECONDS) : null;
        }
        return false;
    }

    /**
     * Full-screen output: an alternate screen and keys without Enter. Restores the terminal when it is closed or the
     * process ends.
     */
    private static final class FullScreen implements AutoCloseable {
        private static final File TTY = new File("/dev/tty");
        private static final String ENTER = "\u001b[?1049h\u001b[?25l\u001b[?7l\u001b[H\u001b[2J";
        private static final String LEAVE = "\u001b[?7h\u001b[?25h\u001b[?1049l";
        private static final String HOME = "\u001b[H";
        private static final String CLEAR_LINE = "\u001b[K";
        private static final String CLEAR_BELOW = "\u001b[J";

        private final PrintStream out;
        private final Thread hook = new Thread(this::restore, "tocsin-screen");
        private final AtomicBoolean entered = new AtomicBoolean(true);
        private final String before;
        private String last = "";

        private FullScreen(PrintStream out) {
            this.out = out;
            before = stty("-g");
            stty("-icanon", "-echo", "min", "1", "susp", "undef");
            Runtime.getRuntime().addShutdownHook(hook);
            out.print(ENTER);
            out.flush();
        }

        static FullScreen enter(PrintStream out) {
            return new FullScreen(out);
        }

        /** Replaces the screen's contents, if they changed. */
        void show(List<String> lines) {
            StringBuilder frame = new StringBuilder(HOME);
            for (int i = 0; i < lines.size(); i++) {
                frame.append(i == 0 ? "" : "\r\n").append(lines.get(i)).append(CLEAR_LINE);
            }
            String text = frame.append(CLEAR_BELOW).toString();
            if (!text.equals(last) && entered.get()) {
                last = text;
                out.print(text);
                out.flush();
            }
        }

        /** Rows and columns; null if unknown. */
        static int[] size() {
            String[] words = stty("size").split(" ");
            try {
                int[] size = {Integer.parseInt(words[0]), words.length < 2 ? 0 : Integer.parseInt(words[1])};
                return size[0] > 0 && size[1] > 0 ? size : null;
            } catch (NumberFormatException unknown) {
                return null;
            }
        }

        /** Calls back whenever {@code q} is pressed, until the process ends. */
        static void onQuitKey(Runnable quit) {
            Thread keys = new Thread(
                    () -> {
                        try (InputStream tty = new FileInputStream(TTY)) {
                            for (int key = tty.read(); key >= 0; key = tty.read()) {
                                if (key == 'q' || key == 'Q') {
                                    quit.run();
                                }
                            }
                        } catch (IOException none) {
                            // Ctrl-C still works
                            return;
                        }
                    },
                    "tocsin-keys");
            keys.setDaemon(true);
            keys.start();
        }

        private void restore() {
            if (entered.compareAndSet(true, false)) {
                out.print(LEAVE);
                out.flush();
                if (!before.isEmpty()) {
                    stty(before);
                }
            }
        }

        @Override
        public void close() {
            restore();
            Exit.removeHook(hook);
        }

        /** The output of stty; empty without a terminal or stty. */
        private static String stty(String... words) {
            List<String> command = new ArrayList<>(List.of("stty"));
            command.addAll(List.of(words));
            try {
                Process stty = new ProcessBuilder(command)
                        .redirectInput(TTY)
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
                String result = new String(stty.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
                return stty.waitFor(2, TimeUnit.SECONDS) && stty.exitValue() == 0 ? result : "";
            } catch (IOException none) {
                return "";
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
                return "";
            }
        }
    }
}
