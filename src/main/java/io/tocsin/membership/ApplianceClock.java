package io.tocsin.membership;

import io.tocsin.platform.clock.TimerClock;
import io.vertx.core.Vertx;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Objects;
import java.util.function.LongSupplier;

/**
 * The time of an appliance, with timers for the parts that take them as an argument. The time is that of its
 * {@link AgreedClock}. The timers are those of Vert.x, unless the wall clock has its own; they can be set once the member has
 * {@linkplain #joined joined}. Thread-safe.
 */
public final class ApplianceClock extends TimerClock {
    private final Clock wall;
    private final LongSupplier nanos;
    private volatile AgreedClock agreed;
    private volatile TimerClock timers;

    /** @param wall the wall clock, which may jump; a {@link TimerClock} also gives the timers and the elapsed time */
    public ApplianceClock(Clock wall) {
        this.wall = wall;
        this.nanos = wall instanceof TimerClock timed ? timed::nanos : System::nanoTime;
        this.agreed = new AgreedClock(wall, nanos);
    }

    /**
     * Follows the members from now on.
     *
     * @param ofMembers null without a Hazelcast cluster
     */
    public void joined(Vertx vertx, AgreedClock ofMembers) {
        agreed = Objects.requireNonNullElse(ofMembers, agreed);
        timers = TimerClock.of(vertx, wall);
    }

    /** What knows of jumps of the time. */
    public AgreedClock agreed() {
        return agreed;
    }

    /** The time of this host, with all its jumps. */
    public Instant wallInstant() {
        return wall.instant();
    }

    /** See {@link AgreedClock#followedInstant}. */
    public Instant followedInstant() {
        return agreed.followedInstant();
    }

    @Override
    public Instant instant() {
        return agreed.instant();
    }

    @Override
    public long millis() {
        return agreed.millis();
    }

    @Override
    public long nanos() {
        return nanos.getAsLong();
    }

    @Override
    public Runnable after(Duration delay, Runnable action) {
        return timers.after(delay, action);
    }

    @Override
    public Runnable after(Instant from, Duration delay, Runnable action) {
        return timers.after(from, delay, action);
    }

    @Override
    public Runnable every(Duration first, Duration interval, Runnable action) {
        return timers.every(first, interval, action);
    }

    @Override
    public ZoneId getZone() {
        return agreed.getZone();
    }

    /** Only UTC is supported. */
    @Override
    public Clock withZone(ZoneId zone) {
        return agreed.withZone(zone);
    }
}
