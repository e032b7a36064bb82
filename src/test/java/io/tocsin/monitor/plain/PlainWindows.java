package io.tocsin.monitor.plain;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Windows and totals as the rule reference describes them, computed anew from a list of all readings. Times are seconds from an
 * instant at which a step of every period begins.
 */
public final class PlainWindows {
    /** The figure below which the increase must not be. */
    public static final String LEAST_INCREASE = "least increase";

    /** The figure above which it must not be. Both are equal unless a counter grew around the start of the period. */
    public static final String MOST_INCREASE = "most increase";

    private final int ttl;
    private final List<Sent> sent = new ArrayList<>();
    private final Map<Series, Sent> newest = new HashMap<>();

    /** A series; the pool is empty if it has no such label. A node that is gone and comes back is another generation. */
    public record Series(String metric, String node, String pool, int generation) {}

    /**
     * A reading.
     *
     * @param grown how much its counter has truly grown since the reading before, or 1 for a failed check
     * @param grownLately the part of that since the last sample, which may have been lost
     * @param before the reading before; null for the first
     */
    public record Sent(Series series, int second, double value, double grown, double grownLately, Sent before) {}

    /** With the time to live of all readings. */
    public PlainWindows(int ttl) {
        this.ttl = ttl;
    }

    public void add(Series series, int second, double value, double grown, double grownLately) {
        Sent one = new Sent(series, second, value, grown, grownLately, newest.get(series));
        sent.add(one);
        newest.put(series, one);
    }

    /** Ends the series of a node. */
    public void end(String node) {
        newest.keySet().removeIf(series -> series.node.equals(node));
    }

    /** Whether a series has not ended. */
    public boolean goesOn(Series series) {
        return newest.containsKey(series);
    }

    /** The figures of each window by {@code node/pool}. */
    public Map<String, Map<String, Double>> windows(Predicate<Series> where, int period, int now) {
        Map<String, Map<String, Double>> windows = new TreeMap<>();
        newest.forEach((series, last) -> {
            List<Sent> all =
                    sent.stream().filter(one -> one.series.equals(series)).toList();
            List<Sent> within = within(all, period, now);
            if (where.test(series) && !within.isEmpty()) {
                Map<String, Double> figures = overPeriod(all, period, now);
                figures.put("value", last.value);
                figures.put("previous", last.before == null ? Double.NaN : last.before.value);
                figures.put("changes", (double) within.stream()
                        .filter(one -> follows(one, period) && one.value != one.before.value)
                        .count());
                figures.put("series", isFresh(last, now) ? 1.0 : 0);
                windows.put(series.node + "/" + series.pool, figures);
            }
        });
        return windows;
    }

    /** The figures of each group of a total; the period is 0 for the present. */
    public Map<String, Map<String, Double>> totals(
            Predicate<Series> where, Function<Series, String> by, int period, int now) {
        Map<String, Map<String, Double>> totals = new TreeMap<>();
        sent.stream()
                .filter(one -> where.test(one.series))
                .collect(Collectors.groupingBy(one -> by.apply(one.series)))
                .forEach((group, all) -> {
                    List<Sent> fresh = all.stream()
                            .filter(one -> newest.get(one.series) == one && isFresh(one, now))
                            .toList();
                    if (!(period == 0 ? fresh : within(all, period, now)).isEmpty()) {
                        Map<String, Double> figures = period == 0 ? ofValues(fresh) : overPeriod(all, period, now);
                        figures.put("series", (double) fresh.size());
                        totals.put(group, figures);
                    }
                });
        return totals;
    }

    private boolean isFresh(Sent one, int now) {
        return now < one.second + ttl;
    }

    private static boolean follows(Sent one, int period) {
        return one.before != null && one.second - one.before.second <= period;
    }

    /** A reading stays for the period after the end of its step. */
    private static List<Sent> within(List<Sent> all, int period, int now) {
        int step = period / 30;
        return all.stream()
                .filter(one -> Math.ceil(one.second / (double) step) * step + period > now)
                .toList();
    }

    private Map<String, Double> overPeriod(List<Sent> all, int period, int now) {
        List<Sent> within = within(all, period, now);
        Map<String, Double> figures = ofValues(within);
        if (all.get(0).series.metric.equals("requests_per_second")) {
            // what grew around the start of the period counts in part, and everything else wholly or not at all
            int start = now - period;
            int step = period / 30;
            figures.put(LEAST_INCREASE, grown(all, period, one -> grewSince(one, period) >= start + step));
            figures.put(MOST_INCREASE, grown(all, period, one -> one.second > start - ttl - step));
        }
        double covered = 0;
        for (int i = Math.max(1, all.size() - within.size()); i < all.size(); i++) {
            int gap = all.get(i).second - all.get(i - 1).second;
            covered += gap <= ttl ? gap : 0;
        }
        figures.put("coverage", Math.min(1, covered / period));
        return figures;
    }

    private static int grewSince(Sent one, int period) {
        return follows(one, period) ? Math.min(one.before.second, one.second - 1) : one.second - 1;
    }

    private static double grown(List<Sent> all, int period, Predicate<Sent> counts) {
        return all.stream()
                .filter(counts)
                .mapToDouble(one -> follows(one, period) ? one.grown : one.grownLately)
                .sum();
    }

    private static Map<String, Double> ofValues(List<Sent> some) {
        DoubleSummaryStatistics values = some.stream().mapToDouble(Sent::value).summaryStatistics();
        double failures = some.stream()
                .filter(one -> one.series.metric.equals("health_check") && one.value == 0)
                .count();
        return new TreeMap<>(Map.of(
                "count", (double) values.getCount(),
                "sum", values.getSum(),
                "mean", values.getAverage(),
                "minimum", values.getMin(),
                "maximum", values.getMax(),
                "failures", failures,
                "failureShare", failures / values.getCount()));
    }
}
