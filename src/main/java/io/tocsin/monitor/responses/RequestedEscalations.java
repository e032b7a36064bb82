package io.tocsin.monitor.responses;

import io.tocsin.evaluate.RuleFault;
import io.tocsin.evaluate.RuleSession;
import io.tocsin.model.Ack;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.BoundedMap;
import io.tocsin.model.DidYouMean;
import io.tocsin.monitor.alert.CauseChain;
import io.tocsin.monitor.alert.Signal;
import io.tocsin.monitor.escalation.AnswerSource;
import io.tocsin.monitor.escalation.EscalationPlanner;
import io.tocsin.monitor.escalation.EscalationPlanner.Level;
import io.tocsin.monitor.escalation.EscalationPlanner.Progress;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.monitor.registry.ShownAlerts;
import io.tocsin.monitor.settle.AlertEscalator;
import io.tocsin.monitor.settle.SettleLoop;
import io.tocsin.monitor.teams.TeamResponses;
import io.tocsin.oncall.Recipients;
import io.tocsin.tracking.AffectedTeam;
import io.tocsin.tracking.AlertPhase;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Escalates an alert before its time, as a person asks for it. It goes to the first of these that exists: the next level that
 * reaches someone new, the next person of a rota that it has gone to, the next level that reaches anyone but the person who asks.
 * All of that is decided before anything is changed, so a refusal changes nothing.
 *
 * <p>An acknowledgement that stands in the way is withdrawn, so that the colleague is called until somebody acknowledges again.
 */
public final class RequestedEscalations {
    /** The most levels that one request climbs. */
    private static final int MAX_LEVELS_PASSED = 10;

    /** Requests within this time are taken for one, as their people cannot have known of one another. */
    private static final Duration AT_ONCE = Duration.ofSeconds(15);

    private static final int REMEMBERED = 10_000;

    private final AlertRegistry alerts;
    private final RuleSession session;
    private final ShownAlerts shown;
    private final EscalationPlanner escalations;
    private final AlertEscalator escalator;
    private final TeamResponses teamResponses;
    private final Acknowledgements acknowledgements;
    private final SettleLoop settleLoop;
    private final Supplier<Recipients> recipients;

    /** The last request that was carried out, by the id of the alert whose rows and rules make the route. */
    private final Map<String, Done> last = BoundedMap.lastAdded(REMEMBERED);

    /** @param reached the receivers that did not know the alert before */
    private record Done(Instant at, String by, String to, Set<String> reached) {}

    public RequestedEscalations(
            AlertRegistry alerts,
            RuleSession session,
            ShownAlerts shown,
            EscalationPlanner escalations,
            AlertEscalator escalator,
            TeamResponses teamResponses,
            Acknowledgements acknowledgements,
            SettleLoop settleLoop,
            Supplier<Recipients> recipients) {
        this.alerts = alerts;
        this.session = session;
        this.shown = shown;
        this.escalations = escalations;
        this.escalator = escalator;
        this.teamResponses = teamResponses;
        this.acknowledgements = acknowledgements;
        this.settleLoop = settleLoop;
        this.recipients = recipients;
    }

