package io.tocsin.evaluate.tables;

import io.tocsin.evaluate.exceptions.ExceptionRow;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Sets one column for some alerts in the text of a table of exceptions, whatever its separator and the order of its columns are. */
public final class ExceptionTableEdit {
    private static final String NEW_TABLE = "alert,severity,node,labels,limit,hold,becomes\n";

    private final String column;
    private final List<String> lines;
    private final List<TableLine> table;
    private final List<String> header;
    private final char separator;
    private final Set<List<Object>> done = new HashSet<>();

    /** The cells of the new rows by their columns, by the index of the line before which they go. */
    private final Map<Integer, List<Map<String, String>>> added = new HashMap<>();

    /** @param text a table without errors; null for a new one */
    public ExceptionTableEdit(String file, String text, String column) {
        String present = text == null ? NEW_TABLE : text;
        this.column = column;
        this.lines =
                new ArrayList<>(Arrays.asList((present.endsWith("\n") ? present : present + "\n").split("\n", -1)));
        this.table = new TableText(file, present).lines().toList();
        this.header = TableText.columns(table.get(0).upTo(1));
        this.separator = table.get(0).separator();
    }

    /**
     * Sets the value for the alerts of a selector, unless an earlier call has.
     *
     * @param overridden the row that sets it for them so far; null if there is none, so that the new row goes last
     */
    public void add(ExceptionSelector selector, String value, ExceptionRow overridden) {
        Map<String, String> cells = selector.cells();
        int index = overridden == null ? lines.size() - 1 : overridden.line() - 1;
        if (!done.add(List.of(Map.copyOf(cells), index))) {
            return;
        }
        // beside semicolons, 1.125 could also mean a thousand
        String clear = value.matches("-?[1-9]\\d{0,2}\\.\\d{3}") ? value + "0" : value;
        if (overridden != null
                && selector.covers(ExceptionSelector.of(overridden))
                && lines.get(index).startsWith(overridden.text())) {
            List<String> values =
                    new ArrayList<>(CsvReader.row(overridden.text(), separator).values());
            values.set(header.indexOf(column), clear);
            lines.set(index, row(values));
        } else {
            cells.put(column, clear);
            added.computeIfAbsent(index, any -> new ArrayList<>()).add(cells);
        }
    }

    /** The edited table. Columns that it lacked come first, as a comment at the end of a row may have several lines. */
    public String text() {
        List<String> missing = ExceptionFiles.COLUMNS.stream()
                .filter(name -> !header.contains(name))
                .filter(name ->
                        added.values().stream().flatMap(List::stream).anyMatch(cells -> cells.containsKey(name)))
                .toList();
        List<String> edited = new ArrayList<>(lines);
        for (TableLine line : missing.isEmpty() ? List.<TableLine>of() : table) {
            String cells = line == table.get(0)
                    ? row(missing) + separator
                    : String.valueOf(separator).repeat(missing.size());
            edited.set(line.number() - 1, cells + lines.get(line.number() - 1));
        }
        List<String> columns = new ArrayList<>(missing);
        columns.addAll(header);
        added.forEach((index, rows) -> edited.set(
                index,
                rows.stream()
                                .map(cells -> row(columns.stream()
                                                .map(name -> cells.getOrDefault(name, ""))
                                                .toList()) + "\n")
                                .collect(Collectors.joining())
                        + edited.get(index)));
        return String.join("\n", edited);
    }

    private String row(List<String> cells) {
        return cells.stream()
                .map(cell -> cell.indexOf(separator) < 0 && cell.indexOf('"') < 0
                        ? cell
                        : '"' + cell.replace("\"", "\"\"") + '"')
                .collect(Collectors.joining(String.valueOf(separator)));
    }
}
