package io.tocsin.replay;

import io.tocsin.evaluate.ResumePoint;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.evaluate.SessionSettings;
import io.tocsin.evaluate.TransientNodeSettings;
import io.tocsin.evaluate.stuck.WorkTracker;
import io.tocsin.model.Alert;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.MonitorSettings;
import io.tocsin.monitor.evidence.ChangedRules;
import io.tocsin.monitor.notifications.OutputSettings;
import io.tocsin.monitor.notifications.OutputSettingsJson;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.port.CommandReader;
import io.tocsin.monitor.registry.Step;
import io.tocsin.monitor.simulate.ClusterSimulator;
import io.tocsin.monitor.simulate.SimulatedOutbox;
import io.tocsin.oncall.Recipients;
import io.tocsin.record.Excerpt;
import io.tocsin.record.RecordedSettings;
import io.tocsin.record.RecordingEntry;
import io.tocsin.record.RecordingHeader;
import io.tocsin.silence.SilenceIndex;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Replays entries under one rule set as the lanes ran them: the same batches, ticks and commands. Where a recorded process
 * started, the rules that it had start from the recorded snapshot; other rules continue from what they decided themselves.
 * Silences, receivers, rotas and overrides change as they did then. For one thread.
 */
public final class ReplayEngine implements AutoCloseable {
    private static final class Cluster {
        private final String name;
        private final Lane lane;
        private final ClusterSimulator simulator;
        private final SimulatedOutbox outbox;
        private boolean opened;

        /** Whether entries were lost since its state was recorded. */
        private boolean interrupted;

        /** Null for a recording that has none. */
        private RecordedSettings settings;

        private RuleSet rules;

        private Cluster(String name, Lane lane, RuleSet rules, ReplayOutcome outcome) {
            this.name = name;
            this.lane = lane;
            this.rules = rules;
            this.simulator = new ClusterSimulator(rules);
            this.outbox = new SimulatedOutbox(outcome::delivered);
            lane.clusters.add(this);
        }

        private ClusterMonitor monitor() {
            return simulator.monitor();
        }

        /** Nothing is delivered while it is closed, since the recording does not say who responded then. */
        private void deliverUntil(Instant at) {
            if (monitor() != null) {
                outbox.advance(at);
            }
        }

        /** When its monitor has something to do next; null if never. */
        private Instant nextDue() {
            return monitor() == null ? null : monitor().nextDue();
        }
    }

    private static final class Lane {
        private final List<Cluster> clusters = new ArrayList<>();

        /** No cluster is due before; ticks before it have no effect. */
        private Instant earliestDue = Instant.MIN;

        /** The cluster whose first step is not committed yet; null if there is none. */
        private Cluster opening;

        private Instant openedAt;

        private void due(Instant at) {
            earliestDue = at != null && at.isBefore(earliestDue) ? at : earliestDue;
        }
    }

    private final RuleSet rules;
    private final Function<RecordedSettings, RuleSet> rulesUnder;
    private final String folder;
    private final WorkTracker tracker;
    private final ReplayOutcome outcome = new ReplayOutcome();
    private final Map<String, Cluster> clusters = new HashMap<>();
    private final Map<Integer, Lane> lanes = new HashMap<>();
    private RecordingHeader header;
    private SeriesLimit limit;

    /**
     * For one rule set.
     *
     * @param folder its name in reports
     */
    public ReplayEngine(RuleSet rules, String folder) {
        this(rules, folder, recorded -> rules);
    }

    /**
     * For rules that change.
     *
     * @param rules for a recording that does not hold its rules
     * @param rulesUnder the rules to run where some settings were in force; the same object for the same rules
     */
    ReplayEngine(RuleSet rules, String folder, Function<RecordedSettings, RuleSet> rulesUnder) {
        this(rules, folder, rulesUnder, new WorkTracker(System::nanoTime));
    }

    /** For one rule set, on a thread whose work is tracked already. */
    public ReplayEngine(RuleSet rules, WorkTracker tracker) {
        this(rules, "", recorded -> rules, tracker);
    }

    private ReplayEngine(
            RuleSet rules, String folder, Function<RecordedSettings, RuleSet> rulesUnder, WorkTracker tracker) {
        this.tracker = tracker;
        this.rules = rules;
        this.rulesUnder = rulesUnder;
        this.folder = folder;
    }

    /** Replays an excerpt under one rule set, on the caller's thread and without a limit of time. */
    public static ReplayOutcome replay(Excerpt excerpt, RuleSet rules) {
        try (ReplayEngine engine = new ReplayEngine(rules, "")) {
            engine.replay(new EntryBatch(excerpt.header(), false, excerpt.entries()));
            engine.finish();
            return engine.outcome;
        }
    }

    /** The monitor of a cluster after the entries so far; null while it is closed. */
    public ClusterMonitor monitor(String cluster) {
        return clusters.containsKey(cluster) ? clusters.get(cluster).monitor() : null;
    }

    public String folder() {
        return folder;
    }

    /** What it works on, for the thread that looks for stuck rules. */
    public WorkTracker tracker() {
        return tracker;
    }

