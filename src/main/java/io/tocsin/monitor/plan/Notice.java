package io.tocsin.monitor.plan;

import io.tocsin.model.Ack;
import io.tocsin.store.outbox.DeliveryPlan;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Circumstance;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a planner wants one receiver to hear. It has no due time: {@link Addressing} finds that from its audience and occasion.
 *
 * @param audience as which the receiver hears it; null for a notice that goes out {@linkplain Addressing#atOnce at once}
 * @param from from when the delay of a contact method counts; null for now
 * @param skipped why it is only recorded in the history; null if it is sent
 */
record Notice(String receiver, Audience audience, News news, Occasion occasion, Instant from, String skipped) {
    /**
     * What a notice says.
     *
     * @param reason what the kind leaves open; null if nothing
     * @param detail one line for people
     * @param ack an acknowledgement that holds for these receivers although the alert does not have it; otherwise null
     * @param circumstances what the detail says, as fields
     */
    record News(ChangeKind kind, ChangeReason reason, String detail, Ack ack, List<Circumstance> circumstances) {
        News(ChangeKind kind, ChangeReason reason, String detail, Ack ack) {
            this(kind, reason, detail, ack, List.of());
        }

        News(ChangeKind kind, ChangeReason reason, String detail) {
            this(kind, reason, detail, null);
        }

        News(ChangeKind kind, String detail) {
            this(kind, null, detail, null);
        }

        /** The same with one more circumstance. */
        News stating(Circumstance more) {
            return new News(
                    kind,
                    reason,
                    detail,
                    ack,
                    Stream.concat(circumstances.stream(), Stream.of(more)).toList());
        }
    }

    /** Why a notice is given. */
    enum Occasion {
        /** The alert, a team or the routes have changed. */
        CHANGE,
        /** A colleague has escalated the alert to this receiver. */
        REQUEST,
        /** The alert has changed while it is suppressed, so the notice is skipped. */
        SUPPRESSED,
        /** A colleague has silenced the alert. It is only for a receiver that the alert has reached. */
        SILENCE,
        /** Another team has silenced the cause of the receiver's alerts, of which the receiver may not have heard. */
        SILENCED_CAUSE,
        /** The interval of a contact method is over. */
        REMINDER,
        /** It takes the place of a notification that has not reached a person, or would reach the wrong one or come too late. */
        REPLACEMENT,
        /** The same notification waits already, behind contact methods that have failed. */
        MOVED_UP;

        /** Whether it only makes sure that an earlier change reaches somebody. */
        boolean followsUp() {
            return this == REMINDER || this == REPLACEMENT || this == MOVED_UP;
        }
    }

    /** One that is sent, and whose delay counts from now. */
    Notice(String receiver, Audience audience, News news, Occasion occasion) {
        this(receiver, audience, news, occasion, null, null);
    }

    /** One to which no person's preferences apply. */
    Notice(String receiver, News news) {
        this(receiver, null, news, Occasion.CHANGE);
    }

    Notice countingFrom(Instant start) {
        return new Notice(receiver, audience, news, occasion, start, skipped);
    }

    /** The same, only for the history; with null, it is sent. */
    Notice skipped(String why) {
        return new Notice(receiver, audience, news, occasion, from, why);
    }

    /** The same with a further clause in its detail. */
    Notice adding(String clause) {
        return saying(news.detail + "; " + clause);
    }

    /** The same with another detail. */
    Notice saying(String detail) {
        News other = new News(news.kind, news.reason, detail, news.ack, news.circumstances);
        return new Notice(receiver, audience, other, occasion, from, skipped);
    }

    /** The same with one more circumstance. */
    Notice stating(Circumstance more) {
        return new Notice(receiver, audience, news.stating(more), occasion, from, skipped);
    }

    /** Whether it only takes back an earlier notification that still waits. */
    boolean withdraws() {
        return skipped != null && occasion == Occasion.REPLACEMENT;
    }

    /** Whether it is sent, and asks people to act. */
    boolean asksForAnswer() {
        return skipped == null
                && DeliveryPlan.callsForAction(news.kind)
                && DeliveryPlan.standsForOtherChanges(news.reason);
    }
}
