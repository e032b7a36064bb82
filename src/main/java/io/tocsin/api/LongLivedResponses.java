package io.tocsin.api;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.platform.clock.TimerClock;
import io.vertx.core.http.HttpConnection;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Closes open-ended responses, such as live streams, within seconds after the session or account of the client has
 * ended.
 */
final class LongLivedResponses {
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

    private final MeterRegistry registry;
    private final Map<HttpConnection, BooleanSupplier> open = new HashMap<>();

    LongLivedResponses(MeterRegistry registry) {
        this.registry = registry;
    }

    void start(TimerClock clock) {
        clock.every(CHECK_INTERVAL, this::closeEnded);
    }

    void add(RoutingContext ctx, BooleanSupplier authorized) {
        HttpConnection connection = ctx.request().connection();
        open.put(connection, authorized);
        ctx.addEndHandler(done -> open.remove(connection, authorized));
    }

    private void closeEnded() {
        new ArrayList<>(open.entrySet()).forEach(response -> {
            if (!response.getValue().getAsBoolean()) {
                registry.counter("tocsin.http.refused", "reason", "session ended")
                        .increment();
                open.remove(response.getKey());
                response.getKey().close();
            }
        });
    }
}
