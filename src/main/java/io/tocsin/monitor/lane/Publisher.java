package io.tocsin.monitor.lane;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.bus.AlertJson;
import io.tocsin.bus.TelemetryJson;
import io.tocsin.model.Alert;
import io.tocsin.model.ClusterHealth;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.DebugTrace;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.Metric;
import io.tocsin.model.MetricAlert;
import io.tocsin.model.PerformanceAnalysis;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Severity;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import io.tocsin.model.ThroughputMetric;
import io.tocsin.monitor.registry.Step;
import io.tocsin.sources.SeriesEnd;
import io.tocsin.sources.TargetLabels;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.json.HistoryJson;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Publishes alert changes on the bus at once, and telemetry in arrays, but only to addresses that have subscribers. */
final class Publisher {
    private static final int MAX_WAITING = 10_000;
    private static final long FLUSH_MS = 250;
    private static final Map<String, String> ADDRESSES = Map.ofEntries(
            Map.entry(ComponentHealth.TYPE, Address.COMPONENT_HEALTH),
            Map.entry(ClusterHealth.TYPE, Address.CLUSTER_HEALTH),
            Map.entry(HealthCheck.TYPE, Address.HEALTH_CHECK),
            Map.entry(ThroughputMetric.TYPE, Address.THROUGHPUT),
            Map.entry(LatencyMetric.TYPE, Address.LATENCY),
            Map.entry(ResourceUsage.TYPE, Address.RESOURCE_USAGE),
            Map.entry(Metric.TYPE, Address.METRIC),
            Map.entry(MetricAlert.TYPE, Address.METRIC_ALERT),
            Map.entry(DebugTrace.TYPE, Address.DEBUG_TRACE),
            Map.entry(PerformanceAnalysis.TYPE, Address.PERFORMANCE_ANALYSIS),
            Map.entry(SystemState.TYPE, Address.SYSTEM_STATE));

    private static final Set<ChangeKind> CRITICAL_CHANGES = EnumSet.of(ChangeKind.FIRED, ChangeKind.RAISED);

    private final Vertx vertx;
    private final LaneBus bus;
    private final Predicate<String> hasSubscribers;
    private final Counter dropped;
    private final Map<String, JsonArray> waiting = new LinkedHashMap<>();
    private final HealthLog health = new HealthLog();

    Publisher(Vertx vertx, LaneBus bus, Predicate<String> hasSubscribers, MeterRegistry registry) {
        this.vertx = vertx;
        this.bus = bus;
        this.hasSubscribers = hasSubscribers;
        this.dropped =
                registry.counter("tocsin_publish_dropped_total", "reason", "more than " + MAX_WAITING + " waited");
    }

    /** Publishes and logs what the rules of a committed step derived. */
    void derived(List<Telemetry> messages) {
        health.derived(messages);
        messages.forEach(this::queue);
    }

    HealthLog health() {
        return health;
    }

    /**
     * Queues received telemetry for the next {@link #flush}. A report of the health of a cluster is left out: it comes with the
     * step, combined with the derived health. So is the end of series, which only a monitor can read.
     */
    void telemetry(List<? extends Telemetry> messages) {
        for (Telemetry message : messages) {
            if (!(message instanceof ClusterHealth)
                    && !SeriesEnd.isOne(message)
                    && !TargetLabels.isOne(message)
                    && !SystemState.isFormerNode(message)) {
                queue(message);
            }
        }
    }

    private void queue(Telemetry message) {
        String address = ADDRESSES.get(message.type());
        if (address != null && hasSubscribers.test(address)) {
            if (waiting.isEmpty()) {
                flushSoon();
            }
            JsonArray array = waiting.computeIfAbsent(address, a -> new JsonArray());
            if (array.size() < MAX_WAITING) {
                array.add(TelemetryJson.encode(message));
            } else {
                dropped.increment();
            }
        }
    }

    /** Flushes at the next multiple of the interval; no timer runs while nothing waits. */
    private void flushSoon() {
        long passed = Math.floorMod(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()), FLUSH_MS);
        vertx.setTimer(FLUSH_MS - passed, timer -> flush());
    }

    void flush() {
        waiting.forEach(bus::publish);
        waiting.clear();
    }

    void alert(Step.Changed change) {
        Alert alert = change.alert();
        // the bus gives each consumer a copy
        JsonObject document = AlertJson.encode(alert);
        bus.publish(Address.ALERTS, document);
        bus.publish(Address.ALERTS_OF_TYPE + alert.alertType(), document);
        if (alert.severity() == Severity.CRITICAL
                && CRITICAL_CHANGES.contains(change.transition().kind())) {
            bus.publishLocally(Address.CRITICAL, document);
        }
        if (change.transition().kind() == ChangeKind.ACKNOWLEDGED) {
            bus.publish(Address.ALERT_ACK, AlertJson.ack(alert));
        } else if (change.transition().kind() == ChangeKind.ESCALATED) {
            bus.publish(Address.ALERT_ESCALATION, HistoryJson.escalation(alert, change.transition()));
        }
    }

    /** Audits the removal of a node; the API audits the requests of users itself. */
    void forgotten(Step.ForgottenNode node) {
        JsonObject entry = new JsonObject()
                .put("actor", node.by())
                .put("action", "forget")
                .put("target", node.node())
                .put("outcome", node.refused() ? "refused" : "ok")
                .put("detail", node.because());
        bus.publishLocally(Address.AUDIT, entry);
    }

    /**
     * Wakes the dispatcher of a receiver. Any thread may call it.
     *
     * @param elsewhere whether the dispatcher may be on another member
     */
    void wakeDispatcher(String receiver, boolean elsewhere) {
        // this member's own dispatcher must not wait for a lookup of the others, and a second call does it no harm
        bus.publishLocally(Address.OUTBOX + receiver, "");
        if (elsewhere) {
            bus.publish(Address.OUTBOX + receiver, "");
        }
    }

    /** Has a recovery action run, which only a committed step may. Any thread may call it. */
    void beginRecovery(Step.RecoveryRun run) {
        JsonObject order = new JsonObject()
                .put("action", run.action())
                .put("number", run.number())
                .put("at", run.at().toString())
                .put("alert", AlertJson.encode(run.alert()));
        bus.publishLocally(Address.RECOVER, order);
    }
}
