package io.tocsin.collect.metrics;

import io.tocsin.collect.MappingSettings;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Keeps an exporter's own labels {@code node} and {@code cluster} from naming a node or cluster of Tocsin. For example,
 * {@code node_memory_numa_Active{node="0"}} is about a part of its machine, so it gets {@code exported_node="0"}.
 *
 * <p>Earlier releases made a node of such a label, which is still stored. So each of these is reported once as a
 * {@link SystemState#FORMER_NODE}, with the next batch of samples. Thread-safe.
 */
public final class OwnLabels {
    static final String NODE = "node";
    static final String CLUSTER = "cluster";

    private static final String EXPORTED = "exported_";

    /** The label {@code node} of kube-state-metrics is a machine. No mapping says so, as an upgrade keeps the old mappings. */
    private static final String OF_KUBERNETES = "kube_";

    private final MappingSettings mapping;
    private final Function<String, List<String>> listed;
    private final Set<Former> known = ConcurrentHashMap.newKeySet();
    private final Queue<Former> unreported = new ConcurrentLinkedQueue<>();

    /** @param whole see {@link SystemState#WHOLE} */
    private record Former(ReportedNode node, boolean whole) {}

    /** @param listed gives the labels that mappings list as the own ones of a metric */
    OwnLabels(MappingSettings mapping, Function<String, List<String>> listed) {
        this.mapping = mapping;
        this.listed = listed;
    }

    /**
     * The names of those labels of a sample that are its exporter's own, and would name a node or cluster.
     *
     * @param direct whether the labels are as the exporter wrote them. Otherwise they may be those of a target, and only a mapping
     *     can tell
     */
    public List<String> of(String metric, Map<String, String> labels, boolean direct) {
        if (!labels.containsKey(NODE) && !labels.containsKey(CLUSTER)) {
            return List.of();
        }
        Stream<String> own = direct && !metric.startsWith(OF_KUBERNETES)
                ? Stream.of(NODE, CLUSTER)
                : listed.apply(metric).stream().filter(name -> !labels.containsKey(EXPORTED + name));
        return own.filter(name -> !labels.getOrDefault(name, "").isEmpty())
                .filter(name ->
                        mapping.node().contains(name) || mapping.cluster().contains(name))
                .toList();
    }

    /** The labels with {@code exported_} before some names, as Prometheus writes a label that collides with one of its target. */
    public static Map<String, String> exported(Map<String, String> labels, List<String> names) {
        Map<String, String> renamed = new LinkedHashMap<>(labels);
        for (String name : names) {
            String free = EXPORTED + name;
            while (renamed.containsKey(free)) {
                free = EXPORTED + free;
            }
            renamed.put(free, renamed.remove(name));
        }
        return renamed;
    }

    /** Notes that a series which arrived with some labels is taken with others. */
    public void moved(Map<String, String> arrived, Map<String, String> taken) {
        ReportedNode former = ReportedNode.of(arrived, mapping);
        if (!former.equals(ReportedNode.of(taken, mapping))) {
            note(new Former(former, false));
        }
    }

    /** Notes the {@linkplain MappingSettings#formerNodeOf former name} of the node of a series, if it has one. */
    public void noteFormerName(Map<String, String> labels) {
        String name = mapping.formerNodeOf(labels);
        if (name != null) {
            note(new Former(new ReportedNode(mapping.clusterOf(labels), name, Map.of(), false), true));
        }
    }

    private void note(Former former) {
        if (known.size() < ReportedNode.MOST && known.add(former)) {
            unreported.add(former);
        }
    }

    /** Adds a message for each former node that was found since the last call. */
    void drainFormerNodes(Instant now, List<Telemetry> messages) {
        for (Former one = unreported.poll(); one != null; one = unreported.poll()) {
            messages.add(one.node.message(SystemState.FORMER_NODE, Map.of(SystemState.WHOLE, one.whole), now));
        }
    }
}
