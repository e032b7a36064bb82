package io.tocsin.drill;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadDeadlockMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Phaser;

/** An application with Micrometer that has a fault when it is asked to. It names its requests as Spring Boot does. */
final class FaultyApplication {
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final List<byte[]> leaked = new ArrayList<>();

    /** Serves at the port of loopback that is its argument. */
    public static void main(String[] args) throws IOException {
        FaultyApplication application = new FaultyApplication();
        List.of(
                        new JvmMemoryMetrics(),
                        new JvmThreadMetrics(),
                        new JvmThreadDeadlockMetrics(),
                        new FileDescriptorMetrics())
                .forEach(binder -> binder.bindTo(application.registry));
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(args[0])), 0);
        server.createContext("/", application::answer);
        server.start();
    }

    private void answer(HttpExchange exchange) throws IOException {
        switch (exchange.getRequestURI().getPath()) {
            case "/fail" ->
                serveHundred(Integer.parseInt(exchange.getRequestURI().getQuery()));
            case "/leak" -> leak();
            case "/free" -> free();
            case "/deadlock" -> deadlock();
            default -> {}
        }
        byte[] page = registry.scrape().getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, page.length);
        exchange.getResponseBody().write(page);
        exchange.close();
    }

    private void serveHundred(int failures) {
        for (int i = 0; i < 100; i++) {
            registry.timer("http.server.requests", "uri", "/pay", "status", i < failures ? "500" : "200")
                    .record(Duration.ofMillis(3));
        }
    }

    private void leak() {
        while (leaked.size() * 10_000L < Runtime.getRuntime().maxMemory() * 0.91) {
            leaked.add(new byte[10_000]);
        }
    }

    private void free() {
        leaked.clear();
        System.gc();
    }

    private static void deadlock() {
        Object[] locks = {new Object(), new Object()};
        Phaser bothHoldOne = new Phaser(2);
        for (int first : List.of(0, 1)) {
            new Thread(() -> {
                        synchronized (locks[first]) {
                            bothHoldOne.arriveAndAwaitAdvance();
                            synchronized (locks[1 - first]) {
                                throw new IllegalStateException("the other thread holds this lock");
                            }
                        }
                    })
                    .start();
        }
    }
}
