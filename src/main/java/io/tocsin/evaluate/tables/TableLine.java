package io.tocsin.evaluate.tables;

import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.model.Text;

/**
 * One line of a table among the rules.
 *
 * @param number from 1
 * @param text the line without the spaces at its end
 * @param cells its columns
 * @param separator the character between them
 */
record TableLine(String file, int number, String text, CsvReader.Row cells, char separator) {
    static TableLine of(String file, int number, String text, char separator) {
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
