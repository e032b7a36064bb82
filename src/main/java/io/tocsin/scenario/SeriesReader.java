package io.tocsin.scenario;

import io.tocsin.collect.MappingSettings;
import io.tocsin.evaluate.parse.MatcherList;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Limit;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.model.Text;
import io.tocsin.platform.settings.SettingPlace;
import io.tocsin.platform.settings.YamlNode;
import io.tocsin.scenario.SeriesNotation.Kind;
import io.tocsin.scenario.SeriesNotation.Sample;
import io.tocsin.sources.CounterRate;
import io.tocsin.sources.SeriesEnd;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the keys {@code series}, {@code scraped} and {@code interval} of one case. */
final class SeriesReader {
    @Limit("samples in the series of a scenario case")
    static final int MAX_SAMPLES = 200_000;

    private static final Duration DEFAULT_INTERVAL = Duration.ofMinutes(1);
    private static final Duration SHORTEST_INTERVAL = Duration.ofSeconds(1);
    private static final Duration LONGEST_INTERVAL = Duration.ofHours(8);

    /** A scraped sample is fresh for so many intervals. */
    private static final int FRESH_FOR = 3;

    private static final Pattern NAME = Pattern.compile("([^\\s{}]++)\\s*+(?:\\{(.*)})?");
    private static final String EXAMPLE = "http_requests_total{node=n1, code=500}: 0+10x60";

    private final ScenarioProblems problems;
    private final Map<String, Integer> lineByKey = new HashMap<>();
    private final List<ScenarioSeries> all = new ArrayList<>();
    private final TargetsReader scraped;
    private int samplesLeft = MAX_SAMPLES;

    SeriesReader(ScenarioProblems problems) {
        this.problems = problems;
        this.scraped = new TargetsReader(problems);
    }

    /** One scrape of all series for each interval in which any of them has a sample, up to the end of the case. */
    List<Scenario.TimedAction> scrapes(YamlNode.Mapping oneCase, Duration end) {
        Duration interval = interval(oneCase);
        List<String> keys = Stream.of("scraped", "series")
                .filter(key -> oneCase.get(key) != null)
                .toList();
        if (keys.isEmpty() && oneCase.get("interval") != null) {
            problems.missing(oneCase, "series", "lines such as " + EXAMPLE + ", or no interval");
        }
        for (String key : keys) {
            if (oneCase.get(key) instanceof YamlNode.Mapping lines
                    && !lines.entries().isEmpty()) {
                lines.entries().forEach((name, entry) -> read(key, name, entry, interval));
            } else {
                problems.expected(oneCase.get(key), key, "lines such as " + EXAMPLE);
            }
        }
        List<ScenarioTarget> targets = scraped.targets(oneCase, interval);
        int pages = targets.stream().mapToInt(ScenarioTarget::length).max().orElse(0);
        int longest = all.stream().mapToInt(one -> one.samples().size()).max().orElse(0);
        all.replaceAll(one -> one.missingUntil(longest + SeriesEnd.SCRAPES - 1));
        List<Scenario.TimedAction> scrapes = new ArrayList<>();
        List<ScenarioSeries> going = reaching(all, 0);
        for (int i = 0;
                (!going.isEmpty() || i < pages) && interval.multipliedBy(i).compareTo(end) <= 0;
                i++) {
            scrapes.add(new Scenario.TimedAction(
                    interval.multipliedBy(i),
                    oneCase.place(keys.get(0)).line(),
                    new Scenario.Scrape(going, targets, i)));
            going = reaching(going, i + 1);
        }
        return scrapes;
    }

    /** The series that have a sample in an interval; the same list if all have. */
    private static List<ScenarioSeries> reaching(List<ScenarioSeries> series, int interval) {
        List<ScenarioSeries> reaching =
                series.stream().filter(one -> one.samples().size() > interval).toList();
        return reaching.size() == series.size() ? series : reaching;
    }

