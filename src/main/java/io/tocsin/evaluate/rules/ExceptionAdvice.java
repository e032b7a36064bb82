package io.tocsin.evaluate.rules;

import io.tocsin.evaluate.exceptions.AppliedExceptions;
import io.tocsin.evaluate.exceptions.ExceptionRow;
import io.tocsin.evaluate.exceptions.ExceptionTable;
import io.tocsin.evaluate.exceptions.ExceptionTarget;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.tables.ExceptionSelector;
import io.tocsin.evaluate.tables.ExceptionTableEdit;
import io.tocsin.evaluate.tables.NodePattern;
import io.tocsin.evaluate.tables.RaisedAlert;
import io.tocsin.model.Alert;
import io.tocsin.model.LimitType;
import io.tocsin.model.Rules;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** Finds the holds and limits in force for the alerts of one type, and writes the rows of exceptions that loosen them. */
public final class ExceptionAdvice {
    private static final String NEW_TABLE = "site/exceptions.csv";

    private final Map<String, String> texts;
    private final ExceptionTable exceptions;
    private final String lastTable;
    private final List<RaisedAlert> opening;

    /** What a row can loosen. */
    public enum Column {
        /** Its values are milliseconds. */
        HOLD("hold", rule -> millis(rule.hold()), AppliedExceptions::hold, row -> millis(row.hold())),
        /** Its values have the unit of the alert's value. */
        LIMIT(
                "limit",
                rule -> rule.side() == null ? null : rule.limit(),
                AppliedExceptions::limit,
                ExceptionRow::limit);

        private final String title;
        private final Function<RaisedAlert, Double> written;
        private final Function<AppliedExceptions, ExceptionRow> setBy;
        private final Function<ExceptionRow, Double> set;

        Column(
                String title,
                Function<RaisedAlert, Double> written,
                Function<AppliedExceptions, ExceptionRow> setBy,
                Function<ExceptionRow, Double> set) {
            this.title = title;
            this.written = written;
            this.setBy = setBy;
            this.set = set;
        }

        private static Double millis(Duration hold) {
            return hold == null ? null : Double.valueOf(hold.toMillis());
        }

        /** Its name in a header. */
        public String title() {
            return title;
        }

        /** A value as it is written in a table. */
        public String text(double value) {
            return this == HOLD
                    ? Text.duration(Duration.ofMillis((long) value))
                    : BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
        }
    }

    /**
     * Rows with another value.
     *
     * @param former the values that they replace, in ascending order
     * @param tables the new texts of the tables that change, by file name
     */
    public record Change(List<String> former, Map<String, String> tables) {}

    /** The value that a rule has for some alerts, and the exception that sets it, if one does. */
    private record Setting(RaisedAlert rule, double value, ExceptionRow setBy) {}

    /** @param opening the rules and rows that open alerts of the type, with the rows of each table in their order */
    ExceptionAdvice(Map<String, String> texts, RuleFiles files, List<RaisedAlert> opening) {
        this.texts = texts;
        this.exceptions = files.exceptions();
        this.opening = opening;
        this.lastTable = files.exceptionTables().stream()
                .max(Comparator.naturalOrder())
                .orElse(texts.containsKey(NEW_TABLE) ? "site/alert_exceptions.csv" : NEW_TABLE);
    }

