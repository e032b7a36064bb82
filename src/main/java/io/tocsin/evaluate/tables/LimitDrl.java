package io.tocsin.evaluate.tables;

import io.tocsin.evaluate.parse.EndedPatterns;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.LimitType;
import io.tocsin.model.Percentile;
import io.tocsin.model.ResourceType;
import io.tocsin.model.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Limit tables in DRL: the rules that evaluate the rows of all tables, and the rules that one row stands for. Rows are facts, as
 * 500 generated rules take the compiler ten times as long as the shipped ones.
 */
public final class LimitDrl {
    /** The name under which {@link #rules} are compiled; no file of a folder can have it. */
    public static final String FILE = "(table)";

    /** The rule that raises alerts, and the one that keeps them open until the reading is clear. */
    private static final List<String> OF_READINGS =
            List.of("a figure is past the limit of its row", "an alert of a row stays until the figure is clear");

    /** The same for rows with a window. */
    private static final List<String> OF_WINDOWS =
            List.of("a window is past the limit of its row", "an alert of a row stays until the window is clear");

    private static final String HEADER = """
            package rules;
            import io.tocsin.model.*;
            import io.tocsin.evaluate.tables.ExpectedMetric;
            import io.tocsin.evaluate.tables.LimitGroup;
            """;

    private static final String RULES = """
            rule "%1$s"
            when
                $l : LimitGroup(windowed == %3$s, $metric : metric)
                $r : %4$smetric == $metric, $l.crossed(this))
            then
                insertLogical($l.findingBeyondLimit($r));
            end
            rule "%2$s"
            when
                $l : LimitGroup(windowed == %3$s, hysteresis, $metric : metric)
                $r : %4$smetric == $metric, $l.inHysteresis(this), $s : subject)
                Alert(state != AlertState.PENDING, subject == $s, $l.opened(this))
            then
                insertLogical($l.findingUntilClear($r));
            end
            """;

    /** One of the rules that a row stands for. */
    private static final String RULE = """
            rule "%1$s"
            when
                $r : %2$s
            then
                insertLogical(Finding.of("%3$s", $r)
                    .%4$s(%5$s)%6$s%7$s);
            end
            """;

    /** The most rows above one that are excluded with a constraint each. */
    private static final int MOST_SINGLE = 20;

    /** The nodes in one regular expression; a text in compiled rules is not longer than 64 KiB. */
    private static final int NODES_PER_PATTERN = 80;

    private static final String OPEN_ALERT =
            ", $s : subject)\n    Alert(alertType == \"%s\", subject == $s, state != AlertState.PENDING, severity >= Severity.%s)";

    /** The fields that matchers see as labels, by the type of the fact and the name of the label. */
    private static final Map<List<String>, String> FIELDS_AS_LABELS = Map.of(
            List.of("HealthCheck", "check"), "checkName",
            List.of("LatencyMetric", "operation"), "operation",
            List.of("ThroughputMetric", "operation"), "operation");

    /** Metrics with a fact type of their own; any other is a {@code Metric} of that name. */
    private static final Map<String, Field> TYPED = new TreeMap<>();

    static {
        for (ResourceType type : ResourceType.values()) {
            TYPED.put(
                    type.wire() + "_usage",
                    new Field("ResourceUsage", "resourceType == ResourceType." + type, "usagePercent"));
        }
        for (Percentile percentile : Percentile.values()) {
            TYPED.put(
                    "latency_" + percentile.wire(),
                    new Field("LatencyMetric", "percentile == Percentile." + percentile, "latencyMs"));
        }
        TYPED.put("throughput", new Field("ThroughputMetric", "", "ratePerSec"));
        TYPED.put("check_duration", new Field("HealthCheck", "", "durationMs"));
    }

    /** Where the value of a metric is found: the fact type, the constraint that selects the metric, and the field. */
    private record Field(String type, String selector, String name) {
        String pattern() {
            return type + "(" + selector + (selector.isEmpty() ? "" : ", ") + name;
        }
    }

    private LimitDrl() {}

