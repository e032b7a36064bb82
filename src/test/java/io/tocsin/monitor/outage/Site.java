package io.tocsin.monitor.outage;

import static io.tocsin.monitor.MonitorFixture.at;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.evaluate.SessionSettings;
import io.tocsin.evaluate.TransientNodeSettings;
import io.tocsin.evaluate.tables.RouteFiles;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.CheckResult;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.Metric;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Topology;
import io.tocsin.monitor.MonitorSettings;
import io.tocsin.monitor.PresentState;
import io.tocsin.monitor.TelemetrySettings;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.port.PortFixtures;
import io.tocsin.monitor.responses.CommandResult;
import io.tocsin.monitor.simulate.ClusterSimulator;
import io.tocsin.monitor.simulate.Delivery;
import io.tocsin.monitor.simulate.SimulatedOutbox;
import io.tocsin.oncall.OnCallFixtures;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.OnCallSettings.Layer;
import io.tocsin.oncall.OnCallSettings.Rota;
import io.tocsin.oncall.Recipients;
import io.tocsin.silence.Silence;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.store.ClusterSnapshot;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.StoredAlert;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Servers that each report at their own second, a monitor, and what its receivers get. The teams db and web have rows. */
final class Site implements AutoCloseable {
    private static final String TABLE = """
            labels,receivers,escalate
            env=test,nobody,never
            team=db,db-chat db-pager,never
            team=web,web-chat,never
            """;

    private static final Set<String> PAGERS = Set.of("pagerduty", "db-pager");

    /** How a server is watched, with the seconds between two readings and their time to live. */
    enum Watched {
        SCRAPED(15, 55),
        PROBED(10, 35),
        REPORTING(20, 60);

        final int every;
        final Duration ttl;

        Watched(int every, int ttl) {
            this.every = every;
            this.ttl = Duration.ofSeconds(ttl);
        }
    }

    private static final class Server {
        Watched watched;
        Map<String, String> labels;
        int phase;
        int failures;

        /** How far connections get; null while it is up. */
        String connection;

        /** The name of a further check, which fails while the server works; null if it has none. */
        String failingCheck;
    }

    private final Map<String, Server> servers = new LinkedHashMap<>();
    private final List<Delivery> delivered = new ArrayList<>();
    private final SimulatedOutbox outbox = new SimulatedOutbox(delivered::addAll);
    private final List<Silence> silences = new ArrayList<>();
    private final ClusterSimulator simulator;
    Topology topology;
    List<TransientNodeSettings> transientNodes = List.of();
    int second;
    private final String table;

    Site(RuleSet rules) {
        this(rules, TABLE);
    }

    /** With another routing table. Ann is on the rota {@code db}, Bob on {@code web} and Cem on {@code oncall}, each with a phone. */
    Site(RuleSet rules, String table) {
        this.table = table;
        simulator = new ClusterSimulator(withTable(rules));
    }

    private RuleSet withTable(RuleSet rules) {
        return rules.withRouteTables(new RouteFiles(Map.of("routing/teams.csv", table)));
    }

    private Recipients recipients() {
        Set<String> receivers = new HashSet<>(Set.of("log", "slack", "pagerduty", "db-chat", "db-pager", "web-chat"));
        Map<String, List<Contact>> people = new HashMap<>();
        Map<String, Rota> rotas = new HashMap<>();
        Map.of("db", "ann", "web", "bob", "oncall", "cem").forEach((rota, person) -> {
            receivers.add(person + "-phone");
            people.put(person, List.of(new Contact(person + "-phone", Duration.ZERO)));
            Layer always = OnCallFixtures.layer(
                    List.of(person), LocalDateTime.of(2025, 1, 6, 9, 0), Duration.ofDays(7), false, List.of());
            rotas.put(rota, new Rota(rota, ZoneOffset.UTC, List.of(always)));
        });
        return new Recipients(receivers, OnCallFixtures.onCallSettings(Map.of(), people, rotas), List.of());
    }

    /** The names from {@code s001} on, both ends included. */
    static List<String> servers(int first, int last) {
        return IntStream.rangeClosed(first, last).mapToObj("s%03d"::formatted).toList();
    }

