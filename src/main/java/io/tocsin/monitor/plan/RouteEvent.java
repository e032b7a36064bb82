package io.tocsin.monitor.plan;

import java.util.Objects;
import java.util.Set;

/**
 * What has happened to one route of an alert in a step, where no transition of the alert says that.
 *
 * @param team the key of the affected team; null for the alert's own route
 * @param kind what has happened
 * @param names receivers, rotas and people, as the kind says; otherwise empty
 * @param detail one line for people; null if the kind says all
 * @param by the person who has asked for an escalation; null if none has
 */
public record RouteEvent(String team, Kind kind, Set<String> names, String detail, String by) {
    /** What can happen to a route. */
    public enum Kind {
        /** The team is affected from now on. */
        AFFECTED,
        /** The team escalates to the names. */
        ESCALATED,
        /** The team has acknowledged. For the own route, all paged teams have, so that it pauses. */
        ACKNOWLEDGED,
        /** That acknowledgement or pause is over. */
        RESUMED,
        /** An account of another team has silenced the cause. */
        SILENCED,
        /** The alert has got other labels, and was routed to the names until then. */
        RELABELLED,
        /** The alert has got its incident back from a cause that has ended. */
        INCIDENT_RETURNED
    }

    /** One without names or a person. */
    public RouteEvent(String team, Kind kind, String detail) {
        this(team, kind, Set.of(), detail, null);
    }

    boolean concerns(Audience audience) {
        return Objects.equals(
                team, audience.team() == null ? null : audience.team().key());
    }
}
