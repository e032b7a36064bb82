package io.tocsin.cli.output;

import java.util.ArrayList;
import java.util.List;

/** Measures, pads and cuts text by its width on a terminal. */
public final class Columns {
    private static final int EMOJI_SELECTOR = 0xfe0f;

    private Columns() {}

    /** The number of columns that a text takes in a terminal. */
    public static int of(String text) {
        int width = 0;
        for (int i = 0; i < text.length(); ) {
            int point = text.codePointAt(i);
            i += Character.charCount(point);
            boolean emoji = i < text.length() && text.charAt(i) == EMOJI_SELECTOR;
            width += emoji ? 2 : width(point);
        }
        return width;
    }

    /** Pads a text with spaces. */
    public static String pad(String text, int width) {
        return text + " ".repeat(Math.max(0, width - of(text)));
    }

    /** Cuts a text to a width, with an ellipsis. */
    public static String cut(String text, int width) {
        return of(text) <= width ? text : text.substring(0, fitting(text, width - 1)) + "…";
    }

    /** Breaks a text into lines of a width, at blanks where it has some; the last of {@code maxLines} is cut. */
    static List<String> wrap(String text, int width, int maxLines) {
        List<String> lines = new ArrayList<>();
        String rest = text;
        while (lines.size() < maxLines - 1 && of(rest) > width) {
            int end = fitting(rest, width);
            int blank = rest.lastIndexOf(' ', end);
            end = blank > 0 ? blank : end;
            lines.add(rest.substring(0, end));
            rest = rest.substring(end).stripLeading();
        }
        lines.add(cut(rest, width));
        return lines;
    }

    /** The length of the longest beginning of a text that fits a width. */
    private static int fitting(String text, int width) {
        int end = 0;
        while (end < text.length()) {
            int next = text.offsetByCodePoints(end, 1);
            if (of(text.substring(0, next)) > width) {
                break;
            }
            end = next;
        }
        return end;
    }

    private static int width(int point) {
        if (point == EMOJI_SELECTOR || Character.getType(point) == Character.NON_SPACING_MARK) {
            return 0;
        }
        boolean wide = (point >= 0x1100 && point <= 0x115f)
                || (point >= 0x2e80 && point <= 0xa4cf)
                || (point >= 0xac00 && point <= 0xd7a3)
                || (point >= 0xf900 && point <= 0xfaff)
                || (point >= 0xff00 && point <= 0xff60)
                || (point >= 0x1f300 && point <= 0x1faff)
                || point == 0x2705
                || point == 0x274c
                || point == 0x23eb
                || (point >= 0x20000 && point <= 0x3fffd);
        return wide ? 2 : 1;
    }
}
