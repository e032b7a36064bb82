package io.tocsin.monitor.paging;

import java.time.Instant;

/**
 * The time of one decision. It remembers the earliest future instant that it was compared with, as the decision can change no sooner.
 * So no rule has to announce its deadlines, and none can forget one.
 */
final class Now {
    final Instant instant;
    private Instant next = Instant.MAX;

    Now(Instant instant) {
        this.instant = instant;
    }

    boolean hasReached(Instant deadline) {
        expect(deadline);
        return !instant.isBefore(deadline);
    }

    /** Notes that something is due at a time, if that is in the future. */
    void expect(Instant deadline) {
        if (deadline.isAfter(instant) && deadline.isBefore(next)) {
            next = deadline;
        }
    }

    /** The earliest future deadline; {@link Instant#MAX} if there is none. */
    Instant next() {
        return next;
    }

    static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
