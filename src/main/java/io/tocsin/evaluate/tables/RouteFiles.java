package io.tocsin.evaluate.tables;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.parse.RuleFile;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.routes.EscalationStep;
import io.tocsin.evaluate.routes.FallbackWarning;
import io.tocsin.evaluate.routes.RouteRow;
import io.tocsin.evaluate.routes.RouteTable;
import io.tocsin.evaluate.routes.RowRouting;
import io.tocsin.evaluate.routes.RowTarget;
import io.tocsin.model.DidYouMean;
import io.tocsin.model.Limit;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The tables of routes among the rules, read and checked as one table. Rows with a mistake in a cell are left out. */
public final class RouteFiles {
    @Limit("rows of all tables of routes")
    private static final int MOST_ROWS = 5_000;

    /** Errors of more rows have one cause, which the first of them show. */
    private static final int MOST_ERRORS = 100;

    private final List<RuleProblem> problems = new ArrayList<>();
    private final List<RouteRow> rows = new ArrayList<>();
    private final List<ExternalReference> references = new ArrayList<>();

    /** How many rows have each name. */
    private final Map<String, Integer> names = new HashMap<>();

    private final Map<RuleRef, RouteRowParser> parsers = new LinkedHashMap<>();
    private final RouteTable table;
    private int errors;

    /** Reads tables by file name, such as {@code routing/teams.csv}; they count in the order of these names. */
    public RouteFiles(Map<String, String> texts) {
        new TreeMap<>(texts).forEach((file, text) -> read(file, RuleFolder.normal(text)));
        table = new RouteTable(rows);
        for (int i = 0; i < rows.size() && errors < MOST_ERRORS; i++) {
            check(rows.get(i));
        }
        FallbackWarning.rows(table)
                .forEach(row -> references.add(new ExternalReference(
                        ExternalReference.Kind.FALLBACK,
                        FallbackWarning.ROTA,
                        row.rule().file(),
                        row.rule().line(),
                        1)));
        rows.stream()
                .filter(RouteFiles::takesAllCriticalAlerts)
                .findFirst()
                .map(RouteRow::rule)
                .ifPresent(row -> references.add(
                        new ExternalReference(ExternalReference.Kind.CATCH_ALL, "", row.file(), row.line(), 1)));
    }

    /** A row that names only the log leaves critical alerts their default routing. */
    private static boolean takesAllCriticalAlerts(RouteRow row) {
        return row.condition().matchesEvery(Severity.CRITICAL)
                && (row.target().notifies() || row.target().receivers().isEmpty());
    }

    /**
     * Whether a file is a table of routes: its header has the column {@code receivers}. So that a mistake there gets the right
     * message, any other table in {@code routing/} is one too, unless it has the column {@code metric} of limit tables.
     */
    public static boolean isTable(String file, String text) {
        if (!RuleFolder.isTable(file)) {
            return false;
        }
        List<String> header = new TableText(file, RuleFolder.normal(text)).columns();
        return header.contains(RouteColumn.RECEIVERS.wire())
                || RuleFile.family(file).equals("routing") && !header.contains("metric");
    }

    private void read(String file, String text) {
        TableText written = new TableText(file, text);
        written.skippedRows().forEach(this::report);
        Iterator<TableLine> lines = written.lines().iterator();
        if (!lines.hasNext()) {
            report(RuleProblem.error(
                    file, 1, 1, "the table has no header row", "write one such as labels,severity,receivers"));
            return;
        }
        TableLine header = lines.next().upTo(1);
        Map<RouteColumn, Integer> columns = columns(header);
        if (columns != null && !lines.hasNext()) {
            report(header.problem(0, "the table has no row below its header", "write one, or delete the file")
                    .asWarning());
        }
        while (columns != null && lines.hasNext()) {
            TableLine line = lines.next().upTo(header.size()).withQuotesAsText();
            if (rows.size() == MOST_ROWS) {
                report(line.problem(0, "more than " + MOST_ROWS + " rows", "give several values one row: team=~a|b"));
                return;
            }
            if (errors >= MOST_ERRORS) {
                report(line.problem(0, "the rows from here on are not read, after " + MOST_ERRORS + " errors", ""));
                return;
            }
            read(line, header, columns);
        }
    }

    /** The position of each column; null if the header has an error, as every row would be wrong then. */
    private Map<RouteColumn, Integer> columns(TableLine header) {
        Map<RouteColumn, Integer> columns = new EnumMap<>(RouteColumn.class);
        RuleProblem problem = header.syntaxError();
        for (int i = 0; problem == null && i < header.size(); i++) {
            String name = header.cell(i);
            RouteColumn column = RouteColumn.of(name);
            if (column == null && !name.isEmpty()) {
                problem = header.problem(
                        i,
                        "unknown column \"" + Text.cut(name, 60) + "\"",
                        DidYouMean.hintWithAll(name, RouteColumn.NAMES).substring(2));
            } else if (column != null && columns.put(column, i) != null && column != RouteColumn.COMMENT) {
                problem = header.problem(i, "the column " + column.wire() + " is there twice", "join them");
            }
        }
        if (problem == null && !columns.containsKey(RouteColumn.RECEIVERS)) {
            problem = header.problem(header.size(), "the column receivers is missing", "add it to the header");
        }
        if (problem != null) {
            report(problem);
        }
        return problem == null ? columns : null;
    }

