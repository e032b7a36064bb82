package io.tocsin.scenario;

import io.tocsin.model.Text;
import io.tocsin.platform.settings.YamlNode;
import io.tocsin.scenario.SeriesNotation.Kind;
import io.tocsin.scenario.SeriesNotation.Sample;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Reads the key {@code readings} of one case: messages that are sent again and again, each time with other numbers. */
final class ReadingsReader {
    private static final Set<String> KEYS = ScenarioReader.ordered("send", "from", "until", "step", "values");
    private static final String EXAMPLE =
            "{send: {type: metric, node: n1, name: load}, from: 0s, step: 15s, values: {value: 1 2 9x20}}";

    private final ScenarioProblems problems;
    private final Instant begin;
    private final Map<Duration, List<ScenarioMessage>> byTime = new TreeMap<>();
    private int samplesLeft = SeriesReader.MAX_SAMPLES;

    ReadingsReader(ScenarioProblems problems, Instant begin) {
        this.problems = problems;
        this.begin = begin;
    }

    /** One batch for each instant that has messages, up to the end of the case. */
    List<Scenario.TimedAction> sends(YamlNode.Mapping oneCase, Duration end) {
        YamlNode node = oneCase.get("readings");
        if (node == null) {
            return List.of();
        }
        if (!(node instanceof YamlNode.Sequence list) || list.items().isEmpty()) {
            problems.expected(node, "readings", "a list of items such as " + EXAMPLE);
            return List.of();
        }
        for (YamlNode item : list.items()) {
            if (item instanceof YamlNode.Mapping keys && keys.get("send") instanceof YamlNode.Mapping message) {
                read(keys, message, end);
            } else {
                problems.expected(item, "an item of readings", EXAMPLE);
            }
        }
        int line = oneCase.place("readings").line();
        List<Scenario.TimedAction> sends = new ArrayList<>();
        byTime.forEach((at, messages) -> sends.add(new Scenario.TimedAction(at, line, new Scenario.Send(messages))));
        return sends;
    }

    private void read(YamlNode.Mapping keys, YamlNode.Mapping message, Duration end) {
        problems.unknownKeys(keys, KEYS);
        Map<String, List<Sample>> values = values(keys.get("values"));
        int count = values.values().stream().mapToInt(List::size).findFirst().orElse(1);
        Duration until = TimelineReader.duration(problems, keys, "until", false);
        Duration from = TimelineReader.duration(problems, keys, "from", true);
        Duration step = TimelineReader.duration(problems, keys, "step", count > 1 || until != null);
        if (step != null && step.isZero()) {
            problems.expected(keys.get("step"), "step", "more than 0s");
            return;
        }
        if (from == null || step == null && (count > 1 || until != null)) {
            return;
        }
        if (from.compareTo(end) > 0) {
            problems.expected(keys.get("from"), "from", "a time up to the end of the case, " + Text.duration(end));
        }
        count = until == null ? count : repetitions(keys, until.minus(from), step);
        Duration at = from;
        for (int i = 0; i < count && at.compareTo(end) <= 0; i++, at = step == null ? at : at.plus(step)) {
            JsonObject json = filled(message, values, i);
            try {
                if (json != null) {
                    ScenarioMessage decoded = ScenarioMessage.of(json, begin.plus(at));
                    byTime.computeIfAbsent(at, any -> new ArrayList<>()).add(decoded);
                }
            } catch (IllegalArgumentException rejected) {
                TimelineReader.rejected(problems, message, rejected.getMessage());
                return;
            }
        }
    }

    /** How often a message without values is sent; 0, after reporting why, if that is invalid. */
    private int repetitions(YamlNode.Mapping keys, Duration time, Duration step) {
        long count = time.dividedBy(step) + 1;
        if (keys.get("values") != null) {
            problems.add(keys.place("until"), "until: cannot be combined with values", "they end with their last one");
        } else if (time.isNegative() || count > samplesLeft) {
            problems.expected(keys.get("until"), "until", "a time that is 0 to " + samplesLeft + " steps after from");
        } else {
            samplesLeft -= (int) count;
            return (int) count;
        }
        return 0;
    }

    /** The message with its numbers of one step; null if that step is a gap. */
    private static JsonObject filled(YamlNode.Mapping message, Map<String, List<Sample>> values, int step) {
        JsonObject json = new JsonObject(message.plain());
        for (Map.Entry<String, List<Sample>> field : values.entrySet()) {
            Sample sample = field.getValue().get(step);
            if (sample.kind() != Kind.VALUE) {
                return null;
            }
            long whole = (long) sample.value();
            json.put(field.getKey(), whole == sample.value() ? (Object) whole : (Object) sample.value());
        }
        return json;
    }

    /** The samples by field, the same number for each; none, after reporting why, if they are invalid. */
    private Map<String, List<Sample>> values(YamlNode node) {
        if (!(node instanceof YamlNode.Mapping fields)) {
            if (node != null) {
                problems.expected(node, "values", "fields of the message, such as {value: 1 2 9x20}");
            }
            return Map.of();
        }
        Map<String, List<Sample>> values = new LinkedHashMap<>();
        int count = 0;
        for (String field : fields.entries().keySet()) {
            String path = "values." + Text.clean(field);
            if (!(fields.get(field) instanceof YamlNode.Scalar written) || written.text() == null) {
                problems.expected(fields.get(field), path, "values such as 1 2 9x20");
                return Map.of();
            }
            try {
                List<Sample> samples = SeriesNotation.expand(
                        written.text(), values.isEmpty() ? samplesLeft : SeriesReader.MAX_SAMPLES);
                if (samples.contains(Sample.STALE)) {
                    throw new IllegalArgumentException(
                            "stale is for series only; write _ for a step without a message");
                }
                if (!values.isEmpty() && samples.size() != count) {
                    throw new IllegalArgumentException(
                            "has " + Text.counted(samples.size(), "value") + ", and the field before it has " + count);
                }
                count = samples.size();
                values.put(field, samples);
            } catch (IllegalArgumentException invalid) {
                problems.add(written.place(), path + ": " + Text.clean(invalid.getMessage()), "");
                return Map.of();
            }
        }
        samplesLeft -= count;
        return values;
    }
}
