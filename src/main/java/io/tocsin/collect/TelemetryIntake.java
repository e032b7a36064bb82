package io.tocsin.collect;

import io.micrometer.core.instrument.Counter;
import io.tocsin.bus.Address;
import io.tocsin.bus.Decoded;
import io.tocsin.bus.Failure;
import io.tocsin.bus.InvalidMessage;
import io.tocsin.model.Limit;
import io.tocsin.model.Telemetry;
import io.tocsin.serve.HttpFault;
import io.tocsin.sources.HeapBudget;
import io.tocsin.sources.TelemetryBatch;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonArray;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * Accepts telemetry from other systems: decodes a body, sends its valid messages to the cluster router and completes
 * once they are evaluated. Bounded: if too many bodies wait for decoding or too many messages for evaluation, the
 * sender is asked to try again. Thread-safe.
 *
 * <p>Counters beside those of {@link SourceReporter}: {@code tocsin_collect_rejected_total{source,reason}}; single
 * messages for reason {@code invalid}, whole bodies for every other reason.
 */
public final class TelemetryIntake {
    /** Covers the time until a frozen member is detected and its clusters have another owner. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /** What a message that becomes an alert may take on a busy machine. */
    private static final Duration TIMEOUT_PER_MESSAGE = Duration.ofMillis(4);

    /** The server closes connections that are silent for longer. */
    private static final Duration MAX_TIMEOUT = Duration.ofSeconds(55);

    /** The most messages of one source that may wait for evaluation. */
    @Limit("messages of a source that wait for evaluation")
    public static final int MOST_MESSAGES = 200_000;

    /** Bodies with more bytes are decoded on a worker thread. */
    public static final int LARGE_BODY = 64 * 1024;

    private static final int MOST_BODIES = 64;
    private static final String TOO_MANY =
            "cluster: the limit of monitored clusters is reached (telemetry.max_clusters), and this is a new one";

    /** Why a message is rejected for which there is no room. */
    public static final String TOO_MANY_SERIES =
            "series: the limit is reached (telemetry.max_series, or the share of the heap for one name or sender), and this is a new one";

    /** An intake has no sampling interval, so it reports its own health at this one. */
    private static final Duration HEALTH_EVERY = Duration.ofSeconds(20);

    private static final Duration HEALTH_TTL = HEALTH_EVERY.multipliedBy(3);

    private final Vertx vertx;
    private final String source;
    private final CollectorContext collector;
    private final int mostMessages;
    private final SourceReporter reporter;
    private final BatchCombiner combiner;
    private final LabelWarnings warnings = new LabelWarnings();
    private final Counter collected;
    private final AtomicInteger bodies = new AtomicInteger();
    private final AtomicInteger messages = new AtomicInteger();
    private final AtomicBoolean started = new AtomicBoolean();
    private volatile Runnable stopTimer;
    private volatile Consumer<Instant> sweep;

    /**
     * For one source.
     *
     * @param source the source's name, such as {@code http}
     * @param mostMessages how many messages may wait for evaluation; a single body may exceed it
     */
    public TelemetryIntake(Vertx vertx, String source, CollectorContext collector, int mostMessages) {
        this(vertx, source, collector, mostMessages, TelemetryIntake::timeout);
    }

    /** @param timeout how long a batch of so many messages may take to be evaluated and committed */
    TelemetryIntake(
            Vertx vertx, String source, CollectorContext collector, int mostMessages, IntFunction<Duration> timeout) {
        this.vertx = vertx;
        this.source = source;
        this.collector = collector;
        this.mostMessages = mostMessages;
        this.reporter = new SourceReporter(vertx, source, collector, HEALTH_TTL);
        this.combiner = new BatchCombiner(vertx, timeout);
        this.collected = collector.registry().counter("tocsin_collected_total", "source", source);
    }

    /** Starts to report the intake's health, at once and every 20 s, on the context of the first caller. */
    public TelemetryIntake start() {
        if (started.compareAndSet(false, true)) {
            reporter.repeat();
            warnings.start(vertx);
            stopTimer = collector.clock().every(HEALTH_EVERY, this::tick);
        }
        return this;
    }

    /** Has a task told the time every 20 s, on a worker thread, also while nothing arrives. */
    public void sweeping(Consumer<Instant> task) {
        sweep = task;
    }

    private void tick() {
        reporter.repeat();
        if (sweep != null) {
            Instant now = collector.now();
            vertx.executeBlocking(Executors.callable(() -> sweep.accept(now)), false);
        }
    }

