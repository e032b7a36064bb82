package io.tocsin.monitor.lane;

import io.tocsin.model.Head;
import io.tocsin.model.Reading;
import io.tocsin.model.Telemetry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

/**
 * The time of one lane. If the clock of the appliance jumps, this one follows when the lane says so, as all its monitors have
 * to follow at once. It stays behind while telemetry waits in its {@link TelemetryBacklog}. Other threads may read the time.
 */
final class LaneClock {
    /** For so long after a jump, telemetry may arrive that was stamped before it. */
    private static final Duration ON_THE_WAY = Duration.ofSeconds(30);

    private final Supplier<Instant> steady;
    private final Supplier<Duration> jumps;
    private final TelemetryBacklog backlog;
    private volatile Duration followed;
    private Duration latestJump = Duration.ZERO;
    private Instant latestJumpAt = Instant.MIN;

    /**
     * For one lane.
     *
     * @param steady the time without jumps
     * @param jumps the sum of all jumps
     */
    LaneClock(Supplier<Instant> steady, Supplier<Duration> jumps) {
        this.steady = steady;
        this.jumps = jumps;
        this.backlog = new TelemetryBacklog(steady);
        this.followed = jumps.get();
    }

    TelemetryBacklog backlog() {
        return backlog;
    }

    /** The time by which the lane's monitors run. */
    Instant now() {
        return backlog.watermark().plus(followed);
    }

    /** The time that {@link #now} would be if the lane were not behind. */
    Instant present() {
        return steady().plus(followed);
    }

    /** The time without jumps, for what must last as long as planned. */
    Instant steady() {
        return steady.get();
    }

    /** The sum of all jumps that this clock has followed. */
    Duration jumps() {
        return followed;
    }

    /** Follows the clock of the appliance; returns how far it has jumped since the last call, negative for back. */
    Duration followJump() {
        Duration sum = jumps.get();
        Duration by = sum.minus(followed);
        if (!by.isZero()) {
            followed = sum;
            latestJump = by;
            latestJumpAt = steady();
        }
        return by;
    }

    /** The same telemetry, as if all of it had been received by the present time. */
    List<Telemetry> received(List<Telemetry> batch) {
        return steady().isAfter(latestJumpAt.plus(ON_THE_WAY))
                ? batch
                : batch.stream().map(this::received).toList();
    }

    private Telemetry received(Telemetry one) {
        Head head = one.head();
        Instant received = head.receivedAt().plus(latestJump);
        Instant now = now();
        boolean before = Duration.between(received, now)
                        .abs()
                        .compareTo(Duration.between(head.receivedAt(), now).abs())
                < 0;
        if (!before || !(one instanceof Reading reading)) {
            return one;
        }
        boolean unstamped = head.receivedAt().equals(head.timestamp());
        return reading.with(head.withTimes(unstamped ? received : head.timestamp(), received));
    }
}
