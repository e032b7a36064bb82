package io.tocsin.evaluate;

import io.tocsin.evaluate.Contributors.Share;
import io.tocsin.evaluate.engine.FilteredFact;
import io.tocsin.evaluate.parse.WindowSpec;
import io.tocsin.model.Statistics;
import io.tocsin.model.Total;
import java.util.Map;

/** The state behind one window, or behind one group of a total. Instants are milliseconds since 1970. */
abstract sealed class Tally extends FilteredFact implements ExpiryWheel.Target permits PeriodTally, PresentTally {
    final Tallies owner;
    About about;

    /** Null for a window. */
    Contributors contributors;

    /** How many series belong to it, and how many of these are fresh. */
    int members;

    int freshMembers;

    /** How many of them have ended. They stay members for as long as the session keeps their last readings. */
    int endedMembers;

    /** When it last got a fresh series after it had none. */
    long freshSince;

    long lastReport;

    /** Until when any of its readings is within its time to live. */
    long freshUntil;

    /** Whether its last series is gone for good, so that no reading is missing. */
    boolean ended;

    /** Whether it is no fact until its next reading: its series are silent for too long, or a person has resolved its alert. */
    boolean hidden;

    /** Whether its fact has to be computed anew. */
    boolean changed;

    boolean removed;

    /** Null while it is no fact. */
    Statistics fact;

    /**
     * What a tally is about.
     *
     * @param id the key of the series of a window, or the {@link Total#group} of a total
     * @param node null if it is about no single node
     */
    record About(String id, String node, String subject, Map<String, String> labels) {}

    Tally(Tallies owner, About about) {
        this.owner = owner;
        this.about = about;
        this.contributors = owner.spec.total() ? new Contributors() : null;
    }

    @Override
    protected final Object forEngine() {
        return fact;
    }

    /** The {@link Statistics#key} of its fact. */
    final String key() {
        WindowSpec spec = owner.spec;
        if (fact != null) {
            return fact.key();
        }
        return spec.total() ? Total.keyOf(spec.metric(), spec.where(), spec.by(), spec.over(), about.id()) : about.id();
    }

    /** Takes the newest reading of a member, whose share is null for a window. */
    abstract void add(Sample sample, Share share, long now);

    /** Notes that a member is no longer fresh, or leaves. */
    abstract void withdraw(Share share, boolean gone);

    final boolean allSeriesEnded() {
        return members > 0 && endedMembers == members;
    }

    /** Whether it has no reading to judge by. */
    abstract boolean isEmpty();

    /** Its fact, if it is not empty. */
    abstract Statistics compute();

    /** Whether what it says now is not due to a reading that is missing. */
    abstract boolean isComplete(long now);

    /** Notes a change that has to be saved; nothing is saved of a total of the present. */
    void markUnsaved() {}

    final void reported(Sample sample) {
        lastReport = Math.max(lastReport, sample.times().receivedAt());
        freshUntil = Math.max(freshUntil, sample.times().freshUntil());
        hidden = false;
        ended = false;
    }

    final Total total(Buckets.Figures figures, double increase, long failures) {
        WindowSpec spec = owner.spec;
        return new Total(
                key(),
                about.node(),
                about.subject(),
                spec.metric(),
                spec.where(),
                spec.by(),
                spec.over(),
                about.id(),
                about.labels(),
                freshMembers,
                figures.count(),
                figures.sum(),
                mean(figures),
                figures.minimum(),
                figures.maximum(),
                increase,
                failures,
                failures / (double) figures.count(),
                figures.coverage(),
                freshMembers > 0,
                contributors.amounts());
    }

    /** Rounding must not take the mean of equal values beyond them. */
    private static double mean(Buckets.Figures figures) {
        return Math.max(figures.minimum(), Math.min(figures.maximum(), figures.sum() / figures.count()));
    }
}
