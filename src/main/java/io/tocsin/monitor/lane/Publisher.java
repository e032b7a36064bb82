package io.tocsin.monitor.lane;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.bus.AlertJson;
import io.tocsin.bus.TelemetryJson;
import io.tocsin.model.Alert;
import io.tocsin.model.ChangeKind;
import io.tocsin.model.ClusterHealth;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.DebugTrace;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.Metric;
import io.tocsin.model.MetricAlert;
import io.tocsin.model.PerformanceAnalysis;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.SeriesEnd;
import io.tocsin.model.Severity;
import io.tocsin.model.SystemState;
import io.tocsin.model.TargetLabels;
import io.tocsin.model.Telemetry;
import io.tocsin.model.ThroughputMetric;
import io.tocsin.monitor.Step;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBus;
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
    private final EventBus bus;
    private final Predicate<String> hasSubscribers;
    private final Counter dropped;
    private final Map<String, JsonArray> waiting = new LinkedHashMap<>();
    private final HealthLog health = new HealthLog();
    private int inFlight;
    private Promise<Void> idle;

    Publisher(Vertx vertx, Predicate<String> hasSubscribers, MeterRegistry registry) {
        this.vertx = vertx;
        this.bus = vertx.eventBus();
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
        waiting.forEach(this::publish);
        waiting.clear();
    }

    void alert(Step.Changed change) {
        Alert alert = change.alert();
        // the bus gives each consumer a copy
        JsonObject document = AlertJson.encode(alert);
        publish(Address.ALERTS, document);
        publish(Address.ALERTS_OF_TYPE + alert.alertType(), document);
        if (alert.severity() == Severity.CRITICAL
                && CRITICAL_CHANGES.contains(change.transition().kind())) {
            bus.publish(Address.CRITICAL, document, Address.LOCAL);
        }
        if (change.transition().kind() == ChangeKind.ACKNOWLEDGED) {
            publish(Address.ALERT_ACK, AlertJson.ack(alert));
        } else if (change.transition().kind() == ChangeKind.ESCALATED) {
            publish(Address.ALERT_ESCALATION, AlertJson.escalation(alert, change.transition()));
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
        bus.publish(Address.AUDIT, entry, Address.LOCAL);
    }

    private void publish(String address, Object body) {
        inFlight++;
        bus.publisher(address).write(body).onComplete(any -> {
            inFlight--;
            if (inFlight == 0 && idle != null) {
                idle.tryComplete();
            }
        });
    }

    /**
     * Completes when all messages have left. A clustered bus looks up their destinations on the lane's thread, so the lane
     * must not end before.
     */
    Future<Void> idle() {
        idle = Promise.promise();
        if (inFlight == 0) {
            idle.complete();
        }
        return idle.future();
    }
}
