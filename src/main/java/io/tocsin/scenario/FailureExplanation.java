package io.tocsin.scenario;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.parse.RuleAttributes;
import io.tocsin.evaluate.parse.WindowNeeds;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Reading;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.tracking.StoredFinding;
import io.tocsin.tracking.Transition;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Explains a failed expectation from the alerts, rules and facts at its time. */
final class FailureExplanation {
    private static final int MAX_FACTS = 4;
    private static final int MAX_RULES = 4;
    private static final int MAX_NOTIFICATIONS = 8;

    private final RuleIndex rules;
    private final ScenarioSimulator simulator;
    private final ObservedChanges observed;
    private final Map<String, Long> firedBefore;

    /**
     * At one expectation.
     *
     * @param firedBefore how often each rule had fired at the previous expectation
     */
    FailureExplanation(
            RuleIndex rules, ScenarioSimulator simulator, ObservedChanges observed, Map<String, Long> firedBefore) {
        this.rules = rules;
        this.simulator = simulator;
        this.observed = observed;
        this.firedBefore = firedBefore;
    }

    /** Why an expected item is missing or, if {@code got} is not null, differs. */
    List<String> missing(String list, Map<String, Object> expected, JsonObject got) {
        if (got != null) {
            return list.equals("alerts") ? reasons(got.getString("id")) : List.of();
        }
        List<String> why = new ArrayList<>();
        switch (list) {
            case "alerts", "recoveries" -> missingAlert(expected, why);
            case "notifications" -> missingNotification(expected, why);
            case "delivered" -> missingDelivery(expected, why);
            default -> missingEscalation(why);
        }
        return why;
    }

    /** Why an item is there that was not expected. */
    List<String> extra(String list, JsonObject got) {
        List<String> why = new ArrayList<>();
        if (list.equals("escalations")) {
            String rule = observed.escalatingRule(got.getString("id"), got.getInteger("level"));
            why.add(got.getString("reason") + (rule == null ? "" : ": concluded by " + rules.title(rule)));
        } else if (list.equals("notifications") || list.equals("delivered")) {
            String receiver = got.getString("receiver");
            rules.routing(receiver).stream()
                    .filter(rule -> fired(rule) > 0)
                    .limit(MAX_RULES)
                    .forEach(rule -> why.add("routed to " + receiver + " by " + title(rule)));
        }
        why.addAll(reasons(got.getString("id")));
        return why;
    }

    /** The last change of an alert, and the findings with their facts that it is based on. */
    private List<String> reasons(String alertId) {
        List<String> why = new ArrayList<>();
        Transition last = observed.lastStateChange(alertId);
        if (last != null) {
            why.add(last.kind().wire() + " at " + FactText.at(observed.begin(), last.at()) + ": " + last.detail());
        }
        observed.alerts().stream()
                .filter(alert -> alert.id().equals(alertId) && alert.state() == AlertState.PENDING)
                .forEach(alert -> why.add("it is pending" + endOfHold(alert)));
        for (StoredFinding because : observed.because(alertId)) {
            why.add("rule \"" + because.rule().name() + "\" (" + because.rule().place() + ") reports "
                    + because.severity().wire() + ": " + because.message());
            because.facts().stream()
                    .limit(MAX_FACTS)
                    .forEach(fact -> why.add("  matched " + FactText.fact(observed.begin(), fact)));
        }
        return why;
    }

    private void missingAlert(Map<String, Object> expected, List<String> why) {
        List<Alert> similar = similar(expected, observed.alerts());
        for (Alert alert : similar) {
            if (ListComparison.matches(expected, ObservedChanges.json(alert))) {
                why.add("it is " + alert.state().wire() + " since " + since(alert)
                        + ", which was before the last expect");
            } else {
                why.add(title(alert) + " is " + alert.state().wire() + " since " + since(alert) + endOfHold(alert));
            }
            why.addAll(reasons(alert.id()).stream().skip(1).toList());
        }
        if (similar.isEmpty()) {
            for (Alert alert : similar(expected, observed.lapsed())) {
                Transition end = observed.lastStateChange(alert.id());
                why.add("it was pending since " + FactText.at(observed.begin(), alert.since()) + " and lapsed at "
                        + FactText.at(observed.begin(), end.at()) + ": " + end.detail());
            }
            rulesFor(expected.get("alert_type"), expected.get("node"), why);
        }
    }

