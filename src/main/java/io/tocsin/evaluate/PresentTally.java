package io.tocsin.evaluate;

import io.tocsin.evaluate.Contributors.Share;
import io.tocsin.evaluate.engine.ExactSum;
import io.tocsin.model.Statistics;
import java.util.TreeMap;

/** A group of a total of the present: the newest value of each fresh series. A new value replaces only that of its own series. */
final class PresentTally extends Tally {
    private final ExactSum sum = new ExactSum();

    /** How many series have each value. */
    private final TreeMap<Double, Integer> values = new TreeMap<>();

    private int count;

    /** Whether a series has fallen silent since the last reading of any of them. */
    private boolean shrunk;

    PresentTally(Tallies owner, About about) {
        super(owner, about);
    }

    @Override
    void add(Sample sample, Share share, long now) {
        reported(sample);
        shrunk = false;
        if (share.amount != sample.value()) {
            count(share.amount, -1);
            share.amount = sample.value();
            count(share.amount, 1);
        }
        if (owner.countsFailures && share.amount != 0) {
            // of health checks, people want to know those that fail
            contributors.remove(share);
        } else {
            contributors.offer(share, sample.reading());
        }
    }

    @Override
    void withdraw(Share share, boolean gone) {
        shrunk |= !gone && !Double.isNaN(share.amount);
        count(share.amount, -1);
        share.amount = Double.NaN;
        contributors.remove(share);
    }

    private void count(double value, int sign) {
        if (!Double.isNaN(value)) {
            count += sign;
            sum.add(value, 1, sign);
            values.merge(value, sign, (before, more) -> before + more == 0 ? null : Integer.valueOf(before + more));
        }
    }

    @Override
    boolean isEmpty() {
        return count == 0;
    }

    @Override
    boolean isComplete(long now) {
        return !shrunk;
    }

    @Override
    Statistics compute() {
        return total(
                new Buckets.Figures(count, sum.dividedBy(1), values.firstKey(), values.lastKey(), 0, 0, 1),
                Double.NaN,
                owner.countsFailures ? values.getOrDefault(0.0, 0) : 0);
    }
}
