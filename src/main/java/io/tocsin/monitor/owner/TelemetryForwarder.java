package io.tocsin.monitor.owner;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.bus.Failure;
import io.tocsin.model.Telemetry;
import io.tocsin.platform.call.Refusals;
import io.tocsin.record.PackedTelemetry;
import io.tocsin.sources.TelemetryBatch;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonArray;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Forwards telemetry to other members. Each of their lanes has its own queue, so that a blocked lane does not delay the
 * others. What waits in a queue is sent as one packet; a few packets are in flight per lane, in order. Packets are
 * numbered, so that the recipient evaluates a repeated one only once. Used on the router's event loop.
 */
final class TelemetryForwarder {
    /** The most messages in a packet, unless a single batch has more. */
    private static final int MAX_PACKET = 4000;

    private static final int MAX_IN_FLIGHT = 4;
    private static final long REPLY_TIMEOUT_MS = 3000;
    private static final int MAX_ATTEMPTS = 5;

    /** A large packet that becomes alerts takes longer than all attempts of a small one. */
    private static final int MESSAGES_PER_ATTEMPT = 750;

    private final Vertx vertx;
    private final Predicate<String> isPresent;
    private final String senderId = UUID.randomUUID().toString();
    private final Counter sent;
    private final Counter failed;
    private final Map<TelemetryRouter.Lane, LaneQueue> queues = new HashMap<>();
    /** The packets without a reply, each with its recipient. */
    private final Map<Promise<Set<String>>, String> pendingReplies = new IdentityHashMap<>();

    private long lastNumber;

    private static final class LaneQueue {
        private final Deque<QueuedBatch> waiting = new ArrayDeque<>();
        private int inFlight;
    }

    /** A batch, and the promise of the clusters in it that the recipient does not own. */
    private record QueuedBatch(TelemetryBatch batch, Promise<Set<String>> notOwned) {
        private int size() {
            return batch.messages().size();
        }
    }

    /** With a test for members that are present: a packet without a reply is repeated only to those. */
    TelemetryForwarder(Vertx vertx, Predicate<String> isPresent, MeterRegistry registry) {
        this.vertx = vertx;
        this.isPresent = isPresent;
        this.sent = registry.counter("tocsin_forwarded_total", "outcome", "taken");
        this.failed = registry.counter("tocsin_forwarded_total", "outcome", "not answered");
    }

    /** Forwards a batch. Returns the clusters that the lane's member does not own; fails if it did not answer. */
    Future<Set<String>> send(TelemetryRouter.Lane lane, TelemetryBatch batch) {
        Promise<Set<String>> notOwned = Promise.promise();
        LaneQueue queue = queues.computeIfAbsent(lane, key -> new LaneQueue());
        queue.waiting.add(new QueuedBatch(batch, notOwned));
        sendWaiting(lane, queue);
        return notOwned.future();
    }

    private void sendWaiting(TelemetryRouter.Lane lane, LaneQueue queue) {
        while (queue.inFlight < MAX_IN_FLIGHT && !queue.waiting.isEmpty()) {
            List<QueuedBatch> batches = new ArrayList<>();
            List<Telemetry> messages = new ArrayList<>();
            Set<String> clusters = new HashSet<>();
            do {
                QueuedBatch next = queue.waiting.poll();
                batches.add(next);
                messages.addAll(next.batch().messages());
                clusters.addAll(next.batch().clusters());
            } while (!queue.waiting.isEmpty()
                    && messages.size() + queue.waiting.peek().size() <= MAX_PACKET);
            queue.inFlight++;
            sendPacket(lane.member(), clusters, messages).onComplete(reply -> {
                queue.inFlight--;
                batches.forEach(one -> one.notOwned().handle(reply));
                if (queue.waiting.isEmpty() && queue.inFlight == 0) {
                    queues.remove(lane, queue);
                } else {
                    sendWaiting(lane, queue);
                }
            });
        }
    }

    private Future<Set<String>> sendPacket(String member, Set<String> clusters, List<Telemetry> messages) {
        Buffer packet;
        try {
            packet = Buffer.buffer(PackedTelemetry.of(messages));
        } catch (RuntimeException invalid) {
            failed.increment(messages.size());
            return Refusals.failed(Failure.INVALID, "cannot be encoded: " + invalid.getMessage());
        }
        DeliveryOptions options = new DeliveryOptions()
                .setSendTimeout(REPLY_TIMEOUT_MS)
                .addHeader("from", senderId)
                .addHeader("seq", Long.toString(++lastNumber))
                .addHeader("clusters", String.join("\n", clusters));
        Promise<Set<String>> reply = Promise.promise();
        pendingReplies.put(reply, member);
        int attempts = MAX_ATTEMPTS + messages.size() / MESSAGES_PER_ATTEMPT;
        request(member, packet, options, attempts).onSuccess(reply::tryComplete).onFailure(reply::tryFail);
        return reply.future()
                .onComplete(result -> pendingReplies.remove(reply))
                .onSuccess(notOwned -> sent.increment(messages.size()))
                .onFailure(failure -> failed.increment(messages.size()));
    }

    private Future<Set<String>> request(String member, Buffer packet, DeliveryOptions options, int attempts) {
        return vertx.eventBus()
                .<JsonArray>request(Address.MEMBER_TELEMETRY + member, packet, options)
                .map(reply -> names(reply.body()))
                .recover(failure -> {
                    boolean timedOut =
                            failure instanceof ReplyException reply && reply.failureType() == ReplyFailure.TIMEOUT;
                    return timedOut && attempts > 1 && isPresent.test(member)
                            ? request(member, packet, options, attempts - 1)
                            : Future.failedFuture(failure);
                });
    }

    /** Ends the wait for replies of members that have left. */
    void failCallsToDepartedMembers() {
        Map.copyOf(pendingReplies).forEach((reply, member) -> {
            if (!isPresent.test(member)) {
                reply.tryFail(new ReplyException(ReplyFailure.NO_HANDLERS, member + " has left"));
            }
        });
    }

    /** The names in an array; none if it is null. */
    static Set<String> names(JsonArray array) {
        Set<String> names = new HashSet<>();
        if (array != null) {
            array.forEach(name -> names.add((String) name));
        }
        return names;
    }
}
