package io.tocsin.notify.dispatch;

import java.time.Duration;
import java.time.Instant;

/** Stops deliveries to a receiver that failed several times in a row, then tests it with a single one. */
final class CircuitBreaker {
    static final int FAILURES = 5;
    static final Duration OPEN = Duration.ofSeconds(30);

    private int failures;
    private Instant openUntil;
    private boolean probing;

    /** How many deliveries may start now: none while open, one while half open, any number while closed. */
    int room(Instant now) {
        if (openUntil == null) {
            return Integer.MAX_VALUE;
        }
        return now.isBefore(openUntil) || probing ? 0 : 1;
    }

    /** When the next delivery may start; now unless the circuit is open. */
    Instant nextStartAt(Instant now) {
        return openUntil != null && now.isBefore(openUntil) ? openUntil : now;
    }

    /** Makes an open circuit half open at once. */
    void probeNow(Instant now) {
        openUntil = openUntil == null ? null : now;
    }

    /** A delivery starts. */
    void take() {
        probing = openUntil != null;
    }

    /** The receiver answered, with success or not. */
    void answered() {
        failures = 0;
        openUntil = null;
        probing = false;
    }

    /** The delivery was neither a success nor a failure: the receiver asked for a pause, or nothing was sent. */
    void inconclusive() {
        probing = false;
    }

    /** The receiver failed. True if this opened the circuit, which was closed before. */
    boolean failed(Instant now) {
        failures++;
        boolean wasClosed = openUntil == null;
        if (failures >= FAILURES) {
            openUntil = now.plus(OPEN);
            probing = false;
        }
        return wasClosed && openUntil != null;
    }

    /** The clock has jumped; the pause lasts as long as planned. */
    void clockJumped(Duration by) {
        openUntil = openUntil == null ? null : openUntil.plus(by);
    }

    /** Whether the circuit is open or half open. */
    boolean open() {
        return openUntil != null;
    }
}
