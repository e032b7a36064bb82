package io.tocsin.monitor.lane;

import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.evaluate.EvaluateFixtures;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.evaluate.SessionSettings;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Topology;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.MonitorSettings;
import io.tocsin.monitor.TelemetrySettings;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.registry.Step;
import io.tocsin.record.FinishedRecording;
import io.tocsin.record.RecordFixtures;
import io.tocsin.record.Recorder;
import io.tocsin.record.RecordingHeader;
import io.tocsin.record.RecordingSettings;
import io.tocsin.store.ClusterSnapshot;
import io.tocsin.store.Store;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Runs, stores and records one cluster as a lane does, on the time of the test. */
public final class RecordedCluster implements AutoCloseable {
    public static final String NAME = "east";
    private static final Set<String> RECEIVERS = Set.of("log", "pagerduty");

    private final RecordingSettings recording;
    private final Store store;
    private final Topology topology;
    private final List<Step> steps = new ArrayList<>();
    private SimpleMeterRegistry registry;
    private Recorder recorder;
    private LaneRecorder lane;
    private ClusterMonitor monitor;

    /** @param topology null for none */
    public RecordedCluster(RecordingSettings recording, Store store, Topology topology) {
        this.recording = recording;
        this.store = store;
        this.topology = topology;
    }

    /** Starts a recording and restores the monitor from the store, as a process does. */
    public void start(RuleSet rules, Instant now) {
        Duration ttl = Duration.ofSeconds(60);
        Duration staleAfter = Duration.ofHours(24);
        RecordingHeader header = RecordFixtures.recordingHeader(
                now,
                1,
                rules.hash(),
                ttl,
                staleAfter,
                100_000,
                TelemetrySettings.TIMING_WINDOW,
                RECEIVERS,
                topology == null ? Map.of() : Map.of(NAME, topology));
        registry = new SimpleMeterRegistry();
        try {
            recorder = Recorder.start(recording, header, registry);
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
        lane = new LaneRecorder(0, recorder, store);
        ClusterSnapshot stored = store.claim(NAME);
        SessionSettings session =
                EvaluateFixtures.sessionSettings(NAME, topology, ttl, staleAfter, new SeriesLimit(100_000));
        monitor = new ClusterMonitor(rules, new MonitorSettings(session, RECEIVERS), stored, now);
        lane.opened(monitor, stored, now);
        commit();
    }

    public ClusterMonitor monitor() {
        return monitor;
    }

    /** All that was decided, also before a restart. */
    public List<Step> steps() {
        return steps;
    }

    public void tick(Instant now) {
        lane.tick(List.of(monitor), now, () -> {
            Instant due = monitor.nextDue();
            if (due != null && !due.isAfter(now)) {
                monitor.advance(now);
                commit();
            }
        });
    }

    public void put(List<Telemetry> batch, Instant now) {
        if (waiting() > 100_000) {
            await().pollInterval(Duration.ofMillis(5)).until(() -> waiting() == 0);
        }
        lane.put(NAME, batch, now);
        monitor.put(batch, now);
        commit();
    }

    private double waiting() {
        return registry.get("tocsin_recording_waiting").gauge().value();
    }

    public void execute(Command command, Instant now) {
        lane.command(monitor, command, now);
        monitor.execute(command, now);
        commit();
    }

    /** Changes its rules, silences or receivers. */
    public void reconfigure(Consumer<ClusterMonitor> change, Instant now) {
        monitor.advance(now);
        commit();
        change.accept(monitor);
        lane.reconfigured(monitor, now);
        commit();
    }

    private void commit() {
        Step step = monitor.drain();
        if (!step.transaction().isEmpty()) {
            store.commit(step.transaction());
            steps.add(step);
        }
    }

    /** Ends the monitor and the recording, and waits until both are written. */
    public void stop(Instant now) {
        lane.closed(NAME, now);
        store.saveState(NAME, monitor.epoch(), monitor.saved().state().copy())
                .toCompletableFuture()
                .join();
        store.release(NAME, monitor.epoch()).toCompletableFuture().join();
        close();
    }

    /** The same as by a kill, but with all entries on the disk. */
    @Override
    public void close() {
        if (monitor != null) {
            monitor.close();
            monitor = null;
            FinishedRecording.end(recorder);
        }
    }
}
