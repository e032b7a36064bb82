package io.tocsin.model;

/**
 * The two samples of a counter that a rate was computed from. A {@link Window} adds up the counter itself, so its increase is
 * exact even if readings are lost or repeated.
 *
 * @param from the earlier sample
 * @param to the later sample
 * @param kind how the samples relate to those of other readings
 */
public record CounterStep(double from, double to, Kind kind) {
    /** A counter that appears with more than this has a past, as when a part of an exporter works again. */
    @Limit("value with which a new counter of a known target counts as an increase")
    private static final int MAX_FIRST_VALUE = 1000;

    /** A counter that keeps more than this share of its value when it falls was corrected, and not reset. */
    private static final double CORRECTED_ABOVE = 0.9;

    /** How the samples of a step relate to those of other readings. Recordings have the position of each constant. */
    public enum Kind {
        /** They are values of the counter, and nothing is known of what came before them. */
        CUMULATIVE,
        /** They are the first two values of a counter that its target did not have before, so it began at zero. */
        APPEARED,
        /** The source tells increases only, so the step begins at zero and is independent of others. */
        DELTA
    }

    /** Two values of a counter, which may be the first two of one that is new on a target that was known before. */
    public static CounterStep of(double from, double to, boolean appeared) {
        return new CounterStep(from, to, appeared && from <= MAX_FIRST_VALUE ? Kind.APPEARED : Kind.CUMULATIVE);
    }

    /** An increase that the source has told as such. */
    public static CounterStep delta(double increase) {
        return new CounterStep(0, Math.max(0, increase), Kind.DELTA);
    }

    /**
     * How much a counter grew between two samples, for a rate. It begins at zero again when its source restarts.
     *
     * @return NaN if it cannot be told: there is no sample before, or the counter stepped back by less than half, which may be
     *     a correction
     */
    public static double increase(double before, double now) {
        if (now >= before) {
            return now - before;
        }
        return now <= before / 2 ? now : Double.NaN;
    }

    /** How much the counter grew between the two samples. */
    public double increase() {
        return to >= from ? to - from : to;
    }

    /** The milliseconds between the two samples, given the rate a second that they have made; 0 if that is zero. */
    public double millisAt(double rate) {
        return rate <= 0 ? 0 : increase() / rate * 1000;
    }

    /**
     * How much a counter grew between two samples, for a sum. A rate can skip a doubtful sample, but a sum would lose its events,
     * so only a step back by less than a tenth is a correction here.
     *
     * @return 0 after a correction, or if there is no sample before
     */
    public static double growth(double before, double now) {
        if (now >= before) {
            return now - before;
        }
        return now <= before * CORRECTED_ABOVE ? now : 0;
    }

    /**
     * How much the counter grew since an earlier reading, whichever readings came between them.
     *
     * @param known the {@link #to} of that reading, which is not newer than {@link #from}; NaN if there is none
     */
    public double increaseSince(double known) {
        if (kind == Kind.DELTA || Double.isNaN(known)) {
            return kind == Kind.APPEARED ? from + increase() : increase();
        }
        boolean corrected = from < known && from > known * CORRECTED_ABOVE;
        return corrected && to >= known ? to - known : growth(known, from) + increase();
    }
}
