package io.tocsin.evaluate;

import io.tocsin.model.CounterStep;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;

/**
 * One reading as tallies take it: compared with the one before by the {@link Course} of its series.
 *
 * @param repeated whether it was taken before, so that it only shows that the series is fresh
 * @param knownUntil the course had all readings up to this instant; a tally that has later ones was saved later
 */
record Sample(Reading reading, double value, Times times, Events events, boolean repeated, long knownUntil) {
    /**
     * The times of a reading, in milliseconds.
     *
     * @param at when it was observed
     * @param elapsed the time since the reading before; very long if there was none
     * @param interval how long the next reading will take, as far as that can be told
     */
    record Times(long at, long receivedAt, long freshUntil, long elapsed, long interval) {}

    /**
     * What has happened since the reading before.
     *
     * @param all the increase, or 1 for a failed check
     * @param own the same by this reading alone; NaN if it needs the one before
     * @param ongoing whether both readings were an increase, a change or a failure
     */
    record Events(double all, double own, boolean changed, boolean ongoing) {}

    /** The events that belong to a period: of an increase over a longer time, only the period's share. */
    double eventsWithin(long period) {
        if (times.elapsed <= period) {
            return events.all;
        }
        if (Double.isNaN(events.own)) {
            return events.all * period / times.elapsed;
        }
        CounterStep step = reading instanceof Metric metric ? metric.counter() : null;
        double took = step == null ? 0 : step.millisAt(value);
        return Math.round(took) > period ? events.own * period / took : events.own;
    }
}
