package io.tocsin.monitor.teams;

import io.tocsin.evaluate.AlertConclusions;
import io.tocsin.evaluate.SessionView;
import io.tocsin.evaluate.routes.RowRouting;
import io.tocsin.evaluate.routes.RowTarget;
import io.tocsin.model.Ack;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Sha256;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.escalation.AnswerSource;
import io.tocsin.monitor.escalation.RowDelays;
import io.tocsin.monitor.escalation.StepProgress;
import io.tocsin.monitor.registry.ShownAlerts;
import io.tocsin.monitor.registry.StepBuilder;
import io.tocsin.oncall.Recipients;
import io.tocsin.tracking.AffectedTeam;
import io.tocsin.tracking.Episode;
import io.tocsin.tracking.EscalationSchedule;
import io.tocsin.tracking.OutageResponse;
import io.tocsin.tracking.StoredAlert;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Sorts the consequences of each cause into teams: those with the same rows, names and severity. A cause that is a consequence itself
 * passes its teams on to the cause at the top. The work for one consequence does not grow with the number of others. Nothing here is
 * stored, as it all follows from the open alerts.
 *
 * <p>The rules say how a team escalates when they see one of its consequences at the team's level. That one is its <i>sample</i>.
 */
public final class ConsequenceIndex {
    /** More links than the shipped causes can make; it ends a circle. */
    private static final int LONGEST_CHAIN = 16;

    private final SessionView session;
    private final Function<String, StoredAlert> open;
    private final Predicate<Alert> hiddenForEverybody;
    private final RowDelays delays;
    private final ShownAlerts shown;
    private final Supplier<Recipients> recipients;

    /** By the id of a consequence. */
    private final Map<String, Place> places = new HashMap<>();

    /** By the id of a sample above level 0, the keys of the steps that rules have concluded at its present level. */
    private final Map<String, List<String>> stepsOfSamples = new HashMap<>();
    /** By the id of a cause, then by the key of the team. */
    private final Map<String, Map<String, Team>> teams = new HashMap<>();

    /**
     * Where a consequence belongs.
     *
     * @param team null if it calls for no one, as it is acknowledged or the delay of its row is not over
     * @param basis what decides on its team apart from the rules, which may say something else at a higher level
     */
    private record Place(String causeId, Team team, List<Object> basis) {}

    /** The consequences of one cause that have the same route. */
    static final class Team {
        final String key;

        /** The names that the rules escalate them to first. */
        final Set<String> firstEscalation;

        /** Whether that level is due without a wait, as for a lost quorum. */
        final boolean escalatesAtOnce;

        final SortedSet<String> consequences = new TreeSet<>();

        /** As it is stored with its cause; null if it is not. */
        AffectedTeam stored;

        /** The earliest steps that consequences have brought from another cause, until the team has taken them on; otherwise null. */
        StepProgress inherited;

        /** The consequences that bring steps of their own, as they have paged before they joined, until the team has looked at those. */
        final Set<String> joined = new TreeSet<>();

        /** Null while no consequence has a present problem. */
        private String sample;

        private Team(String key, Set<String> firstEscalation, boolean escalatesAtOnce) {
            this.key = key;
            this.firstEscalation = firstEscalation;
            this.escalatesAtOnce = escalatesAtOnce;
        }
    }

    /** @param open an open alert by its id; null if there is none */
    public ConsequenceIndex(
            SessionView session,
            Function<String, StoredAlert> open,
            Predicate<Alert> hiddenForEverybody,
            RowDelays delays,
            ShownAlerts shown,
            Supplier<Recipients> recipients) {
        this.hiddenForEverybody = hiddenForEverybody;
        this.session = session;
        this.open = open;
        this.delays = delays;
        this.shown = shown;
        this.recipients = recipients;
    }

    /** Whether an alert is sorted in. */
    boolean contains(String alertId) {
        return places.containsKey(alertId);
    }

