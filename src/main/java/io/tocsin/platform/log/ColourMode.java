package io.tocsin.platform.log;

import java.io.Console;
import java.util.Locale;

/** Whether the log is coloured, from the property {@value #PROPERTY}: {@code always}, {@code never} or {@code auto}. */
public enum ColourMode {
    /** Coloured. */
    ALWAYS,
    /** Plain. */
    NEVER,
    /** Coloured on a terminal that supports it, unless {@code NO_COLOR} is set. */
    AUTO;

    /** The system property, read when the log starts. */
    public static final String PROPERTY = "tocsin.color";

    /** The mode for a word of the command line; {@link #AUTO} for null and unknown words. */
    public static ColourMode of(String word) {
        if (word == null) {
            return AUTO;
        }
        return switch (word.trim().toLowerCase(Locale.ROOT)) {
            case "always" -> ALWAYS;
            case "never" -> NEVER;
            default -> AUTO;
        };
    }

    /** Whether this process uses colour. */
    static boolean now() {
        return of(System.getProperty(PROPERTY)).coloured(terminal(), System.getenv("NO_COLOR"), System.getenv("TERM"));
    }

    /** Decides from the environment; {@code noColor} and {@code term} are null if unset. */
    boolean coloured(boolean terminal, String noColor, String term) {
        return switch (this) {
            case ALWAYS -> true;
            case NEVER -> false;
            case AUTO -> terminal && (noColor == null || noColor.isEmpty()) && !"dumb".equals(term);
        };
    }

    private static boolean terminal() {
        Console console = System.console();
        return console != null && console.isTerminal();
    }
}
