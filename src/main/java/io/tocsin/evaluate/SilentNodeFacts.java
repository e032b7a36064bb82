package io.tocsin.evaluate;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Incident;
import io.tocsin.model.SilentNodes;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.kie.api.runtime.KieSession;
import org.kie.api.runtime.rule.FactHandle;

/**
 * Counts the silent nodes by their labels, as facts while some rule asks for them. A node that a silence covers does not count,
 * unless it is part of an alert that has fired: a silence is no evidence that the alert is over. Neither does a monitoring system,
 * which is missed minutes after the nodes that it has reported, and would make a second alert of them.
 */
final class SilentNodeFacts {
    /** Fewer silent nodes are no fact. */
    private static final int FEWEST = 3;

    private static final Label ALL = new Label("cluster", "*");

    private final Map<Label, Set<SourceState>> silent = new HashMap<>();
    private final Map<Label, Fact> facts = new HashMap<>();
    private final Set<Label> changed = new HashSet<>();

    /** What silent nodes under an alert had in common before a restart, by {@link SilentNodes#name}. */
    private final Set<String> restored = new HashSet<>();

    /** The silent nodes that counted for a label the last time. */
    private final Map<Label, Set<SourceState>> counted = new HashMap<>();

    /** The open alerts that may be about the silent nodes with a label, by their ids. */
    private final Map<String, Reported> reported = new HashMap<>();

    /** The silent nodes that have yet to be compared with the silences. */
    private final Set<SourceState> unchecked = new HashSet<>();

    /** Until when a silence covers a node at an instant; null if none does. */
    private BiFunction<String, Instant, Instant> silences = (node, now) -> null;

    private Instant nextEndOfSilence;

    /** Whether the nodes have been counted since the session began. */
    private boolean isCounted;

    private boolean wanted;

    private final NodeCounts allNodes = new NodeCounts();

    /** When nodes whose series come and go are counted again, unless one falls silent or returns before; milliseconds since 1970. */
    private long recountAt;

    private KieSession session;

    private record Label(String name, String value) {}

    private record Fact(SilentNodes nodes, FactHandle handle) {}

    /** @param nodes those that the alert was about when there were last enough of them */
    private record Reported(Label label, boolean fired, List<String> nodes) {}

    void attach(KieSession session) {
        this.session = session;
    }

    /** Inserts the facts, or removes them, as the rules of a set ask for them or not. */
    void use(RuleSet rules) {
        wanted = rules.wants(SilentNodes.class);
        changed.addAll(silent.keySet());
    }

    /** Inserts the facts into the session that was attached last. */
    void refill() {
        facts.clear();
        changed.addAll(silent.keySet());
    }

    void copyInto(KieSession other) {
        facts.values().forEach(fact -> other.insert(fact.nodes));
    }

    /** An alert was open before a restart; if it is about nodes with a common label, it has to continue. */
    void restore(String subject) {
        restored.add(subject);
    }

    /** A node has fallen silent. */
    void add(SourceState node) {
        silenceChanged(node);
        unchecked.add(node);
        add(ALL, node);
        node.labels.forEach((name, value) -> add(new Label(name, value), node));
    }

    private void add(Label label, SourceState node) {
        if (silent.computeIfAbsent(label, any -> new HashSet<>()).add(node)) {
            changed.add(label);
        }
    }

    /** A node without series has the labels with which it fell silent, and is counted for every label before that. */
    private void silenceChanged(SourceState node) {
        if (node.series == 0) {
            allNodes.changed(node);
        }
    }

    /** A node is gone, whether it was silent or not. */
    void forget(SourceState node) {
        remove(node);
        allNodes.remove(node);
    }

    /** A node reports again. */
    void remove(SourceState node) {
        silenceChanged(node);
        unchecked.remove(node);
        remove(ALL, node);
        node.labels.forEach((name, value) -> remove(new Label(name, value), node));
    }

    private void remove(Label label, SourceState node) {
        silent.computeIfPresent(label, (any, nodes) -> {
            if (nodes.remove(node)) {
                changed.add(label);
            }
            return nodes.isEmpty() ? null : nodes;
        });
    }

    /** Notes that a node is new or may have other labels, as when it has another series or one less. */
    void nodeChanged(SourceState node) {
        allNodes.changed(node);
    }

    /** Notes that other silences may cover a silent node. */
    void labelsChanged(SourceState node) {
        unchecked.add(node);
    }

    /** Compares all silent nodes with these silences before rules fire again. */
    void useSilences(BiFunction<String, Instant, Instant> silencedUntil) {
        silences = silencedUntil;
        nextEndOfSilence = null;
        unchecked.addAll(silent.getOrDefault(ALL, Set.of()));
    }

    /** When to {@link #useSilences} again, as that of a silent node ends; null for never. */
    Instant nextEndOfSilence() {
        return nextEndOfSilence;
    }

    private void checkSilences(Instant now) {
        for (SourceState node : unchecked) {
            Instant until = silences.apply(node.node, now);
            if ((until == null) != (node.silencedUntil == null)) {
                changed.add(ALL);
                node.labels.forEach((name, value) -> changed.add(new Label(name, value)));
            }
            node.silencedUntil = until;
            if (until != null && (nextEndOfSilence == null || until.isBefore(nextEndOfSilence))) {
                nextEndOfSilence = until;
            }
        }
        unchecked.clear();
    }

