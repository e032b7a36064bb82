package io.tocsin.monitor.escalation;

import io.tocsin.tracking.AffectedTeam;
import io.tocsin.tracking.EscalationSchedule;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * How far the steps of one route have got, apart from the alert or team with which that is stored.
 *
 * @param level 0 before the first step
 * @param levelSince when that level was reached
 * @param schedule the progress of its rows
 */
public record StepProgress(int level, Instant levelSince, EscalationSchedule schedule) {
    /** That of an affected team. */
    public static StepProgress of(AffectedTeam team) {
        return new StepProgress(team.level(), team.levelSince(), team.schedule());
    }

    /** From when the steps count. */
    public Instant origin() {
        return Objects.requireNonNullElse(schedule.origin(), levelSince);
    }

    /**
     * The same, but nowhere behind other progress of the same route. Each row and the default escalation count from the earlier time, a
     * step that either has taken is done, and the names that either has reached stay reached.
     */
    public StepProgress atLeast(StepProgress other) {
        EscalationSchedule both = schedule.withOrigin(earlier(origin(), other.origin()))
                .with(schedule.ends().atLeast(other.schedule.ends()))
                .withRows(schedule.rows().stream()
                        .map(row -> further(row, other.schedule.row(row.key())))
                        .toList());
        for (Map.Entry<String, Instant> name : other.schedule.escalated().entrySet()) {
            both = both.escalatedTo(
                    List.of(name.getKey()), both.escalated().getOrDefault(name.getKey(), name.getValue()));
        }
        int higher = Math.max(level, other.level);
        // it never moves back, as a team skips the names that other routes have reached since then
        Instant reached = other.level > level && other.levelSince.isAfter(levelSince) ? other.levelSince : levelSince;
        StepProgress onLadder = Collections.max(
                List.of(this, other),
                Comparator.comparingInt(StepProgress::ladderLevel)
                        .thenComparing(StepProgress::ladderSince, Comparator.reverseOrder()));
        Instant since = onLadder.ladderSince().equals(reached) ? null : onLadder.ladderSince();
        return new StepProgress(
                higher, reached, both.with(new EscalationSchedule.Ladder(higher - onLadder.ladderLevel(), since)));
    }

    private int ladderLevel() {
        return level - schedule.ladder().behind();
    }

    private Instant ladderSince() {
        return Objects.requireNonNullElse(schedule.ladder().since(), levelSince);
    }

    private static EscalationSchedule.Row further(EscalationSchedule.Row row, EscalationSchedule.Row other) {
        return other == null || row.waits() || other.waits()
                ? row
                : new EscalationSchedule.Row(
                        row.key(),
                        row.names(),
                        earlier(row.since(), other.since()),
                        Math.max(row.doneMillis(), other.doneMillis()),
                        row.spared());
    }

    private static Instant earlier(Instant one, Instant other) {
        return other.isBefore(one) ? other : one;
    }

    /** A team that has got this far. */
    public AffectedTeam applyTo(AffectedTeam team) {
        return new AffectedTeam(
                team.key(),
                team.route(),
                team.running(),
                level,
                levelSince,
                schedule,
                team.ack(),
                team.ackedFrom(),
                team.interruptedAt());
    }
}
