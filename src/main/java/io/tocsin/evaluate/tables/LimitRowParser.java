package io.tocsin.evaluate.tables;

import io.tocsin.evaluate.parse.FactTypes;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.WindowSpec;
import io.tocsin.model.EffectOnWork;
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
    private static final String ALERT = LimitColumns.ALERT;
    private static final String MESSAGE = LimitColumns.MESSAGE;
    private static final String WORK = LimitColumns.WORK;

    @Limit("characters of a cell of a limit table")
    private static final int LONGEST_CELL = 200;

    @Limit("characters of the message of a row of a limit table")
    private static final int LONGEST_MESSAGE = 1000;

    private static final Pattern METRIC_NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_.:/-]*");
    private static final Pattern COMPARISON = Pattern.compile("(?i)\\W++|(?:at|not|un)[ _-]?(?:least|most|equals?)");
    private static final Pattern ALERT_TYPE = Pattern.compile("[A-Za-z][A-Za-z0-9_]*");
    private static final Pattern FORBIDDEN_IN_NODE = Pattern.compile("[^\\p{L}\\p{N}_.:/@+~= *?-]");
    private static final Pattern FORBIDDEN_IN_RUNBOOK = Pattern.compile("[\"\\\\]");
    private static final Pattern NO_RUNBOOK = Pattern.compile("(?:none\\b|(?i:none)(?![^\\s:,]))[\\s:,]*+(.*)");

    private static final Pattern IN_PERCENT = Pattern.compile("(?i)percent|(?<![a-z])pct");

    /** In the metric, the window or the message of a row whose figure runs from 0 to 1. */
    private static final Pattern FRACTION =
            Pattern.compile("(?i)(?<![a-z])(?:ratio|share|fraction|utilization)(?![a-z])|:percent}");

    private static final Pattern FIGURE_OVER_PERIOD = Pattern.compile("(?i)(\\S++)\\s++(?:over\\s++)?+(\\S++)");

    /** What the column severity can say. */
    private enum SeverityWord implements Wire {
        INFO(Severity.INFO),
        WARNING(Severity.WARNING),
        CRITICAL(Severity.CRITICAL),
        CHANGE(Severity.INFO);

        private final Severity severity;

        SeverityWord(Severity severity) {
            this.severity = severity;
        }
    }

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
        TimestampFigure timestamp = TimestampFigure.before(cell(METRIC));
        String metric = metric(timestamp);
        NodePattern node = new NodePattern(node());
        LimitLabels labels = labels();
        LimitWindow window = window(metric);
        LimitDirection direction = direction();
        LimitUnit unit = unit(metric, timestamp, window);
        boolean absence = direction == LimitDirection.ABSENT;
        double limit = absence ? 0 : number(LIMIT, unit);
        double clear = absence ? 0 : clear(direction, limit, unit);
        Duration hold = duration(HOLD);
        Duration quietFor = duration(LimitColumns.QUIET_FOR);
        SeverityWord severity = oneOf(SEVERITY, cell(SEVERITY), SeverityWord.values());
        String runbook = runbook();
        String alert = alert();
        RowMessage message = message(unit);
        EffectOnWork work = cell(WORK).isEmpty() ? null : oneOf(WORK, cell(WORK), EffectOnWork.values());
        AddedLabels added = addedLabels();
        checkTimestamp(timestamp, metric, direction);
        if (absence) {
            checkAbsence(message);
        }
        if (absence && severity == SeverityWord.CHANGE) {
            report(SEVERITY, "a metric that is absent is no change", "write info, warning or critical");
        }
        if (direction == null || severity == null) {
            return null;
        }
        RuleRef place = new RuleRef("", line.file(), line.number());
        return new LimitRow(
                        place,
                        alert,
                        metric,
                        timestamp,
                        node,
                        labels,
                        window,
                        direction,
                        unit,
                        limit,
                        clear,
                        hold,
                        quietFor,
                        severity.severity,
                        severity == SeverityWord.CHANGE,
                        message,
                        runbook,
                        work,
                        added,
                        text())
                .named();
    }

    /** Null if it is wrong. A sign gets no guess, as the nearest one may mean the opposite. */
    private LimitDirection direction() {
        String found = cell(DIRECTION);
        if (COMPARISON.matcher(found).matches()
                && Arrays.stream(LimitDirection.values())
                        .noneMatch(one -> one.wire().equals(found))) {
            report(
                    DIRECTION,
                    "unknown direction " + Text.quoted(found, 60),
                    "say which values are bad: max for >, min for <, equals, >=, <= or !=");
            return null;
        }
        return oneOf(DIRECTION, found, LimitDirection.values());
    }

    /** A row with plain numbers and no message of its own shows plain numbers, as the name of its metric stands beside them. */
    private LimitUnit unit(String metric, TimestampFigure timestamp, LimitWindow window) {
        String withUnit = LimitUnit.writtenIn(cell(LIMIT)) != null ? cell(LIMIT) : cell(CLEAR);
        boolean plain = timestamp == null && cell(MESSAGE).isEmpty() && LimitUnit.writtenIn(withUnit) == null;
        return plain
                ? LimitUnit.NONE
                : LimitRow.unitOf(metric, timestamp, window).withLimit(withUnit);
    }

    private void checkAbsence(RowMessage message) {
        if (cell(NODE).equals("*")) {
            report(
                    NODE,
                    "absent with * as its node would expect the metric from every node, also from probed web sites",
                    "name the node that should send it, or several by a pattern such as db-*");
        }
        for (String column : List.of(LIMIT, CLEAR, WINDOW)) {
            if (!cell(column).isEmpty()) {
                report(
                        column,
                        column + " " + Text.cut(cell(column), 60) + " with absent",
                        "leave it empty: hold says how long the metric may be missing");
            }
        }
        if (cell(HOLD).matches("|0++\\D*+")) {
            report(
                    HOLD,
                    "absent needs a hold, as every metric is missing just after a start",
                    "write more than the time between two readings, such as 10m");
        }
        if (message != null && message.hasNumbers()) {
            report(MESSAGE, "message: a missing metric has neither a value nor a limit", "remove that placeholder");
        }
    }

    private void checkTimestamp(TimestampFigure timestamp, String metric, LimitDirection direction) {
        if (timestamp == null) {
            return;
        }
        if (LimitDrl.typedMetrics().contains(metric)) {
            report(METRIC, metric + " is not a timestamp", "name a metric whose value is a time since 1970");
        } else if (!cell(WINDOW).isEmpty()) {
            report(WINDOW, "the " + timestamp.words + " a timestamp has no window", "leave the cell empty");
        } else if (direction != null && direction.shown == null) {
            report(DIRECTION, direction.wire() + " with the " + timestamp.words + " a timestamp", "write max or min");
        }
    }

    /** Null if the cell is empty. */
    private String alert() {
        if (cell(ALERT).isEmpty()) {
            return null;
        }
        if (!ALERT_TYPE.matcher(filled(ALERT, "")).matches()) {
            report(
                    ALERT,
                    Text.quoted(cell(ALERT), 60) + " is not an alert type",
                    "write letters, digits and _, such as unit_failed; a sentence goes into the column message");
        }
        return cell(ALERT);
    }

    /** Null if the cell is empty or wrong. */
    private RowMessage message(LimitUnit unit) {
        try {
            return cell(MESSAGE).isEmpty() ? null : RowMessage.of(filled(MESSAGE, ""), unit);
        } catch (IllegalArgumentException invalid) {
            report(MESSAGE, "message: " + invalid.getMessage(), "");
            return null;
        }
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
                String number = CsvNumber.plain(CsvNumber.withoutPercentSign(cell), line.separator());
                cell = Objects.requireNonNullElse(number, cell);
            }
            boolean quoted = cell.indexOf(CsvReader.COMMA) >= 0 || cell.startsWith("#");
            cells.add(quoted ? '"' + cell.replace("\"", "\"\"") + '"' : cell);
        }
        while (!cells.isEmpty() && cells.get(cells.size() - 1).isEmpty()) {
            cells.remove(cells.size() - 1);
        }
        return String.join(",", cells);
    }

    private double clear(LimitDirection direction, double limit, LimitUnit unit) {
        double clear = cell(CLEAR).isEmpty() ? limit : number(CLEAR, unit);
        if (direction != null && direction.isOfState() && !cell(CLEAR).isEmpty()) {
            report(
                    CLEAR,
                    "clear " + cell(CLEAR) + " with " + direction.wire(),
                    "leave it empty: " + (direction == LimitDirection.EQUALS ? "any other value" : "the limit itself")
                            + " ends the alert");
        } else if (direction != null && direction.isBad(clear, limit) && clear != limit) {
            report(
                    CLEAR,
                    "clear " + cell(CLEAR) + " is on the bad side of the limit " + cell(LIMIT),
                    "with " + direction.wire() + " it is at or "
                            + (direction.strict() == LimitDirection.MAX ? "below the limit" : "above it"));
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

    private String metric(TimestampFigure timestamp) {
        String found = filled(METRIC, "write a figure, such as queue_depth or memory_usage");
        found = timestamp == null
                ? found
                : found.substring(timestamp.words.length()).strip();
        if (!found.isEmpty() && !METRIC_NAME.matcher(found).matches()) {
            report(
                    METRIC,
                    "\"" + found + "\" is not a metric name",
                    "letters, digits and _ . : / -; for a timestamp, age of NAME or time until NAME");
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

    private double number(String column, LimitUnit unit) {
        String found = filled(column, "write a number");
        if (found.isEmpty() || found.length() > LONGEST_CELL) {
            return Double.NaN;
        }
        try {
            String plain = CsvNumber.withoutPercentSign(found);
            return plain.equals(found) ? unit.read(found, line.separator()) : percentage(column, plain, unit);
        } catch (IllegalArgumentException invalid) {
            report(column, column + " " + invalid.getMessage(), "");
            return Double.NaN;
        }
    }

    /** Reads a limit such as {@code 92.5%} as its number, unless the figure is probably something else than a percentage. */
    private double percentage(String column, String plain, LimitUnit unit) {
        double number = unit.read(plain, line.separator());
        LimitUnit.Kind kind = LimitUnit.ofMetric(cell(METRIC)).kind();
        if (kind == LimitUnit.Kind.SHARE || IN_PERCENT.matcher(cell(METRIC)).find()) {
            return number;
        }
        String doubt = CsvNumber.ambiguousPercentage(cell(column), number);
        if (FRACTION.matcher(cell(METRIC) + " " + cell(WINDOW) + " " + cell(MESSAGE))
                .find()) {
            throw new IllegalArgumentException(doubt);
        }
        if (kind != LimitUnit.Kind.NUMBER || TimestampFigure.before(cell(METRIC)) != null) {
            return unit.read(cell(column), line.separator());
        }
        warn(column, column + " is read as " + plain + ", but " + doubt, "");
        return number;
    }

    private AddedLabels addedLabels() {
        String column = LimitColumns.ADD_LABELS;
        try {
            return cell(column).isEmpty() ? AddedLabels.NONE : AddedLabels.of(filled(column, ""));
        } catch (IllegalArgumentException invalid) {
            report(column, column + ": " + invalid.getMessage(), "");
            return AddedLabels.NONE;
        }
    }

    private Duration duration(String column) {
        try {
            return cell(column).isEmpty() ? Duration.ZERO : LimitUnit.duration(cell(column), line.separator());
        } catch (IllegalArgumentException invalid) {
            report(column, column + " " + invalid.getMessage(), "");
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
            if (one.wire().equalsIgnoreCase(found)) {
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
        int longest = column.equals(MESSAGE) ? LONGEST_MESSAGE : LONGEST_CELL;
        if (found.isEmpty()) {
            report(column, column + " is empty", hint);
        } else if (found.length() > longest) {
            report(column, column + " has " + found.length() + " characters", "at most " + longest);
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
