package io.tocsin.model;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * What receivers show of an alert that is the cause of others, or the consequence of one.
 *
 * @param id names the incident at receivers that keep incidents, such as PagerDuty; null if it continues as that of the cause
 * @param consequences the earliest alerts that are consequences of this one, such as {@code component_unhealthy n3/db}
 * @param more how many further ones there are
 * @param continues the ids of the consequences that were notified before this alert fired, and whose messages stand for it
 * @param continuedBy the id of the cause for which the messages about this alert stand; null if there is none
 * @param teamAcks the acknowledgements of the teams that this alert affects
 * @param effects what the first {@code consequences} say, such as {@code PostgreSQL is down}, if this alert is only their likely cause;
 *     in the order of their chain, and empty if it has no such consequences
 * @param link its likely cause and its group; never null
 */
public record Incident(
        String id,
        List<String> consequences,
        int more,
        List<String> continues,
        String continuedBy,
        TeamAcks teamAcks,
        List<String> effects,
        GroupLink link) {
    /** The beginning of {@code Transition.detail} for {@code ChangeReason.CONSEQUENCES}, which programs should ask for instead. */
    public static final String GREW = "now the cause of ";

    /** Part of {@code Notification.detail} of an alert that joins the incident of others; see {@code Notification.spared}. */
    public static final String SHARED = " alerts in this incident, also ";

    /** The end of {@code Notification.detail} for a team that a cause affects only after it was acknowledged. */
    public static final String TAKEN = " is working on the cause of your alerts";

    /** Alerts that begin within this time of one another can be about one outage. */
    public static final Duration ONE_OUTAGE = Duration.ofMinutes(5);

    public Incident {
        consequences = List.copyOf(consequences);
        continues = List.copyOf(continues);
        effects = List.copyOf(effects);
    }

    /** Of an alert that continues no message of another one. */
    public Incident(String id, List<String> consequences, int more) {
        this(id, consequences, more, List.of(), null, TeamAcks.NONE, List.of(), GroupLink.NONE);
    }

    /** That of an alert; one without relations to others if the alert has none. */
    public static Incident of(Alert alert) {
        return alert.incident() == null ? new Incident(alert.id(), List.of(), 0) : alert.incident();
    }

    /** The same with another {@link #id}. */
    public Incident withId(String other) {
        return new Incident(other, consequences, more, continues, continuedBy, teamAcks, effects, link);
    }

    /** The same with other consequences, and the {@link #effects} of the first ones. */
    public Incident withConsequences(List<String> named, int further, List<String> said) {
        return new Incident(id, named, further, continues, continuedBy, teamAcks, said, link);
    }

    /** The same, which continues the messages of one more alert. */
    public Incident continuing(String alertId) {
        return new Incident(
                id,
                consequences,
                more,
                Stream.concat(continues.stream(), Stream.of(alertId)).toList(),
                continuedBy,
                teamAcks,
                effects,
                link);
    }

    /** The same, whose messages stand for a cause. */
    public Incident continuedBy(String causeId) {
        return new Incident(id, consequences, more, continues, causeId, teamAcks, effects, link);
    }

    /** The same with other acknowledgements of teams. */
    public Incident with(TeamAcks others) {
        return new Incident(id, consequences, more, continues, continuedBy, others, effects, link);
    }

    /** The same with another {@link #link}. */
    public Incident with(GroupLink other) {
        return new Incident(id, consequences, more, continues, continuedBy, teamAcks, effects, other);
    }

    /** Names an alert among the consequences of another one. */
    public static String name(Alert alert) {
        return alert.alertType() + " " + alert.subject();
    }

    /** The consequences in one line; empty if there are none. */
    public String text() {
        return String.join(", ", consequences) + (more == 0 ? "" : " and " + more + " more");
    }

    /** How many consequences there are. */
    public int count() {
        return consequences.size() + more;
    }
}
