package io.tocsin.evaluate;

import io.tocsin.evaluate.routes.RowSettings;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.ClusterHealth;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Reading;
import io.tocsin.model.Rules;
import io.tocsin.model.Severity;
import io.tocsin.model.Topology;
import io.tocsin.sources.SeenSource;
import io.tocsin.tracking.ActiveFinding;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Answers questions about a {@link RuleSession}: what its rules conclude, and which series, nodes and alerts it has. A class that
 * takes this view cannot fire the rules or give them a reading. It stays valid across reloads, and belongs to the session's thread.
 */
public final class SessionView {
    private final RuleSession session;
    private final SessionSettings settings;
    private final SessionFacts facts;
    private final Conclusions conclusions;
    private final AlertFacts alerts;
    private final RouteRows routeRows;
    private final FactLookup lookup;
    private final CountedEvidence counted;

    SessionView(
            RuleSession session,
            SessionSettings settings,
            SessionFacts facts,
            Conclusions conclusions,
            AlertFacts alerts,
            RouteRows routeRows,
            FactLookup lookup,
            CountedEvidence counted) {
        this.session = session;
        this.settings = settings;
        this.facts = facts;
        this.conclusions = conclusions;
        this.alerts = alerts;
        this.routeRows = routeRows;
        this.lookup = lookup;
        this.counted = counted;
    }

    /** Visits alerts that fired. */
    @FunctionalInterface
    public interface FiringVisitor {
        /**
         * An alert fired.
         *
         * @param key its key
         * @param node the node it is about; null for the cluster
         * @param at when it was first announced
         */
        void visit(AlertKey key, String node, Instant at);
    }

    /** The time of the session's clock. */
    public Instant now() {
        return session.now();
    }

    /** The number of the present round; each {@link RuleSession#fire} ends one. Any thread may ask. */
    public long round() {
        return session.round();
    }

    /**
     * The rule that is evaluated or fired now; null while facts go in. Any thread may ask; the answer may be out of date.
     *
     * @param stack of the thread that the session belongs to
     */
    public String runningRule(StackTraceElement[] stack) {
        return session.runningRule(stack);
    }

    /** The rules, with those that are quarantined. */
    public RuleSet rules() {
        return session.rules();
    }

    /** The rules that the session runs without: those that have failed, and those that build on their facts. */
    public Set<String> quarantined() {
        return session.quarantined();
    }

    /** Whether a finding is on a series, or an alert waits for its next reading. */
    public boolean isEvidence(String series) {
        return conclusions.hasFindings(series) || session.awaited().awaits(series);
    }

    /** Whether a node of this name has reported or is configured. */
    public boolean knowsNode(String name) {
        return facts.sources().get(name, null) != null;
    }

    /** Whether a node is among the {@link #nodes}. */
    public boolean hasReported(String name) {
        SourceState node = facts.sources().get(name, null);
        return node != null && node.reported;
    }

    /** Whether nothing is heard from the node of a reading, and the reading would count as heard. */
    public boolean wouldEndSilence(Reading reading) {
        SourceState node = facts.sources().get(reading.node(), null);
        return node != null && node.reported && !node.heard && Series.Evidence.of(reading) == Series.Evidence.HEARD;
    }

    /** Whether a row of a limit table, or an entry of the transient nodes, applies to the node of a reading and not to another. */
    public boolean distinguishes(Reading reading, String other) {
        return rules().limitsDistinguish(reading.node(), other)
                || settings.transientNodes().stream()
                        .anyMatch(one ->
                                one.matches(reading.node(), reading.labels()) && !one.matches(other, reading.labels()));
    }

    /** How the rows of routing tables are read. */
    public RowSettings rowSettings() {
        return routeRows.settings();
    }

    /** The nodes that an alert is about: its own, those that its context lists, or the silent ones that its subject names. */
    public List<String> nodesOf(Alert alert) {
        List<String> nodes = alert.node() == null ? alert.namedNodes() : List.of(alert.node());
        return nodes.isEmpty() ? facts.sources().silentNodes().nodesOf(alert) : nodes;
    }

    /** The ids of the open alerts about a node; the set changes with them. */
    public Set<String> alertsAbout(String node) {
        return alerts.about(node);
    }

