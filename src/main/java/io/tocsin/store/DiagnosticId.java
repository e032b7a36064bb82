package io.tocsin.store;

import io.tocsin.model.Text;
import io.tocsin.model.Tokens;

/**
 * Identifies a diagnostic; as a cursor, the place after it.
 *
 * @param atMicros when it was received
 * @param epoch the epoch of its cluster
 * @param seq its number in that epoch
 * @param cluster its monitored cluster
 */
record DiagnosticId(long atMicros, long epoch, long seq, String cluster) {
    /** The opaque form for clients. */
    String text() {
        return Tokens.encode(atMicros + ":" + epoch + ":" + seq + ":" + cluster);
    }

    /**
     * Parses the opaque form; null for null.
     *
     * @throws IllegalArgumentException if it is invalid; the message is for the client
     */
    static DiagnosticId of(String text) {
        if (text == null) {
            return null;
        }
        try {
            String[] parts = Tokens.decodeText(text).split(":", 4);
            if (parts.length == 4) {
                return new DiagnosticId(
                        Long.parseLong(parts[0]), Long.parseLong(parts[1]), Long.parseLong(parts[2]), parts[3]);
            }
        } catch (IllegalArgumentException unreadable) {
            // reported below, like one with too few parts
        }
        throw new IllegalArgumentException(
                "cursor: " + Text.quoted(text, 60) + " is invalid; use the next_cursor of a page unchanged");
    }
}
