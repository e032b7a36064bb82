package io.tocsin.tracking;

import io.tocsin.model.Escalation;
import io.tocsin.model.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * How far the escalation of one route has got: the route of an alert itself, or that of an {@link AffectedTeam}. Each row of a
 * table of routes counts for itself. Stored with the alert.
 *
 * @param origin when the escalation began; null if that is still the time of level 0, or an earlier release stored the alert
 * @param rows the rows that apply at present
 * @param escalated when each name was last notified by a step
 * @param left the names of rows that apply no longer, each with since when
 * @param ladder how far the shipped escalation lags behind the level
 * @param rise the last change of the severity if that was a rise; otherwise null
 * @param ends when rows have last stopped applying
 */
public record EscalationSchedule(
        Instant origin,
        List<Row> rows,
        Map<String, Instant> escalated,
        Map<String, Instant> left,
        Ladder ladder,
        Rise rise,
        RoutingRowEnds ends) {
    /** Of an alert that has no rows and has not escalated. */
    public static final EscalationSchedule NONE =
            new EscalationSchedule(null, List.of(), Map.of(), Map.of(), Ladder.LEVEL);

    public EscalationSchedule {
        rows = List.copyOf(rows);
        escalated = Map.copyOf(escalated);
        left = Map.copyOf(left);
    }

    /** One without a {@link #rise}. */
    public EscalationSchedule(
            Instant origin, List<Row> rows, Map<String, Instant> escalated, Map<String, Instant> left, Ladder ladder) {
        this(origin, rows, escalated, left, ladder, null, RoutingRowEnds.NONE);
    }

    /**
     * A rise of the severity. The delay of a row that it has made apply counts from then.
     *
     * @param from the severity before it
     * @param at when it happened
     */
    public record Rise(Severity from, Instant at) {}

    /**
     * The progress of one row.
     *
     * @param key identifies the row by what it says, so that it is the same row on another line
     * @param names its receivers and the names in its steps
     * @param since from when its steps count
     * @param doneMillis the steps up to this time after {@code since} are done; {@link #NOTHING_DONE} at first
     * @param spared the names that its overdue steps leave out, as another row has notified them
     * @param waits whether its delay holds its first notification back; the delay ends at {@code since} at the earliest
     */
    public record Row(
            String key, Set<String> names, Instant since, long doneMillis, Set<String> spared, boolean waits) {
        /** Earlier than a step that is due at once. */
        public static final long NOTHING_DONE = -1;

        /** Begins the key of a {@linkplain Escalation.Step step of a rule}, which counts as a row. No name begins with it. Stored. */
        public static final String OF_RULE = "@";

        public Row {
            names = InternedNameSets.once(names);
            spared = Set.copyOf(spared);
        }

        /** One that does not wait. */
        public Row(String key, Set<String> names, Instant since, long doneMillis, Set<String> spared) {
            this(key, names, since, doneMillis, spared, false);
        }

        /** The same after its steps up to a time. If they come early, the later ones follow at their usual distance. */
        public Row done(long millis, Instant now) {
            Instant latest = now.minusMillis(Math.max(0, millis));
            return new Row(key, names, latest.isBefore(since) ? latest : since, millis, Set.of());
        }

        /** Whether it is the step of a rule. It has no names while no rule concludes it. */
        public boolean isOfRule() {
            return key.startsWith(OF_RULE);
        }

        private Row since(Instant other) {
            return new Row(key, names, other, doneMillis, spared, waits);
        }
    }

    /**
     * Where the shipped escalation stands. The steps of rows raise the level too, and must not use up its levels.
     *
     * @param behind the number of levels in which it had no part
     * @param since from when its next level counts; null if that is when the present level was reached
     */
    public record Ladder(int behind, Instant since) {
        /** It stands at the level itself. */
        public static final Ladder LEVEL = new Ladder(0, null);
    }

    /** The same with another {@link #ladder}. */
    public EscalationSchedule with(Ladder other) {
        return new EscalationSchedule(origin, rows, escalated, left, other, rise, ends);
    }

    /** The same with another {@link #rise}; the same object if it has that one. */
    public EscalationSchedule withRise(Rise other) {
        return Objects.equals(rise, other)
                ? this
                : new EscalationSchedule(origin, rows, escalated, left, ladder, other, ends);
    }

    /** The same with other {@link #ends}. */
    public EscalationSchedule with(RoutingRowEnds other) {
        return new EscalationSchedule(origin, rows, escalated, left, ladder, rise, other);
    }

    /** One whose steps count from an instant. */
    public static EscalationSchedule from(Instant origin) {
        return new EscalationSchedule(origin, List.of(), Map.of(), Map.of(), Ladder.LEVEL);
    }

    /** Its rows without the steps of rules. */
    public List<Row> tableRows() {
        return rows.isEmpty()
                ? rows
                : rows.stream().filter(row -> !row.isOfRule()).toList();
    }

    /** Whether its route has not escalated yet at a level, or only by the steps of rules. */
    public boolean isAtItsStart(int level) {
        List<Row> begun =
                rows.stream().filter(row -> row.doneMillis != Row.NOTHING_DONE).toList();
        return level == 0
                || level == ladder.behind && !begun.isEmpty() && begun.stream().allMatch(Row::isOfRule);
    }

    /** The row with a key; null if there is none. */
    public Row row(String key) {
        return rows.stream().filter(row -> row.key.equals(key)).findFirst().orElse(null);
    }

    /** When the first delay of a row ends; null if no row waits. */
    public Instant delayEnd() {
        Instant first = null;
        for (Row row : rows) {
            if (row.waits && (first == null || row.since.isBefore(first))) {
                first = row.since;
            }
        }
        return first;
    }

    /** The same after the delays that are over by now, whose steps count from now; the same object if there are none. */
    public EscalationSchedule afterDelays(Instant now) {
        Instant first = delayEnd();
        if (first == null || first.isAfter(now)) {
            return this;
        }
        return withRows(rows.stream()
                .map(row -> row.waits && !row.since.isAfter(now)
                        ? new Row(row.key, row.names, now, row.doneMillis, row.spared)
                        : row)
                .toList());
    }

    /** The same with all steps still to come. A delay that is running goes on. */
    public EscalationSchedule restarted(Instant now) {
        List<Row> anew = rows.stream()
                .map(row -> row.waits ? row : new Row(row.key, row.names, now, Row.NOTHING_DONE, Set.of()))
                .toList();
        return new EscalationSchedule(
                origin == null && rows.isEmpty() ? null : now, anew, Map.of(), left, Ladder.LEVEL, rise, ends);
    }

    /** The same after a fall of the severity. Its rows go on, and what the fall puts in force counts from then. */
    public EscalationSchedule afterFall(Instant now) {
        return new EscalationSchedule(
                now,
                rows,
                escalated,
                left,
                tableRows().isEmpty() ? ladder : new Ladder(ladder.behind, now),
                null,
                ends);
    }

    /** The same after an acknowledgement has ended: each row waits anew for its next step. */
    public EscalationSchedule resumed(Instant now) {
        List<Row> waiting = rows.stream()
                .map(row -> row.waits ? row : row.since(now.minusMillis(Math.max(0, row.doneMillis))))
                .toList();
        Instant earliest = waiting.stream()
                .filter(row -> !row.waits && !row.isOfRule())
                .map(Row::since)
                .min(Instant::compareTo)
                .orElse(now);
        return new EscalationSchedule(
                origin == null ? null : earliest,
                waiting,
                escalated,
                left,
                new Ladder(ladder.behind, null),
                rise,
                ends);
    }

    /**
     * The same as far as an interrupted schedule had got. A row that has gone on meanwhile, as it also applies to a warning, keeps
     * its progress.
     *
     * @param names those that the interrupted one had escalated to
     */
    public EscalationSchedule resuming(EscalationSchedule interrupted, Set<String> names) {
        Map<String, Row> byKey = new LinkedHashMap<>();
        interrupted.rows.forEach(row -> byKey.put(row.key, row));
        rows.forEach(row -> byKey.merge(row.key, row, (old, own) -> own.doneMillis > old.doneMillis ? own : old));
        Map<String, Instant> all = new HashMap<>(interrupted.escalated);
        all.putAll(escalated);
        Map<String, Instant> stillLeft = new HashMap<>(interrupted.left);
        stillLeft.putAll(left);
        stillLeft.keySet().removeAll(names);
        interrupted.rows.forEach(row -> stillLeft.keySet().removeAll(row.names));
        return new EscalationSchedule(
                interrupted.origin,
                List.copyOf(byKey.values()),
                all,
                stillLeft,
                interrupted.ladder,
                rise,
                ends.atLeast(interrupted.ends));
    }

    /** The same with another {@link #origin}. */
    public EscalationSchedule withOrigin(Instant other) {
        return new EscalationSchedule(other, rows, escalated, left, ladder, rise, ends);
    }

    /** The same with other progress of its rows. */
    public EscalationSchedule withRows(List<Row> others) {
        return new EscalationSchedule(origin, others, escalated, left, ladder, rise, ends);
    }

    /** The same with a further row, as far as that has got in another schedule. */
    public EscalationSchedule joining(Row row, EscalationSchedule other) {
        Map<String, Instant> all = new HashMap<>(other.escalated);
        all.keySet().retainAll(row.names);
        all.putAll(escalated);
        return new EscalationSchedule(
                origin, Stream.concat(rows.stream(), Stream.of(row)).toList(), all, left, ladder, rise, ends);
    }

    /** The same with other {@link #escalated}. */
    public EscalationSchedule withEscalated(Map<String, Instant> other) {
        return new EscalationSchedule(origin, rows, other, left, ladder, rise, ends);
    }

    /** The same after a step has notified names. */
    public EscalationSchedule escalatedTo(Collection<String> names, Instant at) {
        Map<String, Instant> all = new HashMap<>(escalated);
        names.forEach(name -> all.put(name, at));
        Map<String, Instant> stillLeft = new HashMap<>(left);
        stillLeft.keySet().removeAll(names);
        return new EscalationSchedule(origin, rows, all, stillLeft, ladder, rise, ends);
    }

    /** The same with each instant replaced, as after a jump of the clock. */
    public EscalationSchedule moved(UnaryOperator<Instant> move) {
        return new EscalationSchedule(
                origin == null ? null : move.apply(origin),
                rows.stream().map(row -> moved(row, move)).toList(),
                moved(escalated, move),
                moved(left, move),
                new Ladder(ladder.behind, ladder.since == null ? null : move.apply(ladder.since)),
                rise == null ? null : new Rise(rise.from, move.apply(rise.at)),
                ends.moved(move));
    }

    /** The end of a delay is in the future, where {@code move} takes no instant, so it keeps its distance from the origin. */
    private Row moved(Row row, UnaryOperator<Instant> move) {
        return row.since(
                row.waits && origin != null
                        ? move.apply(origin).plus(Duration.between(origin, row.since))
                        : move.apply(row.since));
    }

    private static Map<String, Instant> moved(Map<String, Instant> times, UnaryOperator<Instant> move) {
        Map<String, Instant> moved = new HashMap<>(times);
        moved.replaceAll((name, at) -> move.apply(at));
        return moved;
    }
}
