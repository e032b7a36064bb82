package io.tocsin.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The labels of a series as Prometheus has them. Tocsin leaves out an {@code instance} that only repeats the node, makes fields of
 * {@code node} and {@code cluster}, and puts {@code exported_} before these two if they are an exporter's own. A fact is a
 * {@link Reading}, {@link Statistics} or a {@link LabelGroup}; anything else has no labels.
 */
final class PrometheusLabels {
    static final String INSTANCE = "instance";
    static final String NODE = "node";
    static final String CLUSTER = "cluster";

    private static final String EXPORTED = "exported_";

    /** These are added on the way to Tocsin, so two series of one page may differ in them. */
    private static final Set<String> OF_TRANSPORT = Set.of("prometheus_replica", "__replica__", "reported_as");

    private PrometheusLabels() {}

    static String label(Object fact, String name) {
        Map<String, String> labels = labels(fact);
        String own = labels.get(name);
        if (own != null) {
            return own;
        }
        return switch (name) {
            case INSTANCE -> Rules.given(node(fact), "");
            case NODE -> labels.getOrDefault(EXPORTED + NODE, Rules.given(node(fact), ""));
            case CLUSTER -> {
                String cluster = fact instanceof Reading reading
                        ? reading.cluster()
                        : fact instanceof Window window ? Rules.label(window, CLUSTER) : Head.DEFAULT_CLUSTER;
                yield cluster.equals(Head.DEFAULT_CLUSTER) ? labels.getOrDefault(EXPORTED + CLUSTER, "") : cluster;
            }
            default -> "";
        };
    }

    static LabelGroup by(Object fact, List<String> names) {
        Map<String, String> kept = new HashMap<>();
        names.forEach(name -> kept.put(name, label(fact, name)));
        kept.values().removeIf(String::isEmpty);
        // the node must follow from the labels, or it would split their group
        String node = node(fact);
        boolean follows = node != null
                && (node.equals(kept.get(NODE))
                        || kept.getOrDefault(INSTANCE, "").contains(node));
        return new LabelGroup(follows ? node : null, kept);
    }

    static LabelGroup without(Object fact, List<String> names) {
        Map<String, String> kept = new HashMap<>(labels(fact));
        kept.put(INSTANCE, label(fact, INSTANCE));
        kept.put(CLUSTER, label(fact, CLUSTER));
        kept.keySet().removeAll(OF_TRANSPORT);
        names.forEach(kept::remove);
        kept.values().removeIf(String::isEmpty);
        return new LabelGroup(node(fact), kept);
    }

    /** Allocates no map, as a join asks it for each pair of series of a node. */
    static boolean areSame(Map<String, String> labels, Map<String, String> other) {
        return includes(labels, other) && includes(other, labels);
    }

    private static boolean includes(Map<String, String> labels, Map<String, String> some) {
        for (Map.Entry<String, String> label : some.entrySet()) {
            if (!label.getValue().equals(labels.getOrDefault(label.getKey(), ""))
                    && !OF_TRANSPORT.contains(label.getKey())) {
                return false;
            }
        }
        return true;
    }

    private static Map<String, String> labels(Object fact) {
        return switch (fact) {
            case Reading reading -> reading.labels();
            case Statistics statistics -> statistics.labels();
            case LabelGroup group -> group.labels();
            case null, default -> Map.of();
        };
    }

    static String node(Object fact) {
        return switch (fact) {
            case Reading reading -> reading.node();
            case Statistics statistics -> statistics.node();
            case LabelGroup group -> group.node();
            case null, default -> null;
        };
    }
}
