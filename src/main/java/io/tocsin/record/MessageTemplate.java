package io.tocsin.record;

import io.tocsin.model.ComponentHealth;
import io.tocsin.model.DebugTrace;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.Metric;
import io.tocsin.model.MetricAlert;
import io.tocsin.model.PerformanceAnalysis;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import io.tocsin.model.ThroughputMetric;
import io.tocsin.model.Timing;
import io.tocsin.platform.binary.BinaryReader;
import io.tocsin.platform.binary.BinaryWriter;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What the messages of one series have in common. A file contains it once, so that each message takes little more than its
 * values.
 *
 * @param node may be null
 * @param infoLabels names of the labels that distinguish no series
 * @param ttl the time to live; may be null
 * @param name the component, check, operation or metric; may be null
 * @param part the percentile, store, trace type or limit type; may be null
 */
record MessageTemplate(
        MessageKind kind,
        String cluster,
        String node,
        Map<String, String> labels,
        Set<String> infoLabels,
        Duration ttl,
        String name,
        String part) {

    /** Precedes the name of an info label in a recording; no received name contains it. */
    private static final char INFO = '\u0001';

    private static final String QUERIED = INFO + Head.QUERIED;

    /** Info labels without a label. They are written as labels with an empty value. */
    private static final List<String> MARKS = List.of(Head.RELAYED, Head.QUERIED, Head.ENDED, Head.UNAWAITED);

    static MessageTemplate of(Telemetry telemetry) {
        Head head = telemetry.head();
        MessageKind kind = MessageKind.of(telemetry);
        String name = null;
        String part = null;
        switch (kind) {
            case RESOURCE_USAGE ->
                name = ((ResourceUsage) telemetry).resourceType().wire();
            case METRIC -> name = ((Metric) telemetry).name();
            case LATENCY -> {
                name = ((LatencyMetric) telemetry).operation();
                part = ((LatencyMetric) telemetry).percentile().wire();
            }
            case THROUGHPUT -> name = ((ThroughputMetric) telemetry).operation();
            case TIMING -> name = ((Timing) telemetry).operation();
            case METRIC_ALERT -> {
                name = ((MetricAlert) telemetry).metricName();
                part = ((MetricAlert) telemetry).thresholdType().wire();
            }
            case HEALTH_CHECK -> name = ((HealthCheck) telemetry).checkName();
            case COMPONENT_HEALTH -> {
                name = ((ComponentHealth) telemetry).component();
                part = ((ComponentHealth) telemetry).storeId();
            }
            case CLUSTER_HEALTH -> name = null;
            case SYSTEM_ALERT -> name = ((ExternalAlert) telemetry).alertType();
            case DEBUG_TRACE -> {
                name = ((DebugTrace) telemetry).component();
                part = ((DebugTrace) telemetry).traceType();
            }
            case PERFORMANCE_ANALYSIS -> {
                name = ((PerformanceAnalysis) telemetry).component();
                part = ((PerformanceAnalysis) telemetry).analysisType();
            }
            case SYSTEM_STATE -> name = ((SystemState) telemetry).snapshotType();
        }
        return new MessageTemplate(
                kind, head.cluster(), head.node(), head.labels(), head.infoLabels(), head.ttl(), name, part);
    }

    /** The same without name and labels, which many series of a source have in common. */
    MessageTemplate common() {
        return new MessageTemplate(kind, cluster, node, Map.of(), infoLabels, ttl, null, part);
    }

    /** Whether it has all that {@link #common} keeps of another template. */
    boolean isCommonOf(MessageTemplate other) {
        return kind == other.kind
                && cluster.equals(other.cluster)
                && Objects.equals(node, other.node)
                && infoLabels.equals(other.infoLabels)
                && Objects.equals(ttl, other.ttl)
                && Objects.equals(part, other.part);
    }

    /** The same for the template of a metric with this head, which need not be made for that. */
    boolean isCommonOfMetric(Head head) {
        return kind == MessageKind.METRIC
                && cluster.equals(head.cluster())
                && Objects.equals(node, head.node())
                && infoLabels.equals(head.infoLabels())
                && Objects.equals(ttl, head.ttl());
    }

    void write(BinaryWriter out, StringTable strings) {
        out.writeByte(kind.ordinal());
        strings.write(out, cluster);
        strings.write(out, node);
        List<String> marks = infoLabels.isEmpty()
                ? List.of()
                : MARKS.stream()
                        .filter(mark -> infoLabels.contains(mark) && !labels.containsKey(mark))
                        .toList();
        out.writeVarint(labels.size() + marks.size());
        for (String mark : marks) {
            strings.write(out, INFO + mark);
            strings.write(out, "");
        }
        labels.forEach((label, value) -> {
            strings.write(out, infoLabels.contains(label) ? INFO + label : label);
            strings.write(out, value);
        });
        out.writeOptional(ttl == null ? null : Long.valueOf(ttl.toMillis()));
        strings.write(out, name);
        strings.write(out, part);
    }

    /** Null for a metric that is not the result of a query, and whose node is not wanted. */
    static MessageTemplate read(BinaryReader in, StringTable strings, Predicate<String> wantsNode) {
        MessageKind kind = MessageKind.of(in.readByte());
        String cluster = strings.read(in);
        String node = strings.read(in);
        boolean wanted = kind != MessageKind.METRIC || wantsNode.test(node);
        String[] namesAndValues = new String[2 * in.readCount()];
        for (int i = 0; i < namesAndValues.length; i++) {
            namesAndValues[i] = strings.read(in);
            wanted |= i % 2 == 0 && QUERIED.equals(namesAndValues[i]);
        }
        Long ttl = in.readOptionalLong();
        String name = strings.read(in);
        String part = strings.read(in);
        if (!wanted) {
            return null;
        }
        Map<String, String> labels = new HashMap<>();
        Set<String> infoLabels = new HashSet<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            boolean info = namesAndValues[i].charAt(0) == INFO;
            String label = info ? namesAndValues[i].substring(1) : namesAndValues[i];
            if (!info || !MARKS.contains(label)) {
                labels.put(label, namesAndValues[i + 1]);
            }
            if (info) {
                infoLabels.add(label);
            }
        }
        return new MessageTemplate(
                kind,
                cluster,
                node,
                Map.copyOf(labels),
                Set.copyOf(infoLabels),
                ttl == null ? null : Duration.ofMillis(ttl),
                name,
                part);
    }
}
