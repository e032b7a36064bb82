package io.tocsin.bench.process;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** A snapshot of {@code /metrics}. */
public final class Metrics {
    private static final String LIMIT = "le=\"";

    private final Map<String, Double> samples = new HashMap<>();

    Metrics(String text) {
        text.lines().filter(line -> !line.startsWith("#")).forEach(line -> {
            int value = line.lastIndexOf(' ');
            samples.put(line.substring(0, value), Double.parseDouble(line.substring(value + 1)));
        });
    }

    /** The sum of all samples whose name, with its labels, begins with a prefix. */
    public double sum(String prefix) {
        return sum(prefix, "");
    }

    /** The same for those that also have a label, such as {@code severity="critical"}. */
    public double sum(String prefix, String label) {
        return samples.entrySet().stream()
                .filter(one -> one.getKey().startsWith(prefix) && one.getKey().contains(label))
                .mapToDouble(Map.Entry::getValue)
                .sum();
    }

    /** The growth of that sum since an earlier snapshot. */
    public double since(Metrics before, String prefix) {
        return sum(prefix) - before.sum(prefix);
    }

    /**
     * A quantile of the durations that a histogram recorded since an earlier snapshot, interpolated within a bucket;
     * milliseconds.
     *
     * @param name of the histogram, such as {@code tocsin_evaluation_delay_seconds}
     * @param part such as 0.99
     */
    public double millis(Metrics before, String name, double part) {
        TreeMap<Double, Double> counts = new TreeMap<>();
        samples.forEach((line, count) -> {
            if (line.startsWith(name + "_bucket")) {
                int from = line.indexOf(LIMIT) + LIMIT.length();
                String limit = line.substring(from, line.indexOf('"', from));
                double most = limit.equals("+Inf") ? Double.POSITIVE_INFINITY : Double.parseDouble(limit);
                counts.merge(most, count - before.samples.getOrDefault(line, 0.0), Double::sum);
            }
        });
        double wanted =
                counts.isEmpty() ? Double.NaN : part * counts.lastEntry().getValue();
        double least = 0;
        double below = 0;
        for (Map.Entry<Double, Double> bucket : counts.entrySet()) {
            if (bucket.getValue() >= wanted && bucket.getValue() > below) {
                double most = bucket.getKey().isInfinite() ? least : bucket.getKey();
                return 1000 * (least + (most - least) * (wanted - below) / (bucket.getValue() - below));
            }
            least = bucket.getKey();
            below = bucket.getValue();
        }
        return Double.NaN;
    }
}
