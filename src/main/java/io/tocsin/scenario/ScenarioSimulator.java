package io.tocsin.scenario;

import io.tocsin.collect.metrics.Conversion;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.evaluate.SessionSettings;
import io.tocsin.model.Reading;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Topology;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.MonitorSettings;
import io.tocsin.monitor.TelemetrySettings;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.recovery.RecoveryAction;
import io.tocsin.monitor.registry.Step;
import io.tocsin.monitor.responses.CommandResult;
import io.tocsin.monitor.simulate.ClusterSimulator;
import io.tocsin.oncall.Absence;
import io.tocsin.oncall.Recipients;
import io.tocsin.recipients.RotaOverride;
import io.tocsin.silence.MaintenanceSettings;
import io.tocsin.silence.Silence;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.tracking.RecoveryLog;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Simulates all clusters of a case on the case's own time. A cluster begins when it is declared or first reports. */
final class ScenarioSimulator implements AutoCloseable {
    static final Instant BEGIN = Instant.parse("2026-01-05T03:00:00Z");
    private static final Duration TTL = Duration.ofSeconds(60);
    private static final Duration STALE_AFTER = Duration.ofHours(24);

    private RuleSet rules;
    private Recipients recipients;
    private final Set<String> pagerDuty;
    private final Map<String, Topology> declared;
    private final BiConsumer<ClusterMonitor, Step> steps;
    private final Map<String, ClusterSimulator> clusters = new TreeMap<>();
    private final SeriesLimit limit = new SeriesLimit(1_000_000);
    private final List<MaintenanceSettings> maintenance;
    private final Set<String> actions;
    private final List<Silence> silences = new ArrayList<>();
    private final List<RotaOverride> takeovers = new ArrayList<>();
    private final List<Absence> absences = new ArrayList<>();
    private final Set<String> metrics = new HashSet<>();
    private SimulatedScraper scraper = new SimulatedScraper();
    private final Scenario.Start start;
    private Instant now;

    /**
     * Opens the declared clusters.
     *
     * @param pagerDuty the receivers that keep incidents
     * @param declared topologies by cluster
     * @param maintenance maintenance windows
     * @param actions the recovery actions that exist
     * @param steps called with each step that is not empty, and the monitor that made it
     */
    ScenarioSimulator(
            RuleSet rules,
            Scenario.Start start,
            Recipients recipients,
            Set<String> pagerDuty,
            Map<String, Topology> declared,
            List<MaintenanceSettings> maintenance,
            Set<String> actions,
            BiConsumer<ClusterMonitor, Step> steps) {
        this.rules = rules;
        this.start = start;
        this.now = start.at();
        this.recipients = recipients;
        this.pagerDuty = pagerDuty;
        this.declared = declared;
        this.maintenance = maintenance;
        this.actions = actions;
        this.steps = steps;
        declared.keySet().forEach(this::cluster);
    }

    private ClusterSimulator cluster(String name) {
        ClusterSimulator known = clusters.get(name);
        if (known != null) {
            return known;
        }
        ClusterSimulator cluster = new ClusterSimulator(rules);
        clusters.put(name, cluster);
        open(name, cluster);
        return cluster;
    }

    private void open(String name, ClusterSimulator cluster) {
        SessionSettings session = new SessionSettings(name, declared.get(name), TTL, STALE_AFTER, limit, start.zone());
        cluster.open(
                new MonitorSettings(
                        session,
                        recipients,
                        TelemetrySettings.TIMING_WINDOW,
                        Map.of(),
                        SilenceIndex.of(silences, maintenance),
                        actions.stream().collect(Collectors.toMap(Function.identity(), RecoveryAction::named)),
                        pagerDuty,
                        pagerDuty),
                now);
        commit(cluster);
    }

    private void commit(ClusterSimulator cluster) {
        Step step = cluster.commit();
        if (!step.isEmpty()) {
            steps.accept(cluster.monitor(), step);
        }
        for (Step.RecoveryRun run : step.recoveries()) {
            // an action succeeds at once, and helps if the scenario sends better readings
            cluster.monitor()
                    .execute(
                            new Command.Recovered(
                                    run.alert().cluster(),
                                    run.alert().id(),
                                    run.number(),
                                    RecoveryLog.Outcome.DONE,
                                    "exit code 0"),
                            cluster.monitor().now());
            commit(cluster);
        }
    }

