package io.tocsin.monitor.simulate;

import io.tocsin.monitor.notifications.OutputSettings;
import io.tocsin.monitor.registry.Step;
import io.tocsin.store.Transaction;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Delivers the notifications of committed steps when they are due, to receivers that accept them at once. For one thread. */
public final class SimulatedOutbox {
    private final Consumer<List<Delivery>> listener;
    private final Map<String, SimulatedDispatcher> dispatchers = new TreeMap<>();
    private final Map<String, StoredAlert> open = new HashMap<>();
    private OutputSettings outputs = OutputSettings.NONE;
    private Instant now = Instant.MIN;

    /**
     * With nothing to deliver yet.
     *
     * @param listener gets the deliveries of one instant at a time, in the order of time
     */
    public SimulatedOutbox(Consumer<List<Delivery>> listener) {
        this.listener = listener;
    }

    /**
     * Queues the notifications of a step, after delivering what was due before it. What is due at its instant waits for the next call,
     * so that the caller can look at the step first.
     *
     * @param inForce the receivers from this step on
     */
    public void commit(Step step, OutputSettings inForce, Instant at) {
        deliverBefore(at);
        if (inForce != outputs) {
            outputs = inForce;
            dispatchers.values().forEach(one -> one.use(inForce));
        }
        for (Notification planned : step.transaction().notifications()) {
            dispatchers
                    .computeIfAbsent(planned.receiver(), name -> new SimulatedDispatcher(name, outputs, open::get))
                    .add(planned);
        }
        for (Transaction.Change change : step.transaction().changes()) {
            String id = change.life().alert().id();
            if (!change.discarded() && change.life().alert().open()) {
                open.put(id, change.life());
            } else {
                open.remove(id);
                dispatchers.values().forEach(one -> one.ended(id));
            }
        }
    }

    /** The receivers as of the last step. */
    public OutputSettings outputs() {
        return outputs;
    }

    /** Delivers all that is due up to and including an instant, each at its own time. */
    public void advance(Instant to) {
        deliverBefore(to);
        deliverDue();
    }

    /** Lets time pass without deliveries, as while Tocsin is stopped. Time never goes back. */
    public void skipTo(Instant at) {
        now = at.isAfter(now) ? at : now;
    }

    private void deliverBefore(Instant end) {
        while (now.isBefore(end)) {
            deliverDue();
            Instant next = end;
            for (SimulatedDispatcher dispatcher : dispatchers.values()) {
                Instant due = dispatcher.nextDue();
                if (due != null) {
                    // what is overdue waits for another event of its incident, whose time the queue does not name
                    Instant look = due.isAfter(now) ? due : now.plusSeconds(1);
                    next = look.isBefore(next) ? look : next;
                }
            }
            now = next;
        }
    }

    private void deliverDue() {
        List<Delivery> delivered = new ArrayList<>();
        for (SimulatedDispatcher dispatcher : dispatchers.values()) {
            List<Notification> due;
            do {
                due = dispatcher.due(now, Integer.MAX_VALUE, Set.of());
                due.forEach(one -> dispatcher.deliver(one, now).ifPresent(delivered::add));
            } while (!due.isEmpty());
        }
        if (!delivered.isEmpty()) {
            listener.accept(delivered);
        }
    }
}
