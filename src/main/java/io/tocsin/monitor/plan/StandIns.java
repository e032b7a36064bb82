package io.tocsin.monitor.plan;

import io.tocsin.model.Alert;
import io.tocsin.model.Severity;
import io.tocsin.monitor.plan.Notice.News;
import io.tocsin.monitor.plan.Notice.Occasion;
import io.tocsin.oncall.Recipients;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Circumstance;
import io.tocsin.tracking.PagingState;
import io.tocsin.tracking.StoredAlert;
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

/**
 * Compares the people on whom an alert counts with those who can answer it now, and plans the difference.
 *
 * <ul>
 *   <li>If the person who was notified cannot be reached, the next one is notified at once. For a critical alert, the shared
 *       receivers of the same route are told why.
 *   <li>If a notification waits for a person who is no longer on call, it is withdrawn, and the person who is on call is notified
 *       when it would have been due. If a further name leads to that person meanwhile, they are notified at once.
 *   <li>If a reminder goes to a person who is back on call, the other contact methods follow, as they may have been withdrawn. So they do
 *       after the step of a lesser consequence, which may leave some out.
 *   <li>If a contact method has failed, the person's later ones do not wait for it.
 * </ul>
 *
 * A hand-over changes nothing for an alert of which no notification or reminder waits.
 */
public final class StandIns {
    private final Notices notices;
    private final StoredAlert life;
    private final Alert alert;
    private final List<Audience> audiences;
    private final Recipients recipients;

    private final Instant now;

    private final Map<String, String> people;
    private final Map<String, PagingState.Wait> waiting = new TreeMap<>();

    /** The receivers that the alert is addressed to now. */
    private final Set<String> addressed = new HashSet<>();

    private final Map<String, Notice> additions = new LinkedHashMap<>();
    private final Map<String, String> withdrawn = new TreeMap<>();

    /** What has changed, for the history of the alert. */
    private final Set<String> news = new LinkedHashSet<>();

    /**
     * Decides for one alert.
     *
     * @param notices with those of its own route and its teams
     */
    public StandIns(Notices notices) {
        this.notices = notices;
        this.life = notices.life;
        this.alert = life.alert();
        this.audiences = notices.audiences.calling();
        this.recipients = notices.recipients;

        this.now = notices.now;
        this.people = new HashMap<>(life.tracking().paging().people());
        life.tracking().paging().waiting().forEach((receiver, wait) -> {
            if (!wait.due().isBefore(now)) {
                waiting.put(receiver, wait);
            }
        });
        audiences.forEach(one -> addressed.addAll(one.receivers()));
        for (Audience audience : audiences) {
            for (String name : audience.names()) {
                String before = life.tracking().paging().people().get(name);
                if (before != null && recipients.isOnCall(name)) {
                    compare(audience, name, before);
                } else if (audience.severity() == Severity.CRITICAL) {
                    beginNow(audience, name);
                }
            }
        }
    }

    /** Whether an alert can need stand-ins at all; most do not, and this costs little to find out. */
    public static boolean concern(StoredAlert life, Recipients recipients) {
        return recipients.hasFailures() || life.tracking().paging().hasPeople();
    }

    private void compare(Audience audience, String name, String before) {
        Severity severity = audience.severity();
        String present = recipients.person(name, severity, now);
        if (present == null || !recipients.reaches(present) || recipients.misses(present, severity)) {
            // what waits is still sent, as it may reach someone after all
            return;
        }
        withdrawFromPassedOver();
        boolean missed = recipients.misses(before, severity);
        if (before.equals(present)) {
            withdraw(before, before + " is not notified of this by that contact method");
            moveUp(audience, before);
        } else if (!missed && life.tracking().paging().passedOver().contains(present)) {
            // a contact method that works again is no hand-over: nothing says that its person is awake
            moveUp(audience, before);
            moveUp(audience, present);
        } else if (!missed) {
            Instant due = withdraw(before, before + " is no longer on call");
            String detail = present + " is on call now, in place of " + before;
            if (due != null) {
                standIn(audience, name, new News(kind(audience), detail).stating(Circumstance.standsIn(detail)), due);
            } else if (audience.named(present).receivers().stream()
                    .anyMatch(one -> notices.reminds(one) || notices.escalatesForLess(one, severity))) {
                standIn(audience, name, new News(ChangeKind.FIRED, detail).stating(Circumstance.standsIn(detail)), now);
            }
        } else if (!life.tracking().isNormal()) {
            withdraw(before, before + " cannot be reached");
            boolean back = life.tracking().paging().passedOver().contains(present);
            standIn(
                    audience,
                    name,
                    back ? new News(ChangeKind.ESCALATED, present + " can be reached again") : reason(before, present),
                    now);
        }
    }

