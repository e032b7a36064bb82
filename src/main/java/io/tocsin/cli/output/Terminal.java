package io.tocsin.cli.output;

import io.tocsin.platform.log.CommandHints;
import java.io.ByteArrayOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Map;

/**
 * The streams and environment of a command.
 *
 * @param out for results
 * @param err for everything else
 * @param env the environment variables
 * @param outIsTerminal whether {@code out} is a terminal
 * @param errIsTerminal whether {@code err} is a terminal
 * @param width the terminal's width in columns
 * @param clock the clock
 * @param keyboard what the user types; null unless the input is a terminal
 */
public record Terminal(
        PrintStream out,
        PrintStream err,
        Map<String, String> env,
        boolean outIsTerminal,
        boolean errIsTerminal,
        int width,
        Clock clock,
        InputStream keyboard) {

    /** The terminal of this process; output is always UTF-8. */
    public static Terminal system() {
        OutputStream out = new FileOutputStream(FileDescriptor.out);
        return new Terminal(
                // what goes to a file or a program is data
                new PrintStream(
                        isTerminal("tocsin.out.terminal") ? CommandHints.asTyped(out) : out,
                        true,
                        StandardCharsets.UTF_8),
                new PrintStream(
                        CommandHints.asTyped(new FileOutputStream(FileDescriptor.err)), true, StandardCharsets.UTF_8),
                System.getenv(),
                isTerminal("tocsin.out.terminal"),
                isTerminal("tocsin.err.terminal"),
                Math.max(40, Integer.getInteger("tocsin.columns", 120)),
                Clock.systemUTC(),
                isTerminal("tocsin.in.terminal") ? System.in : null);
    }

    /** The launcher checks each stream. Java only knows whether both input and output are terminals. */
    private static boolean isTerminal(String property) {
        String value = System.getProperty(property);
        if (value != null) {
            return Boolean.parseBoolean(value);
        }
        return System.console() != null && System.console().isTerminal();
    }

    /** The command that starts this installation. The launcher of the Debian package names that of the service. */
    public static String startCommand() {
        return System.getProperty("tocsin.start", "./tocsin run");
    }

    /** Whether a person sees a question and can answer it. */
    public boolean canAsk() {
        return keyboard != null && errIsTerminal;
    }

    /** Asks a question; only {@code y} and {@code yes} confirm. Requires {@link #canAsk}. */
    public boolean confirms(String question) {
        return ask(question + " [y/N]").matches("(?i)y|yes");
    }

    /** Asks a question, and returns the line that is typed, without blanks at its ends. Requires {@link #canAsk}. */
    public String ask(String question) {
        err.print(question + " ");
        err.flush();
        try {
            // byte by byte, as a buffer would take the answer to the next question too
            ByteArrayOutputStream line = new ByteArrayOutputStream();
            for (int next = keyboard.read(); next >= 0 && next != '\n'; next = keyboard.read()) {
                line.write(next);
            }
            return line.toString(StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw Exit.failure("the answer cannot be read: " + e.getMessage());
        }
    }

    /** An environment variable; the default if it is unset or blank. */
    public String env(String name, String otherwise) {
        String value = env.get(name);
        return value == null || value.isBlank() ? otherwise : value;
    }
}
