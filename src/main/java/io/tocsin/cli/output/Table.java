package io.tocsin.cli.output;

import io.tocsin.model.Text;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Aligns rows in columns. */
public final class Table {
    private static final String GAP = "  ";
    private static final int MIN_LAST_WIDTH = 10;

    private final List<String> header;
    private final List<List<String>> rows = new ArrayList<>();

    /** An empty table with these headings. */
    public Table(String... header) {
        this.header = List.of(header);
    }

    /** Adds a row of cells without colours; their control characters are escaped. */
    public void row(String... cells) {
        List<String> row = new ArrayList<>(List.of(cells));
        row.replaceAll(Text::clean);
        rows.add(row);
    }

    /** The same for values of any type, with a dash for null. */
    public void rowOf(Object... values) {
        row(Stream.of(values).map(value -> Objects.toString(value, "-")).toArray(String[]::new));
    }

    /** Whether there is no row below the header. */
    public boolean isEmpty() {
        return rows.isEmpty();
    }

    /**
     * Formats the table, header first.
     *
     * @param width the total width in columns; the last column is cut to fit; 0 for no limit
     * @param ansi formats the header
     * @param cell formats a padded cell, given its column number
     */
    public List<String> lines(int width, AnsiStyle ansi, BiFunction<Integer, String, String> cell) {
        int[] widths = widths();
        int lastWidth = width == 0 ? Integer.MAX_VALUE : Math.max(MIN_LAST_WIDTH, lastWidth(width));
        List<String> lines = new ArrayList<>();
        lines.add(line(header, widths, lastWidth, (i, text) -> ansi.bold(text)));
        for (List<String> row : rows) {
            lines.add(line(row, widths, lastWidth, cell));
        }
        return lines;
    }

    /** The columns of a total width that are left for the last column; negative if the others need more. */
    public int lastWidth(int width) {
        return width - Arrays.stream(widths()).map(each -> each + GAP.length()).sum();
    }

    /** The widths of all columns but the last. */
    private int[] widths() {
        int[] widths = new int[header.size() - 1];
        for (int i = 0; i < widths.length; i++) {
            widths[i] = Columns.of(header.get(i));
            for (List<String> row : rows) {
                widths[i] = Math.max(widths[i], Columns.of(row.get(i)));
            }
        }
        return widths;
    }

    private static String line(
            List<String> cells, int[] widths, int lastWidth, BiFunction<Integer, String, String> cell) {
        StringBuilder line = new StringBuilder();
        int last = cells.size() - 1;
        for (int i = 0; i < last; i++) {
            line.append(cell.apply(i, Columns.pad(cells.get(i), widths[i]))).append(GAP);
        }
        return line.append(cell.apply(last, Columns.cut(cells.get(last), lastWidth)))
                .toString()
                .stripTrailing();
    }
}
