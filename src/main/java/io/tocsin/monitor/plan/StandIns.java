package io.tocsin.monitor.plan;

import io.tocsin.model.AffectedTeam;
import io.tocsin.model.Alert;
import io.tocsin.model.ChangeKind;
import io.tocsin.model.Life;
import io.tocsin.model.Notification;
import io.tocsin.model.NotificationState;
import io.tocsin.model.Paging;
import io.tocsin.model.Severity;
import io.tocsin.model.Tracking;
import io.tocsin.oncall.Recipients;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;

/**
 * Compares the people on whom an alert counts with those who can answer it now, and plans the difference.
 *
 * <ul>
 *   <li>If the person who was notified cannot be reached, the next one is notified at once. For a critical alert, the shared
 *       receivers of the same route are told why.
 *   <li>If a notification waits for a person who is no longer on call, it is withdrawn, and the person who is on call is notified
 *       when it would have been due.
 *   <li>If a contact method has failed, the person's later ones do not wait for it.
 *   <li>If the alert has become critical for a person who has it as a warning of a team, nothing is held back any longer.
 * </ul>
 *
 * A hand-over changes nothing for an alert of which no notification waits.
 */
public final class StandIns {
    private final Life life;
    private final Alert alert;
    private final List<Audience> audiences;
    private final Recipients recipients;
    private final Set<String> incidentReceivers;
    private final Instant now;

    private final Map<String, String> people;
    private final Map<String, Paging.Wait> waiting = new TreeMap<>();

    /** The receivers that the alert is addressed to now. */
    private final Set<String> addressed = new HashSet<>();

    private final Map<String, Addition> additions = new LinkedHashMap<>();
    private final Map<String, String> withdrawn = new TreeMap<>();

    /** What has changed, for the history of the alert. */
    private final Set<String> news = new LinkedHashSet<>();

    /** A notification that takes the place of another. */
    private record Addition(Audience audience, ChangeKind kind, String detail, Instant due) {}

    /**
     * Decides for one alert.
     *
     * @param routes the names that the rules route it to
     * @param incidentReceivers the names of the receivers that keep incidents; they are told no reasons
     */
    public StandIns(Life life, Set<String> routes, Recipients recipients, Set<String> incidentReceivers, Instant now) {
        this.life = life;
        this.alert = life.alert();
        this.audiences = Audience.of(life, routes);
        this.recipients = recipients;
        this.incidentReceivers = incidentReceivers;
        this.now = now;
        this.people = new HashMap<>(life.tracking().paging().people());
        life.tracking().paging().waiting().forEach((receiver, wait) -> {
            if (!wait.due().isBefore(now)) {
                waiting.put(receiver, wait);
            }
        });
        audiences.forEach(one -> addressed.addAll(times(one, one.names(), now).addressed()));
        for (Audience audience : audiences) {
            for (String name : audience.names()) {
                String before = life.tracking().paging().people().get(name);
                if (before != null && recipients.isOnCall(name)) {
                    compare(audience, name, before);
                }
            }
        }
        audiences.stream().filter(this::outranksATeam).forEach(this::catchUp);
    }

    /** Whether an alert can need stand-ins at all; most do not, and this costs little to find out. */
    public static boolean concern(Life life, Recipients recipients) {
        return recipients.hasFailures() || !life.tracking().paging().equals(Paging.NONE);
    }

    private void compare(Audience audience, String name, String before) {
        Severity severity = audience.severity();
        String present = recipients.person(name, severity, now);
        if (present == null || !recipients.reaches(present) || recipients.misses(present, severity)) {
            // what waits is still sent, as it may reach someone after all
            return;
        }
        boolean missed = recipients.misses(before, severity);
        if (before.equals(present)) {
            withdraw(before, before + " is not notified of this in that way");
            moveUp(audience, before);
        } else if (!missed && life.tracking().paging().passedOver().contains(present)) {
            // a contact method that works again is no hand-over: nothing says that its person is awake
            moveUp(audience, before);
        } else if (!missed) {
            Instant due = withdraw(before, before + " is no longer on call");
            if (due != null) {
                standIn(audience, name, kind(audience), present + " is on call now, in place of " + before, due);
            }
        } else if (!life.tracking().isNormal()) {
            withdraw(before, before + " cannot be reached");
            boolean back = life.tracking().paging().passedOver().contains(present);
            standIn(
                    audience,
                    name,
                    ChangeKind.ESCALATED,
                    back ? present + " can be reached again" : reason(before, present),
                    now);
        }
    }

