package io.tocsin.fake;

import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** An ntfy server with topics, a cache and JSON streams, as https://docs.ntfy.sh/subscribe/api/ describes them. */
public final class FakeNtfy {
    /** A message in the cache. */
    public record Message(String topic, Instant at, MultiMap headers, String body) {
        /** Empty if it has none. */
        public String title() {
            return Objects.requireNonNullElse(headers.get("Title"), "");
        }

        public String sequence() {
            return headers.get("X-Sequence-ID");
        }

        /** Its first action. */
        public JsonObject button() {
            return new JsonArray(headers.get("Actions")).getJsonObject(0);
        }
    }

    private final Supplier<Instant> now;
    private final HttpServer server;
    private final List<Message> cache = new ArrayList<>();
    private final Map<HttpServerResponse, List<String>> streams = new HashMap<>();
    private Predicate<HttpServerRequest> allowed = any -> true;
    private int subscriptions;

    /** Starts on a free port of the loopback address. */
    public FakeNtfy(Vertx vertx, Supplier<Instant> now) {
        this.now = now;
        server = vertx.createHttpServer()
                .requestHandler(request -> request.body().onSuccess(body -> take(request, body.toString())))
                .listen(0, "127.0.0.1")
                .await();
    }

    public String url(String topic) {
        return "http://127.0.0.1:" + server.actualPort() + "/" + topic;
    }

    /** Closes its port and its connections, as a server does that is stopped. */
    public void stop() {
        server.close().await();
    }

    /** Answers all other requests with 403, and ends the streams. */
    public synchronized void allow(Predicate<HttpServerRequest> requests) {
        allowed = requests;
        streams.keySet().forEach(HttpServerResponse::end);
        streams.clear();
    }

    public synchronized List<Message> messages(String topic) {
        return cache.stream().filter(one -> one.topic.equals(topic)).toList();
    }

    /** How often a stream was asked for. */
    public synchronized int subscriptions() {
        return subscriptions;
    }

    /** Does what the first button of a message does. */
    public void press(Message message) {
        press(message, now.get());
    }

    /** The same for a press that the server has taken earlier, and passes on only now. */
    public synchronized void press(Message message, Instant at) {
        String topic = URI.create(message.button().getString("url")).getPath().substring(1);
        publish(new Message(
                topic, at, MultiMap.caseInsensitiveMultiMap(), message.button().getString("body")));
    }

    public synchronized void post(String topic, String text) {
        publish(new Message(topic, now.get(), MultiMap.caseInsensitiveMultiMap(), text));
    }

    private void publish(Message message) {
        cache.add(message);
        streams.forEach((stream, topics) -> {
            if (topics.contains(message.topic)) {
                stream.write(line(message));
            }
        });
    }

    private static String line(Message message) {
        return JsonObject.of(
                        "id",
                        "a",
                        "time",
                        message.at.getEpochSecond(),
                        "event",
                        "message",
                        "topic",
                        message.topic,
                        "message",
                        message.body)
                + "\n";
    }

    private synchronized void take(HttpServerRequest request, String body) {
        String topic = request.path().split("/")[1];
        boolean reads = request.path().endsWith("/json");
        subscriptions += reads ? 1 : 0;
        if (!allowed.test(request)) {
            request.response().setStatusCode(403).end("{\"code\":40301,\"http\":403,\"error\":\"forbidden\"}");
        } else if (reads) {
            subscribe(request, List.of(topic.split(",")));
        } else {
            Message message = new Message(topic, now.get(), request.headers(), body);
            if (!ChatContract.NTFY
                            .check(new FakeChat.Received("POST", request.path(), request.headers(), body, null))
                            .isEmpty()
                    || message.sequence() != null && !message.sequence().matches("[\\w-]{1,64}")) {
                request.response().setStatusCode(400).end();
                return;
            }
            publish(message);
            request.response().end(line(message));
        }
    }

    private void subscribe(HttpServerRequest request, List<String> topics) {
        HttpServerResponse stream = request.response().setChunked(true);
        if (request.getParam("poll") != null) {
            stream.end();
            return;
        }
        stream.write(JsonObject.of("id", "o", "time", now.get().getEpochSecond(), "event", "open") + "\n");
        if ("all".equals(request.getParam("since"))) {
            cache.stream().filter(one -> topics.contains(one.topic)).forEach(one -> stream.write(line(one)));
        }
        streams.put(stream, topics);
    }
}
