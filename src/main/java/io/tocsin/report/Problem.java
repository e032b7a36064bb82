package io.tocsin.report;

import io.tocsin.model.Incident;
import io.tocsin.store.AlertSummary;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An alert with all that followed from it.
 *
 * @param alert the cause
 * @param consequences the alerts that it suppressed until their end, directly or not, the earliest first. Under a silence no cause
 *     is known, so there they are the alerts of the same node at the same time
 */
record Problem(AlertSummary alert, List<AlertSummary> consequences) {
    private static final Comparator<AlertSummary> EARLIEST_FIRST =
            Comparator.comparing(AlertSummary::firedAt).thenComparing(AlertSummary::id);

    /** The cause, then its consequences. */
    Stream<AlertSummary> alerts() {
        return Stream.concat(Stream.of(alert), consequences.stream());
    }

    /** The problems that alerts make up, the newest first. An alert whose cause is not among them is a problem of its own. */
    static List<Problem> fold(Collection<AlertSummary> alerts) {
        Map<String, AlertSummary> byId = new HashMap<>();
        alerts.forEach(one -> byId.put(one.id(), one));
        Map<String, AlertSummary> roots = new HashMap<>();
        foldSilenced(alerts, roots);
        Map<String, Problem> problems = new HashMap<>();
        for (AlertSummary one : alerts) {
            AlertSummary root = root(one, byId, roots);
            Problem problem = problems.computeIfAbsent(root.id(), any -> new Problem(root, new ArrayList<>(0)));
            if (root != one) {
                problem.consequences.add(one);
            }
        }
        List<Problem> all = new ArrayList<>(problems.values());
        all.forEach(problem -> problem.consequences.sort(EARLIEST_FIRST));
        all.sort(Comparator.comparing(Problem::alert, EARLIEST_FIRST.reversed()));
        return all;
    }

    /** Follows the causes, and remembers the result for the whole chain. Two alerts may each have explained the other in turn. */
    private static AlertSummary root(
            AlertSummary alert, Map<String, AlertSummary> byId, Map<String, AlertSummary> roots) {
        if (alert.causeId() == null) {
            return roots.getOrDefault(alert.id(), alert);
        }
        Set<String> chain = new HashSet<>();
        AlertSummary top = alert;
        while (!roots.containsKey(top.id()) && chain.add(top.id()) && byId.containsKey(top.causeId())) {
            top = byId.get(top.causeId());
        }
        AlertSummary root = roots.getOrDefault(top.id(), top);
        chain.forEach(id -> roots.put(id, root));
        return root;
    }

    /** A planned reboot is one problem: the alerts that one silence held back on one node, as long as they overlap. */
    private static void foldSilenced(Collection<AlertSummary> alerts, Map<String, AlertSummary> roots) {
        Map<List<String>, List<AlertSummary>> byNode = new HashMap<>();
        for (AlertSummary one : alerts) {
            if (one.isSilenced() && one.node() != null) {
                List<String> place =
                        List.of(one.key().cluster(), one.node(), one.handling().suppressedBy());
                byNode.computeIfAbsent(place, any -> new ArrayList<>()).add(one);
            }
        }
        for (List<AlertSummary> ofNode : byNode.values()) {
            ofNode.sort(EARLIEST_FIRST);
            int first = 0;
            Instant end = Instant.MIN;
            for (int i = 0; i < ofNode.size(); i++) {
                AlertSummary one = ofNode.get(i);
                if (i > first && one.firedAt().isAfter(end)) {
                    underTheWorst(ofNode.subList(first, i), roots);
                    first = i;
                }
                // an alert that stays open must not swallow all that a long silence holds back later
                Instant over = one.resolvedAt() == null ? one.firedAt().plus(Incident.ONE_OUTAGE) : one.resolvedAt();
                end = over.isAfter(end) ? over : end;
            }
            underTheWorst(ofNode.subList(first, ofNode.size()), roots);
        }
    }

    private static void underTheWorst(List<AlertSummary> earliestFirst, Map<String, AlertSummary> roots) {
        AlertSummary worst = earliestFirst.stream()
                .reduce((one, later) -> later.severity().compareTo(one.severity()) > 0 ? later : one)
                .orElseThrow();
        earliestFirst.forEach(one -> roots.put(one.id(), worst));
    }
}
