package io.tocsin.evaluate;

import io.tocsin.evaluate.engine.ExactSum;

/**
 * The fresh series of a total whose newest readings show an increase. Each is read at its own instants, so what the total knows ends
 * at another time for each. Their mean, weighted by the rates, is the one end of the period with which steady counters add up to
 * exactly one period's increase. A reading replaces only the part of its own series.
 */
final class GrowingCounters {
    private final ExactSum rates = new ExactSum();
    private final ExactSum weightedInstants = new ExactSum();
    private int ongoing;

    /** Replaces the pace of one series; null stands for a series that is not growing or not fresh. */
    void replace(Sample.Pace before, Sample.Pace now) {
        count(before, -1);
        count(now, 1);
    }

    private void count(Sample.Pace pace, int sign) {
        if (pace != null) {
            rates.add(pace.perMilli(), 1, sign);
            weightedInstants.add(pace.perMilli() * pace.at(), 1, sign);
            ongoing += pace.ongoing() ? sign : 0;
        }
    }

    /** Their pace together; null unless one of them keeps growing. */
    Sample.Pace pace() {
        if (ongoing == 0) {
            return null;
        }
        double rate = rates.dividedBy(1);
        double at = weightedInstants.dividedBy(1) / rate;
        return Double.isFinite(at) ? new Sample.Pace(rate, Math.round(at), true) : null;
    }
}
