package io.tocsin.monitor.plan;

import io.tocsin.model.Ack;
import io.tocsin.model.AffectedTeam;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.ChangeKind;
import io.tocsin.model.Incident;
import io.tocsin.model.Life;
import io.tocsin.model.Notification;
import io.tocsin.model.NotificationState;
import io.tocsin.model.Reason;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.model.Tracking;
import io.tocsin.model.Transition;
import io.tocsin.model.WayKind;
import io.tocsin.oncall.Recipients;
import io.tocsin.store.outbox.DeliveryPlan;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;

/**
 * Adds the notifications of affected teams to those that {@link NotificationPlanner} has planned for a cause's own route. A receiver
 * still gets one notification a step at most, and that of the own route comes first. Delays and quiet hours follow the severity of
 * the team's consequences.
 */
public final class TeamNotifications {
    /** Stands for the team in a {@link Change} by which the escalation of the cause itself pauses or resumes. */
    public static final String OWN_ROUTE = "";

    private static final String LOG = "log";
    private static final String WHY = "you are notified because it causes alerts that are routed to you";

    private final Life life;
    private final Alert alert;
    private final BiFunction<Alert, AffectedTeam, Alert> shown;
    private final Recipients recipients;
    private final Set<String> incidentReceivers;
    private final Set<String> updatingReceivers;
    private final Instant now;

    /**
     * Those that need an answer first, and of these the most severe, so that a receiver of several is held back neither by the
     * acknowledgement of another team nor by the quiet hours of a lesser one.
     */
    private final List<AffectedTeam> teams;

    /** The receivers that the cause itself is routed or escalated to. */
    private final Set<String> own;

    /** The cause's own route, for what it is told like a team. */
    private final AffectedTeam ownRoute;

    private final Map<String, Notification> planned = new LinkedHashMap<>();
    private final Set<String> heard;
    private Map<String, Instant> reminders;

    /**
     * What has happened to a team in a step.
     *
     * @param team its key
     * @param kind {@code FIRED} if it is affected from now on, {@code ESCALATED}, {@code ACKNOWLEDGED} or {@code ACK_EXPIRED}
     * @param names those that it escalates to, or that are called when the own route resumes; otherwise empty
     * @param detail one line for people; null for {@code FIRED}
     * @param by the person who has asked for the escalation; null if none has
     */
    public record Change(String team, ChangeKind kind, Set<String> names, String detail, String by) {}

    /**
     * For one cause in one step.
     *
     * @param life the cause, with the receivers that its own route notifies in this step
     * @param routes the names that the rules route the cause to
     * @param shown gives the cause as the messages of a team show it
     * @param incidentReceivers the names of the receivers that keep incidents
     */
    public TeamNotifications(
            Life life,
            Set<String> routes,
            BiFunction<Alert, AffectedTeam, Alert> shown,
            Recipients recipients,
            Set<String> updatingReceivers,
            Set<String> incidentReceivers,
            Instant now) {
        this.updatingReceivers = updatingReceivers;
        this.incidentReceivers = incidentReceivers;
        this.life = life;
        this.alert = life.alert();
        this.shown = shown;
        this.recipients = recipients;
        this.now = now;
        this.teams = life.tracking().affected().stream()
                .sorted(Comparator.comparing((AffectedTeam team) -> !team.running())
                        .thenComparing(team -> team.ack() != null)
                        .thenComparing(team -> team.route().severity(), Comparator.reverseOrder()))
                .toList();
        Set<String> names = new HashSet<>(routes);
        names.addAll(life.tracking().escalatedTo());
        this.ownRoute = AffectedTeam.begin(
                OWN_ROUTE, new AffectedTeam.TeamRoute(alert.id(), alert.severity(), names, Set.of()), now);
        this.own = new HashSet<>(recipients.of(alert, names, now).keySet());
        if (life.tracking().history().flapsAndIsClear()) {
            own.retainAll(life.tracking().heard());
        }
        this.heard = new HashSet<>(life.tracking().heard());
        this.reminders = life.tracking().reminders();
    }

