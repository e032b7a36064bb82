package io.tocsin.report;

import io.tocsin.oncall.OnCall;
import io.tocsin.platform.call.Deployments;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.store.DutyLog;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends who has been on call to the {@link DutyLog} once a minute. A time in which no member ran is filled in afterwards from the
 * rotas and overrides, as people were on call all the same.
 */
final class DutyRecorderVerticle extends VerticleBase {
    private static final Logger LOG = LoggerFactory.getLogger(DutyRecorderVerticle.class);
    private static final Duration EVERY = Duration.ofMinutes(1);

    /** Overrides are kept that long after their end, so a longer gap could not be filled in truthfully. */
    private static final Duration LONGEST_GAP = Duration.ofDays(30);

    /** Clocks of members differ by less. */
    private static final Duration AHEAD = Duration.ofMinutes(5);

    /** A machine may start before its clock is set. Only after this time is the record taken to be wrong, and not the clock. */
    private static final Duration AHEAD_FOR = Duration.ofHours(1);

    private final OnCall onCall;
    private final DutyLog log;
    private final BooleanSupplier inCharge;
    private final TimerClock clock;
    private Runnable cancel;
    private boolean recording;

    /** Since when the record has been ahead of the clock; null if it is not. */
    private volatile Instant aheadSince;

    /** @param inCharge whether this member records at present; if two do for a moment, the store takes the time once */
    DutyRecorderVerticle(OnCall onCall, DutyLog log, BooleanSupplier inCharge, TimerClock clock) {
        this.onCall = onCall;
        this.log = log;
        this.inCharge = inCharge;
        this.clock = clock;
    }

    /** The duties since the end of the record, by the rotas in force. */
    static List<DutyLog.Entry> unrecorded(OnCall onCall, Instant recordedUntil, Instant now) {
        Instant from = recordedUntil.isBefore(now.minus(LONGEST_GAP)) ? now.minus(LONGEST_GAP) : recordedUntil;
        return onCall.settings().rotas().keySet().stream()
                .flatMap(rota -> onCall.withPast(rota).between(from, now).stream()
                        .filter(shift -> shift.person() != null)
                        .map(shift -> new DutyLog.Entry(rota, shift.person(), shift.from(), shift.to())))
                .toList();
    }

    @Override
    public Future<?> start() {
        cancel = clock.every(EVERY, () -> context.runOnContext(due -> record()));
        // messages are recorded from now on, whichever member is in charge, and reports name this beginning
        return context.executeBlocking(this::step)
                .compose(stored -> Future.fromCompletionStage(stored, context))
                .otherwiseEmpty();
    }

    @Override
    public Future<?> stop() {
        cancel.run();
        return Future.succeededFuture();
    }

    private void record() {
        if (recording || !inCharge.getAsBoolean()) {
            return;
        }
        recording = true;
        context.executeBlocking(this::step)
                .compose(stored -> Future.fromCompletionStage(stored, context))
                // the store reports its outage itself, and the next step makes up for this one
                .onFailure(fault -> LOG.debug("hours on call are recorded later: {}", Deployments.reason(fault)))
                .onComplete(done -> recording = false);
    }

    /** Blocks. */
    private CompletionStage<?> step() {
        Instant now = clock.instant();
        Instant until = log.within(now, now).until();
        if (until == null) {
            return log.begin(now);
        }
        if (until.isAfter(now.plus(AHEAD))) {
            aheadSince = aheadSince == null || aheadSince.isAfter(now) ? now : aheadSince;
            return now.isBefore(aheadSince.plus(AHEAD_FOR)) ? CompletableFuture.completedStage(null) : log.rewind(now);
        }
        aheadSince = null;
        return until.isBefore(now)
                ? log.append(until, now, unrecorded(onCall, until, now))
                : CompletableFuture.completedStage(null);
    }
}
