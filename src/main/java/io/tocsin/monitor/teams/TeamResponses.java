package io.tocsin.monitor.teams;

import io.tocsin.evaluate.SessionView;
import io.tocsin.model.Ack;
import io.tocsin.monitor.alert.Signal;
import io.tocsin.monitor.escalation.AnswerSource;
import io.tocsin.monitor.escalation.EscalationPlanner;
import io.tocsin.monitor.plan.RouteEvent;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.silence.AccountScope;
import io.tocsin.tracking.AffectedTeam;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the affected teams that a person responds for, and acknowledges, withdraws and escalates for those teams alone. */
public final class TeamResponses {
    private final AlertRegistry alerts;
    private final SessionView session;
    private final ConsequenceIndex index;
    private final TeamUpdates updates;

    public TeamResponses(AlertRegistry alerts, SessionView session, ConsequenceIndex index, TeamUpdates updates) {
        this.alerts = alerts;
        this.session = session;
        this.index = index;
        this.updates = updates;
    }

    /**
     * The teams that an answer to a cause speaks for; empty if it speaks for everybody, as it comes from the cause's own route or from
     * no known one.
     *
     * @param consequenceId the consequence whose message was answered; null if it was one of the cause
     */
    public List<AffectedTeam> answeringTeams(StoredAlert cause, AnswerSource source, String consequenceId) {
        List<AffectedTeam> all = cause.tracking().affected();
        if (all.isEmpty() || isOnOwnRoute(cause, source)) {
            return List.of();
        }
        List<AffectedTeam> found = all.stream()
                .filter(team -> source.isAmong(cause.alert(), team.route().names()))
                .toList();
        String key = consequenceId == null ? null : index.keyOf(consequenceId);
        return found.isEmpty()
                ? all.stream().filter(team -> team.key().equals(key)).toList()
                : found;
    }

    /** Whether an answer comes from the own route of a cause. */
    public boolean isOnOwnRoute(StoredAlert cause, AnswerSource source) {
        return source.isAmong(cause.alert(), ownNames(cause));
    }

    /** Whether the team that a response names is that of the own route of an alert. */
    public boolean namesOwnRoute(StoredAlert life, AnswerSource source) {
        return source.namesOneOf(life.alert(), ownNames(life));
    }

    /** Whether a scope allows all consequences of a team. Teams that share a route are one here, so none of them responds for it. */
    public boolean isAllowed(StoredAlert cause, AffectedTeam team, AccountScope scope) {
        ConsequenceIndex.Team members = index.team(cause.alert().id(), team.key());
        return updates.areAllowed(
                members == null ? List.of(team.route().consequenceId()) : members.consequences, scope);
    }

    private Set<String> ownNames(StoredAlert cause) {
        String id = cause.alert().id();
        Set<String> names = new HashSet<>(session.concluded().routes(id));
        names.addAll(cause.tracking().escalatedTo());
        cause.tracking().schedule().rows().forEach(row -> names.addAll(row.names()));
        session.concluded().escalations(id).forEach(one -> names.addAll(one.to()));
        return names;
    }

    /** Stops the escalation of some teams of a firing cause; returns the acknowledgement that stands for them. */
    public Ack acknowledge(
            StoredAlert cause, List<AffectedTeam> teams, Signal.Acknowledge signal, AnswerSource source, Instant now) {
        Ack ack = signal.at(now);
        String detail = signal.detail();
        List<AffectedTeam> waiting =
                teams.stream().filter(team -> !team.hasOwnAck()).toList();
        Set<String> from = new HashSet<>(source.receivers());
        from.add(signal.by());
        if (source.isLimitedFor(cause.alert())) {
            // ann may also be in the steps of a team that is affected later, for which she has not responded
            from = Set.of(AffectedTeam.THIS_TEAM);
        }
        TeamUpdates.Update update = updates.of(cause, now);
        for (AffectedTeam team : teams) {
            if (!team.hasOwnAck()) {
                update.teams.put(team.key(), team.acknowledged(ack, from));
                update.tell(team, RouteEvent.Kind.ACKNOWLEDGED, detail);
            } else if (!outlasts(team.ack(), ack)) {
                // the first one stands, and now covers the later consequences of this person's routes too
                Set<String> both = new HashSet<>(team.ackedFrom());
                both.addAll(from);
                update.teams.put(team.key(), team.acknowledged(team.ack(), both));
            }
        }
        if (!waiting.isEmpty()) {
            update.details.add("acknowledged only for " + TeamUpdates.names(waiting) + " by " + detail);
        }
        update.store(TransitionCause.COMMAND);
        return waiting.isEmpty() ? teams.get(0).ack() : ack;
    }

