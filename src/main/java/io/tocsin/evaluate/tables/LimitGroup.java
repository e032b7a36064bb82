package io.tocsin.evaluate.tables;

import io.tocsin.evaluate.exceptions.ExceptionTarget;
import io.tocsin.evaluate.exceptions.MarkedLimits;
import io.tocsin.evaluate.parse.MatcherList;
import io.tocsin.evaluate.parse.WindowSpec;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.Finding;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.MetricAlert;
import io.tocsin.model.Reading;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Rules;
import io.tocsin.model.Window;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.kie.api.runtime.rule.Match;

/**
 * The rows of a limit table with the same {@link LimitRow#group}, as one fact for the rules of {@link LimitDrl}.
 * The first row that fits a series applies to it. Readings are joined by the name of the metric, so that rows for other metrics
 * cost nothing.
 */
public final class LimitGroup {
    private final NodeRows rows;
    private final LimitRow first;
    private final String alertType;
    private final boolean untyped;
    private final boolean hysteresis;
    private final boolean labelled;

    /** The names of the rows that raise no alerts. */
    private final Set<String> disabled;

    /** Takes at least one row. */
    LimitGroup(NodeRows rows) {
        this(rows, Set.of());
    }

    private LimitGroup(NodeRows rows, Set<String> disabled) {
        this.rows = rows;
        this.disabled = disabled;
        first = rows.all().get(0);
        alertType = first.alertType();
        untyped = !LimitDrl.typedMetrics().contains(first.metric());
        hysteresis = rows.all().stream().anyMatch(row -> row.clear() != row.limit());
        labelled = rows.all().stream().anyMatch(row -> !row.labels().text().isEmpty());
    }

    /** The same with some rows disabled: no other row applies to their nodes instead. */
    public LimitGroup without(Set<String> rules) {
        return rules.isEmpty() ? this : new LimitGroup(rows, rules);
    }

    /** The metric of the readings that the rows limit. */
    public String metric() {
        return first.metric();
    }

    /** The type of the alerts that the rows raise. */
    public String alertType() {
        return alertType;
    }

    /** Whether some row clears at another value than its limit. */
    public boolean hysteresis() {
        return hysteresis;
    }

    /** Whether the rows limit windows, and not the newest readings. */
    public boolean windowed() {
        return first.window() != null;
    }

    /** Whether the rows have the direction {@code absent}. They all have the same labels then. */
    public boolean absence() {
        return first.direction() == LimitDirection.ABSENT;
    }

    /** Whether such rows expect their metric from a node, which may be null. */
    public boolean expects(ExpectedMetric.Cluster cluster, String node) {
        LimitRow row = node == null ? null : rows.first(node, any -> true);
        return row != null
                && !disabled.contains(row.rule().name())
                && !cluster.name().equals(ExceptionTarget.OWN_CLUSTER)
                && MatcherList.compile(clusterMatchers()).test(any -> cluster.name());
    }

    /** The fact for a node from which it {@link #expects} its metric. */
    public ExpectedMetric expected(ExpectedMetric.Cluster cluster, String node) {
        return new ExpectedMetric(rows.first(node, any -> true), cluster.name(), node);
    }

    /**
     * The facts for the nodes that rows name in full. Nothing shows where a node belongs that has never reported, so it is expected
     * in the cluster that the labels select, or else in the default one.
     */
    public List<ExpectedMetric> expectedOfNamedNodes(ExpectedMetric.Cluster cluster) {
        if (clusterMatchers().isEmpty() && !cluster.name().equals(Head.DEFAULT_CLUSTER)) {
            return List.of();
        }
        return rows.all().stream()
                .map(LimitRow::node)
                .filter(node -> node.exact() && expects(cluster, node.text()))
                .map(node -> expected(cluster, node.text()))
                .toList();
    }

    private List<LabelMatcher> clusterMatchers() {
        return first.labels().matchers().stream()
                .filter(matcher -> matcher.name().equals("cluster"))
                .toList();
    }

    /** Whether a reading or window is beyond the limit for its series. */
    public boolean crossed(Object fact) {
        LimitRow row = row(fact);
        return row != null && row.crossed(row.figure(fact));
    }

    /** Whether a reading or window is within the limit for its series, but not yet clear. */
    public boolean inHysteresis(Object fact) {
        LimitRow row = row(fact);
        return row != null && row.inHysteresis(row.figure(fact));
    }

    /** By metric, whether the rules of some groups may match a reading or window. A row that expects a metric needs every reading. */
    public static Map<String, Predicate<Object>> filtersByMetric(List<LimitGroup> groups) {
        Map<String, Predicate<Object>> tests = new HashMap<>();
        for (LimitGroup group : groups) {
            if (group.absence()) {
                ExpectedMetric.readingNames(group.metric()).forEach(name -> tests.put(name, _ -> true));
            } else {
                tests.merge(group.metric(), group::mayMatch, Predicate::or);
            }
        }
        return tests;
    }

