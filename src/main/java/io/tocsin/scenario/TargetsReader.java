package io.tocsin.scenario;

import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.scrape.ScrapeSettings;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Text;
import io.tocsin.platform.settings.SettingPlace;
import io.tocsin.platform.settings.YamlNode;
import io.tocsin.scenario.ScenarioTarget.Line;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Groups the lines below {@code scraped} by their target, and reads the key {@code types}. */
final class TargetsReader {
    private static final Set<String> OF_TARGET = Set.of("cluster", "node", "job", "instance");
    private static final List<String> TYPES = List.of("counter", "gauge", "histogram", "summary", "untyped");
    private static final Pattern PART = Pattern.compile("_(bucket|count|sum)$");
    private static final String DEFAULT_JOB = "app";
    private static final int DEFAULT_PORT = 8080;

    private final ScenarioProblems problems;
    private final Map<Map<String, String>, List<Line>> byTarget = new LinkedHashMap<>();

    /** Where each metric is first written. */
    private final Map<String, SettingPlace> metrics = new LinkedHashMap<>();

    TargetsReader(ScenarioProblems problems) {
        this.problems = problems;
    }

    /**
     * Notes a metric, and returns the labels of its line with the default job and instance.
     *
     * @throws IllegalArgumentException if they name no target
     */
    Map<String, String> labels(String metric, JsonObject written, SettingPlace place) {
        metrics.putIfAbsent(metric, place);
        if (metric.equals(HealthCheck.TYPE)) {
            throw new IllegalArgumentException(
                    "health_check is no metric; write up for the check of the target, or move the line to series");
        }
        Map<String, String> labels = new TreeMap<>();
        written.forEach(label -> labels.put(label.getKey(), (String) label.getValue()));
        labels.values().removeIf(String::isEmpty);
        if (!labels.containsKey("node") && !labels.containsKey("instance")) {
            throw new IllegalArgumentException(
                    metric + " has no target; add a label, as in {node=n1} or {instance=n1:9100}");
        }
        labels.putIfAbsent("job", DEFAULT_JOB);
        labels.putIfAbsent("instance", labels.get("node") + ":" + DEFAULT_PORT);
        ScrapeSettings.problem(labels.get("instance")).ifPresent(problem -> {
            throw new IllegalArgumentException("the instance " + problem);
        });
        return labels;
    }

    /** @throws IllegalArgumentException if it is a second {@code up} of its target */
    void add(Line line) {
        Map<String, String> target = new TreeMap<>(line.labels());
        target.keySet().retainAll(OF_TARGET);
        // a real target has the label only if its address does not name the node
        target.remove("node", MappingSettings.DEFAULT.nodeOf(Map.of("instance", target.get("instance"))));
        List<Line> lines = byTarget.computeIfAbsent(target, any -> new ArrayList<>());
        if (line.isUp() && lines.stream().anyMatch(Line::isUp)) {
            throw new IllegalArgumentException(
                    "this target has a line up already; give another target its own job or instance");
        }
        Map<String, String> own = new TreeMap<>(line.labels());
        own.keySet().removeAll(OF_TARGET);
        lines.add(new Line(line.written(), line.metric(), own, line.samples()));
    }

    /** The targets of all lines. As in Prometheus, the labels of {@code up} are those of its target. */
    List<ScenarioTarget> targets(YamlNode.Mapping oneCase, Duration interval) {
        Map<String, String> types = types(oneCase.get("types"));
        metrics.forEach((metric, place) -> requireType(metric, place, types));
        List<ScenarioTarget> targets = new ArrayList<>();
        byTarget.forEach((identity, lines) -> {
            Map<String, String> labels = new TreeMap<>(identity);
            lines.stream().filter(Line::isUp).forEach(up -> labels.putAll(up.labels()));
            targets.add(new ScenarioTarget(labels, interval, types, lines));
        });
        return targets;
    }

    private Map<String, String> types(YamlNode node) {
        Map<String, String> types = new TreeMap<>();
        if (node instanceof YamlNode.Mapping declared) {
            declared.entries().forEach((metric, entry) -> types.put(metric, type(metric, entry)));
        } else if (node != null) {
            problems.expected(node, "types", "metrics with their types, such as {request_seconds: histogram}");
        }
        return types;
    }

    private String type(String metric, YamlNode.Entry entry) {
        String type = String.valueOf(entry.value().plain());
        String path = "types." + Text.clean(metric);
        Set<String> names = new TreeSet<>();
        for (String sample : metrics.keySet()) {
            names.add(hasParts(type) ? family(sample) : sample);
            if (type.equals("counter")) {
                names.add(sample.replaceFirst("_total$", ""));
            }
        }
        if (!TYPES.contains(type)) {
            problems.unknownValue(entry.value(), path, type, TYPES);
        } else if (!names.contains(metric)) {
            problems.add(
                    entry.key(),
                    path + ": scraped has no " + type + " of this name",
                    names.isEmpty() ? "write its samples under scraped" : ScenarioProblems.hint(metric, names));
        }
        return type;
    }

    /** A lone {@code x_count} without a type is a gauge, so a case that forgot the histogram would test what no scrape gives. */
    private void requireType(String metric, SettingPlace place, Map<String, String> types) {
        String family = family(metric);
        if (!family.equals(metric) && !types.containsKey(metric) && !types.containsKey(family)) {
            problems.add(
                    place,
                    Text.clean("scraped: " + metric + " needs a type, which decides whether it becomes a rate"),
                    Text.clean("add types: {" + family + ": histogram} or {" + metric
                            + ": gauge}, as the line # TYPE of its page says"));
        }
    }

    private static boolean hasParts(String type) {
        return type.equals("histogram") || type.equals("summary");
    }

    private static String family(String metric) {
        return PART.matcher(metric).replaceFirst("");
    }
}
