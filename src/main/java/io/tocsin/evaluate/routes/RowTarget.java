package io.tocsin.evaluate.routes;

import io.tocsin.model.Escalation;
import io.tocsin.tracking.EscalationSchedule;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What a row of a table of routes says about the alerts that it fits.
 *
 * @param rule the name of the row as a rule
 * @param receivers names of receivers, rotas and people; empty for {@code nobody}
 * @param groupWait as {@link io.tocsin.model.Route#grouping}
 * @param groupBy the labels in which the alerts of a group are equal, beside type and cluster; may have {@code any_type}
 * @param escalation empty for {@code never}; null if the row leaves it to the shipped rules
 * @param delay how long its first notification waits; zero for not at all
 * @param heartbeat whether its repeating steps stop while the sender of the alert is silent
 * @param reason what the step of a rule tells its people, which may be empty; null for a row of a table
 */
public record RowTarget(
        String rule,
        List<String> receivers,
        Duration groupWait,
        List<String> groupBy,
        List<EscalationStep> escalation,
        Duration delay,
        boolean heartbeat,
        String reason) {
    public RowTarget {
        receivers = List.copyOf(receivers);
        groupBy = List.copyOf(groupBy);
        escalation = escalation == null ? null : List.copyOf(escalation);
    }

    /** The step of a rule, as a row that has nothing else. */
    public static RowTarget of(Escalation.Step step, String rule) {
        List<EscalationStep> steps = List.of(new EscalationStep(step.names(), step.delay(), step.interval()));
        return new RowTarget(rule, List.of(), Duration.ZERO, List.of(), steps, Duration.ZERO, false, step.reason());
    }

    /** Whether it is no row of a table, but the step that a rule has concluded. */
    public boolean ofRule() {
        return reason != null;
    }

    /** The one step that two rules conclude with the same {@link #key}. The first rule by name with a reason gives it. */
    public RowTarget or(RowTarget same) {
        Comparator<RowTarget> order = Comparator.comparing((RowTarget one) -> one.reason.isEmpty())
                .thenComparing(RowTarget::rule)
                .thenComparing(RowTarget::reason);
        return order.compare(this, same) <= 0 ? this : same;
    }

    /** Its steps; empty if it has none or leaves them to the shipped rules. */
    public List<EscalationStep> steps() {
        return escalation == null ? List.of() : escalation;
    }

    /** The same with {@code never} in place of an empty cell {@code escalate}. */
    RowTarget withoutDefaultEscalation() {
        return new RowTarget(rule, receivers, groupWait, groupBy, steps(), delay, heartbeat, null);
    }

    /** The steps that run, depending on whether the sender of the alert is silent. */
    List<EscalationStep> steps(boolean silent) {
        return heartbeat && silent
                ? steps().stream().filter(step -> step.every().isZero()).toList()
                : steps();
    }

    /** Whether it has a receiver beside the log. */
    public boolean notifies() {
        return receivers.stream().anyMatch(name -> !name.equals(RowRouting.LOG));
    }

    /** Its receivers, and the names in its steps. */
    public Set<String> names() {
        Set<String> names = new HashSet<>(receivers);
        steps().forEach(step -> names.addAll(step.to()));
        return names;
    }

    /** Whom it notifies and when, as text; equal for rows that differ only in their place, their alerts or their groups. Stored. */
    public String key() {
        StringBuilder key = new StringBuilder(ofRule() ? EscalationSchedule.Row.OF_RULE : String.join(" ", receivers))
                .append(escalation == null ? "" : ":");
        for (EscalationStep step : steps()) {
            key.append(String.join(" ", step.to()))
                    .append(',')
                    .append(step.after().toMillis())
                    .append(',')
                    .append(step.every().toMillis())
                    .append(';');
        }
        return key + (delay.isZero() ? "" : "+" + delay.toMillis()) + (heartbeat ? "!" : "");
    }
}
