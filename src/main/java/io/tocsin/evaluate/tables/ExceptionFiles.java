package io.tocsin.evaluate.tables;

import io.tocsin.evaluate.exceptions.ExceptionRow;
import io.tocsin.evaluate.exceptions.ExceptionTable;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.model.DidYouMean;
import io.tocsin.model.Limit;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Text;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The tables of exceptions among the rules, read and checked as one table. Rows with a mistake in a cell are left out. */
public final class ExceptionFiles {
    static final List<String> COLUMNS =
            List.of("alert", "severity", "node", "labels", "limit", "hold", "becomes", "comment");

    @Limit("rows of all tables of limit exceptions")
    private static final int MOST_ROWS = 5_000;

    /** Errors of more rows have one cause, which the first of them show. */
    private static final int MOST_ERRORS = 100;

    private final List<RuleProblem> problems = new ArrayList<>();
    private final List<ExceptionRow> rows = new ArrayList<>();
    private final ExceptionTable table;
    private final Map<String, List<RaisedAlert>> byType;
    private int errors;

    /**
     * Reads tables by file name; they count in the order of these names.
     *
     * @param raised what the enabled rules and the rows of limit tables raise
     */
    public ExceptionFiles(Map<String, String> texts, List<RaisedAlert> raised) {
        byType = raised.stream().collect(Collectors.groupingBy(RaisedAlert::alertType));
        new TreeMap<>(texts).forEach((file, text) -> read(file, RuleFolder.normal(text)));
        ExceptionCheck check = new ExceptionCheck(rows, byType);
        for (int i = 0; i < rows.size() && errors < MOST_ERRORS; i++) {
            report(check.problem(rows.get(i)));
        }
        Map<String, List<ExceptionTable.Raised>> byRule = new HashMap<>();
        raised.forEach(one -> byRule.computeIfAbsent(one.rule().name(), any -> new ArrayList<>(1))
                .add(new ExceptionTable.Raised(one.alertType(), one.severity(), one.limit(), one.keepsOpen())));
        table = new ExceptionTable(rows, byRule);
    }

    /**
     * Whether a file is a table of exceptions: it has the column {@code alert} or {@code becomes} or the name {@code exceptions.csv},
     * and none of the columns by which limit tables and tables of routes are known.
     */
    public static boolean isTable(String file, String text) {
        if (!RuleFolder.isTable(file)) {
            return false;
        }
        List<String> header = new TableText(file, RuleFolder.normal(text)).columns();
        return (header.contains("alert") || header.contains("becomes") || ("/" + file).endsWith("/exceptions.csv"))
                && header.stream().noneMatch(List.of("metric", "direction", "receivers")::contains);
    }

    private void read(String file, String text) {
        TableText written = new TableText(file, text);
        written.skippedRows().forEach(this::report);
        Iterator<TableLine> lines = written.lines().iterator();
        if (!lines.hasNext()) {
            report(RuleProblem.error(file, 1, 1, "the table has no header row", "write " + String.join(",", COLUMNS)));
            return;
        }
        TableLine header = lines.next().upTo(1);
        RuleProblem inHeader = problemOf(header);
        report(inHeader);
        while (inHeader == null && lines.hasNext() && errors < MOST_ERRORS) {
            TableLine line = lines.next().upTo(header.size()).withQuotesAsText();
            if (rows.size() == MOST_ROWS) {
                report(line.problem(
                        0, "more than " + MOST_ROWS + " rows", "select several nodes by a label or with *"));
                return;
            }
            if (line.syntaxError() != null) {
                report(line.syntaxError());
            } else if (!hasAllCells(line, written.columns())) {
                report(line.wrongSize(header.size(), "put a cell that contains the separator into quotes"));
            } else {
                new ExceptionRowParser(line, written.columns(), byType, this::report)
                        .row()
                        .ifPresent(rows::add);
            }
        }
    }

    /** Only a comment may be left out: in a row that lacks another comma, a value would select or change the wrong thing. */
    private static boolean hasAllCells(TableLine line, List<String> columns) {
        return line.size() == columns.size()
                || line.size() == columns.size() - 1 && columns.get(line.size()).equals("comment");
    }

    private static RuleProblem problemOf(TableLine header) {
        List<String> names = TableText.columns(header);
        for (int i = 0; header.syntaxError() == null && i < names.size(); i++) {
            String name = names.get(i);
            if (!COLUMNS.contains(name)) {
                return header.problem(
                        i,
                        "unknown column " + Text.quoted(name, 60),
                        DidYouMean.hintWithAll(name, COLUMNS).substring(2));
            }
            if (names.indexOf(name) < i && !name.equals(LimitColumns.COMMENT)) {
                return header.problem(i, "the column " + name + " is there twice", "join them");
            }
        }
        return header.syntaxError();
    }

    private void report(RuleProblem problem) {
        if (problem != null) {
            problems.add(problem);
            errors += problem.warning() ? 0 : 1;
        }
    }

    /** The errors and warnings. */
    public List<RuleProblem> problems() {
        return problems;
    }

    /** The nodes that rows select. */
    public List<ExternalReference> references() {
        return rows.stream()
                .filter(row -> row.selector().cells().containsKey("node"))
                .map(row -> new ExternalReference(
                        ExternalReference.Kind.NODE, row.selector().cells().get("node"), row.file(), row.line(), 1))
                .toList();
    }

    /** Adds the types, nodes and labels that the rows name. */
    public void addNames(RowNames names) {
        for (ExceptionRow row : rows) {
            ExceptionSelector selector = ExceptionSelector.of(row);
            RuleRef place = new RuleRef("", row.file(), row.line());
            names.addPatterns("", RowNames.TYPE, place, selector.alert().text());
            names.addPatterns("", RowNames.NODE, place, selector.node().text());
            selector.labels().matchers().forEach(matcher -> names.addMatcher("", matcher, place));
        }
    }

    /** The rows that can be read. */
    public ExceptionTable table() {
        return table;
    }
}
