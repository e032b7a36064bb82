package io.tocsin.fake;

import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Answers instant queries as https://prometheus.io/docs/prometheus/latest/querying/api/ describes, with what a test has set for each
 * expression. An unknown expression has no results. Like Prometheus before 3.2, it ignores {@code limit}.
 */
public final class FakeQueryServer {
    /** The answer to a query that the server has aborted. */
    public static final Answer TIMED_OUT = error(503, "timeout", "query timed out in expression evaluation");

    private final Map<String, Deque<Answer>> answers = new HashMap<>();
    private final List<MultiMap> requests = new ArrayList<>();
    private String authorization;
    private boolean down;
    private String scheme;
    private int port;

    /** A response. */
    public record Answer(int status, String body) {
        /** The same with a warning. */
        public Answer warning(String text) {
            return new Answer(
                    status,
                    new JsonObject(body).put("warnings", JsonArray.of(text)).encode());
        }
    }

    private FakeQueryServer() {}

    /** Starts one on a free port. */
    public static FakeQueryServer start(Vertx vertx) {
        return start(vertx, new HttpServerOptions());
    }

    /** The same with options, such as those for TLS. */
    public static FakeQueryServer start(Vertx vertx, HttpServerOptions options) {
        FakeQueryServer fake = new FakeQueryServer();
        fake.scheme = options.isSsl() ? "https" : "http";
        fake.answer("vector(1)", vector("1"));
        fake.port = vertx.createHttpServer(options)
                .exceptionHandler(failedHandshake -> {})
                .requestHandler(fake::respond)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        return fake;
    }

    /** An instant vector; each series is written as its labels and its value: {@code job=api instance=web-1:80 0.5}. */
    public static Answer vector(String... series) {
        JsonArray result = new JsonArray();
        for (String one : series) {
            String[] words = one.split(" ");
            JsonObject labels = new JsonObject();
            for (int i = 0; i < words.length - 1; i++) {
                labels.put(words[i].split("=", 2)[0], words[i].split("=", 2)[1]);
            }
            result.add(JsonObject.of("metric", labels, "value", JsonArray.of(1435781451.781, words[words.length - 1])));
        }
        JsonObject data = JsonObject.of("resultType", "vector", "result", result);
        return new Answer(200, JsonObject.of("status", "success", "data", data).encode());
    }

    /** An error of the API. */
    public static Answer error(int status, String type, String text) {
        return new Answer(
                status,
                JsonObject.of("status", "error", "errorType", type, "error", text)
                        .encode());
    }

    public String url() {
        return scheme + "://127.0.0.1:" + port;
    }

    /** Sets the next answers to an expression; the last one is repeated. */
    public synchronized void answer(String expression, Answer... next) {
        answers.put(expression, new ArrayDeque<>(List.of(next)));
    }

    /** Answers 401 to requests without this header {@code Authorization}. */
    public synchronized void require(String header) {
        authorization = header;
    }

    /** Answers everything with 503 and plain text, as Prometheus does while it starts or stops. */
    public synchronized void setDown(boolean isDown) {
        down = isDown;
    }

    /** The parameters of each request with an expression. */
    public synchronized List<MultiMap> requests(String expression) {
        return requests.stream()
                .filter(one -> expression.equals(one.get("query")))
                .toList();
    }

    private synchronized void respond(HttpServerRequest request) {
        requests.add(request.params());
        Answer answer = answerTo(request);
        request.response()
                .setStatusCode(answer.status())
                .putHeader("Content-Type", answer.body().startsWith("{") ? "application/json" : "text/plain")
                .end(answer.body());
    }

    private Answer answerTo(HttpServerRequest request) {
        if (down) {
            return new Answer(503, "Service Unavailable");
        }
        if (authorization != null && !authorization.equals(request.getHeader("Authorization"))) {
            return new Answer(401, "Unauthorized\n");
        }
        if (!request.path().equals("/api/v1/query")) {
            return new Answer(404, "404 page not found\n");
        }
        Deque<Answer> next = answers.get(request.getParam("query"));
        return next == null ? vector() : next.size() > 1 ? next.poll() : next.peek();
    }
}
