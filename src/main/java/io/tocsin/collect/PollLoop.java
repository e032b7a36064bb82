package io.tocsin.collect;

import io.tocsin.model.Telemetry;
import io.tocsin.model.Text;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Samples a source at an interval and hands the result to its {@link SourceReporter}. Samples never overlap: an
 * interval that finds the last sample still running is skipped and counted ({@code
 * tocsin_collect_skipped_total{source}}), and a sample that exceeds the time limit makes the source unhealthy. Confined
 * to the context of the verticle that starts it.
 */
public final class PollLoop {
    private final SourceReporter reporter;
    private final CollectorContext collector;
    private final Duration every;
    private final Duration limit;
    private Runnable stopTimer = () -> {};
    private BooleanSupplier queued = () -> false;
    private Runnable whileQueued = () -> {};
    private long tickedAt;

    /** How long the present sample has run. A stall of this process counts as one interval at most. */
    private Duration age;

    private boolean running;
    private boolean catchesUp;
    private boolean overdue;

    /**
     * For one source.
     *
     * @param every the interval
     * @param timeout how long a sample may take before the source counts as failing
     */
    public PollLoop(SourceReporter reporter, CollectorContext collector, Duration every, Duration timeout) {
        this.reporter = reporter;
        this.collector = collector;
        this.every = every;
        this.limit = timeout;
    }

    /**
     * Takes a skipped sample as soon as the running one ends. A source that may use its whole interval would otherwise miss every
     * other turn while it times out, and its failure would take twice as long to be confirmed.
     */
    public void catchUp() {
        catchesUp = true;
    }

    /**
     * Leaves the time in which a sample is queued within Tocsin out of its time limit.
     *
     * @param instead runs for each interval that is skipped meanwhile
     */
    public void whileQueued(BooleanSupplier isQueued, Runnable instead) {
        queued = isQueued;
        whileQueued = instead;
    }

    /** Starts: the first sample after {@code first}, then one each interval. */
    public void start(Duration first, Supplier<Future<List<Telemetry>>> round) {
        stopTimer = collector.clock().every(first, every, () -> tick(round));
    }

    /** Starts as one of many sources, whose samples are spread over the interval. */
    public void start(Stagger stagger, Supplier<Future<List<Telemetry>>> round) {
        stopTimer = stagger.every(reporter.source(), every, () -> tick(round));
    }

    /** Stops; a sample that is still running is not reported. */
    public void stop() {
        stopTimer.run();
        stopTimer = null;
    }

    private void tick(Supplier<Future<List<Telemetry>>> round) {
        overdue = running;
        if (running) {
            skip();
            return;
        }
        running = true;
        age = Duration.ZERO;
        tickedAt = collector.clock().nanos();
        sample(round).onComplete(asked -> {
            running = false;
            if (stopTimer == null) {
                return;
            }
            if (asked.succeeded()) {
                reporter.report(asked.result());
            } else {
                reporter.failed("threw", words(asked.cause()));
            }
            if (catchesUp && overdue) {
                tick(round);
            }
        });
    }

    private static Future<List<Telemetry>> sample(Supplier<Future<List<Telemetry>>> round) {
        try {
            return round.get();
        } catch (RuntimeException e) {
            return Future.failedFuture(e);
        }
    }

    private void skip() {
        collector
                .registry()
                .counter("tocsin_collect_skipped_total", "source", reporter.source())
                .increment();
        long now = collector.clock().nanos();
        if (queued.getAsBoolean()) {
            whileQueued.run();
        } else {
            age = age.plusNanos(Math.min(now - tickedAt, every.toNanos()));
        }
        tickedAt = now;
        if (age.compareTo(limit) > 0) {
            reporter.failed(
                    "stuck",
                    "the last sample is still running after " + Text.duration(Duration.ofMillis(age.toMillis()))
                            + ", at most " + Text.duration(limit) + " is allowed");
        }
    }

    private static String words(Throwable cause) {
        String message = cause.getMessage();
        return message == null || message.isBlank()
                ? cause.getClass().getSimpleName()
                : cause.getClass().getSimpleName() + ": " + message;
    }
}
