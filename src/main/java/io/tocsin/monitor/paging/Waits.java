package io.tocsin.monitor.paging;

import io.tocsin.monitor.paging.AlertFacts.Certainty;
import java.time.Duration;
import java.time.Instant;

/**
 * Rule 6: a page that is owed waits for three things only.
 *
 * <pre>
 * wait                 until                                      so that
 * -------------------  -----------------------------------------  ------------------------------------------
 * for a pending cause  30 s after the firing, 5 min if not        one page names the cause and its effect
 *                      critical
 * after a repair       the alert's time to recover is over        what drains by itself wakes nobody
 * for an alert group   the group's interval after its last page   thirty full disks are not thirty messages
 * </pre>
 *
 * Together they postpone nothing by more than five minutes, or by more than the longest wait that a rule or a row has configured. That counts
 * from when the page was first owed, so a cause that flaps cannot renew it.
 */
final class Waits {
    private static final Duration LONGEST = Duration.ofMinutes(5);
    private static final Duration CRITICAL_FOR_CAUSE = Duration.ofSeconds(30);

    private final Round round;
    private final Incidents incidents;

    Waits(Round round, Incidents incidents) {
        this.round = round;
        this.incidents = incidents;
    }

    /**
     * Whether the page that an alert owes to a receiver waits.
     *
     * @param latest the receiver's latest page of the incident that still asks for a response; null for none
     */
    boolean holdBack(TrackedAlert alert, LedgerEntry entry, Page latest) {
        boolean isFirst = entry.rank().isBelow(alert.rank);
        return isFirst && (waitsForCause(alert, entry) || waitsForGroup(alert, entry, latest))
                || alert.ties()
                        // whoever has heard nothing is spared only once the others have read of the repair
                        .filter(tie -> tie.recovery() != null
                                && !(isFirst && round.alert(tie.title()).isOpen()))
                        .anyMatch(tie -> Release.recoveryEnds(alert, tie, round)
                                .filter(end -> lasts(end, tie.recovery(), entry))
                                .isPresent());
    }

    private boolean waitsForCause(TrackedAlert alert, LedgerEntry entry) {
        Duration length = alert.rank == Rank.CRITICAL ? CRITICAL_FOR_CAUSE : LONGEST;
        return incidents.chain(alert, Certainty.LIKELY).stream()
                        .flatMap(one -> one.links().stream())
                        .anyMatch(link ->
                                link.awaited() && round.alert(link.cause()).isPending())
                && lasts(alert.fired.plus(length), length, entry);
    }

    private boolean waitsForGroup(TrackedAlert alert, LedgerEntry entry, Page latest) {
        if (latest == null || !incidents.isOnlyGrouped(alert, latest)) {
            return false;
        }
        AlertFacts.Group group = alert.facts.group();
        Duration length = group == null ? Duration.ZERO : group.waits().getOrDefault(latest.receiver, Duration.ZERO);
        return lasts(latest.at.plus(length), length, entry);
    }

    private boolean lasts(Instant end, Duration length, LedgerEntry entry) {
        Instant limit = entry.owedSince().plus(length.compareTo(LONGEST) > 0 ? length : LONGEST);
        return !round.now.hasReached(end) && !round.now.hasReached(limit);
    }
}
