package io.tocsin.collect;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Which labels of other systems name the monitored cluster and the node. All sources use the same ones, so that {@code
 * web-1:9100} of a metrics exporter is the node {@code web-1} that a health check names.
 *
 * @param node names of labels; the first one that is present counts. Of {@code instance} only the host counts
 * @param cluster the same for the monitored cluster
 * @param names nodes by other names of theirs, such as an address
 */
public record MappingSettings(List<String> node, List<String> cluster, Map<String, String> names) {
    /** The mapping without configuration. */
    public static final MappingSettings DEFAULT =
            new MappingSettings(List.of("node", "instance", "host.name"), List.of("cluster"), Map.of());

    /** {@code host:port}, {@code [address]:port}, or a URL, of which the host is group 1 or 2. */
    private static final Pattern INSTANCE = Pattern.compile(
            "(?:[a-zA-Z][a-zA-Z0-9+.-]*://(?:[^/@]*@)?)?(?:\\[([^\\]]+)]|([^:/\\[\\]]+))(?::\\d+)?(?:/.*)?");

    /** Grafana Alloy's {@code instance} for MySQL, {@code tcp(db-1:3306)/shop}, of which the address is group 1. */
    private static final Pattern ALLOY_MYSQL = Pattern.compile("tcp[46]?\\(([^)]+)\\)(?:/.*)?");

    /** Its {@code job} for a target of an exporter that probes, whose name is group 1. */
    private static final Pattern ALLOY_PROBE = Pattern.compile("integrations/(?:blackbox|snmp)/(.+)");

    public MappingSettings {
        node = List.copyOf(node);
        cluster = List.copyOf(cluster);
        names = Map.copyOf(names);
    }

    /** The monitored cluster that the labels name; null if they name none. */
    public String clusterOf(Map<String, String> labels) {
        return first(cluster, labels);
    }

    /** The node that the labels name; null if they name none. */
    public String nodeOf(Map<String, String> labels) {
        String found = first(node, labels);
        if (found == null) {
            return null;
        }
        String name = names.containsKey(found) ? found : ofAlloy(found, labels);
        return names.getOrDefault(name, name);
    }

    /** The name that earlier releases gave the node of these labels, such as {@code tcp(db-1:3306)/}; null if it is the present one. */
    public String formerNodeOf(Map<String, String> labels) {
        String found = first(node, labels);
        return found == null
                        || names.containsKey(found)
                        || ofAlloy(found, labels).equals(found)
                ? null
                : found;
    }

    /** The machine or site behind a name that Grafana Alloy has made up; any other name as it is. */
    private static String ofAlloy(String found, Map<String, String> labels) {
        if (found.startsWith("prometheus.exporter.")) {
            Matcher probe = ALLOY_PROBE.matcher(labels.getOrDefault("job", ""));
            return probe.matches() ? host(probe.group(1)) : found;
        }
        Matcher mysql = found.startsWith("tcp") ? ALLOY_MYSQL.matcher(found) : null;
        return mysql != null && mysql.matches() ? host(mysql.group(1)) : found;
    }

    /** The labels that name neither the cluster nor the node, in the same order. */
    public Map<String, String> others(Map<String, String> labels) {
        Map<String, String> others = new LinkedHashMap<>(labels);
        others.keySet().removeAll(node);
        others.keySet().removeAll(cluster);
        return others;
    }

    private static String first(List<String> names, Map<String, String> labels) {
        for (String name : names) {
            String value = labels.get(name);
            if (value != null && !value.isBlank()) {
                return name.equals("instance") ? host(value) : value;
            }
        }
        return null;
    }

    private static String host(String instance) {
        Matcher parts = INSTANCE.matcher(instance);
        if (!parts.matches()) {
            return instance;
        }
        return parts.group(1) == null ? parts.group(2) : parts.group(1);
    }
}
