package io.tocsin.monitor.plan;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.monitor.plan.Notice.Occasion;
import io.tocsin.store.outbox.ChangeFilter;
import io.tocsin.store.outbox.DeliveryPlan;
import io.tocsin.tracking.AffectedTeam;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Circumstance;
import io.tocsin.tracking.LifecycleState;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.PagingState;
import io.tocsin.tracking.StoredAlert;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Turns {@link Notices} into notifications, with their due times and reminders. It is the only place that applies people's delays, quiet
 * hours and intervals, and it does so alike for the own route and for teams. The first row that fits a notice applies:
 *
 * <pre>
 * notice                                                     waits for its delay   waits for the end of quiet hours
 * ---------------------------------------------------------  -------------------   --------------------------------
 * acknowledges or ends an incident, or a message in place    no                    no
 * any other acknowledgement or end                           no                    yes
 * moves up behind a contact method that has failed           for what is left      no
 * replaces another notification                              yes                   yes
 * an escalation that a colleague has asked for               if it is the first    no
 * any other escalation, a rise of severity, or a reminder    if it is the first    yes
 * anything else                                              yes                   yes
 * </pre>
 *
 * Quiet hours hold back nothing that is critical for its audience. After them, a person's contact methods follow each other with their
 * delays. A method with an interval is reminded that long after each notification that asks for an answer. A call, SMS
 * or push about a resolution is skipped if its person has handed the shift over by the time it is due. A receiver whose messages
 * repeat still gets that resolution, but only to cancel them.
 */
public final class Addressing {
    private Addressing() {}

    /**
     * The notifications of one alert in a step.
     *
     * @param life the alert with the receivers that know it now, and their reminders; the same object if nothing has changed
     * @param notifications one for each receiver
     * @param ungrouped the receivers whose notification waits for no group: their reminders are due together as it is, and a
     *     stand-in is late already
     */
    public record Addressed(StoredAlert life, List<Notification> notifications, Set<String> ungrouped) {}

    /**
     * Addresses the notices of one alert.
     *
     * @param inPlace whether a receiver keeps incidents or updates its messages
     * @param kinds gives the kind of a receiver
     * @param shown gives a cause as the messages of an affected team show it
     */
    public static Addressed address(
            Notices notices,
            Predicate<String> inPlace,
            Function<String, ChangeFilter> kinds,
            BiFunction<Alert, AffectedTeam, Alert> shown) {
        StoredAlert life = notices.life;
        List<Notification> notifications = new ArrayList<>();
        Map<String, Instant> reminders = new HashMap<>(notices.reminders());
        Set<String> ungrouped = new HashSet<>();
        Set<String> postponed = new HashSet<>();
        for (Notice notice : notices.all()) {
            String receiver = notice.receiver();
            AffectedTeam team = notice.audience().team();
            Alert alert = team == null ? life.alert() : shown.apply(life.alert(), team);
            boolean first = !notice.withdraws() && !life.tracking().heard().contains(receiver);
            Instant due = due(keepingItsTime(notice, notices), first, inPlace.test(receiver), notices.now);
            String note = notices.recipients.receivers().contains(receiver) ? null : DeliveryPlan.RECEIVER_ABSENT;
            boolean ends = notice.news().kind() == ChangeKind.RESOLVED && notice.skipped() == null;
            Notice decided = ends ? resolution(notice, kinds.apply(receiver), notices, due) : notice;
            if (notice.asksForAnswer() && kinds.apply(receiver) == ChangeFilter.MESSAGES) {
                for (String name : notice.audience().people().names()) {
                    decided = decided.stating(Circumstance.asks(name));
                }
            }
            notifications.add(notification(alert, decided, first, notices.now, due, note));
            Duration interval = interval(notice);
            if (interval != null && !keepsReminder(notice, notices)) {
                reminders.put(receiver, due.plus(interval));
            }
            if (notice.occasion().followsUp() || bringsOverdueStep(notice, notices)) {
                ungrouped.add(receiver);
            }
            if (team != null && due.isAfter(notices.now.plus(notice.audience().delay(receiver)))) {
                postponed.add(receiver);
            }
        }
        notices.countOn(notices.paging().withLastWords(LastWords.after(notices, postponed)));
        return new Addressed(lifeAfter(notices, reminders), notifications, ungrouped);
    }

    /** A step that is overdue when its problem returns is one message with that return, and waits for no group, as no step does. */
    private static boolean bringsOverdueStep(Notice notice, Notices notices) {
        return notices.hasResumed
                && notices.change.transitions.stream()
                        .filter(one -> one.kind() == ChangeKind.ESCALATED)
                        .anyMatch(step -> notices.audiences
                                .own()
                                .named(step.to())
                                .receivers()
                                .contains(notice.receiver()));
    }

    /** The notification of a notice without an audience, such as the end of an incident at a receiver that was removed. */
    static Notification atOnce(Alert alert, Notice notice, boolean first, Instant now) {
        return notification(alert, notice, first, now, now, null);
    }

    /**
     * A notification that still waited when an escalation was interrupted keeps its time. Otherwise {@code call after 5m} would never
     * call about a service that is down for four minutes at a time.
     */
    private static Notice keepingItsTime(Notice notice, Notices notices) {
        PagingState.Wait wait = notices.life.tracking().paging().waiting().get(notice.receiver());
        // a wait that a hand-over has passed on may begin in the future, and must not postpone the page about a return
        boolean keeps = wait != null
                && wait.from().isBefore(notices.now)
                && notices.hasResumed
                && notice.occasion() == Occasion.CHANGE
                && notice.audience().severity() == Severity.CRITICAL;
        return keeps ? notice.countingFrom(wait.from()) : notice;
    }

