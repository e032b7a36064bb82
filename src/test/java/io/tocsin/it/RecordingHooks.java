package io.tocsin.it;

import com.sun.net.httpserver.HttpServer;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** Webhooks at any path of one server, which keep the bodies that they get, whatever status they respond with. */
public final class RecordingHooks implements AutoCloseable {
    private final Map<String, List<JsonObject>> bodies = new ConcurrentHashMap<>();
    private final Map<String, Integer> statuses = new ConcurrentHashMap<>();
    private final HttpServer server;

    public RecordingHooks() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String path = exchange.getRequestURI().getPath();
            int status = statuses.getOrDefault(path, 200);
            byte[] body = exchange.getRequestBody().readAllBytes();
            if (body.length > 0) {
                at(path).add(Buffer.buffer(body).toJsonObject());
            }
            exchange.getResponseHeaders().set("Content-Type", "text/plain");
            byte[] response = (body.length > 0 ? "ok" : "\n").getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, response.length);
            exchange.getResponseBody().write(response);
            exchange.close();
        });
        server.start();
    }

    /** Its {@code host:port}. */
    public String address() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    public void respond(String path, int status) {
        statuses.put(path, status);
    }

    /** The bodies that a path has got, oldest first; the list grows. */
    public List<JsonObject> at(String path) {
        return bodies.computeIfAbsent(path, any -> new CopyOnWriteArrayList<>());
    }

    public JsonObject last(String path) {
        return at(path).get(at(path).size() - 1);
    }

    /** The alerts of a body in Alertmanager's format. */
    public static Stream<JsonObject> alerts(JsonObject body) {
        return body.getJsonArray("alerts").stream().map(JsonObject.class::cast);
    }

    /** An alert for Alertmanager's API, with labels such as {@code alertname=Disk team=db}. */
    public static JsonObject alert(String labels) {
        JsonObject all = new JsonObject();
        Stream.of(labels.split(" "))
                .map(one -> one.split("=", 2))
                .filter(one -> !one[1].isEmpty())
                .forEach(one -> all.put(one[0], one[1]));
        return JsonObject.of(
                "labels",
                all,
                "startsAt",
                Instant.now().toString(),
                "generatorURL",
                "http://127.0.0.1:9/graph?g0.expr=up&g0.tab=1");
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
