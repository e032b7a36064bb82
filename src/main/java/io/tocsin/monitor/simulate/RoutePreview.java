package io.tocsin.monitor.simulate;

import io.tocsin.bus.AlertJson;
import io.tocsin.evaluate.AlertConclusions;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.evaluate.SessionSettings;
import io.tocsin.evaluate.routes.FallbackWarning;
import io.tocsin.evaluate.routes.RouteRow;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Finding;
import io.tocsin.model.Head;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Text;
import io.tocsin.model.Topology;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.MonitorSettings;
import io.tocsin.monitor.TelemetrySettings;
import io.tocsin.monitor.registry.Step;
import io.tocsin.oncall.Recipients;
import io.tocsin.silence.SilenceIndex;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Answers who would hear of an alert or of dead nodes: plays that to a monitor of a simulated cluster, in which all else is
 * healthy, and follows it for a day in which no one acknowledges. The answer is the document of {@code GET /api/v1/routes/test}.
 */
public final class RoutePreview {
    /** How far it looks ahead. */
    public static final Duration FOLLOWED_FOR = Duration.ofDays(1);

    private static final int MOST_ROWS = 20;

    private final RuleSet rules;
    private final Setup setup;
    private final ClusterSketch cluster;
    private final AssumedAlert question;
    private final Instant start;
    private final ClusterSimulator simulator;
    private final Set<String> dying;
    private final PreviewSteps steps;
    private final Set<String> notes;

    /** The receivers that only write to the log, if the question is only who is paged first and next; otherwise null. */
    private final Set<String> logs;

    /** The ids of the alerts that stand for those that are open in the real cluster. */
    private final Set<String> alreadyOpen = new HashSet<>();

    /** The id of the alert that the question describes; null if it describes none. */
    private String assumedId;

    /** The alert that the answer is about, with its rows, as it was when it fired; null before. */
    private JsonObject about;

    /**
     * What decides beside the rules.
     *
     * @param recipients the receivers, rotas and people
     * @param silences the silences and maintenance windows
     * @param zone the time zone of the rules
     * @param stuck the rules that must not run, each with the reason
     * @param topology the nodes that the configuration lists for the cluster; null if it lists none
     */
    public record Setup(
            Recipients recipients, SilenceIndex silences, ZoneId zone, Map<String, String> stuck, Topology topology) {
        /** When a rota next changes hands, or a silence or a maintenance begins; {@link Instant#MAX} if never. */
        public Instant nextChange(Instant after) {
            Instant handOver = recipients.nextChange(after);
            Instant silence = silences.nextStart(after);
            return silence != null && silence.isBefore(handOver) ? silence : handOver;
        }
    }

    private RoutePreview(
            RuleSet rules, Setup setup, ClusterSketch cluster, AssumedAlert question, Instant start, Set<String> logs) {
        this.logs = logs;
        this.rules = rules;
        this.setup = setup;
        this.cluster = cluster;
        this.question = question;
        this.start = start;
        // an assumed alert has fired with its severity already, whatever exceptions say
        this.simulator = new ClusterSimulator(question.finding() == null ? rules : rules.withoutExceptions());
        this.dying = question.dying().stream().map(cluster::node).collect(Collectors.toSet());
        this.steps = new PreviewSteps(rules, setup.recipients, start);
        this.notes = new LinkedHashSet<>(question.notes());
    }

    /**
     * The answer for what happens at an instant. Runs the rules, so it blocks.
     *
     * @param cluster as {@link ClusterSketch#choose} has chosen it for the question
     */
    public static JsonObject of(RuleSet rules, Setup setup, ClusterSketch cluster, AssumedAlert question, Instant at) {
        return of(rules, setup, cluster, question, at, null);
    }

    /**
     * The same, which ends as soon as the first two {@linkplain PagingRoute#rounds rounds} of pages are known.
     *
     * @param logs the receivers that only write to the log, and so page nobody; null to follow the alert for the whole day
     */
    public static JsonObject of(
            RuleSet rules, Setup setup, ClusterSketch cluster, AssumedAlert question, Instant at, Set<String> logs) {
        RoutePreview preview = new RoutePreview(rules, setup, cluster, question, at, logs);
        try {
            return preview.run();
        } finally {
            preview.simulator.close();
        }
    }