    /**
     * Carries a request out, for the affected team of the person, or else on the alert's own route.
     *
     * @param to the rota or person to notify; null for whoever is next
     * @param unlessTaken whether it is refused if it would withdraw the acknowledgement of somebody else
     * @return why it is refused; null if it is done
     */
    String escalate(StoredAlert life, String by, AnswerSource source, String to, boolean unlessTaken, Instant now) {
        Alert alert = life.alert();
        if (!life.phase().mayBePassedOn()) {
            return "the alert calls for no one at present";
        }
        List<AffectedTeam> teams = acknowledgements.teamsOf(life, by, source, null);
        Set<Ack> acks = Acknowledgements.standing(alert, teams);
        if (teams.isEmpty() && !source.isLimitedFor(alert)) {
            // the person may have acknowledged for a team, and have come onto the own route since
            life.tracking().affected().stream()
                    .filter(team -> team.hasOwnAck() && team.ack().by().equals(by))
                    .forEach(team -> acks.add(team.ack()));
        }
        List<String> colleagues = acks.stream()
                .map(Ack::by)
                .filter(one -> !one.equals(by))
                .sorted()
                .toList();
        if (unlessTaken && !colleagues.isEmpty()) {
            return colleagues.get(0) + " has acknowledged the alert";
        }
        List<Request> requests = new ArrayList<>();
        // the most severe first, as a lesser team may leave out the contact methods that wake the colleague
        teams.stream()
                .sorted(Comparator.comparing(team -> team.route().severity(), Comparator.reverseOrder()))
                .forEach(team -> requests.add(new Request(alert.id(), team.key(), by, acks, now)));
        requests.removeIf(request -> request.progress() == null);
        if (!source.isLimitedFor(alert) && (teams.isEmpty() || requests.isEmpty() && to != null)) {
            requests.add(new Request(alert.id(), null, by, acks, now));
        }
        if (to != null && !requests.isEmpty()) {
            return requests.get(0).toName(to);
        }
        for (Request request : requests) {
            String twice = request.justDone();
            if (twice != null || request.toNext()) {
                return twice == null ? request.failure : twice;
            }
        }
        return "there is no one else to escalate to";
    }

    /** A request for one route. */
    private final class Request {
        private final String alertId;

        /** The key of the affected team; null for the alert's own route. */
        private String team;

        private final String by;

        /** Those that are withdrawn if the request is carried out. */
        private final Set<Ack> acks;

        private final Instant now;
        private final Recipients present = recipients.get();
        private final Set<String> heard;
        private final Signal.Withdraw withdrawal;

        /** Why it has reached nobody although it was accepted; otherwise null. */
        private String failure;

        Request(String alertId, String team, String by, Set<Ack> acks, Instant now) {
            this.acks = acks;
            this.alertId = alertId;
            this.team = team;
            this.by = by;
            this.now = now;
            this.heard = alerts.life(alertId).tracking().heard();
            this.withdrawal = new Signal.Withdraw(by, "", alerts.life(alertId).phase() == AlertPhase.FLAPPING_NORMAL);
        }

        /** Where the route stands without the acknowledgements; null if it does not escalate even then. */
        Progress progress() {
            if (alerts.life(alertId) == null) {
                return null;
            }
            StoredAlert life = alerts.preview(alerts.life(alertId), withdrawal, now);
            return team == null ? escalations.of(life) : teamResponses.progress(life, team, now);
        }

        /** The refusal of a request that comes together with another; null for any other, as that of the person who was just reached. */
        String justDone() {
            Done done = last.get(progress().alert().id());
            return done == null
                            || now.isAfter(done.at.plus(AT_ONCE))
                            || done.reached.stream().anyMatch(receiver -> present.belongsTo(receiver, by))
                    ? null
                    : done.by + " has just escalated the alert to " + done.to;
        }

        String toName(String name) {
            Set<String> known = new TreeSet<>(present.people());
            known.addAll(present.schedules().keySet());
            if (!present.isOnCall(name) && !known.contains(name)) {
                return "there is no rota or person " + name + DidYouMean.hint(name, known);
            }
            if (present.leadOnlyToUnreachable(List.of(name), now)) {
                return present.whyUnreachable(present.unreachable(name, now).get(0));
            }
            if (others(progress(), List.of(name)).isEmpty()) {
                return present.text(List.of(name), now) + " leads to no one else who can be notified of this alert";
            }
            Done done = last.get(progress().alert().id());
            String twice = done != null && done.to.equals(present.text(List.of(name), now)) ? justDone() : null;
            if (twice == null) {
                reach(name);
            }
            return twice == null ? failure : twice;
        }