    /**
     * The plan of the own route, completed.
     *
     * @param transitions what happened to the cause in the step
     */
    public NotificationPlanner.Plan addTo(
            NotificationPlanner.Plan plan, List<Transition> transitions, List<Change> changes) {
        plan.notifications().forEach(one -> planned.put(one.receiver(), one));
        plan.notifications().forEach(one -> followUp(one, plan.reminded().contains(one.receiver())));
        Suppression suppression = alert.suppression();
        if (alert.open() && (suppression == null || suppression.kind() == Suppression.Kind.FLAPPING)) {
            Reason released = transitions.stream()
                    .map(Transition::reason)
                    .filter(Reason::heldBack)
                    .findFirst()
                    .orElse(null);
            for (AffectedTeam team : teams) {
                boolean begins =
                        changes.stream().anyMatch(one -> one.team.equals(team.key()) && one.kind == ChangeKind.FIRED);
                if (team.waitsForAnswer() || team.running() && begins) {
                    announce(team, team.ack() == null ? released : null);
                }
                if (begins && team.waitsForAnswer()) {
                    callAgain(team);
                }
                if (begins && team.waitsForAnswer() && team.route().severity() == Severity.CRITICAL) {
                    endQuietHours(team);
                }
            }
        }
        if (alert.open()) {
            tell(changes);
        }
        Tracking old = life.tracking();
        Life after = heard.equals(old.heard()) && reminders.equals(old.reminders())
                ? life
                : new Life(alert, old.withReceivers(heard, old.passedOver(), reminders), life.because());
        return new NotificationPlanner.Plan(after, List.copyOf(planned.values()), plan.reminded());
    }

    /** Times the acknowledgement, the end and the reminders of the cause for the receivers of a team. */
    private void followUp(Notification one, boolean reminder) {
        String receiver = one.receiver();
        AffectedTeam team = teams.stream()
                .sorted(Comparator.comparing(any -> any.route().severity(), Comparator.reverseOrder()))
                .filter(any -> reminder
                        ? any.waitsForAnswer() && addressed(any).contains(receiver)
                        : soFar(any.calledNames()).contains(receiver))
                .findFirst()
                .orElse(null);
        if (team == null
                || one.state() != NotificationState.PENDING
                || own.contains(receiver) && !(reminder && alert.escalationPaused())) {
            return;
        }
        PersonalTimes times = times(team, team.calledNames());
        boolean routed = reminder
                || team.running()
                        && times.addressed().contains(receiver)
                        && (one.change() != ChangeKind.ACKNOWLEDGED || isDueAtOnce(receiver, times));
        Notification timed = new Notification(
                shown.apply(alert, team),
                receiver,
                one.change(),
                one.reason(),
                one.detail(),
                one.first(),
                false,
                routed,
                one.spared(),
                now,
                one.state(),
                null,
                closesInPlace(receiver, one.change()) ? now : times.due(receiver, reminder && one.first()),
                List.of());
        planned.put(receiver, timed);
        reminders = times.reminders(reminders, List.of(timed));
    }

    private boolean closesInPlace(String receiver, ChangeKind kind) {
        return !DeliveryPlan.callsForAction(kind)
                && heard.contains(receiver)
                && (updatingReceivers.contains(receiver) || incidentReceivers.contains(receiver));
    }

    private Set<String> addressed(AffectedTeam team) {
        return times(team, team.calledNames()).addressed();
    }

    /** The receivers that names may have led to, also those of people who have covered a shift. */
    private Set<String> soFar(Set<String> names) {
        Set<String> all = new HashSet<>(names);
        all.addAll(recipients.coveredBy(names, now));
        names.stream()
                .map(life.tracking().paging().people()::get)
                .filter(Objects::nonNull)
                .forEach(all::add);
        Set<String> receivers = recipients.possibleReceivers(alert, all);
        receivers.addAll(recipients.of(alert, names, now).keySet());
        return receivers;
    }

    private static boolean isDueAtOnce(String receiver, PersonalTimes times) {
        return times.addressed().contains(receiver) && times.delay(receiver).isZero() && !times.isQuiet(receiver);
    }

    /**
     * Tells a team's receivers of the cause if they do not know it. A hand-over alone notifies no one.
     *
     * @param released why those are told again that know it; null if they are not
     */
    private void announce(AffectedTeam team, Reason released) {
        Set<String> names = new TreeSet<>(team.route().receivers());
        names.removeIf(name -> released == null && heard.contains(name));
        if (names.isEmpty()) {
            return;
        }
        PersonalTimes times = times(team, names);
        Set<String> receivers = new TreeSet<>(times.addressed());
        receivers.removeIf(one -> own.contains(one) && team.ack() == null || released == null && heard.contains(one));
        if (team.ack() == null) {
            send(team, receivers, ChangeKind.FIRED, released, firstDetail(), times);
        } else {
            receivers.retainAll(leastDisturbing(times(team, team.route().receivers())));
            send(team, receivers, ChangeKind.ACKNOWLEDGED, null, team.ack().by() + Incident.TAKEN, times);
        }
        rememberRotas(team, names);
    }

