package io.tocsin.collect.scrape;

import io.tocsin.bus.InvalidMessage;
import io.tocsin.model.Text;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The part of a line that names a series: {@code http_requests_total{code="200"}}, or with names of any characters {@code
 * {"http.requests","http.code"="200"}}. Blanks are allowed between its parts.
 */
final class SeriesText {
    private static final int SHOWN = 40;

    private final byte[] text;
    private final int end;
    private int at;
    private String name;
    private final Map<String, String> labels = new LinkedHashMap<>();

    private SeriesText(byte[] text, int from, int end) {
        this.text = text;
        this.at = from;
        this.end = end;
    }

    /** A series that cannot be read; the message says what was found and what is allowed. */
    static final class Unreadable extends Exception {
        private static final long serialVersionUID = 1;

        Unreadable(String found, String allowed) {
            super("found " + found + ", expected " + allowed, null, false, false);
        }

        Unreadable(InvalidMessage fault) {
            super(fault.getMessage(), null, false, false);
        }
    }

    /** Where the series that begins here ends: after its name or its closing brace, at the latest at {@code end}. */
    static int end(byte[] text, int from, int end) {
        int at = from;
        while (at < end && isName(text[at])) {
            at++;
        }
        int name = at;
        at = skipBlanks(text, at, end);
        if (at == end || text[at] != '{') {
            return name;
        }
        boolean quoted = false;
        for (at++; at < end; at++) {
            byte c = text[at];
            if (c == '"') {
                quoted = !quoted;
            } else if (quoted && c == '\\') {
                at++;
            } else if (!quoted && c == '}') {
                return at + 1;
            }
        }
        return end;
    }

    /** Where the name of a metric ends, which may be quoted. */
    static int endOfName(byte[] text, int from, int end) {
        if (from == end || text[from] != '"') {
            return endOfWord(text, from, end);
        }
        int at = from + 1;
        while (at < end && text[at] != '"') {
            at += text[at] == '\\' ? 2 : 1;
        }
        return Math.min(end, at + 1);
    }

    /** Reads the name of a metric, which may be quoted. */
    static String readName(byte[] text, int from, int end) throws Unreadable {
        SeriesText name = new SeriesText(text, from, end);
        String read = from < end && text[from] == '"' ? name.quoted() : name.word();
        if (read == null || name.at < end) {
            throw new Unreadable(name.found(), "the name of a metric");
        }
        return read;
    }

    /** Reads a series, a part of a text without line ends. */
    static SeriesText read(byte[] text, int from, int end) throws Unreadable {
        SeriesText series = new SeriesText(text, from, end);
        series.read();
        return series;
    }

    String name() {
        return name;
    }

    /** The labels in their order; also those with an empty value. */
    Map<String, String> labels() {
        return labels;
    }

    private void read() throws Unreadable {
        name = word();
        skipBlanks();
        if (at < end && text[at] == '{') {
            at++;
            readLabels();
        }
        if (name == null) {
            throw new Unreadable(found(), "the name of a metric, such as up or http_requests_total");
        }
    }

    private void readLabels() throws Unreadable {
        skipBlanks();
        while (at == end || text[at] != '}') {
            boolean quoted = at < end && text[at] == '"';
            String label = quoted ? quoted() : word();
            if (label == null || label.isEmpty()) {
                throw new Unreadable(found(), "the name of a label");
            }
            skipBlanks();
            if (at < end && text[at] == '=') {
                at++;
                skipBlanks();
                if (at == end || text[at] != '"') {
                    throw new Unreadable(found(), "the value of label " + shown(label) + " in double quotes");
                }
                String value = quoted();
                if (labels.containsKey(label)) {
                    throw new Unreadable("label " + shown(label) + " twice", "each label once");
                }
                labels.put(label, value);
            } else if (quoted && name == null) {
                name = label;
            } else {
                throw new Unreadable(found(), "= after label " + shown(label));
            }
            skipBlanks();
            if (at < end && text[at] == ',') {
                at++;
                skipBlanks();
            }
        }
        at++;
    }

    /** A name without quotes; null if there is none. */
    private String word() {
        int from = at;
        while (at < end && isName(text[at])) {
            at++;
        }
        boolean none = from == at || text[from] >= '0' && text[from] <= '9';
        at = none ? from : at;
        return none ? null : new String(text, from, at - from, StandardCharsets.US_ASCII);
    }

    private String quoted() throws Unreadable {
        int from = ++at;
        boolean escaped = false;
        while (at < end && text[at] != '"') {
            escaped |= text[at] == '\\';
            at += text[at] == '\\' ? 2 : 1;
        }
        if (at >= end) {
            at = from - 1;
            throw new Unreadable(found(), "a closing quote before the end of the line");
        }
        String value = Text.decode(
                text, from, at, StandardCharsets.UTF_8, _ -> new Unreadable("bytes that are not UTF-8 text", "UTF-8"));
        at++;
        return Text.clean(escaped ? unescaped(value) : value);
    }

    /** Only the backslash, the quote and the line end are escaped; before others a backslash stands for itself. */
    private static String unescaped(String value) {
        StringBuilder plain = new StringBuilder(value.length());
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            char next = c == '\\' && i + 1 < value.length() ? value.charAt(i + 1) : 0;
            if (next == '\\' || next == '"' || next == 'n') {
                plain.append(next == 'n' ? '\n' : next);
                i++;
            } else {
                plain.append(c);
            }
        }
        return plain.toString();
    }

    private void skipBlanks() {
        at = skipBlanks(text, at, end);
    }

    private String found() {
        return quote(text, at, end);
    }

    /** A part of a line as an error shows it. */
    static String quote(byte[] text, int from, int end) {
        if (from >= end) {
            return "the end of the line";
        }
        String part = new String(text, from, Math.min(end - from, 4 * SHOWN), StandardCharsets.UTF_8);
        return '"' + shown(part) + '"';
    }

    private static String shown(String part) {
        return Text.clean(Text.cut(part, SHOWN));
    }

    static int skipBlanks(byte[] text, int from, int end) {
        int at = from;
        while (at < end && isBlank(text[at])) {
            at++;
        }
        return at;
    }

    static int endOfWord(byte[] text, int from, int end) {
        int at = from;
        while (at < end && !isBlank(text[at])) {
            at++;
        }
        return at;
    }

    static int endOfLine(byte[] text, int from, int end) {
        int at = from;
        while (at < end && text[at] != '\n') {
            at++;
        }
        return at;
    }

    private static boolean isBlank(byte c) {
        return c == ' ' || c == '\t' || c == '\r';
    }

    private static boolean isName(byte c) {
        return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || c == '_' || c == ':';
    }
}
