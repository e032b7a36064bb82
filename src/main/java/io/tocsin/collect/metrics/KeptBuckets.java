package io.tocsin.collect.metrics;

import io.tocsin.model.CounterStep;
import io.tocsin.model.Metric;
import io.tocsin.sources.CounterRate;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The buckets of the histograms of one name that a mapping keeps as counters. Their readings come with that of the histogram's
 * count, so a rule that divides one by the other never compares different scrapes. Thread-safe.
 */
final class KeptBuckets {
    private static final Logger LOG = LoggerFactory.getLogger(KeptBuckets.class);

    /** Bounds that differ by less than this share are the same, since a change of the unit may have rounded one. */
    private static final double TOLERANCE = 1e-9;

    private final String histogram;
    private final String metric;
    private final List<Double> wanted;
    private final AtomicBoolean warned = new AtomicBoolean();

    private KeptBuckets(String histogram, List<Double> wanted) {
        this.histogram = histogram;
        this.metric = CounterRate.nameOf(histogram + "_bucket");
        this.wanted = wanted;
    }

    /** Null if no bucket of that histogram is kept. */
    static KeptBuckets of(String histogram, ExporterSettings settings) {
        List<Double> bounds = settings.buckets().stream()
                .filter(bucket -> bucket.histogram().equals(histogram))
                .map(ExporterSettings.Bucket::bound)
                .distinct()
                .toList();
        return bounds.isEmpty() ? null : new KeptBuckets(histogram, bounds);
    }

    /**
     * Adds the readings of one histogram.
     *
     * @param bounds the upper bounds of all its buckets
     * @param steps how each of them has grown
     * @param millis the time since the sample before
     */
    void read(Origin origin, double[] bounds, List<CounterStep> steps, long millis, long at, SampleBatch batch) {
        for (double bound : wanted) {
            int index = indexOf(bound, bounds);
            if (index < 0) {
                warnOnce(bound, bounds);
                continue;
            }
            CounterStep step = steps.get(index);
            double rate = CounterStep.increase(step.from(), step.to()) * 1000 / millis;
            if (Double.isFinite(rate)) {
                batch.addReading(new Metric(
                        labelled(origin, bound).head(batch.observed(at), batch.receivedAt(), batch.ttl(), null),
                        metric,
                        rate,
                        step));
            }
        }
    }

    /** The keys of the readings of one histogram. */
    List<String> keys(Origin origin) {
        return wanted.stream()
                .map(bound -> new Metric(labelled(origin, bound).head(), metric, 0).key())
                .toList();
    }

    private static int indexOf(double bound, double[] bounds) {
        for (int i = 0; i < bounds.length; i++) {
            if (Math.abs(bounds[i] - bound) <= TOLERANCE * Math.abs(bound)) {
                return i;
            }
        }
        return -1;
    }

    private void warnOnce(double bound, double[] bounds) {
        if (warned.compareAndSet(false, true)) {
            LOG.warn(
                    "a mapping keeps the bucket le={} of {}, but that histogram has only the bounds {}",
                    text(bound),
                    histogram,
                    Arrays.stream(bounds)
                            .filter(Double::isFinite)
                            .mapToObj(KeptBuckets::text)
                            .toList());
        }
    }

    private static Origin labelled(Origin origin, double bound) {
        Map<String, String> labels = new HashMap<>(origin.labels());
        labels.put("le", text(bound));
        return new Origin(origin.cluster(), origin.node(), labels, origin.infoLabels());
    }

    /** Exporters write one second as {@code 1} or {@code 1.0}, and a rule should match both. */
    private static String text(double bound) {
        return BigDecimal.valueOf(bound).stripTrailingZeros().toPlainString();
    }
}
