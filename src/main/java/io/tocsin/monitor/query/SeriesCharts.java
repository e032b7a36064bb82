package io.tocsin.monitor.query;

import io.tocsin.evaluate.FactLookup;
import io.tocsin.evaluate.rules.ReadMetrics;
import io.tocsin.model.Alert;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Trend;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.query.ChartLimit.Rank;
import io.tocsin.tracking.ActiveFinding;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The charts of one cluster. They are sampled from the newest readings at intervals, so an incoming reading costs
 * nothing. Series get a chart by their {@link Rank}; a series that has not reported for an hour loses it.
 */
final class SeriesCharts {
    /** Samples in a chart: one hour. */
    static final int SLOTS = 240;

    /** In large clusters only every fourth sample looks for new series, which takes a scan of all readings. */
    private static final int SCAN_EVERY = 4;

    /** After so many samples, series without a chart try again in any case. */
    private static final int RETRY_EVERY = 20;

    private static final int SMALL_CLUSTER = 5_000;

    private final Map<String, SeriesChart> charts = new HashMap<>();
    private final long[] sampleTimes = new long[SLOTS];
    private final ChartLimit.Share limit;
    private final WindowCharts windows;
    private String ruleHash = "";
    /** As of the last sample; null before the first. */
    private ReadMetrics read;

    private long sample = -1;
    private long seriesWithoutChart;

    /** The fresh series that had nothing to draw at the last scan, such as the health of a component. */
    private long seriesWithoutFigure;

    private boolean scanIsDue;
    private long scans;

    SeriesCharts(ChartLimit.Share limit) {
        this.limit = limit;
        this.windows = new WindowCharts(limit);
    }

    /** Adds the present readings and the limits in the present findings. */
    void sample(ClusterMonitor monitor, Instant now) {
        if (sample < 0) {
            sample = beginAnHourBefore(now);
        }
        sample++;
        sampleTimes[(int) (sample % SLOTS)] = now.toEpochMilli();
        FactLookup lookup = monitor.session().lookup();
        ReadMetrics readBefore = read;
        read = monitor.session().rules().readMetrics();
        boolean otherRules = read != readBefore;
        int charted = sampleCharts(lookup, otherRules);
        windows.sample(monitor, sample);
        scanIsDue |= otherRules;
        if (needsScan(monitor.session().size(), charted)) {
            scan(lookup);
        }
        addLimits(monitor);
        if (Arrays.stream(Rank.values()).anyMatch(limit::isExceeded)) {
            seriesWithoutChart += removeIf(chart -> limit.isExceeded(chart.rank));
        }
    }

    /** Does all that a chart needs in one visit, as it costs most to fetch it from memory. Returns how many still have their series. */
    private int sampleCharts(FactLookup lookup, boolean otherRules) {
        int charted = 0;
        for (Iterator<Map.Entry<String, SeriesChart>> all = charts.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<String, SeriesChart> entry = all.next();
            SeriesChart chart = entry.getValue();
            Reading newest = lookup.reading(entry.getKey());
            chart.sample(newest != null && SeriesChart.hasFigure(newest) ? newest : null, sample);
            if (chart.isEmpty(sample)) {
                all.remove();
                limit.release(chart.rank, 1);
            } else {
                chart.ownRank = otherRules ? null : chart.ownRank;
                updateRank(chart);
                charted += newest == null ? 0 : 1;
            }
        }
        return charted;
    }

    /** A large cluster is not scanned while each of its series has a chart, has no figure or was refused a chart, and there is still no room. */
    private boolean needsScan(int series, int charted) {
        if (series <= SMALL_CLUSTER) {
            return true;
        }
        long uncharted = seriesWithoutChart + seriesWithoutFigure;
        scanIsDue |= series != charted + uncharted
                || seriesWithoutChart > 0 && limit.hasRoom(Rank.RAW)
                || uncharted > 0 && sample % RETRY_EVERY == 0;
        return scanIsDue && sample % SCAN_EVERY == 0;
    }

