package io.tocsin.bus;

import io.tocsin.model.CheckResult;
import io.tocsin.model.ClusterHealth;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.DebugTrace;
import io.tocsin.model.DidYouMean;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.LimitType;
import io.tocsin.model.Metric;
import io.tocsin.model.MetricAlert;
import io.tocsin.model.Origin;
import io.tocsin.model.Percentile;
import io.tocsin.model.PerformanceAnalysis;
import io.tocsin.model.QuorumStatus;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Severity;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Text;
import io.tocsin.model.ThroughputMetric;
import io.tocsin.model.Timing;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Decodes the fields of each message type into its record. */
final class TelemetryDecoder {
    /** Decodes the fields that only one type has. */
    interface Type {
        Telemetry read(Fields fields, Head head);
    }

    /** Every type by its name in JSON. */
    static final Map<String, Type> TYPES = types();

    private static final double ANY = Double.NEGATIVE_INFINITY;
    private static final double ENDLESS = Double.POSITIVE_INFINITY;

    private static final Choices<HealthStatus> STATUS = Choices.of(HealthStatus.values());
    private static final Choices<QuorumStatus> QUORUM = Choices.of(QuorumStatus.values());
    private static final Choices<Origin> ORIGIN = Choices.of(Origin.values());
    private static final Choices<CheckResult> RESULT = Choices.of(CheckResult.values());
    private static final Choices<Percentile> PERCENTILE = Choices.of(Percentile.values());
    private static final Choices<ResourceType> RESOURCE = Choices.of(ResourceType.values());
    private static final Choices<LimitType> LIMIT_TYPE = Choices.of(LimitType.values());
    private static final Choices<Severity> SEVERITY = Choices.of(Severity.values());
    private static final Choices<Severity> CROSSED = Choices.of(Severity.WARNING, Severity.CRITICAL);

    /** The fields of each type; a free-form object also takes what its type does not know. */
    static final Map<String, Set<String>> FIELDS = Map.ofEntries(
            known(ComponentHealth.TYPE, "component", "status", "details", "last_check"),
            known(
                    ClusterHealth.TYPE,
                    "status",
                    "healthy_nodes",
                    "total_nodes",
                    "degraded_nodes",
                    "unhealthy_nodes",
                    "quorum_status"),
            known(HealthCheck.TYPE, "check_name", "result", "duration_ms", "details", "error"),
            known(ThroughputMetric.TYPE, "operation", "count", "duration_ms", "rate_per_sec"),
            known(LatencyMetric.TYPE, "operation", "latency_ms", "percentile", "sample_count"),
            known(ResourceUsage.TYPE, "resource_type", "usage_percent", "total_available", "current_used"),
            known(Metric.TYPE, "name", "value"),
            known(MetricAlert.TYPE, "metric_name", "current_value", "threshold_value", "threshold_type", "severity"),
            known(Timing.TYPE, "operation", "duration_ms"),
            known(ExternalAlert.TYPE, "alert_type", "severity", "message", "context", "repeated_by", "ended"),
            known(DebugTrace.TYPE, "component", "trace_type", "data"),
            known(PerformanceAnalysis.TYPE, "component", "analysis_type", "duration_ms", "results"),
            known(SystemState.TYPE, "snapshot_type", "state_data"));

    private TelemetryDecoder() {}

    /**
     * Checks the name of a message type.
     *
     * @throws InvalidMessage if there is no such type; lists all types and suggests the closest one
     */
    static String typeName(Object found) {
        Set<String> types = TYPES.keySet();
        if (found instanceof String type && types.contains(type)) {
            return type;
        }
        String hint = "";
        if (found instanceof String type && type.length() <= 40) {
            // at most a third of the letters may differ
            hint = DidYouMean.question(Text.nearest(type, types, Math.max(2, type.length() / 3)));
        }
        throw new InvalidMessage(
                "type: expected one of " + String.join(", ", types) + ", found " + JsonValues.found(found) + hint);
    }

    private static Map<String, Type> types() {
        Map<String, Type> types = new LinkedHashMap<>();
        types.put(ComponentHealth.TYPE, TelemetryDecoder::componentHealth);
        types.put(ClusterHealth.TYPE, TelemetryDecoder::clusterHealth);
        types.put(HealthCheck.TYPE, TelemetryDecoder::healthCheck);
        types.put(ThroughputMetric.TYPE, TelemetryDecoder::throughput);
        types.put(LatencyMetric.TYPE, TelemetryDecoder::latency);
        types.put(ResourceUsage.TYPE, TelemetryDecoder::resourceUsage);
        types.put(Metric.TYPE, (f, head) -> new Metric(head, f.name("name"), f.number("value", ANY, ENDLESS)));
        types.put(MetricAlert.TYPE, TelemetryDecoder::metricAlert);
        types.put(Timing.TYPE, (f, head) -> new Timing(head, f.name("operation"), f.number("duration_ms", 0, ENDLESS)));
        types.put(ExternalAlert.TYPE, TelemetryDecoder::systemAlert);
        types.put(
                DebugTrace.TYPE,
                (f, head) -> new DebugTrace(
                        head, f.name("component"), f.name("trace_type"), f.free("data", FIELDS.get(DebugTrace.TYPE))));
        types.put(PerformanceAnalysis.TYPE, TelemetryDecoder::analysis);
        types.put(
                SystemState.TYPE,
                (f, head) -> new SystemState(
                        head, f.name("snapshot_type"), f.free("state_data", FIELDS.get(SystemState.TYPE))));
        types.put(
                SystemState.NODE_GONE,
                (f, head) -> new SystemState(
                        head, SystemState.NODE_GONE, f.free("state_data", FIELDS.get(SystemState.TYPE))));
        return types;
    }