    /** Advances all clusters. Each deadline on the way is a step of its own, as in the appliance. */
    void advance(Duration at) {
        Instant to = start.at().plus(at);
        for (ClusterSimulator due = nextDue(to); due != null; due = nextDue(to)) {
            due.monitor().advance(due.monitor().nextDue());
            commit(due);
        }
        for (ClusterSimulator cluster : clusters.values()) {
            cluster.monitor().advance(to);
            commit(cluster);
        }
        now = to;
    }

    private ClusterSimulator nextDue(Instant to) {
        ClusterSimulator next = null;
        Instant earliest = to;
        for (ClusterSimulator cluster : clusters.values()) {
            Instant due = cluster.monitor().nextDue();
            if (due != null && (next == null ? !due.isAfter(to) : due.isBefore(earliest))) {
                next = cluster;
                earliest = due;
            }
        }
        return next;
    }

    void send(Scenario.Send send) {
        put(send.messages().stream().map(message -> message.at(now)).toList());
    }

    void scrape(Scenario.Scrape scrape, Conversion conversion) {
        put(scraper.readings(scrape, conversion, now));
    }

    private void put(List<Telemetry> all) {
        Map<String, List<Telemetry>> byCluster = new LinkedHashMap<>();
        for (Telemetry telemetry : all) {
            if (telemetry instanceof Reading reading && reading.metric() != null) {
                metrics.add(reading.metric());
            }
            byCluster
                    .computeIfAbsent(telemetry.cluster(), name -> new ArrayList<>())
                    .add(telemetry);
        }
        byCluster.forEach((name, batch) -> {
            ClusterSimulator cluster = cluster(name);
            cluster.monitor().put(batch, now);
            commit(cluster);
        });
    }

    /** The metrics of all readings so far. */
    Set<String> metrics() {
        return metrics;
    }

    /** Silences alerts from now on, also those of clusters that report later. */
    void silence(Scenario.AddSilence silence) {
        silences.add(new Silence(
                "silence " + (silences.size() + 1),
                silence.matchers(),
                now,
                now.plus(silence.lasts()),
                silence.by(),
                silence.comment(),
                now,
                List.of(),
                now,
                null));
        SilenceIndex all = SilenceIndex.of(silences, maintenance);
        for (ClusterSimulator cluster : clusters.values()) {
            cluster.monitor().silence(all, now);
            commit(cluster);
        }
    }

    /** Reloads the rules with another table of routes. */
    void useRoutes(Scenario.UseRoutes routes) {
        rules = rules.withRouteTables(routes.table());
        for (ClusterSimulator cluster : clusters.values()) {
            cluster.reload(rules, now);
            commit(cluster);
        }
    }

    /** Puts a person on call from now on. */
    void takeOver(Scenario.TakeOver shift) {
        String id = "takeover " + (takeovers.size() + 1);
        takeovers.add(
                new RotaOverride(id, shift.rota(), shift.person(), now, now.plus(shift.lasts()), shift.person(), now));
        useRecipients();
    }

    /** Has a person be away from now on. */
    void away(Scenario.Away away) {
        String id = "absence " + (absences.size() + 1);
        absences.add(new Absence(id, away.person(), now, now.plus(away.lasts()), away.person()));
        useRecipients();
    }

    private void useRecipients() {
        recipients = new Recipients(recipients.receivers(), recipients.settings(), takeovers, Map.of(), absences);
        monitors().forEach(monitor -> monitor.useRecipients(recipients));
    }

    CommandResult execute(String name, Command command) {
        ClusterSimulator cluster = cluster(name);
        CommandResult result = cluster.monitor().execute(command, now);
        commit(cluster);
        return result;
    }

    /** Ends all clusters as a crash does, then opens them from what was committed. */
    void restart() {
        scraper = new SimulatedScraper();
        clusters.values().forEach(ClusterSimulator::close);
        clusters.forEach(this::open);
    }

    List<ClusterMonitor> monitors() {
        return clusters.values().stream().map(ClusterSimulator::monitor).toList();
    }

    /** The newest reading of every series. */
    List<Reading> readings() {
        return monitors().stream()
                .flatMap(monitor -> monitor.session().readings().stream())
                .toList();
    }

    /** Rules that failed, each with the reason. */
    Map<String, String> faults() {
        Map<String, String> faults = new TreeMap<>();
        clusters.values().forEach(cluster -> faults.putAll(cluster.faults()));
        return faults;
    }

    /** How often each rule fired. */
    Map<String, Long> fired() {
        Map<String, Long> fired = new TreeMap<>();
        clusters.values()
                .forEach(cluster -> cluster.fired().forEach((rule, times) -> fired.merge(rule, times, Long::sum)));
        return fired;
    }

    @Override
    public void close() {
        clusters.values().forEach(ClusterSimulator::close);
    }
}
