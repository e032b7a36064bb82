package io.tocsin.monitor.teams;

import io.tocsin.model.Escalation;
import io.tocsin.monitor.escalation.EscalationPlanner;
import io.tocsin.monitor.escalation.RowDelays;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.tracking.AffectedTeam;
import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tells where an open alert goes at present and next, on its own route and for its teams. It changes nothing. */
public final class AlertRouting {
    private final AlertRegistry alerts;
    private final RowDelays delays;
    private final EscalationPlanner escalations;
    private final AffectedTeams affected;

    public AlertRouting(AlertRegistry alerts, RowDelays delays, EscalationPlanner escalations, AffectedTeams affected) {
        this.alerts = alerts;
        this.delays = delays;
        this.escalations = escalations;
        this.affected = affected;
    }

    /** The names that the rules and rows route an alert to, without those for which the delay of their row is not over. */
    public Set<String> routes(StoredAlert life) {
        return delays.routes(life);
    }

    /** When the delay of each row of an alert ends that holds receivers back, by the name of the row. */
    public Map<String, Instant> delayedUntil(StoredAlert life) {
        return delays.until(life);
    }

    /**
     * What may take an open alert to its next level, the earliest first, each with the name of its rule or row. For a consequence that
     * stands for an affected team, it is the next level of that team.
     */
    public Map<Escalation, String> nextEscalations(String alertId, Instant now) {
        StoredAlert life = alerts.life(alertId);
        EscalationPlanner.Progress team = affected.progress(alertId, now);
        return life == null ? Map.of() : escalations.next(team == null ? escalations.of(life) : team, now);
    }

    /** The names that the affected teams of an open alert are routed to, by the id of one consequence of each. */
    public Map<String, Set<String>> affectedRoutes(String causeId) {
        Map<String, Set<String>> routes = new LinkedHashMap<>();
        StoredAlert cause = alerts.life(causeId);
        for (AffectedTeam team :
                cause == null ? List.<AffectedTeam>of() : cause.tracking().affected()) {
            if (team.running()) {
                routes.put(team.route().consequenceId(), team.route().receivers());
            }
        }
        return routes;
    }
}
