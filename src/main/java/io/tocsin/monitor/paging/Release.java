package io.tocsin.monitor.paging;

import io.tocsin.monitor.paging.AlertFacts.Link;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Rule 5: an alert that outlasts the title of its page is released.
 *
 * <p>A page says that the database is down and the site fails with it, and somebody acknowledges that. The database is back at 3:08. If the
 * site still fails after its time to recover, it is a fault of its own: it loses the page and the acknowledgement, and rings. A cause that flaps
 * counts as gone while its readings are normal.
 */
final class Release {
    private Release() {}

    /** Notes the causes that an alert has outlasted without a page: it fails while they do not, so it is a fault of its own. */
    static void partFromCalmCauses(TrackedAlert alert, Round round) {
        if (alert.isConfirmed() && alert.ties().findAny().isEmpty()) {
            alert.links().stream()
                    .map(Link::cause)
                    .filter(cause -> !round.alert(cause).failing)
                    .forEach(alert.outlasted::add);
        }
        alert.outlasted.removeIf(cause -> !round.alert(cause).isOpen());
    }

    /** Takes from an alert the pages and the response under each title after which its time to recover is over. */
    static void ifDue(TrackedAlert alert, Round round) {
        Set<String> titles = alert.ties()
                .filter(tie -> isDue(alert, tie, round))
                .map(Tie::title)
                .collect(Collectors.toSet());
        Predicate<List<Tie>> isOutlasted = ties -> ties.stream().map(Tie::title).anyMatch(titles::contains);
        alert.outlasted.addAll(titles);
        alert.ledger.replaceAll((_, entry) -> isOutlasted.test(alert.ties(entry)) ? entry.withRank(Rank.NONE) : entry);
        if (alert.cover != null && isOutlasted.test(alert.cover.ties())) {
            alert.uncover(round.now.instant);
        }
    }

    /** Whether an alert still fails after its time to recover from a title. */
    static boolean isDue(TrackedAlert alert, Tie tie, Round round) {
        return alert.isConfirmed()
                && recoveryEnds(alert, tie, round).filter(round.now::hasReached).isPresent();
    }

    /** Until when an alert may outlast a title; empty if that still fails. */
    static Optional<Instant> recoveryEnds(TrackedAlert alert, Tie tie, Round round) {
        TrackedAlert title = round.alert(tie.title());
        if (tie.recovery() == null) {
            return title.isOpen() ? Optional.empty() : Optional.of(title.failingChangedAt);
        }
        // while the title is open and may fail again, each return of the alert gets the whole time
        Instant repaired =
                title.isOpen() ? Now.later(title.failingChangedAt, alert.failingChangedAt) : title.failingChangedAt;
        return title.failing ? Optional.empty() : Optional.of(repaired.plus(tie.recovery()));
    }
}
