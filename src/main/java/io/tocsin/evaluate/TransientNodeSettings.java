package io.tocsin.evaluate;

import io.tocsin.evaluate.tables.NodePattern;
import java.time.Duration;
import java.util.Map;

/**
 * Nodes that come and go, such as pods: their silence means after a while that they are gone.
 *
 * @param node the names that it applies to; {@code *} stands for any run of characters
 * @param labels labels that a reading of the node must have; none for any node of that name
 * @param after how long a node must be silent to count as gone; 0 if it never counts as down
 */
public record TransientNodeSettings(String node, Map<String, String> labels, Duration after) {
    public TransientNodeSettings {
        labels = Map.copyOf(labels);
    }

    /**
     * Identifies the names and labels, the same in each process: 1 to 16383. A node that has sent nothing since a restart is
     * known by it, as its labels are not stored.
     */
    int id() {
        return 1 + Math.floorMod(31 * node.hashCode() + labels.hashCode(), 16383);
    }

    /** Whether it applies to a node with these labels. */
    boolean matches(String name, Map<String, String> presentLabels) {
        return new NodePattern(node).fits(name) && presentLabels.entrySet().containsAll(labels.entrySet());
    }
}
