package io.tocsin.model;

import java.time.Duration;
import java.time.Instant;

/**
 * An acknowledgement of an alert.
 *
 * @param at when it was given
 * @param by the person or integration that gave it
 * @param message its note; null without one
 * @param expiresAt when escalation resumes; null for never
 * @param auto whether a rule or an integration gave it rather than a person
 * @param via the receiver in whose message or service it was given; null if it was given in Tocsin, or that is unknown
 */
public record Ack(Instant at, String by, String message, Instant expiresAt, boolean auto, String via) {
    /** What people write for the duration of an acknowledgement that is not to expire. */
    public static final String FOREVER = "forever";

    public Ack {
        message = message == null || message.isEmpty() ? null : message;
    }

    /** One that came through no known receiver. */
    public Ack(Instant at, String by, String message, Instant expiresAt, boolean auto) {
        this(at, by, message, expiresAt, auto, null);
    }

    /** The same with another end. */
    public Ack until(Instant end) {
        return new Ack(at, by, message, end, auto, via);
    }

    /** The same, given at another instant for as long, as after a jump of the clock. */
    public Ack movedTo(Instant other) {
        Instant end = expiresAt == null ? null : other.plus(Duration.between(at, expiresAt));
        return new Ack(other, by, message, end, auto, via);
    }

    /** Whether its end has come. */
    public boolean hasExpired(Instant now) {
        return expiresAt != null && !expiresAt.isAfter(now);
    }

    /** How the detail of a change begins if the service of a receiver has taken its acknowledgement back. Stored in databases. */
    public static String withdrawnAt(String receiver) {
        return "unacknowledged at " + receiver + ": ";
    }
}