    /** Withdraws what waits for a person and is no longer addressed; returns when the first of it was due, or null if there is none. */
    private Instant withdraw(String person, String why) {
        Instant first = null;
        for (Map.Entry<String, Paging.Wait> one : waiting.entrySet()) {
            Paging.Wait wait = one.getValue();
            if (wait.person().equals(person) && !addressed.contains(one.getKey())) {
                withdrawn.put(one.getKey(), why);
                first = first == null || wait.due().isBefore(first) ? wait.due() : first;
            }
        }
        return first;
    }

    /** Notifies the person who is behind a name now, unless the alert counts on that person already. */
    private void standIn(Audience audience, String name, ChangeKind kind, String detail, Instant start) {
        String present = recipients.person(name, audience.severity(), now);
        boolean known = audiences.stream()
                .flatMap(one -> one.names().stream())
                .anyMatch(other -> present.equals(people.get(other)));
        Set<String> names = new TreeSet<>(recipients.unreachable(name, now));
        // those who were passed over are tried too, once
        names.removeIf(one -> times(audience, Set.of(one), now).addressed().stream()
                .anyMatch(life.tracking().heard()::contains));
        people.put(name, present);
        news.add(detail);
        if (!known) {
            names.add(present);
            PersonalTimes times = times(audience, names, start);
            for (String receiver : times.addressed()) {
                additions.putIfAbsent(
                        receiver, new Addition(only(audience, names), kind, detail, times.due(receiver, true)));
            }
        }
    }

    private void moveUp(Audience audience, String person) {
        if (waiting.isEmpty()) {
            return;
        }
        PersonalTimes times = times(audience, Set.of(person), now);
        waiting.forEach((receiver, wait) -> {
            Instant due = wait.from().plus(times.delay(receiver));
            due = due.isBefore(now) ? now : due;
            if (times.addressed().contains(receiver) && due.isBefore(wait.due())) {
                String detail = "the earlier contact methods of " + person + " are not waited for";
                additions.putIfAbsent(
                        receiver, new Addition(only(audience, Set.of(person)), kind(audience), detail, due));
                news.add(detail);
            }
        });
    }

    private boolean outranksATeam(Audience audience) {
        return audience.severity() == Severity.CRITICAL
                && !life.tracking().isNormal()
                && life.tracking().affected().stream()
                        .anyMatch(team -> team.route().severity() != Severity.CRITICAL);
    }

    /** Notifies by the contact methods that a warning has left out, or for which it waits until the morning. */
    private void catchUp(Audience audience) {
        for (String name : audience.names()) {
            String person = recipients.isOnCall(name) ? recipients.person(name, audience.severity(), now) : null;
            if (person == null) {
                continue;
            }
            PersonalTimes critical = times(audience, Set.of(person), now);
            PersonalTimes warning = new PersonalTimes(alert, Severity.WARNING, Set.of(person), recipients, now);
            for (String receiver : critical.addressed()) {
                Paging.Wait wait = waiting.get(receiver);
                Instant morning = warning.morning(receiver);
                boolean held = wait != null && morning != null && wait.from().equals(morning);
                boolean leftOut = person.equals(people.get(name))
                        && !warning.addressed().contains(receiver)
                        && !life.tracking().heard().contains(receiver);
                if ((held || leftOut) && !additions.containsKey(receiver)) {
                    String detail = "the alert is critical for " + person + " now";
                    additions.put(
                            receiver,
                            new Addition(
                                    only(audience, Set.of(person)),
                                    kind(audience),
                                    detail,
                                    critical.due(receiver, true)));
                    news.add(detail);
                }
            }
        }
    }

    private static Audience only(Audience audience, Set<String> names) {
        return new Audience(names, audience.severity(), audience.team());
    }

    private ChangeKind kind(Audience audience) {
        int level = audience.team() == null ? alert.level() : audience.team().level();
        return level > 0 ? ChangeKind.ESCALATED : ChangeKind.FIRED;
    }

    private String reason(String person, String standIn) {
        return recipients.whyUnreachable(person) + (standIn == null ? "" : ", so " + standIn + " is notified instead");
    }

    private PersonalTimes times(Audience audience, Set<String> names, Instant at) {
        return new PersonalTimes(alert, audience.severity(), names, recipients, at);
    }

    /** One line for the history of the alert, which needs a new revision for the notifications; null if there are none to plan. */
    public String news() {
        Set<String> all = new LinkedHashSet<>(news);
        reports(life.tracking().heard(), Set.of()).values().forEach(one -> all.add(one.detail));
        if (all.isEmpty()) {
            all.addAll(withdrawn.values());
        }
        return all.isEmpty() ? null : String.join("; ", all);
    }

