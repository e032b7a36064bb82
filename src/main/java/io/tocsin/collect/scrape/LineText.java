package io.tocsin.collect.scrape;

import io.tocsin.collect.metrics.MetricType;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A comment of a page, or a sample up to its value. It is immutable and equal by its bytes, so that targets can share it. */
final class LineText implements Comparable<LineText> {
    private static final byte[] TYPE = "TYPE".getBytes(StandardCharsets.US_ASCII);

    private final byte[] text;
    private final int hash;
    private final Declaration declaration;

    /** What {@code # TYPE metric type} says. */
    record Declaration(String metric, MetricType type) {}

    /**
     * Copies a part of a page.
     *
     * @throws SeriesText.Unreadable if it declares a type with a mistake
     */
    LineText(byte[] page, int from, int to) throws SeriesText.Unreadable {
        this.text = Arrays.copyOfRange(page, from, to);
        this.hash = Arrays.hashCode(text);
        this.declaration = isComment() ? readDeclaration(text) : null;
    }

    /** The number of its bytes. */
    int length() {
        return text.length;
    }

    boolean isComment() {
        return text.length > 0 && text[0] == '#';
    }

    /** Null unless it declares the type of a metric. */
    Declaration declaration() {
        return declaration;
    }

    boolean startsWith(byte[] prefix) {
        return text.length >= prefix.length && Arrays.equals(text, 0, prefix.length, prefix, 0, prefix.length);
    }

    /** Whether this is the line at a place of a page, and not only the beginning of a longer one. */
    boolean isAt(byte[] page, int at, int end) {
        int after = at + text.length;
        if (after > end || !Arrays.equals(text, 0, text.length, page, at, after)) {
            return false;
        }
        if (isComment()) {
            return after == end || page[after] == '\n';
        }
        int value = SeriesText.skipBlanks(page, after, end);
        return text[text.length - 1] == '}' || value > after && value < end && page[value] != '{';
    }

    private static Declaration readDeclaration(byte[] comment) throws SeriesText.Unreadable {
        int end = comment.length;
        int keyword = SeriesText.skipBlanks(comment, 1, end);
        int keywordEnd = keyword + TYPE.length;
        int name = SeriesText.skipBlanks(comment, keywordEnd, end);
        if (name == keywordEnd || !Arrays.equals(comment, keyword, keywordEnd, TYPE, 0, TYPE.length)) {
            return null;
        }
        int nameEnd = SeriesText.endOfName(comment, name, end);
        String metric = SeriesText.readName(comment, name, nameEnd);
        int word = SeriesText.skipBlanks(comment, nameEnd, end);
        return new Declaration(metric, readType(comment, word, SeriesText.endOfWord(comment, word, end)));
    }

    private static MetricType readType(byte[] text, int from, int end) throws SeriesText.Unreadable {
        return switch (new String(text, from, end - from, StandardCharsets.US_ASCII)) {
            case "counter" -> MetricType.COUNTER;
            case "gauge", "info", "stateset", "gaugehistogram" -> MetricType.GAUGE;
            case "histogram" -> MetricType.HISTOGRAM;
            case "summary" -> MetricType.SUMMARY;
            case "untyped", "unknown" -> MetricType.UNKNOWN;
            default ->
                throw new SeriesText.Unreadable(
                        "type " + SeriesText.quote(text, from, end), "counter, gauge, histogram, summary or untyped");
        };
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LineText line && Arrays.equals(text, line.text);
    }

    @Override
    public int hashCode() {
        return hash;
    }

    /** The order keeps hash maps fast when many lines have the same hash. */
    @Override
    public int compareTo(LineText other) {
        return Arrays.compare(text, other.text);
    }
}
