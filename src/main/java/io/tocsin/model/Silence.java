package io.tocsin.model;

import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A time in which receivers are not notified of the alerts that all matchers match.
 *
 * @param id a UUID
 * @param matchers at least one
 * @param startsAt its beginning
 * @param endsAt its end, later than the beginning
 * @param createdBy the person or program that created it
 * @param comment the reason; may be empty
 * @param updatedAt when it was created or ended by hand
 * @param accountMatchers those of the matchers that limit the account that created it; empty if it has none
 */
public record Silence(
        String id,
        List<LabelMatcher> matchers,
        Instant startsAt,
        Instant endsAt,
        String createdBy,
        String comment,
        Instant updatedAt,
        List<LabelMatcher> accountMatchers) {
    public Silence {
        matchers = List.copyOf(matchers);
        accountMatchers = List.copyOf(accountMatchers);
    }

    /** One without {@link #accountMatchers}. */
    public Silence(
            String id,
            List<LabelMatcher> matchers,
            Instant startsAt,
            Instant endsAt,
            String createdBy,
            String comment,
            Instant updatedAt) {
        this(id, matchers, startsAt, endsAt, createdBy, comment, updatedAt, List.of());
    }

    /** Whether it is in force at an instant. */
    public boolean active(Instant at) {
        return !at.isBefore(startsAt) && at.isBefore(endsAt);
    }

    /** {@code pending}, {@code active} or {@code expired}. */
    public String state(Instant at) {
        return active(at) ? "active" : at.isBefore(startsAt) ? "pending" : "expired";
    }

    /** The same, over from an instant on. */
    public Silence endedAt(Instant at) {
        return new Silence(
                id, matchers, startsAt.isAfter(at) ? at : startsAt, at, createdBy, comment, at, accountMatchers);
    }

    /** Its matchers in one line. */
    public String matchersText() {
        return matchers.stream().map(LabelMatcher::toString).collect(Collectors.joining(" "));
    }
}
