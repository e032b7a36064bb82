package io.tocsin.model;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/**
 * A snapshot of a node's state, kept as history.
 *
 * @param head common fields
 * @param snapshotType the type of snapshot, such as {@code memory_usage}
 * @param stateData free form
 */
public record SystemState(Head head, String snapshotType, Map<String, Object> stateData) implements Event {
    /** Its name on the wire. */
    public static final String TYPE = "system_state";

    /** The {@code snapshotType} that says that a node is gone for good; {@code reason} in its data may say why. */
    public static final String NODE_GONE = "node_gone";

    /**
     * The {@code snapshotType} that says that the series of the node with all labels of the message are gone for good;
     * {@code reason} in its data may say why. {@link #FORMER_LABELS} or {@link #SERIES} in its data limit this to some of them.
     */
    public static final String SERIES_GONE = "series_gone";

    /**
     * Labels in the data of {@link #SERIES_GONE}. Only series are gone that have at least one of these labels, and none of them
     * with another value. An empty value stands for metrics and latencies without that label.
     */
    public static final String FORMER_LABELS = "former_labels";

    /** The key of a series in the data of {@link #SERIES_GONE}. Only this series is gone. */
    public static final String SERIES = "series";

    /**
     * The name of a health check in the data of {@link #SERIES_GONE}. The node no longer has this check. That tells after a
     * restart, when its series are not known, that the check is gone, and with it a node without other checks and series.
     */
    public static final String CHECK = "check";

    /**
     * The {@code snapshotType} that says that an earlier release gave the node the series with the labels of the message, which now
     * belong to another node. Mostly neither the node nor its cluster exists, and then nothing happens.
     */
    public static final String FORMER_NODE = "former_node";

    /** A flag in the data of {@link #FORMER_NODE}: the name is that of no machine, so the node is gone with all its series and checks. */
    public static final String WHOLE = "whole";

    /**
     * The {@code snapshotType} that says that the {@code operation} in its data was not called for minutes although its source
     * reports: its last latency is no longer true.
     */
    public static final String NO_OPERATIONS = "no_operations";

    /**
     * The {@code snapshotType} that says that one series among the results of the {@link #QUERY} in its data has ended: the one with
     * exactly the node and labels of the message. {@code reason} in its data says why. Counts only if its head is {@link Head#QUERIED}.
     */
    public static final String RESULT_GONE = "result_gone";

    /** The name of a query in the data of {@link #RESULT_GONE}. */
    public static final String QUERY = "query";

    public SystemState {
        stateData = stateData == null ? Map.of() : Values.copy(stateData);
    }

    /** The message that says that the series of a reading is gone for good. */
    public static SystemState gone(Reading last, String reason, Instant now) {
        Map<String, Object> data = new HashMap<>(Map.of(SERIES, last.key(), "reason", reason));
        if (last instanceof HealthCheck check) {
            data.put(CHECK, check.checkName());
        }
        return new SystemState(Head.of(last.cluster(), last.node(), now, null), SERIES_GONE, data);
    }

    /** Whether a message is a {@link #FORMER_NODE}. */
    public static boolean isFormerNode(Telemetry message) {
        return message instanceof SystemState state && state.snapshotType.equals(FORMER_NODE);
    }

    @Override
    public String type() {
        return TYPE;
    }
}
