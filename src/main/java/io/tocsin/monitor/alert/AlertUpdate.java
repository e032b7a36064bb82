package io.tocsin.monitor.alert;

import io.tocsin.display.ChangesBefore;
import io.tocsin.model.Ack;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Incident;
import io.tocsin.model.Resolution;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.model.Symptom;
import io.tocsin.model.TeamAcks;
import io.tocsin.tracking.AffectedTeam;
import io.tocsin.tracking.AlertPhase;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Circumstance;
import io.tocsin.tracking.Episode;
import io.tocsin.tracking.EscalationSchedule;
import io.tocsin.tracking.LifecycleState;
import io.tocsin.tracking.PagingState;
import io.tocsin.tracking.RecoveryLog;
import io.tocsin.tracking.StateHistory;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.StoredFinding;
import io.tocsin.tracking.Transition;
import io.tocsin.tracking.TransitionCause;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** An alert while {@link Lifecycle} changes it. Collects the transitions and builds the {@link Decision}. */
final class AlertUpdate {
    private final StoredAlert before;
    private final Instant now;
    private final String ruleHash;
    private final List<Transition> transitions = new ArrayList<>();
    private boolean trackingChanged;
    private boolean hasFindings;
    private long revision;
    private List<StoredFinding> because;
    Symptom symptom;
    AlertState state;
    boolean stale;
    int level;
    Instant levelSince;
    Instant nextEscalationAt;
    Instant firedAt;
    String firedMessage;
    Double firedValue;
    Ack ack;
    Resolution resolution;
    List<LifecycleState.Hold> holds;
    Instant clearSince;
    Set<String> escalatedTo;
    Map<String, String> labels;
    Suppression suppression;
    RecoveryLog recovery;
    Incident incident;
    StateHistory history;
    Map<String, Instant> reminders;
    EscalationSchedule schedule;
    PagingState paging;
    private List<AffectedTeam> affected;
    private Episode episode;

    AlertUpdate(StoredAlert life, Instant now, String ruleHash) {
        this.before = life;
        this.now = now;
        this.ruleHash = ruleHash;
        Alert alert = life.alert();
        revision = alert.revision();
        symptom = alert.symptom();
        state = alert.state();
        stale = alert.stale();
        level = alert.level();
        levelSince = alert.levelSince();
        nextEscalationAt = alert.nextEscalationAt();
        firedAt = alert.firedAt();
        firedMessage = alert.firedMessage();
        firedValue = alert.firedValue();
        ack = alert.ack();
        resolution = alert.resolution();
        holds = life.tracking().holds();
        clearSince = life.tracking().clearSince();
        escalatedTo = new LinkedHashSet<>(life.tracking().escalatedTo());
        because = life.because();
        labels = alert.labels();
        suppression = alert.suppression();
        recovery = life.tracking().recovery();
        incident = alert.incident();
        history = life.tracking().history();
        reminders = life.tracking().reminders();
        schedule = life.tracking().schedule();
        paging = life.tracking().paging();
        affected = life.tracking().affected();
        episode = life.tracking().episode();
    }

    /** The alert before this change. */
    StoredAlert before() {
        return before;
    }

    /** Null if the alert belongs to none. */
    Episode episode() {
        return episode;
    }

    void setEpisode(Episode other) {
        trackingChanged |= !other.equals(episode);
        episode = other;
    }

    /** Adds a transition, which raises the revision by one. */
    AlertUpdate transition(ChangeKind kind, TransitionCause cause, String detail) {
        return transition(kind, null, cause, detail, null, List.of());
    }

    AlertUpdate transition(ChangeKind kind, ChangeReason reason, TransitionCause cause, String detail) {
        return transition(kind, reason, cause, detail, null, List.of());
    }

    AlertUpdate transition(ChangeKind kind, TransitionCause cause, String detail, String by, List<String> to) {
        return transition(kind, null, cause, detail, by, to);
    }

