package io.tocsin.notify.webpush;

import io.tocsin.model.Secret;
import io.tocsin.model.Sha256;
import io.tocsin.notify.webpush.PushDevices.Subscription;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.time.Instant;

/**
 * A browser in which a person has switched notifications on.
 *
 * @param subscription what the browser and the API have said about it
 * @param since when that was
 * @param state how messages to it fare
 */
record Device(Subscription subscription, Instant since, DeviceState state) {
    /** One to which nothing was sent yet. */
    Device(Subscription subscription, Instant since) {
        this(subscription, since, DeviceState.UNTESTED);
    }

    Device with(DeviceState other) {
        return new Device(subscription, since, other);
    }

    /** Whether it is the same as another one, in whatever state. */
    boolean is(Device other) {
        return with(other.state).equals(other);
    }

    /** Names the subscription with this endpoint; no secret. */
    static String id(Secret endpoint) {
        return Sha256.hex(endpoint.reveal()).substring(0, 16);
    }

    String id() {
        return id(subscription.endpoint());
    }

    String person() {
        return subscription.person();
    }

    String name() {
        return subscription.name();
    }

    /** The origin of its push service. */
    String service() {
        return WebPushSettings.origin(
                URI.create(subscription.endpoint().reveal().trim()));
    }

    /** As the API shows it, without secrets. */
    JsonObject shown() {
        return new JsonObject()
                .put("id", id())
                .put("person", person())
                .put("name", name())
                .put("service", service())
                .put("created_at", since.toString())
                .mergeIn(state.shown());
    }

    /** As it is stored, with its secrets. */
    String document() {
        return shown().put("endpoint", subscription.endpoint().reveal())
                .put("p256dh", subscription.p256dh().reveal())
                .put("auth", subscription.auth().reveal())
                .put("page", subscription.page())
                .put("in_users_file", subscription.inUsersFile())
                .mergeIn(state.document())
                .encode();
    }

    /** What the {@link #document} of each device of a person contains. */
    static String field(String person) {
        return "\"person\":" + Json.encode(person);
    }

    /** The device in a {@link #document}. */
    static Device of(String document) {
        JsonObject json = new JsonObject(document);
        return new Device(
                new Subscription(
                        json.getString("person"),
                        json.getBoolean("in_users_file"),
                        json.getString("name"),
                        json.getString("page"),
                        Secret.of(json.getString("endpoint")),
                        Secret.of(json.getString("p256dh")),
                        Secret.of(json.getString("auth"))),
                Instant.parse(json.getString("created_at")),
                DeviceState.of(json));
    }
}
