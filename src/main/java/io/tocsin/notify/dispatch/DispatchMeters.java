package io.tocsin.notify.dispatch;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.dispatch.MemberDeliveryStatus.ConnectionFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Metrics of one receiver's deliveries. */
final class DispatchMeters {
    private static final Duration[] BUCKETS = IntStream.of(
                    5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000, 10_000, 30_000, 60_000, 300_000, 900_000)
            .mapToObj(Duration::ofMillis)
            .toArray(Duration[]::new);

    private final MeterRegistry registry;
    private final String receiver;
    private final Supplier<Instant> now;
    private Timer took;
    private Timer delay;

    /** Waiting notifications and the age of the oldest, as last counted. */
    private final AtomicLong backlog = new AtomicLong();

    private final AtomicReference<Instant> oldest = new AtomicReference<>();

    /** 1 while this member delivers to the receiver. */
    final AtomicInteger sends = new AtomicInteger();

    /** 1 while the circuit is open or half open. */
    final AtomicInteger circuit = new AtomicInteger();

    DispatchMeters(MeterRegistry registry, String receiver, Supplier<Instant> now) {
        this.registry = registry;
        this.receiver = receiver;
        this.now = now;
    }

    /** Registers the meters, unless they are; needed before anything is recorded. */
    void register() {
        if (took != null) {
            return;
        }
        took = Timer.builder("tocsin_notification_attempt")
                .description("Duration of a delivery attempt")
                .tag("receiver", receiver)
                .serviceLevelObjectives(BUCKETS)
                .register(registry);
        delay = Timer.builder("tocsin_notification_delay")
                .description("Time from the decision to notify to the delivery")
                .tag("receiver", receiver)
                .serviceLevelObjectives(BUCKETS)
                .register(registry);
        Gauge.builder("tocsin_notification_backlog", backlog, AtomicLong::get)
                .description("Notifications waiting for delivery")
                .tag("receiver", receiver)
                .register(registry);
        Gauge.builder("tocsin_notification_oldest", oldest, held -> age(held.get(), now))
                .description(
                        "Age of the oldest waiting notification; one that is planned for later is 0 s old until then")
                .baseUnit("seconds")
                .tag("receiver", receiver)
                .register(registry);
        Gauge.builder("tocsin_receiver_sends", sends, AtomicInteger::get)
                .description("1 while this member delivers to the receiver")
                .tag("receiver", receiver)
                .register(registry);
        Gauge.builder("tocsin_receiver_circuit_open", circuit, AtomicInteger::get)
                .description("1 while deliveries are paused after repeated failures")
                .tag("receiver", receiver)
                .register(registry);
    }

    void removeGauges() {
        registry.getMeters().stream()
                .filter(meter ->
                        meter instanceof Gauge && receiver.equals(meter.getId().getTag("receiver")))
                .forEach(registry::remove);
    }

    private static double age(Instant since, Supplier<Instant> now) {
        return since == null
                ? 0
                : Math.max(0, Duration.between(since, now.get()).toMillis() / 1000.0);
    }

    /**
     * Sets the number of waiting notifications and the instant since when the oldest waits, null if none does. Any
     * thread.
     */
    void waits(long notifications, Instant since) {
        backlog.set(notifications);
        oldest.set(since);
    }

    /** The status with what waits, as last counted. */
    MemberDeliveryStatus status(
            DeliveryStatus status, ReceiverSettings settings, String member, ConnectionFailure disconnected) {
        return status.report(settings, sends.get() == 1, backlog.get(), oldest.get(), member, disconnected);
    }

    /** Counts the result of one notification. */
    void outcome(String outcome) {
        counter("tocsin_notifications", "Results of delivery attempts; each notification in a digest counts", outcome)
                .increment();
    }

    /** Records the duration of an attempt. */
    void took(Duration duration) {
        if (!duration.isNegative()) {
            took.record(duration);
        }
    }

    void delivered(Duration sinceDecision) {
        delay.record(sinceDecision.isNegative() ? Duration.ZERO : sinceDecision);
    }

    void outboxFailed(String what) {
        counter("tocsin_notification_outbox_errors", "Outbox calls that failed and are retried", what)
                .increment();
    }

    private Counter counter(String name, String description, String outcome) {
        return Counter.builder(name)
                .description(description)
                .tag("receiver", receiver)
                .tag("outcome", outcome)
                .register(registry);
    }
}
