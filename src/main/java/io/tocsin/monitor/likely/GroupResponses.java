package io.tocsin.monitor.likely;

import io.tocsin.evaluate.routes.RowRouting;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Ack;
import io.tocsin.model.Incident;
import io.tocsin.monitor.alert.CauseChain;
import io.tocsin.monitor.alert.Signal;
import io.tocsin.monitor.causes.LikelyLinks;
import io.tocsin.monitor.coverage.ResponseCoverage;
import io.tocsin.monitor.coverage.SeveralNodes;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.silence.AccountScope;
import io.tocsin.tracking.AffectedTeam;
import io.tocsin.tracking.GroupState;
import io.tocsin.tracking.OutageResponse;
import io.tocsin.tracking.ShownAlert;
import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Applies an acknowledgement to the other alerts of a fault. It records what the author was shown, and each of those alerts that is in the
 * same group, or is a likely consequence for the same people, gets the same acknowledgement.
 */
public final class GroupResponses {
    private final AlertRegistry alerts;
    private final LikelyLinks links;
    private final RouteComparison routes;
    private final GroupAgenda agenda;

    /** For the alerts of one cluster. */
    public GroupResponses(AlertRegistry alerts, LikelyLinks links, RouteComparison routes, GroupAgenda agenda) {
        this.alerts = alerts;
        this.links = links;
        this.routes = routes;
        this.agenda = agenda;
    }

    /**
     * Records what an acknowledgement covers that an alert has just got.
     *
     * @param until the time of the last message that its author has seen
     */
    public void acknowledged(String alertId, AccountScope scope, Instant until) {
        StoredAlert life = alerts.life(alertId);
        GroupState state = life.tracking().group();
        if (!state.mentions().named().isEmpty() || !agenda.dependents(alertId).isEmpty()) {
            alerts.replaceAndStore(life.with(state.answered(given(life, scope.alternatives(), until), null)));
            agenda.answered(alertId);
            agenda.changed(alertId);
        }
    }

    /**
     * Lets go of the followers of a cause that are routed to teams which have just acknowledged it without being shown them.
     *
     * @param via the receiver in whose message that was; null for none
     * @param until the time of the last message that the author has seen
     */
    public void acknowledgedByTeams(String causeId, List<AffectedTeam> teams, String via, Instant until) {
        Set<ShownAlert> shown = shown(alerts.life(causeId), via, until);
        agenda.dependents(causeId).stream()
                .filter(one -> causeId.equals(one.link().leaderId())
                        && ShownAlert.of(one.alert()).orWorse().noneMatch(shown::contains)
                        && teams.stream()
                                .anyMatch(team ->
                                        routes.hasOneOf(one, team.route().names())))
                .forEach(one -> agenda.passOver(one.alert().id()));
    }

    private OutageResponse given(StoredAlert life, List<List<LabelMatcher>> matchers, Instant until) {
        Ack ack = life.alert().ack();
        return new OutageResponse(
                OutageResponse.idOfAck(ack.by()),
                until,
                Set.of(),
                null,
                Set.of(),
                matchers,
                shown(life, ack.via(), until));
    }

    /** A response in a message covers what that receiver was told. Any other one also covers the followers that had a message of their own. */
    private Set<ShownAlert> shown(StoredAlert life, String via, Instant until) {
        Set<ShownAlert> shown = new HashSet<>(life.tracking().group().mentions().shown(via, until));
        if (via == null) {
            agenda.dependents(life.alert().id()).stream()
                    .filter(GroupResponses::hadOwnMessage)
                    .forEach(one -> shown.add(ShownAlert.of(one.alert())));
        }
        return shown;
    }

    /** Whether somebody has had a message about an alert of a group itself, at its present severity. */
    static boolean hadOwnMessage(StoredAlert follower) {
        Instant since = follower.severeSince().truncatedTo(ChronoUnit.MICROS);
        return follower.tracking().group().mentions().messages().entrySet().stream()
                .anyMatch(one ->
                        !one.getKey().equals(RowRouting.LOG) && !one.getValue().isBefore(since));
    }

    /** Whether the author of one alert's acknowledgement was shown another alert, and may respond for it. */
    boolean covers(StoredAlert answered, StoredAlert life) {
        OutageResponse response =
                answered.alert().acknowledged() ? answered.tracking().group().response() : null;
        return response != null
                && !hasOutlasted(life, answered)
                && ResponseCoverage.covers(response, ResponseCoverage.Candidate.alone(life.alert()))
                && (response.matchers().isEmpty()
                        || AccountScope.of("", response.matchers()).allows(life.alert()));
    }