    private Duration interval(YamlNode.Mapping oneCase) {
        YamlNode node = oneCase.get("interval");
        if (node == null) {
            return DEFAULT_INTERVAL;
        }
        try {
            Duration interval = Text.duration(String.valueOf(node.plain()));
            if (interval.compareTo(SHORTEST_INTERVAL) >= 0 && interval.compareTo(LONGEST_INTERVAL) <= 0) {
                return interval;
            }
            problems.expected(node, "interval", "1s to " + Text.duration(LONGEST_INTERVAL));
        } catch (IllegalArgumentException invalid) {
            problems.add(node.place(), "interval: " + invalid.getMessage(), "");
        }
        return DEFAULT_INTERVAL;
    }

    private void read(String key, String name, YamlNode.Entry entry, Duration interval) {
        if (!(entry.value() instanceof YamlNode.Scalar values) || values.text() == null) {
            problems.expected(entry.value(), key, "values such as 0+10x60");
            return;
        }
        SettingPlace place = entry.key();
        try {
            Matcher parts = NAME.matcher(name);
            if (!parts.matches()) {
                throw new IllegalArgumentException("found " + Text.quoted(name, 80) + "; write " + EXAMPLE);
            }
            String metric = parts.group(1);
            JsonObject written = labels(parts.group(2));
            Map<String, String> labels = key.equals("scraped") ? scraped.labels(metric, written, place) : null;
            if (labels != null) {
                written = new JsonObject(new TreeMap<String, Object>(labels))
                        .put("node", MappingSettings.DEFAULT.nodeOf(labels));
            }
            ScenarioMessage message = message(metric, written, interval);
            Integer first = lineByKey.putIfAbsent(((Reading) message.telemetry()).key(), place.line());
            if (first != null) {
                throw new IllegalArgumentException("line " + first + " has the same series; join their values");
            }
            place = values.place();
            List<Sample> samples = SeriesNotation.expand(values.text(), samplesLeft);
            samplesLeft -= samples.size();
            if (message.telemetry() instanceof HealthCheck || labels != null && metric.equals("up")) {
                samples.forEach(SeriesReader::checkResult);
            }
            if (labels == null) {
                all.add(new ScenarioSeries(Text.clean(name), CounterRate.isCounter(metric), message, samples));
            } else {
                scraped.add(new ScenarioTarget.Line(Text.clean(name), metric, labels, samples));
            }
        } catch (IllegalArgumentException invalid) {
            problems.add(place, key + ": " + Text.clean(invalid.getMessage()), "");
        }
    }

    private static void checkResult(Sample sample) {
        if (sample.kind() == Kind.VALUE && sample.value() != 0 && sample.value() != 1) {
            throw new IllegalArgumentException("found the result " + Text.number(sample.value())
                    + "; a check is 1 if it passes and 0 if it fails");
        }
    }

    private static JsonObject labels(String written) {
        JsonObject labels = new JsonObject();
        for (LabelMatcher label : MatcherList.parse(written == null ? "" : written)) {
            if (label.isRegex() || !label.isEqual() || labels.containsKey(label.name())) {
                throw new IllegalArgumentException("found " + label + "; give each label one value, as in code=500");
            }
            labels.put(label.name(), label.value());
        }
        return labels;
    }

    /** The reading that the API makes of a name and labels, so that the same is refused. */
    private static ScenarioMessage message(String name, JsonObject labels, Duration interval) {
        JsonObject json = new JsonObject().put("ttl", Text.duration(interval.multipliedBy(FRESH_FOR)));
        for (String field : List.of("node", "cluster")) {
            if (labels.containsKey(field)) {
                json.put(field, labels.remove(field));
            }
        }
        if (!json.containsKey("node")) {
            throw new IllegalArgumentException(name + " has no node; add the label, as in {node=n1}");
        }
        if (!name.equals(HealthCheck.TYPE)) {
            json.put("type", Metric.TYPE)
                    .put("name", CounterRate.isCounter(name) ? CounterRate.nameOf(name) : name)
                    .put("value", 0);
        } else if (labels.containsKey("check")) {
            json.put("type", name).put("check_name", labels.remove("check")).put("result", "pass");
        } else {
            throw new IllegalArgumentException("a check needs its name; write health_check{node=n1, check=http}");
        }
        return ScenarioMessage.of(json.put("labels", labels), ScenarioSimulator.BEGIN);
    }
}
