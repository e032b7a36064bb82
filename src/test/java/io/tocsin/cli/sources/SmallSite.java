package io.tocsin.cli.sources;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.tocsin.FreePorts;
import io.tocsin.cli.CliFixture;
import io.tocsin.cli.FakeApi;
import io.tocsin.it.EditedRules;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/**
 * An installation and its hosts, which are servers on loopback addresses. Its mappings are the shipped ones with free ports in the place
 * of the usual ones, and its names resolve without a name server, so that {@code add} contacts nothing else.
 */
final class SmallSite implements AutoCloseable {
    static final String START = "# mine\ntelemetry: {record: true}\n";

    static final String LINUX = """
            node_uname_info{sysname="Linux"} 1
            # TYPE node_cpu_seconds_total counter
            node_cpu_seconds_total{cpu="0",mode="idle"} 90
            node_cpu_seconds_total{cpu="0",mode="user"} 10
            node_memory_MemTotal_bytes 1000
            node_memory_MemAvailable_bytes 900
            """;

    final int nodePort = FreePorts.free();
    final int postgresPort = FreePorts.free();
    final int redisPort = FreePorts.free();
    final int javaPort = FreePorts.free();
    final CliFixture cli = new CliFixture();
    final FakeApi member = new FakeApi();
    final Path home;
    final Path file;
    final Path rules;

    private final Map<String, InetAddress> hosts = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<AutoCloseable> started = new ArrayList<>(List.<AutoCloseable>of(member, threads::shutdownNow));

    SmallSite(Path home) throws IOException {
        this.home = home;
        this.file = Files.writeString(home.resolve("tocsin.yaml"), START);
        this.rules = EditedRules.only(
                        home.resolve("rules"),
                        "threshold/cpu",
                        "threshold/memory",
                        "routing/log",
                        "routing/slack",
                        "routing/pagerduty",
                        "routing/oncall_rota",
                        "routing/receiver_alerts")
                .folder();
        Files.writeString(
                rules.resolve("postgresql.csv"),
                "metric,node,direction,limit,clear,hold,severity,runbook\npg_up,*,min,1,,,critical,none: start it\n");
        Path mappings = Files.createDirectories(home.resolve("exporters"));
        try (Stream<Path> shipped = Files.list(Path.of("config/exporters"))) {
            for (Path mapping : shipped.toList()) {
                String text = Files.readString(mapping).replaceAll("(?m)^    ports: .*", "    ports: []");
                Files.writeString(mappings.resolve(mapping.getFileName()), text);
            }
        }
        Files.writeString(mappings.resolve("site.yaml"), """
                programs:
                  node: {ports: [%d]}
                  postgres: {ports: [%d]}
                  redis: {ports: [%d]}
                  java: {ports: [%d/actuator/prometheus]}
                """.formatted(nodePort, postgresPort, redisPort, javaPort));
        cli.resolver = name -> {
            if (!hosts.containsKey(name)) {
                throw new UnknownHostException(name);
            }
            return new InetAddress[] {hosts.get(name)};
        };
        member.answer("/-/reload", 200, "{\"result\":\"unchanged\",\"configuration\":{\"result\":\"taken\"}}");
    }

    static String active(String unit) {
        return "node_systemd_unit_state{name=\"" + unit + "\",state=\"active\"} 1\n";
    }

    /** The loopback address of a host; the first one has 127.0.82.1. */
    InetAddress address(String host) throws UnknownHostException {
        if (!hosts.containsKey(host)) {
            hosts.put(host, InetAddress.getByName(host.startsWith("127.") ? host : "127.0.82." + (hosts.size() + 1)));
        }
        return hosts.get(host);
    }

    void alias(String name, String host) throws UnknownHostException {
        hosts.put(name, address(host));
    }

    void exporter(String host, int port, String page) throws IOException {
        serve(host, port, exchange -> respond(exchange, 200, "text/plain", page));
    }

    void serve(String host, int port, HttpHandler handler) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(address(host), port), 0);
        server.setExecutor(threads);
        server.createContext("/", handler);
        server.start();
        started.add(() -> server.stop(0));
    }

    static void respond(HttpExchange exchange, int status, String type, String body) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().add("Content-Type", type);
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Listens at all usual ports with a queue that is full, so that the system drops further packets, until the result is closed. */
    Closeable dropPackets(String host) throws IOException {
        List<ServerSocket> listening = new ArrayList<>();
        for (int port : List.of(nodePort, postgresPort, redisPort, javaPort)) {
            ServerSocket server = new ServerSocket(port, 1, address(host));
            listening.add(server);
            started.add(server);
            for (int i = 0; i < 3; i++) {
                SocketChannel waiting = SocketChannel.open();
                started.add(waiting);
                waiting.configureBlocking(false);
                waiting.connect(new InetSocketAddress(address(host), port));
            }
        }
        return () -> {
            for (ServerSocket server : listening) {
                server.close();
            }
        };
    }

    /** Runs a command line without blanks in its arguments. Unless it has {@code --url}, it calls {@link #member}. */
    CliFixture.Result run(String line) {
        cli.env.put("TOCSIN_URL", member.url());
        return cli.run(Stream.concat(
                        Stream.of(line.split(" ")), Stream.of("--config", file.toString(), "--rules", rules.toString()))
                .toArray(String[]::new));
    }

    CliFixture.Result run(String line, String input) {
        cli.keyboard = new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8));
        return run(line);
    }

    /** The configuration file, with words in the place of the ports and of the folder. */
    String config() throws IOException {
        return shown(Files.readString(file));
    }

    void config(String text) throws IOException {
        Files.writeString(file, text.replace("NODE", "" + nodePort).replace("POSTGRES", "" + postgresPort));
    }

    String shown(String text) {
        return text.replace(home + "/", "")
                .replaceAll("\\b" + nodePort + "\\b", "NODE")
                .replaceAll("\\b" + postgresPort + "\\b", "POSTGRES")
                .replaceAll("\\b" + redisPort + "\\b", "REDIS")
                .replaceAll("\\b" + javaPort + "\\b", "JAVA");
    }

    @Override
    public void close() {
        for (AutoCloseable one : started) {
            try {
                one.close();
            } catch (Exception fault) {
                throw new IllegalStateException(fault);
            }
        }
    }
}
