package io.tocsin.monitor.lane;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.ResumePoint;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SessionView;
import io.tocsin.evaluate.StateBlocks;
import io.tocsin.model.Alert;
import io.tocsin.model.Limit;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.PresentState;
import io.tocsin.monitor.notifications.OutputSettings;
import io.tocsin.monitor.notifications.OutputSettingsJson;
import io.tocsin.monitor.port.Command;
import io.tocsin.record.RecordedSettings;
import io.tocsin.record.Recorder;
import io.tocsin.record.RecordingEntry;
import io.tocsin.sources.HeapEstimate;
import io.tocsin.store.ClusterSnapshot;
import io.tocsin.store.Store;
import io.tocsin.store.StoreException;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.StoredFinding;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Records the input of a lane's monitors, before they process it. */
final class LaneRecorder {
    /** A lane evaluates nothing while it encodes them, which takes some tens of milliseconds for so many. */
    @Limit("trends, windowed series and totals of a lane at the beginning of a recording file")
    private static final int MAX_CONTINUED_STATE = 20_000;

    @Limit("newest readings of a lane at the beginning of a recording file")
    private static final int MAX_CONTINUED_READINGS = 200_000;

    /** A cluster with so few series keeps its readings in the recording, also while another has filled the heap. */
    private static final int FEW_READINGS = 1000;

    /** Open alerts rest on far fewer rules; beyond it, the texts are looked up anew. */
    private static final int MAX_KNOWN_TEXTS = 2000;

    /** The state of a monitor is encoded in one piece, which takes several times its text. */
    private static final long MAX_STATE_TEXT = Runtime.getRuntime().maxMemory() / 16;

    /** The text of an alert beside its labels, messages and facts. */
    private static final int ALERT_TEXT = 1000;

    /** For so long after a refusal, more are expected. */
    private static final Duration REFUSALS_RECUR = Duration.ofMinutes(15);

    private final Recorder.LaneRecording recording;
    private final Store store;

    /** The texts of rules that were looked up, by {@link RecordingEntry.Opened#ruleTextKey}. They never change. */
    private final Map<String, Optional<String>> knownTexts = new HashMap<>();

    /** Those that were recorded last, and their JSON. */
    private OutputSettings outputs;

    private String outputsJson;
    private Instant refusingUntil = Instant.MIN;

    /** With a null recorder, nothing is recorded. */
    LaneRecorder(int lane, Recorder recorder, Store store) {
        this.recording = recorder == null ? null : recorder.lane(lane);
        this.store = store;
    }

    /** Records a monitor that was just restored from a snapshot, before anything else is done with it. */
    void opened(ClusterMonitor monitor, ClusterSnapshot snapshot, Instant now) {
        if (recording != null) {
            add(
                    monitor,
                    snapshot,
                    new RecordingEntry.Detail(
                            settings(monitor), monitor.settings().stuck(), null, true),
                    now);
        }
    }

    /** Records that a monitor has changed to other rules, silences or receivers. */
    void reconfigured(ClusterMonitor monitor, Instant now) {
        if (recording != null) {
            recording.add(new RecordingEntry.Reconfigured(recording.lane(), now, monitor.cluster(), settings(monitor)));
        }
    }

    private RecordedSettings settings(ClusterMonitor monitor) {
        if (!monitor.outputs().equals(outputs)) {
            outputs = monitor.outputs();
            outputsJson = OutputSettingsJson.write(outputs);
        }
        RuleSet rules = monitor.session().rules();
        return new RecordedSettings(
                rules.hash(), rules.texts(), monitor.suppressions().silences(), monitor.recipients(), outputsJson);
    }

    /** Whether a file has begun, so that the next {@link #tick} should come at once. */
    boolean awaitsSnapshots() {
        return recording != null && recording.awaitsSnapshots();
    }

