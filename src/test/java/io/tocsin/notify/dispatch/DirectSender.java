package io.tocsin.notify.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.config.Kinds;
import io.tocsin.connect.Connector;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.FencingCheck;
import io.tocsin.notify.NotifyFixtures;
import io.tocsin.notify.Receiver;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.ReceiverType;
import io.tocsin.tracking.Notification;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Sends notifications to a real receiver at once, in the messages that its dispatcher would make of them. It needs no store. */
public final class DirectSender implements AutoCloseable {
    private final Map<String, List<Map<String, String>>> progress = new ConcurrentHashMap<>();
    private final Context context;
    private final Supplier<Instant> now;
    private final Receiver receiver;
    private final DeliveryAttempts attempts;

    /** For one receiver that has accepted nothing yet. */
    public DirectSender(ReceiverSettings settings, Connector connector, Supplier<Instant> now) {
        this.context = connector.vertx().getOrCreateContext();
        this.now = now;
        ReceiverServices services = NotifyFixtures.receiverServices(
                connector,
                now,
                FencingCheck.ALWAYS,
                id -> CompletableFuture.completedStage(progress.getOrDefault(id, List.of())));
        receiver = create((ReceiverType<?>) Kinds.RECEIVERS.of(settings), settings, services);
        attempts = new DeliveryAttempts(
                receiver,
                settings,
                new OutageMessages(
                        receiver, settings.updatesInPlace(), services.progress(), (sent, quiet, at, result) -> {}),
                new DeliveryThrottle(settings.rate()),
                now,
                new DispatchMeters(new SimpleMeterRegistry(), settings.name(), now),
                new DispatchLog(settings.name(), false, health -> {}));
    }

    private static <S extends ReceiverSettings> Receiver create(
            ReceiverType<S> type, ReceiverSettings settings, ReceiverServices services) {
        return type.create(type.settingsClass().cast(settings), services);
    }

    /**
     * Sends the notifications that are due together, and fails if the service refuses one.
     *
     * @param sent gets those of each message, once the service has it
     */
    public void send(List<Notification> due, Consumer<List<Notification>> sent) {
        for (List<Notification> message : attempts.messages(due, Integer.MAX_VALUE)) {
            DeliveryResult result = Future.<DeliveryResult>future(done -> context.runOnContext(
                            any -> attempts.begin(message, now.get()).onComplete(done)))
                    .await();
            assertThat(result).isInstanceOfAny(DeliveryResult.Delivered.class, DeliveryResult.Skip.class);
            message.forEach(one -> progress.computeIfAbsent(one.alertId(), id -> new ArrayList<>())
                    .add(0, result.progress()));
            sent.accept(message);
        }
    }

    @Override
    public void close() {
        receiver.close().await();
    }
}
