package io.tocsin.platform.clock;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/**
 * Time that a test sets: what is due by then runs, in order, on the context that has set its timer. A timer without a context
 * runs on the thread that lets the time pass. It does so without the lock of the clock, because it may need a lock whose holder
 * is about to read the time.
 */
public final class ManualClock extends TimerClock {
    private record Due(Instant at, Context context, Runnable action) {
        void run() {
            if (context == null) {
                action.run();
            } else if (!isClosed()) {
                context.runOnContext(any -> action.run());
            }
        }

        /** Whether its verticle or its Vert.x has ended, and with it the timers. */
        private boolean isClosed() {
            return ((ContextInternal) context).closeFuture().isClosed();
        }
    }

    private final Instant begin;
    private Instant now;
    private final List<Due> waiting = new ArrayList<>();
    /** Lets one thread at a time advance, so that timers keep their order. It is taken before the lock of the clock. */
    private final Object advancing = new Object();

    public ManualClock(Instant begin) {
        this.begin = begin;
        this.now = begin;
    }

    @Override
    public synchronized Instant instant() {
        return now;
    }

    @Override
    public long nanos() {
        return Duration.between(begin, instant()).toNanos();
    }

    @Override
    public Runnable after(Duration delay, Runnable action) {
        return at(() -> now.plus(delay), action);
    }

    @Override
    public Runnable after(Instant from, Duration delay, Runnable action) {
        return at(() -> from.plus(delay), action);
    }

    /** Reads the time and sets the timer under one lock, so that {@link #advanceUnlessDue} cannot pass between the two. */
    private Runnable at(Supplier<Instant> time, Runnable action) {
        Due due;
        boolean scheduled;
        synchronized (this) {
            due = new Due(time.get(), Vertx.currentContext(), action);
            scheduled = schedule(due);
        }
        if (!scheduled) {
            due.run();
        }
        return () -> cancel(due);
    }

    /** Returns false for a timer that is due and has no context, which the caller must run. */
    private synchronized boolean schedule(Due due) {
        if (due.at().isAfter(now)) {
            waiting.add(due);
        } else if (due.context() == null) {
            return false;
        } else {
            due.run();
        }
        return true;
    }

    private synchronized void cancel(Due due) {
        waiting.remove(due);
    }

    @Override
    public Runnable every(Duration first, Duration interval, Runnable action) {
        Repeated repeated = new Repeated(interval, action);
        repeated.next(instant(), first);
        return repeated::end;
    }

    private final class Repeated {
        private final Duration interval;
        private final Runnable action;
        private Due pending;
        private boolean ended;

        Repeated(Duration interval, Runnable action) {
            this.interval = interval;
            this.action = action;
        }

        void next(Instant from, Duration delay) {
            // without a context, overdue runs would nest, and hours of them overflow the stack
            for (Instant at = from.plus(delay); !scheduleUnlessOverdue(at); at = at.plus(interval)) {
                action.run();
            }
        }

        private boolean scheduleUnlessOverdue(Instant at) {
            synchronized (ManualClock.this) {
                pending = new Due(at, Vertx.currentContext(), () -> {
                    next(at, interval);
                    action.run();
                });
                return ended || schedule(pending);
            }
        }

        void end() {
            synchronized (ManualClock.this) {
                ended = true;
                cancel(pending);
            }
        }
    }

    /** When something will happen next. */
    public synchronized Optional<Instant> next() {
        return waiting.stream().map(Due::at).min(Comparator.naturalOrder());
    }

    /**
     * Lets time pass if a timer waits for it. Work under way sets none: it takes the same time on a slow machine as on a
     * fast one.
     */
    public void advanceIfAwaited(Duration step) {
        advanceIf(step, () -> !waiting.isEmpty());
    }

    /**
     * Lets time pass, unless that would run a timer of this class. For {@code Port}, these are the time limits of the calls under
     * way.
     *
     * @return whether the time has passed
     */
    public boolean advanceUnlessDue(Duration step, Class<?> owner) {
        return advanceIf(
                step,
                () -> waiting.stream()
                        .filter(timer -> timer.action().getClass().getNestHost() == owner)
                        .filter(timer -> timer.context() == null || !timer.isClosed())
                        .allMatch(timer -> timer.at().isAfter(now.plus(step))));
    }

    /** A wait that lets a step of time pass after each look in vain. */
    public ConditionFactory passing(Duration step) {
        return Awaitility.await().pollInterval(Duration.ofMillis(20)).conditionEvaluationListener(look -> {
            if (!look.isSatisfied()) {
                advance(step);
            }
        });
    }

    /** Lets time pass. */
    public void advance(Duration step) {
        advanceIf(step, () -> true);
    }

    private boolean advanceIf(Duration step, BooleanSupplier wanted) {
        synchronized (advancing) {
            List<Due> due;
            synchronized (this) {
                if (!wanted.getAsBoolean()) {
                    return false;
                }
                now = now.plus(step);
                due = waiting.stream()
                        .filter(timer -> !timer.at().isAfter(now))
                        .sorted(Comparator.comparing(Due::at))
                        .toList();
                waiting.removeIf(timer -> !timer.at().isAfter(now));
                // whoever sees the new time finds these in the queues of their contexts
                due.stream().filter(timer -> timer.context() != null).forEach(Due::run);
            }
            due.stream().filter(timer -> timer.context() == null).forEach(Due::run);
            return true;
        }
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    /** Only UTC is supported. */
    @Override
    public Clock withZone(ZoneId zone) {
        throw new UnsupportedOperationException("only UTC is supported; found zone " + zone);
    }
}
