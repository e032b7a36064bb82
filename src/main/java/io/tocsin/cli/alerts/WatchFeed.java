package io.tocsin.cli.alerts;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.ApiOption;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Receives changes from a member on its own thread: from the live stream or, if that is unavailable, by polling.
 * Reconnects after a failure and then loads the complete state again.
 */
final class WatchFeed implements AutoCloseable {
    private static final Duration RECONNECT_DELAY = Duration.ofSeconds(1);
    /** How many alerts of a severity are loaded, newest first. */
    private static final int MAX_ALERTS = 1000;

    private static final int MAX_EVENT_LENGTH = 4 * 1024 * 1024;

    private final ApiClient api;
    private final AlertFilter filter;
    private final Duration every;
    private final int times;
    private final BlockingQueue<WatchEvent> events;
    private final Thread thread = new Thread(this::run, "tocsin-watch");

    /**
     * Creates a feed, which {@link #start} starts.
     *
     * @param every the polling interval
     * @param times how often to poll instead of using the stream; 0 to use the stream, without end
     * @param events receives the events
     */
    WatchFeed(ApiClient api, AlertFilter filter, Duration every, int times, BlockingQueue<WatchEvent> events) {
        this.api = api;
        this.filter = filter;
        this.every = every;
        this.times = times;
        this.events = events;
        thread.setDaemon(true);
    }

    /** Loads the complete state, then follows changes; throws {@link Exit} if the member does not respond. */
    void start() {
        load();
        thread.start();
    }

    private void load() {
        List<JsonNode> alerts = new ArrayList<>();
        Set<String> truncated = new TreeSet<>();
        filter.queriesBySeverity().forEach((severity, query) -> {
            List<JsonNode> found = ApiOption.alerts(api, query, MAX_ALERTS + 1);
            alerts.addAll(found.subList(0, Math.min(MAX_ALERTS, found.size())));
            if (found.size() > MAX_ALERTS) {
                truncated.add(severity);
            }
        });
        List<JsonNode> clusters = new ArrayList<>();
        ApiClient.Response answer = api.request("/api/v1/clusters");
        try {
            if (answer.status() == 200) {
                Json.parse(answer.body()).forEach(clusters::add);
            }
        } catch (JsonProcessingException invalid) {
            clusters.clear();
        }
        publish(new WatchEvent.Snapshot(alerts, truncated, clusters));
    }

    private void run() {
        try {
            for (int i = 1; i != times; i++) {
                if (times > 0 || !stream()) {
                    TimeUnit.MILLISECONDS.sleep(every.toMillis());
                    poll();
                }
            }
            publish(new WatchEvent.End());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void poll() {
        try {
            load();
            publish(new WatchEvent.Connected(false));
        } catch (Exit failure) {
            publish(new WatchEvent.Disconnected(failure.getMessage()));
        }
    }

    /**
     * Reads the stream until it fails or sends nothing for 15 seconds (a live one sends a keep-alive every 10). False
     * if there is no stream.
     */
    private boolean stream() throws InterruptedException {
        try (ApiClient.OpenResponse stream = api.open("/api/v1/stream?topics=alerts,clusters" + filter.streamQuery())) {
            if (stream.status() != 200) {
                return false;
            }
            load();
            publish(new WatchEvent.Connected(true));
            read(stream.body());
            publish(new WatchEvent.Disconnected("the live stream ended"));
        } catch (Exit failure) {
            publish(new WatchEvent.Disconnected(failure.getMessage()));
        } catch (IOException broken) {
            publish(new WatchEvent.Disconnected("the live stream was interrupted"));
        }
        TimeUnit.MILLISECONDS.sleep(RECONNECT_DELAY.toMillis());
        return true;
    }

    private void read(InputStream body) throws IOException {
        BufferedReader lines = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
        String event = "";
        StringBuilder data = new StringBuilder();
        for (String line = lines.readLine();
                line != null && !Thread.currentThread().isInterrupted();
                line = lines.readLine()) {
            if (line.isEmpty()) {
                handle(event, data.toString());
                event = "";
                data.setLength(0);
            } else if (line.startsWith("event:")) {
                event = line.substring(6).strip();
            } else if (line.startsWith("data:") && data.length() + line.length() < MAX_EVENT_LENGTH) {
                data.append(line.substring(5).strip());
            }
        }
    }

    private void handle(String event, String data) {
        try {
            switch (event) {
                case "alert" -> publish(new WatchEvent.AlertChange(Json.parse(data)));
                case "figures" -> {
                    List<JsonNode> figures = new ArrayList<>();
                    Json.parse(data).forEach(figures::add);
                    publish(new WatchEvent.Figures(figures));
                }
                case "cluster" -> publish(new WatchEvent.ClusterChange(Json.parse(data)));
                case "reset" -> load();
                default -> {}
            }
        } catch (JsonProcessingException other) {
            // reloads the state instead of an unreadable event
            load();
        }
    }

    /** Blocks while the queue is full. */
    private void publish(WatchEvent one) {
        try {
            events.put(one);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
