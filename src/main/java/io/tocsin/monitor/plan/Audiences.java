package io.tocsin.monitor.plan;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.oncall.Recipients;
import io.tocsin.oncall.TimeOff;
import io.tocsin.tracking.EscalationSchedule;
import io.tocsin.tracking.PagingState;
import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The {@link Audience} of an alert's own route and that of each team that it affects, at one instant. */
public final class Audiences {
    private static final Comparator<Audience> MOST_SEVERE_FIRST =
            Comparator.comparing(Audience::severity).reversed();

    private final StoredAlert life;
    private final Recipients recipients;
    private final Instant now;
    private final Audience own;
    private final List<Audience> teams;
    private final Map<Audience, Set<String>> receiversSoFar = new HashMap<>();

    /**
     * For one alert.
     *
     * @param routes the names that the rules route it to
     */
    public Audiences(StoredAlert life, Set<String> routes, Recipients recipients, Instant now) {
        this.life = life;
        this.recipients = recipients;
        this.now = now;
        Alert alert = life.alert();
        List<String> names = new ArrayList<>(routes);
        names.addAll(life.tracking().escalatedTo());
        this.own = new Audience(
                alert,
                withoutDeparted(names, routes, life.tracking().schedule()),
                alert.severity(),
                null,
                recipients,
                now);
        this.teams = life.tracking().affected().stream()
                .map(team -> new Audience(
                        alert,
                        withoutDeparted(team.calledNames(), team.route().receivers(), team.schedule()),
                        team.route().severity(),
                        team,
                        recipients,
                        now))
                .sorted(Comparator.comparing((Audience one) -> !one.team().running())
                        .thenComparing(one -> one.team().ack() != null)
                        .thenComparing(MOST_SEVERE_FIRST))
                .toList();
    }

    /**
     * Leaves out the people whose absence has begun since a step notified them, if somebody else is there. One who was notified while away
     * stays, as that was the last resort or a colleague's request.
     */
    private Collection<String> withoutDeparted(
            Collection<String> names, Collection<String> routed, EscalationSchedule schedule) {
        TimeOff timeOff = recipients.timeOff();
        if (timeOff.absences().isEmpty()
                || names.stream().noneMatch(name -> recipients.leadsToSomebodyPresent(name, now))) {
            return names;
        }
        return names.stream()
                .filter(name -> routed.contains(name)
                        || !timeOff.isAway(name, now)
                        || timeOff.isAway(name, schedule.escalated().getOrDefault(name, now)))
                .toList();
    }

    /** The names that the alert itself is routed or escalated to. */
    Audience own() {
        return own;
    }

    /**
     * All teams that it has affected. Those that need an answer come first, and of these the most severe, so that a receiver of
     * several is held back neither by the acknowledgement of another team nor by the quiet hours of a lesser one.
     */
    List<Audience> teams() {
        return teams;
    }

    /** Those from which the alert waits for an acknowledgement, the most severe first; none unless it fires and may notify. */
    public List<Audience> waiting() {
        return unanswered(life.tracking().group().paused());
    }

    /**
     * The same with the route of a follower that has escalated by itself. A problem that returns may be ahead of its leader, and then calls
     * people for whom nobody else would find a stand-in.
     */
    List<Audience> calling() {
        return unanswered(life.tracking().group().paused()
                && life.tracking().escalatedTo().isEmpty());
    }

    private List<Audience> unanswered(boolean leftToLeader) {
        if (life.alert().state() != AlertState.FIRING || !life.phase().mayNotify()) {
            return List.of();
        }
        return Stream.concat(
                        Stream.ofNullable(life.alert().escalationPaused() || leftToLeader ? null : own),
                        teams.stream().filter(one -> one.team().waitsForAnswer()))
                .sorted(MOST_SEVERE_FIRST)
                .toList();
    }

    /** The audience for which a receiver is reminded. */
    Audience waitingFor(String receiver) {
        return waiting().stream()
                .filter(one -> one.receivers().contains(receiver))
                .findFirst()
                .orElse(own);
    }

    /**
     * The audience as which a receiver hears of a change of the whole alert. It is the own route if that leads there, or else the
     * most severe team that has done so.
     */
    Audience of(String receiver) {
        return teams.isEmpty() || own.receivers().contains(receiver)
                ? own
                : teams.stream()
                        .sorted(MOST_SEVERE_FIRST)
                        .filter(team -> receiversSoFar(team).contains(receiver))
                        .findFirst()
                        .orElse(own);
    }

    /**
     * Whether the alert has gone to the person of a receiver only through rotas, in which others are on call at an instant.
     *
     * @param lastRoutes the names that the rules last routed it to, since they no longer route an alert that is over
     */
    boolean hasHandedOver(String receiver, Set<String> lastRoutes, Instant at) {
        String person = recipients.personOf(receiver).orElse(null);
        List<String> told =
                life.tracking().heard().stream().filter(recipients::isOnCall).toList();
        return person != null
                && told.stream().anyMatch(recipients.schedules()::containsKey)
                && !isNamed(receiver, lastRoutes)
                && told.stream().noneMatch(name -> answersFor(person, name, at));
    }

    /** Whether a route leads to a receiver whoever is on call. */
    private boolean isNamed(String receiver, Set<String> lastRoutes) {
        Set<String> names = new HashSet<>(lastRoutes);
        names.addAll(own.names());
        teams.forEach(team -> names.addAll(team.names()));
        return recipients.withoutPeople(life.alert(), names).contains(receiver);
    }

    /** Somebody who was notified as the next person or as a stand-in has no shift that could end. */
    private boolean answersFor(String person, String name, Instant at) {
        PagingState paging = life.tracking().paging();
        boolean notifiedLast = person.equals(paging.people().get(name));
        if (name.endsWith(Recipients.NEXT)) {
            return notifiedLast;
        }
        String present = recipients.person(name, at);
        return person.equals(present)
                || recipients.unreachable(name, at).contains(person)
                || notifiedLast
                        && present != null
                        && (paging.passedOver().contains(present)
                                || recipients.misses(present, life.alert().severity()));
    }

    /**
     * Whether an audience leads to a receiver, or counts as told through it. A hand-over pages nobody, so after Ann's shift the page on her
     * phone is still the last word to her rota.
     */
    boolean countsOn(Audience audience, String receiver) {
        return audience.receivers().contains(receiver)
                || audience.named(lastNotified(audience)).receivers().contains(receiver);
    }

    /** The people who were last notified for the rotas and people of an audience. */
    private List<String> lastNotified(Audience audience) {
        return audience.names().stream()
                .map(life.tracking().paging().people()::get)
                .filter(Objects::nonNull)
                .toList();
    }

    /** The receivers that an audience may have led to: those of all people of its rotas, and of those who have covered a shift. */
    Set<String> receiversSoFar(Audience audience) {
        return receiversSoFar.computeIfAbsent(audience, any -> {
            Set<String> names = new HashSet<>(audience.names());
            names.addAll(recipients.coveredBy(audience.names(), now));
            names.addAll(lastNotified(audience));
            Set<String> receivers = recipients.possibleReceivers(life.alert(), names);
            receivers.addAll(audience.receivers());
            return receivers;
        });
    }
}
