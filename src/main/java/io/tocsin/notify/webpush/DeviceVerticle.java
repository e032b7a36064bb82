package io.tocsin.notify.webpush;

import io.tocsin.bus.Failure;
import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.notify.Endpoint;
import io.tocsin.oncall.service.Ways;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.secret.Secret;
import io.tocsin.platform.secret.Tokens;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Checks and carries out what the API asks about devices. Every member serves it. */
final class DeviceVerticle extends VerticleBase implements PushDevices {
    @Limit("devices of a person that get push notifications")
    private static final int MOST_DEVICES = 10;

    private static final Duration REFRESH = Duration.ofSeconds(30);

    private final Supplier<List<PushWaySettings>> receivers;
    private final DeviceStore store;
    private final DeviceRegistry registry;
    private final TimerClock clock;
    private final Port<PushDevices> port;

    /**
     * For one member.
     *
     * @param receivers those in force, one for each person
     */
    DeviceVerticle(
            Supplier<List<PushWaySettings>> receivers,
            DeviceStore store,
            TimerClock clock,
            Ways ways,
            Port<PushDevices> pushDevices) {
        this.receivers = receivers;
        this.store = store;
        this.registry = new DeviceRegistry(store, ways);
        this.clock = clock;
        this.port = pushDevices;
    }

    @Override
    public Future<?> start() {
        port.serve(context, this);
        refresh();
        return Future.succeededFuture();
    }

    /** Keeps the key and the devices, also those added at other members, for deliveries during an outage of the store. */
    private void refresh() {
        store.all().onComplete(any -> clock.after(REFRESH, this::refresh));
    }

    @Override
    public Future<JsonObject> list(String person) {
        if (person != null && settings(person).isEmpty()) {
            return noWay(person);
        }
        return (person == null ? store.all() : store.of(person))
                .compose(all -> store.key()
                        .map(key -> new JsonObject()
                                .put("key", key.publicKey())
                                .put(
                                        "devices",
                                        new JsonArray(
                                                all.stream().map(Device::shown).toList()))));
    }

    /** Empty for a name that has no way {@code push}. */
    private Optional<WebPushSettings> settings(String person) {
        return receivers.get().stream()
                .filter(way -> way.person().equals(person))
                .map(PushWaySettings::push)
                .findAny();
    }

    private static Future<JsonObject> noWay(String person) {
        return Refusals.failed(
                Failure.NOT_FOUND,
                Text.clean(Text.cut(person, 80))
                        + " gets no push notifications: they need an entry under oncall.people, and push.enabled");
    }

    @Override
    public Future<JsonObject> add(Subscription subscription) {
        WebPushSettings push = settings(subscription.person()).orElse(null);
        if (push == null) {
            return noWay(subscription.person());
        }
        Device device = new Device(subscription, clock.instant());
        check(device, push);
        return store.of(device.person()).compose(own -> {
            long others =
                    own.stream().filter(one -> !one.id().equals(device.id())).count();
            return others >= MOST_DEVICES
                    ? Refusals.failed(
                            Failure.CONFLICT,
                            device.person() + " has " + others + " devices; allowed: " + MOST_DEVICES + "; remove one")
                    : registry.add(device).map(device.shown());
        });
    }

    @Override
    public Future<JsonObject> renew(Renewal renewal) {
        return provenBy(renewal.oldEndpoint(), renewal.oldAuth())
                .compose(
                        old -> old.isPresent()
                                ? renew(old.get(), renewal)
                                : provenBy(renewal.endpoint(), renewal.auth())
                                        .compose(
                                                renewed -> renewed.map(device -> Future.succeededFuture(device.shown()))
                                                        .orElseGet(
                                                                () -> Refusals.failed(
                                                                        Failure.NOT_FOUND,
                                                                        "old_endpoint: no device has this subscription; switch notifications on again"))));
    }

    private Future<JsonObject> renew(Device before, Renewal renewal) {
        WebPushSettings push = settings(before.person()).orElse(null);
        if (push == null) {
            return noWay(before.person());
        }
        Subscription old = before.subscription();
        Device after = new Device(
                new Subscription(
                        old.person(),
                        old.inUsersFile(),
                        old.name(),
                        old.page(),
                        renewal.endpoint(),
                        renewal.p256dh(),
                        renewal.auth()),
                before.since());
        try {
            check(after, push);
        } catch (IllegalArgumentException invalid) {
            return Refusals.failed(Failure.INVALID, invalid.getMessage());
        }
        return after.is(before)
                ? Future.succeededFuture(before.shown())
                : registry.renew(before, after).map(after.shown());
    }

    /** The device with both secrets. The store is read only for a sender who knows them, as anybody may ask. */
    private Future<Optional<Device>> provenBy(Secret endpoint, Secret auth) {
        return store.remembered(Device.id(endpoint))
                .map(known -> known.filter(device -> MessageDigest.isEqual(
                        auth.reveal().getBytes(StandardCharsets.UTF_8),
                        device.subscription().auth().reveal().getBytes(StandardCharsets.UTF_8))))
                .compose(proven -> proven.isEmpty()
                        ? Future.succeededFuture(proven)
                        : store.of(proven.get().person())
                                .map(own ->
                                        own.stream().filter(proven.get()::is).findAny()));
    }

    /** @throws IllegalArgumentException with a text that quotes no secret */
    private static void check(Device device, WebPushSettings push) {
        Subscription subscription = device.subscription();
        Endpoint.secret("endpoint", subscription.endpoint());
        if (!push.allows(device.service())) {
            throw new IllegalArgumentException("endpoint: " + WebPushSettings.refusal(device.service()));
        }
        try {
            P256.publicKey(Tokens.decode(subscription.p256dh().reveal()));
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException(
                    "keys.p256dh: is not a key; allowed: an uncompressed point on P-256, in base64url");
        }
        if (!subscription.auth().reveal().matches("[\\w-]{22}(==)?")) {
            throw new IllegalArgumentException("keys.auth: is not a secret; allowed: 16 bytes, in base64url");
        }
    }

    @Override
    public Future<JsonObject> remove(String id, String person) {
        return find(id).compose(found -> found.filter(
                        device -> person == null || device.person().equals(person))
                .map(device -> registry.remove(device).map(device.shown()))
                .orElseGet(() -> Refusals.failed(
                        Failure.NOT_FOUND,
                        "there is no device " + Text.clean(id) + (person == null ? "" : " of " + person))));
    }

    @Override
    public Future<JsonObject> usedBy(Secret endpoint, String person) {
        return find(Device.id(endpoint))
                .compose(found -> found.isEmpty()
                                || person == null
                                || found.get().person().equals(person)
                        ? Future.succeededFuture(found.map(Device::shown).orElse(null))
                        : registry.end(found.get(), DeviceRegistry.OTHER_PERSON).mapEmpty())
                .map(device -> new JsonObject().put("device", device));
    }

    @Override
    public Future<Void> endWithAccounts(Predicate<String> removed) {
        return store.all().compose(all -> {
            List<Future<Void>> ends = all.stream()
                    .filter(device -> device.subscription().inUsersFile() && removed.test(device.person()))
                    .map(device -> registry.end(device, "the account was removed"))
                    .toList();
            return Future.join(ends).mapEmpty();
        });
    }

    private Future<Optional<Device>> find(String id) {
        return store.all()
                .map(all -> all.stream().filter(one -> one.id().equals(id)).findAny());
    }
}
