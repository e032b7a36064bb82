package io.tocsin.monitor.query;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.bus.Failure;
import io.tocsin.model.ClusterHealth;
import io.tocsin.model.Reading;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.platform.call.Refusals;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The last hour of a lane's clusters: charts of their series and changes of their health. Kept in memory only, so a new
 * owner of a cluster begins without history. Called on the lane's thread; large answers are encoded on another one.
 */
public final class RecentHistory {
    /** How often to call {@link #sample}. */
    public static final Duration SAMPLE_EVERY = Duration.ofSeconds(15);

    private static final int MAX_WAITING = 8;

    private static final class ClusterHistory {
        private final SeriesCharts charts;
        private final HealthTimeline health = new HealthTimeline();

        private ClusterHistory(ChartLimit.Share limit) {
            charts = new SeriesCharts(limit);
        }
    }

    private final Map<String, ClusterHistory> clusters = new HashMap<>();
    private final String lane;
    private final LabelledGauge seriesWithoutChart;
    private final WorkerExecutor encoder;
    private final ChartLimit.Share limit;
    private final ClusterHealthMeters meters;
    private final MeterRegistry registry;
    private int waiting;

    public RecentHistory(Vertx vertx, int lane, ChartLimit.Share limit, MeterRegistry registry) {
        this.encoder = vertx.createSharedWorkerExecutor("charts", 1);
        this.limit = limit;
        this.meters = new ClusterHealthMeters(registry, lane);
        this.registry = registry;
        this.lane = Integer.toString(lane);
        seriesWithoutChart = new LabelledGauge(
                registry, "tocsin_series_without_chart", "Series without a chart because there are too many");
        seriesWithoutChart.set("lane", Map.of(this.lane, 0));
    }

    /** Records changes of health and drops clusters without a monitor. Has to be called once a second. */
    public void recordHealth(Map<String, ClusterMonitor> monitors, Instant now) {
        clusters.entrySet().removeIf(cluster -> {
            boolean removed = !monitors.containsKey(cluster.getKey());
            if (removed) {
                cluster.getValue().charts.close();
            }
            return removed;
        });
        monitors.forEach((cluster, monitor) ->
                history(cluster).health.add(monitor.session().health(), now));
    }

    /** Adds the present readings to the charts. Has to be called every {@link #SAMPLE_EVERY}. */
    public void sample(Map<String, ClusterMonitor> monitors, Instant now) {
        long withoutChart = 0;
        for (Map.Entry<String, ClusterMonitor> monitor : monitors.entrySet()) {
            SeriesCharts charts = history(monitor.getKey()).charts;
            charts.sample(monitor.getValue(), now);
            withoutChart += charts.seriesWithoutChart();
        }
        seriesWithoutChart.set("lane", Map.of(lane, withoutChart));
        meters.update(monitors.values());
    }

    /** Adds the readings that arrived too late to be evaluated. Has to be called after each change of a monitor. */
    public void addPast(ClusterMonitor monitor) {
        List<Reading> past = monitor.drainPast();
        if (!past.isEmpty()) {
            history(monitor.cluster()).charts.addPast(past);
        }
    }

    private ClusterHistory history(String cluster) {
        return clusters.computeIfAbsent(cluster, any -> new ClusterHistory(limit));
    }

    /** Answers a query for charts, {@code series}, or for health, {@code history}. */
    public Future<Object> answer(JsonObject query, Instant now) {
        String cluster = query.getString("cluster");

        if (query.getString("what").equals("series")) {
            return encode(history(cluster).charts.page(query, now));
        }
        Instant since = now.minusMillis(query.getLong("since_ms"));
        return Future.succeededFuture(history(cluster).health.json(since));
    }

    /** Encodes an answer on another thread, as text that the bus need not copy. */
    private Future<Object> encode(Supplier<JsonObject> answer) {
        if (waiting == MAX_WAITING) {
            registry.counter("tocsin_series_refused_total", "reason", "too many wait")
                    .increment();
            return Refusals.failed(Failure.BUSY, "too many chart requests are waiting; try again in a second");
        }
        waiting++;
        return encoder.<Object>executeBlocking(() -> answer.get().encode())
                .onComplete(any -> waiting--)
                .recover(fault -> Refusals.failed(Failure.BUSY, "the charts could not be encoded; try again"));
    }

    /** The latest changes of one cluster's health. */
    private static final class HealthTimeline {
        private static final int MAX_POINTS = 240;

        private record Point(Instant at, String status, Integer healthy, Integer total, String quorum) {
            private boolean sameHealth(Point other) {
                return other != null && withTime(other.at).equals(other);
            }

            private Point withTime(Instant at) {
                return new Point(at, status, healthy, total, quorum);
            }

            private JsonObject json() {
                return new JsonObject()
                        .put("at", at.toString())
                        .put("status", status)
                        .put("healthy_nodes", healthy)
                        .put("total_nodes", total)
                        .put("quorum_status", quorum);
            }
        }

        private final ArrayDeque<Point> points = new ArrayDeque<>();

        /** Adds the present health if it differs from the last one. */
        void add(ClusterHealth health, Instant now) {
            if (health == null) {
                return;
            }
            Point point = new Point(
                    now,
                    health.status().wire(),
                    health.healthyNodes(),
                    health.totalNodes(),
                    health.quorumStatus() == null ? null : health.quorumStatus().wire());
            if (!point.sameHealth(points.peekLast())) {
                points.add(point);
                if (points.size() > MAX_POINTS) {
                    points.poll();
                }
            }
        }

        /** The health at an instant, followed by the changes since. */
        JsonObject json(Instant since) {
            JsonArray json = new JsonArray();
            Point initial = null;
            for (Point point : points) {
                if (!point.at.isAfter(since)) {
                    initial = point.withTime(since);
                    continue;
                }
                if (initial != null) {
                    json.add(initial.json());
                    initial = null;
                }
                json.add(point.json());
            }
            if (initial != null) {
                json.add(initial.json());
            }
            return new JsonObject().put("points", json);
        }
    }
}
