package io.tocsin.notify.webpush;

import io.tocsin.bus.Failure;
import io.tocsin.platform.call.Refusals;
import io.tocsin.store.DocumentStore;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The key of this installation and the devices of people, in the store that all members share. Deliveries go on with what was
 * read last while the store is unavailable. Thread-safe; futures complete on the context of the caller.
 */
final class DeviceStore {
    /** The name of the key's document; the others are named by the id of their device. */
    private static final String KEY = "key";

    /** How long a delivery waits for the store. */
    private static final long TIMEOUT_MS = 500;

    private final Vertx vertx;
    private final DocumentStore documents;

    /** The devices by id as they were read or written last; null before all have been read once. */
    private volatile Map<String, Device> lastRead;

    private volatile VapidKey key;

    /** For one member. */
    DeviceStore(Vertx vertx, DocumentStore documents) {
        this.vertx = vertx;
        this.documents = documents;
    }

    /** Runs work that must not block the event loop. */
    <T> Future<T> blocking(Callable<T> work) {
        return vertx.executeBlocking(work, false);
    }

    /** The key; the first call of any member creates it. */
    Future<VapidKey> key() {
        return key != null
                ? Future.succeededFuture(key)
                : blocking(VapidKey::generate)
                        .compose(fresh -> update(KEY, stored -> stored == null ? fresh : stored))
                        .map(stored -> key = new VapidKey(stored));
    }

    /** All devices, oldest first; fails if the store is unavailable. */
    Future<List<Device>> all() {
        return blocking(() -> {
            Map<String, String> read = documents.all();
            if (key == null && read.containsKey(KEY)) {
                key = new VapidKey(read.get(KEY));
            }
            lastRead = devices(read);
            return oldestFirst(lastRead.values().stream());
        });
    }

    /** The devices of a person; those that were read last if the store does not answer at once. */
    Future<List<Device>> toNotify(String person) {
        return lastRead == null
                ? all().map(all -> of(person, all))
                : of(person)
                        .timeout(TIMEOUT_MS, TimeUnit.MILLISECONDS)
                        .otherwise(away -> of(person, lastRead.values()));
    }

    /** The devices of a person, oldest first; fails if the store is unavailable. */
    Future<List<Device>> of(String person) {
        return blocking(() -> {
            List<Device> own = of(
                    person, devices(documents.containing(Device.field(person))).values());
            remember(known -> {
                known.values().removeIf(one -> one.person().equals(person));
                own.forEach(one -> known.put(one.id(), one));
            });
            return own;
        });
    }

    private static List<Device> of(String person, Collection<Device> all) {
        return oldestFirst(all.stream().filter(one -> one.person().equals(person)));
    }

    private static List<Device> oldestFirst(Stream<Device> devices) {
        return devices.sorted(Comparator.comparing(Device::since).thenComparing(Device::id))
                .toList();
    }

    private static Map<String, Device> devices(Map<String, String> documents) {
        return documents.entrySet().stream()
                .filter(one -> !one.getKey().equals(KEY))
                .collect(Collectors.toMap(Map.Entry::getKey, one -> Device.of(one.getValue())));
    }

    /** Stores a device; returns the one with the same endpoint that it replaces, or null. */
    Future<Device> put(Device device) {
        AtomicReference<String> before = new AtomicReference<>();
        return update(device.id(), stored -> {
                    before.set(stored);
                    return device.document();
                })
                .map(done -> before.get() == null ? null : Device.of(before.get()));
    }

    /** Removes a device unless it was replaced; of several calls, also by several members, one returns true. */
    Future<Boolean> remove(Device device) {
        AtomicReference<Boolean> removed = new AtomicReference<>();
        return update(device.id(), stored -> {
                    removed.set(stored != null && Device.of(stored).is(device));
                    return removed.get() ? null : stored;
                })
                .map(done -> removed.get());
    }

    /** Changes the state of a device unless it was removed or replaced; returns the state before, or null then. */
    Future<DeviceState> change(Device device, UnaryOperator<DeviceState> change) {
        AtomicReference<DeviceState> before = new AtomicReference<>();
        return update(device.id(), stored -> {
                    Device present = stored == null ? null : Device.of(stored);
                    before.set(present != null && present.is(device) ? present.state() : null);
                    return before.get() == null
                            ? stored
                            : present.with(change.apply(before.get())).document();
                })
                .map(done -> before.get());
    }

    /** The device with an id among those that were read last, without asking the store; fails if none were read yet. */
    Future<Optional<Device>> remembered(String id) {
        Map<String, Device> known = lastRead;
        return known == null
                ? Refusals.failed(Failure.BUSY, "the devices are not read yet; try again")
                : Future.succeededFuture(Optional.ofNullable(known.get(id)));
    }

    private Future<String> update(String name, UnaryOperator<String> change) {
        return Future.fromCompletionStage(documents.update(name, change), vertx.getOrCreateContext())
                .andThen(done -> {
                    if (done.succeeded() && !name.equals(KEY)) {
                        remember(known -> known.compute(
                                name, (same, before) -> done.result() == null ? null : Device.of(done.result())));
                    }
                });
    }

    private synchronized void remember(Consumer<Map<String, Device>> change) {
        if (lastRead != null) {
            Map<String, Device> changed = new HashMap<>(lastRead);
            change.accept(changed);
            lastRead = changed;
        }
    }
}
