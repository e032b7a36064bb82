package io.tocsin.oncall.service;

import io.tocsin.model.Limit;
import io.tocsin.model.Sha256;
import io.tocsin.platform.json.Required;
import java.time.Duration;
import java.time.Instant;

/**
 * A number to which a code was sent, and which does not count yet.
 *
 * @param codeHash see {@link #hash}
 * @param result what has become of the message with the code
 */
record PendingNumber(
        String number,
        String codeHash,
        Instant sentAt,
        @Required int wrongTries,
        @Required SendResult result) {
    @Limit("tries to enter the code that confirms a phone number")
    static final int MAX_TRIES = 5;

    static final Duration VALID = Duration.ofMinutes(10);

    /** What is stored instead of a code. */
    static String hash(String code, Instant sentAt) {
        return Sha256.hex(sentAt + " " + code);
    }

    Instant expiresAt() {
        return sentAt.plus(VALID);
    }

    /** Whether a code can still confirm it. */
    boolean isOpen(Instant now) {
        return wrongTries < MAX_TRIES && now.isBefore(expiresAt());
    }

    PendingNumber afterWrongTry() {
        return new PendingNumber(number, codeHash, sentAt, wrongTries + 1, result);
    }

    PendingNumber with(SendResult other) {
        return new PendingNumber(number, codeHash, sentAt, wrongTries, other);
    }
}
