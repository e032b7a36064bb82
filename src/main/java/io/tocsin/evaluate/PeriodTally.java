package io.tocsin.evaluate;

import io.tocsin.evaluate.Contributors.Share;
import io.tocsin.evaluate.parse.WindowSpec;
import io.tocsin.model.Statistics;
import io.tocsin.model.Window;
import io.tocsin.platform.binary.BinaryReader;
import io.tocsin.platform.binary.BinaryWriter;

/** A window, or a group of a total over a period. The readings of a group share its buckets, so they outlast their series. */
final class PeriodTally extends Tally {
    /** Null while the period has no reading. */
    private Buckets buckets;

    /** Null until something has grown. */
    private SteadyIncrease steady;

    /** Null for a window. */
    private final GrowingCounters growing;

    /** That of the series of a window; null unless it is fresh and growing. */
    private Sample.Pace pace;

    /** The pace that was saved, which stands until one of its series has news or all are overdue; else null. */
    private Sample.Pace restoredPace;

    /** Its place among the timers; null if it has none. */
    ExpiryWheel.Entry timer;

    /** When the newest reading was observed, and when the next one should have arrived. */
    private long lastAt;

    private long nextReadingBy;
    private double value = Double.NaN;
    private double previous = Double.NaN;

    /** Events were going on at the newest reading unless that is later than this instant. */
    private long eventsUntil;

    /** When an increase, a change or a failure last left the period. */
    private long eventLeftAt;

    /** The newest reading that it had when it was restored or adopted. */
    private long restoredUntil;

    /** Whether its past is that of the same period, and not resampled from another one. */
    private boolean exact;

    /** Saved while the period has readings. */
    final Savable state = new Savable() {
        @Override
        Header header() {
            return WindowStates.header(PeriodTally.this);
        }

        @Override
        void write(BinaryWriter out, long now) {
            WindowStates.write(about, out);
            PeriodTally.this.write(out);
        }
    };

    PeriodTally(Tallies owner, About about) {
        super(owner, about);
        growing = owner.spec.total() ? new GrowingCounters() : null;
    }

    @Override
    void add(Sample sample, Share share, long now) {
        Sample.Times times = sample.times();
        boolean unbroken = lastAt != 0 && times.receivedAt() <= freshUntil;
        long coveredSince = unbroken ? Math.min(lastAt, times.at()) : times.at();
        reported(sample);
        setPace(share, sample.pace());
        // it was saved later than the course, and may have counted what the course takes for news
        boolean ahead = restoredUntil > sample.knownUntil();
        if (sample.repeated() || ahead && times.at() <= restoredUntil) {
            return;
        }
        nextReadingBy = Math.max(share == null ? 0 : nextReadingBy, times.receivedAt() + times.interval());
        slide(now, now);
        buckets = buckets == null ? new Buckets(owner.period, now) : buckets;
        double events = ahead && sample.events().all() != sample.events().own()
                ? Double.isNaN(sample.events().own()) ? 0 : sample.events().own()
                : sample.eventsWithin(owner.period);
        boolean differs = sample.events().changed() && !ahead && times.elapsed() <= owner.period;
        buckets.add(times.at(), sample.value(), events, differs, coveredSince);
        lastAt = Math.max(lastAt, times.at());
        previous = value;
        value = sample.value();
        eventsUntil =
                sample.events().ongoing() ? Math.max(eventsUntil, times.at() + times.interval() / 2) : eventsUntil;
        markUnsaved();
        long bucket = buckets.numberOf(times.at());
        if (events != 0 && !owner.countsFailures && bucket >= buckets.oldest()) {
            long took = sample.millisWithin(owner.period);
            steady = steady == null ? new SteadyIncrease(owner.period, buckets.oldest()) : steady;
            steady.add(times.at(), ahead ? Math.min(took, Math.round(sample.ownMillis())) : took, events);
        }
        restoredPace = null;
        if (share != null && bucket >= buckets.oldest()) {
            share.add(bucket, owner.ranksByEvents ? events : sample.value(), buckets.oldest());
            if (share.amount != 0) {
                contributors.offer(share, sample.reading());
            }
        }
    }

    private Sample.Pace paceOfAll() {
        if (restoredPace != null) {
            return restoredPace;
        }
        return growing == null ? pace : growing.pace();
    }

    private void setPace(Share share, Sample.Pace next) {
        if (share == null) {
            pace = next;
        } else {
            growing.replace(share.pace, next);
            share.pace = next;
        }
    }

    /**
     * Drops the readings that have left the period.
     *
     * @param end the end of the period
     * @param now the time of the session
     */
    void slide(long end, long now) {
        restoredPace = now > freshUntil ? null : restoredPace;
        if (buckets != null && end >= buckets.leavesAt(buckets.oldest())) {
            eventLeftAt = buckets.advance(end) ? now : eventLeftAt;
            if (steady != null) {
                steady.advance(buckets.oldest());
            }
            if (contributors != null) {
                contributors.advance(buckets.oldest());
            }
        }
    }

    /** When readings leave the period next; {@link Long#MAX_VALUE} if there are none. */
    long nextLeave() {
        return buckets == null ? Long.MAX_VALUE : buckets.nextLeave();
    }

