package io.tocsin.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.bench.process.MemberClient;
import io.tocsin.fake.SignedRequest;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;

/** The calls that tests make beyond those of benches. */
public final class HttpCaller extends MemberClient {
    private final String token;

    public HttpCaller(String address) {
        this(address, null);
    }

    /** Sends a token with each request. */
    public HttpCaller(String address, String token) {
        super(address);
        this.token = token;
    }

    @Override
    protected HttpRequest.Builder request(String path) {
        return token == null ? super.request(path) : super.request(path).header("Authorization", "Bearer " + token);
    }

    /** A GET with a short time limit, such as the live {@code why-not}; again while the server says that it is too busy. */
    public Answer getOnceNotBusy(String path) {
        return await().pollDelay(Duration.ZERO).until(() -> get(path), answer -> answer.status() != 503);
    }

    public Answer delete(String path) {
        return send(request(path).DELETE());
    }

    public Answer post(String path, JsonObject body) {
        return post(path, "application/json", body.encode());
    }

    public Answer post(String path, String contentType, String body) {
        return send(request(path).header("Content-Type", contentType).POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    public Answer post(String path, String contentType, byte[] body) {
        return send(
                request(path).header("Content-Type", contentType).POST(HttpRequest.BodyPublishers.ofByteArray(body)));
    }

    /** A call with the password of a user; again while the server is too busy to check it. The body may be null. */
    public Answer as(String user, String password, String method, String path, JsonObject body) {
        String login = Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
        HttpRequest.Builder request = request(path)
                .header("Authorization", "Basic " + login)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body == null ? "" : body.encode()));
        return await().until(() -> send(request), answer -> answer.status() != 503);
    }

    /** Calls a tool of the Model Context Protocol, as an assistant does. */
    public Answer callTool(String name, JsonObject arguments) {
        JsonObject call = JsonObject.of("jsonrpc", "2.0", "id", 1, "method", "tools/call")
                .put("params", JsonObject.of("name", name, "arguments", arguments));
        return send(request("/mcp")
                .header("MCP-Protocol-Version", "2025-11-25")
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(call.encode())));
    }

    /** A call with a token. */
    public Answer withToken(String token, String method, String path, HttpRequest.BodyPublisher json) {
        return send(request(path)
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", "application/json")
                .method(method, json));
    }

    /** Sends telemetry; fails if it is not accepted. */
    public void telemetry(JsonObject message) {
        Answer answer = post("/api/v1/telemetry", message);
        if (answer.status() != 202) {
            throw new AssertionError("not taken: " + answer);
        }
    }

    /** The alerts that match a query. */
    public List<JsonObject> alerts(String query) {
        Answer answer = get("/api/v1/alerts?limit=1000" + query);
        if (answer.status() != 200) {
            throw new AssertionError(answer.toString());
        }
        return answer.json().getJsonArray("alerts").stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    public JsonObject alert(String id) {
        return get("/api/v1/alerts/" + id).json();
    }

    /** The sum of all samples of {@code /metrics} whose name, with its labels, begins with a prefix. */
    public double metric(String prefix) {
        return metrics().sum(prefix);
    }

    /** Sends a request of Slack or PagerDuty, again as they do until it is accepted. */
    public void callBack(SignedRequest signed) {
        HttpRequest.Builder request = request(signed.path())
                .POST(HttpRequest.BodyPublishers.ofByteArray(signed.body().getBytes()));
        signed.headers().forEach(request::header);
        await().untilAsserted(() -> {
            Answer answer = send(request);
            assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        });
    }
}
