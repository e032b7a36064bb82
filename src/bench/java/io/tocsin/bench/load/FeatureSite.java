package io.tocsin.bench.load;

import io.tocsin.bench.process.BenchContext;
import io.tocsin.bench.process.BenchFault;
import io.tocsin.bench.process.BenchReadings;
import io.tocsin.bench.process.MemberClient;
import io.tocsin.bench.process.MemberProcess;
import io.tocsin.bench.process.MemberSetup;
import io.tocsin.bench.process.Waits;
import io.tocsin.client.MemberKey;
import io.tocsin.client.TocsinClient;
import io.tocsin.model.Text;
import io.tocsin.platform.files.PrivateFiles;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An installation in use, run by its launcher. For each 100 scraped servers it has 50 open and 5,000 past alerts, 20 silences, 30 rows of
 * routes, 100 of limits, 50 exceptions, 10 rule files of its own, 8 people, 30 probes and 30 check-ins. All receivers write to the log.
 */
final class FeatureSite implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final Duration SCRAPE_EVERY = Duration.ofSeconds(15);
    private static final int ALERTS_A_REQUEST = 500;
    private static final String TARGETS = "targets.json";
    private static final String CLUSTER_NAME = "tocsin-bench";
    private static final String OWN_RULE = """
            package rules;
            import io.tocsin.model.*;
            rule "queue %1$d is long"
            when
                $m : Metric(name == "queue_%1$d", value > 100)
            then
                insertLogical(Finding.of("queue_%1$d", $m).warning("the queue is long").runbook("none: a benchmark"));
            end
            """;

    private final BenchContext context;
    private final Path launcher;
    private final Path home;
    private final int servers;
    private final Set<Integer> ports = new HashSet<>();
    private final Map<String, String> environment;
    private final MemberProcess process;
    private final Caller http;
    private final NodeExporters exporters;
    private final JsonArray targets;
    private TocsinClient bus;

    private static final class Caller extends MemberClient {
        Caller(String address) {
            super(address);
        }

        Answer call(String method, String path, String body) {
            return send(request(path)
                    .header("Content-Type", "application/json")
                    .header("MCP-Protocol-Version", "2025-11-25")
                    .method(method, HttpRequest.BodyPublishers.ofString(body)));
        }
    }

    /** Writes its files and starts its servers, but not Tocsin. */
    FeatureSite(BenchContext context, Path launcher, Path home, int servers) throws IOException {
        this.context = context;
        this.launcher = launcher.toAbsolutePath();
        this.home = home;
        this.servers = servers;
        exporters = new NodeExporters(context.vertx());
        targets = exporters.start(servers);
        var own = new MemberProcess.Ports(MemberSetup.freePort(ports), MemberSetup.freePort(ports));
        environment = Map.of(
                "TOCSIN_URL", "http://127.0.0.1:" + own.http(),
                "TOCSIN_JAVA_OPTS", "-Xmx1g " + System.getenv().getOrDefault("TOCSIN_JAVA_OPTS", ""));
        process = context.process(home, own, List.of(this.launcher.toString(), "run"), environment);
        http = new Caller(process.url());
        command(List.of("init"));
        writeRules();
        writeConfiguration();
    }

    /** How many there are of something that 100 servers have a number of; at least two. */
    int scaled(int perHundred) {
        return Math.max(2, perHundred * servers / 100);
    }

    private String node(int number) {
        return "server-" + (1 + number % servers);
    }

    private String team(int number) {
        return "team-" + number % scaled(30);
    }

    private void writeRules() throws IOException {
        Path site = Files.createDirectories(home.resolve("rules/site"));
        table(
                site.resolve("teams.csv"),
                "labels,severity,receivers",
                30,
                i -> "team=" + team(i) + ",critical,oncall chat");
        table(
                site.resolve("limits.csv"),
                "metric,node,direction,limit,clear,hold,severity,runbook",
                100,
                i -> "orders_%d,%s,max,100,80,1m,warning,none: a benchmark".formatted(i % 10, node(i)));
        table(
                site.resolve("exceptions.csv"),
                "alert,severity,node,labels,limit,hold,becomes",
                50,
                i -> "memory_usage,warning," + node(i) + ",,90,,");
        for (int i = 0; i < scaled(10); i++) {
            Files.writeString(site.resolve("queue_" + i + ".drl"), OWN_RULE.formatted(i));
        }
    }

    private void table(Path file, String header, int perHundred, IntFunction<String> row) throws IOException {
        Files.write(
                file,
                Stream.concat(
                                Stream.of(header),
                                IntStream.range(0, scaled(perHundred)).mapToObj(row))
                        .toList());
    }

    /** Writes JSON, which is YAML too. */
    private void writeConfiguration() throws IOException {
        for (int i = 0; i < servers; i++) {
            targets.getJsonObject(i).getJsonObject("labels").put("team", team(i));
        }
        Path file = Files.writeString(home.resolve(TARGETS), "[]");
        PrivateFiles.write(key(), MemberKey.generate().fileText());
        JsonObject people = named("person-", 8, i -> JsonObject.of("receivers", List.of("phone-" + i)));
        JsonObject rota =
                JsonObject.of("people", List.copyOf(people.fieldNames()), "every", "1w", "handover", "mon 09:00");
        JsonObject log = JsonObject.of("type", "log");
        JsonObject collect = JsonObject.of(
                "host", JsonObject.of("enabled", false),
                "scrape",
                        JsonObject.of(
                                "node",
                                JsonObject.of("files", List.of(file.toString()), "every", Text.duration(SCRAPE_EVERY))),
                "probes",
                        named(
                                "port-",
                                30,
                                i -> JsonObject.of(
                                        "node",
                                        node(i),
                                        "component",
                                        "port",
                                        "tcp",
                                        targets.getJsonObject(i)
                                                .getJsonArray("targets")
                                                .getString(0))),
                "checkins", named("job-", 30, i -> JsonObject.of("every", "1d", "node", node(i))));
        JsonObject config = JsonObject.of(
                "http", JsonObject.of("port", process.port()),
                "hazelcast",
                        JsonObject.of(
                                "cluster_name",
                                CLUSTER_NAME,
                                "port",
                                process.busPort(),
                                "members",
                                List.of(process.address()),
                                "key_file",
                                key().toString()),
                "receivers", named("phone-", 8, _ -> log).put("chat", log).put("log", log),
                "oncall", JsonObject.of("people", people, "rotas", JsonObject.of("oncall", rota)),
                // an earlier release does not record by default
                "telemetry", JsonObject.of("record", true),
                "collect", collect);
        Files.writeString(home.resolve("config/tocsin.yaml"), config.encodePrettily());
    }

    private JsonObject named(String prefix, int perHundred, IntFunction<JsonObject> settings) {
        JsonObject all = new JsonObject();
        IntStream.range(0, scaled(perHundred)).forEach(i -> all.put(prefix + i, settings.apply(i)));
        return all;
    }

    private Path key() {
        return home.resolve("members.pem");
    }

    MemberProcess process() {
        return process;
    }

    /** Gives the running Tocsin its past alerts, and only then its servers, its open alerts and its silences. */
    void fill() throws IOException {
        for (int first = 0; first < scaled(5000); first += ALERTS_A_REQUEST) {
            List<JsonObject> alerts = IntStream.range(first, Math.min(first + ALERTS_A_REQUEST, scaled(5000)))
                    .mapToObj(i -> JsonObject.of(
                            "labels",
                            JsonObject.of(
                                    "alertname",
                                    "Job" + i / servers,
                                    "node",
                                    node(i),
                                    "team",
                                    team(i),
                                    "severity",
                                    i % 500 == 0 ? "critical" : "warning")))
                    .toList();
            call("POST", "/api/v2/alerts", Json.encode(alerts));
            alerts.forEach(alert -> alert.put("endsAt", Instant.now().toString()));
            call("POST", "/api/v2/alerts", Json.encode(alerts));
        }
        Files.writeString(home.resolve(TARGETS), targets.encode());
        String usage = "/api/v1/clusters/default/readings?type=resource_usage&node=" + node(0);
        Waits.until("the servers are scraped", PATIENCE, () -> !new JsonArray(call("GET", usage, "")).isEmpty());
        Waits.pause(SCRAPE_EVERY);
        call(
                "POST",
                "/api/v1/telemetry",
                array(scaled(50), i -> BenchReadings.component("default", node(i / 5), "shop-" + i, "unhealthy")));
        for (int i = 0; i < scaled(20); i++) {
            call(
                    "POST",
                    "/api/v1/silences",
                    JsonObject.of(
                                    "matchers",
                                    List.of("node=" + node(i), "alertname=Backup"),
                                    "for",
                                    "2d",
                                    "created_by",
                                    "bench",
                                    "comment",
                                    "moved")
                            .encode());
        }
        Waits.until("the alerts have fired", PATIENCE, () -> openAlerts().size() == scaled(50));
    }

    /** A JSON array of a number of values. */
    static String array(int size, IntFunction<Object> value) {
        return IntStream.range(0, size).mapToObj(value).map(Json::encode).collect(Collectors.joining(",", "[", "]"));
    }

    /** The ids of the alerts that {@link #fill} has left open. */
    List<String> openAlerts() {
        return new JsonObject(call(
                        "GET", "/api/v1/alerts?state=firing,acknowledged&alert_type=component_unhealthy&limit=500", ""))
                .getJsonArray("alerts").stream()
                        .map(alert -> ((JsonObject) alert).getString("id"))
                        .toList();
    }

    /** The body of the response; throws a {@link BenchFault} if it is refused. While Tocsin is busy, all but a replay is repeated. */
    String call(String method, String path, String body) {
        MemberClient.Answer answer = http.call(method, path, body);
        for (int tries = 1; tries < 10 && answer.status() == 503 && !path.contains("at="); tries++) {
            Waits.pause(Duration.ofSeconds(1));
            answer = http.call(method, path, body);
        }
        if (answer.status() >= 300) {
            throw new BenchFault(answer.status() + " " + Text.clean(Text.cut(answer.body(), 300)));
        }
        return answer.body();
    }

    /** Runs the launcher in the site's folder; throws a {@link BenchFault} unless it exits with 0 or 1, which may report an alert. */
    void command(List<String> words) throws IOException {
        Path output = home.resolve("command.log");
        ProcessBuilder builder = new ProcessBuilder(Stream.concat(Stream.of(launcher.toString()), words.stream())
                        .toList())
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("TOCSIN_"));
        builder.environment().putAll(environment);
        Process started = builder.start();
        context.closeAtEnd(started::destroyForcibly);
        if (!Waits.ends(started, PATIENCE) || started.exitValue() > 1) {
            throw new BenchFault(String.join(" ", words) + ": " + Text.clean(Text.cut(Files.readString(output), 300)));
        }
    }

    /** A client that has joined the event bus. */
    TocsinClient bus() {
        if (bus == null) {
            // Hazelcast would log its start between the figures
            Logger.getLogger("").setLevel(Level.SEVERE);
            bus = TocsinClient.builder(process.address())
                    .clusterName(CLUSTER_NAME)
                    .keyFile(key())
                    .host("127.0.0.1")
                    .port(MemberSetup.freePort(ports))
                    .join();
            Waits.until("the client has joined the bus", PATIENCE, bus::isUpToDate);
        }
        return bus;
    }

    @Override
    public void close() {
        if (bus != null) {
            bus.close().await();
        }
        process.close();
        exporters.stop();
    }
}
