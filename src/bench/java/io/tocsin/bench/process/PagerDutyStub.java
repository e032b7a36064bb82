package io.tocsin.bench.process;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** A local PagerDuty: accepts events and records them as {@link Incidents}. */
public final class PagerDutyStub implements AutoCloseable {
    private static final int ACCEPTED = 202;
    private static final int INVALID = 400;

    private final Incidents incidents = new Incidents();
    private final HttpServer server;
    private final Queue<Trigger> triggers = new ConcurrentLinkedQueue<>();

    /**
     * A trigger event.
     *
     * @param key its deduplication key
     * @param nanos when it arrived, by {@code System.nanoTime}
     */
    public record Trigger(String key, String alertType, long nanos) {}

    public PagerDutyStub(Vertx vertx) {
        server = vertx.createHttpServer()
                .requestHandler(this::accept)
                .listen(0, "127.0.0.1")
                .await();
    }

    private void accept(HttpServerRequest request) {
        request.body().onSuccess(body -> {
            long now = System.nanoTime();
            try {
                record(new JsonObject(body), now);
                request.response().setStatusCode(ACCEPTED).end("{\"status\":\"success\"}");
            } catch (DecodeException | ClassCastException | NullPointerException wrong) {
                request.response().setStatusCode(INVALID).end("{\"status\":\"invalid event\"}");
            }
        });
    }

    private void record(JsonObject event, long now) {
        String key = event.getString("dedup_key");
        switch (event.getString("event_action")) {
            case "trigger" -> {
                JsonObject payload = event.getJsonObject("payload");
                incidents.trigger(key, payload.getString("source"), now);
                triggers.add(new Trigger(key, payload.getString("class", ""), now));
            }
            case "resolve" -> incidents.resolve(key);
            default -> {}
        }
    }

    public Incidents incidents() {
        return incidents;
    }

    /** All triggers so far, oldest first. */
    public List<Trigger> triggers() {
        return List.copyOf(triggers);
    }

    public String url() {
        return "http://127.0.0.1:" + server.actualPort() + "/v2/enqueue";
    }

    @Override
    public void close() {
        server.close();
    }
}
