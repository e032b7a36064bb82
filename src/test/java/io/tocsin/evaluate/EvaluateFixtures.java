package io.tocsin.evaluate;

import io.tocsin.model.Topology;
import java.time.Duration;
import java.time.ZoneOffset;

/** Creates values of this package with defaults for what most tests leave open. */
public final class EvaluateFixtures {
    private EvaluateFixtures() {}

    /** With the time of day in UTC. */
    public static SessionSettings sessionSettings(
            String cluster, Topology topology, Duration defaultTtl, Duration staleAfter, SeriesLimit limit) {
        return new SessionSettings(cluster, topology, defaultTtl, staleAfter, limit, ZoneOffset.UTC);
    }
}