    private void scan(FactLookup lookup) {
        scanIsDue = false;
        scans++;
        seriesWithoutChart = 0;
        seriesWithoutFigure = 0;
        Consumer<Reading> add = one -> {
            if (SeriesChart.hasFigure(one)) {
                seriesWithoutChart += addChart(one, rank(one), lookup) ? 0 : 1;
            } else if (one.fresh() && !charts.containsKey(one.key())) {
                seriesWithoutFigure++;
            }
        };
        lookup.eachRead(add);
        lookup.eachUnread(add);
    }

    /** The rank of a series without an alert. Whatever is scraped has the label {@code job}. */
    private Rank rank(Reading reading) {
        if (reading instanceof Metric metric
                && !read.contains(metric.name())
                && metric.labels().containsKey("job")
                && !metric.head().isQueried()) {
            return Rank.RAW;
        }
        return reading instanceof ResourceUsage ? Rank.USAGE : Rank.READ;
    }

    private void updateRank(SeriesChart chart) {
        if (chart.ownRank == null) {
            chart.readByRules = !(chart.latest() instanceof Metric metric) || read.contains(metric.name());
            chart.ownRank = rank(chart.latest());
        }
        Rank rank = chart.showsAlert(sample) ? Rank.ALERT : chart.ownRank;
        if (rank != chart.rank) {
            limit.move(chart.rank, rank);
            chart.rank = rank;
        }
    }

    /** Removes charts and frees their places, one by one. Returns how many. */
    private int removeIf(Predicate<SeriesChart> unwanted) {
        int before = charts.size();
        for (Iterator<SeriesChart> all = charts.values().iterator(); all.hasNext(); ) {
            SeriesChart chart = all.next();
            if (unwanted.test(chart)) {
                all.remove();
                limit.release(chart.rank, 1);
            }
        }
        return before - charts.size();
    }

    /** Gives the slots before the first sample their times, for readings that arrive late. */
    private int beginAnHourBefore(Instant now) {
        for (int slot = 0; slot < SLOTS; slot++) {
            sampleTimes[slot] = now.minus(RecentHistory.SAMPLE_EVERY.multipliedBy(SLOTS - slot))
                    .toEpochMilli();
        }
        return SLOTS - 1;
    }

    /** Adds readings of the last hour that arrived late, where no sample was taken. */
    void addPast(List<Reading> readings) {
        for (Reading reading : readings) {
            long slot = SeriesChart.hasFigure(reading) ? sampleAfter(reading.timestamp()) : -1;
            if (slot >= 0) {
                SeriesChart chart = charts.get(reading.key());
                if (chart == null && limit.reserve(rank(reading))) {
                    charts.put(reading.key(), new SeriesChart(reading, SLOTS, slot, rank(reading)));
                } else if (chart != null) {
                    chart.addPast(reading, slot);
                }
            }
        }
    }

    /** The first sample that was taken at an instant or later; -1 if there is none or it was more than an hour ago. */
    private long sampleAfter(Instant at) {
        long time = at.toEpochMilli();
        long first = Math.max(0, sample - SLOTS + 1);
        if (sample < 0 || time > sampleTimes[(int) (sample % SLOTS)] || time < sampleTimes[(int) (first % SLOTS)]) {
            return -1;
        }
        long last = sample;
        while (first < last) {
            long middle = (first + last) / 2;
            if (sampleTimes[(int) (middle % SLOTS)] < time) {
                first = middle + 1;
            } else {
                last = middle;
            }
        }
        return first;
    }

    /** Begins the chart of a series if it needs one; false if there is no room for it. */
    private boolean addChart(Reading any, Rank rank, FactLookup lookup) {
        // a reading that is not fresh was restored, and its time of arrival is uncertain
        if (!SeriesChart.hasFigure(any) || !any.fresh() || charts.containsKey(any.key())) {
            return true;
        }
        boolean fits = limit.reserve(rank);
        if (fits) {
            SeriesChart chart = new SeriesChart(lookup.reading(any.key()), SLOTS, sample, rank);
            charts.put(any.key(), chart);
            updateRank(chart);
        }
        return fits;
    }