    public ReplayOutcome outcome() {
        return outcome;
    }

    public void replay(EntryBatch batch) {
        if (batch.breaks()) {
            finish();
            clusters.values().forEach(cluster -> cluster.simulator.close());
        }
        if (batch.header() != null) {
            header = batch.header();
            limit = limit == null || batch.breaks() ? new SeriesLimit(header.maxSeries()) : limit;
        }
        batch.entries().forEach(this::replay);
    }

    /** Ends what the next entry could have continued. */
    public void finish() {
        lanes.values().forEach(this::finishOpening);
        clusters.values().forEach(cluster -> cluster.deliverUntil(outcome.end()));
    }

    /** The readings that an owner takes over from the previous one belong to its first step: they come at the same instant. */
    private static boolean continuesOpening(Lane lane, RecordingEntry entry) {
        return lane.opening != null
                && entry instanceof RecordingEntry.Put put
                && put.cluster().equals(lane.opening.name)
                && put.at().equals(lane.openedAt);
    }

    private void finishOpening(Lane lane) {
        if (lane.opening != null) {
            Cluster opened = lane.opening;
            lane.opening = null;
            run(opened.name, lane.openedAt, monitor -> {});
        }
    }

    private void replay(RecordingEntry entry) {
        outcome.reached(entry.at());
        Lane lane = lanes.get(entry.lane());
        if (lane != null && continuesOpening(lane, entry)) {
            lane.opening = null;
        } else if (lane != null) {
            finishOpening(lane);
        }
        if (entry instanceof RecordingEntry.Put put) {
            boolean monitored = run(put.cluster(), put.at(), monitor -> monitor.put(put.batch(), put.at()));
            outcome.readings(put.batch().size(), monitored);
        } else if (entry instanceof RecordingEntry.Tick tick) {
            tick(tick);
        } else if (entry instanceof RecordingEntry.Opened opened) {
            open(opened);
        } else if (entry instanceof RecordingEntry.Command command) {
            run(command.cluster(), command.at(), monitor -> command(monitor, command));
        } else if (entry instanceof RecordingEntry.Reconfigured change) {
            RuleSet next = rulesUnder.apply(change.settings());
            run(change.cluster(), change.at(), monitor -> reconfigure(clusters.get(change.cluster()), change, next));
        } else if (entry instanceof RecordingEntry.Gap gap) {
            clusters.values().forEach(cluster -> cluster.interrupted |= gap.ofAllLanes() || cluster.lane == lane);
        } else if (entry instanceof RecordingEntry.Closed closed && clusters.containsKey(closed.cluster())) {
            clusters.get(closed.cluster()).deliverUntil(closed.at());
            clusters.get(closed.cluster()).simulator.close();
        }
    }

    /** Changes rules, silences and receivers in the order in which a lane does. */
    private void reconfigure(Cluster cluster, RecordingEntry.Reconfigured change, RuleSet next) {
        ClusterMonitor monitor = cluster.monitor();
        cluster.settings = change.settings();
        outcome.configured(cluster.settings);
        Recipients recipients = change.settings().recipients();
        OutputSettings outputs = OutputSettingsJson.read(change.settings().outputs());
        boolean reroutes = monitor.differsFrom(recipients, outputs);
        if (next != cluster.rules || reroutes) {
            monitor.advance(change.at());
            commit(cluster);
        }
        if (next != cluster.rules && reroutes) {
            monitor.reload(next, recipients, outputs);
        } else if (reroutes) {
            monitor.reconfigure(recipients, outputs);
        } else {
            monitor.useRecipients(recipients);
            if (next != cluster.rules) {
                monitor.reload(next, monitor.now());
            }
        }
        cluster.rules = next;
        if (monitor.suppressions().silences() != change.settings().silences()) {
            monitor.silence(change.settings().silences(), change.at());
        }
    }

    private void tick(RecordingEntry.Tick tick) {
        Lane lane = lanes.get(tick.lane());
        if (lane == null || lane.earliestDue.isAfter(tick.at())) {
            return;
        }
        lane.earliestDue = Instant.MAX;
        for (Cluster cluster : lane.clusters) {
            Instant due = cluster.nextDue();
            if (due != null && !due.isAfter(tick.at())) {
                run(cluster, tick.at(), monitor -> monitor.advance(tick.at()));
                due = cluster.nextDue();
            }
            lane.due(due);
        }
    }

    /** Returns whether the cluster is monitored. */
    private boolean run(String name, Instant at, Consumer<ClusterMonitor> work) {
        Cluster cluster = clusters.get(name);
        if (cluster == null || cluster.monitor() == null) {
            return false;
        }
        run(cluster, at, work);
        cluster.lane.due(cluster.nextDue());
        return true;
    }

    private void run(Cluster cluster, Instant at, Consumer<ClusterMonitor> work) {
        WorkTracker.Work now = tracker.begin(cluster.name, cluster.rules);
        try {
            tracker.setSession(cluster.monitor().session());
            work.accept(cluster.monitor());
            commit(cluster);
        } catch (RuntimeException fault) {
            outcome.failed(cluster.name, at, fault);
            open(cluster, at, (hash, rule) -> null, Map.of(), null);
        } finally {
            tracker.end(now);
        }
    }

