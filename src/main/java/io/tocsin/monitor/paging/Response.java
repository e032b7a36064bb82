package io.tocsin.monitor.paging;

import java.time.Instant;

/**
 * Somebody's acknowledgement of a message. A silence from a message has the same reach, and comes back as {@link AlertFacts#muted}.
 *
 * @param message what the person has read
 * @param by who has responded
 * @param at when the person has responded
 * @param until when it expires; {@link Instant#MAX} if it lasts as long as its alerts
 */
public record Response(Message message, String by, Instant at, Instant until) {}
