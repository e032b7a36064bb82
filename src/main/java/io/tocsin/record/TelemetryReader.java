package io.tocsin.record;

import io.tocsin.model.CheckResult;
import io.tocsin.model.ClusterHealth;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.CounterStep;
import io.tocsin.model.DebugTrace;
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
import io.tocsin.model.ThroughputMetric;
import io.tocsin.model.Timing;
import io.tocsin.model.Wire;
import io.tocsin.platform.binary.BinaryReader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** Decodes the messages that {@link TelemetryWriter} encoded. */
final class TelemetryReader {
    private static final Map<String, ResourceType> RESOURCE_TYPES = byWireName(ResourceType.values());
    private static final Map<String, Percentile> PERCENTILES = byWireName(Percentile.values());
    private static final Map<String, LimitType> LIMIT_TYPES = byWireName(LimitType.values());
    private static final Map<String, Severity> SEVERITIES = byWireName(Severity.values());
    private static final Map<String, CheckResult> CHECK_RESULTS = byWireName(CheckResult.values());
    private static final Map<String, HealthStatus> HEALTH_STATUSES = byWireName(HealthStatus.values());
    private static final Map<String, QuorumStatus> QUORUM_STATUSES = byWireName(QuorumStatus.values());
    private static final Map<String, Origin> ORIGINS = byWireName(Origin.values());
    private static final List<CounterStep.Kind> COUNTER_KINDS = List.of(CounterStep.Kind.values());

    /** A template with the enum constant that it names, and the series key that its messages share. */
    private static final class Series {
        private final MessageTemplate template;
        private final Enum<?> constant;
        /** Null if all its messages are wanted. */
        private final SkippedSeries.Unread unread;

        private String key;

        private Series(MessageTemplate template, SkippedSeries.Unread unread) {
            this.unread = unread;
            this.template = template;
            this.constant = switch (template.kind()) {
                case RESOURCE_USAGE -> constant(RESOURCE_TYPES, template.name());
                case LATENCY -> constant(PERCENTILES, template.part());
                case METRIC_ALERT -> constant(LIMIT_TYPES, template.part());
                default -> null;
            };
        }
    }

    private final BinaryReader in;
    private final StringTable strings;
    /** By their numbers; null for a metric of a node that is not wanted. */
    private final List<Series> series = new ArrayList<>();

    private Instant lastReceivedAt;
    /** Null if all messages are wanted. */
    private SkippedSeries skipped;

    private Predicate<String> wantsNode = node -> true;

    TelemetryReader(BinaryReader in, StringTable strings) {
        this.in = in;
        this.strings = strings;
    }

    private static <E extends Enum<E> & Wire> Map<String, E> byWireName(E[] constants) {
        Map<String, E> byName = new HashMap<>();
        for (E constant : constants) {
            byName.put(constant.wire(), constant);
        }
        return byName;
    }

    private static <E> E constant(Map<String, E> byName, String name) {
        E constant = byName.get(name);
        if (constant == null && name != null) {
            throw new IllegalStateException("the word " + name + " is unknown");
        }
        return constant;
    }

    /** As {@link RecordingFileReader#skipUnread}. */
    void skipUnread(BiPredicate<String, String> isRead) {
        skipped = new SkippedSeries(isRead);
    }

    /** As {@link RecordingFileReader#onlyMetricsOf}. */
    void onlyMetricsOf(Predicate<String> nodes) {
        Map<String, Boolean> wanted = new HashMap<>();
        wantsNode = node -> wanted.computeIfAbsent(node, nodes::test);
    }

    /** The next message of a batch that was evaluated at this instant; null if it is not wanted. */
    Telemetry read(Instant batchAt) {
        long number = in.readVarint();
        if (number > series.size() || number < 0) {
            throw new IllegalStateException("a series is used before it is written");
        }
        if (number == 0) {
            MessageTemplate template = MessageTemplate.read(in, strings, wantsNode);
            series.add(
                    template == null ? null : new Series(template, skipped == null ? null : skipped.follow(template)));
        }
        Series one = series.get(number == 0 ? series.size() - 1 : (int) number - 1);
        int flags = in.readByte();
        Instant receivedAt = readReceipt(flags, batchAt);
        Instant timestamp = readTimestamp(flags, receivedAt);
        if (one == null || one.unread != null && one.unread.skips(receivedAt)) {
            skipMetric(flags);
            return null;
        }
        Telemetry telemetry = readMessage(one, head(one, flags, timestamp, receivedAt));
        if ((flags & TelemetryWriter.COUNTER) != 0) {
            telemetry = readCounter(telemetry);
        }
        if (one.key == null) {
            one.key = telemetry.head().key();
        }
        return telemetry;
    }

