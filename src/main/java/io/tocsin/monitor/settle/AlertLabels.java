package io.tocsin.monitor.settle;

import io.tocsin.evaluate.SessionView;
import io.tocsin.labels.LabelSets;
import io.tocsin.model.Alert;
import io.tocsin.model.Reading;
import io.tocsin.model.Rules;
import io.tocsin.model.Source;
import io.tocsin.model.Topology;
import io.tocsin.model.Trend;
import io.tocsin.monitor.alert.Decision;
import io.tocsin.monitor.evidence.InternalFindings;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.StoredFinding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Gives alerts the labels of their nodes: all of them to an alert about one node, and those that the nodes have in common to an
 * alert about several. An alert's own labels take precedence, and an alert of Prometheus gets none.
 */
public final class AlertLabels {
    /** The labels by which the shipped rules join silent nodes, also if only some readings of a node have them. */
    private static final Set<String> PLACES =
            Set.of("rack", "switch", "zone", "datacenter", "scraper", "agent", "collector");

    private final SessionView session;
    private final Topology topology;

    /** @param topology the members of the cluster; null if none are configured */
    public AlertLabels(SessionView session, Topology topology) {
        this.session = session;
        this.topology = topology;
    }

    /**
     * The same decision about findings, with the labels that its alert has now.
     *
     * @param before the alert before the decision; null for a new one
     */
    Decision label(StoredAlert before, Decision decision) {
        if (decision instanceof Decision.Changed changed
                && changed.life().alert().open()) {
            return new Decision.Changed(
                    afterFindings(before, changed.life()), changed.transitions(), changed.discarded());
        }
        if (decision instanceof Decision.NothingToStore nothing) {
            StoredAlert life = afterFindings(before, nothing.life());
            return life == nothing.life() ? decision : new Decision.NothingToStore(life);
        }
        return decision;
    }

    /**
     * An alert about several nodes gains no labels when its list of nodes gets shorter. That list is incomplete after a restart
     * and while the nodes come back, and the alert would then pass to the team of those that happen to be on it.
     */
    private StoredAlert afterFindings(StoredAlert before, StoredAlert life) {
        return label(before, life, before != null && life.alert().node() == null && !isLostQuorum(life.alert()));
    }

    /** An open alert with the labels that its nodes have now; the same object if they are as before. */
    StoredAlert label(StoredAlert life) {
        return label(life, life, false);
    }

    private StoredAlert label(StoredAlert before, StoredAlert life, boolean gainsNone) {
        Alert alert = life.alert();
        // a problem that is over is no news for another team
        if (life.tracking().clearSince() != null || InternalFindings.isInternal(alert) || Rules.wasSent(alert)) {
            return life;
        }
        // the lifecycle either keeps the labels as they are, or replaces them by those of the finding
        boolean kept = before != null && alert.labels() == before.alert().labels();
        Map<String, String> own = ownLabels(life, kept ? alert.ownLabels() : alert.labels());
        List<List<Map<String, String>>> nodes = labelsOfNodes(alert);
        List<Map<String, String>> sets;
        Map<String, String> shown;
        if (nodes == null) {
            sets = alert.nodeLabels();
            shown = before == null ? Map.of() : before.alert().labels();
        } else {
            sets = nodes.size() == 1 ? nodes.get(0) : LabelSets.common(nodes);
            sets = gainsNone ? LabelSets.common(List.of(sets, alert.nodeLabels())) : sets;
            // rules compare the labels of an alert about several nodes with those of the alerts about each
            shown = LabelSets.agreed(nodes.stream()
                    .map(node -> node.isEmpty() ? Map.<String, String>of() : node.get(0))
                    .toList());
        }
        sets = LabelSets.without(sets, own.keySet());
        Map<String, String> labels = own;
        if (!sets.isEmpty()) {
            labels = new HashMap<>(shown);
            labels.keySet().retainAll(sets.get(0).keySet());
            labels.putAll(own);
        }
        return labels.equals(alert.labels()) && sets.equals(alert.nodeLabels())
                ? life
                : life.with(alert.labelled(labels, sets));
    }

    /** The label sets of each node of an alert; null if no node is known, so that the alert keeps what it has. */
    private List<List<Map<String, String>>> labelsOfNodes(Alert alert) {
        List<List<Map<String, String>>> all = new ArrayList<>();
        boolean known = false;
        for (String node : labellingNodes(alert)) {
            List<Map<String, String>> sets = session.sources().labels().of(node);
            known |= sets != null;
            all.add(sets == null ? List.of() : sets);
        }
        return known ? all : null;
    }

    /** A lost quorum concerns every member of the cluster, whichever of them are down. */
    private Collection<String> labellingNodes(Alert alert) {
        if (!isLostQuorum(alert)) {
            return session.nodesOf(alert);
        }
        Set<String> members = new TreeSet<>(session.nodesOf(alert));
        members.addAll(topology == null ? session.nodes() : topology.nodes());
        return members;
    }

    private static boolean isLostQuorum(Alert alert) {
        return alert.node() == null && alert.alertType().equals(SilenceIndex.QUORUM_LOST);
    }

    /** Adds the labels of the series of a trend, and removes those that a finding has copied from its silent node. */
    private Map<String, String> ownLabels(StoredAlert life, Map<String, String> found) {
        Map<String, String> own = found;
        for (StoredFinding because : life.because()) {
            for (Object fact : because.facts()) {
                if (fact instanceof Trend trend
                        && trend.subject().equals(life.alert().subject())) {
                    Reading reading = session.lookup().reading(trend.key());
                    own = new HashMap<>(reading == null ? Map.of() : reading.labels());
                    own.putAll(found);
                    return own;
                }
                if (fact instanceof Source source && !source.labels().isEmpty()) {
                    own = new HashMap<>(own);
                    own.entrySet()
                            .removeIf(label -> !PLACES.contains(label.getKey())
                                    && label.getValue().equals(source.labels().get(label.getKey())));
                }
            }
        }
        return own;
    }

    /**
     * Whether routes and silences have to be compared with an alert again. Other values of its own labels are no reason unless
     * its node has these labels too, as they may change with each reading.
     */
    boolean differ(Alert before, Alert after) {
        if (!before.nodeLabels().equals(after.nodeLabels())
                || !Objects.equals(before.symptom().sent(), after.symptom().sent())
                || after.node() == null && !before.namedNodes().equals(after.namedNodes())) {
            return true;
        }
        if (before.labels().equals(after.labels())) {
            return false;
        }
        if (after.node() == null
                || !before.labels().keySet().equals(after.labels().keySet())) {
            return !after.nodeLabels().isEmpty() || after.node() != null;
        }
        List<Map<String, String>> sets = session.sources().labels().of(after.node());
        return sets != null
                && !sets.isEmpty()
                && sets.get(0).keySet().stream()
                        .anyMatch(name -> !Objects.equals(
                                before.labels().get(name), after.labels().get(name)));
    }
}
