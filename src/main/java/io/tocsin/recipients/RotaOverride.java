package io.tocsin.recipients;

import java.time.Instant;

/**
 * A time in which another person is on call than the rota says.
 *
 * @param id a UUID
 * @param rota the name of the rota
 * @param person who is on call instead
 * @param startsAt its beginning
 * @param endsAt its end
 * @param createdBy who entered it
 * @param updatedAt when it was created or ended by hand; of several at one time the latest counts
 */
public record RotaOverride(
        String id, String rota, String person, Instant startsAt, Instant endsAt, String createdBy, Instant updatedAt) {
    /** Whether it is in force at an instant. */
    public boolean active(Instant at) {
        return !at.isBefore(startsAt) && at.isBefore(endsAt);
    }

    /** The same, over from an instant on. */
    public RotaOverride endedAt(Instant at) {
        return new RotaOverride(id, rota, person, startsAt.isAfter(at) ? at : startsAt, at, createdBy, at);
    }
}