    /** Stops reporting the intake's health. */
    public void stop() {
        if (stopTimer != null) {
            stopTimer.run();
            warnings.stop();
        }
    }

    String source() {
        return source;
    }

    /**
     * Accepts one body.
     *
     * @param decoder decodes the body, given the instant of receipt; may throw {@link InvalidMessage}
     * @param large whether decoding takes long enough to need a worker thread
     * @return the result for each message, once the valid ones are evaluated; fails with {@link InvalidMessage} if the
     *     body cannot be read, or with a {@link ReplyException} that carries a code of {@link Failure}
     */
    public Future<Decoded> take(Function<Instant, Decoded> decoder, boolean large) {
        if (bodies.incrementAndGet() > MOST_BODIES) {
            bodies.decrementAndGet();
            return full("bodies", 1, "more than " + MOST_BODIES + " bodies are waiting to be read");
        }
        Instant now = collector.now();
        return decode(decoder, now, large)
                .onComplete(done -> bodies.decrementAndGet())
                .onSuccess(this::decoded)
                .onFailure(this::undecodable)
                .compose(this::evaluate);
    }

    /**
     * Accepts the body of a request, within a {@link RequestBudget}. If it or some of its series find no room, an alert names the sender.
     *
     * @param sender its address
     * @param bodyBytes as it was received
     * @see #take(Function, boolean)
     */
    public Future<Decoded> take(
            String sender, int bodyBytes, boolean large, BiFunction<Instant, RequestBudget, Decoded> decoder) {
        RequestBudget budget = new RequestBudget(collector.bodyBytes(), bodyBytes);
        return take(now -> decoder.apply(now, budget), large).andThen(done -> {
            budget.release();
            if (done.cause() instanceof HttpFault refusal && RequestBudget.TOO_LARGE.equals(refusal.reason())) {
                noteRefusal("requests that are too large to decode", sender);
            } else if (done.succeeded()
                    && done.result().rejected().stream().anyMatch(one -> TOO_MANY_SERIES.equals(one.error()))) {
                noteRefusal(null, sender);
            }
        });
    }

    private void noteRefusal(String what, String sender) {
        String from = sender + " by " + source;
        collector.budget().refused(what + from, () -> new HeapBudget.Refusal(what, from, false));
    }

    /** Counts a body that was refused before it was decoded. */
    public void refused(String reason) {
        rejected(reason, 1);
    }

    private Future<Decoded> decode(Function<Instant, Decoded> decoder, Instant now, boolean large) {
        if (large) {
            return vertx.executeBlocking(() -> decoder.apply(now), false);
        }
        try {
            return Future.succeededFuture(decoder.apply(now));
        } catch (RuntimeException | StackOverflowError e) {
            return Future.failedFuture(e);
        }
    }

    private void decoded(Decoded decoded) {
        if (!decoded.rejected().isEmpty()) {
            rejected("invalid", decoded.rejected().size());
        }
        if (reporter.failing()) {
            reporter.recovered();
        }
    }

    private void undecodable(Throwable cause) {
        if (cause instanceof InvalidMessage) {
            rejected("unreadable", 1);
        } else if (cause instanceof HttpFault refusal) {
            rejected(refusal.reason(), 1);
        } else {
            rejected("broken", 1);
            reporter.failed("threw", cause.getClass().getSimpleName() + ": " + cause.getMessage());
        }
    }

    private Future<Decoded> evaluate(Decoded decoded) {
        int count = decoded.accepted().size();
        if (count == 0) {
            return Future.succeededFuture(decoded);
        }
        int before = messages.getAndAdd(count);
        if (before > 0 && before + count > mostMessages) {
            messages.addAndGet(-count);
            return full(
                    "full",
                    count,
                    before + " messages are waiting for evaluation, at most " + mostMessages + " are allowed");
        }
        return combiner.send(decoded.cluster(), decoded.accepted(), before == 0).transform(sent -> {
            messages.addAndGet(-count);
            if (sent.failed()) {
                return lost(count, sent.cause());
            }
            Decoded taken = sent.result().without(decoded);
            collected.increment(taken.accepted().size());
            return Future.succeededFuture(taken.warning(warnings.of(taken.accepted())));
        });
    }

    /** How long a batch may take to be evaluated and committed. */
    static Duration timeout(int messages) {
        Duration needed = TIMEOUT.plus(TIMEOUT_PER_MESSAGE.multipliedBy(messages));
        return needed.compareTo(MAX_TIMEOUT) > 0 ? MAX_TIMEOUT : needed;
    }