    /** The findings for a key, as exceptions change them. */
    public List<ActiveFinding> findings(AlertKey key) {
        return findings(key, null);
    }

    /** The same for an alert that has fired with a severity, up to which no exception makes a hold longer; null if it has not. */
    public List<ActiveFinding> findings(AlertKey key, Severity reached) {
        return exceptions().apply(conclusions.findings(key), false, reached);
    }

    /** Applies the tables of exceptions. */
    public SessionExceptions exceptions() {
        return facts.exceptions();
    }

    /** What rules conclude about alerts. Do not keep it: {@link RuleSession#quarantine} and {@link RuleSession#reload} begin another one. */
    public AlertConclusions concluded() {
        return conclusions.alerts();
    }

    /**
     * The health of the cluster as people and programs see it: the worse of the derived and the received one; null if there is
     * neither. Beside a derived health, a report past its ttl counts only while it keeps an alert open that has fired.
     */
    public ClusterHealth health() {
        ClusterHealth derived = withUnknownFailedNodes(conclusions.health());
        ClusterHealth report = facts.receivedHealth();
        if (derived == null) {
            return report;
        }
        if (report == null || !report.fresh() && !keepsAlertOpen(report)) {
            return derived;
        }
        Topology topology = settings.topology();
        return CombinedHealth.of(
                derived, report, topology, topology == null ? this::knowsNode : topology.nodes()::contains);
    }

    private boolean keepsAlertOpen(ClusterHealth report) {
        return conclusions.hasFindings(report.key())
                || session.awaited().waitingFor(report.key()).stream().anyMatch(alerts::hasFired);
    }

    /** Without a topology the rules count the nodes that have reported; a failed node that never did is one more. */
    private ClusterHealth withUnknownFailedNodes(ClusterHealth derived) {
        if (derived == null || derived.totalNodes() == null || settings.topology() != null || !hasFailedNodes()) {
            return derived;
        }
        long unknown = facts.failedNodes().stream()
                .map(one -> ((ExternalAlert) one.reading).failedNode())
                .filter(node -> !knowsNode(node) && derived.unhealthyNodes().contains(node))
                .distinct()
                .count();
        return unknown == 0
                ? derived
                : Rules.clusterHealth(
                        derived.totalNodes() + unknown, derived.unhealthyNodes(), derived.degradedNodes());
    }

    /** Whether any alert of another system names a {@linkplain ExternalAlert#failedNode failed node}. */
    public boolean hasFailedNodes() {
        return !facts.failedNodes().isEmpty();
    }

    /** The present state of series and sources. */
    public FactLookup lookup() {
        return lookup;
    }

    /** Says what an alert on a sum or a count still waits for. */
    public CountedEvidence counted() {
        return counted;
    }

    /** The newest reading of every series, in the order of their first appearance. */
    public List<Reading> readings() {
        return facts.series().readings(0, null, null).toList();
    }

    /** The names of the nodes that have reported. */
    public List<String> nodes() {
        return facts.sources().all().stream()
                .filter(source -> source.check() == null)
                .map(SeenSource::node)
                .toList();
    }

    /** The same, followed by the nodes that only results of queries name. Looks at every series. */
    public List<String> nodesWithReadings() {
        Set<String> nodes = new LinkedHashSet<>(nodes());
        facts.series().unpacked().stream().map(one -> one.reading).forEach(reading -> {
            if (reading.head().isQueried() && reading.node() != null) {
                nodes.add(reading.node());
            }
        });
        return List.copyOf(nodes);
    }

    /** The nodes and checks. */
    public SourceTable sources() {
        return facts.sources();
    }

    /** The series, and which of them have changed. */
    public SeriesMap series() {
        return facts.series();
    }

    /** What the rules conclude, and which keys and alerts are to be evaluated because of it. */
    public Conclusions conclusions() {
        return conclusions;
    }

    /** Visits the alerts that fired within the last hour; those of one key in their order. */
    public void eachFiring(FiringVisitor visitor) {
        facts.events().eachFiring(visitor);
    }

    /** How many series there are. */
    public int size() {
        return facts.series().size();
    }
}