    /**
     * Whether an alert would only get back an acknowledgement that has ended for it. Either it has passed that one on itself, or it is
     * about a dead server, and the alert that was acknowledged is over.
     */
    private boolean hasOutlasted(StoredAlert life, StoredAlert answered) {
        Set<String> seen = new HashSet<>();
        GroupState.Cover cover = answered.tracking().group().cover();
        while (cover != null && seen.add(cover.alertId())) {
            StoredAlert source = alerts.life(cover.alertId());
            if (source == null) {
                return SeveralNodes.isLoss(life.alert());
            }
            if (cover.alertId().equals(life.alert().id())) {
                return true;
            }
            cover = source.tracking().group().cover();
        }
        return false;
    }

    /** An older acknowledgement leaves alone what has paged on since, such as an alert that somebody has handed back. */
    boolean spreadsTo(StoredAlert answered, StoredAlert life) {
        return (agenda.isJustAnswered(answered) || agenda.isFresh(life)) && covers(answered, life);
    }

    /** Acknowledges a firing alert if the acknowledgement of another one covers it; returns whether one does. */
    boolean cover(StoredAlert life, Instant now) {
        String id = life.alert().id();
        Stream<StoredAlert> causes = links.causes(life).stream()
                .map(cause -> CauseChain.from(cause, alerts::life).top())
                .filter(cause -> spreadsTo(cause, life)
                        && cause.alert().severity().compareTo(life.alert().severity()) >= 0
                        && routes.includes(cause, life));
        StoredAlert cause = causes.findFirst().orElse(null);
        StoredAlert answered = cause != null
                ? cause
                : group(life)
                        .filter(other -> spreadsTo(other, life))
                        .findFirst()
                        .orElse(null);
        if (answered == null) {
            return false;
        }
        Ack ack = answered.alert().ack();
        alerts.command(life, new Signal.ShareAck(ack, Incident.name(answered.alert())), now);
        agenda.answered(id);
        StoredAlert after = alerts.life(id);
        OutageResponse response = answered.tracking().group().response();
        // a button stands for its own messages, and any other response also for those about this alert
        boolean isButton =
                ack.via() != null && !ContactMethodKind.of(ack.via()).equals(Optional.of(ContactMethodKind.SMS));
        boolean wasNeverShown = life.tracking().group().mentions().wentOnlyTo(RowRouting.LOG);
        OutageResponse own = isButton || wasNeverShown ? response : given(after, response.matchers(), response.asOf());
        GroupState.Cover cover = coverOf(life, answered, cause != null);

        alerts.replaceAndStore(
                after.with(after.tracking().group().answered(own, cover).waitingAfter(links.waitAfterCause(after))));
        return true;
    }

    /**
     * Only a cause of the answered alert, and what the guard has released with it, keep its acknowledgement when their fault is repaired. A
     * cause that fires after the acknowledgement does not, as it was shown only as a suspicion. Neither does the cause of an alert that has
     * its own acknowledgement only until a repair.
     */
    private GroupState.Cover coverOf(StoredAlert life, StoredAlert answered, boolean isItsCause) {
        GroupState.Cover ofAnswered = answered.tracking().group().cover();
        boolean lasts = ofAnswered == null || !ofAnswered.untilRepair();
        if (lasts && links.explains(life, answered) && !agenda.isFresh(life)
                || !isItsCause && life.link().released()) {
            return new GroupState.Cover(answered.alert().id(), false);
        }
        StoredAlert repaired = isItsCause
                ? answered
                : links.causes(life).stream()
                        .filter(cause ->
                                answered.alert().ack().equals(cause.alert().ack()))
                        .findFirst()
                        .orElse(answered);
        return new GroupState.Cover(repaired.alert().id(), true);
    }

    /** The other alerts of its group whose acknowledgement may stand for it. */
    private Stream<StoredAlert> group(StoredAlert life) {
        StoredAlert leader = alerts.life(life.link().leaderId());
        String leaderId =
                life.link().follows() ? life.link().leaderId() : life.alert().id();
        return Stream.concat(
                Stream.ofNullable(leader).filter(any -> life.tracking().group().paused()),
                agenda.dependents(leaderId).stream()
                        .filter(other -> leaderId.equals(other.link().leaderId())
                                && other.alert().acknowledged()
                                && !other.alert().id().equals(life.alert().id())
                                && covers(other, life)
                                && routes.includes(other, life)));
    }

    /** The ids of the alerts that have their acknowledgement from one, and of the alert from which that one has its own. */
    public Stream<String> sharingAck(StoredAlert life) {
        GroupState.Cover cover = life.tracking().group().cover();
        return Stream.concat(
                Stream.ofNullable(cover).map(GroupState.Cover::alertId),
                coveredBy(life).map(one -> one.alert().id()));
    }

    /** The alerts that have their acknowledgement directly from one. */
    public Stream<StoredAlert> coveredBy(StoredAlert life) {
        return agenda.dependents(life.alert().id()).stream().filter(one -> {
            GroupState.Cover cover = one.tracking().group().cover();
            return cover != null && cover.alertId().equals(life.alert().id());
        });
    }
}