    /** Notifies those of a new team who last heard that the cause was acknowledged, which was for other consequences only. */
    private void callAgain(AffectedTeam team) {
        PersonalTimes times = times(team, team.route().receivers());
        Set<String> receivers = new TreeSet<>(life.tracking().paging().relieved());
        receivers.retainAll(times.addressed());
        // a lesser consequence is no news for the channel of a team that is working on the cause
        teams.stream()
                .filter(other -> other.hasOwnAck()
                        && other.route().severity().compareTo(team.route().severity()) > 0)
                .forEach(other -> receivers.removeIf(
                        one -> !pages(one) && other.calledNames().contains(one)));
        teams.stream()
                .filter(other -> other != team
                        && other.waitsForAnswer()
                        && other.route().severity().compareTo(team.route().severity()) >= 0)
                .forEach(other -> receivers.removeAll(addressed(other)));
        send(team, receivers, ChangeKind.FIRED, null, firstDetail(), times);
    }

    /**
     * The receivers by which a team hears of a cause that is acknowledged already. The later ways of a person, and all calls, are
     * there to get an acknowledgement. An incident can wake somebody too, so it is only for a team that has nothing else.
     */
    private Set<String> leastDisturbing(PersonalTimes times) {
        Map<String, String> byPerson = new HashMap<>();
        times.addressed().stream()
                .filter(one -> WayKind.of(one).orElse(null) != WayKind.CALL && !incidentReceivers.contains(one))
                .sorted(Comparator.comparing(times::delay).thenComparing(Comparator.naturalOrder()))
                .forEach(one -> byPerson.putIfAbsent(recipients.personOf(one).orElse(one), one));
        Set<String> receivers = new HashSet<>(byPerson.values());
        if (receivers.stream().allMatch(LOG::equals)) {
            receivers.addAll(incidentReceivers);
        }
        return receivers;
    }

    private String firstDetail() {
        return Objects.requireNonNullElse(alert.firedMessage(), alert.message()) + " (" + WHY + ")";
    }

    /** Notifies the people of a team with critical consequences whose message about lesser ones may still wait for the morning. */
    private void endQuietHours(AffectedTeam team) {
        Set<String> names = team.route().receivers();
        PersonalTimes critical = times(team, names);
        PersonalTimes lesser = new PersonalTimes(alert, Severity.WARNING, names, recipients, now);
        Set<String> receivers = new TreeSet<>(critical.addressed());
        receivers.removeIf(one -> own.contains(one) || heard.contains(one) && lesser.morning(one) == null);
        teams.stream()
                .filter(other -> other != team && other.route().severity() == Severity.CRITICAL)
                .forEach(other -> receivers.removeAll(addressed(other)));
        send(team, receivers, ChangeKind.FIRED, null, firstDetail(), critical);
    }

    /** An escalation comes before the end of the acknowledgement that it brings, and whoever asks for it is not called. */
    private void tell(List<Change> changes) {
        String asker = changes.stream()
                .map(Change::by)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        for (boolean requested : List.of(true, false)) {
            for (AffectedTeam team : teams) {
                changes.stream()
                        .filter(one -> one.team.equals(team.key()) && requested == (one.by != null))
                        .forEach(one -> tell(team, one, asker));
            }
        }
        changes.stream()
                .filter(one -> one.team.equals(OWN_ROUTE) && alert.state() == AlertState.FIRING)
                .reduce((earlier, later) -> later)
                .ifPresent(this::tellOwnRoute);
    }

    /**
     * A pause is an acknowledgement for all who know the cause. At its end the channels are told. People and pagers are left to the next
     * level, unless the change or a waiting team names them.
     */
    private void tellOwnRoute(Change change) {
        PersonalTimes times = times(ownRoute, ownRoute.calledNames());
        if (change.kind == ChangeKind.ACKNOWLEDGED) {
            Set<String> receivers = new TreeSet<>(heard);
            receivers.retainAll(recipients.receivers());
            receivers.removeAll(life.tracking().paging().relieved());
            receivers.removeAll(awaited(alert.severity()));
            reminders = new HashMap<>(reminders);
            reminders.keySet().removeAll(receivers);
            Ack ack = new Ack(now, alert.teamAcks().people(), change.detail, null, false);
            send(ownRoute.acknowledged(ack, Set.of()), receivers, change.kind, null, change.detail, times);
        } else if (alert.suppression() == null) {
            Set<String> called = awaited(alert.severity());
            called.addAll(recipients.of(alert, change.names, now).keySet());
            Set<String> receivers = new TreeSet<>(own);
            receivers.removeIf(one -> !called.contains(one) && (pages(one) || isStep(one)));
            send(ownRoute, receivers, change.kind, null, change.detail, times);
        }
    }

