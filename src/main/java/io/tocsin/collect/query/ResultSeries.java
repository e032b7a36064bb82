package io.tocsin.collect.query;

import io.tocsin.model.Head;
import io.tocsin.model.SystemState;
import java.time.Instant;
import java.util.Map;
import java.util.Set;

/**
 * Identifies one series among the results of a query.
 *
 * @param node null if the result names none
 * @param labels those that distinguish it
 */
record ResultSeries(String cluster, String node, Map<String, String> labels) {
    ResultSeries {
        labels = Map.copyOf(labels);
    }

    /** The message that ends this series of a query, and the alerts on it. */
    SystemState gone(String query, String reason, Instant now) {
        Head head = new Head(cluster, node, now, now, labels, null, true, null, Set.of(Head.QUERIED));
        return new SystemState(head, SystemState.RESULT_GONE, Map.of(SystemState.QUERY, query, "reason", reason));
    }
}
