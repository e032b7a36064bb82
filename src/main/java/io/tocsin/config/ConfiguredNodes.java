package io.tocsin.config;

import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.probe.ProbeKind;
import io.tocsin.collect.probe.ProbeSettings;
import io.tocsin.labels.LabelMapping;
import io.tocsin.model.Head;
import io.tocsin.sources.NodeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** What a configuration says about nodes, for commands that answer without a running member. */
public final class ConfiguredNodes {
    private ConfiguredNodes() {}

    /** How the labels of other systems name nodes and clusters. */
    public static LabelMapping mapping(Settings settings) {
        MappingSettings mapping = settings.sources().mapping();
        return new LabelMapping(mapping::clusterOf, mapping::nodeOf);
    }

    /**
     * The scrape targets in the configuration and its files, the probes, the check-ins of their nodes, and the nodes that are
     * listed under {@code clusters}. Reads files, so it blocks.
     */
    public static List<NodeSource> sources(Settings settings) {
        List<NodeSource> sources = new ArrayList<>();
        settings.sources()
                .scrape()
                .forEach(job -> sources.addAll(job.listedTargets(
                        settings.sources().mapping(),
                        settings.host().cluster(),
                        settings.host().node())));
        settings.probes().forEach(probe -> sources.add(source(probe)));
        Duration ttl = settings.telemetry().defaultTtl();
        settings.clusters()
                .forEach(topology -> topology.nodes().stream()
                        .filter(node -> !has(sources, topology.cluster(), node))
                        .forEach(node -> sources.add(new NodeSource(topology.cluster(), node, Map.of(), ttl, false))));
        settings.sources().checkIns().values().forEach(job -> {
            String cluster = Objects.requireNonNullElse(job.cluster(), Head.DEFAULT_CLUSTER);
            if (!job.labels().isEmpty() && has(sources, cluster, job.node())) {
                sources.add(new NodeSource(cluster, job.node(), job.labels(), Duration.ofSeconds(1), false));
            }
        });
        return sources;
    }

    private static NodeSource source(ProbeSettings probe) {
        return new NodeSource(
                probe.cluster(),
                probe.node(),
                probe.labels(),
                probe.every().multipliedBy(3).plus(probe.timeout()),
                ProbeKind.of(probe, Kinds.PROBES).connectsToNode());
    }

    private static boolean has(List<NodeSource> sources, String cluster, String node) {
        return sources.stream()
                .anyMatch(one -> one.cluster().equals(cluster) && one.node().equals(node));
    }
}