    private JsonObject run() {
        NavigableMap<Instant, List<Telemetry>> telemetry = SimulatedNodes.telemetry(cluster.sources(), dying, start);
        simulator.open(settings(), start.minusSeconds(1));
        play(telemetry, start);
        assume();
        Instant until = steps.finish(play(telemetry, start.plus(FOLLOWED_FOR)));
        simulator
                .faults()
                .forEach((rule, why) -> notes.add("Rule \"" + rule + "\" failed and is left out: " + Text.clean(why)));
        if (about == null) {
            notes.add("No rule raises an alert for this, so no one hears of it.");
            Finding finding = question.finding() != null
                    ? question.finding()
                    : Finding.of("node_failure", dying.iterator().next()).critical("");
            about = new JsonObject().put("alert", json(finding)).put("rows", new JsonArray());
        }
        return about.put("dead_nodes", new JsonArray(dying.stream().sorted().toList()))
                .put("at", start.toString())
                .put("zone", setup.zone.normalized().getId().replaceFirst("^Z$", "UTC"))
                .put("rule_hash", rules.hash())
                .put("routed_by", new JsonArray(routedBy()))
                .put("steps", steps.json())
                .put("until", until.toString())
                .put("notes", new JsonArray(List.copyOf(notes)));
    }

    /** What the rows of all tables ask about an alert, which tells a client the further questions that may have another answer. */
    private List<String> routedBy() {
        return rules.routes().rows().stream()
                .flatMap(row -> row.condition().names())
                .distinct()
                .sorted()
                .toList();
    }

    /** Listed nodes that the question does not name are left out with their topology, or they would fall silent. */
    private MonitorSettings settings() {
        SessionSettings session = new SessionSettings(
                cluster.cluster(),
                dying.isEmpty() ? null : setup.topology,
                SimulatedNodes.FOR_GOOD,
                SimulatedNodes.FOR_GOOD,
                new SeriesLimit(cluster.sources().size() + 1),
                setup.zone);
        return new MonitorSettings(
                session,
                setup.recipients,
                TelemetrySettings.TIMING_WINDOW,
                setup.stuck,
                setup.silences,
                Map.of(),
                Set.of(),
                Set.of());
    }

    /** Runs until an instant, or until enough steps are known; returns how far it came. */
    private Instant play(NavigableMap<Instant, List<Telemetry>> telemetry, Instant end) {
        ClusterMonitor monitor = simulator.monitor();
        while (!steps.isFull() && (logs == null || !steps.isPagingSettled(logs, monitor.now()))) {
            Instant due = monitor.nextDue();
            Instant report = telemetry.isEmpty() ? null : telemetry.firstKey();
            boolean reports = report != null && (due == null || report.isBefore(due));
            Instant next = reports ? report : due;
            if (next == null || next.isAfter(end)) {
                return end;
            }
            if (reports) {
                monitor.put(telemetry.remove(next), next);
            } else {
                monitor.advance(next);
            }
            observe(simulator.commit());
        }
        return monitor.now();
    }

    /** Opens the alerts that are open in the real cluster, and then the one of the question. */
    private void assume() {
        ClusterMonitor monitor = simulator.monitor();
        Finding finding = question.finding();
        if (finding == null) {
            return;
        }
        rules.exceptions().rows().stream()
                .filter(row -> row.setsSeverity() && row.selector().selects(finding.alertType(), finding.severity()))
                .findFirst()
                .ifPresent(row -> notes.add("This assumes that the alert fires as described. Limit exceptions such as "
                        + row.place() + " may switch it off or change its severity, which ./tocsin why-not shows."));
        cluster.open().stream()
                .filter(open -> !open.alertType().equals(finding.alertType()))
                .forEach(open -> simulator.assume(finding(open), start));
        monitor.openAlerts().stream()
                .filter(alert -> alert.state() != AlertState.PENDING)
                .forEach(alert -> alreadyOpen.add(alert.id()));
        if (question.external()) {
            Head head = Head.of(cluster.cluster(), finding.node(), start, SimulatedNodes.FOR_GOOD)
                    .labelled(finding.labels());
            monitor.put(
                    List.of(new ExternalAlert(
                            head,
                            finding.alertType(),
                            finding.severity(),
                            finding.message(),
                            finding.context(),
                            "",
                            false)),
                    start);
        } else {
            String node = finding.node() == null ? null : cluster.node(finding.node());
            simulator.assume(node == null ? finding : about(node, finding), start);
        }
        assumedId = monitor.openAlerts().stream()
                .filter(alert -> alert.alertType().equals(finding.alertType()))
                .map(Alert::id)
                .findFirst()
                .orElse(null);
        observe(simulator.commit());
    }

    /** A finding whose alert is routed like an open one. */
    public static Finding finding(Alert open) {
        Finding finding = Finding.of(open.alertType(), open.node()).subject(open.subject());
        return labelled(finding.severity(open.severity(), open.message()), open.labels());
    }

    private static Finding about(String node, Finding other) {
        return labelled(
                Finding.of(other.alertType(), node).severity(other.severity(), other.message()), other.labels());
    }

    private static Finding labelled(Finding finding, Map<String, String> labels) {
        Finding labelled = finding;
        for (Map.Entry<String, String> label : labels.entrySet()) {
            labelled = labelled.label(label.getKey(), label.getValue());
        }
        return labelled;
    }

