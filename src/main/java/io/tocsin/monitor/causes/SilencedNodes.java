package io.tocsin.monitor.causes;

import io.tocsin.evaluate.RuleSession;
import io.tocsin.evaluate.SessionSettings;
import io.tocsin.evaluate.parse.CauseLink;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.Outage;
import io.tocsin.model.SentLabels;
import io.tocsin.model.Severity;
import io.tocsin.model.Source;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.alert.Deadlines;
import io.tocsin.monitor.evidence.InternalFindings;
import io.tocsin.silence.MatcherSet;
import io.tocsin.silence.Silence;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Applies silences on nodes to alerts about several nodes. A node is silenced if a silence or maintenance window would match its
 * {@code node_failure}, and such an alert is silenced if all its nodes are. A lost quorum is not: the work was announced for the
 * nodes, not for the cluster.
 */
public final class SilencedNodes {
    /** Replaces the labels that tell one machine from the others. */
    private static final Map<String, String> ANY_MACHINE = Map.of("instance", "", "node", "", "subject", "");

    private final RuleSession session;
    private final String cluster;
    private final Function<AlertKey, StoredAlert> open;

    /**
     * The nodes that alerts listed when they were restored, by id. The readings come back one by one, so until
     * {@link #restoredUntil} a shorter list does not mean that only silenced nodes are left.
     */
    private final Map<String, List<String>> restored = new HashMap<>();

    private final Instant restoredUntil;

    /** When an answer given since {@link #use} may change although no alert does; null if none may. */
    private Instant recheck;

    /**
     * For one cluster.
     *
     * @param open the open alert of a key; null if there is none
     */
    public SilencedNodes(
            RuleSession session,
            SessionSettings settings,
            Function<AlertKey, StoredAlert> open,
            Collection<StoredAlert> stored) {
        this.session = session;
        this.cluster = settings.cluster();
        this.open = open;
        this.restoredUntil = session.view().now().plus(settings.defaultTtl());
        stored.stream()
                .map(StoredAlert::alert)
                .filter(alert -> alert.node() == null && !alert.namedNodes().isEmpty())
                .forEach(alert -> restored.put(alert.id(), alert.namedNodes()));
    }

    /** Has the session leave the nodes that these silences cover out of its counts of silent nodes. */
    void use(SilenceIndex silences) {
        recheck = null;
        session.nodeUpdates().useSilencedNodes((node, now) -> {
            Suppression found = ofNode(node, silences, now);
            return found == null ? null : found.until();
        });
    }

    /** When to {@link #use} the silences again and compare all alerts with them, as one has ended for some; null for never. */
    Instant nextEnd() {
        return Deadlines.earliest(recheck, session.nodeUpdates().nextEndOfSilencedNode());
    }

    /** What silences an alert, itself or through all of its nodes; null if nothing does. */
    Suppression find(Alert alert, SilenceIndex silences, Instant now) {
        Suppression own = silences.find(alert, now);
        if (own != null && alert.node() == null && alert.alertType().equals(Outage.ALERT_TYPE)) {
            own = forEachServer(alert, own, silences, now);
        }
        return own != null || alert.node() != null || isLostQuorum(alert) ? own : ofAllNodes(alert, silences, now);
    }

    /**
     * The silence of an outage, if it would also match with the name and the labels of each server; otherwise null. A silence on
     * {@code node!~db-.*} matches an alert without a node, but is not meant for five databases.
     */
    private Suppression forEachServer(Alert outage, Suppression matching, SilenceIndex silences, Instant now) {
        Suppression first = matching;
        for (String node : outage.namedNodes()) {
            for (Map<String, String> set : labelSetsOf(node)) {
                Map<String, String> labels = new HashMap<>(set);
                labels.put("node", node);
                labels.keySet().removeAll(outage.labels().keySet());
                Suppression one = findWith(labels, outage, silences, now);
                if (one == null) {
                    return null;
                }
                first = one.until().isBefore(first.until()) ? one : first;
            }
        }
        return first;
    }

