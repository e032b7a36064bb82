package io.tocsin.cli.rules.replay;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.model.CheckResult;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.Metric;
import io.tocsin.model.Percentile;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Telemetry;
import io.tocsin.record.FinishedRecording;
import io.tocsin.record.RecordFixtures;
import io.tocsin.record.Recorder;
import io.tocsin.record.RecordingEntry;
import io.tocsin.record.RecordingHeader;
import io.tocsin.record.RecordingSettings;
import io.tocsin.store.ClusterSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Writes a recording of simulated clusters. Every node reports 20 series every ten seconds; at random its memory is above the
 * limit for up to 20 minutes.
 */
final class SyntheticRecording {
    static final Instant BEGIN = Instant.parse("2026-01-05T03:00:00Z");
    private static final int INTERVAL_MS = 10_000;
    private static final int TICK_MS = 100;
    private static final int LANES = 2;
    private static final int FIGURES = 12;
    private static final Duration TTL = Duration.ofSeconds(30);

    private final int clusters;
    private final int nodes;
    private final SplittableRandom random = new SplittableRandom(11);
    private final int[] highUntil;
    private long readings;

    SyntheticRecording(int clusters, int nodes) {
        this.clusters = clusters;
        this.nodes = nodes;
        this.highUntil = new int[clusters * nodes];
    }

    /** Writes a recording of some length into a folder; returns its number of readings. */
    long record(Path folder, Duration length) throws IOException {
        RecordingHeader header = RecordFixtures.recordingHeader(
                BEGIN,
                1,
                "",
                TTL,
                Duration.ofHours(24),
                1_000_000,
                Duration.ofSeconds(10),
                Set.of("log", "slack", "pagerduty"),
                Map.of());
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        try (Recorder recorder = Recorder.start(new RecordingSettings(true, folder, 256, 100_000), header, registry)) {
            Recorder.LaneRecording[] lanes = new Recorder.LaneRecording[LANES];
            for (int lane = 0; lane < LANES; lane++) {
                lanes[lane] = recorder.lane(lane);
            }
            for (int cluster = 0; cluster < clusters; cluster++) {
                ClusterSnapshot empty = ClusterSnapshot.of(1, List.of());
                int lane = cluster % LANES;
                lanes[lane].add(
                        new RecordingEntry.Opened(lane, BEGIN, name(cluster), "", empty, false, Map.of(), null));
            }
            for (int ms = TICK_MS; ms <= length.toMillis(); ms += TICK_MS) {
                Instant now = BEGIN.plusMillis(ms);
                for (int lane = 0; lane < LANES; lane++) {
                    lanes[lane].add(new RecordingEntry.Tick(lane, now));
                }
                for (int cluster = 0; cluster < clusters; cluster++) {
                    int lane = cluster % LANES;
                    List<Telemetry> batch = batch(cluster, ms, now.plusMillis(3 + cluster % 40));
                    if (!batch.isEmpty()) {
                        readings += batch.size();
                        lanes[lane].add(new RecordingEntry.Put(lane, now.plusMillis(45), name(cluster), batch));
                    }
                }
                while (registry.get("tocsin_recording_waiting").gauge().value() > 100_000) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
                }
            }
            FinishedRecording.end(recorder);
        }
        return readings;
    }

    private static String name(int cluster) {
        return "site-" + cluster;
    }

    /** The readings of the nodes that report at a time. */
    private List<Telemetry> batch(int cluster, int ms, Instant now) {
        List<Telemetry> batch = new ArrayList<>();
        int ticks = INTERVAL_MS / TICK_MS;
        for (int node = ms / TICK_MS % ticks; node < nodes; node += ticks) {
            node(batch, cluster, node, ms, now);
        }
        return batch;
    }

    private void node(List<Telemetry> batch, int cluster, int node, int ms, Instant now) {
        String name = "n" + node;
        Head head = new Head(name(cluster), name, now.minusMillis(2), now, Map.of(), TTL, true, null);
        int number = cluster * nodes + node;
        if (ms > highUntil[number] && random.nextInt(2000) == 0) {
            highUntil[number] = ms + 30_000 + random.nextInt(1_200_000);
        }
        boolean high = ms <= highUntil[number];
        double memory = high ? 86 + random.nextInt(80) / 10.0 : 40 + random.nextInt(400) / 10.0;
        batch.add(new ResourceUsage(head, ResourceType.MEMORY, memory, 16L << 30, (long) (memory * (16L << 30) / 100)));
        batch.add(new ResourceUsage(head, ResourceType.CPU, random.nextInt(700) / 10.0, null, null));
        for (String operation : List.of("read", "write")) {
            for (Percentile percentile : List.of(Percentile.P50, Percentile.P95)) {
                batch.add(new LatencyMetric(head, operation, 1 + random.nextDouble() * 20, percentile, 200L));
            }
        }
        for (String check : List.of("http", "disk")) {
            batch.add(new HealthCheck(head, check, CheckResult.PASS, random.nextDouble() * 40, Map.of(), null));
        }
        for (int figure = 0; figure < FIGURES; figure++) {
            batch.add(new Metric(head, "figure_" + figure, random.nextInt(100_000)));
        }
    }
}
