package io.tocsin.evaluate.routes;

import java.time.Duration;
import java.util.List;

/**
 * One step in the column {@code escalate}: {@code db-oncall manager after 15m every 15m}.
 *
 * @param to the receivers, rotas and people to notify
 * @param after the time without an acknowledgement, from when the alert fired, the hours of the row began or its delay ended
 * @param every the time between repetitions; zero for none
 */
public record EscalationStep(List<String> to, Duration after, Duration every) {
    /** Stands for a time that never comes. */
    static final long NEVER = Long.MAX_VALUE;

    public EscalationStep {
        to = List.copyOf(to);
    }

    /** When it was due last, by a time that is not before {@link #after}; both in milliseconds from the start of its row. */
    long lastDueBy(long millis) {
        long first = after.toMillis();
        return every.isZero() ? first : millis - (millis - first) % every.toMillis();
    }

    /** When it is due next, later than a time; both in milliseconds from the start of its row. */
    long dueAfter(long millis) {
        long first = after.toMillis();
        if (first > millis) {
            return first;
        }
        return every.isZero() ? NEVER : first + ((millis - first) / every.toMillis() + 1) * every.toMillis();
    }
}
