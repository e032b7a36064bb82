package io.tocsin.sources;

import io.tocsin.model.CounterStep;

/**
 * Turns the samples of one counter into rates, whether they are scraped, pushed or written in a scenario. Instants are milliseconds
 * since 1970. Not thread-safe.
 */
public final class CounterRate {
    /**
     * Samples of one series that are closer than this are one sample: that of two senders, or a repeated one. A rate over a shorter
     * time would be noise.
     */
    public static final long CLOSEST_MS = 500;

    private static final String TOTAL = "_total";

    private double last = Double.NaN;

    /** The sample before the last. */
    private double before = Double.NaN;

    /** Whether these are the first two samples of a counter that is new on its target. */
    private boolean appeared;

    /** Whether the samples are sums of the increases that the source tells. */
    private boolean summed;

    private double lastRate = Double.NaN;
    private long lastAt;

    /** Whether a name is that of a counter by Prometheus' convention. */
    public static boolean isCounter(String name) {
        return name.endsWith(TOTAL);
    }

    /** The name of the rate of a counter: {@code requests_per_second} for {@code requests_total}. */
    public static String nameOf(String counter) {
        return (isCounter(counter) ? counter.substring(0, counter.length() - TOTAL.length()) : counter) + "_per_second";
    }

    /** Says, before the first sample, that the counter is new on a target which was known without it, and so began at zero. */
    public void appeared() {
        appeared = true;
    }

    /**
     * Takes a sample.
     *
     * @return the increase a second; NaN if there is none. A repeated sample has the same one again, as its request may have failed
     */
    public double take(double value, long at) {
        if (at == lastAt && value == last) {
            return lastRate;
        }
        if (at < lastAt + CLOSEST_MS || !Double.isFinite(value)) {
            return Double.NaN;
        }
        lastRate = CounterStep.increase(last, value) * 1000 / (at - lastAt);
        appeared &= Double.isNaN(before);
        before = last;
        last = value;
        lastAt = at;
        return lastRate;
    }

    /** The samples behind the last rate. */
    public CounterStep step() {
        return summed ? CounterStep.delta(last - before) : CounterStep.of(before, last, appeared);
    }

    /**
     * The next sample of a counter that is told as its increases. One that is repeated, as its request may have failed, counts once.
     *
     * @param since when the increase began; 0 if unknown
     * @param at when it ended
     */
    public double sum(double increase, long since, long at) {
        summed = true;
        if (at == lastAt && !Double.isNaN(last)) {
            return last;
        }
        if (since > lastAt) {
            last = Double.isNaN(last) ? 0 : last;
            lastAt = since;
        }
        return Double.isNaN(last) ? increase : last + increase;
    }

    /** Forgets the samples so far. */
    public void end() {
        last = Double.NaN;
        appeared = false;
    }
}
