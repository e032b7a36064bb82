package io.tocsin.monitor.paging;

import io.tocsin.monitor.paging.Message.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/**
 * Rule 3: a page pays for one due notification of each other alert of its incident, while it is at least as severe, at most five minutes old
 * and unanswered.
 *
 * <p>The site's first step is due at 5:24, and that of its database at 5:45. The phone rings at 5:24 for both, and not again at 5:45. Neither
 * clock has moved, so the database's second step comes on time even if the site has recovered.
 *
 * <p>The first exception is here too. A certain consequence shares the first page of its cause at any age, and leaves its steps to that cause.
 */
final class Sharing {
    /** For how long a page pays for other alerts. */
    static final Duration SPAN = Duration.ofMinutes(5);

    private final Round round;
    private final Incidents incidents;

    Sharing(Round round, Incidents incidents) {
        this.round = round;
        this.incidents = incidents;
    }

    /**
     * Whether a page pays for what an alert owes to its receiver. One whose title the alert has outlasted never does, or the alert would be
     * released from it again at once.
     *
     * @param page the latest page of the incident that still asks for a response; null for none
     * @param due when the receiver was last due by the alert's own clock
     */
    boolean pays(Page page, TrackedAlert alert, Instant due) {
        if (page == null
                || alert.outlasted.contains(page.title)
                || page.rank.isBelow(alert.rank)
                || round.alert(page.title).rank.isBelow(alert.rank)) {
            return false;
        }
        LedgerEntry entry = alert.entry(page.receiver);
        boolean isFirst = entry.rank().isBelow(alert.rank);
        boolean hasOnlyRisen = isFirst && entry.rank() != Rank.NONE && !due.isAfter(entry.paidUpTo());
        boolean isUnspent = page.at.isAfter(entry.paidAt()) || hasOnlyRisen;
        boolean isRecent = !round.now.instant.isAfter(page.at.plus(SPAN));
        // the second message of an alert group stays loud, as its alerts are faults of their own
        boolean isEnough =
                page.hasNamed(alert) || !incidents.isOnlyGrouped(alert, page) || round.keepsIncidents(page.receiver);
        return isUnspent && isEnough && (isRecent || isFirst && showsACertainCause(page, alert));
    }

    private boolean showsACertainCause(Page page, TrackedAlert alert) {
        return incidents
                .certainCauses(alert)
                .anyMatch(cause -> page.ties.containsKey(cause.key) || page.title.equals(cause.key));
    }

    /** Adds an alert to a page that {@link #pays}. A person is told quietly of a critical alert that is no known part of it. */
    void share(Page page, TrackedAlert alert, Instant due) {
        if (round.keepsIncidents(page.receiver)) {
            round.send(page, Kind.NOTE, Map.of(alert.key, alert.rank));
        } else if (alert.rank == Rank.CRITICAL && !page.hasNamed(alert) && incidents.root(alert) == alert) {
            Map<String, Rank> names = new HashMap<>(page.names);
            names.put(alert.key, alert.rank);
            round.send(page, Kind.QUIET, names);
        }
        alert.ledger.put(page.receiver, LedgerEntry.paid(page, alert.rank, due));
        alert.titleTie = incidents.tie(alert, round.alert(page.title));
        page.tie(alert.key, alert.titleTie);
    }

    /** Whether an older, unanswered and certain cause takes the same steps anyway. The alert's own clock runs on meanwhile. */
    boolean leavesStepsToCause(TrackedAlert alert) {
        return incidents
                .certainCauses(alert)
                .anyMatch(cause -> cause.needsResponse()
                        && cause.failing
                        && !cause.clock.start().isAfter(alert.clock.start())
                        && cause.clock.pauses().isEmpty()
                        && cause.facts.rows().containsAll(alert.facts.rows()));
    }
}
