package io.tocsin.serve;

import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;

/**
 * Lets a handler read another route of its table in the name of its own caller. The subrequest passes the guard with the
 * caller's headers, so it can read no more than the caller could. It is always a GET.
 */
public final class Subrequest {
    private static final String PENDING = "tocsin.subrequest";

    private Subrequest() {}

    /**
     * Returns the body of a route that answers through {@link Responses}, and leaves the response open. Call it on the event
     * loop, for one subrequest at a time; the caller's own path and parameters are gone afterwards.
     *
     * @param path with its names percent-encoded
     * @return fails with the {@link HttpFault} that the caller would have got
     */
    public static Future<Buffer> get(RoutingContext ctx, String path, MultiMap parameters) {
        Promise<Buffer> body = Promise.promise();
        ctx.put(PENDING, body);
        // the router keeps the parameters that it has decoded before
        ctx.queryParams().setAll(parameters);
        ctx.reroute(HttpMethod.GET, path);
        return body.future();
    }

    /** Takes the subrequest that waits for an answer; null if the answer is for the client. */
    static Promise<Buffer> take(RoutingContext ctx) {
        return ctx.remove(PENDING);
    }
}
