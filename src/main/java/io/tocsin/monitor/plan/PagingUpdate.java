package io.tocsin.monitor.plan;

import io.tocsin.oncall.Recipients;
import io.tocsin.store.outbox.DeliveryPlan;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.PagingState;
import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Notes with an alert which people its notifications go to, and which of these notifications wait. {@link StandIns} reads that. */
public final class PagingUpdate {
    private PagingUpdate() {}

    /**
     * The alert after a step; the same object if nothing changes.
     *
     * @param notices from which the notifications were made
     * @param planned all its notifications of the step, with their final times
     */
    public static StoredAlert after(StoredAlert life, Notices notices, List<Notification> planned) {
        Recipients recipients = notices.recipients;
        Instant now = notices.now;
        PagingState old = life.tracking().paging();
        if (planned.isEmpty() || !recipients.hasPeople() && !old.hasPeople()) {
            return life;
        }
        Map<String, String> people = new HashMap<>(old.people());
        Map<String, PagingState.Wait> waiting = new HashMap<>(old.waiting());
        waiting.values().removeIf(wait -> wait.due().isBefore(now));
        Map<String, Instant> due = new HashMap<>();
        for (Notification one : planned) {
            if (asksForAnswer(one)) {
                due.put(one.receiver(), one.nextAttemptAt());
            }
            if (asksForAnswer(one) || !DeliveryPlan.callsForAction(one.change())) {
                waiting.remove(one.receiver());
            }
        }

        Set<String> passedOver = new HashSet<>(old.passedOver());
        for (Audience audience : notices.audiences.calling()) {
            for (String name : audience.names()) {
                String person = recipients.isOnCall(name) ? recipients.person(name, audience.severity(), now) : null;
                List<String> unreachable = recipients.unreachable(name, now);
                passedOver.addAll(unreachable);
                if (person == null || !recipients.reaches(person)) {
                    unreachable.stream().findFirst().ifPresent(one -> people.putIfAbsent(name, one));
                } else if (audience.named(person).receivers().stream().anyMatch(due::containsKey)) {
                    people.put(name, person);
                    waits(audience, person, due, now).forEach(waiting::putIfAbsent);
                }
                // those who are passed over are tried too
                unreachable.forEach(one -> waits(audience, one, due, now).forEach(waiting::putIfAbsent));
            }
        }
        return life.with(new PagingState(people, waiting, old.reported(), passedOver, old.lastWords()));
    }

    /** By receiver, those of a person's notifications that are due later. */
    private static Map<String, PagingState.Wait> waits(
            Audience audience, String person, Map<String, Instant> due, Instant now) {
        Map<String, PagingState.Wait> waits = new HashMap<>();
        for (String receiver : audience.named(person).receivers()) {
            Instant at = due.get(receiver);
            if (at != null && at.isAfter(now)) {
                waits.put(receiver, new PagingState.Wait(person, at.minus(audience.delay(receiver)), at));
            }
        }
        return waits;
    }

    /** Whether a notification is going to be sent, and asks people to act. */
    private static boolean asksForAnswer(Notification one) {
        return one.state() == NotificationState.PENDING
                && DeliveryPlan.callsForAction(one.change())
                && DeliveryPlan.standsForOtherChanges(one.reason());
    }
}