    private boolean mayMatch(Object fact) {
        LimitRow row = windowed() == (fact instanceof Window) ? row(fact) : null;
        return row != null && (row.crossed(row.figure(fact)) || row.inHysteresis(row.figure(fact)));
    }

    /** Whether rows of this severity or a higher one may have raised an alert. */
    public boolean opened(Alert alert) {
        return alert.alertType().equals(alertType()) && alert.hasFiredAs(first.severity());
    }

    /** The finding for a reading or window beyond its limit. */
    public Finding findingBeyondLimit(Object fact) {
        return row(fact).findingBeyondLimit(fact);
    }

    /** The finding that keeps an alert open until its reading or window is clear. */
    public Finding findingUntilClear(Object fact) {
        return row(fact).findingUntilClear(fact);
    }

    /** Whether the row for some series of a node does not fit another node. */
    public boolean distinguishes(String node, String other) {
        LimitRow row = rows.first(
                node, one -> one.labels().text().isEmpty() || !one.node().fits(other));
        return row != null && !row.node().fits(other);
    }

    /** All rows of this group, whichever nodes they apply to. */
    public List<LimitRow> rows() {
        return rows.all();
    }

    /** The names of the rows as rules. */
    public List<String> rules() {
        return rows.all().stream().map(row -> row.rule().name()).toList();
    }

    /** The DRL that each row stands for, by the name of the row. */
    public Map<String, String> drl() {
        Map<String, String> drl = new HashMap<>();
        rows.all().forEach(row -> drl.put(row.rule().name(), drl(row, false)));
        return drl;
    }

    /** The DRL that a row stands for, with its limit marked for exceptions or plain; empty if it is not in this group. */
    public Optional<String> drl(String rule, boolean marked) {
        return rows.all().stream()
                .filter(row -> row.rule().name().equals(rule))
                .findFirst()
                .map(row -> drl(row, marked));
    }

    private String drl(LimitRow row, boolean marked) {
        // if a row without labels above it fitted the node of a row for a single one, that would be an error
        List<LimitRow> above = row.node().exact() && !labelled
                ? List.of()
                : rows.all().stream()
                        .takeWhile(other -> other != row)
                        .filter(other -> other.node().overlaps(row.node()))
                        .toList();
        return LimitDrl.of(row, above, marked);
    }

    /** The row behind a match of the rules of {@link LimitDrl}; empty for other rules. */
    public static Optional<RuleRef> rule(Match match) {
        if (!LimitDrl.isRule(match.getRule().getName())) {
            return Optional.empty();
        }
        LimitGroup group = null;
        Object judged = null;
        for (Object fact : match.getObjects()) {
            if (fact instanceof ExpectedMetric missing) {
                return Optional.of(missing.row().rule());
            }
            group = fact instanceof LimitGroup found ? found : group;
            judged = fact instanceof Reading || fact instanceof Window ? fact : judged;
        }
        LimitRow row = group == null || judged == null ? null : group.row(judged);
        return Optional.ofNullable(row).map(LimitRow::rule);
    }

    /** The row that applies to a reading or window; null if none does, as for a total. */
    private LimitRow row(Object fact) {
        LimitRow row = null;
        if (fact instanceof Window window) {
            row = first(window.node(), name -> Rules.label(window, name));
            row = row != null && row.judges(window) ? row : null;
        } else if (fact instanceof Reading reading && measures(reading)) {
            row = first(reading.node(), name -> WindowSpec.label(reading, name));
        }
        return row == null || disabled.contains(row.rule().name()) ? null : inForce(row, fact);
    }

    /** A row with the limit that an exception sets for a reading or window. */
    private LimitRow inForce(LimitRow row, Object fact) {
        double limit = MarkedLimits.inForce(row.limit(), alertType, row.severity(), fact);
        return limit == row.limit() || row.direction().shown == null ? row : row.withLimit(limit);
    }

    private LimitRow first(String node, UnaryOperator<String> labels) {
        // a series about the whole cluster has no node; only * fits it
        return rows.first(
                Objects.requireNonNullElse(node, ""),
                labelled ? row -> row.labels().fit().test(labels) : row -> true);
    }

    /**
     * Whether the metric of a reading is the one that the rows mean: {@code memory_usage} is the memory usage of a
     * {@code ResourceUsage}, never a {@code Metric} of that name. A {@code MetricAlert} has limits of its own.
     */
    private boolean measures(Reading reading) {
        return !(reading instanceof MetricAlert) && reading instanceof Metric == untyped;
    }
}
