package io.tocsin.monitor.settle;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Escalation;
import io.tocsin.model.Text;
import io.tocsin.monitor.alert.Decision;
import io.tocsin.monitor.alert.Signal;
import io.tocsin.monitor.causes.GuessAgenda;
import io.tocsin.monitor.escalation.EscalationPlanner;
import io.tocsin.monitor.escalation.OwnRows;
import io.tocsin.monitor.escalation.PagingReview;
import io.tocsin.monitor.escalation.RowDelays;
import io.tocsin.monitor.likely.GroupAgenda;
import io.tocsin.monitor.outage.Outages;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.monitor.registry.ShownAlerts;
import io.tocsin.monitor.teams.AffectedTeams;
import io.tocsin.tracking.EscalationSchedule;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/**
 * Takes the own route of each alert through its levels, as {@link EscalationPlanner} plans them. It is called whenever the routes of an
 * alert may have changed, so it also has the alert looked at by the passes for likely causes, teams, outages and stand-ins.
 */
public final class AlertEscalator {
    private final AlertRegistry alerts;
    private final ShownAlerts shown;
    private final RowDelays delays;
    private final EscalationPlanner escalations;
    private final OwnRows ownRows;
    private final PagingReview paging;
    private final AffectedTeams affected;
    private final Outages outages;
    private final GuessAgenda guesses;
    private final GroupAgenda groups;

    public AlertEscalator(
            AlertRegistry alerts,
            ShownAlerts shown,
            RowDelays delays,
            EscalationPlanner escalations,
            OwnRows ownRows,
            PagingReview paging,
            AffectedTeams affected,
            Outages outages,
            GuessAgenda guesses,
            GroupAgenda groups) {
        this.alerts = alerts;
        this.shown = shown;
        this.delays = delays;
        this.escalations = escalations;
        this.ownRows = ownRows;
        this.paging = paging;
        this.affected = affected;
        this.outages = outages;
        this.guesses = guesses;
        this.groups = groups;
    }

    /**
     * Raises a firing alert by one level if an {@link Escalation} of the rules or a step of its rows is due, and plans the next one.
     *
     * @param fromNow whether an overdue level counts from now on instead of from when it was due
     * @return whether the alert was escalated
     */
    public boolean escalate(String alertId, Instant now, boolean fromNow) {
        affected.changed(alertId);
        guesses.changed(alertId);
        groups.changed(alertId);
        StoredAlert life = followRows(alerts.life(alertId), now);
        paging.changed(life);
        if (life != null) {
            outages.changed(life.alert(), false);
            shown.showAtOwnLevel(life.alert(), escalations.levelForRules(escalations.of(life)));
        }
        if (life == null
                || life.alert().state() != AlertState.FIRING
                || life.alert().escalationPaused()
                || !life.phase().mayEscalate(life.alert().severity())) {
            return false;
        }
        Alert alert = life.alert();
        StoredAlert leader = alerts.life(life.link().leaderId());
        if (leader != null && ownRows.addsStepTo(leader, life)) {
            // the leader is escalated when the rules have fired next
            shown.show(leader.alert());
        }
        EscalationPlanner.Plan plan = life.tracking().group().paused()
                ? new EscalationPlanner.Plan(null, null)
                : escalations.plan(escalations.of(life), now, fromNow);
        if (plan.due() != null) {
            reach(life, plan.due(), now);
            return true;
        }
        if (!Objects.equals(plan.next(), alert.nextEscalationAt())) {
            alerts.planEscalation(life, plan.next(), now);
        }
        return false;
    }

    /** The same alert with the schedule of the rows that apply to it now; null for null. */
    private StoredAlert followRows(StoredAlert life, Instant now) {
        EscalationSchedule schedule = life == null ? null : escalations.follow(life, now);
        if (life == null || schedule == life.tracking().schedule()) {
            return life;
        }
        alerts.step().rescheduled(life);
        StoredAlert following = ((Decision.Changed) alerts.decide(life, new Signal.Reschedule(schedule), now)).life();
        alerts.replaceAndStore(following);
        if (!Objects.equals(schedule.delayEnd(), life.tracking().schedule().delayEnd())) {
            alerts.schedule(life.alert().key(), now);
        }
        String news = delays.ended(life, following);
        if (news != null) {
            // only for the history: the receivers of the row are notified as their routes are new
            Decision.Changed changed = (Decision.Changed) alerts.decide(
                    following,
                    new Signal.Reroute(Text.cut(news, AlertRegistry.LONGEST_NEWS), TransitionCause.DEADLINE),
                    now);
            alerts.step().planned(changed.transitions(), List.of());
            alerts.apply(changed, now);
        }
        return alerts.life(life.alert().key());
    }

    /** Takes the own route of a firing alert to its next level. */
    public void reach(StoredAlert life, EscalationPlanner.Level level, Instant now) {
        alerts.step().escalated(life, level);
        alerts.apply(alerts.decide(life, level.signal(), now), now);
    }

    /** Compares the firing alerts with who is on call and can be reached, as that has changed. */
    public void recipientsChanged(Instant now) {
        for (String id : alerts.openLives().stream()
                .map(life -> life.alert().id())
                .sorted()
                .toList()) {
            alerts.step().routesChanged(id);
            escalate(id, now, false);
        }
    }
}
