package io.tocsin.evaluate;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.kie.api.runtime.KieSession;
import org.kie.api.runtime.rule.FactHandle;

/**
 * The open alerts of a session as facts, each in its latest revision. If the sources of its node disagree about a label that a
 * routing or escalation rule names, an alert is one fact for each value.
 */
final class AlertFacts {
    /** The key of alerts without a node; no node has this name. */
    private static final String NO_NODE = "";

    private record Fact(Alert alert, List<FactHandle> handles) {}

    private final Map<String, Fact> open = new HashMap<>();

    /** The ids of the alerts about each node, and of those without one. */
    private final SmallMultimap<String, String> byNode = new SmallMultimap<>();

    /** The ids of those that have fired. */
    private final Map<AlertKey, String> fired = new HashMap<>();

    /** By the name of a label, whether a routing or escalation rule names it. */
    private final Map<String, Boolean> routedBy = new HashMap<>();

    private KieSession session;
    private RuleSet rules;

    void attach(KieSession session, RuleSet rules) {
        this.session = session;
        this.rules = rules;
        routedBy.clear();
    }

    void put(Alert alert) {
        Fact before = open.get(alert.id());
        if (before != null && (!alert.open() || !nodeOf(alert).equals(nodeOf(before.alert)))) {
            byNode.remove(nodeOf(before.alert), alert.id());
        }
        if (before != null) {
            fired.remove(before.alert.key(), alert.id());
        }
        if (alert.open() && alert.firedAt() != null) {
            fired.put(alert.key(), alert.id());
        }
        List<FactHandle> handles = replace(before == null ? List.of() : before.handles, alert);
        if (alert.open()) {
            open.put(alert.id(), new Fact(alert, handles));
            byNode.add(nodeOf(alert), alert.id());
        } else {
            open.remove(alert.id());
        }
    }

    /** Whether an alert of a key is open and has fired. */
    boolean hasFired(AlertKey key) {
        return fired.containsKey(key);
    }

    List<Alert> all() {
        return open.values().stream().map(Fact::alert).toList();
    }

    /** Replaces an open alert by another form of the same revision; does nothing if it has changed since. */
    void show(Alert alert) {
        Fact present = open.get(alert.id());
        if (present != null && present.alert.revision() == alert.revision() && !present.alert.equals(alert)) {
            put(alert);
        }
    }

    private static String nodeOf(Alert alert) {
        return alert.node() == null ? NO_NODE : alert.node();
    }

    /** Replaces the facts of an alert by those of its latest revision, and returns their handles. */
    private List<FactHandle> replace(List<FactHandle> before, Alert alert) {
        List<Alert> facts = alert.open() ? facts(alert) : List.of();
        List<FactHandle> handles = new ArrayList<>(facts.size());
        for (int i = 0; i < Math.max(facts.size(), before.size()); i++) {
            if (i >= facts.size()) {
                session.delete(before.get(i));
            } else if (i >= before.size()) {
                handles.add(session.insert(facts.get(i)));
            } else {
                session.update(before.get(i), facts.get(i));
                handles.add(before.get(i));
            }
        }
        return handles;
    }

    private List<Alert> facts(Alert alert) {
        if (alert.nodeLabels().isEmpty()) {
            return List.of(alert);
        }
        List<String> names = alert.nodeLabels().get(0).keySet().stream()
                .filter(this::isRoutedBy)
                .toList();
        List<Alert> facts = new ArrayList<>(List.of(withoutInstanceIfProbe(alert)));
        if (!names.isEmpty()) {
            Set<List<String>> seen = new HashSet<>(Set.of(values(alert, names)));
            for (Alert one : alert.perLabelSet()) {
                if (seen.add(values(one, names))) {
                    facts.add(withoutInstanceIfProbe(one));
                }
            }
        }
        return facts;
    }

    private static List<String> values(Alert alert, List<String> names) {
        return names.stream().map(name -> alert.labels().getOrDefault(name, "")).toList();
    }

    private boolean isRoutedBy(String label) {
        return routedBy.computeIfAbsent(label, rules::routesByLabel);
    }

    /**
     * Rules take a failed check with an {@code instance} for a failed scrape of that target, so the check of a probe does not
     * show them the instance of its node.
     */
    private static Alert withoutInstanceIfProbe(Alert alert) {
        if (!alert.alertType().startsWith("health_check_")
                || !alert.nodeLabels().get(0).containsKey("instance")) {
            return alert;
        }
        Map<String, String> labels = new HashMap<>(alert.labels());
        labels.remove("instance");
        return alert.labelled(labels, alert.nodeLabels());
    }

    /** The ids of the alerts about a node; for null, of those without a node. */
    Set<String> about(String node) {
        return byNode.get(node == null ? NO_NODE : node);
    }

    void each(Consumer<Alert> visitor) {
        open.values().forEach(fact -> visitor.accept(fact.alert));
    }

    int size() {
        return open.size();
    }

    /** Inserts all into the session that was attached last. */
    void refill() {
        open.replaceAll((id, fact) -> new Fact(fact.alert, replace(List.of(), fact.alert)));
    }

    void copyInto(KieSession other) {
        open.values().forEach(fact -> facts(fact.alert).forEach(other::insert));
    }
}