    /** Somebody who was passed over has a stand-in already, so what waits beyond the shift goes to nobody else. */
    private void withdrawFromPassedOver() {
        PagingState paging = life.tracking().paging();
        paging.passedOver().stream()
                .filter(person -> !paging.people().containsValue(person))
                .forEach(person -> withdraw(person, "somebody else was notified in place of " + person));
    }

    /** Withdraws what waits for a person and is no longer addressed; returns when the first of it was due, or null if there is none. */
    private Instant withdraw(String person, String why) {
        Instant first = null;
        for (Map.Entry<String, PagingState.Wait> one : waiting.entrySet()) {
            PagingState.Wait wait = one.getValue();
            if (wait.person().equals(person) && !addressed.contains(one.getKey())) {
                withdrawn.put(one.getKey(), why);
                first = first == null || wait.due().isBefore(first) ? wait.due() : first;
            }
        }
        return first;
    }

    /** Notifies the person who is behind a name now, unless the alert counts on that person already. */
    private void standIn(Audience audience, String name, News why, Instant start) {
        String present = recipients.person(name, audience.severity(), now);
        boolean known = audiences.stream()
                .flatMap(one -> one.names().stream())
                .anyMatch(other -> present.equals(people.get(other)));
        Set<String> names = new TreeSet<>(recipients.unreachable(name, now));
        // those who were passed over are tried too, once
        names.removeIf(one -> audience.named(one).receivers().stream().anyMatch(notices.heard()::contains));
        people.put(name, present);
        news.add(why.detail());
        if (!known) {
            names.add(present);
            Audience standIns = audience.named(names);
            for (String receiver : standIns.receivers()) {
                additions.putIfAbsent(
                        receiver, replacement(receiver, standIns, why).countingFrom(start));
            }
        }
    }

    private void moveUp(Audience audience, String person) {
        if (waiting.isEmpty()) {
            return;
        }
        Audience methods = audience.named(person);
        waiting.forEach((receiver, wait) -> {
            boolean sooner = now.isBefore(wait.due())
                    && wait.from().plus(methods.delay(receiver)).isBefore(wait.due());
            if (sooner && methods.receivers().contains(receiver)) {
                String detail = "the earlier contact methods of " + person + " are not waited for";
                Notice notice = new Notice(receiver, methods, new News(kind(audience), detail), Occasion.MOVED_UP);
                additions.putIfAbsent(receiver, notice.countingFrom(wait.from()));
                news.add(detail);
            }
        });
    }

    /** A call that is due later, as one that somebody has taken over, does not wait if a further name leads to that receiver sooner. */
    private void beginNow(Audience audience, String name) {
        if (waiting.isEmpty()) {
            return;
        }
        // the step of a warning that waits for the morning is not brought forward by a row that has rung that phone
        // already
        if (!recipients.isOnCall(name) && audiences.stream().anyMatch(one -> one.isQuiet(name))) {
            return;
        }
        Audience methods = audience.named(name);
        waiting.forEach((receiver, wait) -> {
            if (methods.receivers().contains(receiver)
                    && now.plus(methods.delay(receiver)).isBefore(wait.due())) {
                String detail = wait.person() + " is also notified for " + name;
                additions.putIfAbsent(
                        receiver, new Notice(receiver, methods, new News(kind(audience), detail), Occasion.MOVED_UP));
                news.add(detail);
            }
        });
    }

    private static Notice replacement(String receiver, Audience audience, News why) {
        return new Notice(receiver, audience, why, Occasion.REPLACEMENT);
    }

