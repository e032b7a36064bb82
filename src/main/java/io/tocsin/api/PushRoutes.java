package io.tocsin.api;

import io.tocsin.api.access.AccessControl;
import io.tocsin.api.access.Role;
import io.tocsin.model.Limit;
import io.tocsin.notify.webpush.PushDevices;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.secret.Secret;
import io.tocsin.serve.Access;
import io.tocsin.serve.BodyLimit;
import io.tocsin.serve.CommandKeys;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.RequestParameters;
import io.tocsin.serve.Responses;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * Adds, lists and removes the devices that get push notifications. People add devices for themselves; an admin also sees and
 * removes those of others. No response, error or audit entry has the endpoint or the keys of a subscription.
 */
final class PushRoutes {
    private static final String PATH = "/api/v1/push";
    private static final String EXAMPLE =
            "{\"endpoint\": \"https://…\", \"keys\": {\"p256dh\": \"…\", \"auth\": \"…\"}, \"name\": \"my phone\"}";
    private static final String RENEWAL =
            "{\"old_endpoint\": \"https://…\", \"old_auth\": \"…\", \"endpoint\": \"https://…\", \"keys\": {…}}";
    private static final int MAX_RENEWAL_BYTES = 8 * 1024;
    private static final int MAX_NAME_LENGTH = 64;
    private static final int MAX_PERSON_LENGTH = 256;

    @Limit("characters of the endpoint of a push subscription")
    private static final int MAX_ENDPOINT_LENGTH = 2048;

    /** For accounts that were removed while no member ran, or while the store was unavailable. */
    private static final Duration CHECK_ACCOUNTS = Duration.ofMinutes(1);

    private final PushDevices devices;
    private final AccessControl access;

    PushRoutes(PushDevices pushDevices, AccessControl access) {
        this.devices = pushDevices;
        this.access = access;
    }

    List<HttpRoute> routes() {
        return List.of(
                HttpRoute.get(PATH, Access.VIEWER, this::list).parameters("person"),
                HttpRoute.post(PATH + "/devices", Access.RESPONDER, this::add)
                        .touchesNoTeam()
                        .audited("add_device"),
                HttpRoute.delete(PATH + "/devices/:id", Access.RESPONDER, this::remove)
                        .touchesNoTeam()
                        .audited("remove_device"),
                HttpRoute.post(PATH + "/check", Access.VIEWER, this::check).touchesNoTeam(),
                HttpRoute.post(PATH + "/renew", Access.OPEN, this::renew).body(BodyLimit.of(MAX_RENEWAL_BYTES)));
    }

    /** Removes the devices of removed users from now on. */
    void followAccounts(TimerClock clock) {
        if (access.loginEnabled()) {
            Runnable check = () -> devices.endWithAccounts(access::isRemoved);
            access.onReload(check);
            clock.every(CHECK_ACCOUNTS, check);
            check.run();
        }
    }

    private void list(RoutingContext ctx) {
        Caller caller = Caller.of(ctx);
        String person = RequestParameters.of(ctx).text("person");
        String self = caller.identity().name();
        if (!isAdmin(caller) && person != null && !person.equals(self)) {
            throw new HttpFault(403, "person: the devices of others need the role admin");
        }
        Responses.send(ctx, devices.list(isAdmin(caller) ? person : self));
    }

    private void add(RoutingContext ctx) {
        BodyFields fields =
                BodyFields.of(ctx, CommandKeys.of("endpoint", "expirationTime", "keys", "name", "person"), EXAMPLE);
        Caller caller = Caller.of(ctx);
        String person = person(caller, fields.optional("person", MAX_PERSON_LENGTH));
        if (!person.equals(caller.actingName(person, "person"))) {
            throw new HttpFault(403, "person: people add their devices themselves; log in on the device");
        }
        PushDevices.Subscription subscription = new PushDevices.Subscription(
                person,
                access.roleOf(person) != null,
                Objects.requireNonNullElse(fields.optional("name", MAX_NAME_LENGTH), "browser"),
                ctx.request().getHeader(HttpHeaders.ORIGIN),
                endpoint(fields),
                key(fields, "p256dh"),
                key(fields, "auth"));
        Responses.send(ctx, devices.add(subscription).onSuccess(device -> audit(caller, device)));
    }

    private void remove(RoutingContext ctx) {
        Caller caller = Caller.of(ctx);
        String id = RequestParameters.path(ctx, "id", "device", MAX_NAME_LENGTH);
        Responses.send(
                ctx,
                devices.remove(id, isAdmin(caller) ? null : caller.identity().name())
                        .onSuccess(device -> audit(caller, device)));
    }

    /** Only the browser knows its endpoint, so whoever sends it is using that browser. */
    private void check(RoutingContext ctx) {
        BodyFields fields = BodyFields.of(ctx, CommandKeys.of("endpoint"), "{\"endpoint\": \"https://…\"}");
        Responses.send(
                ctx, devices.usedBy(endpoint(fields), Caller.of(ctx).identity().name()));
    }

    /** A subscription outlasts sessions, so the secrets of the old one take the place of a log-in. */
    private void renew(RoutingContext ctx) {
        BodyFields fields = BodyFields.of(
                ctx, CommandKeys.of("old_endpoint", "old_auth", "endpoint", "expirationTime", "keys"), RENEWAL);
        Responses.send(
                ctx,
                devices.renew(new PushDevices.Renewal(
                        Secret.of(fields.secret("old_endpoint", MAX_ENDPOINT_LENGTH)),
                        Secret.of(fields.secret("old_auth", MAX_NAME_LENGTH)),
                        endpoint(fields),
                        key(fields, "p256dh"),
                        key(fields, "auth"))));
    }

    private static String person(Caller caller, String named) {
        if (named == null && !caller.hasAccount()) {
            throw HttpFault.invalid("person: is missing; name a person of oncall.people");
        }
        return named == null ? caller.identity().name() : named;
    }

    private static boolean isAdmin(Caller caller) {
        return caller.identity().role() == Role.ADMIN;
    }

    private static Secret endpoint(BodyFields fields) {
        return Secret.of(fields.secret("endpoint", MAX_ENDPOINT_LENGTH));
    }

    private static Secret key(BodyFields fields, String name) {
        if (fields.unchecked().getValue("keys") instanceof JsonObject keys
                && keys.getValue(name) instanceof String key) {
            return Secret.of(key);
        }
        throw HttpFault.invalid("keys." + name + ": is missing or not text; send " + EXAMPLE);
    }

    private static void audit(Caller caller, JsonObject device) {
        caller.auditDetails(device.getString("id"), device.getString("name") + " of " + device.getString("person"));
    }
}