        /** Returns whether there was someone to escalate to. */
        boolean toNext() {
            Progress route = progress();
            List<Set<String>> levels = lookAhead(route);
            int toNew = 0;
            while (toNew < levels.size() && heard.containsAll(levels.get(toNew))) {
                toNew++;
            }
            if (toNew < levels.size()) {
                return climb(toNew + 1);
            }
            Set<String> names = new TreeSet<>(
                    session.view().concluded().routes(route.alert().id()));
            names.addAll(route.escalatedTo());
            for (String person : present.nextPeople(names, now)) {
                if (!heard.containsAll(others(route, List.of(person)))) {
                    reach(person);
                    return true;
                }
            }
            for (int i = 0; i < levels.size(); i++) {
                if (!levels.get(i).isEmpty()) {
                    return climb(i + 1);
                }
            }
            return false;
        }

        /** The receivers of others that each of the coming levels reaches, up to the first level with a new one. */
        private List<Set<String>> lookAhead(Progress start) {
            List<Set<String>> levels = new ArrayList<>();
            try {
                Progress route = start;
                if (alerts.life(start.alert().id()).alert().acknowledged()) {
                    // the rules name no level for an acknowledged alert
                    session.put(start.alert().atLevel(escalations.levelForRules(route)));
                    session.fire();
                }
                Level level = escalations.askedFor(route, by, now);
                while (level != null) {
                    levels.add(others(start, level.names()));
                    if (!heard.containsAll(levels.get(levels.size() - 1)) || levels.size() == MAX_LEVELS_PASSED) {
                        break;
                    }
                    route = route.after(level, now);
                    // the rules name one level at a time, so they are asked about a level that the alert does not have
                    session.put(start.alert().atLevel(escalations.levelForRules(route)));
                    session.fire();
                    level = escalations.askedFor(route, by, now);
                }
            } catch (RuleFault fault) {
                settleLoop.quarantine(fault);
            }
            shown.show(alerts.life(start.alert().id()).alert());
            settleLoop.settle(TransitionCause.COMMAND, now);
            return levels;
        }

        private Set<String> others(Progress route, Collection<String> names) {
            Set<String> found =
                    new HashSet<>(present.of(route.alert(), names, now).keySet());
            found.removeIf(receiver -> present.belongsTo(receiver, by) || !present.works(receiver));
            return found;
        }

        private boolean climb(int levels) {
            withdrawAcks();
            for (int i = 0; i < levels; i++) {
                Progress route = progress();
                Level level = route == null ? null : escalations.askedFor(route, by, now);
                if (level == null) {
                    return i > 0 || !acks.isEmpty();
                }
                reach(level);
            }
            return true;
        }

        private void withdrawAcks() {
            if (!acks.isEmpty()) {
                acknowledgements.withdraw(alerts.life(alertId), acks, withdrawal, now);
                settleLoop.settle(TransitionCause.COMMAND, now);
            }
        }

        private void reach(String name) {
            withdrawAcks();
            if (progress() == null) {
                // without the acknowledgement, the alert's own route does all that the team did
                team = null;
            }
            // a rule may end an alert that is no longer acknowledged
            if (progress() != null) {
                reach(escalations.inserted(progress(), List.of(name), by, now));
            }
        }

        /** An alert may become a consequence as its acknowledgement ends, as when a server joins its outage again. */
        private void reachThroughCause(StoredAlert life, Level level) {
            StoredAlert cause = CauseChain.from(life, alerts::life).top();
            if (cause.phase().mayBePassedOn() && cause.alert().state() == AlertState.FIRING) {
                escalator.reach(cause, escalations.inserted(escalations.of(cause), level.names(), by, now), now);
            } else {
                failure = "the acknowledgement has ended, but nobody was notified, as the alert is held back now: "
                        + life.alert().suppression().text();
            }
        }

        private void reach(Level level) {
            Progress route = progress();
            Set<String> reached = others(route, level.names());
            reached.removeAll(heard);
            last.put(route.alert().id(), new Done(now, by, present.text(level.names(), now), reached));
            StoredAlert life = alerts.life(alertId);
            if (!life.phase().mayNotify()) {
                reachThroughCause(life, level);
            } else if (team == null) {
                escalator.reach(alerts.life(alertId), level, now);
            } else {
                teamResponses.reach(alerts.life(alertId), team, level, now);
            }
            settleLoop.settle(TransitionCause.COMMAND, now);
        }
    }
}
