package io.tocsin.monitor.responses;

import io.tocsin.model.Ack;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Incident;
import io.tocsin.model.TeamAcks;
import io.tocsin.monitor.alert.Decision;
import io.tocsin.monitor.alert.Signal;
import io.tocsin.monitor.coverage.SeveralNodes;
import io.tocsin.monitor.escalation.AnswerSource;
import io.tocsin.monitor.likely.GroupResponses;
import io.tocsin.monitor.outage.Outages;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.monitor.settle.AlertSuppressor;
import io.tocsin.monitor.teams.TeamResponses;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.silence.AccountScope;
import io.tocsin.tracking.AffectedTeam;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives, changes and withdraws acknowledgements. It decides whether a person responds for the whole alert or for affected teams, and
 * passes the response on to a cause for which the messages of the alert stand, as people respond to those messages.
 */
public final class Acknowledgements {
    private final AlertRegistry alerts;
    private final TeamResponses teamResponses;
    private final Outages outages;
    private final SeveralNodes several;
    private final GroupResponses groups;
    private final AlertSuppressor suppressor;
    private final Predicate<String> keepsIncidents;

    public Acknowledgements(
            AlertRegistry alerts,
            TeamResponses teamResponses,
            Outages outages,
            SeveralNodes several,
            GroupResponses groups,
            AlertSuppressor suppressor,
            Predicate<String> keepsIncidents) {
        this.alerts = alerts;
        this.teamResponses = teamResponses;
        this.outages = outages;
        this.several = several;
        this.groups = groups;
        this.suppressor = suppressor;
        this.keepsIncidents = keepsIncidents;
    }

    /**
     * What an acknowledgement has done.
     *
     * @param teamAck the one that stands for the teams; null if the response holds for everybody
     * @param teams the names of these teams
     */
    record Answered(Decision decision, Ack teamAck, List<String> teams) {}

    /**
     * The times that decide what a response covers.
     *
     * @param given when the person gave it; not after the present
     * @param shown the time of the message whose button was pressed; null if it is unknown
     */
    record Times(Instant given, Instant shown) {}

    /**
     * Acknowledges an alert. What is acknowledged already stays as it is.
     *
     * @param source null for a response that holds for everybody in any case
     */
    Answered give(StoredAlert life, Signal.Acknowledge signal, AnswerSource source, Times times, Instant now) {
        return give(life, signal, source, null, times, now);
    }

    private Answered give(
            StoredAlert life,
            Signal.Acknowledge signal,
            AnswerSource source,
            String consequenceId,
            Times times,
            Instant now) {
        Alert alert = life.alert();
        List<AffectedTeam> teams = source == null || alert.state() != AlertState.FIRING
                ? List.of()
                : teamsOf(life, signal.by(), source, consequenceId);
        Answered answered;
        if (teams.isEmpty()) {
            answered = new Answered(alerts.command(life, signal, now), null, List.of());
        } else {
            Ack ack = teamResponses.acknowledge(life, teams, signal, source, now);
            answered =
                    new Answered(new Decision.NothingToStore(alerts.life(alert.id())), ack, AffectedTeam.names(teams));
        }
        if (teams.isEmpty()
                ? answered.decision() instanceof Decision.Changed
                : !teams.stream().allMatch(AffectedTeam::hasOwnAck)) {
            recordCoverage(life, teams, signal, source == null ? AccountScope.ALL : source.scope(), times, now);
        }
        StoredAlert cause = continuing(alert);
        // somebody who has responded for a team is no stranger, whose response would hold for everybody
        while (cause != null
                && source != null
                && (source.isLimitedFor(cause.alert())
                        || !teams.isEmpty() && !teamResponses.isOnOwnRoute(cause, source))
                && teamsOf(cause, signal.by(), source, consequenceId).isEmpty()) {
            cause = continuing(cause.alert());
        }
        String firstId = consequenceId == null ? alert.id() : consequenceId;
        if (cause != null
                && !SeveralNodes.firedAfter(cause.alert(), times.given)
                && !(source != null && knowsOnly(source, life, cause, signal.by(), firstId))) {
            give(cause, signal, source, firstId, times, now);
        }
        return answered;
    }

    /** Whether somebody was notified of a consequence, but its cause concerns only others, and so has reused no message of theirs. */
    private boolean knowsOnly(
            AnswerSource source, StoredAlert consequence, StoredAlert cause, String by, String firstId) {
        return !Collections.disjoint(consequence.tracking().heard(), source.receivers())
                && Collections.disjoint(cause.tracking().heard(), source.receivers())
                && !teamResponses.isOnOwnRoute(cause, source)
                && teamsOf(cause, by, source, firstId).isEmpty();
    }

