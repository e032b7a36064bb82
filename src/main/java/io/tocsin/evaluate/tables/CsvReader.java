package io.tocsin.evaluate.tables;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads separated values as RFC 4180 defines them: a value in double quotes may hold separators, line breaks and, doubled,
 * quotes. Spaces around a value are not part of it. A quote out of place is taken as text and reported by {@link Row#flaw}.
 */
public final class CsvReader {
    /** Separates values unless a file uses another character. */
    public static final char COMMA = ',';

    private static final int LONGEST_ROW = 1 << 20;
    private static final String SEPARATORS = ",;\t|";

    /** The line by which Excel names the separator of a file; another program may have appended some. */
    private static final Pattern DECLARATION = Pattern.compile("(?i)\"?sep=([^\\w\\s\"]|\\t)\"?[\\s,;|]*");

    private final Reader in;
    private final char separator;
    private int nextLine;
    private int line = 1;
    private int peeked = -2;

    CsvReader(Reader in, char separator, int line) {
        this.in = in;
        this.separator = separator;
        this.nextLine = line;
    }

    /** Reads a file that begins with a header row, and recognizes its separator by that row. */
    public static CsvReader withHeader(Reader in) throws IOException {
        BufferedReader lines = new BufferedReader(in);
        for (int number = 1; ; number++) {
            lines.mark(LONGEST_ROW);
            String line = lines.readLine();
            if (line == null) {
                return new CsvReader(lines, COMMA, number);
            }
            char declared = declaredSeparator(line);
            if (declared != 0) {
                return new CsvReader(lines, declared, number + 1);
            }
            if (!line.isBlank()) {
                lines.reset();
                return new CsvReader(lines, separator(line), number);
            }
        }
    }

    /** The separator that the line {@code sep=;} declares; 0 for another line. */
    public static char declaredSeparator(String line) {
        Matcher declaration = DECLARATION.matcher(line);
        return declaration.matches() ? declaration.group(1).charAt(0) : 0;
    }

    /** The separator of a row of names: of comma, semicolon, tab and bar the one that it contains most. */
    public static char separator(String header) {
        char most = COMMA;
        long count = 0;
        for (char candidate : SEPARATORS.toCharArray()) {
            long found = header.chars().filter(c -> c == candidate).count();
            if (found > count) {
                most = candidate;
                count = found;
            }
        }
        return most;
    }

    /** The character between values. */
    public char separator() {
        return separator;
    }

    /**
     * One row.
     *
     * @param values the values without the spaces around them, at least one
     * @param starts where each value begins, in characters from the beginning of the row
     * @param flaw the first quote out of place, one inside a value only if there is no other; null if there is none
     */
    public record Row(List<String> values, List<Integer> starts, Flaw flaw) {
        /** Whether all values are empty, as in the rows that spreadsheets write for empty lines. */
        public boolean isEmpty() {
            return values.stream().allMatch(String::isEmpty);
        }

        /** The row without the empty values beyond a number of columns, which spreadsheets append. */
        public Row upTo(int columns) {
            int size = values.size();
            while (size > columns && values.get(size - 1).isEmpty()) {
                size--;
            }
            return size == values.size() ? this : new Row(values.subList(0, size), starts.subList(0, size), flaw);
        }
    }

    /**
     * A quote out of place.
     *
     * @param kind what is wrong
     * @param at where, in characters from the beginning of the row
     */
    public record Flaw(FlawKind kind, int at) {}

    /** What can be wrong with a quote. */
    public enum FlawKind {
        /** A quote inside a value that does not begin with one. */
        INSIDE_VALUE,
        /** Text between a closing quote and the next separator. */
        TEXT_AFTER_QUOTES,
        /** The input ends before the closing quote. */
        NOT_CLOSED
    }

    /** The row that one line of text holds. */
    public static Row row(String text, char separator) {
        try {
            return new CsvReader(new StringReader(text), separator, 1).new RowParser().row();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /**
     * The next row that is not empty; null at the end.
     *
     * @throws IllegalArgumentException if a row is too long
     */
    public Row next() throws IOException {
        while (peek() >= 0) {
            line = nextLine;
            Row row = new RowParser().row();
            if (row.values().size() > 1 || !row.values().get(0).isEmpty()) {
                return row;
            }
        }
        return null;
    }

    /** The line on which the latest row begins, from 1. */
    public int line() {
        return line;
    }

    private int peek() throws IOException {
        if (peeked == -2) {
            peeked = in.read();
        }
        return peeked;
    }

    /** The next character; every line end as {@code \n}. */
    private int read() throws IOException {
        int c = peek();
        peeked = -2;
        if (c == '\r') {
            if (peek() == '\n') {
                peeked = -2;
            }
            c = '\n';
        }
        if (c == '\n') {
            nextLine++;
        }
        return c;
    }

    private final class RowParser {
        private final List<String> values = new ArrayList<>();
        private final List<Integer> starts = new ArrayList<>();
        private final StringBuilder value = new StringBuilder();
        private Flaw flaw;
        private int at = -1;

        /** Where the current value begins; -1 while only spaces are read. */
        private int start = -1;

        /** Whether the current value was in quotes, and they are closed. */
        private boolean closed;

        Row row() throws IOException {
            for (int c = advance(); c >= 0 && c != '\n'; c = advance()) {
                if (c == separator) {
                    endValue();
                } else {
                    character((char) c);
                }
            }
            endValue();
            return new Row(values, starts, flaw);
        }

        private void character(char c) throws IOException {
            boolean blank = Character.isWhitespace(c);
            if (closed && !blank) {
                flaw(FlawKind.TEXT_AFTER_QUOTES, at);
            }
            start = start < 0 && !blank ? at : start;
            if (c == '"' && value.toString().isBlank()) {
                quoted();
                return;
            }
            if (c == '"') {
                flaw(FlawKind.INSIDE_VALUE, at);
            }
            value.append(c);
        }

        /** Reads on to the closing quote. */
        private void quoted() throws IOException {
            int open = at;
            value.setLength(0);
            for (int c = advance(); c >= 0; c = advance()) {
                if (c != '"') {
                    value.append((char) c);
                } else if (peek() == '"') {
                    value.append((char) advance());
                } else {
                    closed = true;
                    return;
                }
            }
            flaw(FlawKind.NOT_CLOSED, open);
        }

        private int advance() throws IOException {
            if (++at > LONGEST_ROW) {
                throw new IllegalArgumentException("a row is longer than " + LONGEST_ROW + " characters");
            }
            return read();
        }

        private void endValue() {
            values.add(value.toString().strip());
            starts.add(start < 0 ? at : start);
            value.setLength(0);
            start = -1;
            closed = false;
        }

        private void flaw(FlawKind kind, int where) {
            if (flaw == null || flaw.kind == FlawKind.INSIDE_VALUE && kind != FlawKind.INSIDE_VALUE) {
                flaw = new Flaw(kind, where);
            }
        }
    }
}