    private List<Map<String, String>> labelSetsOf(String node) {
        List<Map<String, String>> known = session.view().sources().labels().of(node);
        return known == null || known.isEmpty() ? List.of(Map.of()) : known;
    }

    /**
     * Whether a cause that rules name may suppress an alert. A cause that is silenced through its nodes notifies no one, so it hides neither a
     * lost quorum nor an alert about other nodes. Nor does a cause hide an alert that its silence was not meant for, if their link
     * says how to tell.
     */
    boolean mayHide(Alert cause, Alert alert, SilenceIndex silences, Instant now) {
        if (silences.isEmpty() || isLostQuorum(cause)) {
            return true;
        }
        CauseLink link = session.view().concluded().links(alert.id()).get(cause.id());
        if (link.silenceNeedsSubject() && isSilencedAsOneOfMany(cause, silences, now)
                || link.notifiesAffected()
                        && alert.perLabelSet().stream()
                                .anyMatch(one -> isSilencedForOthers(cause, one, silences, now))) {
            return false;
        }
        if (cause.node() != null && !isLostQuorum(alert)) {
            return true;
        }
        List<String> nodes = session.view().nodesOf(alert);
        if (!isLostQuorum(alert) && !nodes.isEmpty()) {
            List<String> ofCause = session.view().nodesOf(cause);
            if (nodes.size() == 1
                    ? ofCause.contains(nodes.get(0))
                    : Set.copyOf(ofCause).containsAll(nodes)) {
                return true;
            }
        }
        boolean byLabelsOfNodes = silences.find(cause, now) != null
                && silences.find(cause.labelled(cause.ownLabels(), List.of()), now) == null;
        return !byLabelsOfNodes && ofAllNodes(cause, silences, now) == null;
    }

    /** Whether an alert would be silenced whatever its subject were, as by {@code alertname=disk_usage}. */
    private static boolean isSilencedAsOneOfMany(Alert alert, SilenceIndex silences, Instant now) {
        return findWith(Map.of("subject", ""), alert, silences, now) != null;
    }

    private static Suppression findWith(Map<String, String> replaced, Alert alert, SilenceIndex silences, Instant now) {
        return silences.find(
                alert.perLabelSet().stream()
                        .map(one -> replacing(replaced, name -> MatcherSet.label(one, name)))
                        .toList(),
                now);
    }

    /**
     * Whether a cause is silenced, but would not be if it had the labels by which a consequence differs from it or its node. A silence on
     * {@code team=ops} announces nothing to the team {@code shop}.
     *
     * @param alert the consequence with one of its label sets
     */
    private boolean isSilencedForOthers(Alert cause, Alert alert, SilenceIndex silences, Instant now) {
        Map<String, String> theirs = differing(cause, alert);
        // people name a whole machine by the address and job of its exporter, although its other processes have others
        theirs.remove("instance");
        if (theirs.containsKey("job") && silenceWith(ANY_MACHINE, cause, alert.node(), silences, now) == null) {
            theirs.remove("job");
        }
        if (!theirs.isEmpty()) {
            theirs.keySet().removeAll(labelsOfAccount(silences.ofLimitedAccount(find(cause, silences, now))));
        }
        if (theirs.isEmpty()) {
            return false;
        }
        Suppression forThem = silenceWith(theirs, cause, alert.node(), silences, now);
        if (forThem != null) {
            // the cause may stay silenced for others when this silence ends
            recheck = Deadlines.earliest(recheck, forThem.until());
            return false;
        }
        return find(cause, silences, now) != null;
    }

