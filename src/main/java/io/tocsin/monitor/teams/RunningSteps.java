package io.tocsin.monitor.teams;

import io.tocsin.evaluate.routes.RowTarget;
import io.tocsin.model.AlertKey;
import io.tocsin.model.Severity;
import io.tocsin.monitor.escalation.EscalationPlanner;
import io.tocsin.monitor.escalation.StepProgress;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.tracking.AffectedTeam;
import io.tocsin.tracking.Episode;
import io.tocsin.tracking.EscalationSchedule;
import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Keeps the times of a team's steps when another alert begins to speak for its consequences. Suppose that a switch fails at 03:00, a team
 * behind it has {@code boss after 5m}, and an outage takes the switch in at 03:04. The boss is still notified at 03:05. A team that begins
 * goes on from the first of these:
 *
 * <ol>
 *   <li>itself, if one of its critical consequences was only away for a short time;
 *   <li>the team that its consequences had under another cause;
 *   <li>a critical consequence that has escalated by itself until now.
 * </ol>
 *
 * If a consequence that has paged by itself joins a team later, each step comes at the earlier of their two times.
 *
 * <p>The names in the steps that were taken hear of the new cause, because the outbox skips what still waits for an alert that is held back.
 * If the last of these steps is more than {@link Episode#LONGEST_GAP} ago and no further one is ahead, the team starts at level 0 instead:
 * yesterday's call about a disk is no reason to wake the boss at once for today's outage. A row that has taken no step yet keeps its
 * times even then.
 */
record RunningSteps(
        AlertRegistry alerts, ConsequenceIndex index, EscalationPlanner escalations, StoredAlert cause, Instant now) {

    /** A team that has not been running under this cause. It may have had another key, as when hours have ended between two returns. */
    AffectedTeam begin(ConsequenceIndex.Team members, AffectedTeam.TeamRoute route) {
        return cause.tracking().affected().stream()
                .filter(team -> team.awaitsReturn(now) && route.severity() == Severity.CRITICAL)
                .filter(team -> isBack(team, members))
                .max(Comparator.comparing((AffectedTeam team) -> team.key().equals(members.key))
                        .thenComparing(AffectedTeam::interruptedAt))
                .map(team -> team.as(members.key, route))
                .orElseGet(() -> {
                    AffectedTeam team = AffectedTeam.begin(members.key, route, now);
                    return members.inherited == null && route.severity() == Severity.CRITICAL
                            ? afterOwnSteps(team, members)
                            : team;
                });
    }

    /**
     * Whether one of the consequences of an interrupted team is back. Only the one that stood for the team is stored with it, so the others
     * are known by their history. They do not count if they bring steps from elsewhere, which are the newer ones.
     */
    private boolean isBack(AffectedTeam team, ConsequenceIndex.Team members) {
        if (members.consequences.stream()
                .anyMatch(id -> AlertKey.haveSameKey(id, team.route().consequenceId()))) {
            return true;
        }
        Instant origin = StepProgress.of(team).origin();
        return team.key().equals(members.key)
                && members.inherited == null
                && members.consequences.stream()
                        .map(this::interruptedSteps)
                        .noneMatch(own -> own != null && own.level() > 0)
                && members.consequences.stream()
                        .map(id -> alerts.life(id).tracking().history().criticalUntil())
                        .anyMatch(gone -> gone != null && gone.isAfter(origin) && Episode.isWithinGap(gone, now));
    }

    /**
     * A team that begins only now because a rule has concluded a step for its consequence. The step counts from when the cause began to stand
     * for that one, and repeats nothing if it was concluded before.
     */
    AffectedTeam withLateSteps(AffectedTeam team, StoredAlert sample, List<RowTarget> steps) {
        if (steps.isEmpty()) {
            return team;
        }
        Instant since = Collections.max(List.of(sample.alert().suppression().since(), origin(sample), origin(cause)));
        List<EscalationSchedule.Row> rows = new ArrayList<>(team.schedule().rows());
        for (RowTarget step : steps) {
            if (since.isBefore(now) && team.schedule().row(step.key()) == null) {
                rows.add(cause.tracking().affected().stream()
                        .map(earlier -> earlier.schedule().row(step.key()))
                        .filter(row -> row != null && !row.since().isBefore(since))
                        .max(Comparator.comparing(EscalationSchedule.Row::doneMillis))
                        .orElse(new EscalationSchedule.Row(
                                step.key(), step.names(), since, EscalationSchedule.Row.NOTHING_DONE, Set.of())));
            }
        }
        return team.with(team.schedule().withRows(rows));
    }

    private static Instant origin(StoredAlert life) {
        return Objects.requireNonNullElse(
                life.tracking().schedule().origin(), life.alert().levelSince());
    }

    /** A team with the times that consequences have brought from another cause, if those began first. */
    AffectedTeam withInheritedTimes(AffectedTeam team, ConsequenceIndex.Team members) {
        StepProgress inherited = stillRunning(members.inherited, members);
        boolean isEarlier = inherited != null
                && team.ack() == null
                && team.level() <= inherited.level()
                && !inherited.origin().isAfter(StepProgress.of(team).origin());
        return isEarlier ? inherited.applyTo(team) : team;
    }

    /**
     * A team whose steps are at least as far as those of each consequence that has just joined it after paging by itself.
     *
     * @param mayBeRestart whether the consequences may only have been sorted in again. Steps that were interrupted before now then stay out,
     *     as the team has seen them, and hours or an acknowledgement may have ended them since.
     */
    AffectedTeam withStepsOfJoined(AffectedTeam team, ConsequenceIndex.Team members, boolean mayBeRestart) {
        if (members.joined.isEmpty() || team.ack() != null || team.route().severity() != Severity.CRITICAL) {
            return team;
        }
        StepProgress progress = StepProgress.of(team);
        for (String id : members.joined) {
            StepProgress own = stillRunning(interruptedSteps(id), members);
            if (own == null) {
                continue;
            }
            Episode episode = alerts.life(id).tracking().episode();
            boolean isSeen = mayBeRestart && !isJustInterrupted(id);
            // each release pages those names again, so they are not woken for each return of the cause too
            boolean pagesAtEachRelease =
                    own.level() > 0 && comesAndGoes() && episode.repeats() && !hasEndedSinceItsSteps(id);
            if (!isSeen) {
                // a row whose hours have begun again since then counts from that beginning
                EscalationSchedule present =
                        escalations.afterGap(own.schedule(), alerts.life(id).alert(), now);
                progress = progress.atLeast(new StepProgress(
                        own.level(), own.levelSince(), pagesAtEachRelease ? present.withEscalated(Map.of()) : present));
            }
        }
        return progress.applyTo(team);
    }

    /**
     * A team in which the people of each step that was taken know of the cause. They are spared a cause that comes and goes only while all
     * consequences have paged them by themselves, as they would otherwise never hear of a further one.
     */
    AffectedTeam withSparedNames(AffectedTeam team, ConsequenceIndex.Team members) {
        if (!comesAndGoes() || team.ack() != null || team.route().severity() != Severity.CRITICAL) {
            return team;
        }
        StoredAlert sample = alerts.life(team.route().consequenceId());
        EscalationSchedule schedule = team.schedule();
        for (RowTarget target : escalations.of(sample).rows()) {
            EscalationSchedule.Row row = schedule.row(target.key());
            Set<String> taken = index.resolve(
                    sample.alert(),
                    target.steps().stream()
                            .filter(step -> row != null && step.after().toMillis() <= row.doneMillis())
                            .flatMap(step -> step.to().stream())
                            .toList());
            if (!taken.isEmpty()
                    && Collections.disjoint(taken, schedule.escalated().keySet())
                    && !members.consequences.stream().allMatch(this::hasEscalatedByItself)) {
                schedule = schedule.escalatedTo(taken, team.levelSince());
            }
        }
        return team.with(schedule);
    }

    /** Whether the present alert of a consequence had taken a step when a cause held it back. */
    private boolean hasEscalatedByItself(String consequenceId) {
        StoredAlert life = alerts.life(consequenceId);
        return life.isInterrupted()
                && life.tracking().episode().interruption().level() > 0
                && !hasEndedSinceItsSteps(consequenceId);
    }

    /**
     * The schedule of the cause itself, in which the steps that it shares with a team count from when they began under another cause. That
     * may also be the own route of a switch or an outage which it has just begun to hold back.
     */
    EscalationSchedule scheduleOfCause(EscalationSchedule own, ConsequenceIndex.Team members) {
        EscalationSchedule schedule =
                members.inherited == null ? own : withEarlierRows(own, members.inherited, members);
        if (!own.isAtItsStart(cause.alert().level())) {
            return schedule;
        }
        boolean isNew = cause.tracking().heard().isEmpty();
        for (String id : isNew ? members.consequences : members.joined) {
            StepProgress steps = alerts.life(id).alert().node() == null ? interruptedSteps(id) : null;
            if (steps != null && steps.schedule().isAtItsStart(steps.level()) && (isNew || isJustInterrupted(id))) {
                Instant since =
                        Objects.requireNonNullElse(steps.schedule().ladder().since(), steps.levelSince());
                schedule = withEarlierLadder(withEarlierRows(schedule, steps, members), since, members)
                        .with(schedule.ends().atLeast(steps.schedule().ends()));
            }
        }
        StepProgress inherited = stillRunning(members.inherited, members);
        return inherited != null && inherited.schedule().isAtItsStart(inherited.level())
                ? withEarlierLadder(schedule, shippedSince(inherited, members), members)
                : schedule;
    }

    /** From when the default escalation of a team has counted under its former cause. */
    private Instant shippedSince(StepProgress steps, ConsequenceIndex.Team members) {
        StoredAlert sample = alerts.life(members.consequences.first());
        return escalations.shippedSince(
                new EscalationPlanner.Progress(
                        sample,
                        escalations.of(sample).rows(),
                        true,
                        steps.level(),
                        steps.levelSince(),
                        steps.schedule(),
                        Set.of(),
                        false),
                now);
    }

    /** The first level of the default escalation counts from the earlier start, if the team has that escalation too. */
    private EscalationSchedule withEarlierLadder(EscalationSchedule own, Instant since, ConsequenceIndex.Team members) {
        Instant ownSince =
                Objects.requireNonNullElse(own.ladder().since(), cause.alert().levelSince());
        return !members.firstEscalation.isEmpty() && since.isBefore(ownSince)
                ? own.with(new EscalationSchedule.Ladder(own.ladder().behind(), since))
                : own;
    }

    private EscalationSchedule withEarlierRows(
            EscalationSchedule own, StepProgress inherited, ConsequenceIndex.Team members) {
        StepProgress running = stillRunning(inherited, members);
        return running == null
                ? own
                : own.withRows(own.rows().stream()
                        .map(row -> {
                            EscalationSchedule.Row earlier = running.schedule().row(row.key());
                            return earlier != null
                                            && !row.waits()
                                            && !earlier.waits()
                                            && row.doneMillis() == EscalationSchedule.Row.NOTHING_DONE
                                            && earlier.since().isBefore(row.since())
                                    ? new EscalationSchedule.Row(
                                            row.key(), row.names(), earlier.since(), row.doneMillis(), Set.of())
                                    : row;
                        })
                        .toList());
    }

    private AffectedTeam afterOwnSteps(AffectedTeam team, ConsequenceIndex.Team members) {
        members.joined.clear();
        boolean comesAndGoes = comesAndGoes();
        boolean hasRun = cause.tracking().affected().stream()
                .anyMatch(other -> other.key().equals(team.key()));
        boolean wasReleased = members.consequences.stream()
                .filter(id -> interruptedSteps(id) != null)
                .allMatch(id -> alerts.life(id).tracking().episode().repeats());
        boolean hasEnded =
                members.consequences.stream().anyMatch(id -> interruptedSteps(id) != null && hasEndedSinceItsSteps(id));
        return members.consequences.stream()
                .map(this::interruptedSteps)
                .map(steps -> comesAndGoes ? steps : stillRunning(steps, members))
                .filter(steps -> steps != null && (comesAndGoes || !hasRun))
                .min(Comparator.comparing(StepProgress::origin))
                .map(steps -> steps.applyTo(team))
                // each release pages those names again, so they are not woken for each return of the cause too
                .map(going -> comesAndGoes && !hasEnded && (wasReleased || !isNewsTo(going))
                        ? going.with(going.schedule().withEscalated(Map.of()))
                        : going)
                .orElse(team);
    }

    private boolean comesAndGoes() {
        return cause.tracking().episode() != null && cause.tracking().episode().repeats();
    }

    /** Whether the cause has fired soon after the last step of a team. */
    private boolean isNewsTo(AffectedTeam team) {
        return isRecent(StepProgress.of(team)) && !cause.alert().firedAt().isBefore(team.levelSince());
    }

    /** Only for a consequence that has {@link #interruptedSteps}. */
    private boolean isJustInterrupted(String consequenceId) {
        return !alerts.life(consequenceId)
                .tracking()
                .episode()
                .interruption()
                .at()
                .isBefore(now);
    }

    /**
     * Whether the steps of a consequence are those of an earlier alert, so that their people have last read that it has resolved. Only for one
     * that was interrupted.
     */
    private boolean hasEndedSinceItsSteps(String consequenceId) {
        StoredAlert life = alerts.life(consequenceId);
        // an alert that is held back as it fires has only passed them on
        return !life.tracking()
                .episode()
                .interruption()
                .at()
                .isAfter(life.alert().firedAt());
    }

    /** Null if the consequence has not escalated by itself lately. */
    private StepProgress interruptedSteps(String consequenceId) {
        StoredAlert life = alerts.life(consequenceId);
        Episode episode = life.tracking().episode();
        if (episode == null || !episode.awaitsReturn(now)) {
            return null;
        }
        Episode.Interruption kept = episode.interruption();
        Map<String, Instant> called = new HashMap<>();
        kept.schedule().escalated().forEach((name, at) -> {
            // the steps of a row's earlier hours call nobody any more
            if (kept.escalatedTo().contains(name)) {
                // the labels of the consequence choose the target, and not those of its cause
                index.resolve(life.alert(), List.of(name)).forEach(target -> called.put(target, at));
            }
        });
        return alerts.step()
                .asNotified(
                        consequenceId,
                        null,
                        new StepProgress(
                                kept.level(), kept.levelSince(), kept.schedule().withEscalated(called)));
    }

    /** What goes on of some steps: all if the last one is recent or a further one is ahead, or else the rows that have taken none yet. Null if nothing does. */
    private StepProgress stillRunning(StepProgress steps, ConsequenceIndex.Team members) {
        if (steps == null || isRecent(steps) || isHalfway(steps, members)) {
            return steps;
        }
        List<EscalationSchedule.Row> ahead = steps.schedule().rows().stream()
                .filter(row -> row.doneMillis() == EscalationSchedule.Row.NOTHING_DONE && !row.waits())
                .toList();
        return ahead.isEmpty()
                ? null
                : new StepProgress(0, now, EscalationSchedule.from(now).withRows(ahead));
    }

    /** Whether a row has taken a step, and has another one that it has never taken. */
    private boolean isHalfway(StepProgress steps, ConsequenceIndex.Team members) {
        return escalations.of(alerts.life(members.consequences.first())).rows().stream()
                .anyMatch(target -> {
                    EscalationSchedule.Row row = steps.schedule().row(target.key());
                    return row != null
                            && row.doneMillis() != EscalationSchedule.Row.NOTHING_DONE
                            && target.steps().stream()
                                    .anyMatch(step -> step.after().toMillis() > row.doneMillis());
                });
    }

    private boolean isRecent(StepProgress steps) {
        return steps.level() == 0 || Episode.isWithinGap(steps.levelSince(), now);
    }
}
