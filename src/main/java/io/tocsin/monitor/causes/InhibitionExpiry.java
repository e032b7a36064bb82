package io.tocsin.monitor.causes;

import io.tocsin.model.Alert;
import io.tocsin.model.Posting;
import io.tocsin.monitor.alert.Deadlines;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.tracking.StoredAlert;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides whether the source of an inhibition still holds a target back after its sender has stopped repeating it. The source
 * stays open, as nothing says that it has ended, but it must not hide what another sender reports.
 *
 * <p>The targets of the same dead sender stay inhibited. They expire a little earlier or later than the source, so a target that
 * is due to be repeated counts only once it has been repeated after the source's expiry.
 */
public final class InhibitionExpiry {
    /** A repetition changes nothing of its alert, so the targets that wait for one are looked at again at this interval. */
    private static final Duration REVIEW_EVERY = Duration.ofSeconds(15);

    private final AlertEvidence evidence;
    private Set<String> waiting = new TreeSet<>();
    private Instant nextReview;

    public InhibitionExpiry(AlertEvidence evidence) {
        this.evidence = evidence;
    }

    /** Whether a stale source no longer inhibits a target. If time may change the answer, the target becomes {@link #due}. */
    boolean hasExpired(StoredAlert source, StoredAlert target, Instant now) {
        Alert alert = target.alert();
        if (alert.suppression() == null
                && alert.firedAt() != null
                && alert.firedAt().isBefore(now)) {
            // neither a restart nor the loss of its own sender may stop the escalation of a target that was released
            return true;
        }
        Instant expiry = evidence.expiry(source);
        if (now.isBefore(expiry)) {
            review(alert, expiry);
            return false;
        }
        if (alert.stale()) {
            return false;
        }
        boolean isRepeated = AlertEvidence.facts(target).stream()
                .anyMatch(fact -> !Posting.sendersOf(fact).isEmpty());
        if (!isRepeated || evidence.confirmedSince(target, expiry, Duration.ZERO)) {
            return true;
        }
        review(alert, now.plus(REVIEW_EVERY));
        return false;
    }

    private void review(Alert target, Instant at) {
        waiting.add(target.id());
        nextReview = Deadlines.earliest(nextReview, at);
    }

    /** When {@link #due} has to be called next; null if no target waits. */
    public Instant nextReview() {
        return nextReview;
    }

    /** The ids of the targets that have to be compared with their sources again. */
    public Set<String> due(Instant now) {
        if (nextReview == null || nextReview.isAfter(now)) {
            return Set.of();
        }
        Set<String> due = waiting;
        waiting = new TreeSet<>();
        nextReview = null;
        return due;
    }
}