    private static Map.Entry<String, Set<String>> known(String type, String... own) {
        Set<String> known = new TreeSet<>(List.of(own));
        known.addAll(List.of("type", "cluster", "node", "timestamp", "labels", "ttl"));
        return Map.entry(type, Set.copyOf(known));
    }

    private static ComponentHealth componentHealth(Fields f, Head head) {
        String component = f.name("component");
        HealthStatus status = f.choice("status", STATUS);
        Map<String, Object> details = f.free("details", FIELDS.get(ComponentHealth.TYPE));
        f.seriesPart("details.store_id", details.get("store_id"));
        return new ComponentHealth(head, component, status, details, f.time("last_check"));
    }

    private static ClusterHealth clusterHealth(Fields f, Head head) {
        Integer healthy = f.integer("healthy_nodes");
        Integer total = f.integer("total_nodes");
        if (healthy != null && total != null && healthy > total) {
            throw f.wrong("healthy_nodes", "at most total_nodes, " + total);
        }
        return new ClusterHealth(
                head,
                f.choice("status", STATUS),
                healthy,
                total,
                f.names("degraded_nodes"),
                f.names("unhealthy_nodes"),
                f.choice("quorum_status", QUORUM, null),
                f.internalChoice("origin", ORIGIN, Origin.RECEIVED));
    }

    private static HealthCheck healthCheck(Fields f, Head head) {
        return new HealthCheck(
                head,
                f.name("check_name"),
                f.choice("result", RESULT),
                f.numberOrNull("duration_ms", 0, ENDLESS),
                f.free("details", FIELDS.get(HealthCheck.TYPE)),
                f.text("error"));
    }

    private static ThroughputMetric throughput(Fields f, Head head) {
        String operation = f.name("operation");
        Long count = f.count("count", Long.MAX_VALUE);
        Double durationMs = f.numberOrNull("duration_ms", 0, ENDLESS);
        Double rate = f.numberOrNull("rate_per_sec", 0, ENDLESS);
        if (rate == null) {
            if (count == null || durationMs == null) {
                throw f.wrong("rate_per_sec", "a number of at least 0, or count and duration_ms");
            }
            rate = count * 1000.0 / durationMs;
            if (durationMs <= 0 || !Double.isFinite(rate)) {
                throw f.wrong("duration_ms", "a number above 0 to work out rate_per_sec with");
            }
        }
        return new ThroughputMetric(head, operation, count, durationMs, rate);
    }

    private static LatencyMetric latency(Fields f, Head head) {
        return new LatencyMetric(
                head,
                f.name("operation"),
                f.number("latency_ms", 0, ENDLESS),
                f.choice("percentile", PERCENTILE),
                f.count("sample_count", Long.MAX_VALUE));
    }

    private static ResourceUsage resourceUsage(Fields f, Head head) {
        return new ResourceUsage(
                head,
                f.choice("resource_type", RESOURCE),
                f.number("usage_percent", 0, 1000),
                f.count("total_available", Long.MAX_VALUE),
                f.count("current_used", Long.MAX_VALUE));
    }

    private static MetricAlert metricAlert(Fields f, Head head) {
        return new MetricAlert(
                head,
                f.name("metric_name"),
                f.number("current_value", ANY, ENDLESS),
                f.number("threshold_value", ANY, ENDLESS),
                f.choice("threshold_type", LIMIT_TYPE, LimitType.MAX),
                f.choice("severity", CROSSED, Severity.WARNING));
    }

    private static ExternalAlert systemAlert(Fields f, Head head) {
        String alertType = f.name("alert_type");
        Severity severity = f.choice("severity", SEVERITY);
        String message = f.text("message");
        return new ExternalAlert(
                head,
                alertType,
                severity,
                message == null ? alertType : message,
                f.free("context", FIELDS.get(ExternalAlert.TYPE)),
                "".equals(f.get("repeated_by")) ? "" : f.name("repeated_by", null),
                f.flag("ended"));
    }

    private static PerformanceAnalysis analysis(Fields f, Head head) {
        return new PerformanceAnalysis(
                head,
                f.name("component"),
                f.name("analysis_type"),
                f.numberOrNull("duration_ms", 0, ENDLESS),
                f.free("results", FIELDS.get(PerformanceAnalysis.TYPE)));
    }
}
