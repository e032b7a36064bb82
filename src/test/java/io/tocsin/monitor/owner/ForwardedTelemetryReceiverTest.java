package io.tocsin.monitor.owner;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.Garbage;
import io.tocsin.bus.Address;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.SampleTelemetry;
import io.tocsin.record.PackedTelemetry;
import io.tocsin.sources.TelemetryBatch;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonArray;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ForwardedTelemetryReceiverTest {
    /** One reply waits until more than a thousand others have come. */
    private static final Duration REPLY_TIMEOUT = Duration.ofMinutes(5);

    private final Vertx vertx = Vertx.vertx();
    private final ForwardedTelemetryReceiver receiver = new ForwardedTelemetryReceiver(new SimpleMeterRegistry());

    @AfterEach
    void end() throws Exception {
        get(vertx.close());
    }

    private static <T> T get(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    private Future<Message<JsonArray>> send(int number, Telemetry one) {
        DeliveryOptions options = new DeliveryOptions()
                .setSendTimeout(REPLY_TIMEOUT.toMillis())
                .addHeader("from", "west")
                .addHeader("seq", Integer.toString(number))
                .addHeader("clusters", one.cluster());
        return vertx.eventBus().request("packets", Buffer.buffer(PackedTelemetry.of(List.of(one))), options);
    }

    @Test
    void pendingPacketIsRecognizedAfterManyOthers() throws Exception {
        Promise<Set<String>> late = Promise.promise();
        AtomicInteger taken = new AtomicInteger();
        vertx.eventBus()
                .consumer(
                        "packets",
                        message -> receiver.take(message, (clusters, batch) -> {
                            taken.incrementAndGet();
                            return batch.messages().get(0).node().equals("late")
                                    ? late.future()
                                    : Future.succeededFuture(Set.of());
                        }));
        Future<?> first = send(0, SampleTelemetry.memory("late", 0, 90));
        for (int number = 1; number <= 1100; number++) {
            get(send(number, SampleTelemetry.memory("n1", 0, 90)));
        }
        Future<?> again = send(0, SampleTelemetry.memory("late", 0, 90));
        get(send(1100, SampleTelemetry.memory("n1", 0, 90)));
        late.complete(Set.of());

        get(first);
        get(again);
        assertThat(taken).hasValue(1101);
    }

    @Test
    void messageThatCannotBeEncodedDelaysNoOthers() throws Exception {
        List<String> taken = new CopyOnWriteArrayList<>();
        vertx.eventBus()
                .consumer(
                        Address.MEMBER_TELEMETRY + "west",
                        message -> receiver.take(message, (clusters, batch) -> {
                            batch.messages().forEach(one -> taken.add(one.node()));
                            return Future.succeededFuture(Set.of());
                        }));
        TelemetryForwarder forwarder = new TelemetryForwarder(vertx, member -> true, new SimpleMeterRegistry());
        TelemetryRouter.Lane lane = new TelemetryRouter.Lane("west", 0);
        Telemetry invalid = new Metric(Head.of("main", "n0", Instant.MIN, Duration.ofMinutes(1)), "queue", 1);
        for (int number = 0; number < 10; number++) {
            assertThat(forwarder
                            .send(lane, new TelemetryBatch(List.of(invalid)))
                            .failed())
                    .isTrue();
        }
        get(forwarder.send(lane, new TelemetryBatch(List.of(SampleTelemetry.memory("n1", 0, 90)))));
        assertThat(taken).containsExactly("n1");
    }

    @Test
    void messagesOfAnAnsweredPacketAreFreed() throws Exception {
        List<WeakReference<TelemetryBatch>> taken = new CopyOnWriteArrayList<>();
        vertx.eventBus()
                .consumer(
                        "packets",
                        message -> receiver.take(message, (clusters, batch) -> {
                            taken.add(new WeakReference<>(batch));
                            return Future.succeededFuture(batch)
                                    .map(any -> Set.<String>of())
                                    .recover(fault -> Future.succeededFuture(batch.clusters()));
                        }));
        get(send(1, SampleTelemetry.memory("n1", 0, 90)));
        get(send(1, SampleTelemetry.memory("n1", 0, 90)));

        Garbage.awaitFreed(taken.get(0));
        assertThat(taken).hasSize(1);
    }
}
