package io.tocsin.evaluate.parse;

import io.tocsin.evaluate.parse.EventSpec.Kind;
import io.tocsin.evaluate.parse.FactPattern.Comparison;
import io.tocsin.model.OverdueEvent;
import io.tocsin.model.RecentEvent;
import io.tocsin.model.Recurrence;
import java.util.List;
import java.util.Map;

/** Reads which events or recurrences a pattern names by its {@link NamingFields}. */
public final class EventPattern {
    private static final Map<Class<?>, Kind> KINDS =
            Map.of(RecentEvent.class, Kind.RECENT, OverdueEvent.class, Kind.OVERDUE, Recurrence.class, Kind.RECURRENCE);
    private static final Map<Kind, Map<String, String>> EXAMPLES = Map.of(
            Kind.RECENT, Map.of("metric", "deployed", "alertType", "reported_change", "over", "10m"),
            Kind.OVERDUE, Map.of("metric", "backup_started", "until", "backup_done", "over", "30m"),
            Kind.RECURRENCE, Map.of("over", "24h"));

    private final FactPattern pattern;
    private final Kind kind;
    private final NamingFields fields;

    /** Reads a pattern for which {@link #is} holds. */
    public EventPattern(FactPattern pattern, DrlText text) {
        this.pattern = pattern;
        this.kind = KINDS.get(pattern.type());
        this.fields = new NamingFields(pattern, text, EXAMPLES.get(kind));
        if (problems().isEmpty()) {
            check(text);
        }
    }

    /** Whether a pattern is one of an event or a recurrence. */
    public static boolean is(FactPattern pattern) {
        return pattern.type() != null && KINDS.containsKey(pattern.type());
    }

    private void check(DrlText text) {
        String metric = fields.literal("metric");
        if (kind != Kind.RECURRENCE) {
            if (fields.literal("alertType").isEmpty()) {
                fields.require("metric", kind == Kind.RECENT ? "metric and no alertType" : "metric");
            } else if (!metric.isEmpty()) {
                problems()
                        .add(text.problem(
                                pattern.at(), "RecentEvent names a metric and an alertType", "leave one out"));
            }
            fields.require("over", "period");
        }
        if (kind == Kind.OVERDUE) {
            fields.require("until", "end");
            if (!metric.isEmpty() && metric.equals(fields.literal("until"))) {
                problems()
                        .add(
                                text.problem(
                                        pattern.at(),
                                        "OverdueEvent has one metric for its start and its end",
                                        "for a reading that does not come again, see ./tocsin help reference/rules/limit-tables#a-metric-that-should-arrive"));
            }
        }
        if (problems().isEmpty()) {
            fields.check("over", () -> WindowSpec.millisOf(fields.literal("over")));
        }
    }

    /** What is wrong with this pattern; empty if nothing is. */
    public List<RuleProblem> problems() {
        return fields.problems();
    }

    /** What it names; only if there are no {@link #problems}. */
    public EventSpec spec() {
        String over = fields.literal("over").isEmpty() ? Recurrence.HOUR : fields.literal("over");
        // a recurrence may select its types in any way, and needs those of all unless it names one
        String alertType = kind != Kind.RECURRENCE
                ? fields.literal("alertType")
                : pattern.comparisons("alertType")
                        .filter(one -> one.required() && one.operator().equals("=="))
                        .map(Comparison::literal)
                        .filter(type -> type != null && !type.contains("\\"))
                        .findFirst()
                        .orElse("");
        return new EventSpec(
                kind, fields.literal("metric"), alertType, fields.literal("until"), over, WindowSpec.millisOf(over));
    }
}