    private void observe(Step step) {
        ClusterMonitor monitor = simulator.monitor();
        for (Alert alert : monitor.openAlerts()) {
            if (alert.state() != AlertState.PENDING && isShown(alert)) {
                steps.add(monitor, step, alert);
                if (about == null && (assumedId == null || alert.id().equals(assumedId))) {
                    about = new JsonObject().put("alert", json(alert)).put("rows", rows(alert));
                }
                addNotes(alert);
            }
        }
    }

    /** The alert of the question and its cause are shown, and of the alerts about dead nodes those that have no cause. */
    private boolean isShown(Alert alert) {
        if (alert.id().equals(assumedId)) {
            return true;
        }
        if (alert.suppression() != null && alert.suppression().isByAlert()) {
            return false;
        }
        return alreadyOpen.contains(alert.id())
                ? isCauseOfAssumed(alert)
                : !dying.isEmpty() && (alert.node() == null || dying.contains(alert.node()));
    }

    private boolean isCauseOfAssumed(Alert cause) {
        Map<String, Alert> open =
                simulator.monitor().openAlerts().stream().collect(Collectors.toMap(Alert::id, alert -> alert));
        Alert top = open.get(assumedId);
        for (int i = 0;
                i < open.size()
                        && top != null
                        && top.suppression() != null
                        && top.suppression().isByAlert();
                i++) {
            top = open.get(top.suppression().id());
        }
        return top != null && top.id().equals(cause.id());
    }

    private void addNotes(Alert alert) {
        AlertConclusions concluded = simulator.monitor().session().concluded();
        if (alreadyOpen.contains(alert.id())) {
            notes.add(PreviewSteps.name(alert) + " is open now and is the cause of such an alert."
                    + " It is shown as if it had just fired, and no one had acknowledged it.");
        }
        if (concluded.keepsShippedRoutes(alert.id())) {
            notes.add("The rows reach no one but the log, so this critical alert follows the shipped routing too.");
        }
        List<String> applying = concluded.rows(alert.id());
        List<RouteRow> rows = rules.routes().matching(alert).stream()
                .filter(row -> applying.contains(row.rule().name()))
                .toList();
        rows.stream()
                .filter(row -> !row.target().delay().isZero() && row.target().notifies())
                .forEach(
                        row -> notes.add(
                                row.rule().place() + " has a delay of "
                                        + Text.duration(row.target().delay())
                                        + ". It notifies no one of an alert that ends, is acknowledged or is suppressed in that time."));
        rows.stream()
                .filter(row -> row.target().heartbeat())
                .forEach(row -> notes.add(row.rule().place()
                        + " is a heartbeat. Its reminders stop while the sender of the alert is silent."));
        FallbackWarning.of(rows, alert.severity(), setup.recipients::knows)
                .ifPresent(warning -> notes.add("Warning: " + warning));
    }

    private JsonObject json(Finding finding) {
        return new JsonObject()
                .put("cluster", cluster.cluster())
                .put("node", finding.node())
                .put("alert_type", finding.alertType())
                .put("severity", finding.severity().wire())
                .put("labels", new JsonObject(new TreeMap<>(finding.labels())));
    }

    private static JsonObject json(Alert alert) {
        List<JsonObject> sets = new ArrayList<>();
        alert.perLabelSet().forEach(one -> sets.add(new JsonObject(new TreeMap<>(one.labels()))));
        return new JsonObject()
                .put("cluster", alert.cluster())
                .put("node", alert.node())
                .put("alert_type", alert.alertType())
                .put("severity", alert.severity().wire())
                .put("labels", sets.get(0))
                .put("other_labels", new JsonArray(sets.subList(1, sets.size())));
    }

    /** The rows of tables whose matchers fit the alert, each with why it does not apply. */
    private JsonArray rows(Alert alert) {
        List<String> applying = simulator.monitor().session().concluded().rows(alert.id());
        JsonArray rows = new JsonArray();
        for (RouteRow row : rules.routes().matching(alert)) {
            boolean applies = applying.contains(row.rule().name());
            if (applies || rows.size() < MOST_ROWS) {
                rows.add(new JsonObject()
                        .put("rule", AlertJson.rule(row.rule()))
                        .put("applies", applies)
                        .put("nobody", row.target().receivers().isEmpty())
                        .put("why_not", applies ? null : whyNot(row, alert, applying)));
            }
        }
        return rows;
    }

    /** The search for rows runs once for each set of labels. */
    private String whyNot(RouteRow row, Alert alert, List<String> applying) {
        return alert.perLabelSet().stream()
                .map(rules.routes()::matching)
                .filter(fitting -> fitting.contains(row))
                .flatMap(fitting -> fitting.subList(0, fitting.indexOf(row)).stream())
                .filter(above ->
                        !above.continues() && applying.contains(above.rule().name()))
                .findFirst()
                .map(above -> "the search ends at " + above.rule().place())
                .orElse("outside its hours");
    }
}