    /**
     * Has a monitor evaluate a batch, and records it. A file keeps the labels of all its series in memory, so while some are refused, the
     * batch is recorded afterwards and without them.
     */
    void evaluate(ClusterMonitor monitor, List<Telemetry> batch, Instant now) {
        boolean afterwards = now.isBefore(refusingUntil);
        if (!afterwards) {
            put(monitor.cluster(), batch, now);
        }
        Set<Telemetry> refused = Collections.newSetFromMap(new IdentityHashMap<>(0));
        try {
            monitor.put(batch, now);
            refused.addAll(monitor.refused());
            refusingUntil = refused.isEmpty() ? refusingUntil : now.plus(REFUSALS_RECUR);
        } finally {
            if (afterwards) {
                put(
                        monitor.cluster(),
                        batch.stream().filter(one -> !refused.contains(one)).toList(),
                        now);
            }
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
    void tick(Collection<ClusterMonitor> monitors, Instant now, Runnable deadlines) {
        if (recording != null) {
            recording.add(new RecordingEntry.Tick(recording.lane(), now));
        }
        deadlines.run();
        if (recording != null && recording.needsSnapshots()) {
            recordSnapshots(monitors, now);
        }
    }

    private void recordSnapshots(Collection<ClusterMonitor> monitors, Instant now) {
        int stateRoom = MAX_CONTINUED_STATE;
        int readingsRoom = MAX_CONTINUED_READINGS;
        for (ClusterMonitor monitor : monitors) {
            SessionView session = monitor.session();
            StateBlocks state = monitor.saved().state();
            // the resume point has all readings
            ClusterSnapshot snapshot = PresentState.snapshot(monitor).withReadings(List.of());
            boolean withState = state.size() <= stateRoom;
            if (withState) {
                stateRoom -= state.size();
                snapshot = snapshot.withState(state.copy());
            } else {
                recording.stateLeftOut(state.size());
            }
            boolean withReadings = session.size() <= readingsRoom
                    && (session.size() <= FEW_READINGS
                            || monitor.settings().session().limit().hasRoomToList());
            if (withReadings) {
                readingsRoom -= session.size();
            } else {
                recording.stateLeftOut(session.size());
            }
            Map<String, String> quarantined = new HashMap<>();
            // a replay leaves out the rules that build on a failed one by itself
            session.quarantined().stream()
                    .filter(rule -> monitor.counters().faults().containsKey(rule)
                            || session.rules().graph().namesBehind(rule).isEmpty())
                    .forEach(rule ->
                            quarantined.put(rule, monitor.counters().faults().getOrDefault(rule, "it failed")));
            ResumePoint resume =
                    monitor.saved().resumePoint(monitor.startedAt(), monitor.expiryEnabled(), withReadings);
            add(
                    monitor,
                    snapshot,
                    new RecordingEntry.Detail(settings(monitor), quarantined, resume, withState && withReadings),
                    now);
        }
    }

    void command(ClusterMonitor monitor, Command command, Instant now) {
        if (recording != null) {
            StoredAlert life = monitor.registry().life(command.alertId());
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

    /** A state that is too large to encode is left out, as it would end this start and each later one. */
    private void add(ClusterMonitor monitor, ClusterSnapshot snapshot, RecordingEntry.Detail detail, Instant now) {
        if (text(snapshot, detail.resume()) <= MAX_STATE_TEXT) {
            addWhole(monitor, snapshot, detail, now);
            return;
        }
        recording.stateLeftOut(snapshot.open().size() + snapshot.sources().size());
        ResumePoint resume = detail.resume() == null
                ? null
                : monitor.saved().resumePoint(monitor.startedAt(), monitor.expiryEnabled(), false);
        addWhole(
                monitor,
                ClusterSnapshot.of(snapshot.epoch(), List.of()),
                new RecordingEntry.Detail(detail.settings(), detail.quarantined(), resume, false),
                now);
    }

    private static long text(ClusterSnapshot snapshot, ResumePoint resume) {
        long ofAlerts = Stream.of(
                        snapshot.open(),
                        snapshot.muted(),
                        snapshot.recovered(),
                        snapshot.unreported(),
                        snapshot.interrupted())
                .flatMap(List::stream)
                .mapToLong(LaneRecorder::text)
                .sum();
        long ofSources = snapshot.sources().stream()
                .mapToLong(source -> HeapEstimate.text(source.labels()))
                .sum();
        return ofAlerts
                + ofSources
                + HeapEstimate.text(snapshot.readings())
                + (resume == null
                        ? 0
                        : resume.readings().stream()
                                .mapToLong(HeapEstimate::excess)
                                .sum());
    }

    private static long text(StoredAlert life) {
        Alert alert = life.alert();
        return ALERT_TEXT
                + HeapEstimate.text(alert.labels())
                + HeapEstimate.text(alert.nodeLabels())
                + 2 * HeapEstimate.text(alert.message())
                + life.because().stream()
                        .mapToLong(because -> HeapEstimate.text(because.facts()))
                        .sum();
    }

    private void addWhole(ClusterMonitor monitor, ClusterSnapshot snapshot, RecordingEntry.Detail detail, Instant now) {
        recording.add(new RecordingEntry.Opened(
                recording.lane(),
                now,
                monitor.cluster(),
                detail.settings().ruleHash(),
                snapshot,
                detail.resume() != null,
                ruleTexts(snapshot, monitor.session().rules()),
                detail));
    }

    /** The texts of the rules under open alerts, as of each alert's last change, as far as they are known. */
    private Map<String, String> ruleTexts(ClusterSnapshot snapshot, RuleSet inForce) {
        if (knownTexts.size() > MAX_KNOWN_TEXTS) {
            knownTexts.clear();
        }
        Map<String, String> texts = new HashMap<>();
        // each read of an unavailable store would block the lane for seconds
        boolean mayRead = store.reachable();
        for (StoredAlert life : snapshot.open()) {
            String hash = life.alert().ruleHash();
            for (StoredFinding because : life.because()) {
                String name = because.rule().name();
                String key = RecordingEntry.Opened.ruleTextKey(hash, name);
                if (hash.equals(inForce.hash())) {
                    knownTexts.put(key, Optional.ofNullable(inForce.rule(name)).map(RuleInfo::text));
                } else if (mayRead && !knownTexts.containsKey(key)) {
                    mayRead = readText(key, hash, name);
                }
                knownTexts.getOrDefault(key, Optional.empty()).ifPresent(text -> texts.put(key, text));
            }
        }
        return texts;
    }

    /** Returns whether the store has answered. */
    private boolean readText(String key, String hash, String name) {
        try {
            knownTexts.put(key, store.history().rule(hash, name).map(RuleInfo::text));
            return true;
        } catch (StoreException unavailable) {
            return false;
        }
    }
}
