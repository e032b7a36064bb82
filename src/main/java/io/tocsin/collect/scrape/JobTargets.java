package io.tocsin.collect.scrape;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The present targets of one job, and what they have in common. */
final class JobTargets {
    private final Map<List<String>, List<ScrapeTarget>> byNode;

    /** How many targets have each {@link ScrapeTarget#seriesKey}, on the nodes that have several. */
    private final Map<List<Object>, Long> bySeries;

    JobTargets(List<ScrapeTarget> targets) {
        byNode = targets.stream().collect(Collectors.groupingBy(ScrapeTarget::about));
        bySeries = targets.stream()
                .filter(this::sharesNode)
                .map(ScrapeTarget::seriesKey)
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    }

    /** Whether any of them reports about the node of a target. */
    boolean hasNodeOf(ScrapeTarget target) {
        return byNode.containsKey(target.about());
    }

    /** Whether one of them reports about the same node as another. */
    boolean sharesNode(ScrapeTarget target) {
        return byNode.get(target.about()).size() > 1;
    }

    /** Whether one of them has the same identity as another. */
    boolean sharesSeries(ScrapeTarget target) {
        return sharesNode(target) && bySeries.get(target.seriesKey()) > 1;
    }

    /**
     * Whether a former target goes on as one of them, with the same job, address, node and cluster. Its series are not gone then:
     * the first scrape with the new labels continues them.
     */
    boolean continues(ScrapeTarget former) {
        return byNode.getOrDefault(former.about(), List.of()).stream()
                .filter(target -> target.key().equals(former.key()) && !sharesSeries(target))
                .anyMatch(target -> target.seriesKey().equals(former.seriesKey())
                        || !sharesNode(target)
                                && Objects.equals(
                                        target.labels().get("job"),
                                        former.labels().get("job")));
    }
}