    /** Which side of the limit is bad; null if no rule has a limit that can be tried. */
    public LimitType side() {
        return opening.stream()
                .map(RaisedAlert::side)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Whether a value is more tolerant than one that is in force for an alert. */
    public boolean loosens(Column column, double value, Alert alert) {
        return !stricter(column, value, alert).isEmpty();
    }

    /**
     * Puts a value in place of each stricter one that is in force for some alerts; null if there is none.
     *
     * @param node the only node to change; null for all that share their setting with these alerts
     */
    public Change loosen(Column column, double value, Collection<Alert> alerts, String node) {
        List<Setting> settings = alerts.stream()
                .flatMap(alert -> stricter(column, value, alert).stream())
                .distinct()
                .sorted(Comparator.comparingInt(one -> opening.indexOf(one.rule)))
                .toList();
        if (settings.isEmpty()) {
            return null;
        }
        Map<String, ExceptionTableEdit> edits = new LinkedHashMap<>();
        for (Setting one : settings) {
            ExceptionTableEdit edit = edits.computeIfAbsent(
                    one.setBy == null ? lastTable : one.setBy.file(),
                    file -> new ExceptionTableEdit(file, texts.get(file), column.title));
            if (one.setBy == null && node == null) {
                rowsAbove(one.rule).stream()
                        .filter(above -> column.written.apply(above) != null)
                        .forEach(above -> edit.add(above.selector(), column.text(column.written.apply(above)), null));
            }
            edit.add(scope(one, node), column.text(value), one.setBy);
        }
        Map<String, String> tables = new LinkedHashMap<>();
        edits.forEach((file, edit) -> tables.put(file, edit.text()));
        return new Change(
                settings.stream()
                        .map(Setting::value)
                        .sorted()
                        .map(column::text)
                        .distinct()
                        .toList(),
                tables);
    }

    private static ExceptionSelector scope(Setting setting, String node) {
        ExceptionSelector ofRule = setting.rule.selector();
        ExceptionSelector present = setting.setBy == null ? ofRule : ExceptionSelector.of(setting.setBy);
        return new ExceptionSelector(
                ofRule.alert(),
                ofRule.severity(),
                node == null ? present.node() : new NodePattern(node),
                present.labels());
    }

    /** The more specific rows of a limit table. An exception for the general row would override them, unless they get one too. */
    private List<RaisedAlert> rowsAbove(RaisedAlert rule) {
        return opening.subList(0, opening.indexOf(rule)).stream()
                .filter(above ->
                        above.severity() == rule.severity() && above.node().overlaps(rule.node()))
                .filter(above -> !above.selector().covers(rule.selector()))
                .toList();
    }

    private List<Setting> stricter(Column column, double value, Alert alert) {
        ExceptionTarget target = new ExceptionTarget(
                alert.node(),
                name -> Rules.label(alert, name),
                alert.nodeLabels(),
                alert.cluster().equals(ExceptionTarget.OWN_CLUSTER));
        int sign = column == Column.LIMIT && side() == LimitType.MIN ? -1 : 1;
        List<Setting> stricter = new ArrayList<>();
        for (Severity severity :
                opening.stream().map(RaisedAlert::severity).distinct().toList()) {
            AppliedExceptions applied = exceptions.applyingTo(
                    alert.alertType(), severity == null ? AppliedExceptions.ruleSeverity(alert) : severity, target);
            ExceptionRow row = column.setBy.apply(applied);
            List<RaisedAlert> rules = rulesFor(severity, target);
            List<Setting> settings = rules.stream()
                    .filter(rule -> column.written.apply(rule) != null)
                    .map(rule ->
                            new Setting(rule, row == null ? column.written.apply(rule) : column.set.apply(row), row))
                    .toList();
            // one row changes all rules of a severity, and must not make any of them stricter
            if (!applied.off()
                    && (column == Column.LIMIT || settings.size() == rules.size())
                    && settings.stream().allMatch(one -> sign * one.value <= sign * value)) {
                settings.stream().filter(one -> one.value != value).forEach(stricter::add);
            }
        }
        return stricter;
    }

    /** All rules in DRL of a severity, or the first row that fits. */
    private List<RaisedAlert> rulesFor(Severity severity, ExceptionTarget target) {
        List<RaisedAlert> ofNode = opening.stream()
                .filter(rule ->
                        rule.severity() == severity && rule.node().fits(Objects.requireNonNullElse(target.node(), "")))
                .toList();
        // no row may fit, as an alert does not have the check and the operation of its series among its labels
        return ofNode.stream()
                .filter(rule -> RuleFolder.isTable(rule.rule().file())
                        && rule.labels().fit().test(target.labels()))
                .findFirst()
                .map(List::of)
                .orElse(ofNode);
    }
}
