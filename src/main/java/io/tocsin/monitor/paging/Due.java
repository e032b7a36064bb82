package io.tocsin.monitor.paging;

import java.time.Instant;

/**
 * The latest thing that an alert owes to a receiver.
 *
 * @param at when it fell due; {@link OwnClock#FIRST} for the first notification
 */
record Due(Instant at, Message.Occasion occasion) {
    static Due of(Instant at) {
        return new Due(at, at.equals(OwnClock.FIRST) ? Message.Occasion.NEWS : Message.Occasion.STEP);
    }

    Due later(Due other) {
        return other.at.isAfter(at) ? other : this;
    }
}
