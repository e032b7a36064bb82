package io.tocsin.fake;

import static org.awaitility.Awaitility.await;

import io.tocsin.FreePorts;
import io.tocsin.OwnThread;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.ServerWebSocket;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The common part of the fakes: an HTTP server on a free loopback port, with faults and a list of violations. */
final class FakeServer {
    /** Answers a request. The sender must obey a Retry-After header. */
    interface Duty {
        Fault answer(HttpServerRequest request, Buffer body, Instant now);
    }

    final Queue<Fault> faults = new ConcurrentLinkedQueue<>();
    final List<String> violations = new CopyOnWriteArrayList<>();
    final AtomicInteger requests = new AtomicInteger();

    /** The ports of the clients that are connected. */
    private final Set<Integer> clients = ConcurrentHashMap.newKeySet();

    private final Supplier<Instant> now;
    private final Duty duty;
    private final String contentType;
    private final HttpServer server;
    private volatile Instant blockedUntil = Instant.MIN;
    private Runnable beforeResponse;

    /** Whether a Retry-After header concerns all requests; if not, the duty checks it. */
    volatile boolean pausesAll = true;

    /** Takes each WebSocket that is opened. */
    volatile Consumer<ServerWebSocket> sockets = ServerWebSocket::close;

    FakeServer(Vertx vertx, Supplier<Instant> now, Duty duty) {
        this(vertx, now, duty, "application/json");
    }

    /** @param contentType with which the type of each request must begin */
    FakeServer(Vertx vertx, Supplier<Instant> now, Duty duty, String contentType) {
        this.now = now;
        this.duty = duty;
        this.contentType = contentType;
        // with HTTP/2, a connection would not count before its first request
        HttpServer created = vertx.createHttpServer(new HttpServerOptions().setHttp2ClearTextEnabled(false))
                .connectionHandler(this::opened)
                .requestHandler(this::take)
                .webSocketHandler(socket -> sockets.accept(socket));
        try {
            // once it is stopped, no other server gets this port
            server = created.listen(FreePorts.free(), "127.0.0.1")
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get(60, TimeUnit.SECONDS);
        } catch (Exception e) {
            throw new IllegalStateException("the fake server cannot listen: " + e.getMessage(), e);
        }
    }

    String address() {
        return "http://127.0.0.1:" + server.actualPort();
    }

    Instant now() {
        return now.get();
    }

    /** Stops listening; connections are refused from then on. */
    void stop() {
        int port = server.actualPort();
        server.close().toCompletionStage().toCompletableFuture().join();
        FreePorts.awaitClosed(port);
    }

    /**
     * Whether a client is connected. Once a killed process no longer is, all that it sent has arrived: connections are
     * taken in the order in which they were made, so one that is made now shows that those before it were taken.
     */
    boolean connected() {
        try (Socket last = new Socket(InetAddress.getLoopbackAddress(), server.actualPort())) {
            await().until(() -> clients.contains(last.getLocalPort()));
            return clients.size() > 1;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void opened(HttpConnection connection) {
        int port = connection.remoteAddress().port();
        clients.add(port);
        connection.closeHandler(any -> clients.remove(port));
    }

    /** Called by the duty: the response to its request is sent after this action, which may block. */
    void delayResponse(Runnable action) {
        beforeResponse = action;
    }

    private void take(HttpServerRequest request) {
        request.body().onSuccess(body -> {
            Instant at = now.get();
            requests.incrementAndGet();
            checkHead(request, at);
            Fault fault = faults.poll();
            Fault answer = fault;
            if (fault == null || fault.accepts()) {
                Fault dutiful = duty.answer(request, body, at);
                answer = fault == null ? dutiful : fault;
            }
            answer.blocksUntil(at).ifPresent(until -> blockedUntil = until);
            Fault response = answer;
            Runnable first = beforeResponse;
            beforeResponse = null;
            if (first == null) {
                send(request, body, response);
            } else {
                // a thread of Vert.x must not wait for a future
                Future.fromCompletionStage(OwnThread.run(first), Vertx.currentContext())
                        .onComplete(done -> send(request, body, response));
            }
        });
    }

    private void checkHead(HttpServerRequest request, Instant at) {
        if (pausesAll && at.isBefore(blockedUntil)) {
            violations.add("a request at " + at + ", asked to wait until " + blockedUntil);
        }
        String type = String.valueOf(request.getHeader("Content-Type"));
        if (!type.startsWith(contentType)) {
            violations.add("Content-Type is " + type);
        }
        if (!String.valueOf(request.getHeader("User-Agent")).startsWith("tocsin/")) {
            violations.add("User-Agent is " + request.getHeader("User-Agent"));
        }
    }

    private static void send(HttpServerRequest request, Buffer body, Fault answer) {
        if (answer.ending() == Fault.Ending.RESET) {
            request.connection().close();
            return;
        }
        HttpServerResponse response =
                request.response().setStatusCode(answer.status()).putHeader("Content-Type", answer.contentType());
        answer.headers().forEach(response::putHeader);
        String text = answer.body().replace("{request}", request.absoluteURI() + " " + body);
        if (answer.ending() == Fault.Ending.STALLS) {
            response.setChunked(true).write(text);
        } else {
            response.end(text);
        }
    }
}
