package io.tocsin.monitor.registry;

import io.tocsin.display.ChangesBefore;
import io.tocsin.model.Alert;
import io.tocsin.model.Change;
import io.tocsin.model.Incident;
import io.tocsin.model.Limit;
import io.tocsin.store.ClusterSnapshot;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.Transition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The changes of each node within the last hour, whether their alerts are open or resolved. An alert is told of them when it fires or
 * gets worse, so a reading costs nothing here. They are restored from the alerts that the store has.
 */
public final class RecentChanges {
    /** How long before the beginning of an alert a change counts. */
    private static final Duration BEFORE = Duration.ofMinutes(30);

    /** The same for the restart of a service. Those are routine, and one that does harm does so at once. */
    private static final Duration RESTARTED_BEFORE = Duration.ofMinutes(5);

    @Limit("recent changes of a node")
    private static final int MOST_OF_NODE = 20;

    @Limit("nodes of a monitored cluster with recent changes")
    private static final int MOST_NODES = 50_000;

    /** The node with the oldest news comes first. Each list is sorted by time. */
    private final Map<String, List<Change>> byNode = new LinkedHashMap<>();

    public RecentChanges(ClusterSnapshot restored) {
        restored.changes().forEach(this::add);
        restored.open().forEach(life -> note(life.alert()));
    }

    /** Takes the latest revision of any alert. */
    void note(Alert alert) {
        Change change = Change.of(alert);
        if (change != null) {
            add(change);
        }
    }

    private void add(Change change) {
        List<Change> before = byNode.getOrDefault(change.node(), List.of());
        if (before.contains(change)) {
            return;
        }
        List<Change> changes = new ArrayList<>(before);
        changes.removeIf(one -> one.alertId().equals(change.alertId()));
        changes.add(change);
        changes.sort(Comparator.comparing(Change::at));
        if (changes.size() > MOST_OF_NODE) {
            changes.remove(
                    changes.stream().filter(Change::isRestart).findFirst().orElse(changes.get(0)));
        }
        byNode.remove(change.node());
        byNode.put(change.node(), changes);
    }

    /** Removes the changes of a node that is gone. */
    public void forget(String node) {
        byNode.remove(node);
    }

    /** Removes the nodes whose changes are too old to be named. */
    void expire(Instant now) {
        if (byNode.isEmpty()) {
            return;
        }
        Instant oldest = now.minus(ClusterSnapshot.RECENT);
        for (Iterator<List<Change>> nodes = byNode.values().iterator(); nodes.hasNext(); nodes.remove()) {
            List<Change> changes = nodes.next();
            if (byNode.size() <= MOST_NODES
                    && !changes.get(changes.size() - 1).at().isBefore(oldest)) {
                return;
            }
        }
    }

    /** All that it remembers. */
    public List<Change> all() {
        return byNode.values().stream().flatMap(List::stream).toList();
    }

    /**
     * An alert that has just changed, with the changes that came before it; the same object if they are as before.
     *
     * @param nodesOf the nodes that an alert without a node of its own stands for
     */
    public StoredAlert named(
            StoredAlert life, List<Transition> transitions, Function<Alert, Collection<String>> nodesOf, Instant now) {
        Alert alert = life.alert();
        if (byNode.isEmpty() || transitions.isEmpty() || alert.firedAt() == null || alert.change()) {
            return life;
        }
        boolean worsened =
                transitions.stream().anyMatch(one -> one.kind() == ChangeKind.FIRED || one.kind() == ChangeKind.RAISED);
        // the servers of an outage are found one by one, but those that are left at its end say nothing about its
        // beginning
        boolean grows = alert.node() == null
                && alert.open()
                && life.tracking().clearSince() == null
                && now.isBefore(alert.firedAt().plus(Incident.ONE_OUTAGE));
        if (!worsened && !grows) {
            return life;
        }
        boolean again = worsened && now.isAfter(alert.firedAt().plus(Incident.ONE_OUTAGE));
        Instant began = again ? now : alert.since();
        Instant until = worsened ? now : alert.firedAt();
        Collection<String> nodes = alert.node() == null ? nodesOf.apply(alert) : List.of(alert.node());
        List<Change> changes = ChangesBefore.select(nodes.stream()
                .map(node -> before(node, began, until, now, alert))
                .toList());
        // a warning that turns critical after hours still began with the deploy
        return changes.isEmpty() && (again || nodes.isEmpty()) || changes.equals(ChangesBefore.of(alert))
                ? life
                : life.with(ChangesBefore.named(alert, changes));
    }

    private List<Change> before(String node, Instant began, Instant until, Instant now, Alert except) {
        return byNode.getOrDefault(node, List.of()).stream()
                .filter(one -> !one.at().isBefore(began.minus(one.isRestart() ? RESTARTED_BEFORE : BEFORE)))
                .filter(one -> !one.at().isBefore(now.minus(ClusterSnapshot.RECENT))
                        && !one.at().isAfter(until))
                .filter(one -> !one.alertId().equals(except.id()))
                .toList();
    }
}
