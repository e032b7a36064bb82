package io.tocsin.monitor.paging;

import java.time.Instant;
import java.util.function.Predicate;

/**
 * Somebody's acknowledgement of a message. A silence from a message has the same reach, and comes back as {@link AlertFacts#muted}.
 *
 * @param message what the person has read
 * @param by who has responded
 * @param at when the person has responded
 * @param until when it expires; {@link Instant#MAX} if it lasts as long as its alerts
 * @param counted whether its message has counted the alert with a key before that fired, as that of a switch does the loss of its servers
 * @param permitted whether the person's account may respond for the alert with a key, which the message need not have named
 */
public record Response(
        Message message,
        String by,
        Instant at,
        Instant until,
        Predicate<String> counted,
        Predicate<String> permitted) {}
