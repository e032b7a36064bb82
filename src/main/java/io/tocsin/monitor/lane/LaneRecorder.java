package io.tocsin.monitor.lane;

import io.tocsin.evaluate.StateBlocks;
import io.tocsin.model.Life;
import io.tocsin.model.Limit;
import io.tocsin.model.RuleInfo;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.PresentState;
import io.tocsin.monitor.port.Command;
import io.tocsin.record.Recorder;
import io.tocsin.record.RecordingEntry;
import io.tocsin.store.ClusterSnapshot;
import io.tocsin.store.Store;
import io.tocsin.store.StoreException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Records the input of a lane's monitors, before they process it. */
final class LaneRecorder {
    /** A lane evaluates nothing while it encodes them, which takes some tens of milliseconds for so many. */
    @Limit("trends, windowed series and totals of a lane at the beginning of a recording file")
    private static final int MAX_CONTINUED_STATE = 20_000;

    private final Recorder.LaneRecording recording;
    private final Store store;

    /** With a null recorder, nothing is recorded. */
    LaneRecorder(int lane, Recorder recorder, Store store) {
        this.recording = recorder == null ? null : recorder.lane(lane);
        this.store = store;
    }

    void opened(String cluster, String ruleHash, ClusterSnapshot snapshot, Instant now) {
        if (recording != null) {
            recording.add(new RecordingEntry.Opened(
                    recording.lane(), now, cluster, ruleHash, snapshot, false, ruleTexts(snapshot)));
        }
    }

    void put(String cluster, List<Telemetry> batch, Instant now) {
        if (recording != null) {
            recording.add(new RecordingEntry.Put(recording.lane(), now, cluster, batch));
        }
    }

    /**
     * Records the passing of time, runs the deadlines, and records the state of all monitors if the recording needs it. The state
     * comes last, as a replay that starts from it would date an overdue deadline at its start.
     */
    void tick(Collection<ClusterMonitor> monitors, String ruleHash, Instant now, Runnable deadlines) {
        if (recording != null) {
            recording.add(new RecordingEntry.Tick(recording.lane(), now));
        }
        deadlines.run();
        if (recording != null && recording.needsSnapshots()) {
            int room = MAX_CONTINUED_STATE;
            for (ClusterMonitor monitor : monitors) {
                StateBlocks state = monitor.session().state();
                ClusterSnapshot snapshot = PresentState.snapshot(monitor);
                if (state.size() <= room) {
                    room -= state.size();
                    snapshot = snapshot.withState(state.copy());
                } else {
                    recording.stateLeftOut(state.size());
                }
                continued(monitor, snapshot, ruleHash, now);
            }
        }
    }

    void command(ClusterMonitor monitor, Command command, Instant now) {
        if (recording != null) {
            Life life = monitor.registry().life(command.alertId());
            recording.add(new RecordingEntry.Command(
                    recording.lane(),
                    now,
                    monitor.cluster(),
                    command.json().encode(),
                    life == null ? null : life.alert().key()));
        }
    }

    void closed(String cluster, Instant now) {
        if (recording != null) {
            recording.add(new RecordingEntry.Closed(recording.lane(), now, cluster));
        }
    }

    private void continued(ClusterMonitor monitor, ClusterSnapshot snapshot, String ruleHash, Instant now) {
        recording.add(new RecordingEntry.Opened(
                recording.lane(), now, monitor.cluster(), ruleHash, snapshot, true, ruleTexts(snapshot)));
    }

    /** The texts of the rules under open alerts, as of each alert's last change; none while the store is unavailable. */
    private Map<String, String> ruleTexts(ClusterSnapshot snapshot) {
        if (!store.reachable()) {
            // each read would block the lane for seconds
            return Map.of();
        }
        try {
            return readRuleTexts(snapshot);
        } catch (StoreException unavailable) {
            return Map.of();
        }
    }

    private Map<String, String> readRuleTexts(ClusterSnapshot snapshot) {
        Map<String, String> texts = new HashMap<>();
        for (Life life : snapshot.open()) {
            String hash = life.alert().ruleHash();
            life.because()
                    .forEach(because -> texts.computeIfAbsent(
                            RecordingEntry.Opened.ruleTextKey(
                                    hash, because.rule().name()),
                            key -> store.history()
                                    .rule(hash, because.rule().name())
                                    .map(RuleInfo::text)
                                    .orElse(null)));
        }
        return texts;
    }
}
