package io.tocsin.monitor.likely;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Incident;
import io.tocsin.monitor.alert.CauseChain;
import io.tocsin.monitor.causes.CauseFinder;
import io.tocsin.monitor.causes.FlappingCauses;
import io.tocsin.monitor.causes.LikelyLinks;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.tracking.AffectedTeam;
import io.tocsin.tracking.StoredAlert;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Finds the alert that may page in place of another one. A guess must never cost a page, so an alert follows only one that is as loud as
 * it would be itself. It stays apart if its leader, or an alert between the two:
 *
 * <ul>
 *   <li>is silenced, inhibited, less severe, or flaps;
 *   <li>lacks one of its receivers or steps, or has it later;
 *   <li>only shares a consequence with it, while it has stopped by a fault of its own;
 *   <li>was announced more than five minutes before it began;
 *   <li>is acknowledged by somebody who was not shown it, or whose route lacks some of its own.
 * </ul>
 *
 * Whichever alert of a chain is announced first leads. So a cause that fires after its site has paged follows that site, and no incident or
 * escalation ever passes from one alert to another.
 */
public final class Leaders {
    /** All alerts of one fault have fired within this time: they begin within five minutes, and few holds are longer. */
    private static final Duration SPREAD = Duration.ofMinutes(10);

    private final AlertRegistry alerts;
    private final LikelyLinks links;
    private final CauseFinder certain;
    private final FlappingCauses flapping;
    private final RouteComparison routes;
    private final GroupResponses responses;
    private final GroupAgenda agenda;

    /** For the alerts of one cluster. */
    public Leaders(
            AlertRegistry alerts,
            LikelyLinks links,
            CauseFinder certain,
            FlappingCauses flapping,
            RouteComparison routes,
            GroupResponses responses,
            GroupAgenda agenda) {
        this.alerts = alerts;
        this.links = links;
        this.certain = certain;
        this.flapping = flapping;
        this.routes = routes;
        this.responses = responses;
        this.agenda = agenda;
    }

