package io.tocsin.notify.dispatch;

import io.tocsin.notify.Receiver;
import io.tocsin.store.LeaseHeldException;
import io.tocsin.store.Outbox;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;

/** Holds the lease to deliver to one receiver; acquires and releases it as placement changes. */
final class ReceiverLeaseClient {
    /** Delay before another attempt while another member still holds the lease. */
    static final Duration RETRY = Duration.ofMillis(250);

    private final String receiver;
    private final int concurrency;
    private final BooleanSupplier shouldHold;
    private final BooleanSupplier hasUnstored;
    private final DispatchMeters meters;
    private final DispatchLog log;
    private boolean held;
    /**
     * Whether the outbox must be told to release the lease though it is not held: acquiring it failed in a way that may have
     * taken it all the same, or another member took it over, and the outbox still keeps what waited.
     */
    private boolean unreleased;
    /** Null unless releasing the lease failed. */
    private Instant keptUntil;

    /**
     * For one receiver.
     *
     * @param shouldHold whether this member should hold the lease
     * @param hasUnstored whether there are notifications that only this member knows of
     */
    ReceiverLeaseClient(
            Receiver receiver,
            BooleanSupplier shouldHold,
            BooleanSupplier hasUnstored,
            DispatchMeters meters,
            DispatchLog log) {
        this.receiver = log.receiver();
        this.concurrency = receiver.concurrency();
        this.shouldHold = shouldHold;
        this.hasUnstored = hasUnstored;
        this.meters = meters;
        this.log = log;
    }

    /** Whether this member holds the lease. */
    boolean held() {
        return held;
    }

    /** Whether this member may have something to deliver. */
    boolean mayDeliver() {
        return held || hasUnstored.getAsBoolean();
    }

    /** Whether the lease has to be acquired or released before anything is sent. */
    boolean needsChange(Instant at) {
        boolean changes = pending() && !hasUnstored.getAsBoolean();
        if (!changes) {
            keptUntil = null;
        }
        return changes && (keptUntil == null || !at.isBefore(keptUntil));
    }

    private boolean pending() {
        return shouldHold.getAsBoolean() ? !held : held || unreleased;
    }

    /**
     * The lease cannot be released, so no other member can acquire it: this member goes on delivering until it tries
     * again.
     */
    void postponeRelease(Instant until) {
        keptUntil = until;
    }

    /** The clock has jumped, negative for back. */
    void clockJumped(Duration by) {
        keptUntil = keptUntil == null ? null : keptUntil.plus(by);
    }

    /** The given instant, or the next attempt to acquire or release the lease if that is earlier. */
    Instant earlier(Instant wake, Instant at) {
        if (!pending()) {
            return wake;
        }
        // the outbox may have answered after the postponed attempt was due
        Instant again = keptUntil != null && keptUntil.isAfter(at) ? keptUntil : at.plus(WakeTimer.SOON);
        return again.isBefore(wake) ? again : wake;
    }

    /** Acquires or releases the lease; no delivery may be under way. */
    Future<?> change(OutboxClient outboxClient) {
        if (held) {
            return release(outboxClient);
        }
        return shouldHold.getAsBoolean() ? acquire(outboxClient) : releaseSilently(outboxClient);
    }

    private Future<?> acquire(OutboxClient outboxClient) {
        return outboxClient
                .call(outbox -> outbox.acquire(receiver).thenApply(done -> true))
                .onSuccess(done -> {
                    held(true);
                    log.acquired(concurrency);
                })
                .onFailure(error -> unreleased |= !(error instanceof LeaseHeldException));
    }

    private Future<?> release(OutboxClient outboxClient) {
        return releaseSilently(outboxClient).onSuccess(done -> log.released());
    }

    /** Releases the lease without logging it. */
    Future<?> releaseSilently(OutboxClient outboxClient) {
        return outboxClient
                .call((Outbox outbox) -> outbox.release(receiver).thenApply(done -> true))
                .onSuccess(done -> held(false));
    }

    /** Another member has taken the lease over. */
    void lost() {
        if (held) {
            held(false);
            unreleased = true;
            log.lost();
        }
    }

    private void held(boolean holds) {
        held = holds;
        unreleased = false;
        keptUntil = null;
        meters.sends.set(holds ? 1 : 0);
        if (!holds) {
            meters.waits(0, null);
        }
    }
}
