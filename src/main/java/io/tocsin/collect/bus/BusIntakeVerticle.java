package io.tocsin.collect.bus;

import io.tocsin.bus.Address;
import io.tocsin.bus.Decoded;
import io.tocsin.bus.Failure;
import io.tocsin.bus.InvalidMessage;
import io.tocsin.bus.Limits;
import io.tocsin.bus.TelemetryJson;
import io.tocsin.bus.TelemetryJson.Format;
import io.tocsin.collect.CollectorContext;
import io.tocsin.collect.TelemetryIntake;
import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.platform.clock.TokenBucket;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.serve.HttpFault;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts telemetry over the event bus at {@link Address#TELEMETRY}, from any Vert.x application of the cluster: a
 * {@link JsonObject}, a {@link JsonArray}, or JSON as {@link Buffer} or {@link String}. Replies {@code {accepted,
 * rejected}} or fails with a code of {@link Failure}. Source {@code bus}.
 */
public final class BusIntakeVerticle extends VerticleBase {
    private static final Logger log = LoggerFactory.getLogger(BusIntakeVerticle.class);
    private static final int MANY = 200;

    @Limit("bytes of a text or buffer on the event bus")
    private static final int LONGEST = 4 * 1024 * 1024;

    private static final int BROKEN = 500;
    private static final int LINES_AT_ONCE = 5;
    private static final int LONGEST_REASON = 300;

    private final Limits limits;
    private final CollectorContext collector;
    private final TokenBucket lines = new TokenBucket(LINES_AT_ONCE, 1, Duration.ofMinutes(1));
    private long unlogged;
    private TelemetryIntake intake;
    private MessageConsumer<Object> consumer;

    /** Accepts bodies within these limits. */
    public BusIntakeVerticle(Limits limits, CollectorContext collector) {
        this.limits = limits;
        this.collector = collector;
    }

    @Override
    public Future<?> start() {
        intake = new TelemetryIntake(vertx, "bus", collector, TelemetryIntake.MOST_MESSAGES).start();
        consumer = vertx.eventBus().consumer(Address.TELEMETRY, this::take);
        return consumer.completion()
                .onSuccess(ready -> log.info(
                        LogFamily.SUCCESS, "★ collector bus accepts telemetry at address {}", Address.TELEMETRY));
    }

    @Override
    public Future<?> stop() {
        intake.stop();
        return consumer.unregister();
    }

    private void take(Message<Object> message) {
        decode(message.body())
                .onSuccess(decoded -> message.reply(decoded.toJson()))
                .onFailure(cause -> failed(message, cause))
                .onComplete(result -> {
                    if (message.replyAddress() == null) {
                        logLoss(result.result(), result.cause());
                    }
                });
    }

    /** A sender that has asked for no reply can learn only from the log what was refused. The intake has counted it. */
    private synchronized void logLoss(Decoded decoded, Throwable failure) {
        if (failure == null && decoded.rejected().isEmpty()) {
            return;
        }
        int lost = failure == null ? decoded.rejected().size() : 1;
        Instant now = collector.now();
        if (lines.room(now) <= 0) {
            unlogged += lost;
            return;
        }
        lines.take(now);
        long others = unlogged + lost - 1;
        unlogged = 0;
        log.warn(
                LogFamily.FAILURE,
                "⚠️ refused what was sent to {} without asking for a reply: {}{}",
                Address.TELEMETRY,
                failure == null
                        ? decoded.rejected().getFirst().error()
                        : Text.clean(Text.cut(failure.getMessage(), LONGEST_REASON)),
                others == 0 ? "" : " (and " + others + " more since the last such line)");
    }

    private Future<Decoded> decode(Object body) {
        if (body instanceof JsonObject one) {
            return intake.take(now -> TelemetryJson.decode(one, now, limits), false);
        } else if (body instanceof JsonArray many) {
            return intake.take(now -> requireMessage(TelemetryJson.decode(many, now, limits)), many.size() > MANY);
        } else if (body instanceof Buffer bytes) {
            return decodeText(bytes);
        } else if (body instanceof String text) {
            return decodeText(Buffer.buffer(text));
        }
        intake.refused("type");
        String found = body == null ? "nothing" : body.getClass().getSimpleName();
        return Future.failedFuture(new InvalidMessage(
                "body: found " + found + ", expected a JsonObject, a JsonArray, or JSON as Buffer or String"));
    }

    private Future<Decoded> decodeText(Buffer text) {
        if (text.length() > LONGEST) {
            intake.refused("too_large");
            return Future.failedFuture(
                    new InvalidMessage("body: found " + text.length() + " bytes, at most " + LONGEST + " are allowed"));
        }
        return intake.take(
                "an application",
                text.length(),
                text.length() > TelemetryIntake.LARGE_BODY,
                (now, budget) ->
                        requireMessage(TelemetryJson.decode(budget.json(text.getBytes()), Format.JSON, now, limits)));
    }

    private static Decoded requireMessage(Decoded decoded) {
        if (decoded.accepted().isEmpty() && decoded.rejected().isEmpty()) {
            throw new InvalidMessage("body: the array is empty, at least one message is expected");
        }
        return decoded;
    }

    private static void failed(Message<Object> message, Throwable cause) {
        if (cause instanceof ReplyException reply) {
            message.fail(reply.failureCode(), reply.getMessage());
        } else if (cause instanceof HttpFault refusal) {
            message.fail(refusal.status() == Failure.BUSY ? Failure.BUSY : Failure.INVALID, refusal.getMessage());
        } else if (cause instanceof InvalidMessage) {
            message.fail(Failure.INVALID, cause.getMessage());
        } else {
            message.fail(BROKEN, "the body could not be read because of an internal error");
        }
    }
}
