package io.tocsin.monitor.simulate;

import io.tocsin.model.CheckResult;
import io.tocsin.model.Connection;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import io.tocsin.sources.NodeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** The telemetry of a cluster in which some nodes die at an instant, and the others stay healthy. */
final class SimulatedNodes {
    /** Readings that are not repeated stay fresh for this long. */
    static final Duration FOR_GOOD = Duration.ofDays(2);

    private static final String OBSERVER = "tocsin";

    private final NavigableMap<Instant, List<Telemetry>> byTime = new TreeMap<>();

    private SimulatedNodes() {}

    /** The readings by when they arrive, the first of them a second before the instant. */
    static NavigableMap<Instant, List<Telemetry>> telemetry(List<NodeSource> sources, Set<String> dying, Instant at) {
        SimulatedNodes nodes = new SimulatedNodes();
        Map<String, Integer> counted = new HashMap<>();
        for (NodeSource source : sources) {
            int number = counted.merge(source.node(), 1, Integer::sum);
            String name = source.labels().getOrDefault("job", "check") + (number == 1 ? "" : "-" + number);
            boolean dies = dying.contains(source.node());
            nodes.add(source, name, at.minusSeconds(1), dies ? source.ttl() : FOR_GOOD, true);
            if (dies && source.connects()) {
                // a failed check is an alert once it has failed for its time to live
                Duration half = source.ttl().dividedBy(2);
                for (int i = 0; i <= 3; i++) {
                    nodes.add(source, name, at.plus(half.multipliedBy(i)), i == 3 ? FOR_GOOD : source.ttl(), false);
                }
            }
        }
        return nodes.byTime;
    }

    private void add(NodeSource source, String name, Instant at, Duration ttl, boolean alive) {
        Head head = Head.of(source.cluster(), source.node(), at, ttl).describedBy(source.labels());
        Map<String, Object> details = new HashMap<>(Map.of(HealthCheck.OBSERVER, OBSERVER));
        if (!alive) {
            details.put(HealthCheck.CONNECTION, Connection.NONE.wire());
        }
        byTime.computeIfAbsent(at, any -> new ArrayList<>())
                .add(
                        source.connects()
                                ? new HealthCheck(
                                        head, name, alive ? CheckResult.PASS : CheckResult.FAIL, null, details, null)
                                : new Metric(head, name, 1));
    }
}
