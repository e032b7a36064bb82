package io.tocsin.evaluate.tables;

import io.tocsin.evaluate.exceptions.ExceptionRow;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.routes.RowCondition;
import io.tocsin.model.DidYouMean;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Reads the columns of one line of a table of exceptions, and reports each that is wrong. */
final class ExceptionRowParser {
    private static final int LONGEST_CELL = 4000;
    private static final String OFF = "off";
    private static final List<String> SEVERITIES = List.of("info", "warning", "critical");
    private static final List<String> OUTCOMES = List.of("info", "warning", "critical", OFF);

    private final TableLine line;
    private final List<String> columns;
    private final Consumer<RuleProblem> problems;
    private final Map<String, List<RaisedAlert>> raised;
    private boolean failed;

    /**
     * For one line.
     *
     * @param columns the names in the header
     * @param raised what the rules raise, by type
     */
    ExceptionRowParser(
            TableLine line,
            List<String> columns,
            Map<String, List<RaisedAlert>> raised,
            Consumer<RuleProblem> problems) {
        this.line = line;
        this.raised = raised;
        this.columns = columns;
        this.problems = problems;
    }

    /** The row; empty if it has an error. */
    Optional<ExceptionRow> row() {
        ExceptionSelector selector = new ExceptionSelector(
                read("alert", ExceptionSelector.ANY, ExceptionRowParser::pattern),
                read("severity", null, cell -> cell.equals("*") ? null : severity(cell, SEVERITIES)),
                read("node", ExceptionSelector.ANY, ExceptionRowParser::pattern),
                read("labels", LimitLabels.ANY, ExceptionRowParser::labels));
        boolean off = cell("becomes").equalsIgnoreCase(OFF);
        ExceptionRow row = new ExceptionRow(
                line.file(),
                line.number(),
                line.text(),
                selector,
                read("limit", null, cell -> limit(cell, selector)),
                read(
                        "hold",
                        null,
                        cell -> cell.equals("0") ? Duration.ZERO : LimitUnit.duration(cell, line.separator())),
                off ? null : read("becomes", null, cell -> severity(cell, OUTCOMES)),
                off);
        if (!failed) {
            check(row, selector);
        }
        return failed ? Optional.empty() : Optional.of(row);
    }

    private void check(ExceptionRow row, ExceptionSelector selector) {
        boolean everywhere = selector.node().equals(ExceptionSelector.ANY)
                && selector.labels().matchers().stream().allMatch(RowCondition::isAlwaysTrue);
        boolean everything = everywhere && selector.alert().equals(ExceptionSelector.ANY);
        boolean lowersCritical = row.becomes() != null
                && row.becomes() != Severity.CRITICAL
                && (selector.severity() == null || selector.severity() == Severity.CRITICAL);
        if (everything && row.off()) {
            fail(
                    "becomes",
                    "the row would switch off every type of alert on every node; name an alert, a node or labels");
        } else if (row.limit() != null && !selector.namesType()) {
            fail("limit", "a limit belongs to one type of alert; name it in the column alert, without a wildcard");
        } else if (selector.alert().text().equals("recovery_off")) {
            fail("alert", "recovery_off cannot be changed, as this alert is what keeps recovery actions from its node");
        } else if (everything && lowersCritical) {
            problems.accept(line.problem(
                            columns.indexOf("becomes"),
                            "the row lowers critical alerts of every type on every node to "
                                    + row.becomes().wire() + ", which takes away their pages",
                            "name an alert, a node or labels")
                    .asWarning());
        } else if (row.limit() == null && row.hold() == null && !row.setsSeverity()) {
            problems.accept(line.problem(0, "the row changes nothing", "fill in limit, hold or becomes")
                    .asWarning());
        }
    }

    private static NodePattern pattern(String cell) {
        if (cell.matches("(?>.*?[,|=\"]).*|(?>.*?[-_]\\.\\*).*|\\.\\*.*")) {
            throw new IllegalArgumentException(
                    Text.quoted(cell, 60)
                            + " is not one name; write a row for each, or * for any characters; matchers belong in the column labels");
        }
        return cell.matches("\\*++\\??+\\**+|\\?\\*++") ? ExceptionSelector.ANY : new NodePattern(cell);
    }

