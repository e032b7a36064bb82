package io.tocsin.drill;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** An application behind a proxy. It responds with 500 to {@code /broken}, lets {@code /hang} wait, and responds with 200 to all else. */
final class Backend implements AutoCloseable {
    private final int port;
    private final Queue<HttpExchange> waiting = new ConcurrentLinkedQueue<>();
    private HttpServer server;

    /** Starts it on a port of loopback. */
    Backend(int port) throws IOException {
        this.port = port;
        start();
    }

    /** Starts it again after {@link #stop}. */
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 100);
        server.createContext("/", exchange -> respond(exchange, 200));
        server.createContext("/broken", exchange -> respond(exchange, 500));
        server.createContext("/hang", waiting::add);
        server.start();
    }

    /** How many requests to {@code /hang} wait. */
    int waiting() {
        return waiting.size();
    }

    /** Responds to those. */
    void release() throws IOException {
        while (!waiting.isEmpty()) {
            respond(waiting.remove(), 200);
        }
    }

    /** Makes it refuse connections. */
    void stop() {
        server.stop(0);
    }

    private static void respond(HttpExchange exchange, int status) throws IOException {
        exchange.sendResponseHeaders(status, -1);
        exchange.close();
    }

    @Override
    public void close() {
        stop();
    }
}
