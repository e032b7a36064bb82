package io.tocsin.monitor.readings;

import io.tocsin.evaluate.SessionView;
import io.tocsin.model.Head;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.ThroughputMetric;
import io.tocsin.model.Total;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.sources.CounterRate;
import io.tocsin.sources.ScrapeHealth;
import io.tocsin.sources.SeriesEnd;
import io.tocsin.tracking.StoredAlert;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the series of a cluster that a {@link SeriesEnd} means. */
record EndedSeries(SessionView session, NodeResolver nodes) {
    private static final List<String> OF_KUBERNETES_NODE = List.of(
            "kube_node_",
            "kubernetes_node_",
            "kube_pod_info",
            "kube_pod_container_resource_",
            "kube_pod_init_container_resource_",
            "kube_volumeattachment_info");

    /** Their keys in the session. After a restart, some may be known only to the open alerts. */
    Set<String> keys(SeriesEnd end, Collection<StoredAlert> open) {
        Stream<String> keys =
                end instanceof SeriesEnd.Named named ? named(named) : unseen((SeriesEnd.Unseen) end, open);
        Set<String> ended = keys.filter(key -> !hasReported(session.lookup().reading(key), end))
                .collect(Collectors.toCollection(TreeSet::new));
        if (!ended.stream().allMatch(session.lookup()::fresh)) {
            ended.addAll(totalsOf(ended, open, end.head().cluster()));
        }
        return ended;
    }

    /**
     * Whether these are the last series that kube-state-metrics has about a machine, as when an autoscaler has removed it. As ended
     * series, they would keep it as a silent node for a day. The machine's pods may be listed a little longer than itself.
     */
    boolean removesKubernetesNode(SeriesEnd end, Set<String> ended) {
        String node = end.head().node();
        return node != null
                && ended.stream().map(session.lookup()::reading).anyMatch(EndedSeries::isOfKubernetes)
                && session.lookup().readingsOf(nodes.nodeOf(node)).stream()
                        .filter(EndedSeries::isOfKubernetes)
                        .allMatch(one ->
                                ended.contains(one.key()) || !session.lookup().fresh(one.key()));
    }

    /** Whether kube-state-metrics gives a reading the label {@code node}, or a mapping computes it from such ones. */
    static boolean isOfKubernetes(Reading reading) {
        return reading instanceof Metric metric && OF_KUBERNETES_NODE.stream().anyMatch(metric.name()::startsWith);
    }

    /** The totals of restored alerts that had no other series than these. */
    private List<String> totalsOf(Set<String> ended, Collection<StoredAlert> open, String cluster) {
        return open.stream()
                .flatMap(life -> AlertEvidence.facts(life).stream())
                .filter(Total.class::isInstance)
                .map(Total.class::cast)
                .filter(total -> !session.lookup().fresh(total.key()))
                .filter(total -> {
                    List<Reading> series = KnownReadings.of(total, cluster);
                    return !series.isEmpty()
                            && series.size() >= total.series()
                            && series.stream().allMatch(one -> ended.contains(one.key()));
                })
                .map(Total::key)
                .toList();
    }

    private static boolean hasReported(Reading last, SeriesEnd end) {
        return last != null && last.receivedAt().toEpochMilli() > end.since().toEpochMilli();
    }

    private Stream<String> named(SeriesEnd.Named end) {
        String name = end.head().node();
        if (name == null || nodes.nodeOf(name).equals(name)) {
            return end.keys().stream();
        }
        return session.lookup().readingsOf(nodes.nodeOf(name)).stream()
                .filter(NodeResolver.reportedAs(name, reading -> end.keys().contains(reading.key())))
                .map(Reading::key);
    }

    private Stream<String> unseen(SeriesEnd.Unseen end, Collection<StoredAlert> open) {
        Head target = end.head();
        List<Reading> known = new ArrayList<>();
        if (target.node() != null) {
            known.addAll(session.lookup().readingsOf(nodes.nodeOf(target.node())));
        }
        // a target may report about other nodes too, as kube-state-metrics does
        open.stream()
                .flatMap(life -> life.because().stream())
                .flatMap(because -> KnownReadings.of(because, target.cluster()))
                .map(stored -> Objects.requireNonNullElse(session.lookup().reading(stored.key()), stored))
                .forEach(known::add);
        Predicate<Reading> ofTarget = reading -> isOf(target, NodeResolver.asReported(reading));
        List<Reading> silent = known.stream()
                .filter(reading -> !hasReported(reading, end))
                .filter(ofTarget)
                .filter(reading -> !mayBePresent(NodeResolver.asReported(reading), end))
                .toList();
        if (silent.isEmpty()) {
            return Stream.empty();
        }
        Set<String> goingOn = known.stream()
                .filter(reading -> hasReported(reading, end))
                .filter(ofTarget)
                .map(Reading::kind)
                .collect(Collectors.toSet());
        return silent.stream()
                .filter(reading -> goingOn.contains(reading.kind())
                        || end.doubted().stream().noneMatch(name(reading)::startsWith))
                .map(Reading::key);
    }

    /** A reading lacks the labels that name its node and cluster. */
    private static boolean isOf(Head target, Reading reading) {
        Duration ttl = reading.head().ttl();
        return name(reading) != null
                && !reading.head().isQueried()
                && (ttl == null || target.ttl() == null || ttl.compareTo(target.ttl()) <= 0)
                && reading.labels().containsKey("job")
                && target.labels().entrySet().stream()
                        .allMatch(label -> reading.labels().containsKey(label.getKey())
                                ? label.getValue().equals(reading.labels().get(label.getKey()))
                                : label.getValue().equals(reading.node())
                                        || label.getValue().equals(reading.cluster()));
    }

    /** Its name in a mapping; null for a type of reading that is no sample of a page. */
    private static String name(Reading reading) {
        if (reading instanceof ResourceUsage usage) {
            return usage.resourceType().wire();
        } else if (reading instanceof LatencyMetric latency) {
            return latency.operation();
        } else if (reading instanceof ThroughputMetric throughput) {
            return throughput.operation();
        }
        return reading instanceof Metric metric ? metric.name() : null;
    }

    private static boolean mayBePresent(Reading reading, SeriesEnd.Unseen end) {
        String name = name(reading);
        return end.present().contains(reading.key().hashCode())
                || ScrapeHealth.isAmong(end.unreadable(), reading.node(), reading.labels())
                || end.dropped().stream().anyMatch(one -> matches(one, name) || matches(CounterRate.nameOf(one), name));
    }

    /** Whether a name fits a pattern in which {@code *} stands for any characters. */
    private static boolean matches(String pattern, String name) {
        String[] parts = pattern.split("\\*", -1);
        if (parts.length == 1 || !name.startsWith(parts[0])) {
            return pattern.equals(name);
        }
        int at = parts[0].length();
        for (int i = 1; i < parts.length - 1; i++) {
            at = name.indexOf(parts[i], at);
            if (at < 0) {
                return false;
            }
            at += parts[i].length();
        }
        return name.substring(at).endsWith(parts[parts.length - 1]);
    }
}
