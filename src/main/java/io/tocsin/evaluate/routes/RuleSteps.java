package io.tocsin.evaluate.routes;

import io.tocsin.tracking.EscalationSchedule;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * Keeps the steps that rules conclude in a {@link EscalationSchedule}, beside the rows of tables, which never see them. A rule can withdraw its step at
 * any reading. The step then stays without its names, so that it repeats nothing when it is concluded again.
 */
final class RuleSteps {
    private static final int MOST_WITHDRAWN = 20;

    private RuleSteps() {}

    /**
     * The schedule for the rows and steps that apply now; the same object if it has them already.
     *
     * @param ofTables does the same for the rows of tables alone
     */
    static EscalationSchedule follow(
            EscalationSchedule before,
            List<RowTarget> targets,
            BiFunction<EscalationSchedule, List<RowTarget>, EscalationSchedule> ofTables,
            Instant now) {
        if (targets.stream().noneMatch(RowTarget::ofRule)
                && before.rows().stream().noneMatch(EscalationSchedule.Row::isOfRule)) {
            return ofTables.apply(before, targets);
        }
        EscalationSchedule tables = ofTables.apply(
                before.withRows(before.tableRows()),
                targets.stream().filter(one -> !one.ofRule()).toList());
        Map<String, EscalationSchedule.Row> steps = new TreeMap<>();
        targets.stream().filter(RowTarget::ofRule).forEach(step -> steps.put(step.key(), concluded(step, before, now)));
        List<EscalationSchedule.Row> withdrawn = before.rows().stream()
                .filter(row -> row.isOfRule() && !steps.containsKey(row.key()))
                .toList();

        List<EscalationSchedule.Row> rows = new ArrayList<>(tables.rows());
        rows.addAll(steps.values());
        withdrawn.stream().limit(MOST_WITHDRAWN).forEach(row -> rows.add(named(row, Set.of())));
        Map<String, Instant> left = new HashMap<>(tables.left());
        withdrawn.stream()
                .filter(row -> row.doneMillis() != EscalationSchedule.Row.NOTHING_DONE)
                .forEach(row -> row.names().forEach(name -> left.putIfAbsent(name, now)));
        rows.forEach(row -> left.keySet().removeAll(row.names()));
        EscalationSchedule after = new EscalationSchedule(
                tables.origin(), rows, tables.escalated(), left, tables.ladder(), tables.rise(), tables.ends());
        return after.equals(before) ? before : after;
    }

    private static EscalationSchedule.Row concluded(RowTarget step, EscalationSchedule schedule, Instant now) {
        EscalationSchedule.Row known = schedule.row(step.key());
        if (known == null) {
            return begin(step, schedule, now);
        }
        // a step for warnings that a fall brings back counts from that fall
        boolean begins = known.names().isEmpty()
                && known.doneMillis() == EscalationSchedule.Row.NOTHING_DONE
                && known.since().isBefore(schedule.origin());
        return begins ? begin(step, schedule, now) : named(known, step.names());
    }

    /**
     * A step that is due leaves out those whom another one has notified since it was. That also ends the series of steps that a rule makes
     * if it computes their times from the level.
     */
    private static EscalationSchedule.Row begin(RowTarget step, EscalationSchedule schedule, Instant now) {
        Instant since = schedule.origin();
        Instant due = since.plus(step.steps().get(0).after());
        Set<String> spared = new HashSet<>(step.names());
        spared.removeIf(
                name -> schedule.escalated().getOrDefault(name, Instant.MIN).isBefore(due));
        return spared.equals(step.names())
                ? new EscalationSchedule.Row(
                        step.key(),
                        step.names(),
                        since,
                        Duration.between(since, now).toMillis(),
                        Set.of())
                : new EscalationSchedule.Row(
                        step.key(), step.names(), since, EscalationSchedule.Row.NOTHING_DONE, spared);
    }

    private static EscalationSchedule.Row named(EscalationSchedule.Row row, Set<String> names) {
        return new EscalationSchedule.Row(row.key(), names, row.since(), row.doneMillis(), row.spared());
    }
}
