package io.tocsin.notify.slack;

import io.tocsin.model.Text;
import java.nio.charset.StandardCharsets;

/** Escapes text from outside for Slack, so that it cannot mention anybody, link, format or break the layout. */
final class SlackText {
    private SlackText() {}

    /**
     * Replaces control characters, escapes {@code & < >} (all that Slack requires) and shortens the result to {@code
     * max} characters, ending in an ellipsis. Never splits an entity or a surrogate pair.
     */
    static String escape(String text, int max) {
        String clean = text == null ? "" : Text.clean(text);
        StringBuilder out = new StringBuilder(Math.min(max, clean.length() + 16));
        int keep = 0; // the length to cut back to if the text does not fit, with room for the ellipsis
        for (int i = 0; i < clean.length(); ) {
            int point = clean.codePointAt(i);
            i += Character.charCount(point);
            append(out, point);
            if (out.length() > max) {
                out.setLength(keep);
                return out.append('…').toString();
            }
            if (out.length() < max) {
                keep = out.length();
            }
        }
        return out.toString();
    }

    /** The same within {@code max} bytes of UTF-8. */
    static String escapeWithinBytes(String text, int max) {
        String escaped = escape(text, max);
        for (int bytes = bytes(escaped); bytes > max; bytes = bytes(escaped)) {
            escaped = escape(text, escaped.length() * max / bytes);
        }
        return escaped;
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    /** The same for a text of several lines, which stay lines. */
    static String escapeLines(String text, int max) {
        StringBuilder out = new StringBuilder();
        for (String line : text.lines().toList()) {
            int left = max - out.length() - 1;
            if (left < 1) {
                break;
            }
            out.append(out.isEmpty() ? "" : "\n").append(escape(line, left));
        }
        return out.toString();
    }

    /**
     * A value for a template in Slack's markup. It cannot open or close a link, and where the template has opened one, an invisible
     * character keeps it from becoming a mention. Slack has no escape for the signs of emphasis.
     */
    static String inMarkup(String value) {
        StringBuilder out = new StringBuilder(value.matches("(?s)[!@#].*") ? "\u200b" : "");
        value.codePoints().forEach(point -> append(out, point));
        return out.toString();
    }

    /** Shortens a text in markup to {@code max} characters, without leaving half a link or half an entity. */
    static String cutMarkup(String text, int max) {
        return text.length() <= max ? text : Text.cut(text, max).replaceFirst("(<[^<>]*|&\\w*)…$", "…");
    }

    /** Inline code, in which Slack's markup has no effect; a dash for an empty text. */
    static String code(String text, int max) {
        String value = text == null || text.isBlank() ? "—" : text.replace('`', '\'');
        return "`" + escape(value, max - 2) + "`";
    }

    /** The same for several lines. */
    static String codeBlock(String text, int max) {
        return "```\n" + escapeLines(text.replace('`', '\''), max - 8) + "\n```";
    }

    private static void append(StringBuilder out, int point) {
        switch (point) {
            case '&' -> out.append("&amp;");
            case '<' -> out.append("&lt;");
            case '>' -> out.append("&gt;");
            default -> out.appendCodePoint(point);
        }
    }
}
