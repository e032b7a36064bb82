package io.tocsin.cli.output;

/** Writes a text as one word of a command that the user is to paste into a shell. */
public final class ShellWord {
    private ShellWord() {}

    /** The text itself, or in single quotes if a shell would split or expand it. */
    public static String of(String text) {
        return text.matches("[\\w@%+=:,./-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
