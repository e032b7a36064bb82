package io.tocsin.evaluate.rules;

import io.tocsin.model.Alert;
import io.tocsin.model.Recurrence;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Text;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the rules that raise one type of alert, and where their holds and limits are written, so that others can be tried. */
public final class AlertTypeRules {
    private static final Pattern ONE_TYPE = Pattern.compile("alertType\\s*==\\s*\"[^\"]*\"");

    private final Map<String, String> texts;
    private final String alertType;
    private final List<RuleOutline> outlines;
    private final List<LimitGroup> groups;

    /**
     * Parses rules.
     *
     * @param texts DRL and tables without errors, by file name
     */
    public AlertTypeRules(Map<String, String> texts, String alertType) {
        RuleFiles files = new RuleFiles(texts);
        this.texts = texts;
        this.alertType = alertType;
        this.outlines = files.outlines().stream()
                .filter(rule -> !RuleAttributes.isDisabled(rule.info()))
                .toList();
        this.groups = files.limits();
    }

    /**
     * Where a value is written, or would be.
     *
     * @param line from 1
     * @param from the offset in that line at which the value begins
     * @param to the offset at which it ends
     * @param form how a new value is written there, with {@code %s} for it
     */
    public record Place(String file, int line, int from, int to, String form) {
        /** The text of the line with another value. */
        public String replace(String text, String value) {
            return text.substring(0, from) + form.formatted(value) + text.substring(to);
        }
    }

    /** The hold of a rule or row; zero if it has none. */
    public record Hold(Duration value, Place place) {}

    /**
     * The limit of a row.
     *
     * @param maximum whether values above it are bad; else those below it are
     */
    public record RowLimit(double value, boolean maximum, Place place) {}

    /** The types of all alerts that rules name literally. */
    public Set<String> knownTypes() {
        Set<String> types = new LinkedHashSet<>();
        outlines.forEach(rule -> types.addAll(rule.right().alertTypes()));
        groups.forEach(group -> types.add(group.alertType()));
        return types;
    }

    /** The files with rules or rows that raise such an alert. */
    public Set<String> files() {
        Set<String> files = new LinkedHashSet<>();
        outlines.stream()
                .filter(rule -> rule.right().alertTypes().contains(alertType))
                .forEach(rule -> files.add(rule.info().ref().file()));
        groups.stream()
                .filter(group -> group.alertType().equals(alertType))
                .forEach(group -> files.add(group.rows().get(0).rule().file()));
        return files;
    }

    /** The rules in DRL that open such an alert. Those that only keep an open one are left out. */
    public List<RuleRef> inDrl() {
        return opening().stream().map(rule -> rule.info().ref()).toList();
    }

    private List<RuleOutline> opening() {
        return outlines.stream()
                .filter(rule -> rule.right().alertTypes().contains(alertType))
                .filter(rule -> rule.patterns().stream().noneMatch(this::needsOwnAlert))
                .toList();
    }

    private boolean needsOwnAlert(FactPattern pattern) {
        return pattern.type() == Alert.class && pattern.role() != FactPattern.Role.NOT && namesType(pattern);
    }

    private boolean namesType(FactPattern pattern) {
        return pattern.constraints().stream().anyMatch(one -> one.written().contains('"' + alertType + '"'));
    }

    /** The rules that may raise other alerts because of these, or that name these as the cause of others. */
    public List<RuleRef> dependents() {
        return outlines.stream()
                .filter(rule -> !rule.right().alertTypes().equals(Set.of(alertType)))
                .filter(rule -> rule.right().findings().isEmpty()
                        ? concludesConsequence(rule)
                                && rule.patterns().stream()
                                        .filter(one -> one.type() == Alert.class)
                                        .anyMatch(this::namesType)
                        : rule.patterns().stream().anyMatch(this::mayMatchAlert))
                .map(rule -> rule.info().ref())
                .toList();
    }

    private static boolean concludesConsequence(RuleOutline rule) {
        return rule.right().calls().stream().anyMatch(call -> call.name().contains("Consequence"));
    }

