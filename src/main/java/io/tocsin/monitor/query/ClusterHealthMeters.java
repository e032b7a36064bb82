package io.tocsin.monitor.query;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.tocsin.model.ClusterHealth;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.PerformanceAnalysis;
import io.tocsin.model.Reading;
import io.tocsin.model.ThroughputMetric;
import io.tocsin.monitor.ClusterMonitor;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Gauges of the health of a lane's clusters and the performance of their components. The names of clusters, nodes and
 * components come from outside, so the number of gauges is limited; those left out are counted.
 */
final class ClusterHealthMeters {
    private static final int MAX_CLUSTERS = 200;
    private static final int MAX_FIGURES = 1000;

    /** Clusters with more series are left out, since scanning them would delay the lane. */
    private static final int MAX_SERIES = 100_000;

    private static final String SCORE = "performance_score";

    private final LabelledGauge healthyNodes;
    private final LabelledGauge totalNodes;
    private final LabelledGauge performance;
    private final LabelledGauge leftOut;
    private final String lane;

    ClusterHealthMeters(MeterRegistry registry, int lane) {
        this.lane = Integer.toString(lane);
        healthyNodes = new LabelledGauge(
                registry, "tocsin_healthy_nodes", "Healthy nodes of a monitored cluster; NaN if unknown");
        totalNodes = new LabelledGauge(
                registry, "tocsin_total_nodes", "Nodes of a monitored cluster; NaN if its health is unknown");
        performance = new LabelledGauge(
                registry,
                "tocsin_performance",
                "The newest latency, rate or score of a component or operation of a node");
        leftOut = new LabelledGauge(
                registry,
                "tocsin_performance_left_out",
                "Clusters and figures that are not exposed because there are too many");
        update(List.of());
    }

    void update(Collection<ClusterMonitor> monitors) {
        Map<Tags, Number> healthy = new HashMap<>();
        Map<Tags, Number> total = new HashMap<>();
        Map<Tags, Double> figures = new HashMap<>();
        long[] omitted = new long[1];
        for (ClusterMonitor monitor : monitors) {
            ClusterHealth health = monitor.session().health();
            boolean known = health != null && health.healthyNodes() != null && health.totalNodes() != null;
            if (healthy.size() < MAX_CLUSTERS) {
                Tags tags = Tags.of("cluster", monitor.cluster());
                // no number: 0 would say that all nodes are down
                healthy.put(tags, known ? health.healthyNodes() : Double.valueOf(Double.NaN));
                total.put(tags, known ? health.totalNodes() : Double.valueOf(Double.NaN));
            } else if (known) {
                omitted[0]++;
            }
            if (monitor.session().size() <= MAX_SERIES) {
                monitor.session().lookup().eachRead(reading -> omitted[0] += add(reading, figures) ? 0 : 1);
            } else {
                omitted[0] += monitor.session().size();
            }
        }
        healthyNodes.set(healthy);
        totalNodes.set(total);
        performance.set(figures);
        leftOut.set("lane", Map.of(lane, omitted[0]));
    }

    /** Adds the figure of a reading if it has one; returns false if there is no room for it. */
    private static boolean add(Reading reading, Map<Tags, Double> figures) {
        double figure = figure(reading);
        if (!Double.isFinite(figure) || !reading.fresh()) {
            return true;
        }
        if (figures.size() == MAX_FIGURES) {
            return false;
        }
        figures.put(
                Tags.of("cluster", reading.cluster(), "node", reading.node())
                        .and("component", component(reading), "figure", name(reading)),
                figure);
        return true;
    }

    private static double figure(Reading reading) {
        if (reading instanceof PerformanceAnalysis analysis) {
            return analysis.results().get(SCORE) instanceof Number score ? score.doubleValue() : Double.NaN;
        }
        return reading instanceof LatencyMetric || reading instanceof ThroughputMetric ? reading.figure() : Double.NaN;
    }

    private static String component(Reading reading) {
        if (reading instanceof PerformanceAnalysis analysis) {
            return analysis.component();
        }
        return reading instanceof LatencyMetric latency
                ? latency.operation()
                : ((ThroughputMetric) reading).operation();
    }

    private static String name(Reading reading) {
        if (reading instanceof PerformanceAnalysis analysis) {
            return analysis.analysisType() + " " + SCORE;
        }
        return reading instanceof LatencyMetric latency
                ? "latency_ms " + latency.percentile().wire()
                : "rate_per_sec";
    }
}
