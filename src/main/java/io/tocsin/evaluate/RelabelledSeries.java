package io.tocsin.evaluate;

import io.tocsin.model.HealthCheck;
import io.tocsin.model.Reading;
import io.tocsin.sources.TargetLabels;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Continues the series of a scrape target that has other labels now, with their windows and trends. */
public final class RelabelledSeries {
    private static final String INSTANCE = "instance";

    private final SessionFacts facts;

    RelabelledSeries(SessionFacts facts) {
        this.facts = facts;
    }

    /**
     * Compares the labels of a target with those that it had.
     *
     * @param node the node that has its series
     * @return null if they are the same, or the target is new
     */
    public LabelChange changeOf(TargetLabels target, String node) {
        Map<String, String> former = labelsOfCheck(target, node);
        former = former == null ? storedLabels(target, node) : former;
        if (former == null || !target.head().labels().get("job").equals(former.get("job"))) {
            return null;
        }
        LabelChange change = new LabelChange(target, node, former);
        return change.isEmpty() ? null : change;
    }

    /** Those of the target's last check; null if this session has none. */
    private Map<String, String> labelsOfCheck(TargetLabels target, String node) {
        for (Series one : facts.sources().unpackedOf(node)) {
            if (one.reading instanceof HealthCheck check
                    && check.checkName().equals(target.check())
                    && target.url().equals(check.details().get("url"))
                    && (!target.sharesNode() || hasIdentity(check.labels(), target))) {
                Map<String, String> labels = new HashMap<>(check.labels());
                labels.remove("reported_as");
                return labels;
            }
        }
        return null;
    }

    private static boolean hasIdentity(Map<String, String> labels, TargetLabels target) {
        return TargetLabels.IDENTITY.stream()
                .allMatch(name ->
                        Objects.equals(labels.get(name), target.head().labels().get(name)));
    }

    /** Those that the target has given its node before a restart or failover; null if there are none. */
    private Map<String, String> storedLabels(TargetLabels target, String node) {
        Map<String, String> present = target.head().labels();
        String name = target.head().node();
        List<Map<String, String>> ofJob = facts.sources().labels().ofCheck(node, target.check());
        Map<String, String> stored = ofJob.stream()
                .filter(labels -> present.getOrDefault(INSTANCE, name).equals(labels.get(INSTANCE)))
                .findFirst()
                .orElse(ofJob.size() == 1 && !target.sharesNode() ? ofJob.get(0) : null);
        if (stored == null) {
            return null;
        }
        Map<String, String> former = new HashMap<>(stored);
        former.remove(INSTANCE, name);
        former.remove("reported_as");
        Map<String, String> storable = LabelSources.ofNode(present);
        present.keySet().stream()
                .filter(label -> !storable.containsKey(label))
                .forEach(label -> former.put(label, LabelChange.UNKNOWN));
        return former;
    }

    /**
     * Gives the series of the target their present labels and keys. Call it only when the rules have fired for all readings.
     *
     * @param elsewhere facts that may be about series of the target on other nodes, as kube-state-metrics has them
     */
    public void apply(LabelChange change, Collection<Object> elsewhere) {
        List<Reading> known = new ArrayList<>();
        facts.sources().seriesOf(change.node()).forEach(one -> known.add(one.newest()));
        known.addAll(facts.windows().restoredSeries(change.node()));
        facts.state()
                .restoredKeys(Savable.Kind.TREND, change.node())
                .forEach(key -> known.add(LabelChange.standIn(key, Map.of())));
        elsewhere.forEach(fact -> known.add(LabelChange.seriesOf(fact)));
        for (Reading one : known) {
            if (one != null) {
                Reading before = Objects.requireNonNullElse(facts.series().reading(one.key()), one);
                Reading after = change.applyTo(before);
                if (after != before) {
                    facts.relabel(before.key(), after);
                }
            }
        }
        if (change.formerSource() != null) {
            facts.sources().labels().sourceReplaced(change.node(), change.formerSource());
        }
    }
}
