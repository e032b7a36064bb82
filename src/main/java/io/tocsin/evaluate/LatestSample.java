package io.tocsin.evaluate;

import io.tocsin.model.CounterStep;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/**
 * The value and times of the newest reading of a series that no rule reads. Each reading overwrites these numbers and is garbage at
 * once. If it were kept until the next scrape, the garbage collector would have to copy it several times.
 */
final class LatestSample {
    private static final long NANOS = 1_000_000_000;
    private static final List<CounterStep.Kind> KINDS = List.of(CounterStep.Kind.values());
    private static final byte NO_COUNTER = -1;

    private long observedNanos;
    private long receivedNanos;
    private double value;
    private double counterFrom;
    private double counterTo;
    private byte counterKind;

    /** Whether these numbers are all that a reading of a series has changed since an earlier one. */
    static boolean canHold(Head next, Head earlier) {
        return next.fresh() == earlier.fresh()
                && Objects.equals(next.ttl(), earlier.ttl())
                && next.labels().equals(earlier.labels())
                && next.infoLabels().equals(earlier.infoLabels())
                && fits(next.timestamp())
                && fits(next.receivedAt());
    }

    private static boolean fits(Instant at) {
        return at != null && Math.abs(at.getEpochSecond()) < Long.MAX_VALUE / NANOS;
    }

    private static long nanos(Instant at) {
        return at.getEpochSecond() * NANOS + at.getNano();
    }

    void set(Metric newest) {
        observedNanos = nanos(newest.timestamp());
        receivedNanos = nanos(newest.receivedAt());
        value = newest.value();
        CounterStep counter = newest.counter();
        counterKind = counter == null ? NO_COUNTER : (byte) counter.kind().ordinal();
        if (counter != null) {
            counterFrom = counter.from();
            counterTo = counter.to();
        }
    }

    /** A reading that equals the one which was set last. */
    Metric toReading(Metric earlier) {
        Instant received = Instant.ofEpochSecond(0, receivedNanos);
        Instant observed = observedNanos == receivedNanos ? received : Instant.ofEpochSecond(0, observedNanos);
        CounterStep counter =
                counterKind == NO_COUNTER ? null : new CounterStep(counterFrom, counterTo, KINDS.get(counterKind));
        return new Metric(earlier.head().withTimes(observed, received), earlier.name(), value, counter);
    }
}
