package io.tocsin.collect.http;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.bus.TelemetryJson;
import io.tocsin.bus.TelemetryJson.Format;
import io.tocsin.collect.CollectorContext;
import io.tocsin.platform.clock.TimerClock;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.function.UnaryOperator;

/**
 * Forwards bodies undecoded to the member that owns the cluster of their first message. Encoding the decoded messages
 * again would cost as much as evaluating them. If that member is busy, does not respond or loses the cluster, this one
 * decodes the body itself. Thread-safe.
 */
final class BodyForwarder extends VerticleBase {
    /** Smaller bodies are decoded, since the messages of many share one message on the bus. */
    private static final int FEWEST_BYTES = 2048;

    /** A larger body would delay other messages to that member. */
    private static final int MOST_BYTES = 4 * 1024 * 1024;

    private static final int EXAMINED_BYTES = 2048;

    /**
     * Covers the time until a frozen member is detected. With a shorter limit, bodies of a merely slow member would be
     * evaluated twice.
     */
    private static final long ANSWER_MS = 10_000;

    private static final Duration OWNER_CHECK = Duration.ofMillis(100);

    private final String self;
    private final UnaryOperator<String> ownerOf;
    private final Handler<Message<Object>> received;
    private final TimerClock clock;
    private final Counter forwarded;
    private final Counter returned;

    /**
     * For one member.
     *
     * @param self its {@code host:port}
     * @param ownerOf the {@code host:port} of the member that owns a monitored cluster; null if none does
     * @param received takes the bodies that other members forward
     */
    BodyForwarder(
            String self, UnaryOperator<String> ownerOf, Handler<Message<Object>> received, CollectorContext collector) {
        MeterRegistry registry = collector.registry();
        this.received = received;
        this.clock = collector.clock();
        this.self = self;
        this.ownerOf = ownerOf;
        this.forwarded = registry.counter("tocsin_relayed_total", "outcome", "taken");
        this.returned = registry.counter("tocsin_relayed_total", "outcome", "left to this member");
    }

    @Override
    public Future<?> start() {
        vertx.eventBus().consumer(Address.MEMBER_BODY + self, received);
        return Future.succeededFuture();
    }

    /**
     * Forwards a body that belongs to another member.
     *
     * @return null if it does not; else the response for the sender, which fails if the other member may not have
     *     evaluated the body
     */
    Future<JsonObject> send(Buffer body, Format format, Instant receivedAt) {
        if (body.length() < FEWEST_BYTES || body.length() > MOST_BYTES) {
            return null;
        }
        String cluster = TelemetryJson.firstCluster(body.getBytes(0, Math.min(EXAMINED_BYTES, body.length())))
                .orElse(null);
        String owner = cluster == null ? null : ownerOf.apply(cluster);
        if (owner == null || owner.equals(self)) {
            return null;
        }
        DeliveryOptions options = new DeliveryOptions()
                .setSendTimeout(ANSWER_MS)
                .addHeader("format", format.name())
                .addHeader("at", receivedAt.toString());
        Promise<JsonObject> answer = Promise.promise();
        Runnable stopChecks = clock.every(OWNER_CHECK, () -> {
            if (!owner.equals(ownerOf.apply(cluster))) {
                answer.tryFail(owner + " no longer owns " + cluster);
            }
        });
        vertx.eventBus()
                .<JsonObject>request(Address.MEMBER_BODY + owner, body, options)
                .map(Message::body)
                .onSuccess(answer::tryComplete)
                .onFailure(answer::tryFail);
        return answer.future()
                .onComplete(any -> stopChecks.run())
                .onSuccess(any -> forwarded.increment())
                .onFailure(any -> returned.increment());
    }
}
