package io.tocsin.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.FreePorts;
import io.tocsin.bench.load.WriteRequests;
import io.tocsin.bus.Address;
import io.tocsin.collect.CollectorContext;
import io.tocsin.collect.IntakeVerticle;
import io.tocsin.collect.Protocol;
import io.tocsin.collect.SourceSettings;
import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.collect.metrics.SampleBatch;
import io.tocsin.collect.push.PushSettings;
import io.tocsin.collect.push.RemoteWriteProtocol;
import io.tocsin.collect.push.SeriesFinder;
import io.tocsin.collect.scrape.ScrapeVerticle;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.ConfigSource;
import io.tocsin.config.Kinds;
import io.tocsin.config.Overrides;
import io.tocsin.connect.Connector;
import io.tocsin.connect.ProxySettings;
import io.tocsin.model.BoundedMap;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import io.tocsin.platform.call.LocalCodec;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.serve.Routes;
import io.tocsin.sources.HeapBudget;
import io.tocsin.sources.TelemetryBatch;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Turns pages into readings with the product's scraper or its remote write, and the default mappings, on a clock that is set. */
final class PageCollector implements AutoCloseable {
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"((?:\\\\.|[^\"\\\\])+)\"");

    /** By the text of their jobs. Loading the default mappings costs as much as playing a short drill. */
    private static final Map<String, SourceSettings> CONFIGURED = BoundedMap.lastUsed(2);

    /** With one event loop, a scraper gets the answer to its readings before its next turn. */
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));

    private final BlockingQueue<TelemetryBatch> batches = new LinkedBlockingQueue<>();
    private final ManualClock clock;
    private final Duration interval;
    private final List<Exporter> exporters;
    private final Map<Exporter, HttpServer> servers = new HashMap<>();
    private final Map<Exporter, Map<String, Map<String, String>>> written = new HashMap<>();
    private final HttpClient client = vertx.createHttpClient();
    private final int writePort;

    /** An exporter on the node that its instance names. */
    static final class Exporter {
        private final int port = FreePorts.free();
        private final String job;
        private final String instance;
        private final String types;

        /** Null while it refuses connections. */
        volatile Map<String, Double> page;

        /** Further labels of its target, which a collector reads when it starts. */
        Map<String, String> labels = Map.of();

        /** The samples that have a time stamp. */
        Predicate<String> stamped = series -> false;

        Exporter(String job, String instance, Map<String, String> types, Map<String, Double> page) {
            this.job = job;
            this.instance = instance;
            this.page = page;
            this.types = types.entrySet().stream()
                    .map(type -> "# TYPE " + type.getKey() + " " + type.getValue() + "\n")
                    .collect(Collectors.joining());
        }

        private String text(long now) {
            StringBuilder text = new StringBuilder(types);
            page.forEach((series, value) -> text.append(series)
                    .append(' ')
                    .append(value.toString().replace("Infinity", "Inf"))
                    .append(stamped.test(series) ? " " + timeOf(series, now) : "")
                    .append('\n'));
            return text.toString();
        }

        private long timeOf(String series, long now) {
            return stamped.test(series) ? now - 20_000 : now;
        }
    }

    /** @param sources what {@link #configure} has returned for this folder and these exporters */
    PageCollector(
            Path home,
            SourceSettings sources,
            List<Exporter> exporters,
            Instant now,
            Duration interval,
            boolean remoteWrite)
            throws Exception {
        this.clock = new ManualClock(now);
        this.interval = interval;
        this.exporters = exporters;
        writeTargets(home, exporters);
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        CollectorContext context = new CollectorContext("tocsin", "monitor", clock, registry);
        MetricsMapper mapper = new MetricsMapper(
                sources.mapping(), sources.exporters(), Set.of(), 100_000, HeapBudget.unlimited(), registry);
        vertx.eventBus().registerDefaultCodec(TelemetryBatch.class, new LocalCodec<>(TelemetryBatch.class));
        vertx.eventBus().<TelemetryBatch>localConsumer(Address.INTAKE, message -> {
            message.reply(null);
            batches.add(message.body());
        });
        writePort = remoteWrite ? receive(sources, mapper, context) : 0;
        if (!remoteWrite) {
            Connector connector = new Connector(
                    vertx, "drill", ProxySettings.NONE, name -> new InetAddress[] {InetAddress.getLoopbackAddress()});
            vertx.deployVerticle(new ScrapeVerticle(
                            sources.scrape(), Kinds.DISCOVERIES, sources.mapping(), mapper, context, connector))
                    .await();
            await().pollInterval(Duration.ofMillis(5))
                    .until(() -> registry.get("tocsin_scrape_targets").gauge().value() == exporters.size());
        }
    }

    /** Writes the targets with their present labels, and returns the files by job. */
    private static Map<String, Path> writeTargets(Path home, List<Exporter> exporters) throws IOException {
        Map<String, Path> files = new LinkedHashMap<>();
        for (String job :
                exporters.stream().map(exporter -> exporter.job).distinct().toList()) {
            JsonArray targets = new JsonArray();
            exporters.stream()
                    .filter(exporter -> exporter.job.equals(job))
                    .forEach(exporter -> targets.add(JsonObject.of(
                            "targets",
                            JsonArray.of(exporter.instance.split(":")[0] + ":" + exporter.port),
                            "labels",
                            JsonObject.of("instance", exporter.instance)
                                    .mergeIn(new JsonObject(Map.copyOf(exporter.labels))))));
            files.put(job, Files.writeString(home.resolve(job + ".json"), targets.encode()));
        }
        return files;
    }

    /** Loads a configuration that scrapes the exporters. It stays valid when their labels change. */
    static synchronized SourceSettings configure(Path home, List<Exporter> exporters, Duration interval)
            throws Exception {
        JsonObject jobs = new JsonObject();
        String every = interval.toSeconds() + "s";
        String timeout = Math.min(30, interval.toSeconds()) + "s";
        writeTargets(home, exporters)
                .forEach((job, targets) -> jobs.put(
                        job,
                        JsonObject.of("files", JsonArray.of(targets.toString()), "every", every, "timeout", timeout)));
        if (!CONFIGURED.containsKey(jobs.encode())) {
            CONFIGURED.put(jobs.encode(), load(home, jobs));
        }
        return CONFIGURED.get(jobs.encode());
    }

    private static SourceSettings load(Path home, JsonObject jobs) throws Exception {
        Path file = Files.writeString(
                home.resolve("tocsin.yaml"),
                JsonObject.of("collect", JsonObject.of("scrape", jobs)).encodePrettily());
        return ConfigLoader.loadForStart(new ConfigSource(
                        file, true, Map.of(), Map.of(), new Overrides(Path.of("rules"), home.resolve("data"))))
                .settings()
                .sources();
    }

    private int receive(SourceSettings sources, MetricsMapper mapper, CollectorContext context) {
        Routes routes = new Routes(vertx);
        PushSettings settings = new PushSettings(true, 1 << 24, 100_000, List.of());
        Protocol protocol =
                RemoteWriteProtocol.of(vertx, settings, new SeriesFinder(mapper, sources.mapping()), context);
        vertx.deployVerticle(new IntakeVerticle(protocol, routes, clock)).await();
        return vertx.createHttpServer()
                .requestHandler(routes.behind((request, route) -> Future.succeededFuture(), clock))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
    }

    /** Lets one interval pass, and returns what the present pages of all exporters have become. */
    List<Telemetry> next() throws InterruptedException {
        if (writePort == 0) {
            exporters.forEach(this::serve);
        }
        Promise<Void> advanced = Promise.promise();
        vertx.runOnContext(any -> {
            clock.advance(interval);
            advanced.complete();
        });
        advanced.future().await();
        List<Telemetry> all = new ArrayList<>();
        if (writePort != 0) {
            exporters.forEach(this::write);
        }
        while (all.stream().filter(PageCollector::endsAScrape).count() < exporters.size()) {
            TelemetryBatch batch = batches.poll(2, TimeUnit.MINUTES);
            all.addAll(Objects.requireNonNull(batch, "no readings have arrived").messages());
        }
        all.removeIf(message -> !message.cluster().equals("default"));
        return all;
    }

    private static boolean endsAScrape(Telemetry message) {
        return message instanceof HealthCheck check && check.details().containsKey("url")
                || message instanceof Metric metric && metric.name().equals("up");
    }

    private void serve(Exporter exporter) {
        if (exporter.page != null) {
            servers.computeIfAbsent(
                    exporter,
                    any -> vertx.createHttpServer()
                            .requestHandler(request -> request.response().end(exporter.text(clock.millis())))
                            .listen(exporter.port, "127.0.0.1")
                            .await());
        } else if (servers.containsKey(exporter)) {
            servers.remove(exporter).close().await();
            FreePorts.awaitClosed(exporter.port);
        }
    }

    /** Sends a scrape as Prometheus does by remote write 1.0: without types, with a stale marker for what is gone, and with up. */
    private void write(Exporter exporter) {
        Map<String, Double> page = exporter.page == null ? Map.of() : exporter.page;
        Map<String, Map<String, String>> known = written.computeIfAbsent(exporter, any -> new LinkedHashMap<>());
        page.keySet().forEach(series -> known.computeIfAbsent(series, any -> labels(exporter, series)));
        List<WriteRequests.Sample> samples = new ArrayList<>();
        known.forEach((series, labels) -> samples.add(new WriteRequests.Sample(
                labels, page.getOrDefault(series, SampleBatch.END), exporter.timeOf(series, clock.millis()))));
        known.keySet().retainAll(page.keySet());
        samples.add(new WriteRequests.Sample(labels(exporter, "up"), exporter.page == null ? 0 : 1, clock.millis()));
        Buffer body = Buffer.buffer(WriteRequests.compressed(WriteRequests.version1(samples)));
        int status = client.request(HttpMethod.POST, writePort, "127.0.0.1", "/api/v1/write")
                .compose(request -> request.putHeader("Content-Type", "application/x-protobuf")
                        .putHeader("Content-Encoding", "snappy")
                        .send(body))
                .await()
                .statusCode();
        assertThat(status).isEqualTo(204);
    }

    private static Map<String, String> labels(Exporter exporter, String series) {
        Map<String, String> labels = new TreeMap<>(
                Map.of("__name__", series.split("\\{")[0], "job", exporter.job, "instance", exporter.instance));
        LABEL.matcher(series).results().forEach(label -> labels.putIfAbsent(label.group(1), label.group(2)));
        return labels;
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}
