package io.tocsin.fake;

import io.tocsin.FreePorts;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.NetClient;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * A forward proxy on a free loopback port, for {@code http://} and, by CONNECT, {@code https://} addresses. Every host
 * is this one for it. Keeps the request lines.
 */
public final class ForwardProxy {
    private final String login;
    private final NetClient tunnels;
    private final HttpClient http;
    private final HttpServer server;
    private final List<String> requests = new CopyOnWriteArrayList<>();

    private ForwardProxy(Vertx vertx, String login) throws Exception {
        this.login = login;
        this.tunnels = vertx.createNetClient();
        this.http = vertx.createHttpClient();
        this.server = vertx.createHttpServer()
                .requestHandler(this::take)
                // once it is stopped, no other server gets this port
                .listen(FreePorts.free(), "127.0.0.1")
                .await(60, TimeUnit.SECONDS);
    }

    /** Starts one that needs this Proxy-Authorization; null for none. */
    public static ForwardProxy start(Vertx vertx, String login) throws Exception {
        return new ForwardProxy(vertx, login);
    }

    /** Its port on 127.0.0.1. */
    public int port() {
        return server.actualPort();
    }

    /** The request lines, {@code GET http://host/path}. */
    public List<String> requests() {
        return List.copyOf(requests);
    }

    private void take(HttpServerRequest request) {
        requests.add(request.method() + " " + request.uri());
        if (login != null && !login.equals(request.getHeader("Proxy-Authorization"))) {
            request.response().setStatusCode(407).end();
        } else if (request.method().equals(HttpMethod.CONNECT)) {
            tunnel(request);
        } else {
            forward(request);
        }
    }

    private void tunnel(HttpServerRequest request) {
        int port = Integer.parseInt(request.uri().replaceFirst(".*:", ""));
        request.toNetSocket().onSuccess(near -> {
            near.pause();
            tunnels.connect(port, "127.0.0.1")
                    .onSuccess(far -> {
                        near.pipeTo(far);
                        far.pipeTo(near);
                    })
                    .onFailure(away -> near.close());
        });
    }

    private void forward(HttpServerRequest request) {
        URI url = URI.create(request.uri());
        request.body()
                .compose(body -> http.request(request.method(), url.getPort(), "127.0.0.1", url.getRawPath())
                        .compose(onward -> copyHeaders(request, onward).send(body)))
                .compose(answer -> answer.body()
                        .compose(body -> request.response()
                                .setStatusCode(answer.statusCode())
                                .end(body)))
                .recover(away -> request.response().setStatusCode(502).end())
                .otherwise(any -> null);
    }

    private static HttpClientRequest copyHeaders(HttpServerRequest from, HttpClientRequest to) {
        from.headers().forEach((name, value) -> {
            if (!name.toLowerCase(Locale.ROOT).startsWith("proxy-")) {
                to.putHeader(name, value);
            }
        });
        return to;
    }

    /** Stops listening; connections are refused from then on. */
    public void stop() throws Exception {
        int port = port();
        server.close().await(60, TimeUnit.SECONDS);
        FreePorts.awaitClosed(port);
    }
}
