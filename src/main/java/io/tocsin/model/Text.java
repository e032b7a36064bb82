package io.tocsin.model;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Formats and parses values, and makes text from outside safe to print. */
public final class Text {
    private static final Pattern DURATION = Pattern.compile("\\G(\\d++(?:\\.\\d++)?)(ms|s|m|h|d)");

    private static final Pattern FORMATTING = Pattern.compile("\\p{Cf}");

    private Text() {}

    /** An equal text that others may have too. A stored alert has its long texts several times, and would keep each copy. */
    public static String shared(String text) {
        return text.length() > 100 ? text.intern() : text;
    }

    /**
     * The text with every character made visible that could control a terminal, break a line or change the reading
     * order: C0 and C1 controls, DEL, line and paragraph separators, bidirectional and zero-width characters, lone
     * surrogates. {@code "a\nb"} becomes {@code "a\\nb"}.
     */
    public static String clean(String text) {
        if (text == null) {
            return null;
        }
        for (int i = 0; i < text.length(); i++) {
            if (unsafe(text, i)) {
                return escaped(text, i);
            }
        }
        return text;
    }

    /** Whether {@link #clean} would change the text. */
    public static boolean isClean(String text) {
        return text == null || clean(text) == text;
    }

    /** The text without the invisible characters, such as direction marks, that come along when a phone number is copied. */
    public static String withoutFormatting(String text) {
        return FORMATTING.matcher(text).replaceAll("");
    }

    private static String escaped(String text, int from) {
        StringBuilder safe = new StringBuilder(text.length() + 16).append(text, 0, from);
        for (int i = from; i < text.length(); i++) {
            char c = text.charAt(i);
            if (!unsafe(text, i)) {
                safe.append(c);
            } else if (c == '\n') {
                safe.append("\\n");
            } else if (c == '\r') {
                safe.append("\\r");
            } else if (c == '\t') {
                safe.append("\\t");
            } else {
                safe.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
            }
        }
        return safe.toString();
    }

    private static boolean unsafe(String text, int i) {
        char c = text.charAt(i);
        if (c < 0x20 || (c >= 0x7f && c <= 0x9f)) {
            return true;
        }
        if (c < 0x200b) {
            return c == 0xad || c == 0x61c;
        }
        if (c <= 0x200f || (c >= 0x2028 && c <= 0x202e) || (c >= 0x2060 && c <= 0x206f) || c == 0xfeff) {
            return c != 0x200d;
        }
        return loneSurrogate(text, i);
    }

    private static boolean loneSurrogate(String text, int i) {
        char c = text.charAt(i);
        if (Character.isHighSurrogate(c)) {
            return i + 1 >= text.length() || !Character.isLowSurrogate(text.charAt(i + 1));
        }
        return Character.isLowSurrogate(c) && (i == 0 || !Character.isHighSurrogate(text.charAt(i - 1)));
    }

    /**
     * The text as valid Unicode: half a surrogate pair, as a rule leaves it that cuts a name, becomes U+FFFD. The store
     * keeps such text as it is; any other would come back changed. Null for null.
     */
    public static String valid(String text) {
        if (text == null) {
            return null;
        }
        for (int i = 0; i < text.length(); i++) {
            if (loneSurrogate(text, i)) {
                StringBuilder valid = new StringBuilder(text);
                for (int j = i; j < text.length(); j++) {
                    if (loneSurrogate(text, j)) {
                        valid.setCharAt(j, '\ufffd');
                    }
                }
                return valid.toString();
            }
        }
        return text;
    }

    /**
     * Decodes the bytes from {@code from} up to the one before {@code to}, and refuses any that the charset does not allow.
     *
     * @param invalid makes the exception for the index of the first such byte
     */
    public static <E extends Exception> String decode(
            byte[] bytes, int from, int to, Charset charset, IntFunction<E> invalid) throws E {
        String text = new String(bytes, from, to - from, charset);
        // the replacement character was either written or stands for invalid bytes
        if (text.indexOf('\ufffd') >= 0) {
            ByteBuffer in = ByteBuffer.wrap(bytes, from, to - from);
            try {
                charset.newDecoder().decode(in);
            } catch (CharacterCodingException _) {
                throw invalid.apply(in.position());
            }
        }
        return text;
    }

