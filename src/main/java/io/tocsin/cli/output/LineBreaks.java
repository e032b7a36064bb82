package io.tocsin.cli.output;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Breaks a line, which may have colours, so that it fits a terminal and loses nothing. */
public final class LineBreaks {
    private static final Pattern COLOUR = Pattern.compile("\u001b\\[[\\d;]*m");
    private static final Pattern WORD = Pattern.compile("( *+)([^ ]++)");
    private static final Pattern GAP = Pattern.compile(" {2,}");

    private LineBreaks() {}

    /**
     * Breaks a line at blanks. A longer word stays whole, so that an address or an id can be copied. Further lines are indented
     * like the text that they continue, which begins after the last gap of two blanks in the first third of the width.
     */
    public static List<String> fit(String line, int width) {
        if (columns(line) <= width) {
            return List.of(line);
        }
        int indent = indent(line, width);
        List<String> lines = new ArrayList<>();
        StringBuilder current = new StringBuilder();
        int used = 0;
        for (Matcher word = WORD.matcher(line); word.find(); ) {
            int blanks = word.group(1).length();
            int length = columns(word.group(2));
            if (used > indent && length > 0 && used + blanks + length > width) {
                lines.add(current.toString());
                current.setLength(0);
                used = 0;
                blanks = indent;
            }
            current.append(" ".repeat(blanks)).append(word.group(2));
            used += blanks + length;
        }
        lines.add(current.toString());
        return lines;
    }

    /** Whether all lines fit. */
    public static boolean allFit(List<String> lines, int width) {
        return lines.stream().allMatch(line -> columns(line) <= width);
    }

    private static int indent(String line, int width) {
        String text = plain(line);
        int indent = text.length() - text.stripLeading().length();
        for (Matcher gap = GAP.matcher(text); gap.find() && gap.end() <= width / 3; ) {
            indent = gap.end();
        }
        return indent;
    }

    private static int columns(String text) {
        return Columns.of(plain(text));
    }

    private static String plain(String text) {
        return COLOUR.matcher(text).replaceAll("");
    }
}
