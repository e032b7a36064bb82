package io.tocsin.evaluate.parse;

import io.tocsin.display.RuleInfo;
import java.util.ArrayList;
import java.util.List;

/**
 * One element of the left side of a rule as written: a pattern, {@code not}, {@code exists}, an accumulate or a group.
 *
 * @param text the text without comments, with its line ends
 * @param line the line of the file on which it begins
 */
public record RuleElement(String text, int line) {
    /** The elements of a rule, with the values of constants as the compiler gets them; each ends with the bracket that closes it. */
    public static List<RuleElement> of(RuleInfo rule) {
        DrlText written = new DrlText(rule.ref().file(), rule.text());
        String inlined = new RuleFunctions(List.of(written))
                .inlined(written, 0, rule.text().length());
        DrlText text = new DrlText(rule.ref().file(), inlined);
        int start = text.find("when", 0, inlined.length()) + "when".length();
        int then = text.find("then", start, inlined.length());
        List<RuleElement> elements = new ArrayList<>();
        for (int i = start; i < then; i++) {
            if (text.code().charAt(i) == '(') {
                i = text.closing(i, then);
                // alternatives are compiled into one element
                if (text.find("or", i + 1, then) != text.skipSpaces(i + 1, then)) {
                    elements.add(of(rule, text, start, i + 1));
                    start = i + 1;
                }
            }
        }
        return elements;
    }

    private static RuleElement of(RuleInfo rule, DrlText text, int from, int end) {
        int start = text.skipSpaces(from, end);
        if (text.find("and", start, end) == start) {
            start = text.skipSpaces(start + "and".length(), end);
        }
        String written =
                text.uncommented().subSequence(start, end).toString().replaceAll("(?m)(?<![ \\t])[ \\t]++$", "");
        return new RuleElement(written, rule.ref().line() + text.line(start) - 1);
    }

    /** The text on one line. */
    public String oneLine() {
        return oneLine(text);
    }

    /** A text on one line, with single spaces. */
    public static String oneLine(String text) {
        return text.strip().replaceAll("\\s+", " ");
    }

    /** Where a part of the element begins, whatever the spaces in it; -1 if it does not contain the part. */
    public int offset(String part) {
        String[] words = part.strip().split("\\s+");
        int at = text.indexOf(words[0]);
        while (at >= 0 && (at > 0 && isInName(text.charAt(at - 1)) || !isAt(at, words))) {
            at = text.indexOf(words[0], at + 1);
        }
        return at;
    }

    private static boolean isInName(char c) {
        return c == '.' || c == '$' || c == '_' || c < 128 && Character.isLetterOrDigit(c);
    }

    /** Whether some words follow one another from an offset on, with spaces or line ends between them. */
    private boolean isAt(int offset, String... words) {
        int at = offset;
        for (int i = 0; i < words.length; i++) {
            int spaces = at;
            while (i > 0 && at < text.length() && Character.isWhitespace(text.charAt(at))) {
                at++;
            }
            if (i > 0 && at == spaces || !text.startsWith(words[i], at)) {
                return false;
            }
            at += words[i].length();
        }
        return true;
    }

    /**
     * The line of the file on which a part of the element begins.
     *
     * @param offset of the part; if it is negative, the line of the element is returned
     */
    public int line(int offset) {
        int lines = line;
        for (int end = text.indexOf('\n'); end >= 0 && end < offset; end = text.indexOf('\n', end + 1)) {
            lines++;
        }
        return lines;
    }
}
