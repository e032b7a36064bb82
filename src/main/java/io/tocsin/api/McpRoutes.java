package io.tocsin.api;

import io.tocsin.api.access.RateLimiter;
import io.tocsin.api.mcp.ApiReader;
import io.tocsin.api.mcp.McpServer;
import io.tocsin.model.Limit;
import io.tocsin.serve.Access;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.RequestBody;
import io.tocsin.serve.Responses;
import io.tocsin.serve.Subrequest;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import java.time.Clock;
import java.util.List;

/** Serves the Model Context Protocol. Its tools read the other routes with the caller's credentials. */
final class McpRoutes {
    /** An assistant in a loop must not take the store's readers from the web UI. */
    @Limit("calls of an assistant's tools in a minute")
    private static final int CALLS_PER_MINUTE = 120;

    private final McpServer server;
    private final Clock clock;
    private final RateLimiter limiter = new RateLimiter(CALLS_PER_MINUTE, CALLS_PER_MINUTE / 60.0);

    McpRoutes(BlockingReads reads, Clock clock) {
        this.server = new McpServer(clock, reads::read);
        this.clock = clock;
    }

    List<HttpRoute> routes() {
        return List.of(HttpRoute.post("/mcp", Access.VIEWER, this::answer).touchesNoTeam());
    }

    private void answer(RoutingContext ctx) {
        refuseRebinding(ctx);
        server.answer(ctx.request().headers(), RequestBody.of(ctx), reader(ctx))
                .onSuccess(response -> {
                    if (response.body() == null) {
                        Responses.empty(ctx, response.status());
                    } else {
                        Responses.json(ctx, response.status(), response.body());
                    }
                })
                .onFailure(ctx::fail);
    }

    /**
     * {@link OriginGuard} has seen that the origin is the requested host. With {@code http.allow_anonymous} that may be any name,
     * also one that another site has pointed at this server, and the protocol demands that this is refused.
     */
    private static void refuseRebinding(RoutingContext ctx) {
        String origin = ctx.request().getHeader(HttpHeaders.ORIGIN);
        if (origin != null
                && !Caller.of(ctx).hasAccount()
                && !OriginGuard.namesLoopback(ctx.request().getHeader(HttpHeaders.HOST))) {
            throw new HttpFault(
                    403,
                    "Origin " + HttpFault.quoted(origin) + " may not call /mcp without an account; allowed: none, or"
                            + " localhost");
        }
    }

    private ApiReader reader(RoutingContext ctx) {
        String caller = Caller.of(ctx).limitKey();
        return (path, parameters) -> limiter.acquire(caller, clock.instant()).isZero()
                ? Subrequest.get(ctx, path, parameters)
                : Future.failedFuture(
                        new HttpFault(429, "more than " + CALLS_PER_MINUTE + " calls a minute; try again in a second"));
    }
}
