package io.tocsin.evaluate;

import io.tocsin.model.CounterStep;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.platform.binary.BinaryReader;
import io.tocsin.platform.binary.BinaryWriter;

/**
 * One reading as tallies take it: compared with the one before by the {@link Course} of its series.
 *
 * @param repeated whether it was taken before, so that it only shows that the series is fresh
 * @param knownUntil the course had all readings up to this instant; a tally that has later ones was saved later
 * @param pace null unless it shows a gradual increase
 */
record Sample(Reading reading, double value, Times times, Events events, boolean repeated, long knownUntil, Pace pace) {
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
     * @param gradual whether the increase grew between two samples; otherwise it happened at the instant of the reading
     */
    record Events(double all, double own, boolean changed, boolean ongoing, boolean gradual) {}

    /**
     * How fast a counter grew up to a reading.
     *
     * @param at when the reading was observed, in milliseconds since 1970
     * @param ongoing whether the reading before showed an increase too
     */
    record Pace(double perMilli, long at, boolean ongoing) {
        /** Writes nothing for null, so it has to come last. */
        static void write(Pace pace, BinaryWriter out) {
            if (pace != null) {
                out.writeDouble(pace.perMilli);
                out.writeSigned(pace.at);
                out.writeByte(pace.ongoing ? 1 : 0);
            }
        }

        /** Null if none was written. Its instant is later by a shift. */
        static Pace read(BinaryReader in, long shift) {
            return in.hasMore() ? new Pace(in.readDouble(), in.readSigned() + shift, in.readByte() == 1) : null;
        }
    }

    /** The milliseconds in which {@link #eventsWithin} happened; 0 if they belong to the instant of the reading. */
    long millisWithin(long period) {
        if (!events.gradual) {
            return 0;
        }
        boolean sinceReadingBefore = times.elapsed <= period || Double.isNaN(events.own);
        return Math.min(period, sinceReadingBefore ? times.elapsed : Math.round(ownMillis()));
    }

    /** The time between the two samples behind a rate; 0 if it is not known. */
    double ownMillis() {
        CounterStep step = reading instanceof Metric metric ? metric.counter() : null;
        return step == null ? 0 : step.millisAt(value);
    }

    /** The events that belong to a period: of an increase over a longer time, only the period's share. */
    double eventsWithin(long period) {
        if (times.elapsed <= period) {
            return events.all;
        }
        if (Double.isNaN(events.own)) {
            return events.all * period / times.elapsed;
        }
        double took = ownMillis();
        return Math.round(took) > period ? events.own * period / took : events.own;
    }
}
