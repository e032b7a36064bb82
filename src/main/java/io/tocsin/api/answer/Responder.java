package io.tocsin.api.answer;

import io.tocsin.notify.Answer;
import java.time.Instant;

/**
 * Who answered a notification, and how.
 *
 * @param name the name under which the answer is carried out
 * @param verified whether the way proves that name
 * @param way how the answer came
 * @param client address that sent it; null if unknown
 * @param request id of the HTTP request; null if there was none
 * @param receiver name of the receiver whose service shows the answer already; null for none
 * @param via name of the receiver in whose message the answer was given; null if it is unknown
 * @param asOf when the answer was given, if a service has kept it since; null for now
 * @param shownAt the time of the message that was answered; null if it is unknown
 */
public record Responder(
        String name,
        boolean verified,
        Answer.Way way,
        String client,
        String request,
        String receiver,
        String via,
        Instant asOf,
        Instant shownAt) {
    /** An answer that is given now. */
    public Responder(
            String name, boolean verified, Answer.Way way, String client, String request, String receiver, String via) {
        this(name, verified, way, client, request, receiver, via, null, null);
    }
}
