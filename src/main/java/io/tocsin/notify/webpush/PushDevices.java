package io.tocsin.notify.webpush;

import io.tocsin.platform.secret.Secret;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.function.Predicate;

/**
 * The devices on which people get push notifications. A device is returned as {@code {id, person, name, service, created_at,
 * state, state_since, problem}}, without its secrets.
 */
public interface PushDevices {
    /**
     * What a browser has agreed with its push service.
     *
     * @param person whose notifications it gets
     * @param inUsersFile whether the person has an account in the file of users, with which the subscription ends
     * @param name tells the devices of a person apart, such as {@code Chrome on Android}
     * @param page the origin at which the browser reaches Tocsin; null if it is not known
     * @param endpoint the address to which messages are posted
     * @param p256dh the browser's public key, in base64url
     * @param auth its authentication secret, in base64url
     */
    record Subscription(
            String person,
            boolean inUsersFile,
            String name,
            String page,
            Secret endpoint,
            Secret p256dh,
            Secret auth) {}

    /**
     * Returns {@code {key, devices}}: the public key with which browsers subscribe, and devices, oldest first.
     *
     * @param person whose devices; null for those of all
     */
    Future<JsonObject> list(String person);

    /** Adds a device and returns it. It replaces one with the same endpoint, also that of another person. */
    Future<JsonObject> add(Subscription subscription);

    /**
     * A subscription that a browser has got in place of another one.
     *
     * @param oldEndpoint with {@code oldAuth}, the proof that the sender is that browser
     */
    record Renewal(Secret oldEndpoint, Secret oldAuth, Secret endpoint, Secret p256dh, Secret auth) {}

    /**
     * Gives a device its new subscription, and returns it. Fails with {@link io.tocsin.bus.Failure#NOT_FOUND} unless a device has the
     * old subscription, or the new one already.
     */
    Future<JsonObject> renew(Renewal renewal);

    /**
     * Removes a device and returns it.
     *
     * @param person whose device it must be; null for anyone's
     */
    Future<JsonObject> remove(String id, String person);

    /**
     * Takes note of who uses the browser with this endpoint: the device of another person is removed. Returns {@code {device}},
     * which is null if there is none now.
     *
     * @param person null if that is not known
     */
    Future<JsonObject> usedBy(Secret endpoint, String person);

    /** Removes the devices whose account has ended; {@code removed} tells that of a name in the file of users, on any thread. */
    Future<Void> endWithAccounts(Predicate<String> removed);
}
