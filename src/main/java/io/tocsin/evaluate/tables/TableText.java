package io.tocsin.evaluate.tables;

import io.tocsin.evaluate.parse.RuleProblem;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the header and the rows in the text of a table, among its title, comments and empty lines. */
public final class TableText {
    /** Copying from a web page or an address book adds them. The override U+202E is none of them, as it reverses what is shown. */
    private static final Pattern DIRECTION_MARKS =
            Pattern.compile("[\\u061c\\u200e\\u200f\\u202a-\\u202d\\u2066-\\u2069]");

    private static final int MOST_LINES_OF_A_COMMENT = 100;
    private static final int MOST_LINES_OF_A_TITLE = 20;
    private static final int MOST_PROBLEMS = 100;

    private final String file;
    private final String[] lines;
    private final char separator;

    /** The index of the first line that is no comment and does not declare the separator. */
    private final int first;

    /** The index of the header; the number of lines if there is none. */
    private final int header;

    private final List<String> columns;

    /** For a text with {@code \n} as line end. */
    public TableText(String file, String text) {
        this.file = file;
        this.lines = DIRECTION_MARKS.matcher(text).replaceAll("").split("\n", -1);
        int start = 0;
        char declared = 0;
        while (start < lines.length && declared == 0) {
            declared = CsvReader.declaredSeparator(lines[start]);
            if (declared == 0 && !isIgnored(lines[start])) {
                break;
            }
            start++;
        }
        this.first = start;
        this.header = findHeader(declared);
        this.separator = header < lines.length ? separatorOf(header, declared) : CsvReader.COMMA;
        this.columns = header < lines.length ? columns(line(header).upTo(1)) : List.of();
        joinComments();
    }

    /** The name of a column in lower case; the usual names of a column for remarks are {@code comment}. */
    static String column(String written) {
        String name = written.toLowerCase(Locale.ROOT);
        return name.equals("remarks") || name.equals("notes") ? LimitColumns.COMMENT : name;
    }

    static List<String> columns(TableLine header) {
        return header.cells().values().stream().map(TableText::column).toList();
    }

    /** The first line that names two columns, as a title may be one such word. Only {@code receivers} is a header by itself. */
    private int findHeader(char declared) {
        List<TableLine> top = IntStream.range(first, lines.length)
                .filter(index -> !isIgnored(lines[index]))
                .mapToObj(index -> TableLine.of(file, index + 1, lines[index], separatorOf(index, declared)))
                .filter(line -> !line.cells().isEmpty())
                .limit(MOST_LINES_OF_A_TITLE + 1)
                .toList();
        return Stream.<Predicate<List<String>>>of(
                        names -> names.stream().filter(TableText::isColumn).count() > 1,
                        names -> names.contains(RouteColumn.RECEIVERS.wire()),
                        names -> true)
                .flatMap(isHeader -> top.stream().filter(line -> isHeader.test(columns(line))))
                .findFirst()
                .map(line -> line.number() - 1)
                .orElse(lines.length);
    }

    private static boolean isColumn(String name) {
        return RouteColumn.of(name) != null || LimitColumns.ALL.contains(name) || ExceptionFiles.COLUMNS.contains(name);
    }

    private char separatorOf(int index, char declared) {
        return declared != 0 ? declared : CsvReader.separator(lines[index]);
    }

    /** How many lines stand above the header. */
    public int linesAboveHeader() {
        return header;
    }

    /** The names in the header, as {@link #column} gives them; none without a header. */
    List<String> columns() {
        return columns;
    }

    /** The header and the rows. */
    Stream<TableLine> lines() {
        return filled(header, lines.length);
    }

    private Stream<TableLine> filled(int from, int to) {
        return IntStream.range(from, to)
                .filter(index -> !isIgnored(lines[index]))
                .mapToObj(this::line)
                .filter(line -> !line.cells().isEmpty());
    }

    private TableLine line(int index) {
        return TableLine.of(file, index + 1, lines[index], separator);
    }

    /** The lines that look like rows and do not count: an error above the header, and a warning for a comment such as {@code #4711}. */
    List<RuleProblem> skippedRows() {
        Stream<RuleProblem> above = filled(first, header)
                .filter(this::looksLikeRow)
                .map(line -> line.problem(
                        0,
                        "a row stands above the header, which is in line " + (header + 1),
                        "move it below the header, or begin it with # if it is a title"));
        Stream<RuleProblem> hidden = IntStream.range(
                        header, columns.indexOf(LimitColumns.COMMENT) == 0 ? lines.length : 0)
                .filter(index -> isIgnored(lines[index]))
                .mapToObj(index -> line(index).upTo(columns.size()))
                .filter(line -> looksLikeRow(line) && line.size() <= columns.size())
                .map(line -> line.problem(
                                0,
                                "the line has all cells of a row, but does not count, as it begins with #",
                                "write a word before the #, or delete the line")
                        .asWarning());
        return Stream.concat(above, hidden).limit(MOST_PROBLEMS).toList();
    }

    /** A spreadsheet fills up a title or a comment with empty cells. */
    private boolean looksLikeRow(TableLine line) {
        return line.size() >= fewestCells() && line.upTo(1).size() > 1;
    }

    /** A row may leave out a comment at its end, and in a limit table any optional cells. */
    private int fewestCells() {
        return columns.containsAll(LimitColumns.REQUIRED)
                ? LimitColumns.REQUIRED.stream()
                                .mapToInt(columns::indexOf)
                                .max()
                                .orElseThrow()
                        + 1
                : columns.size() - (columns.get(columns.size() - 1).equals(LimitColumns.COMMENT) ? 1 : 0);
    }

    /**
     * Moves the further lines of each quoted comment into its first one, and leaves them empty. In any other column, quotes that are
     * not closed on their line stay an error, as they would swallow the rows below.
     */
    private void joinComments() {
        for (int i = header + 1; i < lines.length; i++) {
            if (!isIgnored(lines[i]) && lines[i].indexOf('"') >= 0) {
                CsvReader.Row row = CsvReader.row(lines[i], separator);
                int last = row.values().size() - 1;
                if (has(row, CsvReader.FlawKind.NOT_CLOSED)
                        && last < columns.size()
                        && columns.get(last).equals(LimitColumns.COMMENT)) {
                    join(i);
                }
            }
        }
    }

    private void join(int first) {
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
}
