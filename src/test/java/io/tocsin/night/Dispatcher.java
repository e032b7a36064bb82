package io.tocsin.night;

import io.tocsin.monitor.notifications.OutputSettings;
import io.tocsin.monitor.simulate.SimulatedDispatcher;
import io.tocsin.store.outbox.Outcome;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Makes one simulated receiver fail or be slow when the night says so, and writes what it gets into the transcript. */
final class Dispatcher {
    /** So many requests to a pager are under way at once; to another receiver, one. */
    private static final int AT_ONCE = 4;

    private final String receiver;
    private final Night night;
    private final Transcript transcript;
    private final SimulatedDispatcher simulated;

    /** The incidents that page somebody, if the receiver is a pager. */
    private final Set<String> paging = new HashSet<>();

    /** The requests that a slow receiver has not carried out yet, by the id of their alert. */
    private final Map<String, Request> underWay = new LinkedHashMap<>();

    private final SplittableRandom random;
    private Instant lastLook = Span.BEGIN;
    private boolean failing;

    private record Request(Notification notification, Instant ends, boolean fails) {}

    /** @param stored the alerts as they were committed last, by id */
    Dispatcher(String receiver, Night night, Transcript transcript, Map<String, StoredAlert> stored) {
        this.receiver = receiver;
        this.night = night;
        this.transcript = transcript;
        this.random = new SplittableRandom(night.seed() ^ receiver.hashCode());
        Set<String> pagers = Installation.isPager(receiver) ? Set.of(receiver) : Set.of();
        this.simulated =
                new SimulatedDispatcher(receiver, new OutputSettings(Map.of(), pagers, pagers, Map.of()), stored::get);
    }

    void add(Notification planned) {
        simulated.add(planned);
    }

    /** Null if nothing waits. */
    Instant nextDue() {
        if (underWay.isEmpty()) {
            return simulated.nextDue();
        }
        // the queue names only its earliest time, which is that of a request under way
        return lastLook.plusSeconds(1);
    }

    void sendDue(Instant now) {
        lastLook = now;
        endRequests(now);
        while (underWay.size() < (Installation.isPager(receiver) ? AT_ONCE : 1)) {
            List<Notification> due = simulated.due(now, 1, underWay.keySet());
            if (due.isEmpty()) {
                return;
            }
            Notification one = due.get(0);
            if (night.refuses(receiver, night.second(now)) && simulated.needs(one)) {
                refuse(one, now);
                continue;
            }
            Event.SlowReceiver slow = night.slowness(receiver, night.second(now));
            if (slow == null || !simulated.needs(one)) {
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
                simulated.record(new Outcome(one, attempt, NotificationState.PENDING, null, again));
            } else {
                carryOut(one, now);
            }
        }
    }

    private void carryOut(Notification one, Instant now) {
        simulated.deliver(one, now).ifPresent(delivery -> {
            if (Installation.isPager(receiver)) {
                page(one, now);
            } else {
                note(one, now, one.alertId(), !delivery.continues());
            }
            report(false, now);
        });
    }

    private void refuse(Notification one, Instant now) {
        transcript.refusals.add(message(one, now, one.alertId(), true));
        Notification.Attempt attempt = new Notification.Attempt(now, 0, "failed", "refused");
        simulated.record(new Outcome(one, attempt, NotificationState.FAILED, "refused", null));
        report(true, now);
    }

    private void report(boolean fails, Instant now) {
        if (fails != failing) {
            failing = fails;
            transcript
                    .reportedFailing
                    .computeIfAbsent(receiver, any -> new TreeMap<>())
                    .put(night.second(now), fails);
        }
    }

    /** Whether its last attempt was refused. */
    boolean isFailing() {
        return failing;
    }

    /** Sends an event to PagerDuty, which pages once for an incident until that is acknowledged or resolved. */
    private void page(Notification one, Instant now) {
        String incident = one.alert().incidentId();
        boolean answer = one.change() == ChangeKind.ACKNOWLEDGED || one.change() == ChangeKind.RESOLVED;
        note(one, now, incident, answer ? paging.remove(incident) : paging.add(incident));
    }

    private void note(Notification one, Instant now, String thread, boolean shown) {
        transcript.messages.add(message(one, now, thread, shown));
    }

    private Transcript.Message message(Notification one, Instant now, String thread, boolean shown) {
        Transcript.History alert = transcript.alerts.get(one.alertId());
        return new Transcript.Message(
                night.second(now), night.second(one.createdAt()), receiver, alert, one, thread, shown);
    }
}
