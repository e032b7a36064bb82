package io.tocsin.monitor;

import io.tocsin.evaluate.EvaluateFixtures;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.evaluate.SessionSettings;
import io.tocsin.evaluate.TransientNodeSettings;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Text;
import io.tocsin.model.Topology;
import io.tocsin.monitor.notifications.OutputSettings;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.port.CommandReader;
import io.tocsin.monitor.port.PortFixtures;
import io.tocsin.monitor.recovery.RecoveryAction;
import io.tocsin.monitor.registry.Step;
import io.tocsin.monitor.responses.CommandResult;
import io.tocsin.monitor.simulate.SimulatedStore;
import io.tocsin.oncall.Recipients;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.store.ClusterSnapshot;
import io.tocsin.store.History;
import io.tocsin.store.Store;
import io.tocsin.store.Transaction;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.Transition;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A monitor with its store, on a time line in seconds. Records every change, notification and derived reading. */
public final class MonitorFixture implements AutoCloseable {
    public static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    static final Duration TTL = Duration.ofSeconds(60);
    public static final String HEADER =
            "package rules; import io.tocsin.model.*; import java.util.List; import static io.tocsin.model.Rules.*;\n";

    final List<Step.Changed> changes = new ArrayList<>();
    public final List<Notification> notifications = new ArrayList<>();
    final List<Telemetry> derived = new ArrayList<>();
    final List<Step.RecoveryRun> recoveries = new ArrayList<>();
    private final Storage storage;
    private final Map<String, StoredAlert> lives = new HashMap<>();
    private MonitorSettings settings;
    private RuleSet rules;
    private ClusterMonitor monitor;
    private boolean stepsLost;
    private boolean reloaded;

    /** Monitors the cluster {@code default} without topology; the receivers are log, slack and pagerduty. */
    public MonitorFixture(RuleSet rules) {
        this(rules, 1_000_000);
    }

    MonitorFixture(RuleSet rules, int maxSeries) {
        this(rules, new SeriesLimit(maxSeries));
    }

    public MonitorFixture(RuleSet rules, SeriesLimit limit) {
        this(
                rules,
                new Simulated(),
                EvaluateFixtures.sessionSettings("default", null, TTL, Duration.ofHours(24), limit));
    }

    /** Monitors the cluster {@code default}, in which some nodes come and go. */
    MonitorFixture(RuleSet rules, TransientNodeSettings transientNodes) {
        this(
                rules,
                new Simulated(),
                new SessionSettings(
                        "default",
                        null,
                        TTL,
                        Duration.ofHours(24),
                        new SeriesLimit(1_000_000),
                        ZoneOffset.UTC,
                        List.of(transientNodes)));
    }

    MonitorFixture(RuleSet rules, Topology topology) {
        this(rules, new Simulated(), topology.cluster(), topology);
    }

    MonitorFixture(RuleSet rules, String cluster) {
        this(rules, new Simulated(), cluster, null);
    }

    /** Stores the steps in a database. */
    MonitorFixture(RuleSet rules, Store store, String cluster) {
        this(rules, new Stored(store, cluster), cluster, null);
    }

    private MonitorFixture(RuleSet rules, Storage storage, String cluster, Topology topology) {
        this(
                rules,
                storage,
                EvaluateFixtures.sessionSettings(
                        cluster, topology, TTL, Duration.ofHours(24), new SeriesLimit(1_000_000)));
    }

    private MonitorFixture(RuleSet rules, Storage storage, SessionSettings session) {
        this.rules = rules;
        this.storage = storage;
        this.settings = new MonitorSettings(
                session,
                new Recipients(Set.of("log", "slack", "pagerduty")),
                TelemetrySettings.TIMING_WINDOW,
                Map.of(),
                SilenceIndex.NONE,
                Map.of(),
                Set.of("log"),
                Set.of("log"));
        open(START);
    }

    /** Where steps are committed, and what the monitor is restored from. */
    private interface Storage {
        ClusterSnapshot claim();

        void commit(Transaction transaction);

        List<Alert> open();
    }

    private record Simulated(SimulatedStore store) implements Storage {
        private Simulated() {
            this(new SimulatedStore());
        }

        @Override
        public ClusterSnapshot claim() {
            return store.snapshot();
        }

        @Override
        public void commit(Transaction transaction) {
            store.commit(transaction);
        }