    /** The teams of a cause, by key. */
    Collection<Team> teams(String causeId) {
        return teams.getOrDefault(causeId, Map.of()).values();
    }

    /** A team of a cause; null if it has no consequences. */
    Team team(String causeId, String key) {
        return teams.getOrDefault(causeId, Map.of()).get(key);
    }

    /** The id of the cause whose messages stand for a consequence; null if there is none. */
    String causeOf(String consequenceId) {
        Place place = places.get(consequenceId);
        return place == null ? null : place.causeId;
    }

    /** The key of a consequence's team; null if it has none. */
    String keyOf(String consequenceId) {
        Place place = places.get(consequenceId);
        return place == null || place.team == null ? null : place.team.key;
    }

    /**
     * Takes those of some alerts back to level 0 that are samples and may belong to another team by now. Returns whether the rules have
     * to fire before {@link #update}.
     */
    boolean resetOutdatedSamples(Collection<String> alertIds) {
        boolean any = false;
        for (String id : alertIds) {
            StoredAlert life = shown.isAtTeamLevel(id) ? open.apply(id) : null;
            if (life != null && (!basis(life).equals(places.get(id).basis) || hasOtherSteps(id))) {
                any |= show(id, 0);
            }
        }
        return any;
    }

    /** Steps are compared only within one level, as a rule may conclude one at the level of the team, and withdraw it at level 0. */
    private boolean hasOtherSteps(String sampleId) {
        List<String> steps = stepKeys(sampleId);
        return !stepsOfSamples.computeIfAbsent(sampleId, any -> steps).equals(steps);
    }

    private List<String> stepKeys(String alertId) {
        return session.concluded().ruleSteps(alertId).stream()
                .map(RowTarget::key)
                .toList();
    }

    /** Sorts in alerts that have changed, and returns the causes whose teams have to be looked at. */
    Set<String> update(Collection<String> alertIds, StepBuilder step) {
        Set<String> causes = new HashSet<>();
        Deque<String> waiting = new ArrayDeque<>(alertIds);
        while (!waiting.isEmpty()) {
            String id = waiting.poll();
            Place before = places.get(id);
            Place after = place(id, before);
            if (after == null) {
                places.remove(id);
            } else {
                places.put(id, after);
            }
            Team team = after == null ? null : after.team;
            if (team != null && bringsOwnSteps(id, before) && team.joined.add(id)) {
                causes.add(after.causeId);
            }
            if (before != null && before.team != null && before.team != team) {
                leave(id, before, causes);
                if (team != null && team.key.equals(before.team.key)) {
                    passStepsOn(before.causeId, before.team.stored, before.team.inherited, team, step);
                    causes.add(after.causeId);
                }
            } else if (before == null && team != null) {
                passStoredStepsOn(id, after, step);
            }
            if (team != null) {
                team.consequences.add(id);
                if (team.sample == null || team.sample.equals(id)) {
                    causes.add(after.causeId);
                }
            }
            if (!Objects.equals(before == null ? null : before.causeId, after == null ? null : after.causeId)) {
                waiting.addAll(session.concluded().consequences(id));
            }
        }
        return causes;
    }

    /** Whether a consequence was interrupted in its own escalation, and no team has looked at that yet. */
    private boolean bringsOwnSteps(String id, Place before) {
        if (before != null && before.team != null) {
            return before.team.joined.contains(id);
        }
        Episode episode = open.apply(id).tracking().episode();
        return episode != null && episode.interruption() != null;
    }

    /**
     * A cause may take another one in with the first step after a restart, before the consequences of that one were sorted in. It may also
     * have done so just before, while it waited for a pending cause of its own. The teams of the other one have stopped by then.
     */
    private void passStoredStepsOn(String id, Place place, StepBuilder step) {
        boolean isUnannounced =
                open.apply(place.causeId).tracking().heard().stream().allMatch(RowRouting.LOG::equals);
        StoredAlert cause = directCause(open.apply(id));
        for (int links = 0; links < LONGEST_CHAIN && !cause.alert().id().equals(place.causeId); links++) {
            for (AffectedTeam former : cause.tracking().affected()) {
                if (former.key().equals(place.team.key)) {
                    boolean wasTakenIn = isUnannounced && former.ack() == null && former.interruptedAt() == null;
                    passStepsOn(
                            cause.alert().id(), former, wasTakenIn ? StepProgress.of(former) : null, place.team, step);
                }
            }
            cause = directCause(cause);
        }
    }

