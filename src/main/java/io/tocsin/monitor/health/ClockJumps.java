package io.tocsin.monitor.health;

import io.tocsin.bus.Address;
import io.tocsin.membership.AgreedClock;
import io.tocsin.model.Text;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.log.LogFamily;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has this process follow a jump of the clock once it has lasted. A jump that is taken back before is a fault of this host's
 * clock, which an alert names for an hour.
 */
public final class ClockJumps {
    private static final Logger LOG = LoggerFactory.getLogger(ClockJumps.class);
    private static final Duration EVERY = Duration.ofSeconds(1);
    private static final Duration NAMED = Duration.ofHours(1);

    private final Vertx vertx;
    private final AgreedClock clock;
    private final MemberProblems problems;
    private Duration waiting = Duration.ZERO;
    private Instant namedUntil = Instant.MIN;

    private ClockJumps(Vertx vertx, AgreedClock clock, MemberProblems problems) {
        this.vertx = vertx;
        this.clock = clock;
        this.problems = problems;
    }

    /** Checks the clock for jumps from now on, until Vert.x is closed. */
    public static void start(Vertx vertx, AgreedClock clock, MemberProblems problems) {
        ClockJumps jumps = new ClockJumps(vertx, clock, problems);
        TimerClock.of(vertx, clock).every(EVERY, jumps::check);
    }

    private void check() {
        Duration jump = clock.followJump();
        Duration before = waiting;
        waiting = clock.unfollowedJump();
        if (!jump.isZero()) {
            LOG.warn(LogFamily.ACTION, "⚠️ the clock of this host has stayed {}: all times follow it now", text(jump));
            vertx.eventBus().publish(Address.CLOCK, jump.toMillis(), Address.LOCAL);
        } else if (before.isZero() && !waiting.isZero()) {
            LOG.warn(
                    LogFamily.ACTION,
                    "⚠️ the clock of this host has jumped and is {}: ignored unless it stays so",
                    text(waiting));
        } else if (!before.isZero() && waiting.isZero()) {
            LOG.warn(LogFamily.ACTION, "⚠️ the clock of this host is right again");
            namedUntil = clock.steady().plus(NAMED);
            problems.report(
                    "clock",
                    "the clock of this host was " + text(before)
                            + " for some seconds, which was ignored: check its time service");
        } else if (!namedUntil.equals(Instant.MIN) && clock.steady().isAfter(namedUntil)) {
            namedUntil = Instant.MIN;
            problems.report("clock", null);
        }
    }

    private static String text(Duration jump) {
        return Text.duration(Duration.ofSeconds(Math.round(jump.abs().toMillis() / 1000.0)))
                + (jump.isNegative() ? " back" : " ahead");
    }
}
