package io.tocsin.drill;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * The application of the {@link RealSite}, with two workers. Its front page reads from PostgreSQL and Redis, {@code /cart} writes to Redis,
 * {@code /order} inserts a row, and {@code /search} needs neither. As many frameworks do, it ends each read with a rollback.
 */
final class Shop implements AutoCloseable {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<Integer, HttpServer> workers = new HashMap<>();
    private volatile HikariDataSource pool;

    /** The requests for this path fail. */
    volatile String brokenPath = "";

    /** How long each request takes beyond its work. */
    volatile Duration delay = Duration.ZERO;

    /** Starts some of the workers 1 and 2, which listen on the ports 9001 and 9002. */
    void start(int... numbers) throws IOException {
        for (int number : numbers) {
            HttpServer worker = HttpServer.create(new InetSocketAddress(RealSite.address("web"), 9000 + number), 100);
            worker.createContext(
                    "/",
                    exchange -> CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS, threads)
                            .execute(() -> respond(exchange)));
            worker.start();
            workers.put(number, worker);
        }
    }

    void stop(int... numbers) {
        for (int number : numbers) {
            workers.remove(number).stop(0);
        }
    }

    /** Opens its pool, whether or not PostgreSQL accepts it. */
    void connect() {
        HikariDataSource fresh = new HikariDataSource();
        fresh.setJdbcUrl(RealSite.DATABASE);
        fresh.setMaximumPoolSize(20);
        fresh.setConnectionTimeout(1000);
        fresh.setInitializationFailTimeout(-1);
        fresh.setAutoCommit(false);
        // the driver's own test of a connection would count as a commit
        fresh.setConnectionTestQuery("select 1");
        pool = fresh;
    }

    void disconnect() {
        pool.close();
    }

    private void respond(HttpExchange exchange) {
        try (exchange) {
            exchange.sendResponseHeaders(status(exchange.getRequestURI().getPath()), -1);
        } catch (IOException left) {
            System.err.println("the client of a request has left: " + left.getMessage());
        }
    }

    private int status(String path) {
        try {
            if (path.equals("/")) {
                redis("get price");
                sql("select count(*) from orders", false);
            } else if (path.equals("/cart")) {
                redis("set cart 1");
            } else if (path.equals("/order")) {
                sql("insert into orders default values", true);
            } else if (!path.equals("/search")) {
                return 404;
            }
            return path.equals(brokenPath) ? 500 : 200;
        } catch (IOException | SQLException failed) {
            return 500;
        }
    }

    private void sql(String text, boolean commits) throws SQLException {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(text);
            if (commits) {
                connection.commit();
            }
        }
    }

    private static void redis(String command) throws IOException {
        try (Socket socket = new Socket(RealSite.address("cache"), 6379)) {
            socket.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.US_ASCII));
            if (socket.getInputStream().read() == '-') {
                throw new IOException("Redis refuses " + command);
            }
        }
    }

    @Override
    public void close() {
        workers.values().forEach(worker -> worker.stop(0));
        disconnect();
        threads.shutdownNow();
    }
}
