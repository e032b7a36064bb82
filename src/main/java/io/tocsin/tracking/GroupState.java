package io.tocsin.tracking;

import io.tocsin.model.GroupLink;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * What is stored of an alert's part in a group, beyond its {@link GroupLink}. It is not sent.
 *
 * @param mentions what its messages have said of other alerts
 * @param response what its acknowledgement covers of those alerts; null if it has none, or was never part of a group
 * @param cover how the acknowledgement of another alert came to hold for it; null if none does
 * @param paused whether it does not escalate, as its leader has all its steps
 * @param unnamedSince since when it follows a leader whose incident or call does not name it; null if there is no such receiver
 * @param overdue whether those receivers have waited long enough, and are paged for it
 * @param waitAfter what the rule of its link says with {@code @wait_after_cause}, as that rule matches no longer when the wait begins; null
 *     if it says nothing
 * @param repair its wait after the end of its cause or leader; null unless it waits
 * @param awaitedBy the receivers that know it only as "not back yet" from the end of another alert, and are owed its end
 */
public record GroupState(
        MentionedAlerts mentions,
        OutageResponse response,
        Cover cover,
        boolean paused,
        Instant unnamedSince,
        boolean overdue,
        Duration waitAfter,
        Repair repair,
        Set<String> awaitedBy) {
    /** That of an alert that has never been part of a group. */
    public static final GroupState NONE =
            new GroupState(MentionedAlerts.NONE, null, null, false, null, false, null, null, Set.of());

    /** Copies the receivers. */
    public GroupState {
        awaitedBy = Set.copyOf(awaitedBy);
    }

    /**
     * The origin of an acknowledgement that was given for another alert.
     *
     * @param alertId that alert
     * @param untilRepair whether it is a likely cause of this one, so that the acknowledgement holds only while it lasts
     */
    public record Cover(String alertId, boolean untilRepair) {}

    /**
     * The time in which an alert may recover by itself before it pages.
     *
     * @param counted when the wait began, or when the last reading that confirms the alert was counted
     * @param until when it pages in any case
     * @param readings after how many further readings that confirm it the alert pages sooner; {@link #NEVER} for no number
     */
    public record Repair(Instant counted, Instant until, int readings) {
        /** More readings than can arrive during a wait. */
        public static final int NEVER = Integer.MAX_VALUE;
    }

    /** The same with other {@link #mentions}. */
    public GroupState with(MentionedAlerts others) {
        return new GroupState(others, response, cover, paused, unnamedSince, overdue, waitAfter, repair, awaitedBy);
    }

    /** The same under another acknowledgement; either may be null. */
    public GroupState answered(OutageResponse given, Cover by) {
        return new GroupState(mentions, given, by, paused, unnamedSince, overdue, waitAfter, repair, awaitedBy);
    }

    /** The same with another {@link #paused}. */
    public GroupState pausing(boolean pauses) {
        return new GroupState(mentions, response, cover, pauses, unnamedSince, overdue, waitAfter, repair, awaitedBy);
    }

    /** The same with another {@link #unnamedSince}, which may be null, and {@link #overdue}. */
    public GroupState unnamed(Instant since, boolean isOverdue) {
        return new GroupState(mentions, response, cover, paused, since, isOverdue, waitAfter, repair, awaitedBy);
    }

    /** The same with another {@link #waitAfter}, which may be null. */
    public GroupState waitingAfter(Duration other) {
        return new GroupState(mentions, response, cover, paused, unnamedSince, overdue, other, repair, awaitedBy);
    }

    /** The same with another {@link #awaitedBy}. */
    public GroupState withAwaitedBy(Set<String> receivers) {
        return new GroupState(mentions, response, cover, paused, unnamedSince, overdue, waitAfter, repair, receivers);
    }

    /** The same with another wait; null for none. */
    public GroupState waiting(Repair other) {
        return new GroupState(mentions, response, cover, paused, unnamedSince, overdue, waitAfter, other, awaitedBy);
    }

    /** The same with the instants replaced from which something lasts, as after a jump of the clock. */
    public GroupState moved(UnaryOperator<Instant> move) {
        Instant counted = repair == null ? null : move.apply(repair.counted);
        Repair same = repair == null
                ? null
                : new Repair(counted, counted.plus(Duration.between(repair.counted, repair.until)), repair.readings);
        Instant since = unnamedSince == null ? null : move.apply(unnamedSince);
        return new GroupState(
                mentions.moved(move), response, cover, paused, since, overdue, waitAfter, same, awaitedBy);
    }
}
