package io.tocsin.evaluate.rules;

import io.tocsin.model.LimitType;
import io.tocsin.model.Percentile;
import io.tocsin.model.ResourceType;
import io.tocsin.model.Text;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Limit tables in DRL: the two rules that evaluate the rows of all tables, and the rules that one row stands for. Rows are facts, as
 * 500 generated rules take the compiler ten times as long as the shipped ones.
 */
public final class LimitDrl {
    /** The name under which {@link #rules} are compiled; no file of a folder can have it. */
    static final String FILE = "(table)";

    /** The rule that raises alerts. */
    public static final String CROSSED = "a figure is past the limit of its row";

    /** The rule that keeps them open until the reading is clear. */
    public static final String UNTIL_CLEAR = "an alert of a row stays until the figure is clear";

    private static final String RULES = """
            package rules;
            import io.tocsin.model.*;
            import io.tocsin.evaluate.rules.LimitGroup;
            import io.tocsin.evaluate.rules.MetricFilter;
            rule "%1$s"
            when
                $l : LimitGroup($metric : metric)
                $r : Reading(MetricFilter.passes(this, "%3$s"), metric == $metric, $l.crossed(this))
            then
                insertLogical($l.findingBeyondLimit($r));
            end
            rule "%2$s"
            when
                $l : LimitGroup(hysteresis, $metric : metric)
                $r : Reading(MetricFilter.passes(this, "%3$s"), metric == $metric, $l.inHysteresis(this), $s : subject)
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
                    .%4$s("%5$s %6$s" + fig($r.%7$s()) + ", limit %8$s" + whichSeries($r))
                    .value($r.%7$s()).%9$s(%10$s)%11$s);
            end
            """;

    /** The most rows above one that are excluded with a constraint each. */
    private static final int MOST_SINGLE = 20;

    /** The nodes in one regular expression; a text in compiled rules is not longer than 64 KiB. */
    private static final int NODES_PER_PATTERN = 80;

    private static final String OPEN_ALERT =
            ", $s : subject)\n    Alert(alertType == \"%s\", subject == $s, state != AlertState.PENDING, severity >= Severity.%s)";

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

    /** The two rules that evaluate the rows of all tables, for rows with these metrics. */
    static String rules(Collection<String> metrics) {
        return RULES.formatted(CROSSED, UNTIL_CLEAR, MetricFilter.of(metrics));
    }

    /** The names of the metrics that have a fact type of their own, such as {@code memory_usage}. */
    static TreeSet<String> typedMetrics() {
        return new TreeSet<>(TYPED.keySet());
    }

    /**
     * The rules that a row stands for, written as a person would write them.
     *
     * @param above the rows of the same group above it that some of its nodes may fit, to which it does not apply
     */
    static String of(LimitRow row, List<LimitRow> above) {
        Field field = TYPED.getOrDefault(row.metric(), new Field("Metric", "name == " + quoted(row.metric()), "value"));
        boolean max = row.type() == LimitType.MAX;
        String beyond = field.pattern() + (max ? " > " : " < ");
        String limit = number(row.limit());
        String nodes = nodes(row, above);
        String hold = row.hold().isZero() ? "" : "\n        .holdFor(" + quoted(Text.duration(row.hold())) + ")";
        String name = row.rule().name();
        String raises = "/** Stands for " + row.rule().place() + ". */\n"
                + rule(row, name, beyond + limit + nodes + ")", field, "at ", row.limit(), hold);
        if (row.clear() == row.limit()) {
            return raises;
        }
        String clear = number(row.clear());
        String inHysteresis = beyond + clear + ", " + field.name() + (max ? " <= " : " >= ") + limit + nodes;
        String alert = OPEN_ALERT.formatted(row.alertType(), row.severity().name());
        String keeps = rule(row, name + ", until " + clear, inHysteresis + alert, field, "still at ", row.clear(), "");
        return raises + "\n" + keeps;
    }

    private static String rule(
            LimitRow row, String name, String left, Field field, String at, double limit, String hold) {
        String runbook = row.runbook() == null ? "" : "\n        .runbook(" + quoted(row.runbook()) + ")";
        return RULE.formatted(
                name,
                left,
                row.alertType(),
                row.severity().wire(),
                row.metric(),
                at,
                field.name(),
                Text.number(limit),
                row.type().wire(),
                number(limit),
                hold + runbook);
    }

    private static String nodes(LimitRow row, List<LimitRow> above) {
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

    /** Text in quotes; what {@link LimitRowParser} accepts needs no escapes. */
    private static String quoted(String value) {
        return '"' + value + '"';
    }
}
