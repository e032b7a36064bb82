package io.tocsin.bench;

import java.util.List;

/** Adds quantiles of durations to a measurement. */
public final class Quantiles {
    public static final String P50 = "p50_ms";
    public static final String P90 = "p90_ms";
    public static final String P99 = "p99_ms";
    public static final String MAX = "max_ms";

    private Quantiles() {}

    /**
     * Adds the median, 90 %, 99 % and the maximum, by nearest rank: with fewer than a hundred durations 99 % is the
     * maximum.
     */
    public static Measurement of(List<Double> millis, Measurement result) {
        return millis.isEmpty()
                ? result
                : result.with(P50, quantile(millis, 0.5))
                        .with(P90, quantile(millis, 0.9))
                        .with(P99, quantile(millis, 0.99))
                        .with(MAX, quantile(millis, 1));
    }

    public static double median(List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        int half = sorted.size() / 2;
        return sorted.size() % 2 == 1 ? sorted.get(half) : (sorted.get(half - 1) + sorted.get(half)) / 2;
    }

    private static double quantile(List<Double> values, double part) {
        List<Double> sorted = values.stream().sorted().toList();
        return sorted.get(Math.max(0, (int) Math.ceil(part * sorted.size()) - 1));
    }
}
