package io.tocsin.store;

import io.tocsin.model.Incident;
import io.tocsin.model.Rules;
import io.tocsin.model.Suppression;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which alerts are one problem, for every list and count that people read. The web UI does the same for open alerts in
 * {@code problems.js}.
 *
 * <p>A consequence belongs to its cause, and an alert of a group to the one that pages for it. If that one has resolved and is not among
 * the alerts, the rest of its group stays one problem.
 *
 * <p>A silenced alert has no recorded cause, so the alerts that one silence holds back on one
 * node at the same time are one problem. If that is the node's outage, it belongs to an outage of several nodes that fired together
 * with it and has the same silence.
 */
public final class ProblemFolding {
    private static final List<String> NODE_OUTAGES = List.of("node_silent", "node_failure");
    private static final List<String> WIDE_OUTAGES =
            List.of("nodes_silent", "nodes_unreachable", "nodes_down", "quorum_lost");

    /** The most severe alert leads. Among equals it is the outage that stands latest in its list, and then the earliest alert. */
    private static final Comparator<AlertSummary> LEADER_FIRST = Comparator.comparing(AlertSummary::severity)
            .thenComparing(one -> (one.node() == null ? WIDE_OUTAGES : NODE_OUTAGES)
                    .indexOf(one.key().alertType()))
            .reversed()
            .thenComparing(AlertSummary.EARLIEST_FIRST);

    private final Map<String, AlertSummary> byId = new HashMap<>();

    /** By the id of an alert, the one that leads its problem, as far as that is known yet. */
    private final Map<String, AlertSummary> leaders = new HashMap<>();

    /** @param node null for the outages of several nodes */
    private record Place(String cluster, String silence, String node) {}

    /** For alerts that have fired. One whose cause is not among them is a problem of its own. Not for use by several threads. */
    public ProblemFolding(Collection<AlertSummary> alerts) {
        Map<Place, List<AlertSummary>> silenced = new HashMap<>();
        for (AlertSummary one : alerts) {
            byId.put(one.id(), one);
            Suppression.Kind kind = one.handling().suppression();
            if ((kind == Suppression.Kind.SILENCE || kind == Suppression.Kind.MAINTENANCE)
                    && (one.node() != null || WIDE_OUTAGES.contains(one.key().alertType()))) {
                silenced.computeIfAbsent(place(one, one.node()), any -> new ArrayList<>())
                        .add(one);
            }
        }
        silenced.values().stream()
                .flatMap(ofPlace -> simultaneous(ofPlace).stream())
                .forEach(this::join);
        leaders.replaceAll((id, leader) -> widen(leader, silenced.getOrDefault(place(leader, null), List.of())));
        alerts.stream()
                .filter(one -> one.handling().suppression() == null
                        && one.causeId() != null
                        && !byId.containsKey(one.causeId()))
                .collect(Collectors.groupingBy(AlertSummary::causeId))
                .values()
                .forEach(this::join);
    }

    /** The alert that stands for the problem of the alert with an id, which may be that alert itself; null for an unknown id. */
    public AlertSummary leader(String id) {
        AlertSummary top = byId.get(id);
        if (top == null || top.causeId() == null) {
            return leaders.getOrDefault(id, top);
        }
        // two alerts may each have explained the other in turn
        Set<String> chain = new HashSet<>();
        while (!leaders.containsKey(top.id()) && chain.add(top.id()) && byId.containsKey(top.causeId())) {
            top = byId.get(top.causeId());
        }
        AlertSummary leader = leaders.getOrDefault(top.id(), top);
        chain.forEach(link -> leaders.put(link, leader));
        return leader;
    }

    private static Place place(AlertSummary silenced, String node) {
        return new Place(silenced.key().cluster(), silenced.handling().suppressedBy(), node);
    }

    /** Splits alerts into those that overlap in time. All that are still open stay together. */
    private static List<List<AlertSummary>> simultaneous(List<AlertSummary> alerts) {
        alerts.sort(AlertSummary.EARLIEST_FIRST);
        List<List<AlertSummary>> runs = new ArrayList<>();
        Instant end = Instant.MIN;
        for (AlertSummary one : alerts) {
            if (one.firedAt().isAfter(end)) {
                runs.add(new ArrayList<>());
            }
            runs.get(runs.size() - 1).add(one);
            // an alert that stays open must not swallow all that comes and goes during a long silence
            Instant over = one.resolvedAt() == null ? one.firedAt().plus(Incident.ONE_OUTAGE) : one.resolvedAt();
            end = over.isAfter(end) ? over : end;
        }
        List<AlertSummary> open = new ArrayList<>();
        List<List<AlertSummary>> groups = new ArrayList<>(List.of(open));
        for (List<AlertSummary> run : runs) {
            if (run.stream().anyMatch(one -> one.resolvedAt() == null)) {
                open.addAll(run);
            } else {
                groups.add(run);
            }
        }
        return groups;
    }

    private void join(List<AlertSummary> group) {
        group.stream().min(LEADER_FIRST).ifPresent(leader -> group.forEach(one -> leaders.put(one.id(), leader)));
    }

    private AlertSummary widen(AlertSummary leader, List<AlertSummary> wideOutages) {
        if (!NODE_OUTAGES.contains(leader.key().alertType())) {
            return leader;
        }
        return wideOutages.stream()
                .filter(wide -> wide.severity().compareTo(leader.severity()) >= 0
                        && Rules.beganTogether(wide.firedAt(), leader.firedAt()))
                .findFirst()
                .map(wide -> leaders.get(wide.id()))
                .orElse(leader);
    }
}
