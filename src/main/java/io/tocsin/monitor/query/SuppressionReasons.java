package io.tocsin.monitor.query;

import io.tocsin.model.AlertKey;
import io.tocsin.model.Text;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.oncall.Recipients;
import io.tocsin.tracking.LifecycleState;
import io.tocsin.tracking.StoredAlert;
import io.vertx.core.json.JsonArray;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** What only the monitor knows of what prevents an alert from resolving, from opening again or from reaching people. */
final class SuppressionReasons {
    /** The receiver that every configuration has at first, which notifies no person. */
    private static final String LOG = "log";

    private SuppressionReasons() {}

    /** The entries for an alert, open or not; empty if there are none. */
    static JsonArray of(ClusterMonitor monitor, String alertId) {
        JsonArray suppressed = new JsonArray();
        StoredAlert life = monitor.registry().life(alertId);

        List<String> rules = life == null
                ? List.of()
                : life.because().stream().map(because -> because.rule().name()).toList();
        monitor.session().quarantined().stream()
                .filter(rules::contains)
                .sorted()
                .forEach(rule -> suppressed.add(WhyNotOutcome.suppressed(
                        "quarantine",
                        "rule \"" + rule + "\" is quarantined, so the alert does not resolve by itself: "
                                + Text.clean(Text.cut(fault(monitor, rule), 300)))));
        monitor.registry().mutedKeys().stream()
                .filter(key -> alertId.startsWith(idPrefix(key)))
                .forEach(
                        key -> suppressed.add(
                                WhyNotOutcome.suppressed(
                                        "muted",
                                        "resolved by hand while its rule matches; stays closed until the finding ends or becomes more severe")));
        if (life != null && life.phase().mayEscalate(life.alert().severity())) {
            receivers(life, monitor.recipients(), suppressed);
        }
        return suppressed;
    }

    /** Whether nobody was notified of the alert, or of its escalation. A name that others stand in for is not missed. */
    private static void receivers(StoredAlert life, Recipients recipients, JsonArray suppressed) {
        LifecycleState tracking = life.tracking();
        Set<String> heard = tracking.heard();
        if (!tracking.passedOver().isEmpty() && heard.stream().allMatch(LOG::equals)) {
            suppressed.add(WhyNotOutcome.suppressed(
                    "receiver", "no one was notified: " + missing(tracking.passedOver(), recipients)));
        }
        Set<String> to = tracking.escalatedTo();
        if (!to.isEmpty()
                && Collections.disjoint(to, heard)
                && Collections.disjoint(recipients.possibleReceivers(life.alert(), to), heard)) {
            suppressed.add(
                    WhyNotOutcome.suppressed("address", "its escalation reached no one: " + missing(to, recipients)));
        }
    }

    private static String missing(Set<String> names, Recipients recipients) {
        return names.stream()
                .sorted()
                .map(name ->
                        recipients.isOnCall(name) ? "no one was on call as " + name : "there is no receiver " + name)
                .collect(Collectors.joining(", "));
    }

    /** The part that the ids of all alerts of a key have in common: all but the number at the end. */
    private static String idPrefix(AlertKey key) {
        String first = key.id(1);
        return first.substring(0, first.length() - 1);
    }

    /** Why a rule is quarantined: its own fault, or that of a rule that concludes its facts. */
    static String fault(ClusterMonitor monitor, String rule) {
        Map<String, String> faults = monitor.counters().faults();
        return faults.getOrDefault(
                rule,
                monitor.session().rules().graph().namesBehind(rule).stream()
                        .filter(faults::containsKey)
                        .findFirst()
                        .map(other -> "it needs the facts of rule \"" + other + "\": " + faults.get(other))
                        .orElse("it failed"));
    }
}