        @Override
        public List<Alert> open() {
            return store.snapshot().open().stream().map(StoredAlert::alert).toList();
        }
    }

    private record Stored(Store store, String cluster) implements Storage {
        @Override
        public ClusterSnapshot claim() {
            return store.claim(cluster);
        }

        @Override
        public void commit(Transaction transaction) {
            store.commit(transaction).toCompletableFuture().join();
        }

        @Override
        public List<Alert> open() {
            Set<AlertState> open = Set.of(AlertState.PENDING, AlertState.FIRING, AlertState.ACKNOWLEDGED);
            return store.history()
                    .alerts(new History.Query(open, Set.of(), cluster, null, null, null, 1000))
                    .alerts();
        }
    }

    /** Rules of one file, without its header. */
    public static RuleSet rules(String text) throws RuleProblems {
        return RuleSet.of(Map.of("threshold/x.drl", HEADER + text));
    }

    public static Instant at(double second) {
        return START.plusMillis(Math.round(second * 1000));
    }

    private void open(Instant now) {
        monitor = new ClusterMonitor(rules, settings, storage.claim(), this::rulesChanged, now);
        commitStep();
    }

    private boolean rulesChanged(StoredAlert life) {
        return !life.alert().ruleHash().equals(rules.hash());
    }

    private void commitStep() {
        Step step = monitor.drain();
        if (stepsLost) {
            return;
        }
        if (!step.transaction().isEmpty()) {
            storage.commit(step.transaction());
            step.transaction()
                    .changes()
                    .forEach(change -> lives.put(change.life().alert().id(), change.life()));
        }
        changes.addAll(step.changes());
        notifications.addAll(step.transaction().notifications());
        derived.addAll(step.derived());
        recoveries.addAll(step.recoveries());
    }

    public void put(double second, Telemetry... batch) {
        put(second, List.of(batch));
    }

    public void put(double second, List<Telemetry> batch) {
        monitor.put(batch, at(second));
        commitStep();
    }

    void advance(double second) {
        monitor.advance(at(second));
        commitStep();
    }

    /** Advances the time in several steps. */
    void advance(double from, double to, double step) {
        for (double second = from; second <= to; second += step) {
            advance(second);
        }
    }

    CommandResult acknowledge(double second, String id, String duration) {
        Duration expiresAfter = duration == null ? null : Text.duration(duration);
        CommandResult result =
                monitor.execute(PortFixtures.acknowledge(id, "ann", "on it", expiresAfter, null), at(second));
        commitStep();
        return result;
    }

    /** Runs a command as it comes over the bus. */
    CommandResult command(double second, JsonObject body) {
        CommandResult result = monitor.execute(CommandReader.sent(body), at(second));
        commitStep();
        return result;
    }

    public CommandResult resolve(double second, String id) {
        CommandResult result = monitor.execute(new Command.Resolve(id, "ann", null), at(second));
        commitStep();
        return result;
    }

    /** Puts silences in force, after a restart too. */
    void silence(double second, SilenceIndex silences) {
        settings = settings.with(silences);
        monitor.silence(silences, at(second));
        commitStep();
    }

    /** Starts again with recovery actions. */
    void configure(double second, RecoveryAction... actions) {
        Map<String, RecoveryAction> byName =
                Stream.of(actions).collect(Collectors.toMap(RecoveryAction::name, Function.identity()));
        restart(
                second,
                settings.recipients(),
                byName,
                settings.outputs().updatingReceivers(),
                settings.outputs().incidentReceivers());
    }

    /** Starts again with receivers that show consequences in place and keep no incidents. */
    void updateInPlace(double second, String... receivers) {
        restart(second, settings.recipients(), settings.recovery(), Set.of(receivers), Set.of());
    }

    /** Starts again with receivers that keep incidents. */
    void keepIncidents(double second, String... receivers) {
        restart(second, settings.recipients(), settings.recovery(), Set.of(), Set.of(receivers));
    }

    /** Starts again with other receivers and rotas. */
    void configure(Recipients recipients, double second) {
        restart(second, recipients, settings.recovery(), Set.of(), Set.of());
    }

    private void restart(
            double second,
            Recipients recipients,
            Map<String, RecoveryAction> recovery,
            Set<String> updatingReceivers,
            Set<String> incidentReceivers) {
        settings = new MonitorSettings(
                settings.session(),
                recipients,
                settings.timingWindow(),
                settings.stuck(),
                settings.silences(),
                recovery,
                updatingReceivers,
                incidentReceivers);
        restart(second);
    }

