package io.tocsin.collect.webhook;

import io.tocsin.bus.Failure;
import io.tocsin.model.DidYouMean;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.serve.Access;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.Responses;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * The calls by which an administrator sees, replaces and forgets the address of a webhook.
 *
 * @param configured gives the names of the webhooks in force
 */
record AddressRoutes(
        WebhookAddresses addresses, Supplier<Set<String>> configured, WebhookVerticle.Member member, TimerClock clock) {
    private static final String ONE = "/api/v1/incoming-webhooks/:id";

    List<HttpRoute> routes() {
        return List.of(
                HttpRoute.postWithoutBody(ONE + "/address", Access.ADMIN, ctx -> show(ctx, addresses::get))
                        .audited("webhook_address"),
                HttpRoute.postWithoutBody(ONE + "/secret", Access.ADMIN, ctx -> show(ctx, addresses::replace))
                        .audited("replace_webhook_secret"),
                HttpRoute.delete(ONE, Access.ADMIN, this::forget).audited("forget_webhook"));
    }

    private void show(RoutingContext ctx, BiFunction<String, Instant, Future<WebhookAddresses.Address>> find) {
        String name = ctx.pathParam("id");
        Set<String> names = new TreeSet<>(configured.get());
        if (!names.contains(name)) {
            throw HttpFault.notFound("there is no active webhook " + HttpFault.quoted(name) + " below collect.webhooks"
                    + (names.isEmpty() ? "" : DidYouMean.hint(name, names)));
        }
        Responses.send(ctx, find.apply(name, clock.instant()).map(address -> json(name, address)));
    }

    private JsonObject json(String name, WebhookAddresses.Address address) {
        String link = member.link().get();
        String base = link != null && link.endsWith("/") ? link.substring(0, link.length() - 1) : link;
        return new JsonObject()
                .put("name", name)
                .put("path", address.path())
                .put("url", base == null ? null : base + address.path())
                .put("confirmations", address.confirmations());
    }

    private void forget(RoutingContext ctx) {
        String name = ctx.pathParam("id");
        if (configured.get().contains(name)) {
            throw new HttpFault(
                    Failure.CONFLICT, name + " is in the configuration; remove it there first, below collect.webhooks");
        }
        if (!addresses.has(name)) {
            throw HttpFault.notFound("there is no address of a webhook " + HttpFault.quoted(name));
        }
        Responses.send(ctx, addresses.forget(name).map(JsonObject.of("name", name)));
    }
}