    private AlertUpdate transition(
            ChangeKind kind, ChangeReason reason, TransitionCause cause, String detail, String by, List<String> to) {
        revision++;
        transitions.add(
                new Transition(before.alert().id(), revision, kind, reason, now, cause, detail, by, to, List.of()));
        return this;
    }

    /** Gives the latest transition what its detail says as a field. */
    AlertUpdate stating(Circumstance circumstance) {
        Transition last = transitions.remove(transitions.size() - 1);
        transitions.add(new Transition(
                last.alertId(),
                last.revision(),
                last.kind(),
                last.reason(),
                last.at(),
                last.cause(),
                last.detail(),
                last.by(),
                last.to(),
                List.of(circumstance)));
        return this;
    }

    /** Records a change of state for flap detection; {@code to} is null if the alert is back to normal. */
    void recordState(Severity from, Severity to) {
        StateHistory known = history.changes().isEmpty() ? history.with(firedAt, from) : history;
        if (known.with(now, to) != known) {
            history = known.with(now, to);
            trackingChanged = true;
            if (phase().flaps()) {
                suppression = history.suppression(now);
            }
        }
    }

    /** Sets the history of state changes, which says whether the alert flaps. */
    void setHistory(StateHistory other) {
        trackingChanged |= other != history;
        history = other;
    }

    /** Goes on with other rows. The names of those that have left are called no more. */
    AlertUpdate reschedule(EscalationSchedule other) {
        schedule = other;
        escalatedTo.removeAll(other.left().keySet());
        other.rows().stream()
                .flatMap(row -> row.names().stream()
                        .filter(name -> row.isOfRule()
                                ? row.doneMillis() != EscalationSchedule.Row.NOTHING_DONE
                                : !other.escalated()
                                        .getOrDefault(name, Instant.MIN)
                                        .isBefore(row.since())))
                .forEach(escalatedTo::add);
        trackingChanged = true;
        return this;
    }

    /** Sets the affected teams, and whether their acknowledgements stop the alert's own escalation. */
    void setAffected(List<AffectedTeam> teams, boolean paused) {
        affected = teams;
        trackingChanged = true;
        TeamAcks acks = AffectedTeam.acks(teams, paused);
        if (!acks.equals(before.alert().teamAcks())) {
            incident = Incident.of(before.alert()).with(acks);
        }
        if (paused) {
            nextEscalationAt = null;
        } else if (before.alert().escalationPaused()) {
            resumeEscalation();
        }
    }

    /** The acknowledgements that affected teams had given for themselves before this change. */
    TeamAcks teamAcks() {
        return before.alert().teamAcks();
    }

    /** Lets those acknowledgements expire now. The teams are notified and resume later in the step, as after any expiry. */
    void expireTeamAcks() {
        List<AffectedTeam> teams = affected.stream()
                .map(team -> team.hasOwnAck() ? team.acknowledged(team.ack().until(now), team.ackedFrom()) : team)
                .toList();
        setAffected(teams, before.alert().escalationPaused());
    }

    /** Has the next level and the next step of each row count from now. */
    void resumeEscalation() {
        levelSince = now;
        schedule = schedule.resumed(now);
    }

    /** Begins the escalation again, at level 0. */
    void restartEscalation() {
        level = 0;
        levelSince = now;
        schedule = schedule.restarted(now);
    }

    /** Begins the quiet time, after which the alert resolves, unless it is running. */
    void beginQuietTime() {
        if (clearSince == null) {
            // the readings have been good since its windows began to drain
            clearSince = Objects.requireNonNullElse(LifecycleState.Hold.allDrainingSince(holds), now);
            holds = List.of();
            trackingChanged = true;
        }
    }

    /** Notes that the key has findings, which ends a quiet time. */
    void endQuietTime() {
        hasFindings = true;
        if (clearSince != null) {
            clearSince = null;
            trackingChanged = true;
        }
    }

