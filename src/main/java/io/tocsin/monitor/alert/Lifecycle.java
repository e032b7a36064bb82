package io.tocsin.monitor.alert;

import io.tocsin.model.Ack;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.Change;
import io.tocsin.model.Escalation;
import io.tocsin.model.FlapDetection;
import io.tocsin.model.Incident;
import io.tocsin.model.Resolution;
import io.tocsin.model.Resolution.Basis;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.model.Text;
import io.tocsin.sources.WebhookAlert;
import io.tocsin.tracking.ActiveFinding;
import io.tocsin.tracking.AffectedTeam;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Circumstance;
import io.tocsin.tracking.EscalationSchedule;
import io.tocsin.tracking.GroupState;
import io.tocsin.tracking.LifecycleState;
import io.tocsin.tracking.LifecycleState.Hold;
import io.tocsin.tracking.PagingState;
import io.tocsin.tracking.RecoveryLog;
import io.tocsin.tracking.StateHistory;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides what becomes of an alert: a pure function of the alert, a {@link Signal} and the time.
 *
 * <table>
 * <caption>States; the notification is in parentheses</caption>
 * <tr><th>state</th><th>signal</th><th>next state</th></tr>
 * <tr><td>none</td><td>a rule finds a problem</td><td>pending, or firing if {@code holdFor} is 0 (fired)</td></tr>
 * <tr><td>pending</td><td>a finding has lasted for its {@code holdFor}, and a reading shows it</td><td>firing (fired)</td></tr>
 * <tr><td>pending</td><td>the findings end, by a fresh reading, with their series or by a change of rules</td><td>discarded; its id is free again</td></tr>
 * <tr><td>firing</td><td>the next escalation is due</td><td>firing, one level higher (escalated)</td></tr>
 * <tr><td>firing</td><td>no one is on call at the level it has just reached</td><td>firing, one level higher (escalated)</td></tr>
 * <tr><td>firing</td><td>a person asks for the next one</td><td>firing, one level higher (escalated)</td></tr>
 * <tr><td>firing</td><td>a person's way is due again</td><td>unchanged (fired, to that way alone)</td></tr>
 * <tr><td>firing, acknowledged</td><td>an affected team is added, escalates or acknowledges for itself</td><td>unchanged (to that team alone)</td></tr>
 * <tr><td>firing</td><td>the alert that it follows in a group stands for it no longer</td><td>firing (fired)</td></tr>
 * <tr><td>acknowledged</td><td>it outlasts the cause with which it was acknowledged</td><td>firing, level 0 (fired)</td></tr>
 * <tr><td>firing</td><td>a user acknowledges</td><td>acknowledged (acknowledged)</td></tr>
 * <tr><td>firing</td><td>a user acknowledges another alert of its group, and was shown this one</td><td>acknowledged (acknowledged)</td></tr>
 * <tr><td>acknowledged</td><td>a user acknowledges again</td><td>unchanged</td></tr>
 * <tr><td>acknowledged</td><td>a user changes the duration</td><td>acknowledged, with another end</td></tr>
 * <tr><td>acknowledged</td><td>a user withdraws the acknowledgement</td><td>as if it expired</td></tr>
 * <tr><td>acknowledged</td><td>its webhook gets a new start</td><td>as if it expired</td></tr>
 * <tr><td>acknowledged</td><td>the acknowledgement expires</td><td>firing; the level restarts (acknowledgement expired)</td></tr>
 * <tr><td>acknowledged</td><td>the service at which it was given takes the acknowledgement back</td><td>as if it expired</td></tr>
 * <tr><td>firing, acknowledged</td><td>the severity rises</td><td>firing, level 0, not acknowledged (raised)</td></tr>
 * <tr><td>firing, acknowledged</td><td>the severity falls, by fresh readings of all that was worse</td><td>unchanged (fell)</td></tr>
 * <tr><td>firing, acknowledged</td><td>the severity would fall because readings are missing</td><td>unchanged</td></tr>
 * <tr><td>firing, acknowledged</td><td>the findings ended by fresh readings or with their series, {@code quietFor} ago</td><td>resolved (resolved)</td></tr>
 * <tr><td>firing, acknowledged</td><td>the findings end by a change of rules</td><td>resolved (resolved)</td></tr>
 * <tr><td>firing, acknowledged</td><td>the findings end because readings are missing</td><td>unchanged, stale</td></tr>
 * <tr><td>any open state</td><td>nothing has reported for {@code stale_after}</td><td>resolved (resolved), or discarded if pending</td></tr>
 * <tr><td>firing, acknowledged</td><td>a user resolves; no fresh reading supports the alert</td><td>resolved (resolved)</td></tr>
 * <tr><td>firing, acknowledged</td><td>a user resolves; a fresh reading supports the alert</td><td>refused, naming the reading</td></tr>
 * <tr><td>any open state</td><td>its node or series is gone for good</td><td>resolved (resolved), or discarded if pending</td></tr>
 * <tr><td>pending</td><td>a user acknowledges or resolves</td><td>refused: not announced yet</td></tr>
 * <tr><td>resolved</td><td>a user acknowledges while its escalation waits for a return</td><td>resolved; the next alert begins at level 0</td></tr>
 * <tr><td>resolved</td><td>any other</td><td>refused</td></tr>
 * <tr><td>firing, acknowledged</td><td>a silence, a maintenance or another alert suppresses it</td><td>unchanged, suppressed; escalation stands still</td></tr>
 * <tr><td>firing, suppressed</td><td>nothing suppresses it any longer</td><td>firing, level 0 (fired)</td></tr>
 * <tr><td>acknowledged, suppressed</td><td>nothing suppresses it any longer</td><td>acknowledged</td></tr>
 * <tr><td>any open state</td><td>a recovery action begins or ends</td><td>unchanged; the next notification tells it</td></tr>
 * <tr><td>firing, acknowledged</td><td>its state has changed too often</td><td>unchanged, flapping: suppressed from the next change on</td></tr>
 * <tr><td>flapping</td><td>the findings ended {@code quietFor} ago</td><td>unchanged; resolved (resolved) once it is calm</td></tr>
 * <tr><td>flapping</td><td>a finding is back</td><td>unchanged (fired; no receiver is notified)</td></tr>
 * <tr><td>flapping, critical</td><td>the next escalation is due</td><td>flapping, one level higher (escalated)</td></tr>
 * <tr><td>flapping, critical</td><td>it stops flapping while its problem is present</td><td>firing, at the same level (fired)</td></tr>
 * <tr><td>flapping, acknowledged</td><td>a finding is back after a lasting normal phase</td><td>firing, level 0, not flapping (fired)</td></tr>
 * </table>
 *
 * <p>While the problem of an open alert {@linkplain LifecycleState#isNormal is gone}, it does not escalate and its acknowledgement does
 * not expire. What has become due is carried out when the problem is back.
 *
 * <p>Where the table says level 0, a critical problem that has only been away for a short time goes on with its escalation
 * instead; see {@link Interruptions}.
 *
 * <p>Of a suppressed alert, receivers that know it are notified of its acknowledgement and its end only.
 *
 * <p>{@code holdFor} runs for each key, rule and severity, and continues while the value changes. Only a change in this
 * table raises the revision of the alert.
 */
public final class Lifecycle {
    // version 0.1.0 documented these texts, and its scenarios compare them
    private static final String RULES_CHANGED = "policy changed";
    private static final String NO_NEWS = "no news since stale_after; the last known state is unknown now";

    private static final String CHANGE_ENDED = "a change ends by itself";
    private static final String SENDER_ENDED = "its sender has ended it";
    private static final String SERIES_ENDED = "its series has ended: the source no longer reports it";

    private final String ruleHash;

    /** Decides under the rule set with this hash. */
    public Lifecycle(String ruleHash) {
        this.ruleHash = ruleHash;
    }

    /**
     * What earlier alerts of the key leave to a new one.
     *
     * @param life how many alerts its key will have had with it, from 1; part of the id
     * @param revision the last revision of a pending alert with the same id that lapsed in the same step; 0 if there is
     *     none
     * @param history the changes of earlier alerts of the key
     * @param earlier the resolved alert whose escalation it takes over if it fires now; null if there is none
     */
    public record Predecessors(long life, long revision, StateHistory history, StoredAlert earlier) {}

    /** Opens an alert for a key that has at least one finding. */
    public Decision open(AlertKey key, Predecessors predecessors, Signal.Findings findings, Instant now) {
        HoldState state = HoldState.of(findings, List.of(), null, now);
        Alert alert = new Alert(
                key.id(predecessors.life()),
                key,
                state.node(),
                state.labels(),
                state.symptom(),
                AlertState.PENDING,
                Boolean.FALSE.equals(findings.fresh()),
                false,
                0,
                now,
                null,
                state.since(now),
                null,
                null,
                null,
                now,
                predecessors.revision(),
                ruleHash,
                null,
                null,
                null,
                null,
                List.of());
        LifecycleState tracking = new LifecycleState(
                predecessors.life(),
                state.holds(),
                null,
                Set.of(),
                Set.of(),
                Set.of(),
                RecoveryLog.NONE,
                predecessors.history(),
                Set.of(),
                Map.of(),
                EscalationSchedule.NONE,
                List.of(),
                PagingState.NONE,
                null,
                List.of(),
                GroupState.NONE);
        AlertUpdate update = new AlertUpdate(new StoredAlert(alert, tracking, state.because()), now, ruleHash);
        if (state.held().isEmpty()) {
            String detail = "fires if it lasts for " + Text.duration(state.shortestHold());
            return update.transition(ChangeKind.PENDING, findings.cause(), detail)
                    .decision();
        }
        fire(update, state, predecessors.earlier(), findings.cause(), now);
        return update.decision();
    }

    /** When the next {@code holdFor} of an alert's findings ends; null if none is running. */
    public static Instant nextHoldEnd(StoredAlert life, List<ActiveFinding> standing, Instant now) {
        return HoldState.nextHoldEnd(standing, life.tracking().holds(), now);
    }

    /**
     * Decides what its findings do to an open alert.
     *
     * @param earlier as in {@link Predecessors}
     */
    public Decision decide(StoredAlert life, Signal.Findings findings, StoredAlert earlier, Instant now) {
        return findings(new AlertUpdate(life, now, ruleHash), findings, earlier, now);
    }

    /** Decides what a signal does to an existing alert. */
    public Decision decide(StoredAlert life, Signal signal, Instant now) {
        Alert alert = life.alert();
        if (signal instanceof Signal.Acknowledge late && life.awaitsReturn(now)) {
            // no transition, as receivers and programs have seen the last change of the alert
            AlertUpdate update = new AlertUpdate(life, now, ruleHash);
            update.ack = late.at(now).until(null);
            Interruptions.forget(update);
            return update.decision();
        }
        if (signal instanceof Signal.Teams teams && life.awaitsReturn(now)) {
            AlertUpdate update = new AlertUpdate(life, now, ruleHash);
            update.setAffected(teams.teams(), false);
            return update.decision();
        }
        if (alert.state() == AlertState.RESOLVED) {
            return new Decision.Refused("alert " + alert.id() + " is resolved: "
                    + alert.resolution().because());
        }
        AlertUpdate update = new AlertUpdate(life, now, ruleHash);
        if (signal instanceof Signal.Findings findings) {
            return findings(update, findings, null, now);
        } else if (signal instanceof Signal.Acknowledge acknowledge) {
            return acknowledge(alert, update, acknowledge.at(now), acknowledge.detail());
        } else if (signal instanceof Signal.ShareAck shared) {
            return acknowledge(alert, update, shared.ack(), shared.ack().by() + ", together with " + shared.givenFor());
        } else if (signal instanceof Signal.Unacknowledge withdrawn) {
            return unacknowledge(life, update, withdrawn.via(), now);
        } else if (signal instanceof Signal.ChangeAck change) {
            return changeAck(update, change, now);
        } else if (signal instanceof Signal.Withdraw withdraw) {
            return withdraw(update, withdraw, now);
        } else if (signal instanceof Signal.StartsAgain again) {
            return startAgain(update, again);
        } else if (signal instanceof Signal.CheckAckExpiry) {
            expireAck(update, now);
            return update.decision();
        } else if (signal instanceof Signal.Escalate escalate) {
            return escalate(update, escalate);
        } else if (signal instanceof Signal.Reschedule rows) {
            return update.reschedule(rows.schedule()).decision();
        } else if (signal instanceof Signal.Teams teams) {
            update.setAffected(teams.teams(), teams.paused());
            if (teams.detail() != null) {
                update.transition(ChangeKind.ROUTED, teams.cause(), teams.detail());
                if (teams.handsOn()) {
                    update.stating(Circumstance.of(Circumstance.Kind.HANDED_ON));
                }
            }
            return update.decision();
        } else if (signal instanceof Signal.Remind remind) {
            return remind(update, remind);
        } else if (signal instanceof Signal.Gone gone) {
            // clear, so that an alert of the same key can fire when it comes back
            update.beginQuietTime();
            return end(update, gone.cause(), new Resolution(now, gone.because(), gone.by(), null, gone.basis()));
        } else if (signal instanceof Signal.MoreConsequences more) {
            String detail =
                    Incident.GREW + more.count() + (more.count() == 1 ? " alert: " : " alerts: ") + more.consequences();
            return update.transition(ChangeKind.ROUTED, ChangeReason.CONSEQUENCES, TransitionCause.DEADLINE, detail)
                    .decision();
        } else if (signal instanceof Signal.Release release) {
            return release(update, release);
        } else if (signal instanceof Signal.Suppress suppress) {
            return suppress(update, suppress, now);
        } else if (signal instanceof Signal.Recover recover) {
            update.recovery = recover.log();
            return update.transition(ChangeKind.ROUTED, recover.cause(), recover.detail(), recover.by(), List.of())
                    .decision();
        } else if (signal instanceof Signal.Reroute reroute) {
            return update.transition(ChangeKind.ROUTED, reroute.cause(), reroute.detail())
                    .decision();
        } else if (signal instanceof Signal.DetectFlapping detect) {
            return detectFlapping(update, detect.limits(), now);
        }
        return resolve(alert, update, (Signal.Resolve) signal, now);
    }

    private static Decision findings(AlertUpdate update, Signal.Findings findings, StoredAlert earlier, Instant now) {
        if (findings.expired() && !Boolean.TRUE.equals(findings.fresh())) {
            return end(update, TransitionCause.EXPIRY, new Resolution(now, NO_NEWS, null, null, Basis.NO_DATA));
        }
        if (!findings.standing().isEmpty()) {
            return continued(update, findings, earlier, now);
        }
        return findings.lost().isEmpty() ? cleared(update, findings, now) : unconfirmed(update, findings, now);
    }

    /** The findings ended on evidence or by a change of rules. */
    private static Decision cleared(AlertUpdate update, Signal.Findings findings, Instant now) {
        if (findings.cause() == TransitionCause.RULES) {
            return end(update, TransitionCause.RULES, new Resolution(now, RULES_CHANGED, null, null, Basis.RULES));
        }
        boolean ended = !findings.outcome().ended().isEmpty();
        if (update.state == AlertState.PENDING) {
            String how = ended ? "its series ended" : "back to normal";
            return end(update, findings.cause(), new Resolution(now, how + " before its hold was over", null));
        }
        if (ended) {
            // they are stored as the quiet time begins, so the resolution says the same after a restart
            update.reasons(findings.outcome().ended(), update.holds);
        }
        update.beginQuietTime();
        Duration quietFor = update.symptom.quietFor();
        if (now.isBefore(update.clearSince.plus(quietFor))) {
            return stale(update, false, findings.cause()).decision();
        }
        if (update.history.flaps()) {
            update.recordState(update.symptom.severity(), null);
            if (update.history.calmAt().isAfter(now)) {
                return stale(update, false, findings.cause()).decision();
            }
            quietFor =
                    Duration.ofSeconds(Duration.between(update.clearSince, now).toSeconds());
        }
        String normal = quietFor.isZero() ? "back to normal" : "back to normal for " + Text.duration(quietFor);
        String because = WebhookAlert.is(update.before().alert()) ? SENDER_ENDED : normal;
        return end(
                update,
                findings.cause(),
                new Resolution(
                        now,
                        Change.isMarked(update.symptom) ? CHANGE_ENDED : ended ? SERIES_ENDED : because,
                        null,
                        findings.outcome().value(),
                        ended && !Change.isMarked(update.symptom) ? Basis.SERIES_ENDED : Basis.RECOVERY));
    }

    /**
     * There are no findings, but some ended only because readings are missing: the alert stays open. It becomes stale unless the
     * gap is in the past and readings are fresh, and only a finding makes it fresh again.
     */
    private static Decision unconfirmed(AlertUpdate update, Signal.Findings findings, Instant now) {
        UnconfirmedReasons reasons = new UnconfirmedReasons(findings.lost());
        update.reasons(findings.lost(), reasons.holds(update.holds));
        Severity before = update.symptom.severity();
        if (update.state != AlertState.PENDING && reasons.worst().severity().compareTo(before) < 0) {
            update.symptom = reasons.symptom(update.symptom, reasons.worst());
            severityChanged(update, before, findings.cause(), now);
        } else {
            update.symptom = reasons.remainingSymptom(update.symptom);
        }
        return stale(update, update.stale || !Boolean.TRUE.equals(findings.fresh()), findings.cause())
                .decision();
    }

    private static Decision continued(AlertUpdate update, Signal.Findings findings, StoredAlert earlier, Instant now) {
        List<Hold> before = findings.cause() == TransitionCause.RULES
                ? HoldState.inherited(update.holds, findings.standing())
                : update.holds;
        Severity severity = update.symptom.severity();
        boolean wasNormal = update.isNormal();
        boolean hasFired = update.state != AlertState.PENDING && !update.history.flapsAndIsClear();
        HoldState state = HoldState.of(findings, before, hasFired ? severity : null, now);
        boolean held = !state.held().isEmpty();
        boolean severityUnconfirmed =
                state.below(severity) && findings.lost().stream().anyMatch(lost -> lost.severity() == severity);
        update.endQuietTime();
        update.reasons(state.because(update.because(), findings.lost()), state.holds(update.holds, findings.lost()));
        if (update.state == AlertState.PENDING) {
            update.symptom = state.symptom();
            if (held) {
                fire(update, state, earlier, findings.cause(), now);
            }
        } else if (Hold.allDrainingSince(update.holds) != null) {
            // it goes on saying how bad it was, and not what is left of that in a window
            return stale(update, false, findings.cause()).decision();
        } else if (held && !severityUnconfirmed) {
            update.symptom = state.symptom();
            update.labels = state.labels();
            Severity known = update.history.flapsAndIsClear()
                    ? firedAgain(update, state, severity, findings.cause(), now)
                    : severity;
            severityChanged(update, known, findings.cause(), now);
        } else if (severityUnconfirmed) {
            update.symptom = new UnconfirmedReasons(findings.lost()).remainingSymptom(update.symptom);
        } else {
            update.symptom = state.symptom(severity, update.symptom);
        }
        if (wasNormal) {
            expireAck(update, now);
        }
        return stale(update, Boolean.FALSE.equals(findings.fresh()), findings.cause())
                .decision();
    }

    /** A finding of an alert that flaps is back. Returns the severity to compare the present one with. */
    private static Severity firedAgain(
            AlertUpdate update, HoldState state, Severity before, TransitionCause cause, Instant now) {
        Severity severity = update.symptom.severity();
        Duration recovered =
                update.history.recoveredFor(now, update.symptom.quietFor().minus(state.shortestHold()));
        update.recordState(null, severity);
        if (recovered != null
                && (update.ack != null || !update.teamAcks().given().isEmpty())) {
            // the acknowledgements were given for the flapping, and this is another outage
            String by = update.ack != null ? update.ack.by() : update.teamAcks().people();
            String ended = "the acknowledgement by " + by + " has ended: readings were normal for "
                    + Text.duration(Duration.ofSeconds(recovered.toSeconds()));
            // if only the database team has acknowledged a switch, the network team's steps keep their times
            boolean stopped = update.ack != null || update.before().alert().escalationPaused();
            if (update.ack != null) {
                endAck(update, cause, ended);
            }
            update.expireTeamAcks();
            if (stopped) {
                update.restartEscalation();
                update.escalatedTo.clear();
            }
            update.setHistory(update.history.steady());
            update.transition(ChangeKind.FIRED, cause, update.symptom.message() + " (" + ended + ")");
            return severity;
        }
        if (severity.compareTo(update.history.worst()) > 0) {
            return before;
        }
        if (severity == Severity.CRITICAL && before != severity && update.ack == null) {
            Interruptions.resumeOrRestart(update, now);
        } else if (severity != Severity.CRITICAL) {
            Interruptions.interrupt(update, now);
        }
        update.transition(ChangeKind.FIRED, cause, update.symptom.message());
        return severity;
    }

    private static void fire(
            AlertUpdate update, HoldState state, StoredAlert earlier, TransitionCause cause, Instant now) {
        update.state = AlertState.FIRING;
        update.symptom = state.symptom();
        if (!update.history.changes().isEmpty()) {
            update.recordState(null, update.symptom.severity());
        }
        update.labels = state.labels();
        update.firedAt = now;
        update.firedMessage = update.symptom.message();
        update.firedValue = update.symptom.value();
        update.level = 0;
        update.levelSince = now;
        String detail = state.symptom().message();
        if (earlier != null) {
            Interruptions.inherit(update, earlier);
        }
        if (Interruptions.resume(update, now)) {
            long seconds =
                    Duration.between(earlier.alert().resolution().at(), now).toSeconds();
            String away = Text.duration(Duration.ofSeconds(Math.max(0, seconds)));
            String back = "back after " + away + ", so its escalation goes on";
            update.transition(ChangeKind.FIRED, cause, detail + " (" + back + ")")
                    .stating(new Circumstance(Circumstance.Kind.RETURNED, back, away));
        } else {
            update.transition(ChangeKind.FIRED, cause, detail);
        }
    }

    private static void severityChanged(AlertUpdate update, Severity before, TransitionCause cause, Instant now) {
        Severity severity = update.symptom.severity();
        String detail = "from " + before.wire() + " to " + severity.wire();
        if (severity != before) {
            update.recordState(before, severity);
            if (update.history.flaps() && severity.compareTo(update.history.worst()) > 0) {
                update.setHistory(update.history.flapping(now, severity, update.history.leave()));
            }
        }
        if (severity.compareTo(before) > 0) {
            update.state = AlertState.FIRING;
            update.ack = null;
            Interruptions.resumeOrRestart(update, now);
            update.schedule = update.schedule.withRise(new EscalationSchedule.Rise(before, now));
            update.transition(ChangeKind.RAISED, cause, detail).stating(Circumstance.mechanics(detail));
        } else if (severity.compareTo(before) < 0) {
            Interruptions.interrupt(update, now);
            update.schedule = update.schedule.afterFall(now);
            update.transition(ChangeKind.FELL, cause, detail).stating(Circumstance.mechanics(detail));
        }
    }

    private static AlertUpdate stale(AlertUpdate update, boolean stale, TransitionCause cause) {
        if (update.stale != stale) {
            update.stale = stale;
            update.transition(
                    stale ? ChangeKind.STALE : ChangeKind.FRESH,
                    cause,
                    stale ? "no fresh readings; the alert stays open" : "readings are fresh again");
        }
        return update;
    }

    private static Decision end(AlertUpdate update, TransitionCause cause, Resolution resolution) {
        boolean pending = update.state == AlertState.PENDING;
        update.state = AlertState.RESOLVED;
        update.resolution = resolution;
        if (resolution.by() == null
                && cause != TransitionCause.RULES
                && !update.before().alert().escalationPaused()) {
            Interruptions.interrupt(update, resolution.at());
        } else {
            Interruptions.forget(update);
        }
        if (pending) {
            return update.transition(ChangeKind.LAPSED, cause, resolution.because())
                    .decision(true);
        }
        return update.transition(ChangeKind.RESOLVED, cause, resolution.because(), resolution.by(), List.of())
                .decision();
    }

    private static Decision acknowledge(Alert alert, AlertUpdate update, Ack ack, String detail) {
        if (update.state == AlertState.PENDING) {
            return refusePending(alert);
        }
        if (update.state == AlertState.ACKNOWLEDGED) {
            return update.decision();
        }
        update.state = AlertState.ACKNOWLEDGED;
        update.ack = ack;
        update.forgetTakeOver();
        Interruptions.forget(update);
        return update.transition(ChangeKind.ACKNOWLEDGED, TransitionCause.COMMAND, detail, ack.by(), List.of())
                .decision();
    }

    private static Decision changeAck(AlertUpdate update, Signal.ChangeAck signal, Instant now) {
        if (update.ack != null && !signal.applyTo(update.ack, now).equals(update.ack)) {
            update.ack = signal.applyTo(update.ack, now);
            update.transition(ChangeKind.ROUTED, TransitionCause.COMMAND, signal.detail());
        }
        return update.decision();
    }

    /** Nobody is called for a problem that is gone, so the acknowledgement of such an alert ends when the problem is back. */
    private static Decision withdraw(AlertUpdate update, Signal.Withdraw signal, Instant now) {
        if (update.ack != null && update.isNormal() && !signal.atOnce()) {
            update.ack = update.ack.until(now);
            update.transition(ChangeKind.ROUTED, TransitionCause.COMMAND, signal.detail(update.ack))
                    .stating(Circumstance.of(Circumstance.Kind.HANDED_ON));
        } else if (update.ack != null) {
            endAck(update, TransitionCause.COMMAND, signal.detail(update.ack));
        }
        return update.decision();
    }

    /** The acknowledgement of a team, and that of an alert whose problem is gone, only gets its end: it expires as any other. */
    private static Decision unacknowledge(StoredAlert life, AlertUpdate update, String via, Instant now) {
        List<AffectedTeam> teams = life.tracking().affected().stream()
                .map(team -> team.hasOwnAck() && via.equals(team.ack().via())
                        ? team.acknowledged(team.ack().until(now), team.ackedFrom())
                        : team)
                .toList();
        boolean own = update.ack != null && via.equals(update.ack.via());
        if (!own && teams.equals(life.tracking().affected())) {
            return update.decision();
        }
        update.setAffected(teams, life.alert().escalationPaused());
        if (own && update.isNormal()) {
            update.ack = update.ack.until(now);
        } else if (own) {
            String detail = Ack.withdrawnAt(via) + "the acknowledgement by " + update.ack.by() + " has ended";
            endAck(update, TransitionCause.COMMAND, detail);
            update.stating(Circumstance.withdrawnAt(via));
        }
        return update.decision();
    }

    private static Decision startAgain(AlertUpdate update, Signal.StartsAgain signal) {
        if (update.ack != null) {
            endAck(
                    update,
                    TransitionCause.READING,
                    signal.detail() + " since the acknowledgement by " + update.ack.by());
        }
        if (!update.teamAcks().given().isEmpty()) {
            update.expireTeamAcks();
        }
        return update.decision();
    }

    private static Decision refusePending(Alert alert) {
        return new Decision.Refused("alert " + alert.id() + " is pending: it has not fired yet");
    }

    private static void expireAck(AlertUpdate update, Instant now) {
        if (update.ack != null && update.ack.hasExpired(now) && !update.isNormal()) {
            endAck(update, TransitionCause.DEADLINE, "acknowledgement by " + update.ack.by() + " expired");
        }
    }

    private static void endAck(AlertUpdate update, TransitionCause cause, String detail) {
        update.state = AlertState.FIRING;
        update.ack = null;
        update.resumeEscalation();
        update.transition(ChangeKind.ACK_EXPIRED, cause, detail);
    }

    private static Decision escalate(AlertUpdate update, Signal.Escalate signal) {
        List<Escalation> escalations = signal.escalations();
        if (update.state != AlertState.FIRING || update.isNormal() && signal.by() == null || escalations.isEmpty()) {
            return update.decision();
        }
        List<String> to = escalations.stream()
                .flatMap(escalation -> escalation.to().stream())
                .distinct()
                .toList();
        String reason = signal.reason(update.level);
        if (signal.by() == null
                && update.episode() != null
                && !update.episode().firstId().equals(update.before().alert().id())) {
            // otherwise "after 10 minutes" would contradict an alert that is two minutes old
            reason += " (the problem comes and goes)";
        }
        update.schedule = signal.schedule() == null ? update.schedule : signal.schedule();
        update.level++;
        update.levelSince = signal.since();
        update.nextEscalationAt = null;
        update.escalatedTo.addAll(to);
        return update.transition(
                        ChangeKind.ESCALATED,
                        signal.by() == null ? TransitionCause.DEADLINE : TransitionCause.COMMAND,
                        reason,
                        signal.by(),
                        to)
                .decision();
    }

    private static Decision remind(AlertUpdate update, Signal.Remind signal) {
        update.reminders = signal.reminders();
        String detail = "reminder to " + String.join(", ", signal.to());
        return update.transition(ChangeKind.ROUTED, TransitionCause.DEADLINE, detail, null, signal.to())
                .decision();
    }

    private static Decision release(AlertUpdate update, Signal.Release signal) {
        // a follower that has escalated by itself, or has gone on from an earlier alert, repeats no step
        boolean restarts = signal.anew() && (update.ack != null || update.level == 0);
        if (update.ack != null) {
            endAck(
                    update,
                    signal.cause(),
                    "the acknowledgement by " + update.ack.by() + " was given for another alert");
        }
        if (restarts) {
            update.nextEscalationAt = null;
            update.escalatedTo.clear();
            update.restartEscalation();
        }
        update.transition(ChangeKind.ROUTED, ChangeReason.RELEASED, signal.cause(), signal.detail());
        // without a repair, the reason is only about who pages for whom
        return (signal.anew() ? update : update.stating(Circumstance.mechanics(signal.detail()))).decision();
    }

    /** The last word of the messages that a cause has taken over is that it has resolved, so whoever has responded is notified again. */
    private static void endAcksWithCause(AlertUpdate update, TransitionCause cause) {
        // a silence may have come between the cause and the release
        if (!update.hasLostItsMessages()) {
            return;
        }
        if (update.ack != null) {
            endAck(update, cause, "the acknowledgement by " + update.ack.by() + " has ended with the cause");
        }
        if (!update.teamAcks().given().isEmpty()) {
            update.expireTeamAcks();
        }
    }

    private static Decision suppress(AlertUpdate update, Signal.Suppress signal, Instant now) {
        Suppression before = update.suppression;
        Suppression next = signal.suppression();
        if (update.state == AlertState.PENDING || (next == null ? before == null : next.sameAs(before))) {
            return update.decision();
        }
        if (next == null) {
            update.setHistory(update.history.steady());
            update.suppression = null;
            endAcksWithCause(update, signal.cause());
            Interruptions.released(update, before, now);
            update.beginIncident();
            Circumstance why = signal.end() == null
                    ? Circumstance.mechanics(Suppression.CAUSE_HAS_FIRED)
                    : Circumstance.after(before, signal.end());
            return update.transition(
                            ChangeKind.ROUTED, ChangeReason.after(before, signal.end()), signal.cause(), why.phrase())
                    .stating(why)
                    .decision();
        }
        if (next.kind() == Suppression.Kind.FLAPPING) {
            boolean released = before != null && before.kind() != next.kind();
            if (released) {
                // receivers are notified now
                update.setHistory(update.history.flapping(now, update.symptom.severity(), update.history.leave()));
                if (!update.history.flapsAndIsClear()) {
                    endAcksWithCause(update, signal.cause());
                }
                update.beginIncident();
            }
            next = update.history.suppression(now);
            update.suppression = next;
            if (released && update.symptom.severity() == Severity.CRITICAL) {
                Interruptions.released(update, before, now);
            }
        } else {
            Interruptions.heldBack(update, next, now);
            // receivers were notified of an alert that flaps, so it is held back only from now on
            boolean begins = before == null || before.kind() == Suppression.Kind.FLAPPING && next.isByAlert();
            update.suppression = next.awaitsReading() ? next : next.since(begins ? now : before.since());
        }
        update.transition(ChangeKind.ROUTED, signal.cause(), next.text());
        if (next.kind() == Suppression.Kind.SILENCE) {
            update.stating(Circumstance.of(Circumstance.Kind.SILENCED));
        }
        return update.decision();
    }

    private static Decision detectFlapping(AlertUpdate update, FlapDetection limits, Instant now) {
        StateHistory history = update.history;
        if (limits == null) {
            // a rule that withdraws its conclusion because of it must not start it again at once
            update.setHistory(now.equals(history.since()) ? history : history.steady());
        } else if (!history.flaps()
                && update.state != AlertState.PENDING
                && history.worsenedAt(now)
                // the outage that has just ended the flapping of this alert does not begin it again
                && !(history.firedAt(now) && update.firedAt.isBefore(now))
                && history.percent(now) > limits.enter()) {
            update.setHistory(history.flapping(now, update.symptom.severity(), limits.leave()));
        }
        return update.decision();
    }

    private static Decision resolve(Alert alert, AlertUpdate update, Signal.Resolve signal, Instant now) {
        if (update.state == AlertState.PENDING) {
            return refusePending(alert);
        }
        if (signal.support() != null) {
            return new Decision.Refused("alert " + alert.id() + " cannot be resolved: " + signal.support());
        }
        return end(
                update,
                TransitionCause.COMMAND,
                new Resolution(now, "resolved by " + signal.by(), signal.by(), null, Basis.REMOVAL));
    }
}
