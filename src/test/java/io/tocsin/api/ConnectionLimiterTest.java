package io.tocsin.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.platform.clock.ManualClock;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Closes connections that are too many, incomplete or malformed. */
class ConnectionLimiterTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Duration IDLE = Duration.ofDays(1);

    private final ApiFixture api = new ApiFixture();
    private final ManualClock clock = new ManualClock(ApiFixture.NOW);
    private final List<Socket> sockets = new ArrayList<>();

    @AfterEach
    void stop() throws Exception {
        for (Socket socket : sockets) {
            socket.close();
        }
        api.close();
    }

    private Socket open(int port) throws IOException {
        Socket socket = new Socket("127.0.0.1", port);
        socket.setSoTimeout(60_000);
        sockets.add(socket);
        return socket;
    }

    private static Socket say(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
        socket.getOutputStream().flush();
        return socket;
    }

    /** Everything that arrives until the server closes the connection. */
    private static String rest(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private int limited(int most, int mostOfOne) throws Exception {
        Vertx vertx = api.vertx;
        Router router = Router.router(vertx);
        ConnectionLimiter connections = new ConnectionLimiter(
                clock, api.metrics, TrustedProxies.NONE, most, mostOfOne, PATIENCE.toMillis(), IDLE.toMillis());
        router.get("/").handler(ctx -> {
            connections.request(ctx);
            ctx.response().end("here");
        });
        HttpServer server = vertx.createHttpServer(new HttpServerOptions().setHttp2ClearTextEnabled(false))
                .requestHandler(router)
                .connectionHandler(connections::opened);
        return server.listen(0, "127.0.0.1").await(60, TimeUnit.SECONDS).actualPort();
    }

    private double refused(String reason) {
        return api.metrics.counter("tocsin.http.refused", "reason", reason).count();
    }

    @Test
    void connectionWithoutACompleteRequestIsClosed() throws Exception {
        int port = limited(100, 100);
        Socket silent = open(port);
        Socket incomplete = say(open(port), "GET / HTTP/1.1\r\nHost: localhost\r\nX-A: ");
        Socket complete = open(port);
        assertThat(ask(complete)).isEqualTo("here");

        await().until(() -> {
            clock.advance(PATIENCE);
            return refused("no request in time") == 2;
        });
        await().until(() -> isClosed(silent) && isClosed(incomplete));
        assertThat(ask(complete)).as("may be idle for longer").isEqualTo("here");
        await().until(() -> {
            clock.advance(IDLE);
            return refused("no request in time") == 3;
        });
    }

    private static boolean isClosed(Socket socket) {
        try {
            say(socket, "X-A: b\r\n");
            return false;
        } catch (IOException closed) {
            return true;
        }
    }

    @Test
    void slowHeadersDoNotExtendTheTimeout() throws Exception {
        int port = limited(100, 100);
        Socket slow = say(open(port), "GET / HTTP/1.1\r\nHost: localhost\r\n");
        await().pollInterval(Duration.ofMillis(20)).until(() -> {
            clock.advance(PATIENCE.dividedBy(4));
            return isClosed(slow);
        });
        assertThat(refused("no request in time")).isEqualTo(1);
    }

    @Test
    void connectionsPerClientAreLimited() throws Exception {
        int port = limited(100, 3);
        for (int i = 0; i < 3; i++) {
            say(open(port), "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n")
                    .getInputStream()
                    .read();
        }
        assertThat(rest(open(port))).isEmpty();
        assertThat(refused("connections of one client")).isEqualTo(1);

        sockets.get(0).close();
        await().untilAsserted(() -> assertThat(say(open(port), "GET / HTTP/1.0\r\n\r\n")
                        .getInputStream()
                        .read())
                .isPositive());
    }

    @Test
    void idleConnectionMakesRoomForANewOne() throws Exception {
        for (int[] limits : new int[][] {{2, 100}, {100, 2}}) {
            int port = limited(limits[0], limits[1]);
            Socket first = open(port);
            ask(first);
            Socket second = open(port);
            ask(second);
            clock.advance(Duration.ofSeconds(1));
            ask(second);
            clock.advance(PATIENCE);
            assertThat(ask(open(port))).isEqualTo("here");
            assertThat(rest(first)).as("idle for longest").isEmpty();
            assertThat(ask(second)).isEqualTo("here");
            assertThat(rest(open(port))).as("none is idle for long").isEmpty();
        }
    }

    /** Sends a request and reads the body of its response; the connection goes on. */
    private static String ask(Socket socket) throws IOException {
        say(socket, "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n");
        StringBuilder answer = new StringBuilder();
        while (!answer.toString().endsWith("\r\n\r\nhere")) {
            int read = socket.getInputStream().read();
            if (read < 0) {
                return "closed after " + answer;
            }
            answer.append((char) read);
        }
        return "here";
    }

    @Test
    void cookiesOfSingleSignOnAreRead() throws Exception {
        api.start();
        assertThat(api.call(HttpMethod.GET, "/-/healthy", null, "Cookie", "a=" + "x".repeat(40_000))
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void longHeadersAndAddressesAreRefused() throws Exception {
        api.start();
        assertThat(rest(say(
                        open(api.port),
                        "GET / HTTP/1.1\r\nHost: localhost\r\nCookie: a=" + "x".repeat(70_000) + "\r\n\r\n")))
                .startsWith("HTTP/1.1 431 ")
                .endsWith("{\"error\":\"headers and cookies: are too long; allowed: 65536 bytes\"}");
        assertThat(rest(say(open(api.port), "GET /" + "x".repeat(9000) + " HTTP/1.1\r\nHost: localhost\r\n\r\n")))
                .startsWith("HTTP/1.0 414 ")
                .endsWith("{\"error\":\"the address: is too long; allowed: 8192 bytes\"}");
        assertThat(rest(say(open(api.port), "no request at all\r\n\r\n"))).contains(" 400 Bad Request");
        assertThat(api.get("/-/healthy").statusCode()).isEqualTo(200);
        assertThat(refused("unreadable")).isEqualTo(3);
    }
}
