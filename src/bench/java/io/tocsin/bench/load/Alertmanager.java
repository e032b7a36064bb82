package io.tocsin.bench.load;

import io.tocsin.bench.Measurement;
import io.tocsin.bench.process.BenchContext;
import io.tocsin.bench.process.BenchReadings;
import io.tocsin.bench.process.MemberProcess;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A Prometheus Alertmanager that gets the alerts of a storm over its API. It listens on loopback only, without other
 * members, and sends the first alerts of each group to a webhook at once.
 */
final class Alertmanager implements AutoCloseable {
    /** Debian's name, and that of the release archives. */
    private static final List<String> NAMES = List.of("prometheus-alertmanager", "alertmanager");

    private static final Duration OPEN = Duration.ofHours(1);

    /** Which alerts share a notification. */
    enum Grouping {
        /** None: each alert is reported, acknowledged and resolved by itself, as by an appliance. */
        EACH(List.of("...")),
        /** Those of a rule and a cluster, as in Alertmanager's sample configuration. */
        GROUPED(List.of("alertname", "cluster"));

        private final List<String> labels;

        Grouping(List<String> labels) {
            this.labels = labels;
        }
    }

    private final HttpServer webhook;
    private final Queue<Long> messages = new ConcurrentLinkedQueue<>();
    private final MemberProcess process;

    /** Starts it in an empty folder and waits until it is ready. */
    Alertmanager(BenchContext context, Path program, Grouping grouping, Path folder) throws IOException {
        webhook = context.vertx()
                .createHttpServer()
                .requestHandler(request -> {
                    messages.add(System.nanoTime());
                    request.response().end();
                })
                .listen(0, "127.0.0.1")
                .await();
        String config = config(grouping, "http://127.0.0.1:" + webhook.actualPort() + "/");
        process = Prometheus.serve(
                context,
                program,
                folder,
                config,
                "--storage.path=" + folder.resolve("data"),
                "--cluster.listen-address=");
    }

    /** The installed program, if there is one. */
    static Optional<Path> program(Map<String, String> environment) {
        return find(NAMES, environment);
    }

    /** The first installed program with one of these names. */
    static Optional<Path> find(List<String> names, Map<String, String> environment) {
        return names.stream()
                .flatMap(name -> Arrays.stream(
                                environment.getOrDefault("PATH", "").split(File.pathSeparator))
                        .filter(folder -> !folder.isEmpty())
                        .map(folder -> Path.of(folder, name)))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** JSON, which is YAML too. */
    private static String config(Grouping grouping, String url) {
        JsonObject webhook = new JsonObject().put("url", url);
        JsonObject receiver =
                new JsonObject().put("name", "bench").put("webhook_configs", new JsonArray(List.of(webhook)));
        JsonObject route = new JsonObject()
                .put("receiver", "bench")
                .put("group_by", new JsonArray(grouping.labels))
                .put("group_wait", "0s");
        return new JsonObject()
                .put("route", route)
                .put("receivers", new JsonArray(List.of(receiver)))
                .encodePrettily();
    }

    /** Fires all alerts of a monitored cluster. */
    Measurement storm(String cluster, int alerts) throws IOException {
        Requests posts = alerts(cluster, alerts);
        return StormRounds.fire(process, alerts, () -> AlertWave.post(process.port(), posts), this::firstSince);
    }

    /** Alerts with the same contents as those of an appliance, as Prometheus sends them. */
    private static Requests alerts(String cluster, int alerts) {
        SplittableRandom random = new SplittableRandom(7);
        String end = Instant.now().plus(OPEN).toString();
        return Requests.posts("/api/v2/alerts", RequestBodies.JSON, AlertWave.batches(alerts, i -> {
            JsonObject reading = BenchReadings.figure(cluster, i, random, true);
            String name = reading.getString("name");
            JsonObject labels = new JsonObject()
                    .put("alertname", name + "_high")
                    .put("severity", i % 2 == 0 ? "critical" : "warning")
                    .put("cluster", cluster)
                    .put("node", reading.getString("node"));
            JsonObject annotations = new JsonObject()
                    .put("summary", name + " at " + reading.getDouble("value"))
                    .put("runbook", "docs/runbooks/" + name + ".md");
            return new JsonObject()
                    .put("labels", labels)
                    .put("annotations", annotations)
                    .put("endsAt", end);
        }));
    }

    MemberProcess process() {
        return process;
    }

    int port() {
        return process.port();
    }

    Duration cpu() {
        return process.cpu();
    }

    /** When the first notification since an instant arrived; both by {@code System.nanoTime}. */
    OptionalLong firstSince(long begin) {
        return messages.stream()
                .mapToLong(Long::longValue)
                .filter(at -> at - begin >= 0)
                .findFirst();
    }

    @Override
    public void close() {
        process.close();
        webhook.close();
    }
}
