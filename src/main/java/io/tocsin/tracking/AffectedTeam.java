package io.tocsin.tracking;

import io.tocsin.model.Ack;
import io.tocsin.model.Severity;
import io.tocsin.model.TeamAcks;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * People who are notified of a cause because it suppresses their alerts: all consequences with the same route and severity make one
 * team. It escalates and acknowledges apart from the cause's own route. Stored with the cause.
 *
 * @param key identifies the route and the severity
 * @param route who the team is
 * @param running whether it has consequences at present, and the cause is not held back
 * @param level its escalation level, 0 at first
 * @param levelSince when it reached that level
 * @param schedule the progress of its rows
 * @param ack what has stopped its escalation; null if nothing has
 * @param ackedFrom the receivers of the person who acknowledged for this team, or {@link #THIS_TEAM}; empty if the cause is acknowledged as a whole
 * @param interruptedAt when it stopped running because its consequences went away; null if it runs, or has stopped for another reason
 */
public record AffectedTeam(
        String key,
        TeamRoute route,
        boolean running,
        int level,
        Instant levelSince,
        EscalationSchedule schedule,
        Ack ack,
        Set<String> ackedFrom,
        Instant interruptedAt) {
    /** Stands in {@link #ackedFrom} for somebody who responded for this team, and not for all routes that they are on. Stored. */
    public static final String THIS_TEAM = "(this team)";

    public AffectedTeam {
        ackedFrom = Set.copyOf(ackedFrom);
    }

    /** One that is not interrupted. */
    public AffectedTeam(
            String key,
            TeamRoute route,
            boolean running,
            int level,
            Instant levelSince,
            EscalationSchedule schedule,
            Ack ack,
            Set<String> ackedFrom) {
        this(key, route, running, level, levelSince, schedule, ack, ackedFrom, null);
    }

    /**
     * Who a team is.
     *
     * @param consequenceId the consequence whose routes and escalations stand for all of the team
     * @param severity that of its consequences
     * @param receivers the receivers, rotas and people that they are routed to
     * @param stepNames the names in its steps, as far as they are known
     */
    public record TeamRoute(String consequenceId, Severity severity, Set<String> receivers, Set<String> stepNames) {
        public TeamRoute {
            receivers = Set.copyOf(receivers);
            stepNames = Set.copyOf(stepNames);
        }

        /** All its names. */
        public Set<String> names() {
            Set<String> names = new HashSet<>(receivers);
            names.addAll(stepNames);
            return names;
        }
    }

    /** A team that is affected from now on. */
    public static AffectedTeam begin(String key, TeamRoute route, Instant now) {
        return new AffectedTeam(key, route, true, 0, now, EscalationSchedule.from(now), null, Set.of());
    }

    /** The names by which people know teams, sorted: their receivers without the log, or else the names in their steps. */
    public static List<String> names(Collection<AffectedTeam> teams) {
        Set<String> names = new TreeSet<>();
        for (AffectedTeam team : teams) {
            Set<String> own = new HashSet<>(team.route.receivers);
            own.remove("log");
            names.addAll(own.isEmpty() ? team.route.stepNames : own);
        }
        return List.copyOf(names);
    }

    /** Whether it is running and no one has acknowledged. */
    public boolean waitsForAnswer() {
        return running && ack == null;
    }

    /** Whether one of its people has acknowledged for it alone. */
    public boolean hasOwnAck() {
        return !ackedFrom.isEmpty();
    }

    /** The names that it is routed to or has escalated to. */
    public Set<String> calledNames() {
        Set<String> names = new HashSet<>(schedule.escalated().keySet());
        names.removeAll(schedule.left().keySet());
        names.addAll(route.receivers);
        return names;
    }

    /** The same team, running, under the key and route that it has now. */
    public AffectedTeam as(String otherKey, TeamRoute other) {
        return new AffectedTeam(otherKey, other, true, level, levelSince, schedule, ack, ackedFrom);
    }

    /** The same, no longer running. */
    public AffectedTeam stopped() {
        return new AffectedTeam(key, route, false, level, levelSince, schedule, ack, ackedFrom);
    }

    /** The same, no longer running, with an instant as {@link #levelSince}. */
    public AffectedTeam stoppedSince(Instant at) {
        return new AffectedTeam(key, route, false, level, at, schedule, ack, ackedFrom);
    }

    /** The same, no longer running, as its consequences went away at an instant. */
    public AffectedTeam interrupted(Instant at) {
        return new AffectedTeam(key, route, false, level, levelSince, schedule, ack, ackedFrom, at);
    }

    /** Whether its escalation would go on if its consequences came back at an instant; see {@link Episode}. */
    public boolean awaitsReturn(Instant now) {
        return interruptedAt != null
                && ack == null
                && route.severity == Severity.CRITICAL
                && Episode.isWithinGap(interruptedAt, now);
    }

    /** The same with other progress of its rows. */
    public AffectedTeam with(EscalationSchedule other) {
        return new AffectedTeam(key, route, running, level, levelSince, other, ack, ackedFrom);
    }

    /** The same one level higher. */
    public AffectedTeam escalated(EscalationSchedule after, Instant now) {
        return new AffectedTeam(key, route, running, level + 1, now, after, ack, ackedFrom);
    }

    /** The same with an acknowledgement; see {@link #ackedFrom}. */
    public AffectedTeam acknowledged(Ack given, Set<String> from) {
        return new AffectedTeam(key, route, running, level, levelSince, schedule, given, from);
    }

    /** The same after its acknowledgement has ended. */
    public AffectedTeam resumed(Instant now) {
        return new AffectedTeam(key, route, running, level, now, schedule.resumed(now), null, Set.of());
    }

    /** The same with the instants replaced from which something lasts, as after a jump of the clock. */
    public AffectedTeam moved(UnaryOperator<Instant> move) {
        Ack same = ack == null || ack.expiresAt() == null ? ack : ack.movedTo(move.apply(ack.at()));
        Instant since = interruptedAt == null ? null : move.apply(interruptedAt);
        return new AffectedTeam(
                key, route, running, level, move.apply(levelSince), schedule.moved(move), same, ackedFrom, since);
    }

    /** The acknowledgements of some teams. One that covers several teams is listed once. */
    public static TeamAcks acks(List<AffectedTeam> teams, boolean pauseEscalation) {
        Map<Ack, List<AffectedTeam>> byAck = new LinkedHashMap<>();
        teams.stream()
                .filter(AffectedTeam::hasOwnAck)
                .sorted(Comparator.comparing(team -> team.ack().at()))
                .forEach(team -> byAck.computeIfAbsent(team.ack(), any -> new ArrayList<>())
                        .add(team));
        List<TeamAcks.Given> given = new ArrayList<>();
        byAck.forEach((ack, covered) -> given.add(new TeamAcks.Given(ack, names(covered))));
        return new TeamAcks(given, pauseEscalation);
    }
}
