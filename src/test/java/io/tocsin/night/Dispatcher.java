package io.tocsin.night;

import io.tocsin.model.Alert;
import io.tocsin.model.ChangeKind;
import io.tocsin.model.Life;
import io.tocsin.model.Notification;
import io.tocsin.model.NotificationState;
import io.tocsin.notify.AlertRefresher;
import io.tocsin.notify.Receiver;
import io.tocsin.store.outbox.DeliveryPlan;
import io.tocsin.store.outbox.DeliveryQueue;
import io.tocsin.store.outbox.OutageMessage;
import io.tocsin.store.outbox.Outcome;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Delivers to one receiver, which fails or is slow only if the night says so. It stands in for the verticle and the database, and leaves the decisions to the
 * product's queue: what is superseded, what waits, and what another message stands for.
 */
final class Dispatcher {
    private static final int ALL = 1000;

    /** So many requests to a pager are under way at once; to another receiver, one. */
    private static final int AT_ONCE = 4;

    private final String receiver;
    private final Night night;
    private final Transcript transcript;
    private final Map<String, Life> stored;
    private final DeliveryQueue queue = new DeliveryQueue(ALL);

    /** The progress of the accepted notifications of each alert, newest first. */
    private final Map<String, List<Map<String, String>>> accepted = new HashMap<>();

    /** The incidents that page somebody, if the receiver is a pager. */
    private final Set<String> paging = new HashSet<>();

    /** The requests that a slow receiver has not carried out yet, by the id of their alert. */
    private final Map<String, Request> underWay = new LinkedHashMap<>();

    private final SplittableRandom random;
    private Instant lastLook = Span.BEGIN;
    private boolean failing;

    private record Request(Notification notification, Instant ends, boolean fails) {}

    /** @param stored the alerts as they were committed last, by id */
    Dispatcher(String receiver, Night night, Transcript transcript, Map<String, Life> stored) {
        this.receiver = receiver;
        this.night = night;
        this.transcript = transcript;
        this.stored = stored;
        this.random = new SplittableRandom(night.seed() ^ receiver.hashCode());
        queue.keepsIncidents(Installation.isPager(receiver));
        queue.takenOver();
        queue.reading();
        queue.readAll(List.of(), false);
    }

    void add(Notification planned) {
        queue.add(planned, true);
    }

    /** Null if nothing waits. */
    Instant nextDue() {
        if (underWay.isEmpty()) {
            return queue.backlog() == 0 ? null : queue.nextDue().orElse(null);
        }
        // the queue names only its earliest time, which is that of a request under way
        return lastLook.plusSeconds(1);
    }

    void sendDue(Instant now) {
        lastLook = now;
        endRequests(now);
        while (queue.backlog() > 0 && underWay.size() < (Installation.isPager(receiver) ? AT_ONCE : 1)) {
            queue.skipSuperseded(underWay.keySet());
            queue.skipsWritten(ALL);
            List<String> waiting = queue.unconfirmed(now, ALL, underWay.keySet());
            Map<String, Instant> normalSince = new HashMap<>();
            waiting.forEach(id -> normalSince.put(id, stored.get(id).tracking().clearSince()));
            queue.confirm(waiting, normalSince, now);
            List<Notification> due = queue.due(now, 1, underWay.keySet(), false);
            if (due.isEmpty()) {
                return;
            }
            Notification one = refreshed(due.get(0), now);
            if (night.refuses(receiver, Span.second(now))
                    && !DeliveryPlan.isSuppressed(one)
                    && Receiver.skipsMessage(one, "").isEmpty()) {
                refuse(one, now);
                continue;
            }
            Event.SlowReceiver slow = night.slowness(receiver, Span.second(now));
            if (slow == null || DeliveryPlan.isSuppressed(one)) {
                carryOut(one, now);
            } else {
                Instant ends = now.plusSeconds(random.nextInt(1, slow.seconds() + 1));
                underWay.put(one.alertId(), new Request(one, ends, random.nextInt(100) < slow.failing()));
            }
        }
    }

    private void endRequests(Instant now) {
        for (Request request : List.copyOf(underWay.values())) {
            if (request.ends.isAfter(now)) {
                continue;
            }
            Notification one = request.notification;
            underWay.remove(one.alertId());
            if (request.fails) {
                Instant again = now.plusSeconds(1L << Math.min(one.attempts().size(), 8));
                Notification.Attempt attempt = new Notification.Attempt(now, 0, "retry", "500");
                record(new Outcome(one, attempt, NotificationState.PENDING, null, again));
            } else {
                carryOut(one, now);
            }
        }
    }

    private void carryOut(Notification one, Instant now) {
        if (!DeliveryPlan.isSuppressed(one) && (Installation.isPager(receiver) ? page(one, now) : write(one, now))) {
            record(new Outcome(one, new Notification.Attempt(now, 0, "sent", ""), NotificationState.SENT, null, null));
            report(false, now);
        } else {
            record(new Outcome(one, null, NotificationState.SKIPPED, "not needed", null));
        }
    }

    private void record(Outcome outcome) {
        queue.record(outcome);
        queue.written(outcome);
    }

    private void refuse(Notification one, Instant now) {
        transcript.refusals.add(message(one, now, one.alertId(), true));
        Notification.Attempt attempt = new Notification.Attempt(now, 0, "failed", "refused");
        record(new Outcome(one, attempt, NotificationState.FAILED, "refused", null));
        report(true, now);
    }

    private void report(boolean fails, Instant now) {
        if (fails != failing) {
            failing = fails;
            transcript
                    .reportedFailing
                    .computeIfAbsent(receiver, any -> new TreeMap<>())
                    .put(Span.second(now), fails);
        }
    }

    /** Whether its last attempt was refused. */
    boolean isFailing() {
        return failing;
    }

    /** A notification that has waited gets the present suppression of its alert. */
    private Notification refreshed(Notification one, Instant now) {
        Alert present = stored.get(one.alertId()).alert();
        boolean late = one.createdAt().isBefore(now.minus(AlertRefresher.LATE));
        return late && one.alert().open() && present.open()
                ? one.with(one.alert().suppressed(present.suppression()))
                : one;
    }

    /** Sends a message to people, as a mail or a chat does. */
    private boolean write(Notification one, Instant now) {
        if (Receiver.skipsMessage(one, "").isPresent()) {
            return false;
        }
        OutageMessage message = OutageMessage.of(List.of(one), id -> accepted.getOrDefault(id, List.of()), false);
        if (message.needed().isEmpty()) {
            return false;
        }
        accepted.computeIfAbsent(one.alertId(), id -> new ArrayList<>()).add(0, message.progress());
        note(one, now, one.alertId(), message.continues() == null);
        return true;
    }

    /** Sends an event to PagerDuty, which pages once for an incident until that is acknowledged or resolved. */
    private boolean page(Notification one, Instant now) {
        String incident = one.alert().incidentId();
        boolean answer = one.change() == ChangeKind.ACKNOWLEDGED || one.change() == ChangeKind.RESOLVED;
        if (incident == null || answer && one.first() && one.alert().incident() == null) {
            return false;
        }
        note(one, now, incident, answer ? paging.remove(incident) : paging.add(incident));
        return true;
    }

    private void note(Notification one, Instant now, String thread, boolean shown) {
        transcript.messages.add(message(one, now, thread, shown));
    }

    private Transcript.Message message(Notification one, Instant now, String thread, boolean shown) {
        Transcript.History alert = transcript.alerts.get(one.alertId());
        return new Transcript.Message(
                Span.second(now), Span.second(one.createdAt()), receiver, alert, one, thread, shown);
    }
}