    /** A metric with the samples of its counter, which come next. */
    Metric readCounter(Telemetry of) {
        int kind = in.readByte();
        if (!(of instanceof Metric metric) || kind >= COUNTER_KINDS.size()) {
            throw new IllegalStateException("the samples of a counter are misplaced");
        }
        CounterStep counter = new CounterStep(in.readDouble(), in.readDouble(), COUNTER_KINDS.get(kind));
        return new Metric(metric.head(), metric.name(), metric.value(), counter);
    }

    private void skipMetric(int flags) {
        in.readDouble();
        if ((flags & TelemetryWriter.COUNTER) != 0) {
            in.readByte();
            in.readDouble();
            in.readDouble();
        }
    }

    private Instant readReceipt(int flags, Instant batchAt) {
        lastReceivedAt = (flags & TelemetryWriter.RECEIVED_WITH_BATCH) != 0
                ? batchAt
                : (flags & TelemetryWriter.RECEIVED_WITH_PREVIOUS) != 0 ? lastReceivedAt : in.readDeltaInstant();
        return lastReceivedAt;
    }

    private Instant readTimestamp(int flags, Instant receivedAt) {
        return (flags & TelemetryWriter.TIMESTAMP_IS_RECEIPT) != 0
                ? receivedAt
                : (flags & TelemetryWriter.NO_TIMESTAMP) != 0 ? null : in.readDeltaInstant();
    }

    private static Head head(Series one, int flags, Instant timestamp, Instant receivedAt) {
        MessageTemplate template = one.template;
        return new Head(
                template.cluster(),
                template.node(),
                timestamp,
                receivedAt,
                template.labels(),
                template.ttl(),
                (flags & TelemetryWriter.STALE) == 0,
                one.key,
                template.infoLabels());
    }

    private Telemetry readMessage(Series one, Head head) {
        MessageTemplate template = one.template;
        String name = template.name();
        return switch (template.kind()) {
            case RESOURCE_USAGE ->
                new ResourceUsage(
                        head,
                        (ResourceType) one.constant,
                        in.readDouble(),
                        in.readOptionalLong(),
                        in.readOptionalLong());
            case METRIC -> new Metric(head, name, in.readDouble());
            case LATENCY ->
                new LatencyMetric(head, name, in.readDouble(), (Percentile) one.constant, in.readOptionalLong());
            case THROUGHPUT -> readThroughput(head, name);
            case TIMING -> new Timing(head, name, in.readDouble());
            case METRIC_ALERT ->
                new MetricAlert(
                        head,
                        name,
                        in.readDouble(),
                        in.readDouble(),
                        (LimitType) one.constant,
                        readConstant(SEVERITIES));
            case HEALTH_CHECK ->
                new HealthCheck(
                        head,
                        name,
                        readConstant(CHECK_RESULTS),
                        in.readOptionalDouble(),
                        readObject(),
                        readOptionalText());
            case COMPONENT_HEALTH ->
                new ComponentHealth(head, name, readConstant(HEALTH_STATUSES), readObject(), in.readOptionalInstant());
            case CLUSTER_HEALTH ->
                new ClusterHealth(
                        head,
                        readConstant(HEALTH_STATUSES),
                        readOptionalInt(),
                        readOptionalInt(),
                        readNames(),
                        readNames(),
                        readConstant(QUORUM_STATUSES),
                        readConstant(ORIGINS));
            case SYSTEM_ALERT ->
                AlertContext.restored(
                        new ExternalAlert(head, name, readConstant(SEVERITIES), readOptionalText(), readObject()));
            case DEBUG_TRACE -> new DebugTrace(head, name, template.part(), readObject());
            case PERFORMANCE_ANALYSIS ->
                new PerformanceAnalysis(head, name, template.part(), in.readOptionalDouble(), readObject());
            case SYSTEM_STATE -> new SystemState(head, name, readObject());
        };
    }

    /** The rate comes first in the file, and last in the record. */
    private ThroughputMetric readThroughput(Head head, String name) {
        double rate = in.readDouble();
        return new ThroughputMetric(head, name, in.readOptionalLong(), in.readOptionalDouble(), rate);
    }

    private <E> E readConstant(Map<String, E> byName) {
        return constant(byName, strings.read(in));
    }

    private Map<String, Object> readObject() {
        return FreeFormBinary.read(in, strings);
    }

    private Integer readOptionalInt() {
        Long value = in.readOptionalLong();
        return value == null ? null : Integer.valueOf(value.intValue());
    }

    private List<String> readNames() {
        List<String> names = new ArrayList<>();
        for (int left = in.readCount(); left > 0; left--) {
            names.add(strings.read(in));
        }
        return names;
    }

    private String readOptionalText() {
        return in.readByte() == 0 ? null : in.readText();
    }
}
