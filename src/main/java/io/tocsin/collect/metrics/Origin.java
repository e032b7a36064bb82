package io.tocsin.collect.metrics;

import io.tocsin.model.Head;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * What the readings of a series have in common.
 *
 * @param cluster null for the default
 * @param node null if the series concerns the whole cluster
 * @param infoLabels those of the labels that distinguish no series
 */
record Origin(String cluster, String node, Map<String, String> labels, Set<String> infoLabels) {
    /** The head of a reading; without the key of its series only for the first one. */
    Head head(Instant observed, Instant receivedAt, Duration ttl, String key) {
        return new Head(cluster, node, observed, receivedAt, labels, ttl, true, key, infoLabels);
    }

    /** The same with a mark among its info labels, such as {@link Head#UNAWAITED}. */
    Origin marked(String mark) {
        Set<String> marked = new HashSet<>(infoLabels);
        marked.add(mark);
        return new Origin(cluster, node, labels, Set.copyOf(marked));
    }

    /** The head of a reading that is only made for its key. */
    Head head() {
        return head(null, null, null, null);
    }
}
