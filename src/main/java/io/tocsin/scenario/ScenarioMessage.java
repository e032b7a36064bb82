package io.tocsin.scenario;

import io.tocsin.bus.Decoded;
import io.tocsin.bus.Limits;
import io.tocsin.bus.TelemetryJson;
import io.tocsin.model.Head;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.Reading;
import io.tocsin.model.Telemetry;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A message of a scenario, decoded once and sent at many times.
 *
 * @param json as written, without {@code info_labels}
 * @param telemetry as decoded
 * @param stamped whether it has a timestamp of its own
 */
record ScenarioMessage(JsonObject json, Telemetry telemetry, boolean stamped) {
    /**
     * Decodes a message.
     *
     * @param first when it is first sent
     * @throws IllegalArgumentException with the API's error if Tocsin rejects the message
     */
    static ScenarioMessage of(JsonObject written, Instant first) {
        JsonObject json = written.copy();
        Set<String> infoLabels = infoLabels(json.remove("info_labels"));
        Decoded decoded = TelemetryJson.decode(json, first, limits(infoLabels));
        if (!decoded.rejected().isEmpty()) {
            throw new IllegalArgumentException(decoded.rejected().get(0).error());
        }
        Telemetry message = decoded.accepted().get(0);
        // the decoder keeps only the names of labels, and this mark is none
        if (message instanceof LatencyMetric latency && infoLabels.contains(Head.UNAWAITED)) {
            message = latency.with(latency.head().without(infoLabels));
        }
        return new ScenarioMessage(json, message, json.getValue("timestamp") != null);
    }

    /** The labels that distinguish no series, as those of a scrape target do not for its check. */
    private static Set<String> infoLabels(Object written) {
        if (written == null) {
            return Set.of();
        }
        if (written instanceof JsonArray names && names.stream().allMatch(String.class::isInstance)) {
            return names.stream().map(String.class::cast).collect(Collectors.toSet());
        }
        throw new IllegalArgumentException("info_labels: expected a list of names such as [job, instance]");
    }

    private static Limits limits(Set<String> infoLabels) {
        return new Limits(Limits.DEFAULT.maxMessages(), Limits.DEFAULT.defaultTtl(), infoLabels);
    }

    /** The same message received at another time. */
    Telemetry at(Instant now) {
        Head head = telemetry.head();
        if (now.equals(head.receivedAt())) {
            return telemetry;
        }
        if (telemetry instanceof Reading reading) {
            return reading.with(new Head(
                    head.cluster(),
                    head.node(),
                    stamped ? head.timestamp() : now,
                    now,
                    head.labels(),
                    head.ttl(),
                    true,
                    head.key(),
                    head.infoLabels()));
        }
        return TelemetryJson.decode(json, now, limits(head.infoLabels()))
                .accepted()
                .get(0);
    }
}
