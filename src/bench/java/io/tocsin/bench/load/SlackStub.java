package io.tocsin.bench.load;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** A local Slack with its rate limit: one message a second, with a burst of two. Counts the messages. */
final class SlackStub implements AutoCloseable {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final long BURST = 2;
    private static final int TOO_MANY = 429;

    private final HttpServer server;
    /** When each message was accepted, by {@code System.nanoTime}. */
    private final List<Long> accepted = new ArrayList<>();
    /** When the accepted messages are worked off at one a second. */
    private long busyUntil = System.nanoTime();

    SlackStub(Vertx vertx) {
        server = vertx.createHttpServer()
                .requestHandler(this::take)
                .listen(0, "127.0.0.1")
                .await();
    }

    private void take(HttpServerRequest request) {
        request.body().onSuccess(body -> {
            if (passes(System.nanoTime())) {
                request.response().end("ok");
            } else {
                request.response()
                        .setStatusCode(TOO_MANY)
                        .putHeader("Retry-After", "1")
                        .end("rate_limited");
            }
        });
    }

    private synchronized boolean passes(long now) {
        busyUntil = Math.max(busyUntil, now);
        if (busyUntil - now > (BURST - 1) * SECOND) {
            return false;
        }
        busyUntil += SECOND;
        accepted.add(now);
        return true;
    }

    /** The number of accepted messages. */
    synchronized int messages() {
        return accepted.size();
    }

    /** When the first message since an instant was accepted; both by {@code System.nanoTime}. */
    synchronized OptionalLong firstSince(long begin) {
        return accepted.stream()
                .mapToLong(Long::longValue)
                .filter(at -> at - begin >= 0)
                .findFirst();
    }

    String url() {
        return "http://127.0.0.1:" + server.actualPort() + "/services/T0/B0/bench";
    }

    @Override
    public void close() {
        server.close();
    }
}
