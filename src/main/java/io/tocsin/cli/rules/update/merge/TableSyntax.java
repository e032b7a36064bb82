package io.tocsin.cli.rules.update.merge;

import io.tocsin.evaluate.tables.CsvReader;
import io.tocsin.evaluate.tables.TableText;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Cuts tables into rows, and merges a row cell by cell. It brings all versions to the same columns and separator, so that neither a new
 * column of ours nor the site's spreadsheet changes a row.
 */
final class TableSyntax implements Syntax {
    /** The columns that say what a row is about. The others say what it does. */
    private static final List<String> IDENTITY =
            List.of("alert", "severity", "metric", "node", "labels", "window", "direction");

    /** As many as the reader of tables allows a comment in quotes. */
    private static final int MOST_LINES_OF_A_ROW = 100;

    private static final String HEADER = "the header row";

    private final char separator;
    private final List<String> columns;

    /** A row as it is written. */
    private record Line(Gap above, String text, List<String> cells) {}

    /** The header and the rows of one version, and what follows them. */
    private record Table(char separator, List<Line> lines, Gap end) {
        List<String> columns() {
            return lines.isEmpty()
                    ? List.of()
                    : lines.get(0).cells.stream()
                            .map(name -> name.toLowerCase(Locale.ROOT))
                            .toList();
        }
    }

    /** Writes rows as the first table does, followed by the columns that only the second has. */
    TableSyntax(String first, String second) throws Conflict {
        Table leading = read(first);
        separator = leading.separator;
        Set<String> names = new LinkedHashSet<>(leading.columns());
        names.addAll(read(second).columns());
        columns = List.copyOf(names);
    }

    /** Keeps the site's columns and separator if it has chosen others than the base, and else takes ours. */
    static TableSyntax forMerge(String base, String site, String ours) throws Conflict {
        Table former = read(base);
        Table edited = read(site);
        boolean asBase =
                edited.separator == former.separator && edited.columns().equals(former.columns());
        return asBase && !ours.isEmpty() ? new TableSyntax(ours, site) : new TableSyntax(site, ours);
    }

    private static Table read(String text) throws Conflict {
        List<Line> lines = new ArrayList<>();
        List<String> comments = new ArrayList<>();
        StringBuilder blanks = new StringBuilder();
        char separator = 0;
        int aboveHeader = new TableText("", text).linesAboveHeader();
        for (Iterator<String> rest = List.of(text.split("\n", -1)).iterator(); rest.hasNext(); ) {
            String line = rest.next();
            boolean title = aboveHeader-- > 0;
            char declared = CsvReader.declaredSeparator(line);
            if (!line.isBlank()) {
                if (title || declared != 0 || Gap.bare(line).isEmpty() || line.matches("\\s*\"?#.*")) {
                    separator = separator == 0 ? declared : separator;
                    comments.add(blanks + line);
                } else {
                    separator = separator == 0 ? CsvReader.separator(line) : separator;
                    lines.add(row(new Gap(List.copyOf(comments), blanks.toString()), line, rest, separator));
                    comments.clear();
                }
                blanks.setLength(0);
            }
            blanks.append(rest.hasNext() ? "\n" : "");
        }
        return new Table(separator == 0 ? CsvReader.COMMA : separator, lines, new Gap(comments, blanks.toString()));
    }

    /** A cell in quotes may go on in the following lines. */
    private static Line row(Gap above, String first, Iterator<String> rest, char separator) throws Conflict {
        String text = first;
        for (int lines = 1; ; lines++, text += "\n" + rest.next()) {
            CsvReader.Row row = CsvReader.row(text, separator);
            if (row.flaw() == null || row.flaw().kind() != CsvReader.FlawKind.NOT_CLOSED) {
                return new Line(above, text, row.upTo(0).values());
            }
            if (!rest.hasNext() || lines == MOST_LINES_OF_A_ROW) {
                throw new Conflict("a quote is not closed in the row " + first);
            }
        }
    }

    @Override
    public List<Part> cut(String text) throws Conflict {
        Table table = read(text);
        List<String> own = table.columns();
        boolean asWritten = table.separator == separator && own.equals(columns);
        List<Part> parts = new ArrayList<>();
        for (Line line : table.lines) {
            if (line.cells.size() > own.size()) {
                throw new Conflict("the header has no column for the last cell of the row " + line.text);
            }
            List<String> cells = parts.isEmpty()
                    ? columns
                    : columns.stream()
                            .map(own::indexOf)
                            .map(at -> at < 0 || at >= line.cells.size() ? "" : line.cells.get(at))
                            .toList();
            String code = asWritten ? line.text : written(cells);
            parts.add(
                    parts.isEmpty()
                            ? new Part(HEADER, HEADER, null, line.above, code, cells, Set.of())
                            : part(line.above, code, cells));
        }
        parts.add(Part.end(table.end));
        return parts;
    }

    private Part part(Gap above, String code, List<String> cells) {
        String key = IDENTITY.stream().map(name -> cell(cells, name)).collect(Collectors.joining("\0"));
        String alert = cell(cells, "alert").isEmpty() ? cell(cells, "metric") : cell(cells, "alert");
        String details = Stream.of(cell(cells, "severity"), cell(cells, "node"))
                .filter(one -> !one.isEmpty() && !one.equals("*"))
                .collect(Collectors.joining(", "));
        Set<String> traits = IntStream.range(0, cells.size())
                .filter(at -> !cells.get(at).isEmpty())
                .mapToObj(at -> columns.get(at) + "=" + cells.get(at))
                .collect(Collectors.toSet());
        String title = "the row " + alert + (details.isEmpty() ? "" : " (" + details + ")");
        return new Part(key, title, alert, above, code, cells, traits);
    }

    private String cell(List<String> cells, String column) {
        return columns.contains(column) ? cells.get(columns.indexOf(column)) : "";
    }

    @Override
    public String merged(Part base, Part site, Part ours) throws Conflict {
        List<String> cells = new ArrayList<>();
        for (int at = 0; at < site.words().size(); at++) {
            String former = base.words().get(at);
            String edited = site.words().get(at);
            String shipped = ours.words().get(at);
            if (!edited.equals(former) && !shipped.equals(former) && !edited.equals(shipped)) {
                throw new Conflict("you have changed the " + columns.get(at) + " of " + site.title() + " to \"" + edited
                        + "\", and we to \"" + shipped + "\"");
            }
            cells.add(edited.equals(former) ? shipped : edited);
        }
        return cells.equals(site.words()) ? site.code() : cells.equals(ours.words()) ? ours.code() : written(cells);
    }

    @Override
    public List<String> commentsInside(Part site, Part base) {
        return List.of();
    }

    private String written(List<String> cells) {
        return cells.stream()
                .map(cell -> cell.chars().anyMatch(c -> c == separator || c == '"' || c == '\n')
                        ? '"' + cell.replace("\"", "\"\"") + '"'
                        : cell)
                .collect(Collectors.joining(String.valueOf(separator)));
    }
}