    /**
     * The labels that a silence, which may be null, has only for the sake of its account. {@code node=sw1} announces work on a switch to
     * all teams, also with {@code team=net} added. {@code team=net} alone still announces nothing to them.
     */
    private static Set<String> labelsOfAccount(Silence silence) {
        if (silence == null) {
            return Set.of();
        }
        Set<String> names =
                silence.accountMatchers().stream().map(LabelMatcher::name).collect(Collectors.toSet());
        return silence.matchers().stream().map(LabelMatcher::name).allMatch(names::contains) ? Set.of() : names;
    }

    /** What would silence a cause, or one node of a cause that has several, if some labels were replaced; null if nothing. */
    private Suppression silenceWith(
            Map<String, String> replaced, Alert cause, String node, SilenceIndex silences, Instant now) {
        Suppression found = findWith(replaced, cause, silences, now);
        return found == null && cause.node() == null ? ofNode(node, replaced, silences, now) : found;
    }

    /** The labels of an alert to which its cause, or some source of its node, gives another value. */
    private Map<String, String> differing(Alert cause, Alert alert) {
        List<Map<String, String>> sets = new ArrayList<>(List.of(cause.labels()));
        if (alert.node() != null) {
            sets.addAll(
                    Objects.requireNonNullElse(session.view().sources().labels().of(alert.node()), List.of()));
        }
        Map<String, String> own = new HashMap<>(alert.labels());
        own.entrySet()
                .removeIf(label -> sets.stream()
                        .allMatch(set -> label.getValue().equals(set.getOrDefault(label.getKey(), label.getValue()))));
        return own;
    }

    private static UnaryOperator<String> replacing(Map<String, String> some, UnaryOperator<String> labels) {
        return name -> some.containsKey(name)
                ? some.get(name)
                : Objects.requireNonNullElseGet(some.get(SentLabels.plain(name)), () -> labels.apply(name));
    }

    private static boolean isLostQuorum(Alert alert) {
        return alert.alertType().equals(SilenceIndex.QUORUM_LOST);
    }

    /** Of the silences of all nodes of an alert, the one that ends first; null unless each has one. */
    private Suppression ofAllNodes(Alert alert, SilenceIndex silences, Instant now) {
        if (silences.isEmpty() || InternalFindings.isInternal(alert)) {
            return null;
        }
        Suppression first = null;
        for (String node : session.view().nodesOf(alert)) {
            Suppression one = ofNode(node, silences, now);
            if (one == null) {
                return null;
            }
            first = first == null || one.until().isBefore(first.until()) ? one : first;
        }
        if (first != null
                && now.isBefore(restoredUntil)
                && restored.getOrDefault(alert.id(), List.of()).stream()
                        .anyMatch(node -> ofNode(node, silences, now) == null)) {
            recheck = Deadlines.earliest(recheck, restoredUntil);
            return null;
        }
        return first;
    }

    Suppression ofNode(String node, SilenceIndex silences, Instant now) {
        return ofNode(node, Map.of(), silences, now);
    }

    private Suppression ofNode(String node, Map<String, String> replaced, SilenceIndex silences, Instant now) {
        if (silences.isEmpty()) {
            return null;
        }
        AlertKey key = new AlertKey(cluster, "node_failure", Source.name(node, null));
        return silences.find(
                labelSetsOf(node).stream()
                        .map(set -> replacing(replaced, failure(key, node, set)))
                        .toList(),
                now);
    }

    /** The labels of the failure of a node as matchers see them, whether that alert is open or not. */
    private UnaryOperator<String> failure(AlertKey key, String node, Map<String, String> labels) {
        StoredAlert life = open.apply(key);
        return SentLabels.ofOwnAlert(name -> switch (name) {
            case "alertname" -> key.alertType();
            case "cluster" -> cluster;
            case "node" -> Objects.requireNonNullElse(node, "");
            case "subject" -> Objects.requireNonNullElse(key.subject(), "");
            case "severity" -> Severity.CRITICAL.wire();
            case LabelMatcher.ALERT_ID -> life == null ? "" : life.alert().id();
            default -> labels.getOrDefault(name, "");
        });
    }
}
