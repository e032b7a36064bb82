package io.tocsin.record;

import io.tocsin.model.LatencyMetric;
import io.tocsin.model.Limit;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import io.tocsin.model.ThroughputMetric;
import io.tocsin.model.Timing;
import io.tocsin.sources.SeriesEnd;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names the readings that an excerpt is to have.
 *
 * @param metrics names of metrics; a {@code *} at the beginning or the end of one stands for any text
 * @param types types of telemetry of which all is wanted, such as {@code health_check}
 */
public record ReadingSelection(Set<String> metrics, Set<String> types) {
    @Limit("metrics that the request for an excerpt names")
    public static final int MAX_METRICS = 200;

    /** The messages that end series or nodes, and with them their alerts. */
    private static final Set<String> ENDING = Set.of(
            SeriesEnd.TYPE,
            SystemState.NODE_GONE,
            SystemState.SERIES_GONE,
            SystemState.RESULT_GONE,
            SystemState.FORMER_NODE,
            SystemState.NO_OPERATIONS);

    /** Copies the sets. */
    public ReadingSelection {
        metrics = Set.copyOf(metrics);
        types = Set.copyOf(types);
    }

    /** Whether the plain metrics of a name are wanted. */
    public boolean hasMetric(String name) {
        return types.contains(Metric.TYPE) || isNamed(name);
    }

    /** Whether a message is wanted, or may make or end a series that is. */
    public boolean includes(Telemetry one) {
        if (one instanceof Reading reading) {
            return types.contains(one.type()) || reading.metric() != null && isNamed(reading.metric());
        }
        return one instanceof Timing
                ? needsTimings()
                : one instanceof SystemState state && ENDING.contains(state.snapshotType());
    }

    private boolean needsTimings() {
        return Stream.concat(types.stream(), metrics.stream())
                .anyMatch(name -> name.equals("*")
                        || name.startsWith(LatencyMetric.TYPE)
                        || name.startsWith(ThroughputMetric.TYPE));
    }

    private boolean isNamed(String name) {
        for (String wanted : metrics) {
            if (fits(wanted, name)) {
                return true;
            }
        }
        return false;
    }

    private static boolean fits(String wanted, String name) {
        if (!wanted.startsWith("*")) {
            return wanted.endsWith("*") ? name.regionMatches(0, wanted, 0, wanted.length() - 1) : wanted.equals(name);
        }
        String rest = wanted.substring(1);
        return rest.endsWith("*") ? name.contains(rest.substring(0, rest.length() - 1)) : name.endsWith(rest);
    }

    /** Whether it names all that another one does. */
    public boolean covers(ReadingSelection other) {
        return metrics.containsAll(other.metrics) && types.containsAll(other.types);
    }

    /** The form in which members send it to each other. */
    public JsonObject json() {
        return JsonObject.of(
                "metrics", new JsonArray(List.copyOf(metrics)), "types", new JsonArray(List.copyOf(types)));
    }

    /** Reads {@link #json}. */
    public static ReadingSelection of(JsonObject json) {
        return new ReadingSelection(texts(json.getJsonArray("metrics")), texts(json.getJsonArray("types")));
    }

    static Set<String> texts(JsonArray array) {
        return array.stream().map(String.class::cast).collect(Collectors.toSet());
    }
}