    private void addLimits(ClusterMonitor monitor) {
        String hash = monitor.session().rules().hash();
        if (!hash.equals(ruleHash)) {
            ruleHash = hash;
            charts.values().forEach(SeriesChart::clearLimits);
        }
        for (Alert alert : monitor.openAlerts()) {
            for (ActiveFinding standing : monitor.session().findings(alert.key())) {
                seriesOf(standing)
                        .forEach(key -> addAlert(key, alert, monitor.session().lookup()));
                if (standing.finding().limit() != null && standing.finding().value() != null) {
                    standing.facts().forEach(fact -> addLimit(standing, fact));
                }
            }
        }
    }

    private void addAlert(String series, Alert alert, FactLookup lookup) {
        if (lookup.contains(series)) {
            addChart(lookup.reading(series), Rank.ALERT, lookup);
        }
        SeriesChart chart = charts.get(series);
        if (chart != null) {
            chart.addAlert(alert.key(), sample);
            updateRank(chart);
        }
    }

    /**
     * The keys of the series that a finding is about: those whose figure is its value, else the only one that its rule matched.
     * The figure of a health check is its duration, which says nothing about why it fails.
     */
    private static List<String> seriesOf(ActiveFinding standing) {
        Double value = standing.finding().value();
        Set<String> withValue = new HashSet<>();
        Set<String> matched = new HashSet<>();
        for (Object fact : standing.facts()) {
            if (fact instanceof Trend trend) {
                matched.add(trend.key());
                if (value != null && trend.value() == value) {
                    withValue.add(trend.key());
                }
            } else if (fact instanceof Reading reading && SeriesChart.hasFigure(reading)) {
                if (!(reading instanceof HealthCheck)) {
                    matched.add(reading.key());
                }
                if (value != null && reading.figure() == value) {
                    withValue.add(reading.key());
                }
            }
        }
        return List.copyOf(withValue.isEmpty() && matched.size() == 1 ? matched : withValue);
    }

    /** A rule may match several series; its limit belongs to the one whose figure is the finding's value. */
    private void addLimit(ActiveFinding standing, Object fact) {
        if (fact instanceof Reading reading
                && reading.figure() == standing.finding().value()) {
            SeriesChart chart = charts.get(reading.key());
            if (chart != null) {
                chart.addLimit(standing);
            }
        }
    }

    /** How many series have no chart because of the limit. */
    long seriesWithoutChart() {
        return seriesWithoutChart;
    }

    /** How often all readings were scanned for series without a chart. */
    long scans() {
        return scans;
    }

    void close() {
        removeIf(any -> true);
        windows.close();
        seriesWithoutChart = 0;
    }

    /**
     * Copies a page of charts. The returned supplier encodes it and may be called on any thread.
     *
     * @param request {@code {node?, type?, since_ms, after?, limit}}, or {@code {alert_id, since_ms}}
     */
    Supplier<JsonObject> page(JsonObject request, Instant now) {
        long oldest = now.toEpochMilli() - request.getLong("since_ms");
        if (request.getString("alert_id") != null) {
            JsonArray ofAlert = windows.json(request.getString("alert_id"), sampleTimes, oldest, sample);
            return () -> new JsonObject().put("series", ofAlert).putNull("next_cursor");
        }
        String node = request.getString("node");
        String type = request.getString("type");
        String after = request.getString("after", "");
        int size = request.getInteger("limit");
        List<SeriesChart> found = charts.values().stream()
                .filter(chart -> chart.cursor().compareTo(after) > 0)
                .filter(chart -> node == null || node.equals(chart.latest().node()))
                .filter(chart -> type == null || type.equals(chart.latest().type()))
                .sorted(Comparator.comparing(SeriesChart::cursor))
                .limit(size + 1L)
                .toList();
        String next = found.size() > size ? found.get(size - 1).cursor() : null;
        List<SeriesChart.Snapshot> page = found.stream()
                .limit(size)
                .sorted(Comparator.comparing(chart -> chart.latest().key()))
                .map(SeriesChart::snapshot)
                .toList();
        long[] times = sampleTimes.clone();
        long last = sample;
        return () -> {
            JsonArray series = new JsonArray();
            page.forEach(chart -> series.add(chart.json(times, oldest, last)));
            return new JsonObject().put("series", series).put("next_cursor", next);
        };
    }
}
