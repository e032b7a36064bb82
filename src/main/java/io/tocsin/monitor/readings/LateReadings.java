package io.tocsin.monitor.readings;

import io.tocsin.evaluate.SessionView;
import io.tocsin.model.BoundedMap;
import io.tocsin.model.Event;
import io.tocsin.model.Reading;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Timing;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Tells current messages from outdated ones, even if the clocks of their senders are wrong.
 *
 * <p>A message is of the present if it arrives within a minute of its timestamp. A later one is either left over from an
 * interruption, or its sender's clock is behind. Both look alike at first, so the message waits until the delays decide:
 *
 * <ul>
 *   <li><b>The delay shrinks</b>: a backlog. It waits until it has caught up with the present. What is outdated by then
 *       goes to the charts only; it neither opens nor resolves an alert.
 *   <li><b>The delay stays</b> for 15 seconds: the clock is wrong. From then on the series' timestamps are corrected by
 *       that delay, and {@link #drainWrongClocks} names the node. A clock that is ahead needs no wait, since nothing arrives
 *       before it was sent; for the same reason a clock that is right again is believed at once.
 *   <li><b>Nothing follows</b> for 20 seconds: the message counts as the present if it is the latest about its series and
 *       the node has no backlog. The next one with the same delay shows that the clock is wrong.
 * </ul>
 *
 * <p>A reading that is more than a few seconds older than the newest of its series is judged in the same way, as the clock
 * may have been set back by less than a minute. A backlog that arrives at less than about twice the pace at which it was
 * recorded looks like a wrong clock, unless its series report the present too.
 *
 * <p>Some senders stamp a state with its beginning and repeat it. As long as the series is fresh, a message with the same
 * timestamp as the one before is of the present, too.
 *
 * <p>Messages without a timestamp of their own are always of the present.
 */
public final class LateReadings {
    /** The most series that wait; what is late beyond them counts as the present. */
    private static final int MAX_WAITING = 1_000_000;

    /** While more series wait, only the last reading of each is kept. */
    private static final int MANY_WAITING = 50_000;

    private static final int MAX_READINGS = 20;
    private static final int MAX_NODES = 100_000;

    /** A series that reported the present so recently has a clock that is right. */
    private static final long JUST_NOW_MS = 2_000;

    private static final Duration FORGET_EVERY = Duration.ofHours(1);

    /** The late readings of a series, of which only the last few are kept. */
    private record Waiting(NodeClock clock, DelayTrend trend, List<Reading> readings) {}

    private final SessionView session;
    private final BiConsumer<Reading, Instant> corrections;
    private final Duration defaultTtl;
    private final Duration staleAfter;
    private final Map<String, Waiting> waiting = new LinkedHashMap<>();
    private final Map<String, NodeClock> clocks = BoundedMap.lastAdded(MAX_NODES);
    private List<Reading> past = new ArrayList<>();

    /** No verdict is due before; milliseconds since 1970, whole seconds. */
    private long nextVerdict = Long.MAX_VALUE;

    private long forgetAt = Long.MAX_VALUE;
    private boolean clocksChanged;

    /** @param corrections gets each reading whose timestamp is corrected, and the former timestamp */
    public LateReadings(
            SessionView session, BiConsumer<Reading, Instant> corrections, Duration defaultTtl, Duration staleAfter) {
        this.session = session;
        this.corrections = corrections;
        this.defaultTtl = defaultTtl;
        this.staleAfter = staleAfter;
    }

    /** Continues with a clock that was wrong before a restart. */
    void restore(String node, Duration wrongBy, Instant now) {
        long at = now.toEpochMilli();
        clocks.put(node, new NodeClock(wrongBy.toMillis(), at, at + defaultTtl.toMillis()));
        forgetAt = Math.min(forgetAt, at + FORGET_EVERY.toMillis());
        clocksChanged = true;
    }

    /** The reading by the right time if it is of the present; null if it waits or is past. */
    Reading present(Reading reading) {
        long delay = delay(reading);
        if (clocks.isEmpty() && NodeClock.isPresent(delay)) {
            return reading;
        }
        Long offset = offset(reading, reading.key(), delay);
        return offset == null ? null : corrected(reading, offset);
    }

    /** Whether a timing is of the present. The others are not kept. */
    boolean isPresent(Timing timing) {
        long delay = delay(timing);
        return clocks.isEmpty() && NodeClock.isPresent(delay)
                || offset(timing, Timing.TYPE + '|' + timing.node() + '|' + timing.operation(), delay) != null;
    }

    private static long delay(Telemetry message) {
        Instant timestamp = message.timestamp();
        Instant receivedAt = message.receivedAt();
        return timestamp == null || timestamp == receivedAt ? 0 : receivedAt.toEpochMilli() - timestamp.toEpochMilli();
    }

    private Reading corrected(Reading reading, long offset) {
        if (offset == 0) {
            return reading;
        }
        Reading corrected =
                reading.with(reading.head().observedAt(reading.timestamp().plusMillis(offset)));
        corrections.accept(corrected, reading.timestamp());
        return corrected;
    }

    private Long offset(Telemetry message, String series, long delay) {
        NodeClock clock = clocks.get(node(message));
        if (clock == null && NodeClock.isPresent(delay)) {
            return 0L;
        }
        clock = clock == null ? addClock(message) : clock;
        long before = clock.wrongBy();
        Long offset = clock.offset(series, delay, message.receivedAt().toEpochMilli());
        if (offset == null) {
            offset = repeatsNewest(message, series, clock)
                    ? Long.valueOf(clock.offsetOf(series))
                    : await(message, series, delay, clock);
        }
        clocksChanged |= clock.wrongBy() != before;
        return offset;
    }

    private boolean repeatsNewest(Telemetry message, String series, NodeClock clock) {
        Reading newest = session.lookup().reading(series);
        return newest != null
                && newest.fresh()
                && message.timestamp().plusMillis(clock.offsetOf(series)).equals(newest.timestamp());
    }

    private NodeClock addClock(Telemetry message) {
        forgetAt = Math.min(forgetAt, message.receivedAt().plus(FORGET_EVERY).toEpochMilli());
        return clocks.computeIfAbsent(node(message), node -> new NodeClock());
    }

    private static String node(Telemetry message) {
        return Objects.requireNonNullElse(message.node(), "");
    }

    /** Has a late message wait; returns the offset of its clock if that is known, null if it is not. */
    private Long await(Telemetry message, String series, long delay, NodeClock clock) {
        long at = message.receivedAt().toEpochMilli();
        Reading reading = message instanceof Reading one ? one : null;
        Reading newest = reading == null ? null : session.lookup().reading(series);
        if (newest != null
                && newest.head().order().isAfter(reading.timestamp())
                && at - newest.receivedAt().toEpochMilli() <= JUST_NOW_MS) {
            past.add(reading);
            return null;
        }
        Waiting one = waiting.get(series);
        boolean known = (one == null || !one.trend.shrank()) && clock.knows(delay, at);
        if (known || one == null && waiting.size() >= MAX_WAITING) {
            clock.learn(series, delay, at, known);
            return delay;
        }
        if (one == null) {
            one = new Waiting(clock, new DelayTrend(delay, at), new ArrayList<>(2));
            waiting.put(series, one);
        } else if (reading == null || isNewer(reading, one.readings)) {
            one.trend.add(delay, at);
        }
        if (one.trend.shrank()) {
            clock.catchingUp(at);
            past.addAll(one.readings);
            one.readings.clear();
        }
        if (reading != null) {
            keep(reading, one.readings);
            session.sources().postponeSilence(reading, silentAt(reading, one.trend));
        }
        nextVerdict = Math.min(nextVerdict, wholeSecond(one.trend.dueAt()));
        return null;
    }

    /**
     * Until when a late reading keeps its source from falling silent: until the verdict, and unless it belongs to a backlog, at
     * least for its time to live.
     */
    private Instant silentAt(Reading reading, DelayTrend trend) {
        Instant decided = Instant.ofEpochMilli(wholeSecond(trend.dueAt()) + 1000);
        Instant expires = reading.receivedAt().plus(ttl(reading));
        return trend.shrank() || decided.isAfter(expires) ? decided : expires;
    }

    private Duration ttl(Reading reading) {
        return Objects.requireNonNullElse(reading.head().ttl(), defaultTtl);
    }

    private static long wholeSecond(long at) {
        return Math.floorDiv(at + 999, 1000) * 1000;
    }

    private static boolean isNewer(Reading reading, List<Reading> before) {
        return before.isEmpty()
                || reading.timestamp().isAfter(before.get(before.size() - 1).timestamp());
    }

    private void keep(Reading reading, List<Reading> kept) {
        if (!kept.isEmpty()
                && reading.timestamp().isBefore(kept.get(kept.size() - 1).timestamp())) {
            past.add(reading);
            return;
        }
        int most = waiting.size() > MANY_WAITING ? 1 : MAX_READINGS;
        if (kept.size() >= most) {
            kept.subList(0, kept.size() - most + 1).clear();
        }
        kept.add(reading);
    }

    /** Takes note of a reading that was dropped because its series has a newer one. */
    void dropped(Reading reading) {
        Reading newest = session.lookup().reading(reading.key());
        long delay = delay(reading);
        if (delay > DelayTrend.STEADY_MS
                && newest != null
                && Duration.between(reading.timestamp(), newest.head().order()).toMillis() > DelayTrend.STEADY_MS) {
            NodeClock clock = addClock(reading);
            if (!clock.corrects(reading.key())) {
                await(reading, reading.key(), delay, clock);
            }
        }
    }

    /** Takes note of a reading of the present: what waits of its series is past. */
    void taken(Reading reading) {
        Waiting older = waiting.isEmpty() ? null : waiting.remove(reading.key());
        if (older != null) {
            past.addAll(older.readings);
        }
    }

    /** Whether a message about a node is late and the node has reported since. */
    boolean isOutdated(Event event) {
        long delay = delay(event);
        NodeClock clock = clocks.get(node(event));
        boolean isLate = delay > NodeClock.PRESENT_MS
                && (clock == null || !clock.knows(delay, event.receivedAt().toEpochMilli()));
        return isLate
                && session.sources().all().stream()
                        .anyMatch(source -> source.node().equals(event.node())
                                && source.lastSeen().isAfter(event.timestamp()));
    }

    /** When a message about a series was sent, corrected like the readings of the series. */
    Instant sentAt(Event event, String series) {
        NodeClock clock = clocks.get(node(event));
        if (clock == null) {
            return event.timestamp();
        }
        long delay = delay(event);
        // after a restart, the offset of the series is not known yet
        boolean ofNode =
                !clock.corrects(series) && clock.knows(delay, event.receivedAt().toEpochMilli());
        return event.timestamp().plusMillis(ofNode ? delay : clock.offsetOf(series));
    }

    /** Forgets a node that is gone. */
    void forget(String node) {
        NodeClock clock = clocks.remove(node);
        if (clock != null) {
            waiting.values().removeIf(one -> one.clock == clock);
            clocksChanged = true;
        }
    }

    /**
     * Forgets those series of a node that are gone: their clock, and what waits, as it would bring them back. The session must
     * still know them.
     */
    void forget(String node, Predicate<Reading> gone) {
        NodeClock clock = clocks.get(node);
        if (clock == null) {
            return;
        }
        clock.forget(series -> {
            Reading last = session.lookup().reading(series);
            return last != null && gone.test(last);
        });
        clocksChanged = true;
        waiting.values()
                .removeIf(one -> one.clock == clock && one.readings.stream().anyMatch(gone));
    }

    /** When {@link #due} has to be called next; null if nothing waits. */
    Instant nextDue() {
        long next = Math.min(nextVerdict, forgetAt);
        return next == Long.MAX_VALUE ? null : Instant.ofEpochMilli(next);
    }

    /** Decides what is due at an instant, and returns the readings that turned out to tell of the present. */
    List<Reading> due(Instant at) {
        long now = at.toEpochMilli();
        if (forgetAt <= now) {
            long oldest = now - staleAfter.toMillis();
            clocks.values().removeIf(clock -> clock.lastAt() <= oldest);
            clocks.values().forEach(clock -> clock.forgetBefore(oldest));
            clocksChanged = true;
            forgetAt = clocks.isEmpty() ? Long.MAX_VALUE : now + FORGET_EVERY.toMillis();
        }
        if (nextVerdict > now) {
            return List.of();
        }
        List<Reading> present = new ArrayList<>();
        nextVerdict = Long.MAX_VALUE;
        for (Iterator<Map.Entry<String, Waiting>> all = waiting.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<String, Waiting> one = all.next();
            long due = wholeSecond(one.getValue().trend.dueAt());
            if (due <= now) {
                all.remove();
                decide(one.getKey(), one.getValue(), now, present);
            } else {
                nextVerdict = Math.min(nextVerdict, due);
            }
        }
        return present;
    }

    private void decide(String series, Waiting one, long now, List<Reading> present) {
        long delay = one.trend.least();
        DelayTrend.Verdict verdict = one.trend.verdict();
        boolean wrong = verdict == DelayTrend.Verdict.WRONG_CLOCK || one.clock.knows(delay, now);
        clocksChanged |= wrong;
        one.clock.suspect(delay, one.trend.begunAt());
        if (wrong || verdict == DelayTrend.Verdict.UNKNOWN && isLatest(series, one)) {
            one.clock.learn(series, delay, one.trend.begunAt(), wrong);
            one.readings.forEach(reading -> present.add(corrected(reading, delay)));
            return;
        }
        for (Reading reading : one.readings) {
            boolean valid = reading.timestamp().plus(ttl(reading)).toEpochMilli() > now;
            (valid ? present : past).add(reading);
        }
    }

    private boolean isLatest(String series, Waiting one) {
        if (one.clock.caughtUpSince(one.trend.begunAt())) {
            return false;
        }
        Reading newest = session.lookup().reading(series);
        if (newest == null || one.readings.isEmpty()) {
            return true;
        }
        Instant stamped = one.readings.get(one.readings.size() - 1).timestamp();
        return !newest.head().order().isAfter(stamped.plusMillis(one.clock.offsetOf(series)));
    }

    /** The readings that turned out to be past since the last call. */
    public List<Reading> drainPast() {
        List<Reading> drained = past;
        past = drained.isEmpty() ? drained : new ArrayList<>();
        return drained;
    }

    /**
     * The nodes with a clock that is wrong for certain, and how far it is behind; negative if it is ahead. Null if nothing
     * has changed since the last call.
     */
    Map<String, Duration> drainWrongClocks() {
        if (!clocksChanged) {
            return null;
        }
        clocksChanged = false;
        Map<String, Duration> wrong = new TreeMap<>();
        clocks.forEach((node, clock) -> {
            if (clock.wrongBy() != 0) {
                wrong.put(node, Duration.ofMillis(clock.wrongBy()));
            }
        });
        return wrong;
    }
}
