package io.tocsin.cli.output;

import io.tocsin.model.Text;
import java.util.List;
import java.util.StringJoiner;

/** Ends a command with a message on stderr and an exit code. Control characters in the message are escaped here. */
public final class Exit extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** A negative answer, such as an unknown alert. */
    public static final int NEGATIVE = 1;

    /** Wrong usage, an invalid configuration, or no connection. */
    public static final int FAILURE = 2;

    private final int code;
    private boolean refused;

    private Exit(int code, List<String> lines) {
        super(escaped(lines), null, false, false);
        this.code = code;
    }

    private static String escaped(List<String> lines) {
        StringJoiner message = new StringJoiner("\n");
        for (String line : lines) {
            message.add(Text.clean(line));
        }
        return message.toString();
    }

    /** Ends a command that ran but has a negative result, with exit code 1. */
    public static Exit negative(String message) {
        return negative(List.of(message));
    }

    /** Ends a command that ran but has a negative result, with exit code 1. */
    public static Exit negative(List<String> lines) {
        return new Exit(NEGATIVE, lines);
    }

    /** Wrong usage or a failure, in one line. */
    public static Exit failure(String message) {
        return failure(List.of(String.valueOf(message)));
    }

    /** Wrong usage or a failure, in several lines. */
    public static Exit failure(List<String> lines) {
        return new Exit(FAILURE, lines);
    }

    /** Takes back what a command does when it is interrupted, unless the process is ending already. */
    public static void removeHook(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException ending) {
            // the hook runs
            return;
        }
    }

    /** The exit code of the process. */
    public int code() {
        return code;
    }

    /** Marks that nothing listens at the address of the member. */
    public Exit refused() {
        refused = true;
        return this;
    }

    /** Whether the connection to the member was refused, so that no Tocsin runs there. */
    public boolean wasRefused() {
        return refused;
    }
}
