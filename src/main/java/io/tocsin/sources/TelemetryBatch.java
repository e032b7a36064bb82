package io.tocsin.sources;

import io.tocsin.bus.Decoded;
import io.tocsin.model.Telemetry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Telemetry on its way from a source to the lanes of this member; passed by reference, never sent to another process.
 */
public final class TelemetryBatch {
    private final String cluster;
    private Supplier<List<Telemetry>> source;
    private List<Telemetry> messages;

    /** Shared by all parts of a batch. */
    private final Set<Telemetry> refused;

    /**
     * Messages in the order of their arrival.
     *
     * @param cluster the monitored cluster of all messages; null if there are several
     */
    public TelemetryBatch(String cluster, List<Telemetry> messages) {
        this(cluster, messages, newRefused());
    }

    private TelemetryBatch(String cluster, List<Telemetry> messages, Set<Telemetry> refused) {
        this.cluster = cluster;
        this.messages = List.copyOf(messages);
        this.refused = refused;
    }

    private static Set<Telemetry> newRefused() {
        return Collections.synchronizedSet(Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    /** Derives the cluster from the messages. */
    public TelemetryBatch(List<Telemetry> messages) {
        this(Decoded.clusterOf(messages), messages);
    }

    /**
     * Messages that are decoded by the thread that first needs them, so that they are in its processor's cache.
     *
     * @param source returns the messages in the order of their arrival; {@link #messages} throws what it throws
     */
    public TelemetryBatch(String cluster, Supplier<List<Telemetry>> source) {
        this.cluster = cluster;
        this.source = source;
        this.refused = newRefused();
    }

    /** Some of the messages as a batch of their own. */
    public TelemetryBatch part(List<Telemetry> some) {
        return new TelemetryBatch(Decoded.clusterOf(some), some, refused);
    }

    /** Notes messages that were not taken because they begin series beyond the limit. */
    public void refuse(Collection<? extends Telemetry> some) {
        refused.addAll(some);
    }

    /** Those of all parts that were not taken because they begin series beyond the limit; compared by identity. */
    public Set<Telemetry> refused() {
        return refused;
    }

    /**
     * The monitored cluster of all messages; null if there are several. Lets each thread on the way route the batch
     * without reading its messages.
     */
    public String cluster() {
        return cluster;
    }

    /** The monitored clusters of the messages. */
    public Set<String> clusters() {
        return cluster != null
                ? Set.of(cluster)
                : messages().stream().map(Telemetry::cluster).collect(Collectors.toSet());
    }

    /** The messages in the order of their arrival. */
    public synchronized List<Telemetry> messages() {
        if (messages == null) {
            messages = List.copyOf(source.get());
            source = null;
        }
        return messages;
    }

    /** The messages of each monitored cluster, in their order. */
    public Map<String, List<Telemetry>> byCluster() {
        if (cluster != null) {
            return Map.of(cluster, messages());
        }
        Map<String, List<Telemetry>> parts = new LinkedHashMap<>();
        for (Telemetry one : messages()) {
            parts.computeIfAbsent(one.cluster(), any -> new ArrayList<>()).add(one);
        }
        return parts;
    }
}