    private boolean pages(String receiver) {
        return recipients.isPersonal(receiver) || incidentReceivers.contains(receiver);
    }

    private boolean isStep(String receiver) {
        return recipients.of(alert, life.tracking().escalatedTo(), now).containsKey(receiver);
    }

    /** The receivers from which teams still need an answer. Of teams below a severity, the channels do not count. */
    private Set<String> awaited(Severity severity) {
        Set<String> receivers = new HashSet<>();
        teams.stream()
                .filter(AffectedTeam::waitsForAnswer)
                .forEach(team -> addressed(team).stream()
                        .filter(one -> pages(one) || team.route().severity().compareTo(severity) >= 0)
                        .forEach(receivers::add));
        return receivers;
    }

    private void tell(AffectedTeam team, Change change, String asker) {
        if (change.kind == ChangeKind.ACKNOWLEDGED && team.ack() != null) {
            Set<String> receivers = receiversOnlyOf(team);
            reminders = new HashMap<>(reminders);
            reminders.keySet().removeAll(receivers);
            send(team, receivers, change.kind, null, change.detail, times(team, team.calledNames()));
        } else if (change.kind != ChangeKind.FIRED && team.waitsForAnswer() && alert.suppression() == null) {
            boolean step = change.kind == ChangeKind.ESCALATED;
            Set<String> names = step ? change.names : team.calledNames();
            PersonalTimes times = step && change.by != null ? times(team, names).atAnyHour() : times(team, names);
            Set<String> receivers = new TreeSet<>(times.addressed());
            receivers.removeIf(one -> asker != null && recipients.belongsTo(one, asker) || !step && own.contains(one));
            if (asker != null) {
                reminders = new HashMap<>(reminders);
                reminders.keySet().removeIf(one -> recipients.belongsTo(one, asker));
            }
            send(team, receivers, step ? change.kind : ChangeKind.ACK_EXPIRED, null, change.detail, times);
            rememberRotas(team, names);
        }
    }

    /** The receivers of a team that know the cause, and from which no other route still needs an answer. */
    private Set<String> receiversOnlyOf(AffectedTeam team) {
        Set<String> names = team.route().names();
        names.addAll(team.calledNames());
        Set<String> receivers = soFar(names);
        receivers.retainAll(heard);
        receivers.removeAll(own);
        receivers.removeAll(awaited(team.route().severity()));
        return receivers;
    }

    private void send(
            AffectedTeam team,
            Set<String> receivers,
            ChangeKind kind,
            Reason reason,
            String detail,
            PersonalTimes times) {
        receivers.removeAll(planned.keySet());
        if (receivers.isEmpty()) {
            return;
        }
        Alert seen = shown.apply(alert, team);
        Alert withAck = kind == ChangeKind.ACKNOWLEDGED ? seen.acknowledged(team.ack()) : seen;
        List<Notification> sent = receivers.stream()
                .map(receiver -> {
                    boolean first = !heard.contains(receiver);
                    boolean answer = kind == ChangeKind.ACKNOWLEDGED;
                    return new Notification(
                            withAck,
                            receiver,
                            kind,
                            reason,
                            detail,
                            first,
                            false,
                            !answer || first || team.running() && isDueAtOnce(receiver, times),
                            false,
                            now,
                            NotificationState.PENDING,
                            null,
                            closesInPlace(receiver, kind)
                                    ? now
                                    : times.due(receiver, !answer && (first || kind != ChangeKind.ESCALATED)),
                            List.of());
                })
                .toList();
        sent.forEach(one -> planned.put(one.receiver(), one));
        heard.addAll(receivers);
        reminders = times.reminders(reminders, sent);
    }

    private void rememberRotas(AffectedTeam team, Set<String> names) {
        names.stream()
                .filter(recipients::isOnCall)
                .filter(name -> !Collections.disjoint(times(team, Set.of(name)).addressed(), heard))
                .forEach(heard::add);
    }

    private PersonalTimes times(AffectedTeam team, Set<String> names) {
        return new PersonalTimes(alert, team.route().severity(), names, recipients, now);
    }
}
