package io.tocsin.cli.output;

/**
 * Adds ANSI colours to text.
 *
 * @param on whether it adds them; otherwise text stays unchanged
 */
public record AnsiStyle(boolean on) {
    /** In red. */
    public String red(String text) {
        return in("31", text);
    }

    /** In green. */
    public String green(String text) {
        return in("32", text);
    }

    /** In amber. */
    public String amber(String text) {
        return in("33", text);
    }

    /** In cyan. */
    public String cyan(String text) {
        return in("36", text);
    }

    /** Bold. */
    public String bold(String text) {
        return in("1", text);
    }

    /** Faint. */
    public String faint(String text) {
        return in("2", text);
    }

    /** Bold white on red, for a lost connection. */
    public String alarm(String text) {
        return in("1;37;41", text);
    }

    /** Colours a text by a severity or state, given in its JSON spelling. */
    public String by(String word, String text) {
        return switch (word) {
            case "critical", "firing", "unhealthy", "lost", "failed" -> red(text);
            case "warning", "degraded", "pending", "retry" -> amber(text);
            case "resolved", "healthy", "available", "sent" -> green(text);
            case "info", "acknowledged" -> cyan(text);
            default -> text;
        };
    }

    private String in(String code, String text) {
        return on && !text.isEmpty() ? "\u001b[" + code + "m" + text + "\u001b[0m" : text;
    }
}
