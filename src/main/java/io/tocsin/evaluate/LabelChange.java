package io.tocsin.evaluate;

import io.tocsin.model.Head;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.Metric;
import io.tocsin.model.Percentile;
import io.tocsin.model.Reading;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.ThroughputMetric;
import io.tocsin.model.Trend;
import io.tocsin.model.Window;
import io.tocsin.sources.TargetLabels;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A change of the labels of one scrape target, and what it makes of the facts about the target's series. For example, if the job gets
 * the label {@code team=db}, then {@code pg_up{job=pg}} goes on as {@code pg_up{job=pg, team=db}}. The result has the key that the
 * target's next page gives the series. It depends on its arguments alone.
 */
public final class LabelChange {
    /** The former value of a label that is not stored with a node, such as {@code severity}. */
    static final String UNKNOWN = "\0";

    private static final String JOB = "job";
    private static final String INSTANCE = "instance";
    private static final String EXPORTED = "exported_";

    private final TargetLabels target;
    private final String node;
    private final Map<String, String> former;
    private final Map<String, String> present;

    /** The names of the labels that were added, changed or removed. */
    private final Set<String> changed = new TreeSet<>();

    /**
     * @param node the node that has the target's series, which may know it under another name
     * @param former the labels that the target had, in the form of {@link TargetLabels#head}
     */
    LabelChange(TargetLabels target, String node, Map<String, String> former) {
        this.target = target;
        this.node = node;
        this.present = target.head().labels();
        this.former = new HashMap<>(former);
        // a target with another path or module is another target
        for (String name : TargetLabels.IDENTITY) {
            if (!name.equals(INSTANCE)) {
                this.former.compute(name, (same, before) -> present.get(name));
            }
        }
        changed.addAll(this.former.keySet());
        changed.addAll(present.keySet());
        changed.removeIf(name -> Objects.equals(this.former.get(name), present.get(name)));
    }

    boolean isEmpty() {
        return changed.isEmpty();
    }

    String node() {
        return node;
    }

    /** The name of the source under which the node has the former labels; null if it has the present ones under the same name. */
    String formerSource() {
        return changed.contains(INSTANCE) ? LabelSources.ofTarget(target.check(), former) : null;
    }

    /** A reading, window or trend as it is under the present labels. Any other fact, and one of another target, is returned as it is. */
    public Object applyTo(Object fact) {
        if (fact instanceof Reading reading) {
            return applyTo(reading);
        }
        Reading before = seriesOf(fact);
        Reading after = before == null ? null : applyTo(before);
        if (after == before) {
            return fact;
        }
        return fact instanceof Window window ? ofSeries(window, after) : ofSeries((Trend) fact, after);
    }

    /** The same for a reading. */
    Reading applyTo(Reading reading) {
        if (!isOfTarget(reading)) {
            return reading;
        }
        Map<String, String> labels = new HashMap<>(reading.labels());
        Set<String> info = new HashSet<>(reading.head().infoLabels());
        changed.forEach(name -> change(name, isComputed(reading), labels, info));
        if (labels.equals(reading.labels())) {
            return reading;
        }
        return reading.with(reading.head().labelled(labels).without(info));
    }

    /** The present key of a series. */
    public String keyOf(String key) {
        Reading series = standIn(key, Map.of());
        return series == null ? key : applyTo(series).key();
    }

    /** A reading of the series that a fact is about; null if it is about none, or about one that no page has. */
    public static Reading seriesOf(Object fact) {
        if (fact instanceof Window window) {
            return standIn(window.key(), window.labels());
        } else if (fact instanceof Trend trend) {
            return standIn(trend.key(), Map.of());
        }
        return fact instanceof Reading reading ? reading : null;
    }

