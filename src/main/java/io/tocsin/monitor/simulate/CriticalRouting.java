package io.tocsin.monitor.simulate;

import io.tocsin.evaluate.AlertConclusions;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.routes.RouteRow;
import io.tocsin.model.Alert;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Finding;
import io.tocsin.model.Head;
import io.tocsin.model.Severity;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.oncall.Recipients;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds out whether other rules or receivers leave critical alerts unheard. It tries a critical alert without labels, and one like each of some
 * open ones. A rota counts as reached if any of its people is; the log is nobody.
 *
 * @param zone in which rules ask for the time of day
 * @param open critical alerts that are open
 */
public record CriticalRouting(ZoneId zone, Instant now, List<Alert> open) {
    private static final Duration TTL = Duration.ofHours(1);

    /**
     * Receivers, and the names that lead to them.
     *
     * @param logs the names of the receivers that only write to the log
     */
    public record Receivers(Recipients recipients, Set<String> logs) {
        /** Whether one of the names leads to a receiver that is not a log. */
        public boolean reachSomebody(Set<String> names) {
            return !logs.containsAll(recipients.possibleReceivers(null, names));
        }

        private boolean areNamedIn(RuleSet rules) {
            Set<String> names = new HashSet<>(rules.routedReceivers());
            rules.receiversOfRules(true).forEach(name -> names.addAll(recipients.ofDefaultRule(name)));
            return reachSomebody(names);
        }
    }

    /** Whether somebody hears of a critical alert under some receivers, and nobody under others. */
    public boolean leavesNobody(RuleSet rules, Receivers before, Receivers after) {
        // the names in rules tell of the alerts that are not tried
        if (before.areNamedIn(rules) && !after.areNamedIn(rules)) {
            return true;
        }
        return samples().anyMatch(sample -> !isHeard(sample, rules, after) && isHeard(sample, rules, before));
    }

    /** Whether any critical alert may notify somebody. In doubt it may, as when a rule names a receiver for some alerts. */
    public boolean notifiesAnybody(RuleSet rules, Receivers receivers) {
        boolean allMuted = false;
        for (RouteRow row : rules.routes().rows()) {
            if (row.condition().severities().contains(Severity.CRITICAL)) {
                if (receivers.reachSomebody(row.target().names())) {
                    return true;
                }
                if (!row.continues() && row.condition().matchesEvery(Severity.CRITICAL)) {
                    allMuted = row.target().receivers().isEmpty();
                    break;
                }
            }
        }
        // rules may also compute their receivers, or only escalate
        return receivers.reachSomebody(rules.receiversOfRules(!allMuted))
                || !receivers.logs.containsAll(receivers.recipients.receivers())
                        && samples().anyMatch(sample -> isHeard(sample, rules, receivers));
    }

    /** Whether a critical alert without labels notifies nobody. False if the rules make no alert of the sample. */
    public boolean leavesPlainAlertToTheLog(RuleSet rules, Receivers receivers) {
        return notified(plainSample(), rules, receivers)
                .filter(names -> !receivers.reachSomebody(names))
                .isPresent();
    }

    /** Whether a critical alert that no row takes notifies somebody. It is assumed, so it needs no rule that raises it. */
    public boolean reachesWithoutRow(RuleSet rules, Receivers receivers) {
        Finding sample = Finding.of("any", "node").critical("a sample");
        return notified(
                        Head.DEFAULT_CLUSTER,
                        simulator -> simulator.assume(sample, now),
                        rules.withoutRouteTables(),
                        receivers)
                .filter(receivers::reachSomebody)
                .isPresent();
    }

    /**
     * The routes whose critical alerts reach nobody unless {@link #reachesWithoutRow} holds, which they fall back on. Each is the place of a
     * row, a name that a rule routes to, or {@code default}. Runs no rules.
     */
    public static Set<String> unreachedRoutes(RuleSet rules, Receivers receivers) {
        Set<String> routes = new HashSet<>();
        for (RouteRow row : rules.routes().rows()) {
            if (row.condition().severities().contains(Severity.CRITICAL)
                    && !row.target().receivers().isEmpty()
                    && !receivers.reachSomebody(row.target().names())) {
                routes.add(row.rule().place());
            }
            if (!row.continues() && row.condition().matchesEvery(Severity.CRITICAL)) {
                return routes;
            }
        }
        routes.add("default");
        rules.receiversOfRules(false).stream()
                .filter(name -> !receivers.reachSomebody(Set.of(name)))
                .forEach(routes::add);
        return routes;
    }

    private Stream<ExternalAlert> samples() {
        return Stream.concat(
                        Stream.of(plainSample()),
                        open.stream().map(one -> sample(one.cluster(), one.node(), one.alertType(), one.labels())))
                .distinct();
    }

    private ExternalAlert plainSample() {
        return sample(Head.DEFAULT_CLUSTER, "node", "any", Map.of());
    }

    private ExternalAlert sample(String cluster, String node, String type, Map<String, String> labels) {
        Head head = Head.of(cluster, node == null ? "node" : node, now, TTL).labelled(labels);
        return new ExternalAlert(head, type, Severity.CRITICAL, "a sample", Map.of());
    }

    private boolean isHeard(ExternalAlert sample, RuleSet rules, Receivers receivers) {
        return notified(sample, rules, receivers)
                .filter(receivers::reachSomebody)
                .isPresent();
    }

    /** The names that routes and escalations give; empty if no alert opens. */
    private Optional<Set<String>> notified(ExternalAlert sample, RuleSet rules, Receivers receivers) {
        return notified(sample.cluster(), simulator -> simulator.monitor().put(List.of(sample), now), rules, receivers);
    }

    private Optional<Set<String>> notified(
            String cluster, Consumer<ClusterSimulator> raise, RuleSet rules, Receivers receivers) {
        Set<String> configured = receivers.recipients().receivers();
        try (ClusterSimulator simulator = ClusterSimulator.forSample(rules, cluster, configured, zone, now)) {
            ClusterMonitor monitor = simulator.monitor();
            monitor.useRecipients(receivers.recipients());
            raise.accept(simulator);
            AlertConclusions concluded = monitor.session().concluded();
            Set<String> names = new HashSet<>();
            for (Alert alert : monitor.openAlerts()) {
                names.addAll(concluded.routes(alert.id()));
                concluded.escalations(alert.id()).forEach(level -> names.addAll(level.to()));
                monitor.routing().nextEscalations(alert.id(), now).keySet().forEach(level -> names.addAll(level.to()));
            }
            return monitor.openAlerts().isEmpty() ? Optional.empty() : Optional.of(names);
        }
    }
}
