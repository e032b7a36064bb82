package io.tocsin.serve;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.bus.Failure;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.clock.ManualClock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Bodies and errors as a client sees them on its connection. */
@ExtendWith(VertxExtension.class)
class RoutesTest {
    private final ManualClock clock = new ManualClock(Instant.parse("2026-03-01T12:00:00Z"));
    private volatile Routes.Guard guard = (ctx, route) -> Future.succeededFuture();
    private int port;

    @BeforeEach
    void serve(Vertx vertx) throws Exception {
        Routes routes = new Routes(vertx);
        routes.add(List.of(
                HttpRoute.post("/whole", Access.OPEN, RoutesTest::echo),
                HttpRoute.post(
                        "/replay", Access.OPEN, ctx -> ctx.fail(Refusals.of(Failure.UNPROCESSABLE, "raise -Xmx"))),
                HttpRoute.post("/end", Access.OPEN, RoutesTest::echo).body(BodyLimit.last(4)),
                HttpRoute.post("/foreign", Access.OPEN, RoutesTest::echo)
                        .body(BodyLimit.of(2))
                        .errors((ctx, status, text) ->
                                Responses.write(ctx, status, "text/plain", Buffer.buffer(text)))));
        port = vertx.createHttpServer()
                .requestHandler(routes.behind((ctx, route) -> guard.admit(ctx, route), clock))
                .listen(0, "127.0.0.1")
                .await(60, TimeUnit.SECONDS)
                .actualPort();
    }

    private static void echo(RoutingContext ctx) {
        Responses.write(ctx, 200, "text/plain", Buffer.buffer("<" + RequestBody.of(ctx) + ">"));
    }

    private Socket post(String path, String headers, String body) throws IOException {
        Socket socket = new Socket("127.0.0.1", port);
        socket.setSoTimeout(60_000);
        String request = "POST " + path + " HTTP/1.1\r\nHost: localhost\r\n" + headers + "\r\n\r\n" + body;
        socket.getOutputStream().write(request.getBytes(US_ASCII));
        return socket;
    }

    private String answer(String path, String body) throws IOException {
        try (Socket socket = post(path, "Connection: close\r\nContent-Length: " + body.length(), body)) {
            return new String(socket.getInputStream().readAllBytes(), US_ASCII);
        }
    }

    /** All that the server sends for a body that never ends, until it closes the connection. */
    private String answerAfter(String path, Duration closed) throws IOException {
        try (Socket socket = post(path, "Content-Length: 100", "")) {
            for (Duration step : List.of(Duration.ofSeconds(30), closed)) {
                // a timer without a delay may run at once
                if (!step.isZero()) {
                    await().until(() -> clock.next().isPresent());
                    assertThat(clock.next()).contains(clock.instant().plus(step));
                    clock.advance(step);
                }
            }
            return new String(socket.getInputStream().readAllBytes(), US_ASCII);
        }
    }

    @Test
    void refusalOfTooMuchWorkReachesTheClient() throws IOException {
        assertThat(answer("/replay", "")).startsWith("HTTP/1.1 422").endsWith("{\"error\":\"raise -Xmx\"}");
    }

    @Test
    void slowBodyIsRefusedAndItsConnectionClosed() throws IOException {
        assertThat(answerAfter("/whole", Duration.ZERO))
                .startsWith("HTTP/1.1 408")
                .endsWith("{\"error\":\"body: did not end within 30 s\"}");
    }

    @Test
    void bodyOfWhichTheEndIsKeptIsNeverTooLongOrTooSlow() throws IOException {
        assertThat(answer("/end", "0123456789")).startsWith("HTTP/1.1 200").endsWith("<6789>");
        assertThat(answerAfter("/end", Duration.ofSeconds(10)))
                .startsWith("HTTP/1.1 200")
                .endsWith("<>");
    }

    @Test
    void bodyWaitsForAGuardThatTakesTime() throws IOException {
        guard = (ctx, route) -> ctx.vertx().executeBlocking(() -> "verified");

        assertThat(answer("/whole", "hello")).endsWith("<hello>");
    }

    @Test
    void formOfARouteIsForAdmittedRequests() throws IOException {
        assertThat(answer("/foreign", "abc"))
                .startsWith("HTTP/1.1 413")
                .endsWith("body: is too large; allowed: 2 bytes");

        guard = (ctx, route) -> Future.failedFuture(new HttpFault(401, "who?"));
        assertThat(answer("/foreign", "a")).startsWith("HTTP/1.1 401").endsWith("{\"error\":\"who?\"}");
    }
}