    private ChangeKind kind(Audience audience) {
        int level = audience.team() == null ? alert.level() : audience.team().level();
        return level > 0 ? ChangeKind.ESCALATED : ChangeKind.FIRED;
    }

    private News reason(String person, String standIn) {
        String detail =
                recipients.whyUnreachable(person) + (standIn == null ? "" : ", so " + standIn + " is notified instead");
        return new News(ChangeKind.ESCALATED, detail).stating(Circumstance.standsIn(person + " cannot be reached"));
    }

    /** One line for the history of the alert, which needs a new revision for the notifications; null if there are none to plan. */
    public String news() {
        Set<String> all = new LinkedHashSet<>(news);
        reports().values().forEach(one -> all.add(one.news().detail()));
        if (all.isEmpty()) {
            all.addAll(withdrawn.values());
        }
        return all.isEmpty() ? null : String.join("; ", all);
    }

    /** What shared receivers have not been told yet of people who cannot be reached. */
    private Map<PagingState.Report, Notice> reports() {
        Map<PagingState.Report, Notice> reports = new LinkedHashMap<>();
        for (Audience audience : audiences) {
            if (!recipients.hasFailures() || life.tracking().isNormal()) {
                continue;
            }
            Set<String> shared = recipients.withoutPeople(alert, audience.names());
            shared.removeIf(one -> notices.kinds.keepIncidents().contains(one)
                    || !notices.heard().contains(one));
            for (String name : audience.names()) {
                if (!hasCriticalProblem(audience, name)) {
                    continue;
                }
                String present = recipients.leadsToReceiver(name, now) ? recipients.person(name, now) : null;
                for (String person : missed(audience, name)) {
                    News why = reason(person, present);
                    shared.forEach(receiver -> reports.putIfAbsent(
                            new PagingState.Report(receiver, person), replacement(receiver, audience, why)));
                }
            }
        }
        reports.keySet().removeAll(life.tracking().paging().reported());
        return reports;
    }

    /** A team's warnings under a cause have their own steps, which may be the first to try a person whom its critical alerts need too. */
    private boolean hasCriticalProblem(Audience audience, String name) {
        return audiences.stream()
                .filter(one -> one.severity() == Severity.CRITICAL)
                .anyMatch(one -> one == audience
                        || one.team() != null
                                && audience.team() != null
                                && one.team().route().names().contains(name)
                                && one.team()
                                        .route()
                                        .names()
                                        .containsAll(audience.team().route().receivers()));
    }

    /** The unreachable people whom the alert has tried for a name, or tries now. One who has only come on call meanwhile is not. */
    private Set<String> missed(Audience audience, String name) {
        String before = life.tracking().paging().people().get(name);
        Set<String> missed = new LinkedHashSet<>();
        if (before != null && recipients.isOnCall(name) && recipients.isUnreachable(before)) {
            missed.add(before);
        }
        if (before == null
                || !before.equals(people.get(name))
                || audience.named(name).receivers().stream().anyMatch(notices::asksForAnswer)) {
            missed.addAll(recipients.unreachable(name, now));
        }
        return missed;
    }

    /** Adds its notices. */
    public void plan() {
        PagingState old = notices.paging();
        Map<PagingState.Report, Notice> reports = reports();
        additions.values().forEach(notices::addPage);
        for (Notice report : reports.values()) {
            if (notices.asksForAnswer(report.receiver())) {
                notices.mention(report.receiver(), report.news());
            } else {
                notices.addPage(report);
            }
        }
        // an end that is skipped supersedes all that waits for the receiver, as in Rerouting
        withdrawn.forEach((receiver, why) ->
                notices.add(replacement(receiver, notices.audiences.own(), new News(ChangeKind.RESOLVED, why))
                        .skipped(why)));
        notices.stopReminders(withdrawn::containsKey);
        Set<PagingState.Report> reported = new HashSet<>(old.reported());
        reported.addAll(reports.keySet());
        notices.countOn(new PagingState(people, old.waiting(), reported, old.passedOver(), old.lastWords()));
    }
}