    private void command(ClusterMonitor monitor, RecordingEntry.Command command) {
        JsonObject body = new JsonObject(command.body());
        if (command.key() != null) {
            // under other rules the open alert of the same key may have another number
            String id = monitor.openAlerts().stream()
                    .filter(alert -> alert.key().equals(command.key()))
                    .map(Alert::id)
                    .findFirst()
                    .orElse(body.getString("alert_id"));
            body.put("alert_id", id);
        }
        Command read = CommandReader.recorded(body);
        boolean done = monitor.execute(read, command.at()).reason() == null;
        Command plain = read instanceof Command.Limited limited ? limited.command() : read;
        if (plain.isFromUser() && !(plain instanceof Command.ReportChange || plain instanceof Command.Page)) {
            outcome.command(done);
        }
    }

    private void open(RecordingEntry.Opened opened) {
        Cluster cluster = clusters.computeIfAbsent(
                opened.cluster(),
                name -> new Cluster(name, lanes.computeIfAbsent(opened.lane(), number -> new Lane()), rules, outcome));
        if (cluster.monitor() != null && opened.continued() && !cluster.interrupted) {
            return;
        }
        RecordingEntry.Detail detail = opened.detail();
        cluster.interrupted = false;
        cluster.settings = detail == null ? null : detail.settings();
        outcome.configured(cluster.settings);
        RuleSet under = detail == null ? rules : rulesUnder.apply(detail.settings());
        boolean sameRules = opened.ruleHash().equals(under.hash());
        if (cluster.monitor() != null && opened.continued() && !sameRules) {
            return;
        }
        if (!cluster.opened || sameRules) {
            cluster.simulator.restore(opened.snapshot());
            opened.snapshot().open().forEach(life -> outcome.known(life.alert()));
        }
        cluster.opened = true;
        cluster.rules = under;
        open(
                cluster,
                opened.at(),
                (hash, rule) -> opened.ruleTexts().get(RecordingEntry.Opened.ruleTextKey(hash, rule)),
                detail != null && sameRules ? detail.quarantined() : Map.of(),
                detail == null ? null : detail.resume());
    }

    private MonitorSettings settings(Cluster cluster, Map<String, String> quarantined) {
        SessionSettings session = new SessionSettings(
                cluster.name,
                header.topologies().get(cluster.name),
                header.defaultTtl(),
                header.staleAfter(),
                limit,
                header.zone(),
                header.transientNodes().stream()
                        .map(one -> new TransientNodeSettings(one.node(), one.labels(), one.after()))
                        .toList());
        RecordedSettings recorded = cluster.settings;
        OutputSettings outputs = recorded == null
                ? new OutputSettings(Map.of(), Set.of("pagerduty"), Set.of("pagerduty"), Map.of())
                : OutputSettingsJson.read(recorded.outputs());
        return new MonitorSettings(
                session,
                recorded == null
                        ? new Recipients(header.receivers(), header.onCall(), List.of())
                        : recorded.recipients(),
                header.timingWindow(),
                quarantined,
                recorded == null ? SilenceIndex.NONE : recorded.silences(),
                outputs);
    }

    private void open(
            Cluster cluster,
            Instant at,
            ChangedRules.PreviousTexts texts,
            Map<String, String> quarantined,
            ResumePoint resume) {
        MonitorSettings settings = settings(cluster, quarantined);
        finishOpening(cluster.lane);
        cluster.deliverUntil(at);
        cluster.outbox.skipTo(at);
        WorkTracker.Work now = tracker.begin(cluster.name, cluster.rules);
        try {
            cluster.simulator.open(cluster.rules, settings, new ChangedRules(cluster.rules, texts), resume, at);
            cluster.lane.opening = cluster;
            cluster.lane.openedAt = at;
        } catch (RuntimeException fault) {
            cluster.simulator.close();
            outcome.failed(cluster.name, at, fault);
        } finally {
            tracker.end(now);
        }
        cluster.lane.earliestDue = Instant.MIN;
    }

    private void commit(Cluster cluster) {
        Step step = cluster.simulator.commit();
        if (!step.isEmpty()) {
            outcome.add(step);
        }
        if (!step.isEmpty() || cluster.outbox.outputs() != cluster.monitor().outputs()) {
            cluster.outbox.commit(
                    step, cluster.monitor().outputs(), cluster.monitor().now());
            cluster.deliverUntil(cluster.monitor().now());
        }
    }

    /** Rules that failed, each with the reason. */
    public Map<String, String> faults() {
        Map<String, String> faults = new TreeMap<>();
        clusters.values().forEach(cluster -> faults.putAll(cluster.simulator.faults()));
        return faults;
    }

    /** Ends its monitors, unless a rule that does not return still uses one. */
    @Override
    public void close() {
        if (tracker.current() == null && !tracker.replaced()) {
            clusters.values().forEach(cluster -> cluster.simulator.close());
        }
    }
}
