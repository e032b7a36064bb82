package io.tocsin.evaluate.parse;

import io.tocsin.model.Text;

/**
 * An error or a warning at a place in a rule file. Its texts have one line each and no control characters, whatever the file
 * contains.
 *
 * @param file the file, below the rules folder
 * @param line from 1
 * @param column in characters, from 1
 * @param what what was found
 * @param hint what is allowed, or how to mend it; may be empty
 * @param warning whether the rules can run nevertheless
 */
public record RuleProblem(String file, int line, int column, String what, String hint, boolean warning)
        implements Comparable<RuleProblem> {
    /** Escapes control characters in the texts. */
    public RuleProblem {
        what = Text.clean(what);
        hint = Text.clean(hint);
    }

    /** An error; a line or column below 1 is taken for 1. */
    public static RuleProblem error(String file, int line, int column, String what, String hint) {
        return new RuleProblem(file, Math.max(line, 1), Math.max(column, 1), what, hint, false);
    }

    /** The same problem as a warning. */
    public RuleProblem asWarning() {
        return new RuleProblem(file, line, column, what, hint, true);
    }

    /** {@code file:line:column}. */
    public String place() {
        return file + ":" + line + ":" + column;
    }

    /** {@code what; hint}. */
    public String text() {
        return (warning ? "warning: " : "") + what + (hint.isEmpty() ? "" : "; " + hint);
    }

    /** {@code file:line:column: what; hint}. */
    @Override
    public String toString() {
        return place() + ": " + text();
    }

    /** By file, line and column. */
    @Override
    public int compareTo(RuleProblem other) {
        int byFile = file.compareTo(other.file);
        return byFile != 0 ? byFile : line != other.line ? line - other.line : column - other.column;
    }

    /** The first line of a message with single spaces; {@code unreadable} for null. */
    public static String firstLine(String message) {
        return message == null
                ? "unreadable"
                : message.strip().replaceFirst("(?s)\\n.*", "").replaceAll("\\s+", " ");
    }
}