    private static boolean outlasts(Ack one, Ack other) {
        return other.expiresAt() != null && !one.hasExpired(other.expiresAt());
    }

    /** Gives another duration to those of some acknowledgements that teams of a cause have. */
    public void changeAcks(StoredAlert cause, Set<Ack> acks, Signal.ChangeAck signal, Instant now) {
        TeamUpdates.Update update = updates.of(cause, now);
        List<AffectedTeam> covered = coveredBy(cause, acks);
        for (AffectedTeam team : covered) {
            update.teams.put(team.key(), team.acknowledged(signal.applyTo(team.ack(), now), team.ackedFrom()));
        }
        update.details.add(signal.detail() + " (for " + TeamUpdates.names(covered) + ")");
        update.store(TransitionCause.COMMAND);
    }

    /** Ends those of some acknowledgements that teams of a cause have. While its problem is gone, they end when it is back. */
    public void withdrawAcks(StoredAlert cause, Set<Ack> acks, Signal.Withdraw signal, Instant now) {
        TeamUpdates.Update update = updates.of(cause, now);
        // the teams under the acknowledgement of the whole cause resume when that has ended, and get the reason from
        // here
        cause.tracking().affected().stream()
                .filter(team -> team.ack() != null && !team.hasOwnAck() && acks.contains(team.ack()))
                .forEach(team -> update.tell(team, RouteEvent.Kind.RESUMED, signal.detail(team.ack())));
        List<AffectedTeam> covered = coveredBy(cause, acks);
        if (covered.isEmpty()) {
            return;
        }
        for (AffectedTeam team : covered) {
            if (update.isOverFor(team) && !signal.atOnce()) {
                update.teams.put(team.key(), team.acknowledged(team.ack().until(now), team.ackedFrom()));
            } else {
                update.teams.put(team.key(), update.resumed(team));
                update.tell(team, RouteEvent.Kind.RESUMED, signal.detail(team.ack()));
            }
        }
        update.details.add(signal.detail(covered.get(0).ack()) + " (for " + TeamUpdates.names(covered) + ")");
        update.handsOn = true;
        update.store(TransitionCause.COMMAND);
    }

    private static List<AffectedTeam> coveredBy(StoredAlert cause, Set<Ack> acks) {
        return cause.tracking().affected().stream()
                .filter(team -> team.hasOwnAck() && acks.contains(team.ack()))
                .toList();
    }

    /** Takes a team of a cause to a level that a person has asked for. */
    public void reach(StoredAlert cause, String key, EscalationPlanner.Level level, Instant now) {
        TeamUpdates.Update update = updates.of(cause, now);
        update.teams.put(key, update.escalate(update.teams.get(key), level));
        update.store(TransitionCause.COMMAND);
    }

    /** The progress of a team of a cause, as if its acknowledgement ended now; null if it would not escalate even then. */
    public EscalationPlanner.Progress progress(StoredAlert cause, String key, Instant now) {
        TeamUpdates.Update update = updates.of(cause, now);
        AffectedTeam team = update.teams.get(key);
        return team == null || !cause.phase().mayBePassedOn()
                ? null
                : update.waitingProgress(team.ack() == null ? team : team.resumed(now));
    }
}
