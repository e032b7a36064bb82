package io.tocsin.evaluate.rules;

import io.tocsin.model.Limit;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Severity;
import io.tocsin.model.Statistics;
import io.tocsin.model.Text;
import io.tocsin.model.Wire;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the columns of one line of a limit table, and reports each that is wrong. */
final class LimitRowParser {
    private static final String METRIC = "metric";
    private static final String NODE = "node";
    private static final String DIRECTION = "direction";
    private static final String LIMIT = "limit";
    private static final String CLEAR = "clear";
    private static final String HOLD = "hold";
    private static final String SEVERITY = "severity";
    private static final String RUNBOOK = "runbook";
    private static final String LABELS = LimitColumns.LABELS;
    private static final String WINDOW = LimitColumns.WINDOW;

    @Limit("characters of a cell of a limit table")
    private static final int LONGEST_CELL = 200;

    private static final Pattern METRIC_NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_.:/-]*");
    private static final Pattern FORBIDDEN_IN_NODE = Pattern.compile("[^\\p{L}\\p{N}_.:/@+~= *?-]");
    private static final Pattern FORBIDDEN_IN_RUNBOOK = Pattern.compile("[\"\\\\]");
    private static final Pattern NO_RUNBOOK = Pattern.compile("none\\b[\\s:,]*+(.*)");

    private static final Pattern FIGURE_OVER_PERIOD = Pattern.compile("(\\S++)\\s++(?:over\\s++)?+(\\S++)");

    private final TableLine line;
    private final LimitColumns columns;
    private final List<RuleProblem> problems;

    LimitRowParser(TableLine line, LimitColumns columns, List<RuleProblem> problems) {
        this.line = line;
        this.columns = columns;
        this.problems = problems;
    }

    /** The row; to be used only if no error was reported. */
    LimitRow row() {
        String metric = metric();
        NodePattern node = new NodePattern(node());
        LimitLabels labels = labels();
        LimitWindow window = window(metric);
        LimitDirection direction = oneOf(DIRECTION, cell(DIRECTION), LimitDirection.values());
        double limit = number(LIMIT);
        double clear = clear(direction, limit);
        Duration hold = hold();
        Severity severity = oneOf(SEVERITY, cell(SEVERITY), Severity.values());
        String runbook = runbook();
        if (direction == null || severity == null) {
            return null;
        }
        RuleRef place = new RuleRef("", line.file(), line.number());
        return new LimitRow(
                        place, metric, node, labels, window, direction, limit, clear, hold, severity, runbook, text())
                .named();
    }

    /** The row with commas and decimal points, so that it is the same whichever program saved the table. */
    private String text() {
        boolean asWritten = line.separator() == CsvReader.COMMA && !line.text().endsWith(",");
        if (asWritten || !problems.isEmpty()) {
            return line.text();
        }
        List<String> cells = new ArrayList<>();
        for (int column = 0; column < line.size(); column++) {
            String cell = line.cell(column);
            if ((column == columns.of(LIMIT) || column == columns.of(CLEAR)) && !cell.isEmpty()) {
                cell = CsvNumber.plain(cell, line.separator());
            }
            boolean quoted = cell.indexOf(CsvReader.COMMA) >= 0 || cell.startsWith("#");
            cells.add(quoted ? '"' + cell.replace("\"", "\"\"") + '"' : cell);
        }
        while (!cells.isEmpty() && cells.get(cells.size() - 1).isEmpty()) {
            cells.remove(cells.size() - 1);
        }
        return String.join(",", cells);
    }

    private double clear(LimitDirection direction, double limit) {
        double clear = cell(CLEAR).isEmpty() ? limit : number(CLEAR);
        if (direction == LimitDirection.EQUALS && !cell(CLEAR).isEmpty()) {
            report(CLEAR, "clear " + cell(CLEAR) + " with equals", "leave it empty: any other value ends the alert");
        } else if (direction != null && direction.isBad(clear, limit) && clear != limit) {
            report(
                    CLEAR,
                    "clear " + cell(CLEAR) + " is on the bad side of the limit " + cell(LIMIT),
                    direction == LimitDirection.MAX
                            ? "with max it is at or below the limit"
                            : "with min it is at or above it");
        }
        return clear;
    }

    private LimitLabels labels() {
        if (cell(LABELS).isEmpty()) {
            return LimitLabels.ANY;
        }
        try {
            LimitLabels labels = LimitLabels.of(filled(LABELS, ""));
            labels.matchers().stream()
                    .filter(matcher -> !cell(LABELS).contains("\""))
                    .map(matcher -> CellSpelling.ofMatcher(matcher, cell(LABELS)))
                    .filter(Objects::nonNull)
                    .forEach(doubt -> warn(LABELS, doubt, ""));
            return labels;
        } catch (IllegalArgumentException invalid) {
            report(LABELS, "labels: " + invalid.getMessage(), "");
            return LimitLabels.ANY;
        }
    }

    /** Null if the cell is empty or wrong. */
    private LimitWindow window(String metric) {
        Matcher parts = FIGURE_OVER_PERIOD.matcher(cell(WINDOW));
        if (!parts.matches()) {
            if (!cell(WINDOW).isEmpty()) {
                report(
                        WINDOW,
                        "window " + Text.quoted(cell(WINDOW), 60) + " is not a figure and a period",
                        "write mean over 15m, or nothing for the newest reading");
            }
            return null;
        }
        WindowFigure figure = oneOf(WINDOW, parts.group(1), WindowFigure.values());
        boolean ofChecks = metric.equals(Statistics.HEALTH_CHECK);
        if (!ofChecks && (figure == WindowFigure.FAILURES || figure == WindowFigure.FAILURE_SHARE)) {
            report(
                    WINDOW,
                    metric + " has no " + figure.wire(),
                    "only the metric health_check has; for a counter of failures write increase");
        } else if (ofChecks && (figure == WindowFigure.INCREASE || figure == WindowFigure.RATE)) {
            report(WINDOW, "health_check has no " + figure.wire(), "write failures");
        }
        try {
            long period = new WindowSpec(false, metric, "", "", parts.group(2)).periodMillis();
            return figure == null ? null : new LimitWindow(figure, Text.duration(Duration.ofMillis(period)));
        } catch (IllegalArgumentException invalid) {
            report(WINDOW, "window: " + invalid.getMessage(), "");
            return null;
        }
    }

    private String metric() {
        String found = filled(METRIC, "write a figure, such as queue_depth or memory_usage");
        if (!found.isEmpty() && !METRIC_NAME.matcher(found).matches()) {
            report(METRIC, "\"" + found + "\" is not a metric name", "letters, digits and _ . : / -");
        }
        return found;
    }

    private String node() {
        String found = filled(NODE, "write * for every node");
        Matcher forbidden = FORBIDDEN_IN_NODE.matcher(found);
        if (forbidden.find()) {
            report(NODE, "\"" + forbidden.group() + "\" in a node pattern", hintFor(forbidden.group()));
        } else if (found.contains("**")) {
            report(NODE, "** in a node pattern", "one * is any run of characters already");
        } else if (found.contains(" ") || found.equals("-")) {
            String hint = found.equals("-")
                    ? "write * for every node"
                    : "give each node a row, or write ? for a space that is part of the name";
            warn(NODE, "\"" + found + "\" matches only a node with exactly this name", hint);
        }
        return found;
    }

    private static String hintFor(String forbidden) {
        return "* is any run of characters, ? any one"
                + switch (forbidden) {
                    case "!" -> "; for an exception, give that node a row above the general one";
                    case ";", ",", "|", "&" -> "; give each node a row";
                    default -> "";
                };
    }

    private double number(String column) {
        String found = filled(column, "write a number");
        if (found.isEmpty()) {
            return Double.NaN;
        }
        try {
            String plain = CsvNumber.plain(found, line.separator());
            double number = plain == null ? Double.NaN : Double.parseDouble(plain);
            if (Double.isFinite(number)) {
                return number;
            }
            report(
                    column,
                    column + " \"" + found + "\" is not a number",
                    "write it without a unit, with a decimal point, such as 85 or 0.5");
        } catch (IllegalArgumentException ambiguous) {
            report(column, column + " " + ambiguous.getMessage(), "");
        }
        return Double.NaN;
    }

    private Duration hold() {
        try {
            return cell(HOLD).isEmpty() ? Duration.ZERO : Text.duration(cell(HOLD));
        } catch (IllegalArgumentException invalid) {
            report(HOLD, "hold " + invalid.getMessage(), "");
            return Duration.ZERO;
        }
    }

    private String runbook() {
        String found =
                filled(RUNBOOK, "write a path or an address, or none with the reason: none: nothing to do at night");
        Matcher none = NO_RUNBOOK.matcher(found);
        Matcher forbidden = FORBIDDEN_IN_RUNBOOK.matcher(found);
        if (none.matches()) {
            if (none.group(1).isBlank()) {
                report(RUNBOOK, "no runbook and no reason", "add the reason: none: nothing to do at night");
            }
            return null;
        }
        if (forbidden.find()) {
            report(RUNBOOK, "\"" + forbidden.group() + "\" in a runbook", "write a path or an address");
        }
        return found;
    }

    private <E extends Wire> E oneOf(String column, String found, E[] allowed) {
        for (E one : allowed) {
            if (one.wire().equals(found)) {
                return one;
            }
        }
        TreeSet<String> words =
                new TreeSet<>(Arrays.stream(allowed).map(Wire::wire).toList());
        report(
                column,
                found.isEmpty() ? column + " is empty" : "unknown " + column + " \"" + found + "\"",
                FactTypes.hint(found, words));
        return null;
    }

    private String filled(String column, String hint) {
        String found = cell(column);
        if (found.isEmpty()) {
            report(column, column + " is empty", hint);
        } else if (found.length() > LONGEST_CELL) {
            report(column, column + " has " + found.length() + " characters", "at most " + LONGEST_CELL);
        }
        return found;
    }

    private String cell(String column) {
        int position = columns.of(column);
        return position < 0 || position >= line.size() ? "" : line.cell(position);
    }

    private void report(String column, String what, String hint) {
        problems.add(line.problem(columns.of(column), what, hint));
    }

    private void warn(String column, String what, String hint) {
        problems.add(line.problem(columns.of(column), what, hint).asWarning());
    }
}