    /**
     * What was refused of a batch.
     *
     * @param clusters monitored clusters beyond their limit; null if there are none
     * @param series readings that begin series beyond their limit
     */
    private record Refused(JsonArray clusters, Set<Telemetry> series) {
        private Decoded without(Decoded decoded) {
            Decoded taken = decoded;
            if (clusters != null) {
                Set<Object> names = new HashSet<>(clusters.stream().toList());
                taken = taken.without(one -> names.contains(one.cluster()), TOO_MANY);
            }
            return series.isEmpty() ? taken : taken.without(series::contains, TOO_MANY_SERIES);
        }
    }

    private Future<Decoded> lost(int count, Throwable cause) {
        String reason = SourceReporter.reason(cause);
        dropped(reason, count);
        int code = cause instanceof ReplyException reply ? reply.failureCode() : -1;
        if (code >= 400 && code < 500) {
            return Future.failedFuture(cause);
        }
        String text = "busy".equals(reason) ? cause.getMessage() : "telemetry cannot be evaluated now (" + reason + ")";
        return failure(Failure.BUSY, text);
    }

    private Future<Decoded> full(String reason, int count, String text) {
        dropped(reason, count);
        return failure(Failure.BUSY, text + "; try again in a second");
    }

    private static Future<Decoded> failure(int code, String text) {
        return Future.failedFuture(new ReplyException(ReplyFailure.RECIPIENT_FAILURE, code, text));
    }

    private void dropped(String reason, int count) {
        collector
                .registry()
                .counter("tocsin_collect_dropped_total", "source", source, "reason", reason)
                .increment(count);
    }

    private void rejected(String reason, int count) {
        collector
                .registry()
                .counter("tocsin_collect_rejected_total", "source", source, "reason", reason)
                .increment(count);
    }

    /**
     * Sends messages to the cluster router. Bodies for one monitored cluster that arrive in the same turn of an event
     * loop are combined into one batch: waking the threads on the way costs more than evaluating a reading, so many
     * small bodies cost little more than a large one. Keeps the order. Never combines different clusters, so that one
     * that cannot be evaluated does not affect others. Thread-safe.
     */
    private static final class BatchCombiner {
        /** A batch of this size is sent at once. Smaller ones would mean more commits. */
        private static final int FULL = 5000;

        /** The same if nothing else waits: the first message of a storm is sent only when its whole batch is stored. */
        private static final int FULL_IF_FIRST = 500;

        private final Vertx vertx;
        private final IntFunction<Duration> timeout;
        private final Map<String, Batch> open = new LinkedHashMap<>();

        private static final class Batch {
            private final String cluster;
            private final List<Telemetry> messages = new ArrayList<>();
            private final Promise<Refused> done = Promise.promise();

            private Batch(String cluster) {
                this.cluster = cluster;
            }
        }

        BatchCombiner(Vertx vertx, IntFunction<Duration> timeout) {
            this.vertx = vertx;
            this.timeout = timeout;
        }

        /**
         * Sends at least one message. Completes once all are evaluated, with what was refused.
         *
         * @param cluster the cluster of all messages; null if there are several
         * @param first whether no other messages of the source wait for evaluation
         */
        synchronized Future<Refused> send(String cluster, List<Telemetry> messages, boolean first) {
            if (cluster == null) {
                List.copyOf(open.values()).forEach(this::request);
            }
            Batch batch = open.computeIfAbsent(cluster, key -> {
                Batch begun = new Batch(key);
                vertx.getOrCreateContext().runOnContext(turnEnds -> request(begun));
                return begun;
            });
            batch.messages.addAll(messages);
            if (cluster == null || batch.messages.size() >= (first ? FULL_IF_FIRST : FULL)) {
                request(batch);
            }
            return batch.done.future();
        }

        /** Sends a batch unless it was sent before. */
        private synchronized void request(Batch batch) {
            if (open.remove(batch.cluster, batch)) {
                DeliveryOptions options = new DeliveryOptions()
                        .setLocalOnly(true)
                        .setSendTimeout(timeout.apply(batch.messages.size()).toMillis());
                TelemetryBatch sent = new TelemetryBatch(batch.cluster, batch.messages);
                vertx.eventBus()
                        .<JsonArray>request(Address.INTAKE, sent, options)
                        .map(reply -> new Refused(reply.body(), sent.refused()))
                        .onComplete(batch.done);
            }
        }
    }
}
