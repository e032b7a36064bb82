package io.tocsin.collect.alertmanager;

import io.tocsin.model.BoundedMap;
import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.platform.log.LogFamily;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells firing alerts from ended ones by how their sender repeats them, so that its clock may be wrong. Prometheus has no field
 * for that: it sends a firing alert with an {@code endsAt} two to four repetitions ahead, and an ended one with the time of
 * its end. The first moves on with each repetition; the second is a step back, and stays. {@code startsAt} is the same in both.
 *
 * <p>Two replicas with one external URL have one name. They show themselves by sending each repetition twice, or two beginnings in
 * turns, and their alert then ends only when both have ended it.
 *
 * <p>Only what this member has received is known, in memory. Where that does not decide, the verdict is {@link State#DOUBTFUL},
 * and the owner of the cluster decides with what it has stored. Thread-safe.
 */
final class Repetitions {
    private static final Logger log = LoggerFactory.getLogger(Repetitions.class);

    @Limit("posted alerts whose repetitions a member compares")
    private static final int MAX_ALERTS = 100_000;

    private static final int MAX_SENDERS = 1000;

    /** Prometheus repeats an end for 15 minutes. */
    private static final Duration REMEMBERED = Duration.ofMinutes(20);

    private static final Duration FORGET_EVERY = Duration.ofMinutes(1);

    /** The most repetitions between a message of Prometheus and its {@code endsAt}. */
    private static final int MOST_STEPS_AHEAD = 4;

    /** The fewest: if it evaluates once per resend delay, as by default, it repeats at every second evaluation. */
    private static final int LEAST_STEPS_AHEAD = 2;

    /** From a message of Prometheus to its {@code endsAt}, by default. */
    private static final Duration USUAL_VALIDITY = Duration.ofMinutes(4);

    /** Messages that are closer are copies, not repetitions. */
    private static final Duration LEAST_STEP = Duration.ofMillis(500);

    /** How much longer one repetition may take to arrive than the one before. */
    private static final Duration MOST_JITTER = Duration.ofSeconds(10);

    /** Scripts end an alert with the present time, again and again; an {@code endsAt} so recent begins no alert. */
    private static final Duration JUST_NOW = Duration.ofSeconds(5);

    /** Scripts also send the same alert twice, but commonly with a longer validity than this, and end it only once. */
    private static final Duration LONGEST_VALIDITY_OF_A_PAIR = Duration.ofMinutes(20);

    /** What a message says of its alert. */
    enum State {
        /** It fires. */
        FIRING,
        /** It has ended. */
        ENDED,
        /** It has ended unless the sender's clock is wrong; the next repetition shows which. */
        DOUBTFUL
    }

    /**
     * What a message means.
     *
     * @param ttl for a firing alert, the time within which it will be repeated; otherwise null
     */
    record Verdict(State state, Duration ttl) {
        private static final Verdict ENDED = new Verdict(State.ENDED, null);
        private static final Verdict DOUBTFUL = new Verdict(State.DOUBTFUL, null);
    }

    /** The times of a message by the clock of its sender, and when they were first received. */
    private record Message(Instant startsAt, Instant endsAt, Instant at) {
        /** The same in each repetition of a firing alert; negative if {@code endsAt} has passed. */
        Duration lead() {
            return Duration.between(at, endsAt);
        }

        boolean isPast() {
            return !endsAt.isAfter(at);
        }

        boolean isJustNow() {
            return lead().abs().compareTo(JUST_NOW) <= 0;
        }

        boolean continues(Message before) {
            return before != null && startsAt.equals(before.startsAt);
        }

        boolean equalsInTimes(Message before) {
            return continues(before) && endsAt.equals(before.endsAt);
        }

        /** How far {@code endsAt} has moved on; null if it has not, or the alert has begun anew. */
        Duration movedFrom(Message before) {
            Duration moved = continues(before) ? Duration.between(before.endsAt, endsAt) : null;
            return moved == null || moved.compareTo(LEAST_STEP) < 0 ? null : moved;
        }

        /** Whether {@code endsAt} is as far from its receipt as in another message, for repetitions of some interval. */
        boolean keepsPaceWith(Message other, Duration step) {
            return lead().minus(other.lead()).abs().compareTo(least(step.dividedBy(2), MOST_JITTER)) <= 0;
        }
    }

    /** What one sender has said of one alert. */
    private static final class History {
        /** The last message that it fires; null if there was none. */
        private Message firing;

        /** The least by which {@code endsAt} has moved on while it fired; null if it has not. */
        private Duration step;

        /** The last message that was not taken as firing; null if there was none. */
        private Message end;

        private boolean endIsCertain;

        /** Whether it has fired since {@link #end} was last received. */
        private boolean firedSinceEnd;

        /** The {@code startsAt} of the last message that it fires, for {@link #isRepeated}. */
        private Instant startsAt;

        /** Until when the sender counts as a pair of replicas. */
        private Instant pairUntil = Instant.MIN;

        private boolean hasFired;
        private Instant forgetAt;
    }

    /** The last firing message of a sender whose clock is behind, and the interval of its repetitions. */
    private record SlowClock(Message firing, Duration step) {}

    private final Map<UUID, History> alerts = BoundedMap.lastUsed(MAX_ALERTS);
    private final Map<String, SlowClock> slowClocks = BoundedMap.lastUsed(MAX_SENDERS);
    private Instant forgotAt = Instant.EPOCH;

    /** The identity of an alert of one sender, in a fixed size. */
    static UUID identity(String sender, String seriesKey) {
        return UUID.nameUUIDFromBytes((sender + '\n' + seriesKey).getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Notes that an alert fires or has ended, and returns whether its last message said so too, of the same beginning.
     *
     * @param startsAt null if the message has none
     * @param ttl for how long a repetition is expected
     */
    synchronized boolean isRepeated(UUID alert, Instant startsAt, boolean fires, Duration ttl, Instant now) {
        History history = history(alert, ttl, now);
        boolean repeated = fires && history.hasFired && Objects.equals(startsAt, history.startsAt);
        history.hasFired = fires;
        history.startsAt = startsAt;
        return repeated;
    }

    private History history(UUID alert, Duration ttl, Instant now) {
        if (Duration.between(forgotAt, now).abs().compareTo(FORGET_EVERY) >= 0) {
            alerts.values().removeIf(one -> one.forgetAt.isBefore(now));
            forgotAt = now;
        }
        History history = alerts.computeIfAbsent(alert, any -> new History());
        history.forgetAt = now.plus(ttl).plus(REMEMBERED);
        return history;
    }

    /**
     * Judges a message by its {@code endsAt}.
     *
     * @param sender its name; empty if it is unknown
     * @param startsAt null if the message has none; Tocsin's clock then decides alone
     */
    synchronized Verdict judge(UUID alert, String sender, Instant startsAt, Instant endsAt, Instant now) {
        Message message = new Message(startsAt, endsAt, now);
        if (startsAt == null) {
            return message.isPast() ? Verdict.ENDED : new Verdict(State.FIRING, message.lead());
        }
        History history = history(alert, Duration.ZERO, now);
        if (!sender.isEmpty() && isFromTheOtherReplica(history, message)) {
            history.pairUntil = endsAt;
        } else if (now.isBefore(history.pairUntil)
                && message.isPast()
                && !firesByASlowClock(history, message, sender)) {
            return endOfOneReplica(history, message);
        }
        if (message.equalsInTimes(history.end)) {
            return endAgain(history, now);
        }
        if (message.equalsInTimes(history.firing)) {
            boolean stays = message.isPast() && !isCopy(history, history.firing, now);
            return stays ? end(history, message, true) : firing(message, history.step, sender);
        }
        boolean movedBack = message.continues(history.firing) && endsAt.isBefore(history.firing.endsAt);
        if (!message.isPast()) {
            // by a clock that is ahead, an end is in the future too
            return movedBack && history.step != null ? end(history, message, false) : fire(history, message, sender);
        }
        if (firesByASlowClock(history, message, sender)) {
            return fire(history, message, sender);
        }
        boolean certain = history.firing == null ? message.isJustNow() : movedBack || history.step == null;
        return end(history, message, certain);
    }

    private static boolean isFromTheOtherReplica(History history, Message message) {
        Message before = history.firing;
        return before != null
                && !message.isPast()
                && message.lead().compareTo(LONGEST_VALIDITY_OF_A_PAIR) <= 0
                && (message.equalsInTimes(before) || message.startsAt.isBefore(before.startsAt));
    }

    /** The first end only casts doubt on the alert. The other replica then repeats it, ends it too, or lets its validity pass. */
    private static Verdict endOfOneReplica(History history, Message message) {
        boolean isSecond = !history.firedSinceEnd
                && (!message.equalsInTimes(history.end) || isCopy(history, history.end, message.at));
        history.pairUntil = isSecond ? Instant.MIN : history.firing.endsAt;
        return end(history, message, isSecond);
    }

    /** An end whose times have stayed. If the alert was repeated since, two systems have the same name and disagree. */
    private static Verdict endAgain(History history, Instant now) {
        if (history.step != null && history.firedSinceEnd) {
            history.firedSinceEnd = false;
            return Verdict.DOUBTFUL;
        }
        history.endIsCertain |= !isCopy(history, history.end, now);
        return history.endIsCertain ? Verdict.ENDED : Verdict.DOUBTFUL;
    }

    private static boolean isCopy(History history, Message first, Instant now) {
        return now.isBefore(first.at.plus(history.step == null ? LEAST_STEP : history.step.dividedBy(2)));
    }

    private static Verdict end(History history, Message message, boolean certain) {
        history.end = message;
        history.endIsCertain = certain;
        history.firedSinceEnd = false;
        return certain ? Verdict.ENDED : Verdict.DOUBTFUL;
    }

    /** Whether a message whose {@code endsAt} has passed is that of a firing alert. */
    private boolean firesByASlowClock(History history, Message message, String sender) {
        Duration moved = message.movedFrom(history.firing);
        if (moved != null
                && history.step != null
                && (history.firing.isPast() || message.keepsPaceWith(history.firing, history.step))) {
            return true;
        }
        if (!message.continues(history.firing) && !message.continues(history.end)) {
            return stepOfOtherAlerts(sender, message) != null;
        }
        moved = message.movedFrom(history.end);
        return moved != null && message.keepsPaceWith(history.end, moved) && !message.isJustNow();
    }

    /** The interval at which the sender repeats other alerts that have the same lead; null if it repeats none. */
    private Duration stepOfOtherAlerts(String sender, Message message) {
        SlowClock clock = sender.isEmpty() ? null : slowClocks.get(sender);
        return clock != null
                        && message.at.isBefore(clock.firing.at.plus(ttl(clock.firing, clock.step)))
                        && message.keepsPaceWith(clock.firing, clock.step)
                ? clock.step
                : null;
    }

    private Verdict fire(History history, Message message, String sender) {
        Duration known = message.continues(history.firing) ? history.step : stepOfOtherAlerts(sender, message);
        Duration moved =
                least(message.movedFrom(history.firing), message.isPast() ? message.movedFrom(history.end) : null);
        history.step = least(known, moved);
        history.firing = message;
        history.firedSinceEnd = true;
        if (!history.endIsCertain) {
            // it was a repetition
            history.end = null;
        }
        if (history.step != null && endsTooSoon(message, history.step)) {
            noteSlowClock(sender, new SlowClock(message, history.step));
        }
        return firing(message, history.step, sender);
    }

    /** Before the first repetition, the times of a named sender show whether {@code endsAt} may pass before it. */
    private static Verdict firing(Message message, Duration step, String sender) {
        if (step != null) {
            return new Verdict(State.FIRING, ttl(message, step));
        }
        Duration validity = least(Duration.between(message.startsAt, message.endsAt), USUAL_VALIDITY);
        boolean mayPass = !sender.isEmpty() && message.lead().compareTo(validity.dividedBy(LEAST_STEPS_AHEAD)) < 0;
        return new Verdict(State.FIRING, mayPass ? validity : message.lead());
    }

    private void noteSlowClock(String sender, SlowClock clock) {
        SlowClock before = slowClocks.put(sender, clock);
        boolean isKnown = before != null
                && before.firing.isPast()
                && before.firing.at.plus(REMEMBERED).isAfter(clock.firing.at);
        if (clock.firing.isPast() && !isKnown) {
            Duration behind = clock.step.multipliedBy(LEAST_STEPS_AHEAD).minus(clock.firing.lead());
            log.warn(
                    LogFamily.ACTION,
                    "⚠️ the clock of {} is at least {} behind that of Tocsin; its alerts are taken all the same",
                    sender.isEmpty() ? "a sender of alerts" : sender,
                    Text.duration(
                            behind.truncatedTo(behind.toMinutes() < 2 ? ChronoUnit.SECONDS : ChronoUnit.MINUTES)));
        }
    }

    /** The time until {@code endsAt}, unless that is too short, as by a clock that is behind. */
    private static Duration ttl(Message firing, Duration step) {
        return endsTooSoon(firing, step) ? step.multipliedBy(MOST_STEPS_AHEAD) : firing.lead();
    }

    /** Whether {@code endsAt} leaves the next repetition less than half a step to be late. */
    private static boolean endsTooSoon(Message firing, Duration step) {
        return firing.lead().compareTo(step.plus(step.dividedBy(2))) < 0;
    }

    /** The shorter of two durations, of which either may be null. */
    private static Duration least(Duration one, Duration other) {
        return one == null ? other : other == null ? one : Collections.min(List.of(one, other));
    }
}
