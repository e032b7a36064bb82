package io.tocsin.collect.query;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds a threshold in a PromQL expression without parsing it, so the dialects of other servers pass too. */
final class Comparisons {
    private static final Pattern SET_OPERATOR =
            Pattern.compile("(?i)(?<![\\w:])(and|or|unless)(?![\\w:])(\\s*(?:on|ignoring)\\s*\\( *\\))?");
    private static final Pattern FILTER = Pattern.compile("(?i)(?:[=!]=|[<>]=?+)(?!\\s*bool(?![\\w:]))");
    private static final Pattern PARENTHESES = Pattern.compile("\\s*\\(( *)\\)\\s*");

    /** Deeper parentheses around an operand are not looked into. */
    private static final int MAX_DEPTH = 20;

    private Comparisons() {}

    /**
     * The part of an expression that ends in a comparison which filters the results; empty if there is none. Comparisons with {@code
     * bool}, in the arguments of a function, in a label matcher or in parentheses after {@code and} or {@code unless} do not count.
     */
    static Optional<String> threshold(String expression) {
        return threshold(expression, 0).map(part -> part.strip().replaceAll("\\s+", " "));
    }

    private static Optional<String> threshold(String expression, int depth) {
        String outline = outline(expression);
        Matcher operator = SET_OPERATOR.matcher(outline);
        boolean givesValues = true;
        int from = 0;
        while (true) {
            boolean last = !operator.find();
            int to = last ? outline.length() : operator.start();
            if ((givesValues || last)
                    && FILTER.matcher(outline).region(from, to).find()) {
                return Optional.of(expression.substring(from, to));
            }
            Matcher enclosed = PARENTHESES.matcher(outline).region(from, to);
            Optional<String> inside = givesValues && depth < MAX_DEPTH && enclosed.matches()
                    ? threshold(expression.substring(enclosed.start(1), enclosed.end(1)), depth + 1)
                    : Optional.empty();
            if (inside.isPresent() || last) {
                return inside;
            }
            givesValues = operator.group(1).equalsIgnoreCase("or");
            from = operator.end();
        }
    }

    /** The expression with blanks in the place of comments, strings, and all that stands in brackets of any kind. */
    private static String outline(String expression) {
        char[] outline = expression.toCharArray();
        int depth = 0;
        // the character that ends the present string or comment
        char until = 0;
        boolean escaped = false;
        for (int i = 0; i < outline.length; i++) {
            char c = outline[i];
            boolean shown = false;
            if (until != 0) {
                until = c == until && !escaped ? 0 : until;
                escaped = !escaped && c == '\\' && (until == '"' || until == '\'');
            } else if ("\"'`#".indexOf(c) >= 0) {
                until = c == '#' ? '\n' : c;
            } else if ("({[".indexOf(c) >= 0) {
                shown = depth++ == 0;
            } else if (")}]".indexOf(c) >= 0) {
                shown = --depth == 0;
            } else {
                shown = depth == 0;
            }
            outline[i] = shown ? c : ' ';
        }
        return new String(outline);
    }
}
