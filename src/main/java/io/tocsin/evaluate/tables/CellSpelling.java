package io.tocsin.evaluate.tables;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Text;
import java.util.regex.Pattern;

/**
 * Recognizes valid cells of a table of routes that hardly mean what they say, such as {@code db-1 db-2}. Each result has the form
 * {@code what; hint}, and is null if the cell looks right.
 */
final class CellSpelling {
    private static final Pattern SEPARATOR = Pattern.compile("[\\s;&]++");
    private static final Pattern JOINED_MATCHERS = Pattern.compile("[;&](?:$|[\\w.]++[=!])");

    /** Brackets that contain a colon are an IPv6 address. */
    private static final Pattern EXPRESSION = Pattern.compile("[({^$\\\\]|\\[[^\\[\\]:]*+]");

    private CellSpelling() {}

    /** For the values in the column {@code cluster}, {@code node} or {@code type}. */
    static String ofValues(RouteColumn column, String cell) {
        String label = column == RouteColumn.TYPE ? "alertname" : column.wire();
        if (cell.equals("-")) {
            return literal(column.wire(), cell) + "leave the cell empty to match any";
        }
        for (String part : cell.split("\\|")) {
            String value = part.strip();
            String literal = literal(column.wire(), value);
            if (value.startsWith("!")) {
                return literal + "for an exception write "
                        + matcher(label, value.substring(1).strip()) + " in the column unless";
            }
            if (EXPRESSION.matcher(value).find()) {
                return literal + "for an expression write " + label + "=~" + expression(cell) + " in the column labels";
            }
            if (SEPARATOR.matcher(value).find()) {
                return literal + "for several write " + String.join("|", cell.split("[\\s;&|]++"))
                        + ", or ? for a space that is part of the name";
            }
        }
        return null;
    }

    /** For a matcher whose value is not in quotes. */
    static String ofMatcher(LabelMatcher matcher, String cell) {
        String value = matcher.value();
        String name = matcher.name();
        String literal = name + " is compared with the text \"" + Text.cut(value, 60) + "\"; ";
        String oneOf = name + (matcher.isEqual() ? "=~" : "!~");
        String orQuotes = ", or put the text into quotes";
        if (JOINED_MATCHERS.matcher(value).find()) {
            String apart = SEPARATOR.matcher(cell).replaceAll(" ").strip();
            return literal + "separate matchers by spaces, as in " + Text.cut(apart, 200) + orQuotes;
        }
        if (value.startsWith("!") && matcher.isEqual()) {
            return literal + "for all other values write " + name + (matcher.isRegex() ? "!~" : "!=")
                    + value.substring(1) + orQuotes;
        }
        if (value.contains(";")) {
            return literal + "for one of several values write " + oneOf + value.replace(';', '|') + orQuotes;
        }
        return !matcher.isRegex() && EXPRESSION.matcher(value).find()
                ? literal + "for an expression write " + oneOf + value + orQuotes
                : null;
    }

    private static String literal(String column, String value) {
        return "\"" + Text.cut(value, 60) + "\" matches only a " + column + " with exactly this name; ";
    }

    private static String matcher(String label, String value) {
        return value.contains("*") || value.contains("?") ? label + "=~" + expression(value) : label + "=" + value;
    }

    private static String expression(String values) {
        return Text.cut(values.replace("*", ".*").replace('?', '.'), 200);
    }
}