    /** The rules that evaluate the rows of all tables. */
    public static String rules(List<LimitGroup> groups) {
        String readings = "Reading(metric != null, " + EndedPatterns.NOT_ENDED + ", ";
        // a pattern of the type Window would match only those without a where
        return HEADER
                + RULES.formatted(OF_READINGS.get(0), OF_READINGS.get(1), false, readings)
                + (hasWindows(groups) ? RULES.formatted(OF_WINDOWS.get(0), OF_WINDOWS.get(1), true, "Statistics(") : "")
                + AbsenceDrl.rules(groups);
    }

    private static boolean hasWindows(List<LimitGroup> groups) {
        return groups.stream().anyMatch(LimitGroup::windowed);
    }

    /** The names of the rules that evaluate the rows of all tables; none if there are no rows. */
    public static Stream<String> names(List<LimitGroup> groups) {
        List<String> names = new ArrayList<>(groups.isEmpty() ? List.of() : OF_READINGS);
        names.addAll(hasWindows(groups) ? OF_WINDOWS : List.of());
        names.addAll(groups.stream().anyMatch(LimitGroup::absence) ? AbsenceDrl.NAMES : List.of());
        return names.stream();
    }

    /** Whether a name is among the {@link #names}. */
    static boolean isRule(String name) {
        return OF_READINGS.contains(name) || OF_WINDOWS.contains(name) || AbsenceDrl.NAMES.contains(name);
    }

    /** The names of the metrics that have a fact type of their own, such as {@code memory_usage}. */
    public static TreeSet<String> typedMetrics() {
        return new TreeSet<>(TYPED.keySet());
    }

    /**
     * The rules that a row stands for, written as a person would write them.
     *
     * @param above the rows of the same group above it that some of its nodes may fit, to which it does not apply
     * @param marked whether to write only the rule that opens alerts, with a limit that follows exceptions
     */
    static String of(LimitRow row, List<LimitRow> above, boolean marked) {
        if (row.direction() == LimitDirection.ABSENT) {
            return AbsenceDrl.of(row, nodes(row, above), expectedReadings(row));
        }
        Field field = field(row);
        String beyond = field.pattern() + " " + row.direction().operator + " ";
        String limit = marked ? "limit(" + number(row.limit()) + ")" : number(row.limit());
        String series = coverage(row) + nodes(row, above) + labels(row, above, field);
        String raises = "/** Stands for " + row.rule().place() + ". */\n"
                + rule(row, beyond + limit + series + ")", field, false, marked);
        if (marked || row.clear() == row.limit()) {
            return raises;
        }
        String inHysteresis = field.pattern() + " " + row.direction().strict().operator + " " + number(row.clear())
                + ", " + field.name() + " " + row.direction().opposite().operator + " " + limit + series;
        String alert = OPEN_ALERT.formatted(row.alertType(), row.severity().name());
        return raises + "\n" + rule(row, inHysteresis + alert, field, true, false);
    }

    private static String expectedReadings(LimitRow row) {
        List<String> names = ExpectedMetric.readingNames(row.metric());
        Field field = TYPED.getOrDefault(names.get(0), new Field("Metric", "", "value"));
        return field.type()
                + names.stream().map(LimitDrl::quoted).collect(Collectors.joining(", ", "(metric in (", ")"))
                + labels(row, List.of(), field);
    }

    private static Field field(LimitRow row) {
        if (row.window() == null) {
            String value = row.timestamp() == null ? "value" : row.timestamp().field;
            return TYPED.getOrDefault(row.metric(), new Field("Metric", "name == " + quoted(row.metric()), value));
        }
        String where = row.labels().text().isEmpty()
                ? ""
                : ", where == " + quoted(row.labels().text());
        return new Field(
                "Window",
                "metric == " + quoted(row.metric()) + where + ", over == "
                        + quoted(row.window().over()),
                row.window().figure().field);
    }

