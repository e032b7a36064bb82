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
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Time that a test sets: what is due by then runs, in order, on the context that has set its timer. */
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
    public synchronized Runnable after(Duration delay, Runnable action) {
        return after(now, delay, action);
    }

    @Override
    public synchronized Runnable after(Instant from, Duration delay, Runnable action) {
        Due due = new Due(from.plus(delay), Vertx.currentContext(), action);
        if (!due.at().isAfter(now)) {
            due.run();
            return () -> {};
        }
        waiting.add(due);
        return () -> {
            synchronized (this) {
                waiting.remove(due);
            }
        };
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
        private Runnable cancel;
        private boolean ended;

        Repeated(Duration interval, Runnable action) {
            this.interval = interval;
            this.action = action;
        }

        void next(Instant from, Duration delay) {
            synchronized (ManualClock.this) {
                // without a context, overdue runs would nest, and hours of them overflow the stack
                Instant due = from.plus(delay);
                while (!ended && Vertx.currentContext() == null && !due.isAfter(now)) {
                    action.run();
                    due = due.plus(interval);
                }
                Instant at = due;
                if (!ended) {
                    cancel = after(at, Duration.ZERO, () -> {
                        next(at, interval);
                        action.run();
                    });
                }
            }
        }

        void end() {
            synchronized (ManualClock.this) {
                ended = true;
                cancel.run();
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
    public synchronized void advanceIfAwaited(Duration step) {
        if (!waiting.isEmpty()) {
            advance(step);
        }
    }

    /**
     * Lets time pass, unless that would run a timer of this class. For {@code Port}, these are the time limits of the calls under
     * way.
     *
     * @return whether the time has passed
     */
    public synchronized boolean advanceUnlessDue(Duration step, Class<?> owner) {
        boolean due = waiting.stream()
                .filter(timer -> timer.action().getClass().getNestHost() == owner)
                .filter(timer -> timer.context() == null || !timer.isClosed())
                .anyMatch(timer -> !timer.at().isAfter(now.plus(step)));
        if (!due) {
            advance(step);
        }
        return !due;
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
    public synchronized void advance(Duration step) {
        now = now.plus(step);
        List<Due> due = waiting.stream()
                .filter(timer -> !timer.at().isAfter(now))
                .sorted(Comparator.comparing(Due::at))
                .toList();
        waiting.removeIf(timer -> !timer.at().isAfter(now));
        due.forEach(Due::run);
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
