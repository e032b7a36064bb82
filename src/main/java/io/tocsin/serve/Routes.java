package io.tocsin.serve;

import io.tocsin.model.DidYouMean;
import io.tocsin.platform.clock.TimerClock;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * The table of routes of a server. A request is matched once, passes the guard with the row that it has matched, has its body
 * read and reaches the handler, so no spelling of a path bypasses a check. Rows may be added and removed on any thread.
 */
public final class Routes {
    private static final String ADMITTED = "tocsin.route";

    /** Decides which requests reach their handler. */
    public interface Guard {
        /** Sees each request before it is matched. */
        default void received(RoutingContext ctx) {}

        /**
         * Succeeds if the request may go on; else fails with or throws an {@link HttpFault}.
         *
         * @param route null if there is none; the request is then answered with 404 or 405
         */
        Future<?> admit(RoutingContext ctx, HttpRoute route);

        /** Passes an admitted request, whose body has been read, to the handler of its route. */
        default void handle(RoutingContext ctx, HttpRoute route, Handler<RoutingContext> handler) {
            handler.handle(ctx);
        }
    }

    private final Router router;
    private final Map<HttpRoute, io.vertx.ext.web.Route> rows = new ConcurrentHashMap<>();
    private Guard guard;
    private TimerClock clock;

    /** An empty table. */
    public Routes(Vertx vertx) {
        router = Router.router(vertx);
        router.route().handler(this::receive);
        router.route().last().handler(ctx -> serve(ctx, null)).failureHandler(Responses::failed);
    }

    /** Serves these rows until the returned action is run. */
    public Runnable add(List<HttpRoute> routes) {
        for (HttpRoute route : routes) {
            var matched = router.route(route.path);
            route.methods().forEach(matched::method);
            rows.put(route, matched.handler(ctx -> serve(ctx, route)));
        }
        return () -> routes.forEach(route -> rows.remove(route).remove());
    }

    /** The rows that are served, in no order. */
    public Set<HttpRoute> all() {
        return Set.copyOf(rows.keySet());
    }

    /** The request handler for one server; the clock limits the time for a body. */
    public Handler<HttpServerRequest> behind(Guard checks, TimerClock timers) {
        guard = checks;
        clock = timers;
        return router;
    }

    /** The row of a request that the guard has admitted; else null. */
    static HttpRoute admitted(RoutingContext ctx) {
        return ctx.get(ADMITTED);
    }

    private void receive(RoutingContext ctx) {
        RequestBody.closeIfUnread(ctx);
        guard.received(ctx);
        // both throw if they cannot decode; the router would log such an address with its secrets
        ctx.queryParams();
        ctx.normalizedPath();
        ctx.next();
    }

    private void serve(RoutingContext ctx, HttpRoute route) {
        Future<?> admitted = guard.admit(ctx, route);
        if (!admitted.isComplete()) {
            ctx.request().pause();
            admitted = admitted.andThen(
                    done -> ctx.vertx().runOnContext(next -> ctx.request().resume()));
        }
        admitted.compose(done -> route == null ? Future.failedFuture(unknown(ctx)) : read(ctx, route))
                .map(body -> {
                    if (route.parameters != null) {
                        RequestParameters.refuseUnknown(ctx, route.parameters);
                    }
                    guard.handle(ctx, route, route.handler);
                    return null;
                })
                .onFailure(ctx::fail);
    }

    private Future<?> read(RoutingContext ctx, HttpRoute route) {
        ctx.put(ADMITTED, route);
        return route.body == null ? Future.succeededFuture() : new RequestBody(ctx, route.body).read(clock);
    }

    /** 405 with the methods of the path, or 404 with the known paths. */
    private HttpFault unknown(RoutingContext ctx) {
        String path = ctx.normalizedPath();
        Set<String> methods = new TreeSet<>();
        Set<String> paths = new TreeSet<>();
        for (HttpRoute route : rows.keySet()) {
            paths.add(route.template());
            if (matches(route.template().split("/"), path.split("/"))) {
                route.methods().forEach(method -> methods.add(method.name()));
            }
        }
        if (methods.isEmpty()) {
            return HttpFault.notFound("there is no " + HttpFault.quoted(path) + DidYouMean.hintWithAll(path, paths));
        }
        String allowed = String.join(", ", methods);
        ctx.response().putHeader("Allow", allowed);
        return new HttpFault(
                405, HttpFault.quoted(path) + " takes no " + ctx.request().method() + "; allowed: " + allowed);
    }

    private static boolean matches(String[] template, String[] path) {
        return template.length == path.length
                && IntStream.range(0, path.length)
                        .allMatch(i -> template[i].startsWith("{") || template[i].equals(path[i]));
    }
}