    /** The last two alerts that agree with the expected one in type and subject, as far as it names them. */
    private static List<Alert> similar(Map<String, Object> expected, List<Alert> alerts) {
        List<Alert> similar = new ArrayList<>();
        for (Alert alert : alerts) {
            JsonObject json = ObservedChanges.json(alert);
            if (List.of("alert_type", "node", "subject", "cluster").stream()
                    .allMatch(field -> !expected.containsKey(field)
                            || ListComparison.same(expected.get(field), json.getValue(field)))) {
                similar.add(alert);
            }
        }
        return similar.subList(Math.max(0, similar.size() - 2), similar.size());
    }

    private String since(Alert alert) {
        Transition last = observed.lastStateChange(alert.id());
        return FactText.at(observed.begin(), last == null ? alert.since() : last.at());
    }

    /** When a pending alert would fire; empty for others. */
    private String endOfHold(Alert alert) {
        if (alert.state() != AlertState.PENDING) {
            return "";
        }
        return observed.because(alert.id()).stream()
                .map(because -> alert.since().plus(because.holdFor()))
                .min(Instant::compareTo)
                .map(fires -> ", and fires at " + FactText.at(observed.begin(), fires) + " if the condition lasts")
                .orElse("");
    }

    /** The rules that could have raised an alert, and the facts that they read. */
    private void rulesFor(Object alertType, Object node, List<String> why) {
        if (alertType == null) {
            why.add("no alert changed its state");
            return;
        }
        List<RuleInfo> candidates = rules.raising(alertType.toString());
        if (candidates.isEmpty()) {
            why.add("no rule raises alert type \"" + FactText.value(alertType) + "\"; "
                    + ScenarioProblems.hint(alertType.toString(), rules.alertTypes()));
            return;
        }
        candidates.stream().limit(MAX_RULES).forEach(rule -> why.add(matches(rule)));
        why.addAll(exceptionsFor(alertType.toString(), node));
        Set<String> facts = new LinkedHashSet<>();
        candidates.forEach(rule -> facts.addAll(windowsFor(rule, node)));
        candidates.forEach(rule -> facts.addAll(factsFor(rule, node)));
        if (facts.isEmpty()) {
            why.add("no telemetry" + (node == null ? "" : " of " + FactText.value(node)) + " for these rules was sent");
        }
        facts.stream().limit(MAX_FACTS).forEach(fact -> why.add("  present: " + fact));
    }

    /** The rows of exceptions for a type, without those for another single node. */
    private List<String> exceptionsFor(String alertType, Object node) {
        return simulator.monitors().stream()
                .limit(1)
                .flatMap(monitor -> monitor.session().exceptions().table().rows().stream())
                .filter(row -> Stream.of(Severity.values())
                        .anyMatch(own -> row.selector().selects(alertType, own)))
                .filter(row -> node == null
                        || row.selector().onlyNode() == null
                        || node.equals(row.selector().onlyNode()))
                .limit(MAX_RULES)
                .map(row -> "the limit exception at " + row.place() + " may apply: " + FactText.value(row.text()))
                .toList();
    }

    /** Whether and how often a rule matched. */
    private String matches(RuleInfo rule) {
        String fault = simulator.faults().get(rule.ref().name());
        if (fault != null) {
            return title(rule) + " is disabled, as it failed: " + FactText.value(fault);
        }
        if (RuleAttributes.isDisabled(rule)) {
            return title(rule) + " is disabled by enabled false";
        }
        long times = fired(rule);
        if (times == 0) {
            return title(rule) + " has not matched";
        }
        boolean since = times > firedBefore.getOrDefault(rule.ref().name(), 0L);
        return title(rule) + " matched " + Text.counted(times, "time") + (since ? "" : ", not since the last expect");
    }

    private long fired(RuleInfo rule) {
        return simulator.fired().getOrDefault(rule.ref().name(), 0L);
    }

    /** The windows and totals that a rule names, a few of each pattern, or that it has none. */
    private List<String> windowsFor(RuleInfo rule, Object node) {
        List<String> facts = new ArrayList<>();
        for (ClusterMonitor monitor : simulator.monitors()) {
            List<WindowNeeds> patterns =
                    monitor.session().rules().windowNeeds(rule.ref().name());
            for (WindowNeeds needs : patterns) {
                List<String> named = monitor.session()
                        .lookup()
                        .windows()
                        .facts(needs.spec())
                        .filter(fact -> node == null || fact.node() == null || node.equals(fact.node()))
                        .limit(Math.max(1, MAX_FACTS / patterns.size()))
                        .map(each -> FactText.fact(observed.begin(), each))
                        .toList();
                facts.addAll(named.isEmpty() ? List.of(Text.clean("no " + needs.spec())) : named);
            }
        }
        return facts;
    }