    /** Has what an acknowledgement covers stored with its alert. */
    private void recordCoverage(
            StoredAlert life,
            List<AffectedTeam> teams,
            Signal.Acknowledge signal,
            AccountScope scope,
            Times times,
            Instant now) {
        Alert alert = life.alert();
        // an incident stands for its certain consequences, whichever message has named them
        String via = signal.via() == null || keepsIncidents.test(signal.via()) ? null : signal.via();
        boolean isLastMessage = via != null
                && (SeveralNodes.isAboutSeveral(alert)
                        || ContactMethodKind.of(via)
                                .filter(way -> way != ContactMethodKind.PUSH)
                                .isPresent());
        Instant message = times.shown != null || !isLastMessage
                ? times.shown
                : life.tracking().group().mentions().messages().get(via);
        // a message that a cause has continued stands for that cause as it was when it fired
        Instant shown = message == null ? times.given : message.isBefore(alert.firedAt()) ? alert.firedAt() : message;
        if (SeveralNodes.isAboutSeveral(alert)) {
            outages.acknowledged(alert, signal.by(), scope, via, shown, now);
            several.acknowledged(alert.id(), signal.by(), scope, via, shown.isBefore(now) ? shown : null);
            suppressor.coverageChanged(alert.id(), now);
        }
        // it does not stand for the rest of that cause's group, which only later messages have named
        Instant read = message == null ? times.given : message;
        if (alerts.life(alert.id()).alert().acknowledged()) {
            groups.acknowledged(alert.id(), scope, read);
        } else {
            groups.acknowledgedByTeams(alert.id(), teams, signal.via(), read);
        }
    }

    /**
     * Acknowledges a resolved alert whose escalation waits for a return, as if that had happened just before it resolved.
     *
     * @param source null for a response that holds for everybody in any case
     */
    Answered giveBetweenReturns(StoredAlert ended, Signal.Acknowledge signal, AnswerSource source, Instant now) {
        List<AffectedTeam> teams = source == null ? List.of() : teamsOf(ended, signal.by(), source, null);
        if (teams.isEmpty()) {
            return new Answered(
                    new Decision.NothingToStore(alerts.respondBetweenReturns(ended, signal, now)), null, List.of());
        }
        Ack ack = signal.at(now);
        String from = source.isLimitedFor(ended.alert()) ? AffectedTeam.THIS_TEAM : signal.by();
        List<AffectedTeam> all = ended.tracking().affected().stream()
                .map(team -> teams.contains(team) ? team.acknowledged(ack, Set.of(from)) : team)
                .toList();
        StoredAlert after = alerts.respondBetweenReturns(
                ended, new Signal.Teams(all, false, TransitionCause.COMMAND, null, false), now);
        return new Answered(new Decision.NothingToStore(after), ack, AffectedTeam.names(teams));
    }

    /** The cause that is acknowledged with an alert, as it has continued its messages; null if there is none. */
    private StoredAlert continuing(Alert alert) {
        return alert.state() == AlertState.FIRING && alert.suppression() != null
                ? alerts.life(Incident.of(alert).continuedBy())
                : null;
    }

    /** The other alerts that have their acknowledgement from one, also through others. */
    List<Alert> coveredBy(StoredAlert life) {
        List<Alert> covered = new ArrayList<>();
        Deque<StoredAlert> next = new ArrayDeque<>(List.of(life));
        Set<String> seen = new HashSet<>(Set.of(life.alert().id()));
        while (!next.isEmpty()) {
            groups.coveredBy(next.poll())
                    .filter(one -> seen.add(one.alert().id()))
                    .forEach(one -> {
                        covered.add(one.alert());
                        next.add(one);
                    });
        }
        return covered;
    }

    /** Changes the duration of the alert's acknowledgement, and of those of the person's teams. Without any, nothing happens. */
    void change(StoredAlert life, Signal.ChangeAck signal, AnswerSource source, Instant now) {
        List<AffectedTeam> teams = teamsOf(life, signal.by(), source, null);
        Set<Ack> acks = standing(life.alert(), teams);
        Ack whole = life.alert().ack();
        // more time for one's own team must not keep the others from being paged
        if (whole != null && acks.size() > 1 && !whole.by().equals(signal.by()) && signal.prolongs(whole, now)) {
            acks.remove(whole);
        }
        change(life, acks, signal, now);
    }

    private void change(StoredAlert life, Set<Ack> acks, Signal.ChangeAck signal, Instant now) {
        for (String id : sharingMessages(life)) {
            teamResponses.changeAcks(alerts.life(id), acks, signal, now);
            if (hasOneOf(id, acks)) {
                alerts.commandQuietly(alerts.life(id), signal, now);
            }
        }
    }

    /**
     * Withdraws the acknowledgement of an alert, and those of the person's teams. If only teams have acknowledged, somebody who
     * responds for everybody withdraws all of theirs.
     *
     * @param givenBy as in {@link #withdrawnBy}
     * @return why it is refused; null if it is done
     */
    String withdraw(StoredAlert life, Signal.Withdraw signal, String givenBy, AnswerSource source, Instant now) {
        Alert alert = life.alert();
        Set<Ack> acks = withdrawnBy(life, signal.by(), givenBy, source);
        if (acks.isEmpty() && givenBy != null) {
            return "alert " + alert.id() + " is not acknowledged by " + CommandTexts.name(givenBy);
        }
        if (acks.isEmpty()) {
            TeamAcks others = alert.teamAcks();
            return "alert " + alert.id() + " is not acknowledged"
                    + (others.given().isEmpty() ? "" : " for your team, only by " + others.people() + " for theirs");
        }
        // a second press on a reused message has given its cause an acknowledgement of its own
        Set<String> authors = acks.stream().map(Ack::by).collect(Collectors.toSet());
        for (StoredAlert cause = continuing(alert); cause != null; cause = continuing(cause.alert())) {
            acksOf(teamsOf(cause, signal.by(), source, null)).stream()
                    .filter(ack -> authors.contains(ack.by()))
                    .forEach(acks::add);
        }
        withdraw(life, acks, signal, now);
        return null;
    }

