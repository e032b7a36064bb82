package io.tocsin.notify.webpush;

import io.tocsin.model.Text;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Digest;
import io.tocsin.notify.MessageLinks;
import io.tocsin.notify.Receiver;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.template.Wording;
import io.tocsin.notify.webpush.PushDevices.Subscription;
import io.tocsin.oncall.PersonWays;
import io.tocsin.oncall.service.PlainText;
import io.tocsin.oncall.service.Ways;
import io.tocsin.store.outbox.ChangeFilter;
import io.tocsin.tracking.Notification;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Notifies all devices of one person at once. A message counts as delivered when a push service has accepted it; Web Push does not
 * tell whether a device has shown it.
 */
final class WebPushReceiver implements Receiver {
    /** Enough to report a storm within seconds, few enough to hold in memory. */
    private static final int MAX_DIGEST = 5000;

    /** Characters of a title in the notice of a device that fails, which may be an SMS. */
    private static final int MISSED = 80;

    private final PushWaySettings settings;
    private final ReceiverServices services;
    private final DeviceStore store;
    private final DeviceRegistry registry;
    private final PushComposer composer;
    private final Map<Subscription, DeviceClient> clients = new HashMap<>();

    /** For one person. */
    WebPushReceiver(PushWaySettings settings, ReceiverServices services, DeviceStore store, Ways ways) {
        this.settings = settings;
        this.services = services;
        this.store = store;
        this.registry = new DeviceRegistry(store, ways);
        this.composer = new PushComposer(
                new Wording(settings.name(), settings.wording(), MessageLinks.of(null)), services.answerPaths());
    }

    @Override
    public Future<DeliveryResult> deliver(Notification notification) {
        return send(composer.of(notification), List.of(notification));
    }

    @Override
    public Future<DeliveryResult> deliver(Digest digest) {
        return send(composer.of(digest), digest.notifications());
    }

    @Override
    public Future<DeliveryResult> deliver(PlainText text) {
        return send(
                text.purpose() == PlainText.Purpose.TEST_PAGE
                        ? composer.ofTestPage(settings.name(), text)
                        : PushComposer.of(text),
                List.of());
    }

    @Override
    public Future<DeliveryResult> continueMessage(List<Map<String, String>> earlier, Notification cause) {
        return send(composer.continuing(cause), List.of(cause));
    }

    private Future<DeliveryResult> send(PushMessage message, List<Notification> notifications) {
        return store.toNotify(settings.person()).compose(devices -> {
            closeAllBut(devices);
            if (devices.isEmpty()) {
                registry.report(settings.person());
                return Future.succeededFuture(new DeliveryResult.Skip("push " + PersonWays.NO_DEVICE));
            }
            DeviceResults results = new DeviceResults(notifications);
            List<Device> due = devices.stream().filter(one -> !results.has(one)).toList();
            return store.key()
                    .compose(key -> Future.all(due.stream()
                            .map(device -> send(message, device, key))
                            .toList()))
                    .map(sent -> {
                        List<Future<Void>> recorded = new ArrayList<>();
                        for (int i = 0; i < due.size(); i++) {
                            results.add(due.get(i), sent.resultAt(i));
                            recorded.add(registry.record(
                                    due.get(i), sent.resultAt(i), services.now().get(), missed(message)));
                        }
                        // not awaited, as the store may be unavailable; the next message then finds the same
                        Future.join(recorded).onComplete(done -> registry.report(settings.person()));
                        return results.result();
                    });
        });
    }

    private Future<DeliveryResult> send(PushMessage message, Device device, VapidKey key) {
        WebPushSettings push = settings.push();
        if (!push.allows(device.service())) {
            return Future.succeededFuture(new DeliveryResult.GiveUp(WebPushSettings.refusal(device.service())));
        }
        return clientOf(device).send(message, key);
    }

    private DeviceClient clientOf(Device device) {
        return clients.computeIfAbsent(
                device.subscription(),
                any -> new DeviceClient(store, device, settings.push().contact(), services));
    }

    private static String missed(PushMessage message) {
        return message.show().rings() ? ", so it has missed \"" + Text.cut(message.title(), MISSED) + "\"" : "";
    }

    private void closeAllBut(List<Device> devices) {
        List<Subscription> kept = devices.stream().map(Device::subscription).toList();
        List.copyOf(clients.keySet()).stream()
                .filter(subscription -> !kept.contains(subscription))
                .forEach(subscription -> clients.remove(subscription).close());
    }

    @Override
    public Optional<DeliveryResult.Skip> skips(Notification notification) {
        return ChangeFilter.PUSH
                .skips(notification, "no device was notified of the alert")
                .map(DeliveryResult.Skip::new);
    }

    @Override
    public int digest() {
        return MAX_DIGEST;
    }

    /** A push service that does not respond holds up few messages for the other devices. */
    @Override
    public int concurrency() {
        return 3;
    }

    @Override
    public Future<?> tryConnection() {
        return store.toNotify(settings.person()).compose(devices -> {
            List<Future<Void>> tried = devices.stream()
                    .filter(device -> settings.push().allows(device.service()))
                    .map(device -> clientOf(device).tryConnection())
                    .toList();
            return tried.isEmpty()
                    ? Future.<Void>succeededFuture()
                    : Future.any(tried).<Void>mapEmpty();
        });
    }

    @Override
    public Future<Void> close() {
        return Future.join(clients.values().stream().map(DeviceClient::close).toList())
                .mapEmpty();
    }
}
