package io.tocsin.membership;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.function.LongSupplier;

/**
 * The time of the appliance in whole milliseconds. It follows the wall clock of this member, or the time that the members
 * agreed on if the wall clock differs from that by more than {@link ConsistencyCheck#MAX_SKEW}.
 *
 * <p>After a step back of up to two seconds this clock stands still until the followed one has caught up. If the followed
 * clock jumps further, this one runs on steadily; only {@link #followJump} makes it jump too, once the jump has lasted.
 * {@link #steady} never jumps. Thread-safe.
 */
public final class AgreedClock extends Clock {
    /** How long a jump of the followed clock must last; with the exchange of clocks between members less than a minute. */
    static final Duration LASTS = Duration.ofSeconds(50);

    private static final long MAX_SKEW_MS = ConsistencyCheck.MAX_SKEW.toMillis();
    private static final long NANOS = 1_000_000;

    private final LongSupplier wallMillis;
    private final LongSupplier nanos;
    /** Milliseconds from the monotonic clock to the time that the members agreed on; null before that. */
    private Long agreed;
    /** Whether the agreed time is that of another member, which follows a jump only if it lasts. */
    private boolean agreedElsewhere;

    private boolean inUse;
    /** The last time it showed while following, and the nanoseconds of that moment. */
    private long anchor;

    private long anchorNanos;
    private long last;
    /** The sum of all jumps, milliseconds. */
    private long jumped;
    /** How far the followed clock has jumped, milliseconds, and when that was first seen; 0 if it has not. */
    private long jump;

    private long jumpNanos;

    /**
     * The clock of a process without other members; in use from now on. By the monotonic clock, it tells the passing of time from a jump.
     *
     * @param nanos nanoseconds since any moment; never goes backward
     */
    public AgreedClock(Clock wall, LongSupplier nanos) {
        this(wall::millis, nanos);
        begin();
    }

    /**
     * @param wallMillis the wall clock, milliseconds since 1970; may jump
     * @param nanos nanoseconds since any moment; never goes backward
     */
    AgreedClock(LongSupplier wallMillis, LongSupplier nanos) {
        this.wallMillis = wallMillis;
        this.nanos = nanos;
    }

    /** Milliseconds since any moment; unaffected by changes of the wall clock. */
    long monotonic() {
        return nanos.getAsLong() / NANOS;
    }

    /** How far the wall clock is ahead of the monotonic one, milliseconds. */
    long own() {
        return wallMillis.getAsLong() - monotonic();
    }

    /** The clock is in use from now on, so it no longer goes backward. */
    synchronized void begin() {
        anchor = followed();
        anchorNanos = nanos.getAsLong();
        last = anchor;
        inUse = true;
    }

    /**
     * Sets how far the time that the members agreed on is ahead of the monotonic clock, milliseconds.
     *
     * @param elsewhere whether it is the time that another member shows
     */
    synchronized void agree(long ahead, boolean elsewhere) {
        agreed = ahead;
        agreedElsewhere = elsewhere;
    }

    private long followed() {
        long wall = wallMillis.getAsLong();
        if (agreed == null) {
            return wall;
        }
        long common = monotonic() + agreed;
        return Math.abs(wall - common) > MAX_SKEW_MS ? common : wall;
    }

    @Override
    public synchronized long millis() {
        long followed = followed();
        if (!inUse) {
            return followed;
        }
        long now = nanos.getAsLong();
        long steady = anchor + (now - anchorNanos) / NANOS;
        if (Math.abs(followed - steady) > MAX_SKEW_MS) {
            last = Math.max(last, steady);
        } else {
            last = Math.max(last, followed);
            // while it stands still, the followed clock is compared with the time that it would show
            if (last == followed) {
                anchor = followed;
                anchorNanos = now;
            }
        }
        return last;
    }

    /**
     * Follows a jump of the followed clock if it has lasted for {@link #LASTS}. Call it every second; no time is read twice
     * then that differs by the jump without this call in between.
     *
     * @return how far this clock jumps, negative for back; zero if it does not
     */
    public synchronized Duration followJump() {
        long ahead = followed() - millis();
        long now = nanos.getAsLong();
        if (!inUse || Math.abs(ahead) <= MAX_SKEW_MS) {
            jump = 0;
            return Duration.ZERO;
        }
        if (jump == 0 || Math.abs(ahead - jump) > MAX_SKEW_MS) {
            jump = ahead;
            jumpNanos = now;
        }
        if (!agreedElsewhere && now - jumpNanos < LASTS.toNanos()) {
            return Duration.ZERO;
        }
        anchor = last + ahead;
        anchorNanos = now;
        last = anchor;
        jumped += ahead;
        jump = 0;
        return Duration.ofMillis(ahead);
    }

    /** How far the followed clock has jumped while this one does not follow, negative for back; zero if it has not. */
    public synchronized Duration unfollowedJump() {
        return Duration.ofMillis(jump);
    }

    /** The sum of all jumps of this clock. */
    public synchronized Duration jumped() {
        return Duration.ofMillis(jumped);
    }

    /** The time without any jumps of this clock, for what must last as long as planned; never goes backward. */
    public synchronized Instant steady() {
        return Instant.ofEpochMilli(millis() - jumped);
    }

    /** The time that this clock follows, with its jumps; for what is compared with the clocks of other services. */
    public synchronized Instant followedInstant() {
        return Instant.ofEpochMilli(followed());
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(millis());
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    /** Only UTC is supported. */
    @Override
    public Clock withZone(ZoneId zone) {
        if (zone.equals(ZoneOffset.UTC)) {
            return this;
        }
        throw new UnsupportedOperationException("only UTC is supported; found zone " + zone);
    }
}
