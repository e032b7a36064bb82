package io.tocsin.api;

import io.tocsin.model.BoundedMap;
import io.tocsin.model.Limit;
import io.tocsin.model.Sha256;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.serve.RequestBody;
import io.tocsin.serve.Responses;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * Carries a command out once, however often it is posted with the same {@code Idempotency-Key}. A retry waits for the first attempt
 * and gets its reply; it is carried out only if that had failed. Each member has its own memory. For the event loop of the API.
 */
final class RetriedCommands {
    @Limit("replies that a member keeps for retries")
    private static final int MOST = 200;

    /** After this time, the same submission is meant as a new one. */
    private static final Duration KEPT = Duration.ofMinutes(10);

    private final Map<String, Attempt> attempts = BoundedMap.lastUsed(MOST);
    private final TimerClock clock;

    private record Attempt(Instant at, Caller caller, Future<Buffer> reply) {}

    RetriedCommands(TimerClock clock) {
        this.clock = clock;
    }

    /** Passes an admitted command to its handler, unless it repeats one that has not failed. */
    void handle(RoutingContext ctx, Handler<RoutingContext> handler) {
        String key = ctx.request().getHeader("Idempotency-Key");
        Caller caller = Caller.of(ctx);
        if (key == null || !ctx.request().method().equals(HttpMethod.POST) || caller.identity() == null) {
            handler.handle(ctx);
            return;
        }
        // a key that is used for another account or command is another key
        String name = Sha256.hex(String.join(
                "\n",
                key,
                caller.identity().name(),
                ctx.request().uri(),
                RequestBody.of(ctx).toString()));
        Attempt first = attempts.get(name);
        if (first == null || first.reply.failed() || first.at.plus(KEPT).isBefore(clock.instant())) {
            attempts.put(name, new Attempt(clock.instant(), caller, Responses.reply(ctx)));
            handler.handle(ctx);
        } else {
            Responses.send(
                    ctx,
                    first.reply.andThen(done -> caller.auditDetails(first.caller.target(), "a retry, without effect")));
        }
    }
}
