package io.tocsin.collect.scrape;

import io.tocsin.collect.MappingSettings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Tells apart the targets of a job that have the same labels, as a healthy one would otherwise overwrite the readings of a failing
 * one. A target that collides with no other keeps its labels.
 */
final class TargetCollisions {
    private TargetCollisions() {}

    /**
     * Names the targets that differ only in their query after what they probe. Adds the module, and then the path, to those that
     * are still alike.
     *
     * @param problems takes a line for each group of targets that nothing tells apart; they are scraped all the same
     */
    static List<ScrapeTarget> resolve(
            Collection<ScrapeTarget> found, MappingSettings mapping, Consumer<String> problems) {
        List<ScrapeTarget> targets = new ArrayList<>();
        for (List<ScrapeTarget> same : alike(found, UnaryOperator.identity())) {
            for (List<ScrapeTarget> samePath : alike(same, TargetCollisions::withPath)) {
                for (ScrapeTarget one : samePath) {
                    boolean named = samePath.size() > 1 && parameter(one, ProbedAddress.TARGET) != null;
                    targets.add(named ? namedAfterProbed(one, mapping) : same.size() > 1 ? withPath(one) : one);
                }
            }
        }
        targets = separated(separated(targets, TargetCollisions::withModule), TargetCollisions::withPath);
        alike(targets, UnaryOperator.identity()).stream()
                .filter(same -> same.size() > 1)
                .forEach(same -> problems.accept(same.size() + " targets at "
                        + same.get(0).address().shown()
                        + " have the same labels, with instance "
                        + same.get(0).labels().get("instance")
                        + ", so one hides the others; give each a job of its own, or its own label instance in files"));
        return targets;
    }

    private static List<ScrapeTarget> separated(List<ScrapeTarget> targets, UnaryOperator<ScrapeTarget> labelling) {
        return alike(targets, UnaryOperator.identity()).stream()
                .flatMap(
                        same -> same.size() == 1 ? same.stream() : same.stream().map(labelling))
                .toList();
    }

    /** Groups the targets that would have the same labels after a change. */
    private static Collection<List<ScrapeTarget>> alike(
            Collection<ScrapeTarget> targets, UnaryOperator<ScrapeTarget> change) {
        Map<Map<String, String>, List<ScrapeTarget>> byLabels = new LinkedHashMap<>();
        targets.forEach(one -> byLabels.computeIfAbsent(change.apply(one).labels(), any -> new ArrayList<>())
                .add(one));
        return byLabels.values();
    }

    /** The exporter stays in a label, so that two exporters which probe one site keep their own series. */
    private static ScrapeTarget namedAfterProbed(ScrapeTarget target, MappingSettings mapping) {
        Map<String, String> labels = new HashMap<>(target.labels());
        labels.put(
                ScrapeTarget.PROBED_BY,
                labels.getOrDefault("instance", target.address().toString()));
        labels.put("instance", parameter(target, ProbedAddress.TARGET));
        String node = Objects.requireNonNullElse(mapping.nodeOf(labels), target.node());
        return new ScrapeTarget(target.job(), target.address(), labels, target.cluster(), node);
    }

    private static ScrapeTarget withModule(ScrapeTarget target) {
        String module = parameter(target, ProbedAddress.MODULE);
        return module == null ? target : with(target, ScrapeTarget.PROBE_MODULE, module);
    }

    private static ScrapeTarget withPath(ScrapeTarget target) {
        return with(target, "metrics_path", target.address().url().getRawPath());
    }

    private static ScrapeTarget with(ScrapeTarget target, String label, String value) {
        Map<String, String> labels = new HashMap<>(target.labels());
        labels.putIfAbsent(label, value);
        return new ScrapeTarget(target.job(), target.address(), labels, target.cluster(), target.node());
    }

    private static String parameter(ScrapeTarget target, String name) {
        return ProbedAddress.parameter(name, target.address().url().getRawQuery())
                .orElse(null);
    }
}
