package io.tocsin.collect.push;

import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.sources.ServiceInstance;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Chooses the labels of OpenTelemetry's series: those that name the node and the cluster, the configured attributes of the
 * resource, and all attributes of the data point.
 */
final class ResourceLabels {
    private static final String SERVICE = "service.name";
    private static final String NAMESPACE = "service.namespace";
    private static final String ID = "service.instance.id";
    private static final String INSTANCE = "instance";
    private static final String JOB = "job";

    private static final List<String> OF_CONTAINER = List.of("container.id", "k8s.pod.name", "k8s.pod.uid");

    /** As Prometheus calls them. */
    private static final Map<String, String> KNOWN = Map.of(SERVICE, JOB, ID, INSTANCE);

    private final MappingSettings mapping;
    private final List<String> chosen;

    /** @param chosen attributes of a resource that become labels */
    ResourceLabels(MappingSettings mapping, List<String> chosen) {
        this.mapping = mapping;
        this.chosen = chosen;
    }

    /**
     * The labels of all series of a resource. Without an attribute that names the node, its service does. The job is {@code
     * namespace/service}, unless the namespace is a label of its own. An id that is no label names the {@link ServiceInstance}.
     */
    Map<String, String> ofResource(Map<String, String> attributes) {
        Map<String, String> labels = new LinkedHashMap<>();
        for (String name : chosen) {
            if (attributes.containsKey(name)) {
                labels.put(KNOWN.getOrDefault(name, PrometheusNames.label(name)), attributes.get(name));
            }
        }
        if (attributes.containsKey(NAMESPACE) && chosen.contains(SERVICE) && !chosen.contains(NAMESPACE)) {
            labels.computeIfPresent(JOB, (job, service) -> attributes.get(NAMESPACE) + '/' + service);
        }
        if (attributes.containsKey(ID) && !chosen.contains(ID)) {
            // processes whose labels differ share no series, so they are no replicas of each other
            String service = String.join("/", labels.values());
            labels.put(MetricsMapper.SERVICE_INSTANCE, ServiceInstance.name(service, attributes.get(ID)));
        }
        if (OF_CONTAINER.stream().anyMatch(attributes::containsKey)) {
            labels.put(MetricsMapper.OF_CONTAINER, "true");
        }
        String node = mapping.nodeOf(attributes);
        put(labels, mapping.node(), node == null ? attributes.get(SERVICE) : node);
        put(labels, mapping.cluster(), mapping.clusterOf(attributes));
        return labels;
    }

    /** The labels of a series. */
    Map<String, String> ofPoint(Map<String, String> resource, Map<String, String> attributes) {
        Map<String, String> labels = new LinkedHashMap<>(resource);
        attributes.forEach((name, value) -> labels.put(PrometheusNames.label(name), value));
        if (attributes.containsKey(ID) || attributes.containsKey(INSTANCE)) {
            // the data point tells its process itself
            labels.remove(MetricsMapper.SERVICE_INSTANCE);
        }
        put(labels, mapping.node(), mapping.nodeOf(attributes));
        put(labels, mapping.cluster(), mapping.clusterOf(attributes));
        return labels;
    }

    /** Sets the first of the labels that count, so that the others do not. */
    private static void put(Map<String, String> labels, List<String> names, String value) {
        if (value != null && !names.isEmpty()) {
            labels.put(names.get(0), value);
        }
    }
}