    private static LimitLabels labels(String cell) {
        LimitLabels labels = LimitLabels.of(cell);
        if (labels.matchers().stream()
                .anyMatch(one -> List.of("alertname", "severity").contains(one.name()))) {
            throw new IllegalArgumentException(
                    "alertname and severity are no labels here; use the columns alert and severity");
        }
        return labels;
    }

    private static Severity severity(String cell, List<String> allowed) {
        String word = cell.toLowerCase(Locale.ROOT);
        if (!SEVERITIES.contains(word)) {
            throw new IllegalArgumentException(
                    Text.quoted(cell, 60) + " is unknown" + DidYouMean.hintWithAll(word, allowed));
        }
        return Severity.valueOf(word.toUpperCase(Locale.ROOT));
    }

    /** Reads a limit in the unit of the rows that it is for. The unit of a rule in DRL is unknown, so its limit is a plain number. */
    private Double limit(String cell, ExceptionSelector selector) {
        List<RaisedAlert> limited = raised.getOrDefault(selector.alert().text(), List.of()).stream()
                .filter(one -> one.limit() != null && selector.selects(one.alertType(), one.severity()))
                .toList();
        String plain = CsvNumber.withoutPercentSign(cell);
        if (!plain.equals(cell) && limited.stream().allMatch(ExceptionRowParser::mayBeInPercent)) {
            double percent = number(plain);
            if (limited.stream().anyMatch(one -> Math.abs(one.limit()) <= 1)) {
                throw new IllegalArgumentException(CsvNumber.ambiguousPercentage(cell, percent));
            }
            return percent;
        }
        if (limited.isEmpty()) {
            return LimitUnit.NONE.read(cell, line.separator());
        }
        if (limited.stream().anyMatch(one -> one.unit() == null)) {
            return number(cell);
        }
        RaisedAlert first = limited.get(0);
        if (limited.stream()
                .anyMatch(one -> one.side() != first.side()
                        || one.unit().factor() != first.unit().factor())) {
            throw new IllegalArgumentException(
                    "the rows of " + first.alertType() + " differ in their units or directions; change them in "
                            + first.rule().file());
        }
        double limit = first.unit().read(cell, line.separator());
        // 7 beside a written "14 days" is seven seconds
        if (first.unit().kind() != LimitUnit.Kind.NUMBER
                && LimitUnit.writtenIn(cell) == null
                && limit > 0
                && limit * 1000 < first.limit()) {
            problems.accept(line.problem(
                            columns.indexOf("limit"),
                            cell + " means " + first.unit().text(limit) + " instead of "
                                    + first.unit().text(first.limit()),
                            "write its unit")
                    .asWarning());
        }
        return limit;
    }

    private static boolean mayBeInPercent(RaisedAlert alert) {
        return alert.unit() == null
                || alert.unit().kind() == LimitUnit.Kind.NUMBER
                || alert.unit().kind() == LimitUnit.Kind.SHARE;
    }

    private Double number(String cell) {
        String plain = CsvNumber.plain(cell, line.separator());
        if (plain == null || !Double.isFinite(Double.parseDouble(plain))) {
            throw new IllegalArgumentException(
                    Text.quoted(cell, 60) + " is not a number; write it as in the rule, without a unit");
        }
        return Double.valueOf(plain);
    }

    /** The value of a cell; {@code otherwise} if it is empty or, after reporting that, invalid. */
    private <T> T read(String column, T otherwise, Function<String, T> reader) {
        String cell = cell(column);
        try {
            if (cell.length() > LONGEST_CELL) {
                throw new IllegalArgumentException(cell.length() + " characters; allowed: at most " + LONGEST_CELL);
            }
            return cell.isEmpty() ? otherwise : reader.apply(cell);
        } catch (IllegalArgumentException invalid) {
            fail(column, column + ": " + invalid.getMessage());
            return otherwise;
        }
    }

    private String cell(String column) {
        return columns.contains(column) && columns.indexOf(column) < line.size()
                ? line.cell(columns.indexOf(column)).replaceAll("\\h", " ").strip()
                : "";
    }

    /** Reports an error whose message has the form {@code what; hint}, or no hint. */
    private void fail(String column, String message) {
        String[] parts = message.split("; ", 2);
        problems.accept(line.problem(columns.indexOf(column), parts[0], parts.length > 1 ? parts[1] : ""));
        failed = true;
    }
}