    private void read(TableLine line, TableLine header, Map<RouteColumn, Integer> columns) {
        RuleProblem unreadable = unreadable(line, header);
        if (unreadable != null) {
            report(unreadable);
            return;
        }
        List<RuleProblem> found = new ArrayList<>();
        RouteRowParser parser = new RouteRowParser(line, columns, found);
        RouteRow row = parser.row(this::unique);
        found.forEach(this::report);
        if (row == null) {
            return;
        }
        rows.add(row);
        parsers.put(row.rule(), parser);
        if (!row.condition().hours().isAlways() && row.condition().hours().zone() == null) {
            refer(ExternalReference.Kind.HOUR, List.of(""), line, columns.get(RouteColumn.HOURS));
        }
        if (row.condition().hours().nameHolidays()) {
            refer(ExternalReference.Kind.HOLIDAY, List.of(""), line, columns.get(RouteColumn.HOURS));
        }
        refer(ExternalReference.Kind.ROW, row.target().receivers(), line, columns.get(RouteColumn.RECEIVERS));
        if (row.target().escalation() != null) {
            for (EscalationStep step : row.target().escalation()) {
                refer(ExternalReference.Kind.ESCALATION, step.to(), line, columns.get(RouteColumn.ESCALATE));
            }
        }
    }

    private static RuleProblem unreadable(TableLine line, TableLine header) {
        if (line.syntaxError() != null) {
            return line.syntaxError();
        }
        if (line.size() != header.size()) {
            return line.wrongSize(header.size(), "put a cell that contains the separator into quotes");
        }
        for (int i = 0; i < line.size(); i++) {
            if (header.cell(i).isEmpty() && !line.cell(i).isEmpty()) {
                return line.problem(i, "column " + (i + 1) + " has no name in the header", "name it, or empty it");
            }
        }
        return null;
    }

    private String unique(String name) {
        int number = names.merge(name, 1, Integer::sum);
        return number == 1 ? name : name + " (" + number + ")";
    }

    private void refer(ExternalReference.Kind kind, List<String> named, TableLine line, int position) {
        int column = line.problem(position, "", "").column();
        named.forEach(name -> references.add(new ExternalReference(kind, name, line.file(), line.number(), column)));
    }

    /** Finds a row that never applies, or does something else than it seems to say. */
    private void check(RouteRow row) {
        List<RouteRow> hiding = table.hiding(row);
        if (!hiding.isEmpty()) {
            report(problem(
                    row,
                    "the row never applies, as its alerts end at " + places(hiding, row),
                    "write the exception above the general row, or yes in that row's column continue"));
            return;
        }
        RowTarget target = row.target();
        List<RouteRow> above = table.moreGeneralAbove(row).stream()
                .filter(other -> other.continues() && other.condition().hours().isAlways())
                .filter(other -> other.condition()
                        .severities()
                        .containsAll(row.condition().severities()))
                .toList();
        boolean critical = row.condition().severities().contains(Severity.CRITICAL);
        if (above.isEmpty()
                && !row.continues()
                && critical
                && target.receivers().equals(List.of(RowRouting.LOG))) {
            report(problem(
                            row,
                            "its critical alerts would reach only the log, so they follow the shipped routing too",
                            "write nobody if that is meant")
                    .asWarning());
        }
        List<RouteRow> escalating = above.stream()
                .filter(other -> other.target().escalation() != null
                        && !other.target().escalation().isEmpty())
                .toList();
        if (List.of().equals(target.escalation()) && !escalating.isEmpty()) {
            report(problem(
                            row,
                            "never has no effect, as its alerts escalate by " + places(escalating, row),
                            "write the exception above the general row")
                    .asWarning());
        }
    }

    private static String places(List<RouteRow> others, RouteRow row) {
        return others.stream()
                .limit(5)
                .map(RouteRow::rule)
                .map(other -> other.file().equals(row.rule().file()) ? "line " + other.line() : other.place())
                .collect(Collectors.joining(" and "));
    }

    private static RuleProblem problem(RouteRow row, String what, String hint) {
        return RuleProblem.error(row.rule().file(), row.rule().line(), 1, what, hint);
    }

    private void report(RuleProblem problem) {
        problems.add(problem);
        errors += problem.warning() ? 0 : 1;
    }

    /** The errors and warnings. */
    public List<RuleProblem> problems() {
        return problems;
    }

    /** The rows that can be read. */
    public RouteTable table() {
        return table;
    }

    /** Adds the clusters, nodes, types and labels that the rows name. */
    public void addNames(RowNames all) {
        parsers.forEach((row, parser) -> parser.addNames(all, row));
    }

    /** The rows as rules; the text of each is its line. */
    public List<RuleInfo> rules() {
        return rows.stream().map(row -> info(row.rule(), row.text())).toList();
    }

    private static RuleInfo info(RuleRef rule, String text) {
        return new RuleInfo(rule, RuleFile.family(rule.file()), "", text);
    }

    /** The names that the rows route and escalate to. */
    public List<ExternalReference> references() {
        return references;
    }
}
