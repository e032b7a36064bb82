package io.tocsin.monitor.owner;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.bus.Failure;
import io.tocsin.model.BoundedMap;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Text;
import io.tocsin.platform.call.Refusals;
import io.tocsin.record.PackedTelemetry;
import io.tocsin.record.RecordingException;
import io.tocsin.sources.TelemetryBatch;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonArray;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Receives telemetry that other members forward. A repeated packet gets the reply of the first and is not evaluated again.
 * Invalid packets are rejected and counted.
 */
final class ForwardedTelemetryReceiver {
    private static final int MAX_SENDERS = 256;

    /** For each sender; pending replies are kept beyond this number. */
    private static final int MAX_REPLIES = 1000;

    private final Counter repeated;
    private final Counter invalid;
    private final Map<String, Map<Long, Future<Set<String>>>> repliesBySender = BoundedMap.lastAdded(MAX_SENDERS);

    ForwardedTelemetryReceiver(MeterRegistry registry) {
        this.repeated = registry.counter("tocsin_forwarded_twice_total");
        this.invalid = registry.counter("tocsin_intake_refused_total", "reason", "not packed by a member");
    }

    /**
     * Evaluates a packet and replies with the clusters in it that this member does not own, which {@code evaluate}
     * returns.
     */
    void take(Message<?> message, BiFunction<Set<String>, TelemetryBatch, Future<Set<String>>> evaluate) {
        String sender = message.headers().get("from");
        long number = parse(message.headers().get("seq"));
        String clusters = message.headers().get("clusters");
        if (sender == null
                || sender.length() > 64
                || number < 0
                || clusters == null
                || !(message.body() instanceof Buffer packet)) {
            invalid.increment();
            message.fail(Failure.INVALID, "expected packed telemetry with headers from, seq and clusters");
            return;
        }
        Map<Long, Future<Set<String>>> replies = repliesBySender.computeIfAbsent(sender, any -> new LinkedHashMap<>());
        Future<Set<String>> reply = replies.get(number);
        if (reply != null) {
            repeated.increment();
        } else {
            // a new promise: the original future would keep the unpacked messages in memory
            Promise<Set<String>> own = Promise.promise();
            reply = own.future();
            replies.put(number, reply);
            if (replies.size() > MAX_REPLIES) {
                replies.values().stream().filter(Future::isComplete).findFirst().ifPresent(replies.values()::remove);
            }
            reply.onFailure(any -> replies.remove(number));
            unpackAndEvaluate(Set.copyOf(List.of(clusters.split("\n"))), packet.getBytes(), evaluate)
                    .onComplete(own);
        }
        reply.onSuccess(names -> message.reply(new JsonArray(List.copyOf(names))))
                .onFailure(fault -> message.fail(code(fault), Text.clean(String.valueOf(fault.getMessage()))));
    }

    private Future<Set<String>> unpackAndEvaluate(
            Set<String> clusters,
            byte[] packed,
            BiFunction<Set<String>, TelemetryBatch, Future<Set<String>>> evaluate) {
        String only = clusters.size() == 1 ? clusters.iterator().next() : null;
        Future<Set<String>> reply;
        try {
            reply = evaluate.apply(clusters, new TelemetryBatch(only, () -> unpack(packed, clusters)));
        } catch (RecordingException fault) {
            reply = Refusals.failed(Failure.INVALID, fault.getMessage());
        }
        return reply.onFailure(fault -> {
            if (code(fault) == Failure.INVALID) {
                invalid.increment();
            }
        });
    }

    private static List<Telemetry> unpack(byte[] packed, Set<String> clusters) {
        List<Telemetry> messages = PackedTelemetry.read(packed);
        String last = null;
        for (Telemetry one : messages) {
            if (!one.cluster().equals(last)) {
                last = one.cluster();
                if (!clusters.contains(last)) {
                    throw new RecordingException("contains a cluster that its header does not name");
                }
            }
        }
        return messages;
    }

    private static int code(Throwable fault) {
        return Refusals.code(fault) > 0 ? Refusals.code(fault) : Failure.BUSY;
    }

    private static long parse(String text) {
        try {
            return text == null ? -1 : Long.parseLong(text);
        } catch (NumberFormatException none) {
            return -1;
        }
    }
}
