package io.tocsin.monitor.query;

import io.tocsin.evaluate.exceptions.AppliedExceptions;
import io.tocsin.model.AlertKey;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.Metric;
import io.tocsin.model.MetricAlert;
import io.tocsin.model.Reading;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.ThroughputMetric;
import io.tocsin.model.Wire;
import io.tocsin.monitor.query.ChartLimit.Rank;
import io.tocsin.tracking.ActiveFinding;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The figures of one series over the last hour, one slot for each sample, and the limits of the rules that found it at
 * fault.
 */
final class SeriesChart {
    private static final int MAX_LIMITS = 8;
    private static final int MAX_ALERTS = 8;

    /** By the name of the rule, in their order. Nearly all charts have none, and share the empty map. */
    private Map<String, JsonObject> limits = Map.of();

    /** The keys of the alerts that are or were about this series, the latest last. */
    private List<AlertKey> alerts = List.of();

    private final ChartFigures figures;
    private final long keyHash;

    /** A reading with the present labels. Its figure and times may be outdated. */
    private Reading latest;

    private long receivedSecond;
    private int receivedNano;
    private long latestSample;
    /** The first sample at which its last alert is more than an hour ago. */
    private long alertShownUntil;

    /** The rank under which the budget counts it. */
    Rank rank;

    /** Its rank without an alert; null if that has to be worked out again. */
    Rank ownRank;

    /** Whether a rule reads the series, as of the last sample. */
    boolean readByRules;

    /** Begins a chart with its first reading. */
    SeriesChart(Reading first, int slots, long sample, Rank rank) {
        this.rank = rank;
        this.keyHash = hash(first.key());
        this.figures = new ChartFigures(slots, (int) (sample % slots), first.figure());
        this.latest = first;
        noteSampled(first, sample);
    }

    /**
     * The position of the chart in the order of pages: series with limits or alerts come first, since those are at fault, and
     * then those that rules read. Uses a hash of the key, which may be too long for a URL.
     */
    String cursor() {
        return (!limits.isEmpty() || !alerts.isEmpty() ? "0" : readByRules ? "1" : "2")
                + HexFormat.of().toHexDigits(keyHash);
    }

