package io.tocsin.collect.scrape;

import io.tocsin.collect.MappingSettings;
import java.util.List;
import java.util.Map;

/**
 * A scrape target of a configuration, for commands that change it.
 *
 * @param job the name of its job
 * @param host a name, or an IP address without brackets
 * @param port its port
 * @param node the node that it reports about
 * @param labels those of all its samples
 */
public record ListedTarget(String job, String host, int port, String node, Map<String, String> labels) {
    /**
     * The targets that a job lists itself or in its files. Reads these, so it blocks.
     *
     * @param cluster that of this host
     * @param here the node of this host, which loopback addresses mean
     */
    public static List<ListedTarget> all(ScrapeSettings job, MappingSettings mapping, String cluster, String here) {
        return ConfiguredTargets.targets(job, mapping, cluster, here).stream()
                .map(one -> new ListedTarget(
                        one.job(), one.address().host(), one.address().port(), one.node(), one.labels()))
                .toList();
    }

    /**
     * One target as it is written in a job, which is about the node of its host's name.
     *
     * @throws IllegalArgumentException if it is no target
     */
    public static ListedTarget parse(String job, String target, String scheme) {
        TargetAddress address = TargetAddress.parse(target, scheme, "/");
        return new ListedTarget(job, address.host(), address.port(), address.host(), Map.of());
    }

    /** {@code web-1:9100}. */
    public String address() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