    /** Frees the buckets of a period without readings. */
    void clear() {
        buckets = null;
        steady = null;
    }

    @Override
    void markUnsaved() {
        state.markUnsaved();
    }

    @Override
    void withdraw(Share share, boolean gone) {
        // the past of a series still counts
        setPace(share, null);
        restoredPace = null;
    }

    @Override
    boolean isEmpty() {
        return nextLeave() == Long.MAX_VALUE;
    }

    @Override
    boolean isComplete(long now) {
        return now <= nextReadingBy;
    }

    /** Whether an event has left the period just now, and not because the readings of events that were still going on are missing. */
    boolean eventHasLeft(long now) {
        return eventLeftAt == now && !eventsWereGoingOn();
    }

    /** Whether events were going on at its newest reading. Nothing is missing from a source whose readings outlast the period. */
    boolean eventsWereGoingOn() {
        return lastAt <= eventsUntil && freshUntil - lastReport <= owner.period;
    }

    @Override
    Statistics compute() {
        Buckets.Figures figures = buckets.figures();
        double increase = increase(figures.events());
        long failures = owner.countsFailures ? Math.round(figures.events()) : 0;
        WindowSpec spec = owner.spec;
        if (spec.total()) {
            return total(figures, increase, failures);
        }
        return new Window(
                about.id(),
                about.node(),
                about.subject(),
                spec.metric(),
                spec.where(),
                spec.over(),
                about.labels(),
                value,
                previous,
                (int) figures.count(),
                figures.sum(),
                figures.minimum(),
                figures.maximum(),
                increase,
                (int) figures.changes(),
                (int) failures,
                figures.coverage(),
                freshMembers > 0);
    }

    /** Single events count whole until their readings leave. Only the increase of counters that keep growing is interpolated. */
    private double increase(double counted) {
        if (steady == null) {
            return 0;
        }
        Sample.Pace all = paceOfAll();
        return all != null && all.ongoing() ? steady.until(all.at()) : steady.atRest(counted);
    }

    /**
     * Takes the past of another tally of the same series, unless it has a better one: that of its own period, or more readings.
     *
     * @param shift how far the clock has jumped since the other one was saved
     */
    void adopt(PeriodTally other, long shift, long now) {
        if (exact || other.buckets == null) {
            return;
        }
        boolean samePeriod = other.owner.period == owner.period;
        Buckets past = other.buckets.resampled(owner.period, now, other.lastAt, shift);
        if (!samePeriod
                && buckets != null
                && buckets.figures().count() >= past.figures().count()) {
            return;
        }
        exact = samePeriod;
        buckets = past;
        lastAt = other.lastAt + shift;
        restoredUntil = lastAt;
        lastReport = other.lastReport + shift;
        freshUntil = other.freshUntil + shift;
        nextReadingBy = other.nextReadingBy + shift;
        eventsUntil = other.eventsUntil + shift;
        value = other.value;
        previous = other.previous;
        ended = other.ended;
        hidden = other.hidden;
        if (samePeriod && shift == 0 && other.steady != null && other.buckets.oldest() <= past.oldest()) {
            steady = other.steady.copy();
            steady.advance(past.oldest());
            restoredPace = now > freshUntil ? null : other.paceOfAll();
        } else if (!owner.countsFailures) {
            steady = past.spread(owner.period, lastAt, nextReadingBy - lastReport, owner.spec.total());
        }
        markUnsaved();
        if (contributors != null && other.owner.spec.equals(owner.spec) && shift == 0) {
            contributors = other.contributors;
            contributors.advance(buckets.oldest());
        }
    }

    /** Writes its state, which must not be empty. */
    void write(BinaryWriter out) {
        out.writeSigned(lastAt);
        out.writeSigned(lastReport - lastAt);
        out.writeSigned(freshUntil - lastAt);
        out.writeSigned(nextReadingBy - lastAt);
        out.writeSigned(eventsUntil - lastAt);
        out.writeDouble(value);
        out.writeDouble(previous);
        out.writeByte((ended || owner.spec.total() && allSeriesEnded() ? 1 : 0) | (hidden ? 2 : 0));
        buckets.write(out);
        if (contributors != null) {
            contributors.write(out);
        }
        // it comes last, as earlier releases neither write nor read it
        if (steady != null) {
            steady.write(out);
            Sample.Pace.write(paceOfAll(), out);
        }
    }

    void read(BinaryReader in) {
        lastAt = in.readSigned();
        lastReport = lastAt + in.readSigned();
        freshUntil = lastAt + in.readSigned();
        nextReadingBy = lastAt + in.readSigned();
        eventsUntil = lastAt + in.readSigned();
        value = in.readDouble();
        previous = in.readDouble();
        int flags = in.readByte();
        ended = (flags & 1) != 0;
        hidden = (flags & 2) != 0;
        buckets = Buckets.read(in, owner.period);
        if (contributors != null) {
            contributors = Contributors.read(in, buckets.oldest());
        }
        steady = in.hasMore() ? SteadyIncrease.read(in, owner.period, buckets.oldest()) : null;
        restoredPace = Sample.Pace.read(in, 0);
    }
}
