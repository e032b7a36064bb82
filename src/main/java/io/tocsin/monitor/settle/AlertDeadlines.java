package io.tocsin.monitor.settle;

import io.tocsin.model.AlertKey;
import io.tocsin.monitor.alert.Deadlines;
import io.tocsin.monitor.alert.Signal;
import io.tocsin.monitor.guard.PageGuard;
import io.tocsin.monitor.likely.GroupAgenda;
import io.tocsin.monitor.notifications.AlertNotifications;
import io.tocsin.monitor.outage.Outages;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.monitor.teams.AffectedTeams;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import java.time.Instant;

/** Carries out what time alone does to the alerts. The loop has to settle afterwards. */
public final class AlertDeadlines {
    private final AlertRegistry alerts;
    private final AlertAssessor assessor;
    private final AlertSuppressor suppressor;
    private final AlertEscalator escalator;
    private final AffectedTeams affected;
    private final Outages outages;
    private final GroupAgenda groups;
    private final PageGuard guard;
    private final AlertNotifications notifications;

    public AlertDeadlines(
            AlertRegistry alerts,
            AlertAssessor assessor,
            AlertSuppressor suppressor,
            AlertEscalator escalator,
            AffectedTeams affected,
            Outages outages,
            GroupAgenda groups,
            PageGuard guard,
            AlertNotifications notifications) {
        this.alerts = alerts;
        this.assessor = assessor;
        this.suppressor = suppressor;
        this.escalator = escalator;
        this.affected = affected;
        this.outages = outages;
        this.groups = groups;
        this.guard = guard;
        this.notifications = notifications;
    }

    /** When {@link #runDeadlines} has to be called next; null if nothing is due. */
    public Instant nextDeadline() {
        return Deadlines.earliest(
                Deadlines.earliest(
                        Deadlines.earliest(alerts.nextDeadline(), affected.nextDeadline()), suppressor.nextDeadline()),
                Deadlines.earliest(
                        Deadlines.earliest(notifications.nextDeadline(), outages.nextDeadline()),
                        Deadlines.earliest(groups.nextDeadline(), guard.nextDeadline())));
    }

    /** Handles every alert whose deadline has passed: silence, acknowledgement, hold, quiet time, escalation or reminder. */
    public void runDeadlines(Instant now) {
        suppressor.runDeadlines(now);
        notifications.runUpdates(now);
        for (AlertKey key : alerts.takeDue(now)) {
            StoredAlert life = alerts.life(key);
            if (life == null) {
                assessor.reassess(key, TransitionCause.DEADLINE, now);
                continue;
            }
            suppressor.suppress(key, TransitionCause.DEADLINE, now);
            alerts.apply(alerts.decide(alerts.life(key), new Signal.CheckAckExpiry(), now), now);
            assessor.reassess(key, TransitionCause.DEADLINE, now);
            if (alerts.life(key) != null) {
                escalator.escalate(alerts.life(key).alert().id(), now, false);
            }
        }
        affected.runDeadlines(now);
        groups.runDeadlines(now);
        notifications.runReminders(now);
    }
}
