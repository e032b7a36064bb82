package io.tocsin.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A fake member: responds by path and records the requests. */
public final class FakeApi implements AutoCloseable {
    private final HttpServer server;
    private final Map<String, List<Answer>> answers = new ConcurrentHashMap<>();

    /** The requests: {@code GET /path?query} or {@code POST /path body}. */
    public final List<String> requests = new CopyOnWriteArrayList<>();

    private record Answer(int status, String body) {}

    public FakeApi() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::handle);
        server.start();
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Adds a response for a path without query; the last one is repeated. */
    public FakeApi answer(String path, int status, String body) {
        answers.computeIfAbsent(path, any -> new CopyOnWriteArrayList<>()).add(new Answer(status, body));
        return this;
    }

    private void handle(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        requests.add((exchange.getRequestMethod() + " " + exchange.getRequestURI() + " " + body).strip());
        String path = exchange.getRequestURI().getPath();
        List<Answer> queue =
                answers.getOrDefault(path, List.of(new Answer(404, "{\"error\":\"nothing at " + path + "\"}")));
        Answer answer = queue.size() > 1 ? queue.remove(0) : queue.get(0);
        byte[] bytes = answer.body().getBytes(StandardCharsets.UTF_8);
        // on a connection that is kept, Nagle's algorithm would delay each body by 40 ms
        exchange.getResponseHeaders().set("Connection", "close");
        exchange.sendResponseHeaders(answer.status(), bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
