package io.tocsin.notify;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.model.Text;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.clock.TokenBucket;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.serve.Access;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.RequestBody;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes the requests at a {@link CallbackRoute} on to the verticle of its kind. Runs on the event loop of the server. */
final class CallbackHandler {
    private static final Logger log = LoggerFactory.getLogger(CallbackHandler.class);

    private final CallbackRoute route;
    private final Callback callback;
    private final MeterRegistry registry;
    private final Clock clock;

    /** A wrong secret refuses every request; the log tells it once a minute. */
    private final TokenBucket logged = new TokenBucket(1, 1, Duration.ofMinutes(1));

    CallbackHandler(CallbackRoute route, Port<Callback> port, MeterRegistry registry, Clock clock) {
        this.route = route;
        this.callback = port.caller(route.timeout());
        this.registry = registry;
        this.clock = clock;
    }

    HttpRoute route() {
        return HttpRoute.post(route.path(), Access.SIGNED, this::receive).body(route.body());
    }

    private void receive(RoutingContext ctx) {
        MultiMap headers =
                MultiMap.caseInsensitiveMultiMap().addAll(ctx.request().headers());
        callback.receive(new Callback.Request(ctx.request().query(), headers, RequestBody.of(ctx)))
                .onSuccess(response -> respond(ctx, response))
                .onFailure(fault -> refuse(ctx, fault));
    }

    private static void respond(RoutingContext ctx, Callback.Response response) {
        if (response.body() == null) {
            ctx.response().end();
        } else {
            ctx.response()
                    .putHeader(HttpHeaders.CONTENT_TYPE, response.contentType())
                    .end(response.body());
        }
    }

    private void refuse(RoutingContext ctx, Throwable fault) {
        Throwable failure = failure(fault);
        if (failure instanceof HttpFault refusal) {
            reportRefusal(refusal);
        }
        ctx.fail(failure);
    }

    /** Counts and logs a refusal, as the service shows its reason to no person. */
    private void reportRefusal(HttpFault refusal) {
        registry.counter("tocsin.http.refused", "reason", "callback").increment();
        Instant now = clock.instant();
        if (logged.nextStartAt(now).equals(now)) {
            logged.take(now);
            log.warn(
                    LogFamily.FAILURE,
                    "❌ a request of {} was refused: {}",
                    route.sender(),
                    Text.clean(refusal.getMessage()));
        }
    }

    private Throwable failure(Throwable fault) {
        if (Refusals.isUnserved(fault)) {
            return HttpFault.notFound(route.unserved());
        }
        return Refusals.isFinal(fault) ? new HttpFault(Refusals.code(fault), fault.getMessage()) : fault;
    }
}
