package io.tocsin.silence;

import io.tocsin.labels.LabelMatcher;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A time in which receivers are not notified of the alerts that all matchers match.
 *
 * @param id a UUID
 * @param matchers at least one
 * @param startsAt its beginning
 * @param endsAt its end, later than the beginning
 * @param createdBy the person or program that created it, or has edited it last
 * @param comment the reason; may be empty
 * @param updatedAt when it was created, edited or ended by hand
 * @param accountMatchers those of the matchers that limit the account that created it; empty if it has none
 * @param createdAt when it was created. That decides what it covers of an outage, so an edit leaves it as it is
 * @param earlyEnd null unless it was ended by hand
 */
public record Silence(
        String id,
        List<LabelMatcher> matchers,
        Instant startsAt,
        Instant endsAt,
        String createdBy,
        String comment,
        Instant updatedAt,
        List<LabelMatcher> accountMatchers,
        Instant createdAt,
        EarlyEnd earlyEnd) {
    /**
     * Who has ended a silence by hand, and the times that it had until then.
     *
     * @param by null if the request has named nobody
     */
    public record EarlyEnd(String by, Instant plannedStart, Instant plannedEnd) {}

    public Silence {
        matchers = List.copyOf(matchers);
        accountMatchers = List.copyOf(accountMatchers);
    }

    /** Whether it is in force at an instant. */
    public boolean active(Instant at) {
        return !at.isBefore(startsAt) && at.isBefore(endsAt);
    }

    /** {@code pending}, {@code active} or {@code expired}. */
    public String state(Instant at) {
        return active(at) ? "active" : at.isBefore(startsAt) ? "pending" : "expired";
    }

    /** The same, ended by a person or program; null for an unknown one. */
    public Silence endedBy(String by, Instant at) {
        return new Silence(
                id,
                matchers,
                startsAt.isAfter(at) ? at : startsAt,
                at,
                createdBy,
                comment,
                changedAt(at),
                accountMatchers,
                createdAt,
                new EarlyEnd(by, startsAt, endsAt));
    }

    /** Whether another one has the same matchers, in any order. */
    public boolean matchesAs(Silence other) {
        return Set.copyOf(matchers).equals(Set.copyOf(other.matchers));
    }

    /** The same with the times, the author and the comment of a new one that {@link #matchesAs} it. If it has begun, it keeps its beginning. */
    public Silence editedTo(Silence next) {
        return new Silence(
                id,
                matchers,
                active(next.createdAt) ? startsAt : next.startsAt,
                next.endsAt,
                next.createdBy,
                next.comment,
                changedAt(next.createdAt),
                next.accountMatchers.isEmpty() ? accountMatchers : next.accountMatchers,
                createdAt,
                null);
    }

    /** The store keeps the later of two versions, and the clock of another member may be ahead. */
    private Instant changedAt(Instant now) {
        return now.isBefore(updatedAt) ? updatedAt : now;
    }

    /** Its matchers in one line. */
    public String matchersText() {
        return matchers.stream().map(LabelMatcher::toString).collect(Collectors.joining(" "));
    }
}
