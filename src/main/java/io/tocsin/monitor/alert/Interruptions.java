package io.tocsin.monitor.alert;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.tracking.AffectedTeam;
import io.tocsin.tracking.Episode;
import io.tocsin.tracking.LifecycleState;
import io.tocsin.tracking.PagingState;
import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps the escalation of a critical problem while the problem is away, and goes on with it if the problem is back within
 * {@link Episode#LONGEST_GAP}. Time does not stand still meanwhile, so the steps that have fallen due follow the return at once.
 *
 * <pre>
 * interrupted when the alert  goes on when
 * --------------------------  -------------------------------------------------------------------------------
 * resolves by itself          the next alert of its key is critical
 * falls to a warning          it, or the next alert, is critical again
 * is held back by a cause     the next alert is critical; or it is released, if it has come and gone before
 * </pre>
 *
 * An acknowledgement, a silence, a change of the rules and a person who resolves the alert end the escalation for good.
 */
final class Interruptions {
    private Interruptions() {}

    /** Whether the own route of an alert escalates as that of a critical problem, or will with its next bad reading. */
    private static boolean escalatesAsCritical(StoredAlert life) {
        Alert alert = life.alert();
        return alert.state() == AlertState.FIRING
                && alert.severity() == Severity.CRITICAL
                && !alert.escalationPaused()
                && life.phase().mayEscalate(Severity.CRITICAL);
    }

    /** Keeps the escalation that the alert had before this change, if it was that of a critical problem. */
    static void interrupt(AlertUpdate update, Instant now) {
        StoredAlert life = update.before();
        if (!escalatesAsCritical(life)) {
            return;
        }
        LifecycleState tracking = life.tracking();
        Map<String, PagingState.Wait> waiting = new HashMap<>(tracking.paging().waiting());
        if (!life.resumedAt(now)) {
            // these were sent; of an escalation that has only just gone on, they are overdue
            waiting.values().removeIf(wait -> wait.due().isBefore(now));
        }
        update.setEpisode(episode(update)
                .with(new Episode.Interruption(
                        now,
                        life.alert().level(),
                        life.alert().levelSince(),
                        tracking.schedule(),
                        tracking.escalatedTo(),
                        waiting)));
    }

    /** The episode of an alert, which begins with it if it has none. */
    private static Episode episode(AlertUpdate update) {
        return update.episode() == null ? Episode.of(update.before().alert().id()) : update.episode();
    }

    /** Forgets an interrupted escalation, so that the problem begins at level 0 if it comes back. */
    static void forget(AlertUpdate update) {
        if (update.episode() != null) {
            update.setEpisode(update.episode().with(null));
        }
    }

    /** A silence, a maintenance window or a cause holds the alert back from now on. */
    static void heldBack(AlertUpdate update, Suppression by, Instant now) {
        if (!by.isByAlert()) {
            forget(update);
            return;
        }
        if (update.history.flaps() && escalatesAsCritical(update.before())) {
            update.setEpisode(episode(update).repeating());
        }
        // a consequence that nobody has heard of has no escalation of its own to keep
        if (repeats(update) || !update.before().tracking().heard().isEmpty()) {
            interrupt(update, now);
        }
    }

    /** The escalation of an alert whose suppression has ended begins at level 0, unless its problem comes and goes. */
    static void released(AlertUpdate update, Suppression from, Instant now) {
        if (escalatesAsCritical(update.before())) {
            // flapping has not held it back
            return;
        }
        update.nextEscalationAt = null;
        update.escalatedTo.clear();
        if (!repeats(update)) {
            forget(update);
        }
        resumeOrRestart(update, now);
        if (from.kind() == Suppression.Kind.CONSEQUENCE && update.symptom.severity() == Severity.CRITICAL) {
            // a full disk on a node that is down every few minutes is held back again, and must not begin anew each
            // time
            update.setEpisode(episode(update).repeating());
        }
    }

    private static boolean repeats(AlertUpdate update) {
        return update.episode() != null && update.episode().repeats();
    }

    /** Has an alert that fires take over from the one before it, with the affected teams that still wait for a response. */
    static void inherit(AlertUpdate update, StoredAlert earlier) {
        Instant end = earlier.alert().resolution().at();
        List<AffectedTeam> teams = earlier.tracking().affected().stream()
                .map(team -> team.running() ? team.interrupted(end) : team)
                .filter(team -> team.awaitsReturn(end))
                .toList();
        update.setEpisode(earlier.tracking()
                .episode()
                .after(earlier.alert(), update.before().alert().id()));
        update.setAffected(teams, false);
    }

    /** Goes on with an interrupted escalation if the alert can do so now; returns whether it has. */
    static boolean resume(AlertUpdate update, Instant now) {
        Episode episode = update.episode();
        if (episode == null
                || !episode.awaitsReturn(now)
                || update.state != AlertState.FIRING
                || update.symptom.severity() != Severity.CRITICAL
                || !update.phase().mayEscalate(Severity.CRITICAL)) {
            return false;
        }
        Episode.Interruption kept = episode.interruption();
        update.level = kept.level();
        update.levelSince = kept.levelSince();
        update.schedule = update.schedule.resuming(kept.schedule(), kept.escalatedTo());
        update.escalatedTo.addAll(kept.escalatedTo());
        update.paging = update.paging.alsoWaiting(kept.waiting());
        update.setEpisode(episode.resumed(now));
        return true;
    }

    /** Goes on with an interrupted escalation, or else begins at level 0. */
    static void resumeOrRestart(AlertUpdate update, Instant now) {
        if (!resume(update, now)) {
            update.restartEscalation();
        }
    }
}