    private boolean mayMatchAlert(FactPattern pattern) {
        return (pattern.type() == Alert.class || pattern.type() == Recurrence.class)
                && (namesType(pattern)
                        || pattern.constraints().stream()
                                .noneMatch(one ->
                                        ONE_TYPE.matcher(one.written().strip()).matches()));
    }

    /** The holds of the rules in DRL, and of the rows that apply to some alerts. A hold that a rule computes is left out. */
    public List<Hold> holds(Collection<Alert> alerts) {
        List<Hold> holds = new ArrayList<>();
        for (RuleOutline rule : opening()) {
            rule.right().findings().stream()
                    .filter(finding -> finding.alertTypes().contains(alertType))
                    .map(finding -> hold(rule, finding))
                    .filter(Objects::nonNull)
                    .forEach(holds::add);
        }
        rows(alerts).forEach(row -> holds.add(new Hold(row.hold(), cell(row, "hold"))));
        return holds;
    }

    /** The limits of the rows that apply to some alerts, except rows with {@code equals}. */
    public List<RowLimit> limits(Collection<Alert> alerts) {
        return rows(alerts).stream()
                .filter(row -> row.direction() != LimitDirection.EQUALS)
                .map(row -> new RowLimit(row.limit(), row.direction() == LimitDirection.MAX, cell(row, "limit")))
                .toList();
    }

    /** A limit as it is written in a table. */
    public static String number(double limit) {
        return BigDecimal.valueOf(limit).stripTrailingZeros().toPlainString();
    }

    private static Hold hold(RuleOutline rule, RightSide finding) {
        RightSide.Call call = finding.first(".holdFor");
        if (call == null) {
            int open = rule.text().text().indexOf('(', finding.finding().at());
            int after = rule.text().closing(open, rule.section().end()) + 1;
            return new Hold(Duration.ZERO, place(rule, after, 0, ".holdFor(\"%s\")"));
        }
        RightSide.Argument hold = call.argument(0);
        if (hold.literal() == null || hold.written().contains("\n")) {
            return null;
        }
        return new Hold(
                Text.duration(hold.literal()),
                place(rule, hold.at(), hold.written().length(), "\"%s\""));
    }

    private static Place place(RuleOutline rule, int offset, int length, String form) {
        int from = offset - (rule.text().text().lastIndexOf('\n', offset - 1) + 1);
        return new Place(rule.info().ref().file(), rule.text().line(offset), from, from + length, form);
    }

    /** Of each severity, the first row that fits an alert. */
    private Set<LimitRow> rows(Collection<Alert> alerts) {
        Set<LimitRow> rows = new LinkedHashSet<>();
        for (LimitGroup group : groups) {
            for (Alert alert : group.alertType().equals(alertType) ? alerts : List.<Alert>of()) {
                List<LimitRow> ofNode = group.rows().stream()
                        .filter(row -> alert.node() != null && row.node().fits(alert.node()))
                        .toList();
                // an alert does not have the check and the operation of its series among its labels
                ofNode.stream()
                        .filter(row -> row.labels().fit().test(name -> label(alert, name)))
                        .findFirst()
                        .ifPresentOrElse(rows::add, () -> rows.addAll(ofNode));
            }
        }
        return rows;
    }

    private static String label(Alert alert, String name) {
        return alert.labels().getOrDefault(name, name.equals("cluster") ? alert.cluster() : "");
    }

    private Place cell(LimitRow row, String column) {
        String file = row.rule().file();
        List<TableLine> lines = TableLine.of(file, texts.get(file)).toList();
        int index = LimitColumns.of(lines.get(0), problem -> {}).of(column);
        TableLine line = lines.stream()
                .filter(one -> one.number() == row.rule().line())
                .findFirst()
                .orElseThrow();
        int from = line.cells().starts().get(index);
        int to = line.text().lastIndexOf(line.separator(), line.cells().starts().get(index + 1) - 1);
        return new Place(file, line.number(), Math.min(from, to), to, "%s");
    }
}
