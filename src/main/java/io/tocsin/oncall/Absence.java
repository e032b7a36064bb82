package io.tocsin.oncall;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.tocsin.platform.json.Required;
import java.time.Instant;

/**
 * A time in which a person is away, and is passed over as long as somebody else can be notified. The store,
 * recordings and the API have the same JSON of it.
 *
 * @param from its first instant
 * @param until the first instant after it; equal to {@code from} if it was ended before it began
 * @param createdBy who has entered it
 */
public record Absence(
        String id,
        String person,
        @Required @JsonProperty("starts_at") Instant from,
        @Required @JsonProperty("ends_at") Instant until,
        String createdBy) {
    /** Whether it lasts at an instant. */
    public boolean includes(Instant at) {
        return !at.isBefore(from) && at.isBefore(until);
    }

    /** Whether it has an instant in common with a time that does not include its end. */
    public boolean overlaps(Instant start, Instant end) {
        return from.isBefore(until) && from.isBefore(end) && start.isBefore(until);
    }

    /** The same, ended at an instant before its planned end. */
    public Absence endedAt(Instant now) {
        return new Absence(id, person, from.isBefore(now) ? from : now, now, createdBy);
    }
}
