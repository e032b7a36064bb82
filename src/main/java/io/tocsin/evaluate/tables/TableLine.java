package io.tocsin.evaluate.tables;

import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.model.Text;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One line of a table among the rules.
 *
 * @param number from 1
 * @param text the line without the spaces at its end
 * @param cells its columns
 * @param separator the character between them
 */
record TableLine(String file, int number, String text, CsvReader.Row cells, char separator) {
    /** Copying from a web page or an address book adds them. The override U+202E is none of them, as it reverses what is shown. */
    private static final Pattern DIRECTION_MARKS =
            Pattern.compile("[\\u061c\\u200e\\u200f\\u202a-\\u202d\\u2066-\\u2069]");

    private static final int MOST_LINES_OF_A_COMMENT = 100;

    /** The header and the rows of a table: its lines without empty ones, comments and the declaration of the separator. */
    static Stream<TableLine> of(String file, String text) {
        String[] lines = DIRECTION_MARKS.matcher(text).replaceAll("").split("\n", -1);
        int first = 0;
        char declared = 0;
        while (first < lines.length && declared == 0) {
            declared = CsvReader.declaredSeparator(lines[first]);
            if (declared == 0 && !isIgnored(lines[first])) {
                break;
            }
            first++;
        }
        char separator = declared != 0 || first == lines.length ? declared : CsvReader.separator(lines[first]);
        joinComments(lines, first, separator);
        return IntStream.range(first, lines.length)
                .filter(index -> !isIgnored(lines[index]))
                .mapToObj(index -> of(file, index + 1, lines[index], separator))
                .filter(line -> !line.cells.isEmpty());
    }

    /**
     * Moves the further lines of each quoted comment into its first one, and leaves them empty. In any other column, quotes that are
     * not closed on their line stay an error, as they would swallow the rows below.
     */
    private static void joinComments(String[] lines, int header, char separator) {
        if (header == lines.length || separator == 0) {
            return;
        }
        List<String> names = List.of();
        for (int i = header; i < lines.length; i++) {
            if (names.isEmpty() && !isIgnored(lines[i])) {
                CsvReader.Row row = CsvReader.row(lines[i], separator);
                names = row.isEmpty() ? names : row.values();
            } else if (!isIgnored(lines[i]) && lines[i].indexOf('"') >= 0) {
                CsvReader.Row row = CsvReader.row(lines[i], separator);
                int last = row.values().size() - 1;
                if (has(row, CsvReader.FlawKind.NOT_CLOSED)
                        && last < names.size()
                        && RouteColumn.of(names.get(last)) == RouteColumn.COMMENT) {
                    join(lines, i, separator);
                }
            }
        }
    }

    private static void join(String[] lines, int first, char separator) {
        StringBuilder joined = new StringBuilder(lines[first]);
        for (int last = first + 1; last < Math.min(lines.length, first + MOST_LINES_OF_A_COMMENT); last++) {
            joined.append(' ').append(lines[last]);
            // an odd number of quotes closes the cell
            if (lines[last].chars().filter(c -> c == '"').count() % 2 == 1) {
                if (!has(CsvReader.row(joined.toString(), separator), CsvReader.FlawKind.TEXT_AFTER_QUOTES)) {
                    lines[first] = joined.toString();
                    Arrays.fill(lines, first + 1, last + 1, "");
                }
                return;
            }
        }
    }

    private static boolean has(CsvReader.Row row, CsvReader.FlawKind flaw) {
        return row.flaw() != null && row.flaw().kind() == flaw;
    }

    /** Spreadsheets put a comment into quotes. */
    private static boolean isIgnored(String line) {
        String text = line.stripLeading();
        return text.isEmpty() || text.startsWith("#") || text.startsWith("\"#");
    }

    private static TableLine of(String file, int number, String text, char separator) {
        // a tab at the end is an empty column
        String line = separator == '\t' ? text : text.stripTrailing();
        return new TableLine(file, number, line, CsvReader.row(line, separator), separator);
    }

    /** The same without the empty cells beyond a number of columns. */
    TableLine upTo(int columns) {
        return new TableLine(file, number, text, cells.upTo(columns), separator);
    }

    /** The same, in which a quote in the middle of a column is text. */
    TableLine withQuotesAsText() {
        return cells.flaw() == null || cells.flaw().kind() != CsvReader.FlawKind.INSIDE_VALUE
                ? this
                : new TableLine(file, number, text, new CsvReader.Row(cells.values(), cells.starts(), null), separator);
    }

    /** The error that it has another number of columns than the header, with a hint for too many. */
    RuleProblem wrongSize(int columns, String hintForMore) {
        return problem(
                Math.min(size(), columns),
                "the row has " + Text.counted(size(), "column") + ", it needs " + columns,
                size() > columns ? hintForMore : "a column that is not needed stays empty between its commas");
    }

    String cell(int column) {
        return cells.values().get(column);
    }

    int size() {
        return cells.values().size();
    }

    /** A problem with a column, or at the end of the line if it has fewer. */
    RuleProblem problem(int column, String what, String hint) {
        return problemAt(column < size() ? cells.starts().get(column) : text.length(), what, hint);
    }

    /** Why the line cannot be split into columns; null if it can. */
    RuleProblem syntaxError() {
        boolean clean = Text.isClean(text);
        for (int i = 0; !clean && i < text.length(); i += Character.charCount(text.codePointAt(i))) {
            String character = Character.toString(text.codePointAt(i));
            if (!Text.isClean(character) && !character.equals("\t")) {
                return problemAt(
                        i, "the character " + Text.clean(character) + " is not allowed in a table", "remove it");
            }
        }
        CsvReader.Flaw flaw = cells.flaw();
        if (flaw == null) {
            return null;
        }
        return switch (flaw.kind()) {
            case INSIDE_VALUE ->
                problemAt(
                        flaw.at(),
                        "a quote in the middle of a column",
                        "put the whole column into quotes, or remove it");
            case TEXT_AFTER_QUOTES ->
                problemAt(
                        flaw.at(),
                        "something follows the closing quotes",
                        "a " + (separator == CsvReader.COMMA ? "comma" : "separator") + " ends the column");
            case NOT_CLOSED ->
                problemAt(flaw.at(), "the quotes are not closed on their line", "write \" at the end of the column");
        };
    }

    private RuleProblem problemAt(int offset, String what, String hint) {
        return RuleProblem.error(file, number, text.codePointCount(0, offset) + 1, what, hint);
    }
}
