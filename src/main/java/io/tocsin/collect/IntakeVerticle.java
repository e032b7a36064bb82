package io.tocsin.collect;

import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.serve.Access;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.RequestBody;
import io.tocsin.serve.Routes;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves a {@link Protocol} to the role ingest. A body counts as held until its messages are evaluated. */
public final class IntakeVerticle extends VerticleBase {
    private static final Logger log = LoggerFactory.getLogger(IntakeVerticle.class);

    private final Protocol protocol;
    private final TelemetryIntake intake;
    private final Routes routes;
    private final TimerClock clock;
    private Runnable removeRoutes;

    /** Adds the paths of the protocol to a table of routes; the clock limits the time for a body. */
    public IntakeVerticle(Protocol protocol, Routes routes, TimerClock clock) {
        this.protocol = protocol;
        this.intake = protocol.intake();
        this.routes = routes;
        this.clock = clock;
    }

    @Override
    public Future<?> start() {
        if (!protocol.silentUntilUsed()) {
            intake.start();
        }
        removeRoutes = routes.add(protocol.endpoints().stream().map(this::route).toList());
        String path = protocol.endpoints().get(0).path();
        log.info(LogFamily.SUCCESS, "★ collector {} accepts {} at POST {}", intake.source(), protocol.subject(), path);
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        removeRoutes.run();
        intake.stop();
        return Future.succeededFuture();
    }

    private HttpRoute route(Protocol.Endpoint endpoint) {
        return HttpRoute.post(
                        endpoint.path(),
                        Access.INGEST,
                        ctx -> take(ctx, endpoint.decoder())
                                .onFailure(failure -> ctx.fail(protocol.faults().apply(failure))))
                .body(null)
                .touchesNoTeam()
                .errors(protocol.errors())
                .rateLimited(endpoint.overRateStatus());
    }

    private Future<?> take(RoutingContext ctx, Protocol.Decoder decoder) {
        Function<Buffer, Future<?>> evaluation;
        try {
            evaluation = decoder.accept(ctx);
        } catch (HttpFault refusal) {
            intake.refused(refusal.reason());
            return Future.failedFuture(refusal);
        }
        intake.start();
        RequestBody body = new RequestBody(ctx, protocol.limit());
        return body.read(clock)
                .onFailure(refusal -> intake.refused(((HttpFault) refusal).reason()))
                .compose(bytes -> evaluation.apply(bytes).mapEmpty())
                .andThen(done -> body.release());
    }
}
