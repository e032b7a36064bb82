package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.at;

import io.tocsin.evaluate.EvaluateFixtures;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.evaluate.StateBlocks;
import io.tocsin.model.Alert;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.registry.Step;
import io.tocsin.monitor.simulate.SimulatedStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A monitor whose trends, windows and totals are saved as a lane does it: the evidence of alerts at once, the rest when told. */
final class SavingMonitor implements AutoCloseable {
    static final String CLUSTER = "default";

    private final MonitorSettings settings = new MonitorSettings(
            EvaluateFixtures.sessionSettings(
                    CLUSTER, null, Duration.ofSeconds(60), Duration.ofHours(24), new SeriesLimit(10_000)),
            Set.of("log"));
    private final SimulatedStore store = new SimulatedStore();
    private final Map<Integer, byte[]> stored = new HashMap<>();
    private final List<String> transitions = new ArrayList<>();
    private RuleSet rules;
    private ClusterMonitor monitor;

    SavingMonitor(RuleSet rules) {
        this.rules = rules;
        this.monitor = new ClusterMonitor(rules, settings, store.snapshot(), at(0));
    }

    void put(double second, List<Telemetry> batch) {
        monitor.put(batch, at(second));
        commit();
    }

    void forget(String node) {
        monitor.parts().removal.forget(node, null, "ann");
        commit();
    }

    private void commit() {
        Step step = monitor.drain();
        store.commit(step.transaction());
        step.changes()
                .forEach(change -> transitions.add(change.transition().kind().wire()));
        if (monitor.saveEvidenceFirst(step)) {
            writeBatch();
        }
    }

    /** Saves all that has changed; returns the number of blocks. */
    int save() {
        state().beginSave();
        return writeBatch();
    }

    private int writeBatch() {
        Map<Integer, byte[]> batch = new HashMap<>();
        while (state().hasUnsaved()) {
            batch.putAll(state().nextBatch());
        }
        stored.putAll(batch);
        stored.values().removeIf(block -> block.length == 0);
        return batch.size();
    }

    /** Kills the monitor, and opens another from what is stored. */
    void reopen(double second) {
        reopen(second, rules);
    }

    void reopen(double second, RuleSet other) {
        monitor.close();
        rules = other;
        monitor = new ClusterMonitor(rules, settings, store.snapshot().withState(stored), at(second));
        commit();
    }

    void reload(RuleSet other) {
        rules = other;
        monitor.reload(other, monitor.now());
        commit();
    }

    void jumpClock(int seconds) {
        Duration by = Duration.ofSeconds(seconds);
        Instant now = monitor.now().plus(by);
        ClusterMonitor former = monitor;
        PresentState state = PresentState.of(former).afterJump(by, now);
        former.close();
        monitor = new ClusterMonitor(rules, settings, state.snapshot(), now);
        monitor.succeed(former, by);
        monitor.put(state.readings(), now);
        commit();
    }

    <T> List<T> facts(Class<T> type) {
        return monitor.session().lookup().facts(List.of(type), 1000).stream()
                .map(type::cast)
                .toList();
    }

    List<Alert> openAlerts() {
        return monitor.openAlerts();
    }

    boolean isEmpty() {
        return monitor.isEmpty();
    }

    /** The kinds of all transitions of alerts so far. */
    List<String> transitions() {
        return transitions;
    }

    StateBlocks state() {
        return monitor.saved().state();
    }

    /** The blocks in the store, which a test may damage. */
    Map<Integer, byte[]> stored() {
        return stored;
    }

    @Override
    public void close() {
        monitor.close();
    }
}