    /** The leader for an alert that is about to page; null if it has to do so itself. */
    StoredAlert forFresh(StoredAlert life, Instant now) {
        return candidates(life)
                .map(path -> mayJoin(life, path, now) ? last(path) : null)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** The leader for an alert that follows one already, the present one if possible; null if none stands for it any more. */
    StoredAlert forFollower(StoredAlert life, Instant now) {
        StoredAlert present = alerts.life(life.link().leaderId());
        boolean stays = present != null
                && goesOnLeading(present, life, now)
                && (life.link().released() || isLinked(life, present));
        return stays
                ? present
                : candidates(life)
                        .filter(path -> life.alert().acknowledged()
                                ? goesOnLeading(last(path), life, now)
                                : mayJoin(life, path, now) && !keepsWaiting(life, path.get(0)))
                        .map(Leaders::last)
                        .findFirst()
                        .orElse(null);
    }

    /** An alert that waits after a repair follows a consequence of its own only afterwards, or the end of that one would restart the wait. */
    private boolean keepsWaiting(StoredAlert life, StoredAlert linked) {
        return life.tracking().group().repair() != null && !life.link().released() && !links.explains(linked, life);
    }

    /** A late cause joins only a leader with no more names than its own. It stays when that leader escalates, and so gains names. */
    private boolean isLinked(StoredAlert follower, StoredAlert leader) {
        Stream<StoredAlert> linked = Stream.of(true, false)
                .flatMap(causes -> (causes ? links.causes(follower) : links.consequences(follower)).stream());
        return paths(follower, linked).anyMatch(path -> last(path) == leader);
    }

    /** Whether a leader would go on paging for a follower, as long as the two are linked. */
    boolean goesOnLeading(StoredAlert leader, StoredAlert life, Instant now) {
        return !leader.link().follows()
                && !isOver(leader, life, now)
                && (life.alert().acknowledged()
                        || leader.phase().mayNotify()
                                && !leader.alert().acknowledged()
                                && !leader.alert().escalationPaused()
                                && !agenda.isPassedOver(life)
                                && (!life.tracking().group().paused() || routes.includes(leader, life)));
    }

    /** Whether a cause or leader, which is null if it has resolved, has been repaired as far as an alert is concerned. */
    boolean isOver(StoredAlert other, StoredAlert life, Instant now) {
        return other == null || isLessSevere(other, life) || flapping.recoveredSince(other, now) != null;
    }

    /** Whether a leader has all the steps of its follower. A cause that fires later may have more, and then escalates by itself. */
    boolean pauses(StoredAlert leader, StoredAlert life) {
        return routes.includes(leader, life);
    }

    /** Whether the route of an alert has anybody but the log. */
    boolean notifiesSomebody(StoredAlert life) {
        return routes.notifiesSomebody(life);
    }

    /** The ways from an alert to one that pages: each begins with an alert that it is linked to, and ends with the leader. */
    private Stream<List<StoredAlert>> candidates(StoredAlert life) {
        Stream<StoredAlert> linked = life.link().released()
                ? agenda.fresh()
                        .filter(other -> other.link().released()
                                && other.alert().id().compareTo(life.alert().id()) < 0)
                : Stream.of(true, false)
                        .flatMap(causes -> causes ? links.blamed(life).stream() : announcedConsequences(life));
        return paths(life, linked);
    }

    private Stream<List<StoredAlert>> paths(StoredAlert life, Stream<StoredAlert> linked) {
        return linked.map(this::path)
                .filter(path -> !path.isEmpty()
                        && path.stream()
                                .noneMatch(one ->
                                        one.alert().id().equals(life.alert().id())));
    }

    private Stream<StoredAlert> announcedConsequences(StoredAlert cause) {
        return links.consequences(cause).stream()
                .filter(one -> !agenda.isFresh(one)
                        && routes.notifiesSomebody(one)
                        && (routes.includes(cause, one) || isAhead(one, cause)));
    }

    /** A site may reach more people than its cause would because it has escalated already, or because the errors of its proxy only warn. */
    private boolean isAhead(StoredAlert consequence, StoredAlert cause) {
        return (LikelyLinks.echoes(cause, consequence)
                        || consequence.alert().level() > 0 && !isLessSevere(cause, consequence))
                && routes.includes(consequence, cause);
    }

    /** An alert, its certain causes, and the leader of the last of them. Empty if that one waits after a repair, and so has none. */
    private List<StoredAlert> path(StoredAlert linked) {
        List<StoredAlert> path =
                new ArrayList<>(CauseChain.from(linked, alerts::life).members());
        StoredAlert top = last(path);
        if (top.link().follows()) {
            StoredAlert leader = alerts.life(top.link().leaderId());
            if (leader == null || top.tracking().group().repair() != null) {
                return List.of();
            }
            path.add(leader);
        }
        return path;
    }

    private boolean mayJoin(StoredAlert life, List<StoredAlert> path, Instant now) {
        StoredAlert leader = last(path);
        boolean isLateCause = !life.link().released() && !links.explains(path.get(0), life);
        return leader.phase().mayNotifyChanges()
                && !leader.link().follows()
                && !isOld(leader, life.alert(), now)
                && path.stream()
                        .noneMatch(one -> one.alert().state() == AlertState.PENDING
                                || isLessSevere(one, life)
                                || one.tracking().history().flaps()
                                || wasOverBefore(one, life.alert())
                                || certain.isHiddenForEverybody(one.alert()))
                && (isLateCause
                        ? !isSecondFault(life, path)
                        : routes.includes(path.get(0), life) && routes.includes(leader, life))
                && (path.stream().noneMatch(Leaders::isAnswered)
                        || pauses(leader, life) && path.stream().anyMatch(one -> responses.spreadsTo(one, life)));
    }

    /** A site follows a dead standby, and then nginx stops. That nginx explains the site does not make it a part of the standby's fault. */
    private boolean isSecondFault(StoredAlert cause, List<StoredAlert> path) {
        return links.hasStopped(cause, path.get(0))
                && path.stream().anyMatch(one -> one.link().follows())
                && !links.explains(cause, last(path));
    }

    /** Yesterday's page about a disk at 96 % would not wake anybody for today's outage. */
    private boolean isOld(StoredAlert leader, Alert alert, Instant now) {
        Instant announced = leader.alert().level() == 0 ? leader.alert().levelSince() : leader.severeSince();
        return !agenda.isFresh(leader)
                && (announced.plus(Incident.ONE_OUTAGE).isBefore(alert.since())
                        || announced.plus(SPREAD).isBefore(now));
    }

    private static boolean isAnswered(StoredAlert life) {
        return life.alert().acknowledged()
                || life.tracking().affected().stream().anyMatch(AffectedTeam::hasOwnAck);
    }

    private static boolean wasOverBefore(StoredAlert other, Alert alert) {
        return other.tracking().normalSince() != null
                && other.tracking().normalSince().isBefore(alert.since());
    }

    private static boolean isLessSevere(StoredAlert other, StoredAlert life) {
        return other.alert().severity().compareTo(life.alert().severity()) < 0;
    }

    private static StoredAlert last(List<StoredAlert> path) {
        return path.get(path.size() - 1);
    }
}
