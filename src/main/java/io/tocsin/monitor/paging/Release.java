package io.tocsin.monitor.paging;

import io.tocsin.monitor.paging.AlertFacts.Link;
import java.time.Instant;
import java.util.Optional;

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
        if (alert.failing && alert.titleTie == null) {
            alert.links().stream()
                    .map(Link::cause)
                    .filter(cause -> !round.alert(cause).failing)
                    .forEach(alert.outlasted::add);
        }
        alert.outlasted.removeIf(cause -> !round.alert(cause).isOpen());
    }

    /** Takes its page and its response from an alert whose time to recover is over. */
    static void ifDue(TrackedAlert alert, Round round) {
        if (alert.failing
                && recoveryEnds(alert, round).filter(round.now::hasReached).isPresent()) {
            alert.outlasted.add(alert.titleTie.title());
            alert.titleTie = null;
            alert.forgetPages();
            if (alert.cover != null) {
                alert.uncover(round.now.instant);
            }
        }
    }

    /** Until when an alert may outlast its title; empty if it has none, or that still fails. */
    static Optional<Instant> recoveryEnds(TrackedAlert alert, Round round) {
        return Optional.ofNullable(alert.titleTie)
                .map(tie -> round.alert(tie.title()))
                .filter(title -> !title.failing)
                // while the title is open and may fail again, each return of the alert gets the whole time
                .map(title -> title.isOpen()
                        ? Now.later(title.failingChangedAt, alert.failingChangedAt)
                        : title.failingChangedAt)
                .map(repaired -> repaired.plus(alert.titleTie.recovery()));
    }
}
