package io.tocsin.replay;

import io.tocsin.model.Alert;
import io.tocsin.model.DebugTrace;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Limit;
import io.tocsin.model.Reading;
import io.tocsin.model.Source;
import io.tocsin.model.Statistics;
import io.tocsin.model.Telemetry;
import io.tocsin.model.TimedEvent;
import io.tocsin.model.Timing;
import io.tocsin.model.Topology;
import io.tocsin.model.Total;
import io.tocsin.model.Trend;
import io.tocsin.record.RecordingEntry;
import io.tocsin.record.RecordingHeader;
import io.tocsin.sources.CounterRate;
import io.tocsin.sources.SeriesEnd;
import io.tocsin.tracking.CountedSeries;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.StoredFinding;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The readings behind an alert. For an alert about a node, they are all readings of that node and of the others that its rules matched,
 * since a rule may also depend on what it did not find. For a total or a sum they are the series of that metric. For any other alert
 * about a cluster they are all of its readings.
 */
final class AlertScope {
    private static final Duration AFTER_ITS_END = Duration.ofMinutes(15);

    @Limit("hours after an alert has fired whose readings belong to it")
    private static final int MAX_HOURS_AFTER_FIRING = 2;

    private final Alert alert;
    private final Set<String> nodes = new HashSet<>();
    private final Set<String> metrics = new HashSet<>();
    private final Set<String> kinds = new HashSet<>();
    private boolean wholeCluster;

    AlertScope(StoredAlert life) {
        this.alert = life.alert();
        nodes.add(alert.node());
        for (StoredFinding because : life.because()) {
            because.facts().forEach(this::add);
            List<CountedSeries.Family> families =
                    because.counted() == null ? List.of() : because.counted().families();
            families.stream().filter(family -> family.node() == null).forEach(family -> kinds.add(family.kind()));
        }
        wholeCluster |= alert.node() == null && metrics.isEmpty() && kinds.isEmpty();
        nodes.remove(null);
    }

    private void add(Object fact) {
        if (fact instanceof Total total) {
            metrics.add(total.metric());
            metrics.add(CounterRate.nameOf(total.metric()));
        } else if (fact instanceof Statistics window) {
            nodes.add(window.node());
        } else if (fact instanceof Trend trend) {
            nodes.add(trend.node());
        } else if (fact instanceof TimedEvent event) {
            nodes.add(event.node());
        } else if (fact instanceof Reading reading) {
            nodes.add(reading.node());
        } else if (fact instanceof Source source) {
            nodes.add(source.node());
            wholeCluster |= alert.node() == null;
        } else {
            wholeCluster |= fact instanceof Topology;
        }
    }

    /** The last instant whose readings belong to an alert; that of an open one may be yet to come. */
    static Instant end(Alert alert) {
        Instant latest = Objects.requireNonNullElse(alert.firedAt(), alert.since())
                .plus(Duration.ofHours(MAX_HOURS_AFTER_FIRING));
        Instant over =
                alert.resolution() == null ? latest : alert.resolution().at().plus(AFTER_ITS_END);
        return over.isBefore(latest) ? over : latest;
    }

    Alert alert() {
        return alert;
    }

    /** False if it {@link #includes} nothing of a node, which may be null. */
    boolean mayInclude(String node) {
        return node == null || hasNode(node) || !metrics.isEmpty() || !kinds.isEmpty();
    }

    boolean includes(Telemetry one) {
        if (one instanceof DebugTrace) {
            return false;
        }
        if (wholeCluster || one.node() == null || nodes.contains(one.node())) {
            return true;
        }
        if (one instanceof Reading reading) {
            return metrics.contains(reading.metric())
                    || reading instanceof HealthCheck && metrics.contains(Statistics.HEALTH_CHECK)
                    || !kinds.isEmpty() && kinds.contains(reading.kind());
        }
        // latency and throughput are made of timings, and an end may be that of a series in a total
        return (one instanceof Timing || SeriesEnd.isOne(one)) && !(metrics.isEmpty() && kinds.isEmpty());
    }

    /** Without the nodes that the configuration lists, unless their readings are there: they would count as silent. */
    RecordingHeader narrowed(RecordingHeader header) {
        Topology topology = wholeCluster ? header.topologies().get(alert.cluster()) : null;
        return header.with(topology == null ? Map.of() : Map.of(alert.cluster(), topology));
    }

    /** A state without the other nodes, for lane 0. */
    RecordingEntry.Opened narrowed(RecordingEntry.Opened opened) {
        return wholeCluster
                ? new RecordingEntry.Opened(
                        0,
                        opened.at(),
                        opened.cluster(),
                        opened.ruleHash(),
                        opened.snapshot(),
                        opened.continued(),
                        opened.ruleTexts(),
                        opened.detail())
                : new StateOfNodes(nodes, metrics, this::includes, alert.key()).cut(opened, 0);
    }

    private boolean hasNode(String node) {
        return wholeCluster || nodes.contains(node);
    }
}
