package io.tocsin.serve;

import io.vertx.ext.web.RoutingContext;

/** The address that has sent a request, which behind a trusted proxy is not that of the connection. */
public final class ClientAddress {
    private static final String KEY = "tocsin.client";

    private ClientAddress() {}

    /** Notes it, before the request is routed. */
    public static void set(RoutingContext ctx, String address) {
        ctx.put(KEY, address);
    }

    /** As it was noted, or {@code unknown}. */
    public static String of(RoutingContext ctx) {
        return ctx.get(KEY, "unknown");
    }
}
