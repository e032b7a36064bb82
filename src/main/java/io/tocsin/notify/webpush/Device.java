package io.tocsin.notify.webpush;

import static com.fasterxml.jackson.annotation.JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.tocsin.model.Sha256;
import io.tocsin.notify.webpush.PushDevices.Subscription;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.platform.json.Required;
import io.tocsin.platform.secret.Secret;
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

    /** @param state null if an earlier or a later version has stored the device */
    private record Shown(
            String id,
            String person,
            String name,
            String service,
            @Required Instant createdAt,

            @JsonFormat(with = READ_UNKNOWN_ENUM_VALUES_AS_NULL)
            DeviceState.Kind state,

            Instant stateSince,
            String problem) {
        static Shown of(Device one) {
            return new Shown(
                    one.id(),
                    one.person(),
                    one.name(),
                    one.service(),
                    one.since,
                    one.state.kind(),
                    one.state.since(),
                    one.state.problem());
        }
    }

    private record Stored(
            @JsonUnwrapped Shown shown,
            String endpoint,
            String p256dh,
            String auth,
            String page,
            @Required boolean inUsersFile,
            Instant toldAt) {}

    /** As the API shows it, without secrets. */
    JsonObject shown() {
        return JsonBinder.toJson(Shown.of(this));
    }

    /** As it is stored, with its secrets. */
    String document() {
        return JsonBinder.encode(new Stored(
                Shown.of(this),
                subscription.endpoint().reveal(),
                subscription.p256dh().reveal(),
                subscription.auth().reveal(),
                subscription.page(),
                subscription.inUsersFile(),
                state.toldAt()));
    }

    /** What the {@link #document} of each device of a person contains. */
    static String field(String person) {
        return "\"person\":" + Json.encode(person);
    }

    /** The device in a {@link #document}. */
    static Device of(String document) {
        Stored stored = JsonBinder.decode(document, Stored.class);
        Shown shown = stored.shown();
        return new Device(
                new Subscription(
                        shown.person(),
                        stored.inUsersFile(),
                        shown.name(),
                        stored.page(),
                        Secret.of(stored.endpoint()),
                        Secret.of(stored.p256dh()),
                        Secret.of(stored.auth())),
                shown.createdAt(),
                shown.state() == null
                        ? DeviceState.UNTESTED
                        : new DeviceState(shown.state(), shown.stateSince(), shown.problem(), stored.toldAt()));
    }
}
