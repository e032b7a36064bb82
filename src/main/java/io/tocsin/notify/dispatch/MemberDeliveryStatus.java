package io.tocsin.notify.dispatch;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.tocsin.monitor.port.ReceiversResponse.Attempt;
import java.time.Instant;

/**
 * What one member knows about the deliveries to a receiver, as it tells the others.
 *
 * @param delivers whether it is the member that delivers
 * @param oldestAt since when the oldest notification waits; null if none does
 * @param lastAnswer null before the first, as is {@code lastGivenUp}
 * @param disconnected the last failed attempt of a connection that it keeps to the service; null while it is connected
 */
record MemberDeliveryStatus(
        String receiver,
        String type,
        boolean delivers,
        long waiting,
        Instant oldestAt,
        LastAnswer lastAnswer,
        int givenUp,
        Attempt lastGivenUp,
        String member,
        ConnectionFailure disconnected) {
    /** @param serviceWorks whether it asks for a retry although the service works */
    record LastAnswer(
            @JsonUnwrapped Attempt attempt,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean serviceWorks) {}

    /** @param at null in the message that says that the receiver is connected again */
    record ConnectionFailure(String receiver, Instant at, String text) {}
}
