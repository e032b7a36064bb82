package io.tocsin.monitor.simulate;

import io.tocsin.monitor.notifications.OutputSettings;
import io.tocsin.store.outbox.DeliveryPlan;
import io.tocsin.store.outbox.DeliveryQueue;
import io.tocsin.store.outbox.DeliveryTraits;
import io.tocsin.store.outbox.OutageMessage;
import io.tocsin.store.outbox.Outcome;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Stands in for the dispatcher and the database of one receiver, on the caller's time. The code of the real outbox decides what is
 * superseded, what waits, what the receiver needs and what another message stands for. There are no rate limits. For one thread.
 */
public final class SimulatedDispatcher {
    private static final int ALL = Integer.MAX_VALUE;

    private final String receiver;
    private final Function<String, StoredAlert> stored;
    private final DeliveryQueue queue = new DeliveryQueue(ALL);

    /** The progress of the accepted notifications of each alert, newest first. */
    private final Map<String, List<Map<String, String>>> accepted = new HashMap<>();

    private DeliveryTraits traits;
    private boolean updatesInPlace;

    /**
     * With an empty queue.
     *
     * @param stored an alert as it was committed last, by id; may give null for one that has ended
     */
    public SimulatedDispatcher(String receiver, OutputSettings outputs, Function<String, StoredAlert> stored) {
        this.receiver = receiver;
        this.stored = stored;
        use(outputs);
        queue.takenOver();
        queue.reading();
        queue.readAll(List.of(), false);
    }

    void use(OutputSettings outputs) {
        traits = outputs.traitsOf(receiver);
        updatesInPlace = outputs.updatingReceivers().contains(receiver);
        queue.keepsIncidents(outputs.incidentReceivers().contains(receiver));
    }

    /** Queues a notification that was committed. */
    public void add(Notification planned) {
        queue.add(planned, true);
    }

    void ended(String alertId) {
        queue.ended(alertId);
    }

    /** The earliest time at which a waiting notification is or was due; null if nothing waits. */
    public Instant nextDue() {
        return queue.backlog() == 0 ? null : queue.nextDue().orElse(null);
    }

    /**
     * The notifications to send now. For each of them, call {@link #deliver} or {@link #record}.
     *
     * @param underWay the ids of the alerts for which that is still to be done
     */
    public List<Notification> due(Instant now, int limit, Set<String> underWay) {
        if (queue.backlog() == 0) {
            return List.of();
        }
        queue.skipSuperseded(underWay);
        queue.skipsWritten(ALL);
        List<String> waiting = queue.unconfirmed(now, ALL, underWay);
        Map<String, Instant> normalSince = new HashMap<>();
        waiting.forEach(id ->
                open(id).ifPresent(life -> normalSince.put(id, life.tracking().normalSince())));
        queue.confirm(waiting, normalSince, now);
        return queue.due(now, limit, underWay, false).stream()
                .map(one -> DeliveryPlan.needsRefresh(one, now) ? refreshed(one) : one)
                .toList();
    }

    private Notification refreshed(Notification one) {
        return open(one.alertId())
                .map(life -> DeliveryPlan.refreshed(one, life.alert().suppression()))
                .orElse(one);
    }

    private Optional<StoredAlert> open(String alertId) {
        return Optional.ofNullable(stored.apply(alertId))
                .filter(life -> life.alert().open());
    }

    /** Whether the receiver has a use for a notification that is due. */
    public boolean needs(Notification one) {
        return traits.needs(one);
    }

    /** Has the receiver accept a notification that is due; empty if it is skipped instead. */
    public Optional<Delivery> deliver(Notification one, Instant now) {
        OutageMessage message = traits.digests()
                ? OutageMessage.of(List.of(one), id -> accepted.getOrDefault(id, List.of()), updatesInPlace)
                : new OutageMessage(List.of(one), null, Map.of());
        if (!needs(one) || message.needed().isEmpty()) {
            record(new Outcome(one, null, NotificationState.SKIPPED, "not needed", null));
            return Optional.empty();
        }
        accepted.computeIfAbsent(one.alertId(), id -> new ArrayList<>()).add(0, Map.copyOf(message.progress()));
        record(new Outcome(one, new Notification.Attempt(now, 0, "sent", ""), NotificationState.SENT, null, null));
        return Optional.of(new Delivery(one, now, message.isQuiet(updatesInPlace)));
    }

    /** Stores what has become of a notification, such as a failed attempt. */
    public void record(Outcome outcome) {
        queue.record(outcome);
        queue.written(outcome);
    }
}
