package io.tocsin.bench.process;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Compares the incidents at a receiver with what members accepted: each node fails once and recovers after its incident
 * was opened. Thread-safe.
 */
public final class Incidents {
    private static final class NodeHistory {
        private final Set<String> open = new HashSet<>();
        private boolean acceptedUnhealthy;
        private boolean recovers;
        private boolean acceptedHealthy;
        private int opened;
        private int repeated;
        private int early;
        private long openedAt;
        private final StringBuilder log = new StringBuilder();

        private void log(String what) {
            if (log.length() < MAX_LOG) {
                log.append(log.isEmpty() ? "" : ", ")
                        .append(Instant.now().truncatedTo(ChronoUnit.MILLIS))
                        .append(' ')
                        .append(what);
            }
        }

        private boolean lost() {
            return acceptedUnhealthy && opened == 0 || acceptedHealthy && !open.isEmpty();
        }

        private boolean wrong() {
            return lost() || opened > 1 || early > 0;
        }
    }

    /**
     * The result.
     *
     * @param accepted nodes whose failure a member accepted
     * @param opened nodes with at least one incident
     * @param lost incidents that were never opened, or never closed although the recovery was accepted
     * @param doubled incidents beyond the first of a node
     * @param repeated events that changed nothing at the receiver
     * @param early incidents that were closed before the node reported its recovery
     */
    public record Count(int accepted, int opened, int lost, int doubled, int repeated, int early) {
        /** Whether no incident was lost, doubled or closed early. */
        public boolean good() {
            return lost == 0 && doubled == 0 && early == 0;
        }
    }

    /** The maximum length of a node's log, characters. */
    private static final int MAX_LOG = 2000;

    private final Map<String, NodeHistory> histories = new HashMap<>();
    private final Map<String, String> nodes = new HashMap<>();

    private NodeHistory history(String node) {
        return histories.computeIfAbsent(node, any -> new NodeHistory());
    }

    /** A member accepted that a node is unhealthy. */
    public synchronized void acceptedUnhealthy(String node) {
        history(node).acceptedUnhealthy = true;
        history(node).log("accepted as unhealthy");
    }

    /** The node starts to report its recovery; from now on its incident may be closed. */
    public synchronized void recovers(String node) {
        history(node).recovers = true;
        history(node).log("recovers");
    }

    /** A member accepted that a node is healthy. */
    public synchronized void acceptedHealthy(String node) {
        history(node).acceptedHealthy = true;
        history(node).log("accepted as healthy");
    }

    /** The receiver got a trigger event. */
    public synchronized void trigger(String key, String node, long nanos) {
        nodes.put(key, node);
        NodeHistory history = history(node);
        history.log("trigger " + key);
        if (!history.open.add(key)) {
            history.repeated++;
        } else if (history.opened++ == 0) {
            history.openedAt = nanos;
        }
    }

    /** The receiver got a resolve event. */
    public synchronized void resolve(String key) {
        NodeHistory history = history(nodes.getOrDefault(key, key));
        history.log("resolve " + key);
        if (!history.open.remove(key)) {
            history.repeated++;
        } else if (!history.recovers) {
            history.early++;
        }
    }

    /** When the first incident of a node was opened, by {@code System.nanoTime}. */
    public synchronized OptionalLong openedAt(String node) {
        NodeHistory history = histories.get(node);
        return history == null || history.opened == 0 ? OptionalLong.empty() : OptionalLong.of(history.openedAt);
    }

    /** Whether every node has recovered and its incident is closed. */
    public synchronized boolean allResolved() {
        return histories.values().stream().allMatch(one -> one.acceptedHealthy && one.opened > 0 && one.open.isEmpty());
    }

    /** One line for each node with a lost, doubled or early incident: the node and its log. */
    public synchronized List<String> faults() {
        return histories.entrySet().stream()
                .filter(one -> one.getValue().wrong())
                .map(one -> one.getKey() + ": " + one.getValue().log)
                .toList();
    }

    public synchronized Count count() {
        int accepted = 0;
        int opened = 0;
        int lost = 0;
        int doubled = 0;
        int repeated = 0;
        int early = 0;
        for (NodeHistory one : histories.values()) {
            accepted += one.acceptedUnhealthy ? 1 : 0;
            opened += one.opened > 0 ? 1 : 0;
            lost += one.lost() ? 1 : 0;
            doubled += Math.max(0, one.opened - 1);
            repeated += one.repeated;
            early += one.early;
        }
        return new Count(accepted, opened, lost, doubled, repeated, early);
    }
}
