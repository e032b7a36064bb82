package io.tocsin.evaluate;

import io.tocsin.model.Topology;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;

/**
 * What a session needs beside its rules.
 *
 * @param cluster the monitored cluster
 * @param topology its nodes as configured; null if none are
 * @param defaultTtl how long a reading is fresh that has no time to live of its own
 * @param staleAfter how long without news a reading and a source are kept
 * @param limit how many series there may be
 * @param zone the time zone of {@link io.tocsin.model.TimeOfDay}
 * @param transientNodes nodes whose silence means that they are gone
 */
public record SessionSettings(
        String cluster,
        Topology topology,
        Duration defaultTtl,
        Duration staleAfter,
        SeriesLimit limit,
        ZoneId zone,
        List<TransientNodeSettings> transientNodes) {
    public SessionSettings {
        transientNodes = List.copyOf(transientNodes);
    }

    /** Without transient nodes. */
    public SessionSettings(
            String cluster,
            Topology topology,
            Duration defaultTtl,
            Duration staleAfter,
            SeriesLimit limit,
            ZoneId zone) {
        this(cluster, topology, defaultTtl, staleAfter, limit, zone, List.of());
    }
}
