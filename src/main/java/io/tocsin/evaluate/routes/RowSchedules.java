package io.tocsin.evaluate.routes;

import io.tocsin.model.Alert;
import io.tocsin.tracking.Episode;
import io.tocsin.tracking.EscalationSchedule;
import io.tocsin.tracking.RoutingRowEnds;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/** Keeps a {@link EscalationSchedule} in line with the rows that apply to an alert, and tells the next step of each row. */
public final class RowSchedules {
    /** Hours repeat each week, so a row that has applied for longer has always applied. */
    private static final Duration LOOK_BACK = Duration.ofDays(8);

    private final RouteTable table;
    private final RowSettings settings;
    private final Instant firstFailure;

    /**
     * For the rows of a table, as a configuration reads them.
     *
     * @param firstFailure from when each delay counts if that is before the alert has fired or risen; may be null
     */
    public RowSchedules(RouteTable table, RowSettings settings, Instant firstFailure) {
        this.firstFailure = firstFailure;
        this.table = table;
        this.settings = settings;
    }

    /**
     * The next step of a row. Steps that are overdue make one.
     *
     * @param row the row's progress before it
     * @param rule the row's name as a rule
     * @param afterMillis its time, counted from the row's start
     * @param due when it is due
     * @param to the names to notify
     */
    public record Step(EscalationSchedule.Row row, String rule, long afterMillis, Instant due, List<String> to) {}

    /**
     * The schedule for the rows that apply now; the same object if they are those that it has and no delay ends.
     *
     * @param before has an origin
     * @param escalatedTo the names that steps have notified, also before a rise has started the schedule again
     * @param alert what the rows were applied to
     * @param normal whether its problem is gone at present, so that no delay ends
     */
    public EscalationSchedule follow(
            EscalationSchedule before,
            Set<String> escalatedTo,
            Alert alert,
            List<RowTarget> targets,
            boolean normal,
            Instant now) {
        EscalationSchedule after = RuleSteps.follow(
                before, targets, (schedule, rows) -> withRows(schedule, escalatedTo, alert, rows, normal, now), now);
        return normal ? after : after.afterDelays(now);
    }

    /**
     * An interrupted schedule that goes on; the same object unless the hours of a row have ended and begun again while its problem was away.
     * That row counts from their beginning.
     */
    public EscalationSchedule afterGap(EscalationSchedule schedule, Alert alert, Instant now) {
        List<EscalationSchedule.Row> rows = new ArrayList<>(schedule.rows());
        rows.replaceAll(row -> {
            Instant from = Collections.max(List.of(row.since(), now.minus(Episode.LONGEST_GAP)));
            Instant applies = holdsSince(
                    alert, some -> some.stream().anyMatch(one -> one.key().equals(row.key())), from, now);
            // a step that was taken early in the present hours also puts the start of its row before them
            boolean hasRun = schedule.escalated().values().stream().anyMatch(at -> !at.isBefore(applies));
            return applies.isAfter(from) && !hasRun && !row.waits() && !row.isOfRule()
                    ? new EscalationSchedule.Row(
                            row.key(), row.names(), applies, EscalationSchedule.Row.NOTHING_DONE, Set.of())
                    : row;
        });
        Map<String, Instant> escalated = new HashMap<>(schedule.escalated());
        rows.stream()
                .filter(row -> !schedule.rows().contains(row))
                .forEach(row -> escalated.keySet().removeAll(row.names()));
        return rows.equals(schedule.rows()) ? schedule : schedule.withRows(rows).withEscalated(escalated);
    }

    private EscalationSchedule withRows(
            EscalationSchedule before,
            Set<String> escalatedTo,
            Alert alert,
            List<RowTarget> targets,
            boolean normal,
            Instant now) {
        Map<String, RowTarget> byKey = new LinkedHashMap<>();
        targets.forEach(target -> byKey.putIfAbsent(target.key(), target));
        if (before.rows().size() == byKey.size()
                && before.rows().stream().allMatch(row -> byKey.containsKey(row.key()))) {
            return before;
        }
        List<EscalationSchedule.Row> rows = new ArrayList<>();
        byKey.forEach((key, target) -> rows.add(
                Objects.requireNonNullElseGet(before.row(key), () -> begin(before, alert, target, normal, now))));
        Set<String> gone = new HashSet<>();
        RoutingRowEnds ends = before.ends();
        for (EscalationSchedule.Row row : before.rows()) {
            if (!byKey.containsKey(row.key())) {
                gone.addAll(row.names());
                ends = ends.atLeast(new RoutingRowEnds(now, endOfItsSteps(row, alert, before.origin(), now)));
            }
        }
        if (rows.stream().noneMatch(before.rows()::contains) && RowRouting.escalate(targets)) {
            // the shipped rules may have escalated so far, for the rows that are gone or without any
            gone.addAll(before.escalated().keySet());
            gone.addAll(escalatedTo);
        }
        Map<String, Instant> left = new HashMap<>(before.left());
        gone.forEach(name -> left.putIfAbsent(name, now));
        rows.forEach(row -> left.keySet().removeAll(row.names()));
        return new EscalationSchedule(
                before.origin(), rows, before.escalated(), left, before.ladder(), before.rise(), ends);
    }