    /**
     * @param former the team as it is stored with its former cause; null if it is not
     * @param inherited the steps that it had yet to take on there; null for none
     */
    private static void passStepsOn(
            String causeId, AffectedTeam former, StepProgress inherited, Team to, StepBuilder step) {
        StepProgress steps = former != null && former.waitsForAnswer()
                ? step.asNotified(causeId, former.key(), StepProgress.of(former))
                : inherited;
        if (steps != null && (to.inherited == null || steps.origin().isBefore(to.inherited.origin()))) {
            to.inherited = steps;
        }
    }

    private void leave(String id, Place place, Set<String> causes) {
        Team team = place.team;
        show(id, 0);
        team.consequences.remove(id);
        team.joined.remove(id);
        if (team.sample == null || team.sample.equals(id)) {
            team.sample = null;
            causes.add(place.causeId);
        }
        if (team.consequences.isEmpty()) {
            teams.get(place.causeId).remove(team.key);
            teams.computeIfPresent(place.causeId, (cause, others) -> others.isEmpty() ? null : others);
        }
    }

    private Place place(String id, Place before) {
        StoredAlert life = open.apply(id);
        StoredAlert cause = life == null ? null : topCause(life);
        if (cause == null) {
            return null;
        }
        Alert alert = life.alert();
        String causeId = cause.alert().id();
        if (alert.state() != AlertState.FIRING
                || delays.holdsAll(life) && stepKeys(id).isEmpty()) {
            return new Place(causeId, null, List.of());
        }
        Team fitting = shown.isAtTeamLevel(id) ? before.team : teamFor(life);
        // after a restart, the rules name some causes again only when readings are back
        boolean named =
                session.concluded().causes(id).contains(alert.suppression().id())
                        // one that waits for a reading has left its cause, and is about to be notified itself
                        && !alert.suppression().awaitsReading();
        if (!named
                && cause.tracking().affected().stream()
                        .noneMatch(team -> team.running() && team.key().equals(fitting.key))) {
            return new Place(causeId, null, List.of());
        }
        Team team = teams.computeIfAbsent(causeId, any -> new TreeMap<>())
                .computeIfAbsent(fitting.key, key -> new Team(key, fitting.firstEscalation, fitting.escalatesAtOnce));
        return new Place(causeId, team, shown.isAtTeamLevel(id) ? before.basis : basis(life));
    }

    /** An empty team with the route of a consequence that the rules see at level 0. */
    private Team teamFor(StoredAlert life) {
        Alert alert = life.alert();
        AlertConclusions concluded = session.concluded();
        Set<String> first = firstEscalation(alert);
        Set<String> names = new HashSet<>(delays.routes(life));
        Set<String> receivers = resolve(alert, names);
        names.addAll(first);
        concluded.targetsAndSteps(alert.id()).forEach(row -> names.addAll(row.names()));
        List<String> keys = new ArrayList<>(rowKeys(alert));
        keys.addAll(stepKeys(alert.id()));
        List<Object> route = List.of(alert.severity(), keys, receivers, first, resolve(alert, names));
        boolean atOnce = concluded.escalations(alert.id()).stream()
                .anyMatch(one -> one.level() == 1 && one.after().isZero());
        return new Team(Sha256.hex(route.toString()).substring(0, 16), first, atOnce);
    }

    private Set<String> firstEscalation(Alert alert) {
        Set<String> first = new TreeSet<>();
        session.concluded().escalations(alert.id()).stream()
                .filter(one -> one.level() == 1)
                .forEach(one -> first.addAll(one.to()));
        return first;
    }

