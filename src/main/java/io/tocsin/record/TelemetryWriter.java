package io.tocsin.record;

import io.tocsin.model.ClusterHealth;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.CounterStep;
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
import io.tocsin.model.Wire;
import io.tocsin.platform.binary.BinaryWriter;
import java.time.Instant;
import java.util.List;

/** Encodes the messages of a batch: the number of the series' {@link MessageTemplate}, the times, and the values. */
final class TelemetryWriter {
    /** The timestamp is the time of receipt. */
    static final int TIMESTAMP_IS_RECEIPT = 1;

    /** The message was received when its batch was evaluated. */
    static final int RECEIVED_WITH_BATCH = 2;

    static final int NO_TIMESTAMP = 4;
    static final int STALE = 8;

    /** The message was received with the previous one. */
    static final int RECEIVED_WITH_PREVIOUS = 16;

    /** The samples of a counter follow the value of a metric. Only recordings have it, see {@link PackedTelemetry}. */
    static final int COUNTER = 32;

    private final BinaryWriter out;
    private final StringTable strings;
    private final boolean recording;
    private final TemplateTable templates = new TemplateTable();
    private Instant lastReceivedAt;

    /** @param recording whether it writes a recording; otherwise each message contains its template in full, as series do not repeat */
    TelemetryWriter(BinaryWriter out, StringTable strings, boolean recording) {
        this.out = out;
        this.strings = strings;
        this.recording = recording;
    }

    /** The number of templates written so far. */
    int templates() {
        return templates.size();
    }

    void write(Telemetry telemetry, Instant batchAt) {
        int number = recording ? templates.use(telemetry) : TemplateTable.NEW;
        out.writeVarint(number);
        if (number == TemplateTable.NEW) {
            MessageTemplate.of(telemetry).write(out, strings);
        }
        CounterStep counter = recording && telemetry instanceof Metric metric ? metric.counter() : null;
        writeHead(telemetry.head(), batchAt, counter == null ? 0 : COUNTER);
        writeMessage(MessageKind.of(telemetry), telemetry);
        if (counter != null) {
            write(counter);
        }
    }

    void write(CounterStep counter) {
        out.writeByte(counter.kind().ordinal());
        out.writeDouble(counter.from());
        out.writeDouble(counter.to());
    }

    private void writeHead(Head head, Instant batchAt, int more) {
        Instant receivedAt = head.receivedAt() == null ? batchAt : head.receivedAt();
        Instant timestamp = head.timestamp();
        int flags = (receivedAt.equals(timestamp) ? TIMESTAMP_IS_RECEIPT : 0)
                | (receivedAt.equals(batchAt)
                        ? RECEIVED_WITH_BATCH
                        : receivedAt.equals(lastReceivedAt) ? RECEIVED_WITH_PREVIOUS : 0)
                | (timestamp == null ? NO_TIMESTAMP : 0)
                | (head.fresh() ? 0 : STALE)
                | more;
        out.writeByte(flags);
        if ((flags & (RECEIVED_WITH_BATCH | RECEIVED_WITH_PREVIOUS)) == 0) {
            out.writeDeltaInstant(receivedAt);
        }
        lastReceivedAt = receivedAt;
        if ((flags & (TIMESTAMP_IS_RECEIPT | NO_TIMESTAMP)) == 0) {
            out.writeDeltaInstant(timestamp);
        }
    }

    private void writeMessage(MessageKind kind, Telemetry telemetry) {
        switch (kind) {
            case RESOURCE_USAGE -> {
                ResourceUsage m = (ResourceUsage) telemetry;
                out.writeDouble(m.usagePercent());
                out.writeOptional(m.totalAvailable());
                out.writeOptional(m.currentUsed());
            }
            case METRIC -> out.writeDouble(((Metric) telemetry).value());
            case LATENCY -> {
                LatencyMetric m = (LatencyMetric) telemetry;
                out.writeDouble(m.latencyMs());
                out.writeOptional(m.sampleCount());
            }
            case THROUGHPUT -> {
                ThroughputMetric m = (ThroughputMetric) telemetry;
                out.writeDouble(m.ratePerSec());
                out.writeOptional(m.count());
                out.writeOptional(m.durationMs());
            }
            case TIMING -> out.writeDouble(((Timing) telemetry).durationMs());
            case METRIC_ALERT -> {
                MetricAlert m = (MetricAlert) telemetry;
                out.writeDouble(m.currentValue());
                out.writeDouble(m.thresholdValue());
                writeConstant(m.severity());
            }
            case HEALTH_CHECK -> {
                HealthCheck m = (HealthCheck) telemetry;
                writeConstant(m.result());
                out.writeOptional(m.durationMs());
                FreeFormBinary.write(out, strings, m.details());
                writeOptionalText(m.error());
            }
            case COMPONENT_HEALTH -> {
                ComponentHealth m = (ComponentHealth) telemetry;
                writeConstant(m.status());
                FreeFormBinary.write(out, strings, m.details());
                out.writeOptionalInstant(m.lastCheck());
            }
            case CLUSTER_HEALTH -> writeClusterHealth((ClusterHealth) telemetry);
            case SYSTEM_ALERT -> {
                ExternalAlert m = (ExternalAlert) telemetry;
                writeConstant(m.severity());
                writeOptionalText(m.message());
                FreeFormBinary.write(out, strings, AlertContext.of(m));
            }
            case DEBUG_TRACE -> FreeFormBinary.write(out, strings, ((DebugTrace) telemetry).data());
            case PERFORMANCE_ANALYSIS -> {
                PerformanceAnalysis m = (PerformanceAnalysis) telemetry;
                out.writeOptional(m.durationMs());
                FreeFormBinary.write(out, strings, m.results());
            }
            case SYSTEM_STATE -> FreeFormBinary.write(out, strings, ((SystemState) telemetry).stateData());
        }
    }

    private void writeClusterHealth(ClusterHealth m) {
        writeConstant(m.status());
        out.writeOptional(m.healthyNodes() == null ? null : Long.valueOf(m.healthyNodes()));
        out.writeOptional(m.totalNodes() == null ? null : Long.valueOf(m.totalNodes()));
        writeNames(m.degradedNodes());
        writeNames(m.unhealthyNodes());
        writeConstant(m.quorumStatus());
        writeConstant(m.origin());
    }

    private void writeNames(List<String> names) {
        out.writeVarint(names.size());
        names.forEach(name -> strings.write(out, name));
    }

    private void writeConstant(Wire constant) {
        strings.write(out, constant == null ? null : constant.wire());
    }

    private void writeOptionalText(String text) {
        out.writeByte(text == null ? 0 : 1);
        if (text != null) {
            out.writeText(text);
        }
    }
}
