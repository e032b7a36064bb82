package io.tocsin.evaluate;

import io.tocsin.model.ClusterHealth;
import io.tocsin.model.Limit;
import io.tocsin.model.NodeListedAsUnhealthy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.kie.api.runtime.KieSession;
import org.kie.api.runtime.rule.FactHandle;

/** Keeps a {@link NodeListedAsUnhealthy} for each such node. A node keeps its fact while it is listed, however many others are. */
final class ListedNodeFacts {
    /** Each becomes an alert, and one message may list 10,000. */
    @Limit("unhealthy nodes in the report of a cluster that each get a warning")
    private static final int MOST_NODES = 200;

    private final Map<String, FactHandle> facts = new HashMap<>();
    private List<String> listed = List.of();
    private KieSession session;

    void attach(KieSession session) {
        this.session = session;
    }

    /** Follows the latest report, which may be null; call it before rules fire. */
    void publish(ClusterHealth report) {
        List<String> nodes = report == null ? List.of() : report.unhealthyNodes();
        if (nodes.equals(listed)) {
            return;
        }
        listed = nodes;
        Set<String> present = Set.copyOf(nodes);
        List.copyOf(facts.keySet()).stream()
                .filter(node -> !present.contains(node))
                .forEach(node -> session.delete(facts.remove(node)));
        for (String node : nodes) {
            if (facts.size() < MOST_NODES) {
                facts.computeIfAbsent(node, any -> session.insert(new NodeListedAsUnhealthy(node)));
            }
        }
    }

    /** Inserts all into the session that was attached last. */
    void refill() {
        facts.replaceAll((node, former) -> session.insert(new NodeListedAsUnhealthy(node)));
    }

    void copyInto(KieSession other) {
        facts.keySet().forEach(node -> other.insert(new NodeListedAsUnhealthy(node)));
    }
}