    /** When hours have ended a row that replaces the shipped escalation; null for any other row, and if a label or an edit has ended it. */
    private Instant endOfItsSteps(EscalationSchedule.Row row, Alert alert, Instant from, Instant now) {
        Predicate<List<RowTarget>> lackIt = rows -> rows.stream()
                .noneMatch(one -> one.escalation() != null && one.key().equals(row.key()));
        return alert.perLabelSet().stream()
                .map(one -> holdsSince(one, lackIt, from, now))
                .filter(from::isBefore)
                .max(Instant::compareTo)
                .orElse(null);
    }

    private EscalationSchedule.Row begin(
            EscalationSchedule schedule, Alert alert, RowTarget target, boolean normal, Instant now) {
        String key = target.key();
        Instant applies = holdsSince(
                alert, rows -> rows.stream().anyMatch(one -> one.key().equals(key)), schedule.origin(), now);
        boolean delayed = !target.delay().isZero();
        Instant since = delayed
                ? Collections.max(List.of(
                        applies, delayEnd(delayStart(schedule.rise(), alert, key, now), firstFailure, target.delay())))
                : applies;
        if (delayed && (normal || since.isAfter(now))) {
            return new EscalationSchedule.Row(
                    key, target.names(), since, EscalationSchedule.Row.NOTHING_DONE, Set.of(), true);
        }
        long overdue = Duration.between(since, now).toMillis() - 1;
        Set<String> names = new HashSet<>();
        target.steps().stream()
                .filter(step -> step.after().toMillis() <= overdue)
                .forEach(step -> names.addAll(step.to()));
        Set<String> spared = new HashSet<>(names);
        spared.removeIf(
                name -> schedule.escalated().getOrDefault(name, Instant.MIN).isBefore(since));
        return !names.isEmpty() && spared.equals(names)
                ? new EscalationSchedule.Row(key, target.names(), since, overdue, Set.of())
                : new EscalationSchedule.Row(key, target.names(), since, EscalationSchedule.Row.NOTHING_DONE, spared);
    }

    /**
     * When a delay ends that an alert begins at an instant.
     *
     * @param firstFailure shortens it if that is earlier, so that it may be over at once; may be null
     */
    public static Instant delayEnd(Instant start, Instant firstFailure, Duration delay) {
        return firstFailure == null || firstFailure.isAfter(start)
                ? start.plus(delay)
                : Collections.max(List.of(start, firstFailure.plus(delay)));
    }

    /**
     * From when the delay of a new row counts: from the firing, or from the rise of the severity that has made it apply. It does not
     * count from a fall, or an alert that alternates between two delayed rows would never be announced.
     */
    private Instant delayStart(EscalationSchedule.Rise rise, Alert alert, String key, Instant now) {
        if (rise == null || rise.at().isBefore(alert.firedAt())) {
            return alert.firedAt();
        }
        // a row may also begin to apply by a label that changes with the rise
        boolean appliedBefore = rise.at().isBefore(now)
                && settings
                        .targets(table.applyingAs(rise.from(), alert, hours -> hours.include(now, settings)))
                        .stream()
                        .anyMatch(row -> row.key().equals(key));
        return appliedBefore ? alert.firedAt() : rise.at();
    }

