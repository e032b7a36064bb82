package io.tocsin.monitor.simulate;

import io.tocsin.evaluate.ResumePoint;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.evaluate.SessionSettings;
import io.tocsin.model.Finding;
import io.tocsin.model.RuleRef;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.MonitorSettings;
import io.tocsin.monitor.registry.Step;
import io.tocsin.store.ClusterSnapshot;
import io.tocsin.store.StoredForm;
import io.tocsin.tracking.ActiveFinding;
import io.tocsin.tracking.StoredAlert;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Runs the monitor of one cluster off line, on the caller's time. Its steps are committed to a {@link SimulatedStore}, from
 * which the monitor can be opened again, as after a crash: it gets its state {@linkplain StoredForm as a database returns it}.
 * For one thread.
 */
public final class ClusterSimulator implements AutoCloseable {
    private static final RuleRef ASSUMED = new RuleRef("route test", "(built in)", 0);

    /** Nothing about a sample expires within this time. */
    private static final Duration SAMPLE_LASTS = Duration.ofDays(1);

    private RuleSet rules;
    private final SimulatedStore store = new SimulatedStore();
    private final Map<String, String> earlierFaults = new TreeMap<>();
    private final Map<String, Long> firedEarlier = new TreeMap<>();
    private ClusterMonitor monitor;

    /** With an empty store and no monitor yet. */
    public ClusterSimulator(RuleSet rules) {
        this.rules = rules;
    }

    /** Opens an empty cluster in which a sample alert can be followed for a day. No limit exception changes that alert. */
    public static ClusterSimulator forSample(
            RuleSet rules, String cluster, Set<String> receivers, ZoneId zone, Instant at) {
        ClusterSimulator simulator = new ClusterSimulator(rules.withoutExceptions());
        SessionSettings session =
                new SessionSettings(cluster, null, SAMPLE_LASTS, SAMPLE_LASTS, new SeriesLimit(100), zone);
        simulator.open(new MonitorSettings(session, receivers), at);
        return simulator;
    }

    /** Ends the monitor and replaces what is stored. */
    public void restore(ClusterSnapshot stored) {
        close();
        store.restore(stored);
    }

    /** Opens the monitor from what is stored, in place of the present one. What it decides at once is its first step. */
    public void open(MonitorSettings settings, Instant at) {
        open(rules, settings, _ -> false, null, at);
    }

    /**
     * The same under some rules, which stay in force.
     *
     * @param rulesChanged whether a rule that an alert is based on has changed or is gone
     * @param resumed what a recorded monitor knew beyond what is stored; null to begin as after a restart
     */
    public void open(
            RuleSet under,
            MonitorSettings settings,
            Predicate<StoredAlert> rulesChanged,
            ResumePoint resumed,
            Instant at) {
        close();
        rules = under;
        monitor = new ClusterMonitor(rules, settings, StoredForm.of(store.snapshot()), rulesChanged, resumed, at);
    }

    /** Goes on under other rules, also after the monitor is opened again. */
    public void reload(RuleSet others, Instant at) {
        rules = others;
        monitor.reload(others, at);
    }

    /** Raises the alert of a finding that no rule has concluded. */
    public void assume(Finding finding, Instant at) {
        monitor.assume(new ActiveFinding(finding, ASSUMED, List.of(), 0), at);
    }

    /** The monitor; null while it is closed. */
    public ClusterMonitor monitor() {
        return monitor;
    }

    /** Commits what the monitor decided since the last call. */
    public Step commit() {
        Step step = monitor.drain();
        if (!step.transaction().isEmpty()) {
            store.commit(step.transaction());
        }
        return step;
    }

    /** Rules that failed under any of its monitors, each with the reason. */
    public Map<String, String> faults() {
        Map<String, String> faults = new TreeMap<>(earlierFaults);
        if (monitor != null) {
            faults.putAll(monitor.counters().faults());
        }
        return faults;
    }

    /** How often each rule fired under all of its monitors. */
    public Map<String, Long> fired() {
        Map<String, Long> fired = new TreeMap<>(firedEarlier);
        if (monitor != null) {
            monitor.session()
                    .conclusions()
                    .firingCounts()
                    .forEach((rule, times) -> fired.merge(rule, times[0], Long::sum));
        }
        return fired;
    }

    /** Ends the monitor. What it has not committed is lost, while its trends, windows and totals are kept. */
    @Override
    public void close() {
        if (monitor != null) {
            earlierFaults.putAll(faults());
            firedEarlier.putAll(fired());
            store.saveState(monitor.saved().state().copy());
            monitor.close();
            monitor = null;
        }
    }
}
