package io.tocsin.collect.query;

import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Head;
import io.tocsin.model.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;

/**
 * Identifies an alert about a query or its server. It is sent as an {@link ExternalAlert} without a node, so a rules folder without
 * {@code absence/query.drl} raises it too, by its rule for the alerts of other systems.
 */
record QueryAlert(String type, String cluster, Map<String, String> labels) {
    /** A server answers no query. */
    static final String SERVER_FAILED = "query_server_failed";

    /** The server works, but some or all results of one query are lost. */
    static final String FAILED = "query_failed";

    /** A query used to match, and its last series has ended. */
    static final String EMPTY = "query_empty";

    QueryAlert {
        labels = Map.copyOf(labels);
    }

    /** The message that raises it; repeat it within the time to live. */
    ExternalAlert raised(String message, Duration ttl, Instant now) {
        return message(message, ttl, false, now);
    }

    ExternalAlert ended(Instant now) {
        return message("it is over", Duration.ofMinutes(1), true, now);
    }

    private ExternalAlert message(String message, Duration ttl, boolean ended, Instant now) {
        Severity severity = type.equals(SERVER_FAILED) ? Severity.CRITICAL : Severity.WARNING;
        Head head = Head.of(cluster, null, now, ttl).labelled(labels).without(Set.of(Head.QUERIED));
        return new ExternalAlert(head, type, severity, message, Map.of(), null, ended);
    }
}