    /** Changes who is on call. */
    void useRecipients(Recipients recipients) {
        monitor.useRecipients(recipients);
    }

    /** Reloads the configuration. */
    void reconfigure(double second, Recipients recipients, OutputSettings outputs) {
        advance(second);
        settings = settings.with(recipients, outputs);
        monitor.reconfigure(recipients, outputs);
        commitStep();
    }

    /** Commits a transaction that the monitor did not decide. */
    void store(Transaction transaction) {
        storage.commit(transaction);
    }

    /** Loses all further steps, as if the process died before storing them, until the next restart. */
    void stopStoring() {
        stepsLost = true;
    }

    /** Closes the monitor and restores it from the store. */
    public void restart(double second) {
        monitor.close();
        stepsLost = false;
        open(at(second));
    }

    /** The same after an orderly stop, which saves windows, totals and trends. */
    void restartWithState(double second) {
        ClusterSnapshot stored =
                storage.claim().withState(monitor.saved().state().copy());
        monitor.close();
        monitor = new ClusterMonitor(rules, settings, stored, this::rulesChanged, at(second));
        commitStep();
    }

    /**
     * The clock jumps, and the monitor is succeeded as a lane does it.
     *
     * @param sum the sum of all jumps so far, seconds
     */
    void jumpClock(double from, double to, double sum) {
        advance(from);
        Duration by = Duration.between(at(from), at(to));
        PresentState state = PresentState.of(monitor).afterJump(by, at(to));
        ClusterMonitor former = monitor;
        former.close();
        monitor = new ClusterMonitor(rules, settings, state.snapshot(), this::rulesChanged, at(to));
        monitor.succeed(former, by);
        monitor.execute(new Command.ClockJump(Math.round(sum * 1000)), at(to));
        monitor.put(state.readings(), at(to));
        commitStep();
    }

    public void restart(double second, RuleSet other) {
        rules = other;
        restart(second);
    }

    /** Reloads changed rules without a restart. */
    void reload(double second, RuleSet other) {
        rules = other;
        reloaded = true;
        monitor.reload(other, at(second));
        commitStep();
    }

    /** Whether its rules were ever changed. */
    boolean reloaded() {
        return reloaded;
    }

    public ClusterMonitor monitor() {
        return monitor;
    }

    /** The snapshot from which a restart would restore the monitor. */
    ClusterSnapshot stored() {
        return storage.claim();
    }

    /** The stored open alerts. */
    List<Alert> storedAlerts() {
        return storage.open();
    }

    /** An alert as last stored, open or resolved. */
    public StoredAlert life(String alertId) {
        return lives.get(alertId);
    }

    /** The resolved alerts as last stored. */
    List<StoredAlert> resolved() {
        return lives.values().stream()
                .filter(life -> life.alert().state() == AlertState.RESOLVED)
                .toList();
    }

    public List<Alert> alerts() {
        return monitor.openAlerts();
    }

    /** The one open alert of a type. */
    public Alert alert(String type) {
        List<Alert> found =
                alerts().stream().filter(a -> a.alertType().equals(type)).toList();
        if (found.size() != 1) {
            throw new AssertionError("expected one open " + type + ", found " + found + " of " + alerts());
        }
        return found.get(0);
    }

    public boolean isOpen(String type) {
        return alerts().stream().anyMatch(a -> a.alertType().equals(type));
    }

    /** The kinds of all transitions of alerts of a type, such as {@code FIRED}. */
    List<String> kinds(String type) {
        return changes.stream()
                .filter(change -> change.alert().alertType().equals(type))
                .map(change -> change.transition().kind().name())
                .toList();
    }

    List<Transition> transitions(String type) {
        return changes.stream()
                .filter(change -> change.alert().alertType().equals(type))
                .map(Step.Changed::transition)
                .toList();
    }

    /** The notifications of alerts of a type, such as {@code log FIRED}. */
    List<String> notified(String type) {
        return notifications.stream()
                .filter(one -> one.alert().alertType().equals(type))
                .map(one -> one.receiver() + " " + one.change())
                .toList();
    }

    @Override
    public void close() {
        monitor.close();
    }
}
