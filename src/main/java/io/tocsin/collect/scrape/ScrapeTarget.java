package io.tocsin.collect.scrape;

import io.tocsin.bus.InvalidMessage;
import io.tocsin.bus.SeriesChecks;
import io.tocsin.collect.CollectorContext;
import io.tocsin.collect.MappingSettings;
import io.tocsin.membership.Work;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import io.tocsin.sources.TargetLabels;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A target of a job.
 *
 * @param job the job's name
 * @param address where it answers
 * @param labels labels of all its samples, {@code job} and {@code instance} among them
 * @param cluster the monitored cluster that it belongs to
 * @param node the node that it reports about
 */
record ScrapeTarget(String job, TargetAddress address, Map<String, String> labels, String cluster, String node) {
    /** The label with the exporter of a target that is named after what it probes. */
    static final String PROBED_BY = HealthCheck.PROBED_BY;

    /** The label that tells apart several probes of one address. */
    static final String PROBE_MODULE = "probe_module";

    /** The labels that tell the targets of a job apart. */
    static final Set<String> IDENTITY = TargetLabels.IDENTITY;

    // labels of a source that say how its target is requested; the last one is a prefix
    static final String SCHEME = "__scheme__";
    static final String PATH = "__metrics_path__";
    static final String PARAMETER = "__param_";

    ScrapeTarget {
        labels = Map.copyOf(labels);
    }

    /**
     * A target as it was found.
     *
     * @param found its labels; those that begin with {@code __} are instructions for the scrape
     * @param collector this host, which loopback addresses mean
     * @throws IllegalArgumentException if its address is invalid
     * @throws InvalidMessage if the name of its cluster or node is
     */
    static ScrapeTarget of(
            ScrapeSettings job,
            String target,
            Map<String, String> found,
            MappingSettings mapping,
            CollectorContext collector) {
        TargetAddress address =
                TargetAddress.parse(target, found.getOrDefault(SCHEME, job.scheme()), path(found, job.path()));
        Map<String, String> labels = new TreeMap<>(job.labels());
        labels.put("job", job.job());
        labels.put("instance", address.instance(collector.node()));
        labels.putAll(found);
        labels.values().removeIf(String::isEmpty);
        labels.keySet().removeIf(name -> name.startsWith("__"));
        if (address.isLocal()
                && mapping.clusterOf(labels) == null
                && !collector.cluster().equals(Head.DEFAULT_CLUSTER)) {
            mapping.cluster().stream().findFirst().ifPresent(label -> labels.put(label, collector.cluster()));
        }
        String cluster = mapping.clusterOf(labels);
        String node = mapping.nodeOf(labels);
        return new ScrapeTarget(
                job.job(),
                address,
                labels,
                cluster == null ? Head.DEFAULT_CLUSTER : checked(target, cluster),
                node == null ? address.host() : checked(target, node));
    }

    /** A valid name as it is, also with blanks around it: the metrics of the target have it, too. */
    private static String checked(String target, String name) {
        SeriesChecks.name(HttpDiscoverySettings.shown(target), "labels", name);
        return name;
    }

    private static String path(Map<String, String> found, String path) {
        StringBuilder whole = new StringBuilder(found.getOrDefault(PATH, path));
        found.forEach((name, value) -> {
            if (name.startsWith(PARAMETER)) {
                whole.append(whole.indexOf("?") < 0 ? '?' : '&')
                        .append(name.substring(PARAMETER.length()))
                        .append('=')
                        .append(URLEncoder.encode(value, StandardCharsets.UTF_8));
            }
        });
        return whole.toString();
    }

    /** Whether it is named after what its exporter probes, so that the exporter says nothing about the node by answering. */
    boolean isProbed() {
        return labels.containsKey(PROBED_BY);
    }

    /**
     * The labels of one of its samples, none of them empty.
     *
     * @param own those that the sample has itself
     * @param honored whether they replace those of the target, which an empty one removes; otherwise one that the target has too
     *     becomes {@code exported_…}
     */
    Map<String, String> labelsOf(Map<String, String> own, boolean honored) {
        Map<String, String> all = new LinkedHashMap<>(labels);
        own.forEach(honored ? all::put : all::putIfAbsent);
        all.values().removeIf(String::isEmpty);
        own.forEach((label, value) -> {
            if (!honored && !value.isEmpty() && labels.containsKey(label)) {
                String free = label;
                while (all.containsKey(free)) {
                    free = "exported_" + free;
                }
                all.put(free, value);
            }
        });
        return all;
    }

    /** The labels by which its series are known among those of its node. */
    Map<String, String> identity() {
        Map<String, String> identity = new HashMap<>(labels);
        identity.keySet().removeIf(name -> !name.equals("job") && !IDENTITY.contains(name));
        // the series have no label that says the same as their node
        identity.remove("instance", node);
        return identity;
    }

    /** Equal for a target and for those that go on with its series. */
    List<Object> seriesKey() {
        return List.of(cluster, node, identity());
    }

    /**
     * Says that the target is gone, so that the silence of its series, and of a node without others, raises no alert.
     *
     * @param last whether its job has no other target on its node
     */
    Telemetry gone(boolean last, Instant now) {
        String reason = whyGone();
        return gone(last ? Map.of("reason", reason, SystemState.CHECK, job) : Map.of("reason", reason), now);
    }

    /** The reason with which its alerts resolve when it is gone. */
    String whyGone() {
        return "job " + job + " no longer finds " + name();
    }

    /** Says that its series with former labels are gone; the target goes on with other labels. */
    Telemetry relabelled(Map<String, String> former, Instant now) {
        String reason = address + " of job " + job + " had other labels before: " + new TreeMap<>(former);
        return gone(Map.of("reason", reason, SystemState.FORMER_LABELS, former), now);
    }

    /**
     * Says that its check goes on as another series.
     *
     * @param former the key of the former series
     */
    Telemetry recheckedAs(String former, Instant now) {
        String reason = "the check of " + address + " has another subject, as the number of targets of job " + job
                + " on node " + node + " has changed";
        return gone(Map.of("reason", reason, SystemState.SERIES, former), now);
    }

    private Telemetry gone(Map<String, Object> data, Instant now) {
        Head head = Head.of(cluster, node, now, Duration.ofMinutes(1)).labelled(identity());
        return new SystemState(head, SystemState.SERIES_GONE, data);
    }

    /** What people call it: the address that it probes, or else {@code host:port}. */
    String name() {
        return isProbed() ? labels.getOrDefault("instance", node) : address.toString();
    }

    /** The cluster and the node. */
    List<String> about() {
        return List.of(cluster, node);
    }

    /** By which members agree on who scrapes it. */
    String key() {
        return job + " " + address.url();
    }

    /** Scraping it, as members share that. */
    Work work() {
        return new Work(Work.Kind.TARGET, key(), address.toString(), cluster());
    }
}