    /** Keeps a resolution from the phone of somebody whose shift is over when it is due. */
    private static Notice resolution(Notice end, ChangeFilter kind, Notices notices, Instant due) {
        String receiver = end.receiver();
        if (!kind.goesToPhone() || !notices.audiences.hasHandedOver(receiver, notices.lastRoutes, due)) {
            return end;
        }
        return kind == ChangeFilter.ALARMS
                ? end.saying(DeliveryPlan.ONLY_CANCELS).stating(Circumstance.of(Circumstance.Kind.ONLY_CANCELS))
                : end.skipped(notices.recipients.personOf(receiver).orElseThrow() + DeliveryPlan.OFF_DUTY);
    }

    private static Instant due(Notice notice, boolean first, boolean inPlace, Instant now) {
        if (inPlace && !first && !DeliveryPlan.callsForAction(notice.news().kind())) {
            // there it wakes no one, and holding it back would leave the alert standing
            return now;
        }
        Audience audience = notice.audience();
        String receiver = notice.receiver();
        Instant from = notice.from() == null ? now : notice.from();
        boolean waits = waitsForItsDelay(notice, first);
        if (notice.occasion() != Occasion.REQUEST && notice.occasion() != Occasion.MOVED_UP) {
            Instant morning = waits ? audience.morning(receiver, from) : audience.quietUntil(receiver, from);
            if (morning != null) {
                return morning.plus(audience.delay(receiver));
            }
        }
        Instant due = waits ? from.plus(audience.delay(receiver)) : from;
        return due.isBefore(now) ? now : due;
    }

    private static boolean waitsForItsDelay(Notice notice, boolean first) {
        ChangeKind kind = notice.news().kind();
        return DeliveryPlan.callsForAction(kind)
                && switch (notice.occasion()) {
                    case REPLACEMENT, MOVED_UP -> true;
                    case REMINDER -> first;
                    // an escalation or a rise does not postpone what an earlier change has not sent yet
                    case CHANGE, REQUEST, SUPPRESSED, SILENCE, SILENCED_CAUSE ->
                        first || kind != ChangeKind.ESCALATED && kind != ChangeKind.RAISED;
                };
    }

    /** How long after a notice its receiver is reminded; null if the notice leaves the reminders as they are. */
    private static Duration interval(Notice notice) {
        // a fall moves the next reminder only to put it behind the quiet hours
        boolean counts = notice.asksForAnswer()
                && (notice.news().kind() != ChangeKind.FELL || notice.audience().isQuiet(notice.receiver()));
        return counts ? notice.audience().intervals().get(notice.receiver()) : null;
    }

    /** A warning that waits for the morning does not postpone the reminder of a receiver for which the alert is also critical. */
    private static boolean keepsReminder(Notice notice, Notices notices) {
        String receiver = notice.receiver();
        return notices.reminders().containsKey(receiver)
                && notice.audience().isQuiet(receiver)
                && notices.audiences.waiting().stream()
                        .anyMatch(one -> one.severity() == Severity.CRITICAL
                                && one.intervals().containsKey(receiver));
    }

    /** As {@link Notification#routed}. A receiver that may still have waited for the acknowledgement gets it only if it was notified. */
    private static boolean isRouted(Notice notice, boolean first) {
        Audience audience = notice.audience();
        String receiver = notice.receiver();
        if (audience == null || notice.occasion().followsUp() || notice.occasion() == Occasion.SILENCED_CAUSE) {
            return true;
        }
        return notice.occasion() != Occasion.SILENCE
                && (audience.team() == null || audience.team().running())
                && audience.receivers().contains(receiver)
                && (notice.news().kind() != ChangeKind.ACKNOWLEDGED
                        || first
                        || audience.delay(receiver).isZero() && !audience.isQuiet(receiver));
    }

    private static Notification notification(
            Alert alert, Notice notice, boolean first, Instant now, Instant due, String note) {
        Notice.News news = notice.news();
        boolean sent = notice.skipped() == null;
        return new Notification(
                news.ack() == null ? alert : alert.acknowledged(news.ack()),
                notice.receiver(),
                news.kind(),
                news.reason(),
                news.detail(),
                first,
                false,
                isRouted(notice, first),
                notice.occasion() == Occasion.SUPPRESSED,
                now,
                sent ? NotificationState.PENDING : NotificationState.SKIPPED,
                sent ? note : notice.skipped(),
                sent ? due : null,
                List.of(),
                news.circumstances());
    }

    /** The alert that remembers who knows it, when they are reminded, and which of its names have led to no receiver. */
    private static StoredAlert lifeAfter(Notices notices, Map<String, Instant> reminders) {
        StoredAlert life = notices.life;
        LifecycleState old = life.tracking();
        Set<String> passedOver = new TreeSet<>(old.passedOver());
        if (life.alert().state() != AlertState.PENDING) {
            passedOver.addAll(notices.recipients.unreached(notices.routes, notices.now));
        }
        boolean same = old.heard().equals(notices.heard())
                && old.passedOver().equals(passedOver)
                && old.reminders().equals(reminders)
                && old.paging().equals(notices.paging());
        return same
                ? life
                : new StoredAlert(
                        life.alert(),
                        old.withReceivers(notices.heard(), passedOver, reminders)
                                .with(notices.paging()),
                        life.because());
    }
}
