package io.tocsin.evaluate.routes;

import io.tocsin.model.Alert;
import io.tocsin.model.Outage;
import io.tocsin.model.Severity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Keeps an outage from those who would not have been notified of any of its servers. For example, the row {@code stage-*} sends each
 * staging server to a channel. Their outage has no node, so it would pass that row and wake the person on call.
 *
 * <p>It can be left without a route of its own, as its servers' teams are told in any case. A row for outages, which fits no server, stays.
 *
 * <p>Only the servers that are down count. If the one production server among them is back, its route stops escalating, and those who
 * were notified hear of the end.
 */
public final class OutageRouting {
    private OutageRouting() {}

    /** Whether an alert is an outage with known servers. */
    public static boolean concerns(Alert alert) {
        return Outage.isAbout(alert) && !alert.namedNodes().isEmpty();
    }

    /**
     * The routing of an outage; null if it is routed like any alert.
     *
     * @param labelsOfNode gives the label sets of a node, or null
     * @param inHours whether hours include the present
     */
    public static RowRouting of(
            Alert outage,
            RouteTable table,
            RowSettings settings,
            Function<String, List<Map<String, String>>> labelsOfNode,
            Predicate<RowHours> inHours) {
        Severity severity = outage.severity();
        List<Map<String, String>> losses = losses(outage, outage.namedNodes(), labelsOfNode);
        Set<RouteRow> ofServers = Collections.newSetFromMap(new IdentityHashMap<>());
        Set<List<RowTarget>> sets = new LinkedHashSet<>();
        for (Map<String, String> loss : losses) {
            List<RouteRow> rows = table.applyingToOwn(loss, severity, inHours);
            if (rows.isEmpty()) {
                return null;
            }
            ofServers.addAll(rows);
            sets.add(settings.targets(rows));
        }
        // a row does not become one for outages as the servers that it fits return
        losses.addAll(losses(outage, Outage.returnedOf(outage), labelsOfNode));
        List<RouteRow> own = table.applyingTo(outage, inHours);
        List<RouteRow> kept = own.stream()
                .filter(row ->
                        ofServers.contains(row) || losses.stream().noneMatch(loss -> table.fits(row, loss, severity)))
                .toList();
        if (kept.isEmpty()) {
            // by these sets, it keeps the shipped routes and escalation wherever one of its servers does
            return new RowRouting(outage, List.of(), List.copyOf(sets));
        }
        return kept.size() == own.size() ? null : new RowRouting(outage, settings.targets(kept));
    }

    /** The labels of the alert about each of some servers of an outage. */
    private static List<Map<String, String>> losses(
            Alert outage, List<String> servers, Function<String, List<Map<String, String>>> labelsOfNode) {
        String type = outage.severity() == Severity.CRITICAL ? "node_failure" : "node_silent";
        List<Map<String, String>> losses = new ArrayList<>();
        for (String node : servers) {
            List<Map<String, String>> sets = labelsOfNode.apply(node);
            for (Map<String, String> set : sets == null || sets.isEmpty() ? List.of(Map.<String, String>of()) : sets) {
                Map<String, String> labels = new HashMap<>(set);
                labels.putAll(Map.of("alertname", type, "cluster", outage.cluster(), "node", node, "subject", node));
                losses.add(labels);
            }
        }
        return losses;
    }
}
