package io.tocsin.cli.rules.draft;

import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.sources.CounterRate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Shortens {@code web-1/disk_reads{device=sda, job=node, team=shop}} to {@code web-1{device=sda}}: the pattern shows the metric, and the
 * labels of a node are on all its series.
 */
final class ShortSubjects {
    private static final Pattern SERIES = Pattern.compile("(?s)([^/{]++)(?:/([^{]*+))?(?:\\{(.*)})?");

    private final Map<String, Set<String>> labelsOfNode = new HashMap<>();
    private final Set<String> metrics;

    /** @param metrics the names of all */
    ShortSubjects(List<ClusterMonitor> monitors, Set<String> metrics) {
        this.metrics = metrics;
        for (ClusterMonitor monitor : monitors) {
            for (String node : monitor.session().nodes()) {
                Set<String> pairs = labelsOfNode.computeIfAbsent(node, any -> new HashSet<>());
                Stream.ofNullable(monitor.session().sources().labels().of(node))
                        .flatMap(List::stream)
                        .forEach(labels -> labels.forEach((name, value) -> pairs.add(name + "=" + value)));
            }
        }
    }

    String of(String subject) {
        Matcher parts = SERIES.matcher(subject);
        if (!parts.matches() || !labelsOfNode.containsKey(parts.group(1))) {
            return subject;
        }
        String node = parts.group(1);
        String name = parts.group(2);
        boolean isMetric = name == null || metrics.contains(name) || metrics.contains(CounterRate.nameOf(name));
        String labels = Stream.of(Objects.toString(parts.group(3), "").split(", "))
                .filter(pair -> !labelsOfNode.get(node).contains(pair)
                        && !pair.startsWith("job=")
                        && !pair.startsWith("instance="))
                .collect(Collectors.joining(", "));
        return node + (isMetric ? "" : "/" + name) + (labels.isEmpty() ? "" : "{" + labels + "}");
    }
}