    /**
     * At most {@code max} characters, the last one an ellipsis if the text was shortened; never splits a surrogate
     * pair.
     */
    public static String cut(String text, int max) {
        if (text == null || text.length() <= max) {
            return text;
        }
        int end = max - 1;
        if (end > 0 && Character.isHighSurrogate(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(0, end) + "…";
    }

    /** What was found, for a message about it: {@link #cut}, {@link #clean} and in double quotes. */
    public static String quoted(String text, int max) {
        return '"' + clean(cut(text, max)) + '"';
    }

    /** The same from the end: the first character is an ellipsis if the text was shortened. */
    public static String end(String text, int max) {
        if (text.length() <= max) {
            return text;
        }
        int from = text.length() - max + 1;
        return "…" + text.substring(Character.isLowSurrogate(text.charAt(from)) ? from + 1 : from);
    }

    /**
     * The word that was probably meant: the one with the fewest {@link #edits}, the first of several.
     *
     * @param most the most edits that it may differ by
     */
    public static Optional<String> nearest(String found, Collection<String> words, int most) {
        String nearest = null;
        int fewest = most + 1;
        for (String word : words) {
            // the lengths alone show that a long text differs too much
            int edits = Math.abs(found.length() - word.length()) < fewest ? edits(found, word) : fewest;
            if (edits < fewest) {
                fewest = edits;
                nearest = word;
            }
        }
        return Optional.ofNullable(nearest);
    }

    /**
     * The edit distance of two words: letters to add, remove, replace or swap with their neighbour. Ignores case, and
     * treats {@code -} and {@code _} as equal.
     */
    public static int edits(String one, String other) {
        return edits(one, other, Integer.MAX_VALUE);
    }

    /** The edit distance if it is at most {@code most}, and otherwise some larger number, which takes less time to find. */
    static int edits(String one, String other, int most) {
        char[] a = one.toLowerCase(Locale.ROOT).replace('-', '_').toCharArray();
        char[] b = other.toLowerCase(Locale.ROOT).replace('-', '_').toCharArray();
        int[] row = IntStream.rangeClosed(0, b.length).toArray();
        int[] above = new int[row.length];
        int[] twoAbove = new int[row.length];
        for (int i = 1; i <= a.length; i++) {
            int[] free = twoAbove;
            twoAbove = above;
            above = row;
            row = free;
            row[0] = i;
            int least = i + Math.abs(a.length - i - b.length);
            for (int j = 1; j <= b.length; j++) {
                row[j] = Math.min(above[j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1), 1 + Math.min(above[j], row[j - 1]));
                if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1]) {
                    row[j] = Math.min(row[j], twoAbove[j - 2] + 1);
                }
                // the rests of both words need at least as many edits as their lengths differ
                least = Math.min(least, row[j] + Math.abs(a.length - i - (b.length - j)));
            }
            if (least > most) {
                return least;
            }
        }
        return row[b.length];
    }

    /** The text as HTML shows it, also in an attribute, with control characters made visible. */
    public static String html(String text) {
        return clean(text)
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("'", "&#39;");
    }

    /** A number of things: {@code 1 rule}, {@code 3 rules}. */
    public static String counted(long number, String thing) {
        return number + " " + thing + (number == 1 ? "" : "s");
    }

    /** Labels as {@code {a=1, b=2}}, sorted by name, the same for equal maps. */
    public static String labels(Map<String, String> labels) {
        return new TreeMap<>(labels).toString();
    }

    /** A number with at most two decimals and without trailing zeros, {@code 89.5} or {@code 85}. */
    public static String number(double value) {
        if (value == Math.rint(value) && Math.abs(value) < 1e15) {
            return Long.toString((long) value);
        }
        if (Math.abs(value) >= 0.1 && Math.abs(value) < 1e15) {
            BigDecimal rounded = BigDecimal.valueOf(value).setScale(2, RoundingMode.HALF_UP);
            return rounded.stripTrailingZeros().toPlainString();
        }
        String text = String.format(Locale.ROOT, Math.abs(value) < 0.1 ? "%.4g" : "%.2f", value);
        return text.contains("e") || !text.contains(".")
                ? text
                : text.replaceAll("(?<!0)0+$", "").replaceAll("\\.$", "");
    }

    /** A duration as in configuration and rules: {@code 30s}, {@code 5m}, {@code 2h}, {@code 1h30m}, {@code 250ms}. */
    public static String duration(Duration duration) {
        long millis = duration.toMillis();
        if (millis < 0) {
            return "-" + duration(duration.negated());
        }
        if (millis == 0) {
            return "0s";
        }
        if (millis % 1000 != 0 && millis < 60_000) {
            return millis < 1000 ? millis + "ms" : number(millis / 1000.0) + "s";
        }
        long seconds = millis / 1000;
        StringBuilder text = new StringBuilder();
        if (seconds >= 86_400) {
            text.append(seconds / 86_400).append('d');
        }
        if (seconds % 86_400 >= 3600) {
            text.append(seconds % 86_400 / 3600).append('h');
        }
        if (seconds % 3600 >= 60) {
            text.append(seconds % 3600 / 60).append('m');
        }
        if (seconds % 60 > 0) {
            text.append(seconds % 60).append('s');
        }
        return text.toString();
    }

    /**
     * Parses {@code 30s}, {@code 10m}, {@code 2h}, {@code 1d}, {@code 250ms} or a sequence such as {@code 1h30m}.
     *
     * @throws IllegalArgumentException naming what was found and what is allowed
     */
    public static Duration duration(String text) {
        var parts = DURATION.matcher(text == null ? "" : text.trim());
        double millis = 0;
        int end = 0;
        while (parts.find() && parts.start() == end) {
            end = parts.end();
            millis += Double.parseDouble(parts.group(1))
                    * switch (parts.group(2)) {
                        case "ms" -> 1;
                        case "s" -> 1000;
                        case "m" -> 60_000;
                        case "h" -> 3_600_000;
                        default -> 86_400_000;
                    };
        }
        if (end == 0 || end != text.trim().length() || millis > 1e14) {
            throw new IllegalArgumentException(quoted(text, 40)
                    + " is not a duration; write a number and a unit, such as 250ms, 30s, 10m, 2h or 1h30m");
        }
        return Duration.ofMillis(Math.round(millis));
    }

    /** A duration as people say it, in whole minutes from two minutes on: {@code 45 seconds}, {@code 8 minutes}. */
    public static String roughly(Duration duration) {
        long seconds = Math.max(0, duration.toSeconds());
        return Quantities.duration(seconds < 120 ? seconds : Math.round(seconds / 60.0) * 60);
    }
}
