package io.tocsin.monitor.teams;

import io.tocsin.evaluate.SessionView;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.Route;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.escalation.EscalationPlanner;
import io.tocsin.monitor.plan.IncidentTable;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.oncall.Recipients;
import io.tocsin.tracking.AffectedTeam;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Keeps the teams that causes affect up to date. It notes which alerts have changed, has {@link ConsequenceIndex} sort them into teams, and
 * has {@link TeamUpdates} change the teams of each cause that this concerns.
 */
public final class AffectedTeams {

    private final AlertRegistry alerts;
    private final SessionView session;
    private final ConsequenceIndex index;
    private final TeamAgenda agenda;
    private final TeamUpdates updates;
    private final Supplier<Recipients> recipients;

    public AffectedTeams(
            AlertRegistry alerts,
            SessionView session,
            ConsequenceIndex index,
            TeamAgenda agenda,
            TeamUpdates updates,
            Supplier<Recipients> recipients) {
        this.alerts = alerts;
        this.session = session;
        this.index = index;
        this.agenda = agenda;
        this.updates = updates;
        this.recipients = recipients;
    }

    /** Notes that an alert, or what the rules say of it, may have changed. */
    public void changed(String alertId) {
        StoredAlert life = alerts.life(alertId);
        if (index.contains(alertId)
                || !index.teams(alertId).isEmpty()
                || life != null
                        && (life.alert().suppression() != null
                                || !life.tracking().affected().isEmpty())) {
            agenda.review(alertId);
        }
    }

    /** When {@link #runDeadlines} has to be called next; null if nothing is due. */
    public Instant nextDeadline() {
        return agenda.nextDeadline();
    }

    /** Has the next {@link #update} handle the causes for which a step or the end of an acknowledgement is due. */
    public void runDeadlines(Instant now) {
        for (AlertKey key : agenda.takeDue(now)) {
            StoredAlert life = alerts.life(key);
            if (life != null) {
                agenda.review(life.alert().id());
            }
        }
    }

    /** Handles what has changed; returns whether there was anything. Call it when the rules have settled, and fire them afterwards. */
    public boolean update(TransitionCause trigger, Instant now) {
        if (agenda.changed().isEmpty()) {
            return false;
        }
        if (index.resetOutdatedSamples(agenda.changed())) {
            return true;
        }
        Set<String> ids = agenda.takeChanged();
        Set<String> causes = index.update(ids, alerts.step());
        ids.stream().map(this::pausedCause).filter(Objects::nonNull).forEach(causes::add);
        ids.addAll(causes);
        for (String id : ids) {
            StoredAlert life = alerts.life(id);
            if (life != null
                    && (!life.tracking().affected().isEmpty()
                            || !index.teams(id).isEmpty())) {
                TeamUpdates.Update update = updates.of(life, now);
                update.run();
                update.store(trigger);
            }
        }
        return true;
    }

    /** The id of an alert's cause if its escalation is paused, which any consequence without a team may end; otherwise null. */
    private String pausedCause(String alertId) {
        StoredAlert life = alerts.life(alertId);
        StoredAlert cause = life != null && Suppression.isConsequence(life.alert())
                ? alerts.life(life.alert().suppression().id())
                : null;
        return cause != null && cause.alert().escalationPaused() ? cause.alert().id() : null;
    }

    /** The progress of the team for which a consequence stands; null if it stands for none that waits for an answer. */
    EscalationPlanner.Progress progress(String consequenceId, Instant now) {
        StoredAlert cause = alerts.life(index.causeOf(consequenceId));
        return cause == null
                ? null
                : cause.tracking().affected().stream()
                        .filter(team ->
                                team.running() && team.route().consequenceId().equals(consequenceId))
                        .findFirst()
                        .map(updates.of(cause, now)::progress)
                        .orElse(null);
    }

    /** Whether a cause belongs to nobody and its teams are paged for all of it, so that its own route only backs them up. */
    public boolean isLeftToTeams(StoredAlert cause) {
        return !cause.tracking().affected().isEmpty()
                && updates.of(cause, session.now()).isLeftToTeams();
    }

    /** The routes of a cause's teams that group it with other alerts, by the receivers that they lead to. */
    public Set<Route> grouped(StoredAlert cause, Instant now) {
        Set<Route> routes = new HashSet<>();
        for (AffectedTeam team : cause.tracking().affected()) {
            StoredAlert sample = team.running() ? alerts.life(team.route().consequenceId()) : null;
            if (sample != null) {
                routes.addAll(recipients
                        .get()
                        .grouped(
                                sample.alert(),
                                session.concluded().grouped(sample.alert().id()),
                                now));
            }
        }
        return routes;
    }

    /**
     * A cause as a team's messages show it: with the team's consequences, and not those of all.
     *
     * @param likely the alerts of its group that these messages name too
     */
    public Alert shownTo(Alert cause, AffectedTeam team, List<Alert> likely) {
        ConsequenceIndex.Team members = index.team(cause.id(), team.key());
        if (members == null) {
            return cause;
        }
        List<Alert> all = members.consequences.stream()
                .map(alerts::life)
                .filter(Objects::nonNull)
                .map(StoredAlert::alert)
                .toList();
        return IncidentTable.naming(cause, likely, all);
    }
}
