package io.tocsin.sources;

import java.time.Duration;
import java.util.Map;

/**
 * Something that reports about a node, such as a scrape target or a probe.
 *
 * @param labels those that it gives the node
 * @param ttl how long the node counts as heard after a report
 * @param connects whether Tocsin connects to the node, and so finds out when that cannot be reached
 */
public record NodeSource(String cluster, String node, Map<String, String> labels, Duration ttl, boolean connects) {
    public NodeSource {
        labels = Map.copyOf(labels);
    }
}
