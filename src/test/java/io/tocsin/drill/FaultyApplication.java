package io.tocsin.drill;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariDataSource;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadDeadlockMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Phaser;

/** An application with Micrometer that has a fault when it is asked to. It names its requests as Spring Boot does. */
final class FaultyApplication {
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final HikariDataSource pool = new HikariDataSource();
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
            case "/batch" -> borrow(false);
            case "/exhaust" -> borrow(true);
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

    /** Uses the only connection of a pool. If that is to be exhausted, it asks for three more meanwhile. */
    private void borrow(boolean exhaust) throws IOException {
        if (pool.getJdbcUrl() == null) {
            pool.setJdbcUrl("jdbc:sqlite::memory:");
            pool.setPoolName("shop");
            pool.setMaximumPoolSize(1);
            pool.setConnectionTimeout(250);
            pool.setMetricRegistry(registry);
        }
        try {
            Connection only = pool.getConnection();
            for (int i = 0; exhaust && i < 3; i++) {
                assertThatThrownBy(pool::getConnection).isInstanceOf(SQLTransientConnectionException.class);
            }
            only.close();
        } catch (SQLException e) {
            throw new IOException(e);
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