    private static long hash(String key) {
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < key.length(); i++) {
            hash = (hash ^ key.charAt(i)) * 0x100000001b3L;
        }
        hash = (hash ^ (hash >>> 32)) * 0xff51afd7ed558ccdL;
        return hash ^ (hash >>> 29);
    }

    /** Whether a reading has a figure that can be drawn. */
    static boolean hasFigure(Reading reading) {
        return Double.isFinite(reading.figure());
    }

    /** Adds a sample. It stays empty if the newest reading is null or was sampled before. */
    void sample(Reading newest, long sample) {
        if (newest != null && isNew(newest.receivedAt())) {
            set(newest, sample);
        } else {
            figures.set(slot(sample), Double.NaN);
        }
    }

    /** Adds a reading that arrived late, unless there is a figure for its time. */
    void addPast(Reading reading, long sample) {
        if (figures.isEmpty(slot(sample))) {
            figures.set(slot(sample), reading.figure());
            latestSample = Math.max(latestSample, sample);
        }
    }

    private void set(Reading reading, long sample) {
        figures.set(slot(sample), reading.figure());
        noteSampled(reading, sample);
        // a reading that was kept until the next sample would be copied by each garbage collection meanwhile
        if (!reading.labels().equals(latest.labels())
                || reading.head().isQueried() != latest.head().isQueried()) {
            latest = reading;
            ownRank = null;
        }
    }

    private void noteSampled(Reading reading, long sample) {
        receivedSecond = reading.receivedAt().getEpochSecond();
        receivedNano = reading.receivedAt().getNano();
        latestSample = sample;
    }

    private boolean isNew(Instant received) {
        return received.getEpochSecond() > receivedSecond
                || received.getEpochSecond() == receivedSecond && received.getNano() > receivedNano;
    }

    private int slot(long sample) {
        return (int) (sample % figures.slots());
    }

    /** Whether all slots are empty. */
    boolean isEmpty(long sample) {
        return sample - latestSample >= figures.slots();
    }

    Reading latest() {
        return latest;
    }

    void addLimit(ActiveFinding standing) {
        String rule = standing.rule().name();
        if (limits.size() < MAX_LIMITS || limits.containsKey(rule)) {
            limits = limits.isEmpty() ? new TreeMap<>() : limits;
            limits.put(rule, limit(standing));
        }
    }

    /** Whether an alert was about the series at one of the samples that the chart shows. */
    boolean showsAlert(long sample) {
        return sample < alertShownUntil;
    }

    void addAlert(AlertKey key, long sample) {
        alertShownUntil = sample + figures.slots();
        if (!alerts.contains(key)) {
            alerts = Stream.concat(alerts.stream().skip(alerts.size() < MAX_ALERTS ? 0 : 1), Stream.of(key))
                    .toList();
        }
    }

    /** The limit of a finding as JSON. */
    static JsonObject limit(ActiveFinding standing) {
        String setBy = AppliedExceptions.limitSetBy(standing.finding());
        return (setBy == null ? new JsonObject() : JsonObject.of("set_by", setBy))
                .put("rule", standing.rule().name())
                .put("limit", standing.finding().limit())
                .put("limit_type", wire(standing.finding().limitType()))
                .put("severity", wire(standing.finding().severity()));
    }

    /**
     * The figures in the slots of a chart as JSON, each with its time.
     *
     * @param times when the sample of each slot was taken, in milliseconds since 1970
     * @param oldest the earliest time to include
     * @param sample the number of the latest sample
     */
    static JsonArray points(double[] figures, long[] times, long oldest, long sample) {
        JsonArray points = new JsonArray();
        for (long one = Math.max(0, sample - figures.length + 1); one <= sample; one++) {
            int slot = (int) (one % figures.length);
            if (Double.isFinite(figures[slot]) && times[slot] >= oldest) {
                points.add(new JsonArray().add(times[slot]).add(figures[slot]));
            }
        }
        return points;
    }

    private static String wire(Wire word) {
        return word == null ? null : word.wire();
    }

    void clearLimits() {
        limits = Map.of();
    }

    Snapshot snapshot() {
        return new Snapshot(latest, figures.copy(), limits.values().toArray(JsonObject[]::new), alerts, readByRules);
    }

    /** An immutable copy of a chart. */
    record Snapshot(Reading latest, double[] figures, JsonObject[] limits, List<AlertKey> alerts, boolean readByRules) {
        /** The chart as JSON, with the arguments of {@link #points}. */
        JsonObject json(long[] times, long oldest, long sample) {
            return new JsonObject()
                    .put("type", latest.type())
                    .put("node", latest.node())
                    .put("key", key(latest))
                    .put("labels", new TreeMap<String, Object>(latest.labels()))
                    .put("unit", unit(latest))
                    .put("points", points(figures, times, oldest, sample))
                    .put("limits", new JsonArray(List.of(limits)))
                    .put("read_by_rules", readByRules)
                    .put(
                            "alert_keys",
                            new JsonArray(
                                    alerts.stream().map(AlertKey::toString).toList()));
        }
    }

    private static JsonObject key(Reading reading) {
        JsonObject key = new JsonObject();
        if (reading instanceof ResourceUsage one) {
            key.put("resource_type", one.resourceType().wire());
        } else if (reading instanceof LatencyMetric one) {
            key.put("operation", one.operation())
                    .put("percentile", one.percentile().wire());
        } else if (reading instanceof ThroughputMetric one) {
            key.put("operation", one.operation());
        } else if (reading instanceof HealthCheck one) {
            key.put("check_name", one.checkName());
        } else if (reading instanceof Metric one) {
            key.put("name", one.name());
        } else if (reading instanceof MetricAlert one) {
            key.put("metric_name", one.metricName());
        }
        return key;
    }

    private static String unit(Reading reading) {
        if (reading instanceof ResourceUsage) {
            return "%";
        }
        if (reading instanceof ThroughputMetric) {
            return "1/s";
        }
        return reading instanceof LatencyMetric || reading instanceof HealthCheck ? "ms" : null;
    }
}
