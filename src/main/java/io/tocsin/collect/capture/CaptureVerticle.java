package io.tocsin.collect.capture;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.collect.CollectorContext;
import io.tocsin.membership.Membership;
import io.tocsin.model.Head;
import io.tocsin.model.SystemState;
import io.tocsin.model.Text;
import io.tocsin.sources.TelemetryBatch;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonObject;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import oshi.SystemInfo;
import oshi.hardware.GlobalMemory;
import oshi.software.os.OperatingSystem;

/**
 * When an alert of a cluster that this member owns fires as critical, stores a snapshot of this process and host, and
 * publishes a request for diagnostics on the bus. Answers arrive as ordinary telemetry with the label {@code alert_id}.
 */
public final class CaptureVerticle extends VerticleBase {
    private static final long STOP_MS = 2000;

    private static final int MOST_A_MINUTE = 20;

    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** Alerts that fire within this time share a snapshot, which reads every process of the host. */
    private static final Duration SHARED_FOR = Duration.ofSeconds(1);

    private final CollectorContext collector;
    private Instant minute = Instant.EPOCH;
    private int captured;
    private int underWay;
    private Future<Map<String, Object>> snapshot;
    private Instant snapshotAt;
    private Promise<Void> stopping;

    /** For one member. */
    public CaptureVerticle(CollectorContext collector) {
        this.collector = collector;
    }

    @Override
    public Future<?> start() {
        vertx.eventBus().<JsonObject>localConsumer(Address.CRITICAL, this::fired);
        return Future.succeededFuture();
    }

    /** Completes once no snapshot is being taken. */
    @Override
    public Future<?> stop() {
        stopping = Promise.promise();
        over(0);
        return stopping.future().timeout(STOP_MS, TimeUnit.MILLISECONDS).otherwiseEmpty();
    }

    private void over(int captures) {
        underWay -= captures;
        if (underWay == 0 && stopping != null) {
            stopping.tryComplete();
        }
    }

    private void fired(Message<JsonObject> message) {
        Instant now = collector.now();
        if (!now.isBefore(minute.plus(MINUTE))) {
            minute = now;
            captured = 0;
        }
        if (captured == MOST_A_MINUTE) {
            count("skipped: more than " + MOST_A_MINUTE + " a minute");
            return;
        }
        captured++;
        JsonObject alert = message.body();
        vertx.eventBus()
                .publish(
                        Address.CAPTURE,
                        new JsonObject()
                                .put("alert_id", alert.getString("id"))
                                .put("alert_type", alert.getString("alert_type"))
                                .put("severity", alert.getString("severity"))
                                .put("cluster", alert.getString("cluster"))
                                .put("node", alert.getString("node"))
                                .put("timestamp", now.toString()));
        underWay++;
        snapshot(now)
                .compose(state -> keep(alert, now, state))
                .onSuccess(kept -> count("kept"))
                .onFailure(fault -> count("failed"))
                .onComplete(any -> over(1));
    }

    private Future<Map<String, Object>> snapshot(Instant now) {
        if (snapshot == null
                || snapshot.failed()
                || Duration.between(snapshotAt, now).abs().compareTo(SHARED_FOR) > 0) {
            snapshotAt = now;
            snapshot = vertx.executeBlocking(() -> ProcessSnapshot.of(collector.registry()), false);
        }
        return snapshot;
    }

    private Future<?> keep(JsonObject alert, Instant now, Map<String, Object> state) {
        Head head = Head.of(alert.getString("cluster"), collector.node(), now, null)
                .labelled(Map.of(
                        "alert_id", alert.getString("id"), "alert_about", isAboutTocsin(alert) ? "self" : "other"));
        TelemetryBatch batch = new TelemetryBatch(List.of(new SystemState(head, "alert_capture", state)));
        return vertx.eventBus().request(Address.INTAKE, batch, Address.LOCAL);
    }

    private boolean isAboutTocsin(JsonObject alert) {
        return collector.node().equals(alert.getString("node"))
                || Membership.CLUSTER.equals(alert.getString("cluster"));
    }

    private void count(String outcome) {
        Counter.builder("tocsin_captures")
                .description("Snapshots for critical alerts, by outcome")
                .tag("outcome", outcome)
                .register(collector.registry())
                .increment();
    }

    /** The state of this process and its host. Sizes in bytes. */
    private static final class ProcessSnapshot {
        private static final int LARGEST = 5;
        private static final List<String> LANES = List.of("tocsin_series", "tocsin_clusters", "tocsin_alerts_open");
        private static final List<String> QUEUES =
                List.of("tocsin_store_queue", "tocsin_notification_backlog", "tocsin_recording_waiting");

        private ProcessSnapshot() {}

        /** Blocks briefly. */
        static Map<String, Object> of(MeterRegistry registry) {
            Map<String, Object> state = host();
            state.put("jvm", jvm());
            state.put("lanes", gauges(registry, LANES));
            state.put("queues", gauges(registry, QUEUES));
            return state;
        }

        private static Map<String, Object> host() {
            SystemInfo system = new SystemInfo();
            GlobalMemory memory = system.getHardware().getMemory();
            OperatingSystem os = system.getOperatingSystem();
            Map<String, Object> host = new LinkedHashMap<>();
            host.put("total_memory", memory.getTotal());
            host.put("used_memory", memory.getTotal() - memory.getAvailable());
            host.put(
                    "load_average", ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
            host.put("processors", Runtime.getRuntime().availableProcessors());
            host.put("process_count", os.getProcessCount());
            List<Object> largest = new ArrayList<>();
            os.getProcesses(null, OperatingSystem.ProcessSorting.RSS_DESC, LARGEST)
                    .forEach(process -> largest.add(Map.of(
                            "name",
                            Text.clean(Text.cut(process.getName(), 100)),
                            "pid",
                            process.getProcessID(),
                            "memory",
                            process.getResidentMemory())));
            host.put("largest_processes", largest);
            return host;
        }

        private static Map<String, Object> jvm() {
            MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
            ThreadMXBean threads = ManagementFactory.getThreadMXBean();
            Map<String, Object> jvm = new LinkedHashMap<>();
            jvm.put("heap_used", memory.getHeapMemoryUsage().getUsed());
            jvm.put("heap_max", memory.getHeapMemoryUsage().getMax());
            jvm.put("other_memory_used", memory.getNonHeapMemoryUsage().getUsed());
            jvm.put("threads", threads.getThreadCount());
            jvm.put("threads_peak", threads.getPeakThreadCount());
            jvm.put("uptime_ms", ManagementFactory.getRuntimeMXBean().getUptime());
            Map<String, Object> collectors = new TreeMap<>();
            for (GarbageCollectorMXBean one : ManagementFactory.getGarbageCollectorMXBeans()) {
                collectors.put(
                        one.getName(),
                        Map.of("collections", one.getCollectionCount(), "took_ms", one.getCollectionTime()));
            }
            jvm.put("garbage_collectors", collectors);
            return jvm;
        }

        /** Such as {@code series lane=0}, without the common prefix. */
        private static Map<String, Object> gauges(MeterRegistry registry, List<String> names) {
            Map<String, Object> values = new TreeMap<>();
            for (String name : names) {
                for (Gauge gauge : registry.find(name).gauges()) {
                    StringBuilder label = new StringBuilder(name.substring("tocsin_".length()));
                    gauge.getId()
                            .getTags()
                            .forEach(tag -> label.append(' ')
                                    .append(tag.getKey())
                                    .append('=')
                                    .append(tag.getValue()));
                    values.put(label.toString(), gauge.value());
                }
            }
            return values;
        }
    }
}
