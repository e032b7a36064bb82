package io.tocsin.store;

import io.tocsin.model.Alert;
import io.tocsin.store.outbox.DeliveryQueue;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The {@link DeliveryQueue} of each receiver that this process serves and, in degraded mode, of every receiver with
 * notifications that only this process knows. Fed after each commit, in order. For any number of threads.
 */
final class DeliveryQueues {
    private final Map<String, DeliveryQueue> queues = new HashMap<>();
    /** Receivers whose lease this process holds. */
    private final Set<String> served = new HashSet<>();
    /** Those of them whose queue must be read anew. */
    private final Set<String> outdated = new HashSet<>();

    /** The receivers that keep incidents. */
    private final Set<String> keepingIncidents = new HashSet<>();

    /** The receivers at which the types of alerts take turns. */
    private final Set<String> takingTurns = new HashSet<>();

    /** See {@link Outbox#takesTurns}. */
    synchronized void takesTurns(String receiver, boolean takes) {
        if (takes) {
            takingTurns.add(receiver);
        } else {
            takingTurns.remove(receiver);
        }
        update(receiver, queue -> queue.takesTurns(takes));
    }

    /** See {@link Outbox#keepsIncidents}. */
    synchronized void keepsIncidents(String receiver, boolean keeps) {
        if (keeps) {
            keepingIncidents.add(receiver);
        } else {
            keepingIncidents.remove(receiver);
        }
        update(receiver, queue -> queue.keepsIncidents(keeps));
    }

    private DeliveryQueue queue(String receiver) {
        return queues.computeIfAbsent(receiver, any -> {
            DeliveryQueue queue = new DeliveryQueue(DeliveryQueue.WINDOW);
            queue.keepsIncidents(keepingIncidents.contains(receiver));
            queue.takesTurns(takingTurns.contains(receiver));
            return queue;
        });
    }

    /** The answer of a receiver's queue; empty if there is none. Must not block. */
    synchronized <T> Optional<T> query(String receiver, Function<DeliveryQueue, T> question) {
        return Optional.ofNullable(queues.get(receiver)).map(question);
    }

    /** Changes a receiver's queue if there is one. */
    synchronized void update(String receiver, Consumer<DeliveryQueue> change) {
        DeliveryQueue queue = queues.get(receiver);
        if (queue != null) {
            change.accept(queue);
        }
    }

    /**
     * This process serves a receiver from now on. What is committed from now on is added to its queue, the rest must be
     * read.
     *
     * @param keep whether the present queue has something that the database does not have
     */
    synchronized void acquired(String receiver, boolean keep) {
        if (!keep) {
            queues.remove(receiver);
        }
        queue(receiver).takenOver();
        served.add(receiver);
        outdated.remove(receiver);
    }

    synchronized void released(String receiver) {
        queues.remove(receiver);
        served.remove(receiver);
        outdated.remove(receiver);
    }

    /** Whether the queue of a receiver must be read anew. */
    synchronized boolean outdated(String receiver) {
        return outdated.contains(receiver);
    }

    /** In degraded mode: notifications are delivered before they are stored. */
    synchronized void published(Collection<Notification> notifications) {
        notifications.forEach(n -> queue(n.receiver()).add(n, false));
    }

    /** A request was committed. */
    synchronized void written(WriteRequest request) {
        if (request instanceof WriteRequest.Commit commit) {
            for (Notification n : commit.transaction().notifications()) {
                update(n.receiver(), queue -> queue.add(n, true));
            }
            for (Transaction.Change change : commit.transaction().changes()) {
                Alert alert = change.life().alert();
                if (!alert.open()) {
                    queues.values().forEach(queue -> queue.ended(alert.id()));
                }
            }
        } else if (request instanceof WriteRequest.Delivery delivery) {
            update(delivery.receiver(), queue -> queue.written(delivery.outcome()));
        }
    }

    /**
     * Degraded mode is over: the database has everything again.
     *
     * @param lost whether it does not have what was decided meanwhile
     */
    synchronized void reconciled(boolean lost) {
        queues.keySet().retainAll(served);
        if (lost) {
            outdated.addAll(served);
        }
    }

    /** A notification as it must be stored: one that was sent before must not be sent again. */
    synchronized Notification withCurrentState(Notification n) {
        DeliveryQueue queue = queues.get(n.receiver());
        return queue == null ? n : queue.withCurrentState(n);
    }

    /** The notifications of an alert whose rows may be out of date. */
    synchronized List<Notification> of(String alertId) {
        return queues.values().stream().flatMap(queue -> queue.of(alertId)).toList();
    }

    /** What was sent of a cluster and is not stored. */
    synchronized List<Notification> sentUnstored(String cluster) {
        return queues.values().stream()
                .flatMap(DeliveryQueue::unstored)
                .filter(n -> n.state() == NotificationState.SENT
                        && n.alert().cluster().equals(cluster))
                .toList();
    }
}