    /** The check of a target is left out, as it has the present labels with the same page. */
    private boolean isOfTarget(Reading reading) {
        Map<String, String> labels = reading.labels();
        boolean onPage = reading instanceof Metric
                || reading instanceof LatencyMetric
                || reading instanceof ThroughputMetric
                || reading instanceof ResourceUsage;
        if (!onPage
                || reading.head().isQueried()
                || !Objects.equals(labels.get(JOB), former.get(JOB))
                || !Objects.equals(labels.get(INSTANCE), former.get(INSTANCE))
                || !former.containsKey(INSTANCE) && !node.equals(reading.node())) {
            return false;
        }
        boolean hasOwnValues = target.honored() || isComputed(reading);
        return former.entrySet().stream()
                .filter(label -> !label.getValue().equals(UNKNOWN))
                .filter(label -> !hasOwnValues || TargetLabels.IDENTITY.contains(label.getKey()))
                .allMatch(label -> label.getValue().equals(labels.getOrDefault(label.getKey(), label.getValue())));
    }

    private boolean isComputed(Reading reading) {
        return reading instanceof ResourceUsage
                || reading instanceof Metric metric && target.computed().contains(metric.name())
                || reading instanceof ThroughputMetric rate && target.computed().contains(rate.operation());
    }

    /** Adds, changes or removes one label, as the scrape of a sample would. */
    private void change(String name, boolean computed, Map<String, String> labels, Set<String> info) {
        String before = former.get(name);
        String after = present.get(name);
        String value = labels.get(name);
        boolean ofProcess = TargetLabels.PROCESS.contains(name);
        if (value == null) {
            if (before == null || before.equals(UNKNOWN)) {
                labels.put(name, after);
                if (target.infoLabels().contains(name) || (ofProcess ? info.contains(JOB) : computed)) {
                    info.add(name);
                }
            }
        } else if (value.equals(after) || computed && !ofProcess && !info.contains(name)) {
            // it has the present value, or the mapping names the label, as it does "mount"
            return;
        } else if (before == null) {
            // the sample has a label of this name itself
            if (!target.honored()) {
                labels.put(EXPORTED + name, labels.put(name, after));
            }
        } else if (value.equals(before) || before.equals(UNKNOWN) && !target.honored()) {
            String next = after != null || target.honored() ? after : labels.remove(EXPORTED + name);
            if (labels.compute(name, (same, old) -> next) == null) {
                info.remove(name);
            }
        }
    }

    /**
     * A reading without a value that has a key, as windows and trends are stored without their readings.
     *
     * @param described its labels, as far as they are known
     * @return null if the key is that of another kind of series, or has a name that had to be escaped
     */
    static Reading standIn(String key, Map<String, String> described) {
        List<String> parts = List.of(key.split("\\|"));
        String last = parts.isEmpty() ? "" : parts.get(parts.size() - 1);
        if (parts.size() < 5 || !last.startsWith("{") || !last.endsWith("}")) {
            return null;
        }
        Map<String, String> labels = new HashMap<>();
        for (String label : last.substring(1, last.length() - 1).split(", ")) {
            String[] pair = label.split("=", 2);
            if (pair.length == 2) {
                labels.put(pair[0], pair[1]);
            }
        }
        Head head = Head.of(parts.get(0), parts.get(2).isEmpty() ? null : parts.get(2), Instant.EPOCH, null)
                .labelled(labels)
                .describedBy(described);
        String name = parts.get(3);
        return Stream.<Reading>concat(
                        Stream.of(new Metric(head, name, Double.NaN), new ThroughputMetric(head, name, null, null, 0)),
                        Arrays.stream(Percentile.values()).map(one -> new LatencyMetric(head, name, 0, one, null)))
                .filter(reading -> reading.key().equals(key))
                .findFirst()
                .orElse(null);
    }

    private static Window ofSeries(Window window, Reading series) {
        return new Window(
                series.key(),
                window.node(),
                series.subject(),
                window.metric(),
                window.where(),
                window.over(),
                series.labels(),
                window.value(),
                window.previous(),
                window.count(),
                window.sum(),
                window.minimum(),
                window.maximum(),
                window.increase(),
                window.changes(),
                window.failures(),
                window.coverage(),
                window.fresh());
    }

    /** The same trend, of another series. */
    static Trend ofSeries(Trend trend, Reading series) {
        return new Trend(
                series.key(),
                trend.node(),
                series.subject(),
                trend.metric(),
                trend.value(),
                trend.mean(),
                trend.deviation(),
                trend.slopePerMinute(),
                trend.baselineMean(),
                trend.baselineDeviation(),
                trend.samples(),
                trend.warm(),
                trend.fresh(),
                trend.type());
    }
}