    /**
     * What shared receivers have not been told yet of people who cannot be reached.
     *
     * @param heard the receivers that know the alert
     * @param notified the receivers that the step notifies anyway
     */
    private Map<Paging.Report, Addition> reports(Set<String> heard, Set<String> notified) {
        Map<Paging.Report, Addition> reports = new LinkedHashMap<>();
        for (Audience audience : audiences) {
            if (audience.severity() != Severity.CRITICAL || life.tracking().isNormal() || !recipients.hasFailures()) {
                continue;
            }
            Set<String> shared = recipients.withoutPeople(alert, audience.names());
            shared.removeIf(one -> incidentReceivers.contains(one) || !heard.contains(one));
            for (String name : audience.names()) {
                String present = recipients.leadsToReceiver(name, now) ? recipients.person(name, now) : null;
                for (String person : missed(name, notified)) {
                    Addition told = new Addition(audience, ChangeKind.ESCALATED, reason(person, present), now);
                    shared.forEach(receiver -> reports.putIfAbsent(new Paging.Report(receiver, person), told));
                }
            }
        }
        reports.keySet().removeAll(life.tracking().paging().reported());
        return reports;
    }

    /** The unreachable people whom the alert has tried for a name, or tries now. One who has only come on call meanwhile is not. */
    private Set<String> missed(String name, Set<String> notified) {
        String before = life.tracking().paging().people().get(name);
        Set<String> missed = new LinkedHashSet<>();
        if (before != null && recipients.isOnCall(name) && recipients.isUnreachable(before)) {
            missed.add(before);
        }
        if (before == null
                || !before.equals(people.get(name))
                || recipients.of(alert, Set.of(name), now).keySet().stream().anyMatch(notified::contains)) {
            missed.addAll(recipients.unreachable(name, now));
        }
        return missed;
    }

    /**
     * A plan with the stand-ins. What it has for a receiver already comes first, as a receiver gets one notification a step.
     *
     * @param plan that of the step, for the same alert
     * @param shown gives a cause as the messages of an affected team show it
     */
    public NotificationPlanner.Plan addTo(NotificationPlanner.Plan plan, BiFunction<Alert, AffectedTeam, Alert> shown) {
        Tracking old = plan.life().tracking();
        Map<String, Notification> planned = new LinkedHashMap<>();
        plan.notifications().forEach(one -> planned.put(one.receiver(), one));
        Set<String> heard = new HashSet<>(old.heard());
        Set<String> ungrouped = new HashSet<>(plan.reminded());
        Map<String, Instant> reminders = old.reminders();
        Set<String> notified = new HashSet<>(planned.keySet());
        notified.removeIf(receiver -> !PagingUpdate.asksForAnswer(planned.get(receiver)));

        Map<String, Addition> all = new LinkedHashMap<>(additions);
        Set<Paging.Report> reported = new HashSet<>(old.paging().reported());
        reports(heard, notified).forEach((report, told) -> {
            reported.add(report);
            if (notified.contains(report.receiver())) {
                planned.compute(
                        report.receiver(), (any, one) -> one.as(one.change(), one.detail() + "; " + told.detail));
            } else {
                all.merge(report.receiver(), told, StandIns::both);
            }
        });
        all.keySet().removeAll(notified);
        for (Map.Entry<String, Addition> one : all.entrySet()) {
            Audience audience = one.getValue().audience;
            Alert seen = audience.team() == null ? alert : shown.apply(alert, audience.team());
            Notification added = notification(seen, one.getKey(), one.getValue(), heard.add(one.getKey()));
            planned.put(one.getKey(), added);
            ungrouped.add(one.getKey());
            reminders = times(audience, audience.names(), now).reminders(reminders, List.of(added));
        }
        withdrawn.forEach((receiver, why) -> planned.putIfAbsent(receiver, withdrawal(receiver, why)));
        reminders = new HashMap<>(reminders);
        reminders.keySet().removeAll(withdrawn.keySet());
        Tracking after = old.withReceivers(heard, old.passedOver(), reminders)
                .with(new Paging(
                        people,
                        old.paging().waiting(),
                        reported,
                        old.paging().passedOver(),
                        old.paging().relieved()));
        return new NotificationPlanner.Plan(
                after.equals(old) ? plan.life() : new Life(alert, after, life.because()),
                List.copyOf(planned.values()),
                ungrouped);
    }

    private static Addition both(Addition one, Addition other) {
        return new Addition(one.audience, one.kind, one.detail + "; " + other.detail, one.due);
    }

    private Notification notification(Alert seen, String receiver, Addition what, boolean first) {
        return new Notification(
                seen,
                receiver,
                what.kind,
                what.detail,
                first,
                now,
                NotificationState.PENDING,
                null,
                what.due,
                List.of());
    }

    /** An end that is skipped supersedes all that waits for the receiver, as in {@link Rerouting}. */
    private Notification withdrawal(String receiver, String why) {
        return new Notification(
                alert, receiver, ChangeKind.RESOLVED, why, false, now, NotificationState.SKIPPED, why, null, List.of());
    }
}