    /**
     * The acknowledgements that end if a person withdraws.
     *
     * @param givenBy selects them by the name of their author, and not by the person's teams; may be null
     */
    Set<Ack> withdrawnBy(StoredAlert life, String by, String givenBy, AnswerSource source) {
        if (givenBy != null) {
            Set<Ack> acks = standing(life.alert(), life.tracking().affected());
            acks.removeIf(ack -> !ack.by().equals(givenBy));
            return acks;
        }
        List<AffectedTeam> teams = teamsOf(life, by, source, null);
        return standing(
                life.alert(),
                teams.isEmpty() && !life.alert().acknowledged()
                        ? life.tracking().affected()
                        : teams);
    }

    /** Ends some acknowledgements of an alert and its teams. */
    void withdraw(StoredAlert life, Set<Ack> acks, Signal.Withdraw signal, Instant now) {
        for (String id : sharingMessages(life)) {
            teamResponses.withdrawAcks(alerts.life(id), acks, signal, now);
            if (hasOneOf(id, acks) && alerts.life(id).tracking().isNormal() && !signal.atOnce()) {
                alerts.commandQuietly(alerts.life(id), signal, now);
            } else if (hasOneOf(id, acks)) {
                alerts.command(alerts.life(id), signal, now);
            }
        }
    }

    /** The acknowledgements that stop the escalation for some teams of an alert: their own, and that of the whole alert. */
    static Set<Ack> standing(Alert alert, List<AffectedTeam> teams) {
        Set<Ack> acks = acksOf(teams);
        Stream.ofNullable(alert.ack()).forEach(acks::add);
        return acks;
    }

    /**
     * The teams that a person responds for; empty for everybody. Somebody who is on no route, and has acknowledged in the channel of
     * a team, goes on responding for that team elsewhere.
     *
     * @param consequenceId the consequence whose message the person responds to; null if it is one of the alert
     */
    List<AffectedTeam> teamsOf(StoredAlert life, String by, AnswerSource source, String consequenceId) {
        if (source.isLimitedFor(life.alert())) {
            boolean mayAll = source.scope().allows(life.alert());
            return life.tracking().affected().stream()
                    .filter(team -> source.team() == null
                            || source.namesOneOf(life.alert(), team.route().names()))
                    .filter(team -> mayAll || teamResponses.isAllowed(life, team, source.scope()))
                    .toList();
        }
        List<AffectedTeam> teams = teamResponses.answeringTeams(life, source, consequenceId);
        return teams.isEmpty() && source.receivers().isEmpty()
                ? life.tracking().affected().stream()
                        .filter(team -> team.hasOwnAck() && team.ack().by().equals(by))
                        .toList()
                : teams;
    }

    /** The names of the waiting teams that a person would acknowledge for only because Tocsin cannot place that person. */
    List<String> teamsOfStranger(StoredAlert life, String by, AnswerSource source) {
        List<AffectedTeam> waiting = life.tracking().affected().stream()
                .filter(AffectedTeam::waitsForAnswer)
                .toList();
        boolean isPlaced = waiting.isEmpty()
                || source.scope().isLimited()
                || source.team() != null
                || teamResponses.isOnOwnRoute(life, source)
                || !teamsOf(life, by, source, null).isEmpty();
        return isPlaced || life.alert().state() != AlertState.FIRING ? List.of() : AffectedTeam.names(waiting);
    }

    private static Set<Ack> acksOf(List<AffectedTeam> teams) {
        Set<Ack> acks = new HashSet<>();
        teams.stream().filter(AffectedTeam::hasOwnAck).forEach(team -> acks.add(team.ack()));
        return acks;
    }

    boolean hasOneOf(String alertId, Set<Ack> acks) {
        Ack ack = alerts.life(alertId).alert().ack();
        return ack != null && acks.contains(ack);
    }

    /** The ids of an alert and of all that share their messages with it, and so may have been acknowledged by the same response. */
    Set<String> sharingMessages(StoredAlert life) {
        Set<String> ids = new LinkedHashSet<>();
        addSharing(life.alert().id(), ids);
        return ids;
    }

    private void addSharing(String alertId, Set<String> ids) {
        StoredAlert life = alerts.life(alertId);
        if (life != null && ids.add(alertId)) {
            Incident incident = Incident.of(life.alert());
            addSharing(incident.continuedBy(), ids);
            incident.continues().forEach(id -> addSharing(id, ids));
            groups.sharingAck(life).toList().forEach(id -> addSharing(id, ids));
        }
    }
}