    /** As {@link LifecycleState#isNormal}. */
    boolean isNormal() {
        return clearSince != null || LifecycleState.Hold.allDrainingSince(holds) != null || history.flapsAndIsClear();
    }

    /** As {@link StoredAlert#phase}. */
    AlertPhase phase() {
        return AlertPhase.of(state, suppression, isNormal());
    }

    /** Whether it is critical, and its incident or its messages have gone on as those of its cause. */
    boolean hasLostItsMessages() {
        return symptom.severity() == Severity.CRITICAL
                && incident != null
                && (incident.id() == null || incident.continuedBy() != null);
    }

    /** Once it has had a message of its own again, a response to it no longer depends on the cause that has continued an earlier one. */
    void forgetTakeOver() {
        boolean hasNewIncident = incident != null
                && incident.id() != null
                && incident.id().startsWith(before.alert().id() + ".");
        boolean wasToldAnew = suppression == null
                || suppression.kind() == Suppression.Kind.FLAPPING && !isNormal()
                || !suppression.isByAlert() && hasNewIncident;
        if (wasToldAnew && incident != null && incident.continuedBy() != null) {
            incident = incident.continuedBy(null);
        }
    }

    /** Begins a new incident if the last one went on as that of the cause. */
    void beginIncident() {
        if (incident != null && incident.id() == null) {
            incident = incident.withId(before.alert().id() + "." + (revision + 1));
        }
    }

    List<StoredFinding> because() {
        return because;
    }

    /**
     * Sets the reasons and holds. They are stored if a rule, severity, series or hold differs, not for new values
     * alone.
     */
    void reasons(List<StoredFinding> reasons, List<LifecycleState.Hold> since) {
        if (!since.equals(holds) || !alike(reasons, because)) {
            trackingChanged = true;
        }
        holds = since;
        because = reasons;
    }

    private static boolean alike(List<StoredFinding> some, List<StoredFinding> others) {
        return some.size() == others.size()
                && some.stream().allMatch(one -> others.stream().anyMatch(one::like));
    }

    Decision decision() {
        return decision(false);
    }

    Decision decision(boolean discarded) {
        symptom = ChangesBefore.kept(before.alert().symptom(), symptom);
        // the stored alert names the rules that explain it
        boolean otherRules = hasFindings && !ruleHash.equals(before.alert().ruleHash());
        if (transitions.isEmpty() && !trackingChanged && !otherRules) {
            boolean same =
                    because == before.because() && symptom.equals(before.alert().symptom());
            return new Decision.NothingToStore(same ? before : life());
        }
        return new Decision.Changed(life(), transitions, discarded);
    }

    private StoredAlert life() {
        Alert old = before.alert();
        Alert alert = new Alert(
                old.id(),
                old.key(),
                old.node(),
                labels,
                symptom,
                state,
                stale,
                old.degraded(),
                level,
                levelSince,
                state == AlertState.FIRING && phase().mayEscalate(symptom.severity()) ? nextEscalationAt : null,
                old.since(),
                firedAt,
                ack,
                resolution,
                transitions.isEmpty() ? old.updatedAt() : now,
                revision,
                // the rules that the reasons come from; those that end an alert may be others
                hasFindings ? ruleHash : old.ruleHash(),
                firedMessage,
                firedValue,
                suppression,
                incident,
                old.nodeLabels());
        LifecycleState tracking = new LifecycleState(
                before.tracking().life(),
                holds,
                clearSince,
                before.tracking().heard(),
                escalatedTo,
                before.tracking().passedOver(),
                recovery,
                history,
                Set.of(),
                reminders,
                schedule,
                affected,
                paging,
                episode,
                before.tracking().responses(),
                before.tracking().group());
        List<StoredFinding> reasons = new ArrayList<>(because.size());
        for (StoredFinding one : because) {
            reasons.add(one.under(ruleHash));
        }
        return new StoredAlert(alert, tracking, reasons);
    }
}
