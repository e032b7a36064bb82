package io.tocsin.monitor.escalation;

import io.tocsin.model.AffectedTeam;
import io.tocsin.model.Schedule;
import java.time.Instant;
import java.util.Objects;

/**
 * How far the steps of one route have got, apart from the alert or team with which that is stored.
 *
 * @param level 0 before the first step
 * @param levelSince when that level was reached
 * @param schedule the progress of its rows
 */
public record StepProgress(int level, Instant levelSince, Schedule schedule) {
    /** That of an affected team. */
    public static StepProgress of(AffectedTeam team) {
        return new StepProgress(team.level(), team.levelSince(), team.schedule());
    }

    /** From when the steps count. */
    public Instant origin() {
        return Objects.requireNonNullElse(schedule.origin(), levelSince);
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