    /** Readings and sources of the types that the text of a rule names. */
    private List<String> factsFor(RuleInfo rule, Object node) {
        List<String> facts = new ArrayList<>();
        for (Reading reading : simulator.readings()) {
            boolean read = rule.text().contains(reading.getClass().getSimpleName() + "(")
                    || reading.metric() != null && rule.text().contains('"' + reading.metric() + '"');
            if (read && (node == null || node.equals(reading.node()))) {
                facts.add(FactText.reading(observed.begin(), reading));
            }
        }
        if (rule.text().contains("Source(")) {
            simulator
                    .monitors()
                    .forEach(monitor -> monitor.session().sources().all().stream()
                            .filter(source -> node == null || node.equals(source.node()))
                            .forEach(source -> facts.add(FactText.source(
                                    observed.begin(),
                                    source.node() + (source.check() == null ? "" : "/" + source.check()),
                                    source.lastSeen(),
                                    source.silent()))));
        }
        return facts;
    }

    private void missingDelivery(Map<String, Object> expected, List<String> why) {
        observed.notifications().stream()
                .filter(planned -> ListComparison.matches(expected, planned))
                .findFirst()
                .ifPresentOrElse(
                        planned -> why.add("it was planned with a wait of " + planned.getString("waits")
                                + ", but is not due yet, was superseded, or is not needed by the receiver"),
                        () -> missingNotification(expected, why));
    }

    private void missingNotification(Map<String, Object> expected, List<String> why) {
        Object receiver = expected.get("receiver");
        boolean anyFired = observed.alerts().stream().anyMatch(alert -> alert.state() != AlertState.PENDING);
        if (receiver != null) {
            List<RuleInfo> routes = rules.routing(receiver.toString());
            if (routes.isEmpty()) {
                why.add("no rule routes to \"" + FactText.value(receiver) + "\"; "
                        + ScenarioProblems.hint(receiver.toString(), rules.receivers()));
            } else if (anyFired) {
                routes.stream().limit(MAX_RULES).forEach(rule -> why.add(matches(rule)));
            }
        }
        Set<String> sent = new LinkedHashSet<>();
        observed.notifications()
                .forEach(one -> sent.add(String.join(
                        " ",
                        one.getString("receiver"),
                        one.getString("change"),
                        one.getString("alert_type"),
                        one.getString("subject"))));
        if (sent.isEmpty()) {
            openAlerts(why);
        } else {
            why.add("notifications since the last expect: "
                    + String.join(", ", sent.stream().limit(MAX_NOTIFICATIONS).toList()));
        }
    }

    private void missingEscalation(List<String> why) {
        openAlerts(why);
        if (observed.alerts().stream().anyMatch(alert -> alert.state() == AlertState.FIRING)) {
            rules.escalating().stream()
                    .filter(rule -> fired(rule) > 0)
                    .limit(MAX_RULES)
                    .forEach(rule -> why.add(matches(rule)));
        }
    }

    /** The open alerts, each with what is due next. */
    private void openAlerts(List<String> why) {
        List<Alert> open = observed.alerts().stream().filter(Alert::open).toList();
        if (open.isEmpty()) {
            why.add("no alert is open");
        }
        for (Alert alert : open.subList(0, Math.min(MAX_FACTS, open.size()))) {
            Instant next = nextEscalation(alert);
            why.add(title(alert) + " is " + alert.state().wire() + " since " + since(alert) + ", level " + alert.level()
                    + (alert.ack() == null
                            ? ""
                            : ", acknowledged by " + alert.ack().by())
                    + (next == null
                            ? endOfHold(alert)
                            : ", level " + (alert.level() + 1) + " is due at " + FactText.at(observed.begin(), next)));
        }
    }

    /** From the monitor, as a planned escalation is no change of the alert. */
    private Instant nextEscalation(Alert alert) {
        return simulator.monitors().stream()
                .flatMap(monitor -> monitor.openAlerts().stream())
                .filter(one -> one.id().equals(alert.id()) && one.nextEscalationAt() != null)
                .map(Alert::nextEscalationAt)
                .findFirst()
                .orElse(null);
    }

    private String title(RuleInfo rule) {
        return rules.title(rule.ref().name());
    }

    private static String title(Alert alert) {
        return FactText.value(alert.alertType()) + ' ' + alert.subject();
    }
}
