package io.tocsin.tracking;

import io.tocsin.model.Severity;
import io.tocsin.model.Wire;

/**
 * What the last notification that was planned for a receiver has said of an open alert. It counts once it is planned, as delivery and retries
 * are the job of the outbox. Stored with the alert, and not sent.
 *
 * @param kind whether it asks for a response
 * @param severity how severe the receiver takes the alert to be
 */
public record LastNotification(Kind kind, Severity severity) {
    /** What a receiver can believe of an open alert. */
    public enum Kind implements Wire {
        /** The alert waits for a response. */
        RINGING,
        /** Somebody has acknowledged or silenced it. */
        TAKEN,
        /**
         * Its page can no longer be relied on, as that was withdrawn or the alert has been held back since. The outbox may have skipped the
         * page, and a cause may have taken the incident or the message over and resolved it.
         */
        LAPSED
    }

    /**
     * The last word to a receiver. If none is recorded, as for an alert that 0.3.0 has stored, a receiver that knows the alert counts as told
     * of its present state and severity.
     *
     * @return null if the receiver does not know the alert
     */
    public static LastNotification of(StoredAlert life, String receiver) {
        if (!life.tracking().heard().contains(receiver)) {
            return null;
        }
        LastNotification recorded = life.tracking().paging().lastWords().get(receiver);
        if (recorded != null) {
            return recorded;
        }
        Kind unanswered = life.phase().mayNotify() ? Kind.RINGING : Kind.LAPSED;
        return new LastNotification(
                life.alert().acknowledged() ? Kind.TAKEN : unanswered,
                life.alert().severity());
    }

    /** Whether it asks for a response to an alert that is at least this severe. */
    public boolean rings(Severity atLeast) {
        return kind == Kind.RINGING && severity.compareTo(atLeast) >= 0;
    }

    /** Whether it has said that somebody has responded. */
    public boolean isTaken() {
        return kind == Kind.TAKEN;
    }

    /** The same after its page was withdrawn or held back. A response stays what it is. */
    public LastNotification lapsed() {
        return kind == Kind.RINGING ? new LastNotification(Kind.LAPSED, severity) : this;
    }
}
