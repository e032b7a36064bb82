package io.tocsin.collect.checkin;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** The response of {@code GET /api/v1/checkins}: the worst job first, then by name. */
public record CheckInsResponse(List<Job> checkins) {
    /**
     * A job that checks in. An instant or figure that it does not have is null.
     *
     * @param times when it is expected, in words
     * @param parameters those of its calls that are in force
     * @param run how long its last successful run took
     */
    public record Job(
            String name,
            CheckInState.Kind state,
            String message,
            String times,
            JsonObject parameters,
            String node,
            String cluster,
            Map<String, String> labels,
            boolean configured,
            Instant beganAt,
            Instant endedAt,
            Instant succeededAt,
            Integer exitCode,
            @JsonProperty("run_ms") Duration run,
            Instant dueAt,
            Instant deadline,
            Instant silencedUntil,
            String output) {}

    /** The response of {@code POST /api/v1/checkins/{id}/token}. */
    public record JobToken(String name, String token) {}
}
