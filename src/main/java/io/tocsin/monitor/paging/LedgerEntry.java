package io.tocsin.monitor.paging;

import java.time.Instant;

/**
 * What one receiver was last told of one alert.
 *
 * @param page the page with whose end it is told of the end of the alert; null for none
 * @param rank the severity at which it was paged; {@link Rank#NONE} if its last word was no page
 * @param paidUpTo the latest due time that a page has paid for
 * @param paidAt when that page was sent, which pays for nothing further of this alert
 * @param owedSince since when a page has been owed; null if none is
 */
record LedgerEntry(Page page, Rank rank, Instant paidUpTo, Instant paidAt, Instant owedSince) {
    /** Of a receiver that has never heard of the alert. */
    static final LedgerEntry UNTOLD = new LedgerEntry(null, Rank.NONE, OwnClock.FIRST, Instant.MIN, null);

    /** After a page has paid for what was due at a time. */
    static LedgerEntry paid(Page page, Rank rank, Instant due) {
        return new LedgerEntry(page, rank, due, page.at, null);
    }

    LedgerEntry withPage(Page other) {
        return new LedgerEntry(other, rank, paidUpTo, paidAt, owedSince);
    }

    LedgerEntry withRank(Rank other) {
        return new LedgerEntry(page, other, paidUpTo, paidAt, owedSince);
    }

    LedgerEntry withOwedSince(Instant other) {
        return new LedgerEntry(page, rank, paidUpTo, paidAt, other);
    }
}
