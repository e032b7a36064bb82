package io.tocsin.scenario;

import io.tocsin.bus.TelemetryJson;
import io.tocsin.model.Alert;
import io.tocsin.model.Reading;
import io.tocsin.model.Source;
import io.tocsin.model.Statistics;
import io.tocsin.model.Text;
import io.tocsin.model.Topology;
import io.tocsin.model.Trend;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Messages, facts and values in one short line without control characters. */
final class FactText {
    private static final int MAX_VALUE_LENGTH = 60;
    private static final Set<String> SHOWN_BEFORE =
            Set.of("type", "node", "timestamp", "ttl", "cluster", "received_at");

    private FactText() {}

    /** A message: type, node and cluster, then its other fields. */
    static String message(JsonObject json) {
        StringBuilder text = new StringBuilder(String.valueOf(json.getValue("type")));
        if (json.getValue("node") != null) {
            text.append(' ').append(json.getValue("node"));
        }
        if (json.getValue("cluster") != null && !"default".equals(json.getValue("cluster"))) {
            text.append(" of ").append(json.getValue("cluster"));
        }
        for (Map.Entry<String, Object> field : json) {
            Object value = field.getValue();
            if (!SHOWN_BEFORE.contains(field.getKey()) && value != null && !empty(value)) {
                text.append(' ').append(field.getKey()).append('=').append(value(value));
            }
        }
        return Text.clean(text.toString());
    }

    /** Each series with its first and last sample in some scrapes, from this one on. */
    static Stream<String> samples(Scenario.Scrape first, int count) {
        int from = first.interval();
        return Stream.concat(
                first.series().stream().map(series -> samples(series.name(), series.samples(), from, count)),
                first.targets().stream()
                        .flatMap(target -> target.lines().stream())
                        .filter(line -> from < line.samples().size())
                        .map(line -> samples(line.written(), line.samples(), from, count)));
    }

    private static String samples(String name, List<SeriesNotation.Sample> samples, int from, int count) {
        int last = Math.min(from + count, samples.size()) - 1;
        return name + ' ' + sample(samples.get(from)) + (last == from ? "" : " … " + sample(samples.get(last)));
    }

    private static String sample(SeriesNotation.Sample sample) {
        return switch (sample.kind()) {
            case VALUE -> Text.number(sample.value());
            case GAP -> "_";
            case STALE -> "stale";
        };
    }

    private static boolean empty(Object value) {
        return value instanceof JsonObject object && object.isEmpty()
                || value instanceof JsonArray array && array.isEmpty()
                || value instanceof Map<?, ?> map && map.isEmpty();
    }

    static String value(Object value) {
        if (value instanceof Double number) {
            return Text.number(number);
        }
        if (value instanceof JsonArray list) {
            return value(list.getList());
        }
        return Text.cut(Text.clean(String.valueOf(value)), MAX_VALUE_LENGTH);
    }

    /** A fact that a rule matched. */
    static String fact(Instant begin, Object fact) {
        if (fact instanceof Reading reading) {
            return reading(begin, reading);
        } else if (fact instanceof Trend trend) {
            return "trend of " + trend.metric() + ' ' + trend.subject() + ": now " + Text.number(trend.value())
                    + ", mean "
                    + Text.number(trend.mean()) + ", " + Text.number(trend.slopePerMinute()) + " a minute, baseline "
                    + Text.number(trend.baselineMean());
        } else if (fact instanceof Statistics statistics) {
            return Text.clean(statistics + (statistics.fresh() ? "" : " (no longer fresh)"));
        } else if (fact instanceof Source source) {
            return source(begin, source.name(), source.lastSeen(), source.silent());
        } else if (fact instanceof Topology topology) {
            return "topology " + topology.nodes() + ", quorum " + topology.quorum();
        } else if (fact instanceof Alert alert) {
            return "alert " + alert.alertType() + ' ' + alert.subject() + ", "
                    + alert.state().wire();
        }
        return value(fact);
    }

    static String reading(Instant begin, Reading reading) {
        return message(TelemetryJson.encode(reading)) + " (" + at(begin, reading.receivedAt())
                + (reading.fresh() ? ")" : ", no longer fresh)");
    }

    static String source(Instant begin, String name, Instant lastSeen, boolean silent) {
        return "source " + name + ", last seen " + at(begin, lastSeen) + (silent ? ", silent" : "");
    }

    /** The time since the beginning of the case. */
    static String at(Instant begin, Instant instant) {
        return instant == null ? "never" : Text.duration(Duration.between(begin, instant));
    }

    /** An expected item: the fields that it names. */
    static String item(Map<String, Object> item) {
        return item.entrySet().stream()
                .map(field -> field.getKey() + '=' + value(field.getValue()))
                .collect(Collectors.joining(" "));
    }
}