    /** Whom an open alert would reach by itself, however long its rows delay that. */
    public OutageResponse.Routing routing(Alert alert) {
        Set<String> names = new HashSet<>(session.concluded().routes(alert.id()));
        session.concluded().targets(alert.id()).forEach(row -> names.addAll(row.names()));
        return new OutageResponse.Routing(
                Set.copyOf(rowKeys(alert)), resolve(alert, names), resolve(alert, firstEscalation(alert)));
    }

    /** The acknowledgements of a cause's teams that may hold for a further consequence, as it would reach their people. */
    public Set<Ack> acksFor(StoredAlert cause, StoredAlert further) {
        OutageResponse.Routing routing = routing(further.alert());
        Set<String> names = new HashSet<>(routing.receivers());
        names.addAll(routing.escalatedTo());
        Set<String> receivers = resolve(
                further.alert(), session.concluded().routes(further.alert().id()));
        return cause.tracking().affected().stream()
                .filter(AffectedTeam::hasOwnAck)
                .filter(team -> team.route().receivers().equals(receivers)
                        || AnswerSource.leadTo(names, team.ackedFrom(), cause.alert(), recipients.get(), session.now()))
                .map(AffectedTeam::ack)
                .collect(Collectors.toSet());
    }

    private List<String> rowKeys(Alert alert) {
        return session.concluded().targets(alert.id()).stream()
                .map(RowTarget::key)
                .sorted()
                .toList();
    }

    private List<Object> basis(StoredAlert life) {
        Alert alert = life.alert();
        return List.of(
                life.tracking().schedule().rows().stream()
                        .filter(EscalationSchedule.Row::waits)
                        .count(),
                rowKeys(alert),
                alert.severity(),
                alert.labels(),
                alert.nodeLabels(),
                session.rules(),
                recipients.get());
    }

    /** The cause whose messages stand for an alert; null if it has none, or a rule suppresses it for everybody. */
    private StoredAlert topCause(StoredAlert life) {
        StoredAlert top = null;
        StoredAlert next = directCause(life);
        for (int links = 0; next != null && links < LONGEST_CHAIN; links++) {
            top = next;
            next = directCause(top);
        }
        return top;
    }

    private StoredAlert directCause(StoredAlert life) {
        Alert alert = life.alert();
        return Suppression.isConsequence(alert) && !hiddenForEverybody.test(alert)
                ? open.apply(alert.suppression().id())
                : null;
    }

    /** Names as they apply to an alert, whose labels may choose the target of a receiver; without those that are not configured. */
    SortedSet<String> resolve(Alert alert, Collection<String> names) {
        SortedSet<String> resolved = new TreeSet<>(recipients.get().withoutPeople(alert, names));
        names.stream().filter(recipients.get()::isOnCall).forEach(resolved::add);
        return resolved;
    }

    /**
     * The consequence that stands for a team: one whose problem is present, if there is any.
     *
     * @param preferred the id of the one that did so until now; may be null
     */
    StoredAlert sample(Team team, String preferred) {
        String kept = team.sample == null ? preferred : team.sample;
        String found = kept != null && team.consequences.contains(kept) && isPresent(kept)
                ? kept
                : team.consequences.stream().filter(this::isPresent).findFirst().orElse(null);
        if (team.sample != null && !team.sample.equals(found)) {
            show(team.sample, 0);
        }
        team.sample = found;
        return open.apply(found == null ? team.consequences.first() : found);
    }

    private boolean isPresent(String id) {
        return !open.apply(id).tracking().isNormal();
    }

    /** Has the rules see a consequence at the level of its team; returns whether they have yet to fire for that. */
    boolean show(String id, int level) {
        boolean changes = shown.showAtTeamLevel(id, open.apply(id), level);
        if (changes || level == 0) {
            stepsOfSamples.remove(id);
        }
        return changes;
    }
}
