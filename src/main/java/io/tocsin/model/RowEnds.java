package io.tocsin.model;

import java.time.Instant;
import java.util.function.UnaryOperator;

/**
 * When rows of a routing table have last stopped applying to a route. The table cannot tell that afterwards, as the labels of the alert
 * may have changed since, and so may the table. Stored with the {@link Schedule}.
 *
 * @param last when any row has; null if none has
 * @param lastWithSteps when its hours have ended one that replaces the default escalation; null if they have not
 */
public record RowEnds(Instant last, Instant lastWithSteps) {
    /** No row has ended. */
    public static final RowEnds NONE = new RowEnds(null, null);

    /** The later times of both, for a route that takes over the progress of another one. */
    public RowEnds atLeast(RowEnds other) {
        return new RowEnds(later(last, other.last), later(lastWithSteps, other.lastWithSteps));
    }

    /** The same with each instant replaced, as after a jump of the clock. */
    RowEnds moved(UnaryOperator<Instant> move) {
        return new RowEnds(
                last == null ? null : move.apply(last), lastWithSteps == null ? null : move.apply(lastWithSteps));
    }

    private static Instant later(Instant one, Instant other) {
        return one == null || other != null && other.isAfter(one) ? other : one;
    }
}
