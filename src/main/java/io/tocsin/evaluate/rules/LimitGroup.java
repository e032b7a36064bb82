package io.tocsin.evaluate.rules;

import io.tocsin.model.Alert;
import io.tocsin.model.Finding;
import io.tocsin.model.Metric;
import io.tocsin.model.MetricAlert;
import io.tocsin.model.Reading;
import io.tocsin.model.RuleRef;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.kie.api.runtime.rule.Match;

/**
 * The rows of a limit table with the same metric, direction and severity, as one fact for the two rules of {@link LimitDrl}.
 * The first row that fits a node applies to it. Readings are joined by the name of the metric, so that rows for other metrics
 * cost nothing.
 */
public final class LimitGroup {
    private final NodeRows rows;
    private final LimitRow first;
    private final String alertType;
    private final boolean untyped;
    private final boolean hysteresis;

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

    /** Whether a reading is beyond the limit for its node. */
    public boolean crossed(Reading reading) {
        LimitRow row = row(reading);
        return row != null && row.crossed(reading.figure());
    }

    /** Whether a reading is within the limit for its node, but not yet clear. */
    public boolean inHysteresis(Reading reading) {
        LimitRow row = row(reading);
        return row != null && row.inHysteresis(reading.figure());
    }

    /** Whether rows of this severity or a higher one may have raised an alert. */
    public boolean opened(Alert alert) {
        return alert.alertType().equals(alertType()) && alert.severity().compareTo(first.severity()) >= 0;
    }

    /** The finding for a reading beyond its limit. */
    public Finding findingBeyondLimit(Reading reading) {
        return row(reading).findingBeyondLimit(reading);
    }

    /** The finding that keeps an alert open until its reading is clear. */
    public Finding findingUntilClear(Reading reading) {
        return row(reading).findingUntilClear(reading);
    }

    /** Whether the row for a node does not fit another one. */
    public boolean distinguishes(String node, String other) {
        LimitRow row = rows.first(node);
        return row != null && !row.node().fits(other);
    }

    List<LimitRow> rows() {
        return rows.all();
    }

    /** The names of the rows as rules. */
    public List<String> rules() {
        return rows.all().stream().map(row -> row.rule().name()).toList();
    }

    /** The DRL that each row stands for, by the name of the row. */
    Map<String, String> drl() {
        Map<String, String> drl = new HashMap<>();
        rows.all().forEach(row -> drl.put(row.rule().name(), drl(row)));
        return drl;
    }

    /** The DRL that a row stands for; empty if it is not in this group. */
    public Optional<String> drl(String rule) {
        return rows.all().stream()
                .filter(row -> row.rule().name().equals(rule))
                .findFirst()
                .map(this::drl);
    }

    private String drl(LimitRow row) {
        // no row above can fit the node of a row for a single one
        List<LimitRow> above = row.node().exact()
                ? List.of()
                : rows.all().stream()
                        .takeWhile(other -> other != row)
                        .filter(other -> other.node().overlaps(row.node()))
                        .toList();
        return LimitDrl.of(row, above);
    }

    /** The row behind a match of the rules of {@link LimitDrl}; empty for other rules. */
    public static Optional<RuleRef> rule(Match match) {
        String name = match.getRule().getName();
        if (!name.equals(LimitDrl.CROSSED) && !name.equals(LimitDrl.UNTIL_CLEAR)) {
            return Optional.empty();
        }
        LimitGroup group = null;
        Reading reading = null;
        for (Object fact : match.getObjects()) {
            group = fact instanceof LimitGroup found ? found : group;
            reading = fact instanceof Reading found ? found : reading;
        }
        LimitRow row = group == null || reading == null ? null : group.row(reading);
        return Optional.ofNullable(row).map(LimitRow::rule);
    }

    /** The row that applies to a reading; null if none does. */
    private LimitRow row(Reading reading) {
        // a reading about the whole cluster has no node; only * fits it
        LimitRow row = measures(reading) ? rows.first(Objects.requireNonNullElse(reading.node(), "")) : null;
        return row == null || disabled.contains(row.rule().name()) ? null : row;
    }

    /**
     * Whether the metric of a reading is the one that the rows mean: {@code memory_usage} is the memory usage of a
     * {@code ResourceUsage}, never a {@code Metric} of that name. A {@code MetricAlert} has limits of its own.
     */
    private boolean measures(Reading reading) {
        return !(reading instanceof MetricAlert) && reading instanceof Metric == untyped;
    }
}