    /** Notes the latest revision of an alert without a node. */
    void put(Alert alert) {
        Label label = label(alert.subject());
        if (alert.open() && label != null && alert.namedNodes().isEmpty()) {
            reported.put(alert.id(), new Reported(label, alert.state() != AlertState.PENDING, nodesOf(alert)));
        } else if (reported.remove(alert.id()) != null && label != null) {
            changed.add(label);
        }
    }

    /** The reverse of {@link SilentNodes#name}; null for a subject of another form. */
    private static Label label(String subject) {
        int blank = subject.indexOf(' ');
        if (subject.equals(new SilentNodes(ALL.name, ALL.value, 0, 0).name())) {
            return ALL;
        }
        return blank < 0 ? null : new Label(subject.substring(0, blank), subject.substring(blank + 1));
    }

    /** The silent nodes that an alert is about, sorted; empty if its subject names none. */
    List<String> nodesOf(Alert alert) {
        Reported known = reported.get(alert.id());
        if (known != null) {
            return known.nodes;
        }
        Label label = label(alert.subject());
        // after a restart they are not counted yet
        return names(counted.getOrDefault(label, silent.getOrDefault(label, Set.of())));
    }

    private static List<String> names(Set<SourceState> nodes) {
        return nodes.stream().map(node -> node.node).sorted().toList();
    }

    /** Finds the silent nodes that count for a label, and adds the alerts that are about other nodes from now on. */
    private int count(Label label, Collection<String> changedAlerts) {
        Set<SourceState> before = counted.remove(label);
        Set<SourceState> nodes = new HashSet<>(silent.getOrDefault(label, Set.of()));
        nodes.removeIf(node -> node.monitoringSystem && !node.isMachine());
        if (nodes.size() < FEWEST) {
            return 0;
        }
        boolean fired = reported.values().stream().anyMatch(one -> one.fired && one.label.equals(label));
        boolean isRestored = before == null && !isCounted;
        nodes.removeIf(node ->
                node.silencedUntil != null && !(fired && (isRestored || before != null && before.contains(node))));
        counted.put(label, nodes);
        if (nodes.size() >= FEWEST && !nodes.equals(before)) {
            reported.replaceAll((id, one) -> {
                if (!one.label.equals(label)) {
                    return one;
                }
                changedAlerts.add(id);
                return new Reported(label, one.fired, names(nodes));
            });
        }
        return nodes.size();
    }

    /**
     * Brings the facts up to date; call it before rules fire.
     *
     * @param changedAlerts gets the ids of the alerts that are about other nodes from now on
     */
    void update(Collection<String> changedAlerts) {
        long now = session.getSessionClock().getCurrentTime();
        if (!unchecked.isEmpty()) {
            checkSilences(Instant.ofEpochMilli(now));
        }
        if (wanted && allNodes.isOutdated() && (!changed.isEmpty() || now >= recountAt)) {
            counts();
        }
        if (changed.isEmpty()) {
            return;
        }
        for (Label label : changed) {
            put(label, wanted && count(label, changedAlerts) >= FEWEST ? Integer.valueOf(total(label)) : null);
        }
        isCounted = true;
        changed.clear();
    }

    /** All nodes by their labels, as they are now. */
    NodeCounts counts() {
        if (allNodes.isOutdated()) {
            long series = allNodes.update();
            // nodes that are awaited after a restart count for every label, which can hold an alert back
            recountAt = session.getSessionClock().getCurrentTime()
                    + NodeLabelTable.waitAfter(allNodes.awaited() > 0 ? 0 : series);
            changed.addAll(facts.keySet());
        }
        return allNodes;
    }

    /** The nodes with a label, and those that may have any label, except where these could end an alert. */
    private int total(Label label) {
        if (label.equals(ALL)) {
            return allNodes.all();
        }
        boolean hadAlert = restored.contains(new SilentNodes(label.name, label.value, 0, 0).name());
        return allNodes.with(label.name, label.value) + (hadAlert ? 0 : allNodes.awaited());
    }

    /** Whether three nodes, of which one passes a test, were last heard close together. */
    private static boolean fellSilentTogether(List<SourceState> byTime, Predicate<SourceState> among) {
        return IntStream.rangeClosed(0, byTime.size() - FEWEST)
                .mapToObj(first -> byTime.subList(first, first + FEWEST))
                .filter(some -> some.get(FEWEST - 1).lastSeen - some.get(0).lastSeen <= Incident.ONE_OUTAGE.toMillis())
                .anyMatch(some -> some.stream().anyMatch(among));
    }

    private void put(Label label, Integer total) {
        Fact before = facts.get(label);
        if (total == null) {
            if (before != null) {
                facts.remove(label);
                session.delete(before.handle);
            }
            return;
        }
        List<SourceState> byTime = counted.get(label).stream()
                .sorted(Comparator.comparingLong(node -> node.lastSeen))
                .toList();
        SilentNodes nodes = new SilentNodes(
                label.name,
                label.value,
                byTime.size(),
                total,
                fellSilentTogether(byTime, any -> true),
                fellSilentTogether(byTime, SourceState::isMachine));
        if (before == null) {
            facts.put(label, new Fact(nodes, session.insert(nodes)));
        } else if (!before.nodes.equals(nodes)) {
            session.update(before.handle, nodes);
            facts.put(label, new Fact(nodes, before.handle));
        }
    }
}