    /** Adds servers, each with the labels of its number, such as {@code team=db env=prod}. */
    void add(int first, int last, Watched watched, IntFunction<String> labels) {
        IntStream.rangeClosed(first, last)
                .forEach(number -> add(servers(number, number).get(0), watched, number * 7, labels.apply(number)));
    }

    void add(String name, Watched watched, int phase, String labels) {
        Server server = new Server();
        server.watched = watched;
        server.phase = phase % watched.every;
        server.labels = new HashMap<>(watched == Watched.SCRAPED ? Map.of("job", "node") : Map.of());
        Stream.of(labels.split(" "))
                .filter(one -> !one.isEmpty())
                .forEach(one -> server.labels.put(one.split("=")[0], one.split("=")[1]));
        servers.put(name, server);
    }

    void kill(List<String> names) {
        names.forEach(name -> servers.get(name).connection = "none");
    }

    void stopExporters(List<String> names) {
        names.forEach(name -> servers.get(name).connection = "refused");
    }

    void failCheck(String name, String check) {
        servers.get(name).failingCheck = check;
    }

    void revive(List<String> names) {
        names.forEach(name -> servers.get(name).connection = null);
    }

    /** Starts Tocsin, or kills it and starts it again. */
    void restart() {
        SessionSettings session = new SessionSettings(
                "default",
                topology,
                Duration.ofSeconds(60),
                Duration.ofHours(24),
                new SeriesLimit(1_000_000),
                ZoneOffset.UTC,
                transientNodes);
        simulator.open(
                new MonitorSettings(
                        session,
                        recipients(),
                        TelemetrySettings.TIMING_WINDOW,
                        Map.of(),
                        SilenceIndex.of(silences),
                        Map.of(),
                        PAGERS,
                        PAGERS),
                at(second));
        commit();
    }

    /** Kills Tocsin, and leaves its alerts as 9ca00f9b stores them. */
    void forgetWhatResponsesWereGivenFor() {
        ClusterSnapshot stored = PresentState.snapshot(simulator.monitor());
        List<StoredAlert> open = stored.open().stream()
                .map(life -> new StoredAlert(life.alert(), life.tracking().withResponses(List.of()), life.because()))
                .toList();
        simulator.restore(new ClusterSnapshot(
                stored.epoch(),
                open,
                stored.lives(),
                stored.sources(),
                stored.fired(),
                List.of(),
                List.of(),
                0,
                List.of()));
        restart();
    }

    void reload(RuleSet rules) {
        simulator.reload(withTable(rules), at(second));
        commit();
    }

    void run(int seconds) {
        if (simulator.monitor() == null) {
            restart();
        }
        for (int end = second + seconds; second < end; ) {
            List<Telemetry> batch = new ArrayList<>();
            servers.forEach((name, server) -> {
                if (second % server.watched.every == server.phase) {
                    report(name, server, batch);
                }
            });
            simulator.monitor().put(batch, at(second));
            commit();
            second++;
        }
        outbox.advance(at(second - 1));
        if (!simulator.faults().isEmpty()) {
            throw new AssertionError(simulator.faults());
        }
    }

    private void report(String name, Server server, List<Telemetry> batch) {
        Head head = Head.of("default", name, at(second), server.watched.ttl).describedBy(server.labels);
        boolean up = server.connection == null;
        server.failures = up ? 0 : server.failures + 1;
        if (server.watched == Watched.REPORTING) {
            batch.addAll(up ? List.of(new Metric(head, "threads", 1)) : List.of());
            return;
        }
        Map<String, Object> details = new HashMap<>(Map.of("observer", "tocsin", "url", "http://" + name + ":9100"));
        details.putAll(up ? Map.of("answered_by_node", true) : Map.of("node_connection", server.connection));
        if (name.startsWith("www.")) {
            details.put(HealthCheck.COMPONENT, "site");
        }
        batch.add(new HealthCheck(
                head, "node", up ? CheckResult.PASS : CheckResult.FAIL, 0.0, details, up ? null : "no answer"));
        if (server.failingCheck != null && up) {
            batch.add(new HealthCheck(head, server.failingCheck, CheckResult.FAIL, 0.0, Map.of(), "status 500"));
        }
        if (server.watched == Watched.PROBED) {
            HealthStatus bad = server.failures < 4 ? HealthStatus.DEGRADED : HealthStatus.UNHEALTHY;
            Map<String, Object> found =
                    up ? Map.of("check", "node") : Map.of("check", "node", "node_connection", server.connection);
            batch.add(new ComponentHealth(head, "web", up ? HealthStatus.HEALTHY : bad, found, at(second)));
        }
    }

