package io.tocsin.monitor.paging;

import io.tocsin.monitor.paging.Message.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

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
        boolean isRecent = !round.now.instant.isAfter(page.repeatedAt.plus(SPAN));
        // the second message of an alert group stays loud, as its alerts are faults of their own, and so does a step
        boolean isEnough = page.hasNamed(alert)
                || round.keepsIncidents(page.receiver)
                || !incidents.isOnlyGrouped(alert, page)
                        && (due.equals(OwnClock.FIRST) || showsACertainCause(page, alert));
        return isUnspent && isEnough && (isRecent || isFirst && showsACertainCause(page, alert));
    }

    private boolean showsACertainCause(Page page, TrackedAlert alert) {
        return incidents
                .certainCauses(alert)
                .anyMatch(cause -> page.ties.containsKey(cause.key) || page.title.equals(cause.key));
    }

    /** Notes under which alerts a page shows one. Those that ask nobody for a response do not count, nor those that it has outlasted. */
    void list(Page page, TrackedAlert alert) {
        page.headings.put(
                alert.key,
                alert.isPendingAt(round.alert(page.title).rank)
                                        && !incidents.of(alert).equals(incidents.of(round.alert(page.title)))
                                || alert.isPending()
                        ? page.title
                        : incidents.heading(alert, page));
        page.ties.put(
                alert.key,
                incidents.ties(alert, round.alert(page.title)).stream()
                        .filter(tie -> round.alert(tie.title()).needsResponse())
                        .filter(tie -> !Release.isDue(alert, tie, round))
                        .toList());
    }

    /**
     * Adds an alert to a page that {@link #pays}. A critical one is told quietly, unless the page has shown a cause of it that is no guess. Say
     * that one server has paged, and 299 follow. That is one quiet message about the outage.
     */
    void share(Page page, TrackedAlert alert, Instant due) {
        alert.ledger.put(page.receiver, LedgerEntry.paid(page, alert.rank, due));
        list(page, alert);
        Kind kind = round.keepsIncidents(page.receiver) ? Kind.NOTE : Kind.QUIET;
        List<TrackedAlert> causes = incidents.recentCauses(alert, AlertFacts.Certainty.WAVE);
        if (alert.rank == Rank.CRITICAL
                && causes.stream()
                        .noneMatch(one -> page.hasShown(one)
                                && (one != alert || !page.title.equals(one.key) || page.hasNamed(one)))) {
            TrackedAlert root = causes.reversed().stream()
                    .filter(TrackedAlert::needsResponse)
                    .findFirst()
                    .orElseThrow();
            Map<String, Rank> names = new HashMap<>();
            incidents.around(alert).stream()
                    .filter(one -> one.needsResponse() && isAtOrBelowOwn(one, root, page.receiver))
                    .forEach(one -> names.put(one.key, one.rank));
            names.keySet().forEach(key -> list(page, round.alert(key)));
            page.toldQuietly.add(root.key);
            page.toldQuietly.addAll(names.keySet());
            Map<String, String> headings = names.keySet().stream().collect(Collectors.toMap(key -> key, _ -> root.key));
            round.send(new Message(
                    round.now.instant, page, kind, Message.Occasion.NEWS, root.key, names, headings, Set.of()));
        } else if (kind == Kind.NOTE) {
            round.send(page, kind, Message.Occasion.NEWS, Map.of(alert.key, alert.rank));
        }
    }

    /** Whether an alert is in the tree of a root, and is routed to a receiver or follows one that is. */
    private boolean isAtOrBelowOwn(TrackedAlert alert, TrackedAlert root, String receiver) {
        return incidents.chain(alert, AlertFacts.Certainty.WAVE).contains(root)
                && incidents.chain(alert, AlertFacts.Certainty.WAVE).stream()
                        .anyMatch(one -> round.receivers(one).contains(receiver));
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
