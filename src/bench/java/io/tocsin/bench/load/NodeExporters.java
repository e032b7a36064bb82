package io.tocsin.bench.load;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

/**
 * Healthy servers that answer as node_exporter does, each on a port of its own and compressed if the scraper asks for it.
 * The answer is a recorded one, whose counters keep growing at their mean rate, and whose gauges vary where those of a
 * working server do.
 */
final class NodeExporters {
    /** How long the machine had been running when its answer was recorded. */
    private static final Duration UPTIME = Duration.ofSeconds(56_000);

    private static final Pattern VARYING =
            Pattern.compile("(go_(gc|memstats|goroutines)|process_resident|node_(load|procs|time_seconds"
                    + "|timex|sockstat|filefd_allocated|nf_conntrack_entries|filesystem_(avail|free|files_free)"
                    + "|scrape_collector_duration|memory_(?!\\w*Total)))");

    private final List<String> recorded;
    private final long begin = System.nanoTime();

    NodeExporters() throws IOException {
        try (InputStream text = NodeExporters.class.getResourceAsStream("node-exporter.txt")) {
            recorded = new String(text.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
    }

    /** The number of series of one server. */
    long series() {
        return recorded.stream().filter(line -> !line.startsWith("#")).count();
    }

    /** Starts servers on loopback, which end with {@code vertx}; returns them as a file of targets lists them. */
    JsonArray start(Vertx vertx, int servers) {
        JsonArray groups = new JsonArray();
        for (int server = 1; server <= servers; server++) {
            int port = vertx.createHttpServer(new HttpServerOptions().setCompressionSupported(true))
                    .requestHandler(request -> request.response()
                            .putHeader("Content-Type", "text/plain; version=0.0.4; charset=utf-8")
                            .end(answer(Duration.ofNanos(System.nanoTime() - begin))))
                    .listen(0, "127.0.0.1")
                    .await()
                    .actualPort();
            groups.add(JsonObject.of(
                    "targets", JsonArray.of("127.0.0.1:" + port), "labels", JsonObject.of("node", "server-" + server)));
        }
        return groups;
    }

    /** What a server answers so long after the recording. */
    String answer(Duration later) {
        double growth = 1 + (double) later.toMillis() / UPTIME.toMillis();
        StringBuilder text = new StringBuilder();
        boolean counter = false;
        for (String line : recorded) {
            if (line.startsWith("# TYPE")) {
                counter = line.endsWith(" counter");
            }
            if (line.startsWith("#")) {
                text.append(line);
            } else if (counter) {
                text.append(times(line, growth));
            } else if (VARYING.matcher(line).lookingAt()) {
                text.append(times(line, ThreadLocalRandom.current().nextDouble(0.9999, 1)));
            } else {
                text.append(line);
            }
            text.append('\n');
        }
        return text.toString();
    }

    private static String times(String sample, double factor) {
        int value = sample.lastIndexOf(' ') + 1;
        double result = Double.parseDouble(sample.substring(value)) * factor;
        return result == 0 ? sample : sample.substring(0, value) + result;
    }
}