    private void commit() {
        outbox.commit(simulator.commit(), simulator.monitor().outputs(), at(second));
    }

    void silence(int seconds, String... matchers) {
        Instant now = at(second);
        silences.add(ModelFixtures.silence(
                "silence-" + silences.size(),
                Stream.of(matchers).map(LabelMatcher::parse).toList(),
                now,
                now.plusSeconds(seconds),
                "ann",
                "",
                now));
        simulator.monitor().silence(SilenceIndex.of(silences), now);
        commit();
    }

    /** Has the latest silence last for so long from now, as an edit does. */
    void extendSilence(int seconds) {
        Instant now = at(second);
        Silence last = silences.remove(silences.size() - 1);
        silences.add(last.editedTo(
                ModelFixtures.silence("next", last.matchers(), now, now.plusSeconds(seconds), "bob", "", now)));
        simulator.monitor().silence(SilenceIndex.of(silences), now);
        commit();
    }

    /** By somebody who is on no rota, and so for everybody. */
    void acknowledge(Alert alert) {
        execute(PortFixtures.acknowledge(alert.id(), "dora", null, null, null));
    }

    void deploy(String message, List<String> names) {
        execute(new Command.ReportChange("default", names, message, "ci"));
    }

    CommandResult execute(Command command) {
        CommandResult result = simulator.monitor().execute(command, at(second));
        commit();
        return result;
    }

    /** Has some servers report a metric once, with a time to live. */
    void send(List<String> names, String metric, double value, Duration ttl) {
        List<Telemetry> batch = new ArrayList<>();
        for (String name : names) {
            Head head = Head.of("default", name, at(second), ttl).describedBy(servers.get(name).labels);
            batch.add(new Metric(head, metric, value));
        }
        simulator.monitor().put(batch, at(second));
        commit();
    }

    /** The rows of the web UI: the alerts that have fired and are no consequence. */
    List<Alert> problems() {
        return simulator.monitor().openAlerts().stream()
                .filter(alert -> alert.state() != AlertState.PENDING)
                .filter(alert ->
                        alert.suppression() == null || !alert.suppression().isByAlert())
                .toList();
    }

    /** The messages that a receiver has got, without escalations and without those that change an earlier message. */
    List<Delivery> deliveries(String receiver) {
        return delivered.stream()
                .filter(one -> one.notification().receiver().equals(receiver) && !one.continues())
                .filter(one -> one.notification().change() != ChangeKind.ESCALATED)
                .filter(one -> one.notification().reason() != ChangeReason.CONSEQUENCES)
                .toList();
    }

    /** The same as text, such as {@code fired node_failure s001} or {@code resolved nodes_down}. */
    List<String> messages(String receiver) {
        return deliveries(receiver).stream()
                .map(Delivery::notification)
                .map(Site::text)
                .toList();
    }

    private static String text(Notification one) {
        String node = one.alert().node();
        return one.change().wire() + " " + one.alert().alertType() + (node == null ? "" : " " + node);
    }

    /** All that people have got, also escalations. */
    List<Delivery> allDeliveries() {
        return delivered.stream()
                .filter(one ->
                        !one.continues() && !one.notification().receiver().equals("log"))
                .filter(one -> one.notification().reason() != ChangeReason.CONSEQUENCES)
                .toList();
    }

    /** The keys of the incidents that a pager has got. */
    List<String> incidents(String pager) {
        return deliveries(pager).stream()
                .map(one -> one.notification().alert().incidentId())
                .distinct()
                .toList();
    }

    /** Forgets what was delivered so far. */
    void clearMessages() {
        delivered.clear();
    }

    @Override
    public void close() {
        simulator.close();
    }
}
