package io.tocsin.monitor.notifications;

import io.tocsin.evaluate.SessionView;
import io.tocsin.model.Alert;
import io.tocsin.model.Incident;
import io.tocsin.monitor.alert.Signal;
import io.tocsin.monitor.plan.RouteEvent;
import io.tocsin.monitor.plan.SharedIncidents;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Gives an incident back when the cause that has taken it over ends. Suppose that an application pages, its server dies and takes the
 * incident, and the server comes back while the application is silenced and still fails. The incident then stays open until the application
 * has recovered. An alert that is released with the end of its cause needs none of this if it opens a new incident at once.
 */
final class BorrowedIncidents {
    private final AlertRegistry alerts;
    private final SessionView session;
    private final SharedIncidents shared;
    private final Set<String> incidentReceivers;

    /** The causes that have just ended, by the id of an alert whose incident they had. */
    private final Map<String, Alert> ended = new TreeMap<>();

    BorrowedIncidents(
            AlertRegistry alerts, SessionView session, SharedIncidents shared, Set<String> incidentReceivers) {
        this.alerts = alerts;
        this.session = session;
        this.shared = shared;
        this.incidentReceivers = incidentReceivers;
    }

    /** Notes an alert that ends, while the rules still name its consequences. */
    void ending(Alert cause) {
        String incident = cause.incidentId();
        if (incident == null || firstAlertOf(incident).equals(cause.id())) {
            return;
        }
        // the incident may be that of a group, or have passed through several causes
        Stream.of(
                        List.of(firstAlertOf(incident)),
                        cause.incident().continues(),
                        session.concluded().consequences(cause.id()))
                .flatMap(Collection::stream)
                .filter(id -> failsWithoutItsIncident(alerts.life(id)))
                .forEach(id -> ended.put(id, cause));
    }

    /** Returns whether any alert has got its incident back. Call it when the rules have settled, and fire them afterwards. */
    boolean giveBack(TransitionCause trigger, Instant now) {
        boolean any = false;
        for (String id : List.copyOf(ended.keySet())) {
            Alert cause = ended.remove(id);
            StoredAlert life = alerts.life(id);
            if (failsWithoutItsIncident(life) && !isStillHeld(id)) {
                giveBack(life, cause, trigger, now);
                any = true;
            }
        }
        return any;
    }

    /** The same for an alert that was just released, but is routed to no receiver that keeps incidents by now. Returns whether it has got one. */
    boolean giveBackTo(StoredAlert released, Instant now) {
        Alert cause = ended.remove(released.alert().id());
        if (cause == null || isStillHeld(released.alert().id())) {
            return false;
        }
        giveBack(released, cause, TransitionCause.READING, now);
        return true;
    }

    private void giveBack(StoredAlert life, Alert cause, TransitionCause trigger, Instant now) {
        String id = life.alert().id();
        String why = "its incident stays open, although " + Incident.name(cause) + " is over";
        Alert holder = life.alert().in(Incident.of(life.alert()).withId(cause.incidentId()));
        alerts.commandQuietly(life.with(holder), new Signal.Reroute(why, trigger), now);
        alerts.step().routeEvent(id, new RouteEvent(null, RouteEvent.Kind.INCIDENT_RETURNED, why));
        shared.returned(alerts.life(id), cause.id());
    }

    /** Whether a cause may take the incident of an alert. It would wake nobody by one that is acknowledged, as a returned one is. */
    boolean mayPassOn(StoredAlert life) {
        return Collections.disjoint(life.tracking().paging().relieved(), incidentReceivers)
                && alerts.step().routeEvents(life.alert().id()).stream()
                        .noneMatch(event -> event.kind() == RouteEvent.Kind.INCIDENT_RETURNED);
    }

    private boolean failsWithoutItsIncident(StoredAlert life) {
        return life != null
                && life.alert().incidentId() == null
                && !life.tracking().isNormal()
                && !Collections.disjoint(life.tracking().heard(), incidentReceivers);
    }

    /** Whether another cause, or the rest of a group, keeps an incident open that an alert has begun. */
    private boolean isStillHeld(String alertId) {
        return alerts.openLives().stream()
                .filter(life -> !life.alert().id().equals(alertId))
                .map(life -> life.alert().incidentId())
                .anyMatch(other -> other != null && firstAlertOf(other).equals(alertId));
    }

    /** An incident has the id of its first alert, with a dot and a revision after it if that alert has had another one before. */
    private static String firstAlertOf(String incident) {
        int dot = incident.indexOf('.');
        return dot < 0 ? incident : incident.substring(0, dot);
    }
}