    /** @param still whether it is the rule that keeps an alert open */
    private static String rule(LimitRow row, String left, Field field, boolean still, boolean marked) {
        LimitType shown = row.shownSide();
        String limit = number(still ? row.clear() : row.limit());
        String calls = (row.changesAtTimestamp() ? ".changedAt($r)" : "")
                + row.optionCalls()
                + (shown == null ? "" : "." + shown.wire() + "(" + limit + ")")
                + row.drainingCall()
                + (still || row.hold().isZero() ? "" : "\n        .holdFor(" + quoted(Text.duration(row.hold())) + ")")
                + (row.runbook() == null ? "" : "\n        .runbook(" + quoted(row.runbook()) + ")");
        return RULE.formatted(
                row.rule().name() + (still ? ", until " + limit : ""),
                left,
                row.alertType(),
                row.change() ? "change" : row.severity().wire(),
                row.message(still).drl(row, field.name(), marked, name -> labelOfMatch(name, field)),
                row.showsValue() ? "\n        .value($r." + field.name() + "())" : "",
                calls);
    }

    private static String labelOfMatch(String name, Field field) {
        String own = FIELDS_AS_LABELS.get(List.of(field.type(), name));
        String helper = name.equals("instance") ? "promLabel" : "label";
        return own == null ? helper + "($r, " + quoted(name) + ")" : "$r." + own + "()";
    }

    private static String coverage(LimitRow row) {
        double least = row.window() == null ? 0 : row.window().leastCoverage(row.direction());
        return least == 0 ? "" : ", coverage >= " + least;
    }

    /** The constraints on labels: its own, unless its window has them, and those that leave out the series of rows above. */
    private static String labels(LimitRow row, List<LimitRow> above, Field field) {
        StringBuilder constraints = new StringBuilder();
        if (row.window() == null) {
            row.labels().matchers().forEach(own -> constraints.append(", ").append(matcher(own, true, field)));
        }
        for (LimitRow other : above) {
            if (!other.labels().text().isEmpty()) {
                List<String> either = new ArrayList<>();
                if (!other.node().text().equals("*")) {
                    either.add("node not matches " + quoted(other.node().regex()));
                }
                other.labels().matchers().forEach(matcher -> either.add(matcher(matcher, false, field)));
                constraints.append(",\n        ").append(String.join(" || ", either));
            }
        }
        return constraints.toString();
    }

    /** The constraint that a matcher is satisfied, or that it is not. */
    private static String matcher(LabelMatcher matcher, boolean satisfied, Field field) {
        String label = FIELDS_AS_LABELS.getOrDefault(
                List.of(field.type(), matcher.name()), "label(this, " + quoted(matcher.name()) + ")");
        boolean equal = matcher.isEqual() == satisfied;
        return matcher.isRegex()
                ? (equal ? "" : "!") + "matchesRe2(" + label + ", " + quoted(matcher.value()) + ")"
                : label + (equal ? " == " : " != ") + quoted(matcher.value());
    }

    private static String nodes(LimitRow row, List<LimitRow> allAbove) {
        List<LimitRow> above = allAbove.stream()
                .filter(other -> other.labels().text().isEmpty() || row.direction() == LimitDirection.ABSENT)
                .toList();
        StringBuilder nodes = new StringBuilder();
        if (row.node().exact()) {
            nodes.append(", node == ").append(quoted(row.node().text()));
        } else if (!row.node().text().equals("*")) {
            // * also fits a reading without a node
            nodes.append(", node matches ").append(quoted(row.node().regex()));
        }
        List<String> exceptions = new ArrayList<>();
        for (LimitRow other : above) {
            if (other.node().exact() && above.size() <= MOST_SINGLE) {
                nodes.append(", node != ").append(quoted(other.node().text()));
            } else {
                exceptions.add(other.node().regex());
            }
        }
        int perPattern = above.size() <= MOST_SINGLE ? 1 : NODES_PER_PATTERN;
        for (int from = 0; from < exceptions.size(); from += perPattern) {
            List<String> some = exceptions.subList(from, Math.min(exceptions.size(), from + perPattern));
            nodes.append(", node not matches ").append(quoted(String.join("|", some)));
        }
        return nodes.toString();
    }

    /** A number as DRL: whole numbers without a point. */
    static String number(double value) {
        return value == Math.rint(value) && Math.abs(value) < 1e6
                ? Long.toString((long) value)
                : Double.toString(value);
    }

    /** A text as DRL. */
    static String quoted(String value) {
        return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }
}
