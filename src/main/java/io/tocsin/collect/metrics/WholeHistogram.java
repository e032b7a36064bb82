package io.tocsin.collect.metrics;

import io.tocsin.model.CounterStep;
import io.tocsin.sources.CounterRate;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** A histogram whose buckets arrive together. Thread-safe. */
final class WholeHistogram implements ReadingSource {
    private final DistributionReadings readings;
    private final boolean countIsGauge;
    private final boolean sumIsGauge;

    /** The newest sample, and the one before it. */
    private Sample last = new Sample(new long[0], 0, 0);

    private Sample before = last;

    /** Whether these are the first two samples of a histogram that is new on its target. */
    private boolean appeared;

    /** @param counts for each bound the number of observations up to it, and then of all; empty if there is no sample */
    private record Sample(long[] counts, double sum, long at) {}

    /** A count or sum that a mapping lists under {@code gauges} becomes a reading as it is. */
    WholeHistogram(DistributionReadings readings, boolean countIsGauge, boolean sumIsGauge) {
        this.readings = readings;
        this.countIsGauge = countIsGauge;
        this.sumIsGauge = sumIsGauge;
    }

    synchronized void appeared() {
        appeared = true;
    }

    synchronized void add(double[] bounds, long[] counts, double sum, long at, boolean delta, SampleBatch batch) {
        // it has the same readings again, as its request may have failed
        boolean repeated = at == last.at && Arrays.equals(counts, last.counts);
        if (!repeated && at < last.at + CounterRate.CLOSEST_MS) {
            return;
        }
        if (!repeated) {
            appeared &= before.counts.length == 0;
            before = last;
            last = new Sample(counts.clone(), sum, at);
        }
        int all = bounds.length;
        if (countIsGauge) {
            readings.plain("_count", counts[all], at, batch);
        }
        if (sumIsGauge && Double.isFinite(sum)) {
            readings.plain("_sum", sum, at, batch);
        }
        boolean known = before.counts.length == counts.length;
        boolean restarted = known && counts[all] < before.counts[all];
        if (!delta && !known) {
            return;
        }
        double[] increases = new double[all + 1];
        for (int i = 0; i <= all; i++) {
            increases[i] = delta || restarted ? counts[i] : counts[i] - before.counts[i];
        }
        if (known) {
            CounterStep counted = delta
                    ? CounterStep.delta(increases[all])
                    : CounterStep.of(counts[all] - increases[all], counts[all], appeared);
            readings.rate(counted, at - before.at, at, batch);
            if (readings.keepsBuckets()) {
                List<CounterStep> steps = IntStream.range(0, all)
                        .mapToObj(i -> new CounterStep(counts[i] - increases[i], counts[i], counted.kind()))
                        .toList();
                readings.buckets(bounds, steps, at - before.at, at, batch);
            }
        }
        double added = delta || restarted ? sum : sum - before.sum;
        if (increases[all] > 0 && all > 0) {
            double[] upperBounds = Arrays.copyOf(bounds, all + 1);
            upperBounds[all] = Double.POSITIVE_INFINITY;
            readings.percentiles(upperBounds, increases, added, at, batch);
        } else if (increases[all] > 0) {
            readings.average(added, increases[all], at, batch);
        }
    }

    /** Forgets the samples so far. */
    synchronized void end() {
        appeared = false;
        last = new Sample(new long[0], 0, last.at);
        before = last;
    }

    @Override
    public Object id() {
        return keys().get(0);
    }

    @Override
    public Origin origin() {
        return readings.origin();
    }

    @Override
    public synchronized List<String> keys() {
        return readings.keys();
    }

    @Override
    public synchronized boolean hasGivenAll() {
        return readings.hasGivenAll();
    }
}
