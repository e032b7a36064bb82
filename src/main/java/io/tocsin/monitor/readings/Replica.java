package io.tocsin.monitor.readings;

import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.sources.ServiceInstance;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** One process of a service on a node, as {@link Replicas} knows it. */
final class Replica {
    /** The name of the metric as which it is stored among the readings that last. It never becomes a fact. */
    private static final String STORED = "__replica__";

    /** The time to live of a first sample, whose interval is unknown. */
    private static final Duration FIRST_TTL = Duration.ofMinutes(5);

    /** In a rolling restart, a process runs beside its predecessor for so long at most. */
    static final Duration OVERLAP = Duration.ofMinutes(5);

    final String cluster;
    final String node;

    /** As {@link ServiceInstance} has it. */
    final String name;

    /** When it was first heard, or restored. */
    final Instant since;

    /** Its readings while it has no number. */
    List<Reading> held = new ArrayList<>(0);

    /** From 1 on; 0 until it is decided. */
    int number;

    /** Whether it is new, and has replaced no process that ran until about its start. */
    boolean lacksPredecessor;

    Instant heardAt;
    private Duration ttl = FIRST_TTL;

    Replica(Head head, Instant now) {
        this.cluster = head.cluster();
        this.node = head.node();
        this.name = head.labels().get(ServiceInstance.LABEL);
        this.since = now;
        this.heardAt = now;
    }

    /** The inverse of {@link #stored}. It counts as heard just now, so that it has its time to report. */
    static Replica restored(Reading stored, Instant now) {
        Replica replica = new Replica(stored.head(), now);
        replica.number = (int) stored.figure();
        return replica;
    }

    static boolean isStored(Reading reading) {
        return reading instanceof Metric metric
                && metric.name().equals(STORED)
                && metric.labels().getOrDefault(ServiceInstance.LABEL, "").contains("/");
    }

    /** Its row in the store, whose key is that of its number. */
    Reading stored() {
        Map<String, String> labels =
                Map.of("service", ServiceInstance.service(name), "number", "" + number, ServiceInstance.LABEL, name);
        Head head = Head.of(cluster, node, since, null).labelled(labels).without(Set.of(ServiceInstance.LABEL));
        return new Metric(head, STORED, number);
    }

    /** Notes a reading. The shortest time to live in a report is the one that follows the interval. */
    void hear(Head head, Instant now) {
        if (head.ttl() != null && (now.isAfter(heardAt) || head.ttl().compareTo(ttl) < 0)) {
            ttl = head.ttl();
        }
        heardAt = now;
    }

    /** A little more than its interval, as a time to live is three of them at least. */
    private Duration patience() {
        return ttl.multipliedBy(2).dividedBy(5);
    }

    boolean isSilentAt(Instant at) {
        return !heardAt.plus(patience()).isAfter(at);
    }

    /** Whether this one has come to replace another, which was still running then and has fallen silent since. */
    boolean succeeds(Replica old) {
        boolean startedTogether = old.heardAt.isAfter(since) && since.isBefore(old.since.plus(old.patience()));
        return lacksPredecessor
                && old.isSilentAt(heardAt)
                && !old.isSilentAt(since)
                && old.heardAt.isBefore(since.plus(OVERLAP))
                && !startedTogether;
    }

    /** A head of this process with its number. */
    Head numbered(Head head) {
        if (number == 1) {
            return head;
        }
        Map<String, String> labels = new HashMap<>(head.labels());
        labels.put(ServiceInstance.NUMBER, Integer.toString(number));
        return head.labelled(labels).without(head.infoLabels());
    }

    /** Whether a reading of its node has its service and number, from this process or a predecessor. */
    boolean has(Reading reading) {
        String other = ServiceInstance.of(reading.head());
        return other != null
                && ServiceInstance.service(other).equals(ServiceInstance.service(name))
                && reading.labels().getOrDefault(ServiceInstance.NUMBER, "1").equals(Integer.toString(number));
    }
}
