package io.tocsin.tracking;

import java.time.Instant;
import java.util.function.UnaryOperator;

/**
 * When rows of a routing table have last stopped applying to a route. The table cannot tell that afterwards, as the labels of the alert
 * may have changed since, and so may the table. Stored with the {@link EscalationSchedule}.
 *
 * @param last when any row has; null if none has
 * @param lastWithSteps when its hours have ended one that replaces the default escalation; null if they have not
 */
public record RoutingRowEnds(Instant last, Instant lastWithSteps) {
    /** No row has ended. */
    public static final RoutingRowEnds NONE = new RoutingRowEnds(null, null);

    /** The later times of both, for a route that takes over the progress of another one. */
    public RoutingRowEnds atLeast(RoutingRowEnds other) {
        return new RoutingRowEnds(later(last, other.last), later(lastWithSteps, other.lastWithSteps));
    }

    /** The same with each instant replaced, as after a jump of the clock. */
    RoutingRowEnds moved(UnaryOperator<Instant> move) {
        return new RoutingRowEnds(
                last == null ? null : move.apply(last), lastWithSteps == null ? null : move.apply(lastWithSteps));
    }

    private static Instant later(Instant one, Instant other) {
        return one == null || other != null && other.isAfter(one) ? other : one;
    }
}