    /**
     * Since when the hours have given an alert rows that meet a condition, without a break.
     *
     * @return {@code from} at the earliest; {@code now} if the rows do not meet it at present
     */
    private Instant holdsSince(Alert alert, Predicate<List<RowTarget>> condition, Instant from, Instant now) {
        Instant since = from;
        Instant at = from.isBefore(now.minus(LOOK_BACK)) ? now.minus(LOOK_BACK) : from;
        while (!at.isAfter(now) && from.isBefore(now) && !table.rows().isEmpty()) {
            Instant asked = at;
            List<Instant> changes = new ArrayList<>(List.of(Instant.MAX));
            List<RouteRow> rows = table.applyingTo(alert, hours -> {
                changes.add(hours.nextChange(asked, settings));
                return hours.include(asked, settings);
            });
            at = changes.stream().min(Instant::compareTo).orElseThrow();
            if (!condition.test(settings.targets(rows))) {
                since = at.isAfter(now) ? now : at;
            }
        }
        return since;
    }

    /**
     * Since when the hours have left an alert to the shipped escalation, by any of its label sets; {@code from} at the earliest. Hours that
     * ended before the alert got the labels of their row do not count, as that row has never applied.
     */
    public Instant shippedSince(Alert alert, RoutingRowEnds ends, Instant from, Instant now) {
        if (table.rows().isEmpty()) {
            return from;
        }
        Instant latest = Collections.max(List.of(from, Objects.requireNonNullElse(ends.lastWithSteps(), from)));
        return alert.perLabelSet().stream()
                .filter(one -> !RowRouting.escalate(targets(one, now)))
                .map(one -> holdsSince(one, rows -> !RowRouting.escalate(rows), from, now))
                .min(Instant::compareTo)
                .map(since -> since.isAfter(latest) ? latest : since)
                // it stands in for steps that reach no one
                .orElseGet(() -> holdsSince(alert, targets(alert, now)::equals, from, now));
    }

    private List<RowTarget> targets(Alert alert, Instant at) {
        return settings.targets(table.applyingTo(alert, hours -> hours.include(at, settings)));
    }

    /**
     * The next step of each row that has one.
     *
     * @param silent whether the sender of the alert is silent, which stops the repetitions of a heartbeat
     */
    public static List<Step> next(EscalationSchedule schedule, List<RowTarget> targets, boolean silent, Instant now) {
        List<Step> steps = new ArrayList<>(2);
        for (EscalationSchedule.Row row : schedule.rows()) {
            targets.stream()
                    .filter(target -> target.key().equals(row.key()))
                    .findFirst()
                    .map(target -> next(row, target.rule(), target.steps(silent), now))
                    .ifPresent(steps::add);
        }
        return steps;
    }

    private static Step next(EscalationSchedule.Row row, String rule, List<EscalationStep> steps, Instant now) {
        long first = dueAfter(steps, row.doneMillis());
        if (first == EscalationStep.NEVER) {
            return null;
        }
        long until = Math.max(first, Duration.between(row.since(), now).toMillis());
        long last = first;
        Set<String> to = new LinkedHashSet<>();
        for (EscalationStep step : steps) {
            if (step.dueAfter(row.doneMillis()) <= until) {
                to.addAll(step.to());
                last = Math.max(last, step.lastDueBy(until));
            }
        }
        to.removeAll(row.spared());
        return new Step(row, rule, last, row.since().plusMillis(first), List.copyOf(to));
    }

    /**
     * The schedule of an alert that an earlier release has escalated. There the steps of all rows made one series, and each time at
     * which one of them was due was a level.
     */
    public static EscalationSchedule ofEarlierRelease(Alert alert, Set<String> escalatedTo, List<RowTarget> targets) {
        List<EscalationStep> steps =
                targets.stream().flatMap(target -> target.steps().stream()).toList();
        long reached = EscalationSchedule.Row.NOTHING_DONE;
        for (int level = 0; level < alert.level() && dueAfter(steps, reached) != EscalationStep.NEVER; level++) {
            reached = dueAfter(steps, reached);
        }
        Instant origin = reached < 0 ? alert.firedAt() : alert.levelSince().minusMillis(reached);
        Map<String, EscalationSchedule.Row> rows = new LinkedHashMap<>();
        for (RowTarget target : targets) {
            rows.put(target.key(), new EscalationSchedule.Row(target.key(), target.names(), origin, reached, Set.of()));
        }
        return EscalationSchedule.from(origin)
                .withRows(List.copyOf(rows.values()))
                .escalatedTo(escalatedTo, alert.levelSince());
    }

    private static long dueAfter(List<EscalationStep> steps, long millis) {
        return steps.stream().mapToLong(step -> step.dueAfter(millis)).min().orElse(EscalationStep.NEVER);
    }
}
