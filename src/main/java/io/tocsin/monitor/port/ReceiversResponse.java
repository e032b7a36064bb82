package io.tocsin.monitor.port;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.tocsin.model.Wire;
import java.time.Instant;
import java.util.List;

/** The response of {@code GET /api/v1/receivers}, which the dispatchers give and the verdict on paging reads. */
public record ReceiversResponse(List<ReceiverStatus> receivers) {
    /**
     * How the deliveries to one receiver go on all members.
     *
     * @param oldestAt since when the oldest notification waits; null if none does
     * @param lastAnswer null before the first, as is {@code lastGivenUp}
     * @param member the one that delivers; null if none does
     * @param disconnected why the connection to its service is down; null if it is not
     * @param problem null unless it is failing
     */
    public record ReceiverStatus(
            String receiver,
            String type,
            long waiting,
            Instant oldestAt,
            Attempt lastAnswer,
            int givenUp,
            Attempt lastGivenUp,
            String member,
            String disconnected,
            State state,
            String problem) {}

    /** Whether a receiver accepts messages. */
    public enum State implements Wire {
        /** It has accepted the last one. */
        OK,
        /** It has not, or it is marked as failing. */
        FAILING,
        /** No answer tells. */
        UNKNOWN
    }

    /**
     * The end of an attempt to deliver.
     *
     * @param outcome such as {@code sent}; null in the attempt that was last given up
     */
    public record Attempt(
            Instant at,
            String alertId,
            String text,
            @JsonInclude(JsonInclude.Include.NON_NULL) String outcome) {}
}
