package io.tocsin.bench.load;

import io.tocsin.bench.process.MemberSetup;
import io.tocsin.bench.process.Waits;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

/**
 * Servers that answer as node_exporter does, each on a port of its own and compressed if the scraper asks for it.
 * The answer is a recorded one, whose counters keep growing at their mean rate, and whose gauges vary where those of a
 * working server do.
 */
final class NodeExporters implements AutoCloseable {
    /** How long the machine had been running when its answer was recorded. */
    private static final Duration UPTIME = Duration.ofSeconds(56_000);

    private static final Pattern VARYING =
            Pattern.compile("(go_(gc|memstats|goroutines)|process_resident|node_(load|procs|time_seconds"
                    + "|sockstat|filefd_allocated|nf_conntrack_entries|filesystem_(avail|free|files_free)"
                    + "|scrape_collector_duration|memory_(?!\\w*Total)))");

    private final Vertx vertx;
    private final List<Line> recorded = new ArrayList<>();
    private final List<HttpServer> servers = new ArrayList<>();
    private final List<Integer> deadPorts = new ArrayList<>();
    private final List<Closeable> blockers = new ArrayList<>();
    private final long begin = System.nanoTime();
    private volatile Map<String, Double> overrides = Map.of();

    /** A line of the answer. If its value is 0, it never changes and the text is all of it. */
    private record Line(String text, double value, boolean grows) {
        static Line of(String line, boolean counter) {
            int at = line.lastIndexOf(' ') + 1;
            boolean changes =
                    !line.startsWith("#") && (counter || VARYING.matcher(line).lookingAt());
            double value = changes ? Double.parseDouble(line.substring(at)) : 0;
            return new Line(value == 0 ? line : line.substring(0, at), value, counter);
        }
    }

    /** The servers end with {@code vertx}. */
    NodeExporters(Vertx vertx) throws IOException {
        this.vertx = vertx;
        try (InputStream text = NodeExporters.class.getResourceAsStream("node-exporter.txt")) {
            boolean counter = false;
            for (String line : new String(text.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList()) {
                counter = line.startsWith("# TYPE") ? line.endsWith(" counter") : counter;
                recorded.add(Line.of(line, counter));
            }
        }
    }

    /** The number of series of one server. */
    long series() {
        return recorded.stream().filter(line -> !line.text.startsWith("#")).count();
    }

    /** Starts servers on loopback; returns them as a file of targets lists them. */
    JsonArray start(int count) {
        JsonArray groups = new JsonArray();
        Set<Integer> taken = new HashSet<>();
        for (int server = 1; server <= count; server++) {
            int port = MemberSetup.freePort(taken);
            listen(port);
            groups.add(JsonObject.of(
                    "targets", JsonArray.of("127.0.0.1:" + port), "labels", JsonObject.of("node", "server-" + server)));
        }
        return groups;
    }

    /** Lets the first server report other values from now on, by the names of their metrics. */
    void overrideOnFirstServer(Map<String, Double> values) {
        overrides = values;
    }

    private void listen(int port) {
        boolean first = servers.isEmpty();
        servers.add(vertx.createHttpServer(
                        new HttpServerOptions().setCompressionSupported(true).setCompressionLevel(1))
                .requestHandler(request -> request.response()
                        .putHeader("Content-Type", "text/plain; version=0.0.4; charset=utf-8")
                        .end(answer(Duration.ofNanos(System.nanoTime() - begin), first ? overrides : Map.of())))
                .listen(port, "127.0.0.1")
                .await());
    }

    /**
     * Lets some servers die. A closed port would refuse connections, which shows that its machine is up. So each port gets a full
     * queue of connections, and Linux ignores further ones as a machine without power does.
     */
    void kill(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            HttpServer server = servers.remove(servers.size() - 1);
            InetSocketAddress address = new InetSocketAddress("127.0.0.1", server.actualPort());
            server.close().await();
            deadPorts.add(address.getPort());
            Waits.until("a server has closed its port", Duration.ofSeconds(10), () -> occupy(address));
            for (int waiting = 0; waiting < 2; waiting++) {
                SocketChannel connection = SocketChannel.open();
                blockers.add(connection);
                connection.configureBlocking(false);
                connection.connect(address);
            }
        }
    }

    private boolean occupy(InetSocketAddress address) {
        try {
            return blockers.add(new ServerSocket(address.getPort(), 1, address.getAddress()));
        } catch (IOException stillInUse) {
            return false;
        }
    }

    /** Lets the dead servers answer again. */
    void revive() throws IOException {
        close();
        deadPorts.forEach(this::listen);
        deadPorts.clear();
    }

    /** Ends the servers before {@code vertx} does. */
    void stop() {
        servers.forEach(server -> server.close().await());
    }

    /** Frees the ports of the dead servers. */
    @Override
    public void close() throws IOException {
        while (!blockers.isEmpty()) {
            blockers.remove(blockers.size() - 1).close();
        }
    }

    /** What a server answers so long after the recording. */
    private String answer(Duration later, Map<String, Double> fixed) {
        double growth = 1 + (double) later.toMillis() / UPTIME.toMillis();
        StringBuilder text = new StringBuilder();
        for (Line line : recorded) {
            Double override = fixed.isEmpty() ? null : fixed.get(line.text.split("[{ ]", 2)[0]);
            if (override != null) {
                text.append(line.text, 0, line.text.lastIndexOf(' ') + 1)
                        .append(override)
                        .append('\n');
                continue;
            }
            text.append(line.text);
            if (line.value != 0) {
                double value = line.value
                        * (line.grows ? growth : ThreadLocalRandom.current().nextDouble(0.9999, 1));
                // bytes and packets are whole numbers
                text.append(line.value == Math.rint(line.value) ? Math.rint(value) : value);
            }
            text.append('\n');
        }
        return text.toString();
    }
}
