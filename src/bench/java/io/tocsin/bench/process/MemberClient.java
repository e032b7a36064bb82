package io.tocsin.bench.process;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

/**
 * Calls one member by HTTP and waits for its answer. A call throws {@link UncheckedIOException} if the member is away,
 * still starts, or does not answer within a minute. Thread-safe.
 */
public class MemberClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final HttpClient client =
            HttpClient.newBuilder().connectTimeout(TIMEOUT).build();
    private final String address;

    /** The address has the form {@code http://127.0.0.1:8626}. */
    public MemberClient(String address) {
        this.address = address;
    }

    /** An answer of any status. */
    public record Answer(int status, String body) {
        public JsonObject json() {
            return new JsonObject(body);
        }

        public JsonArray array() {
            return new JsonArray(body);
        }
    }

    public Answer get(String path) {
        return send(request(path).GET());
    }

    public Metrics metrics() {
        return new Metrics(get("/metrics").body());
    }

    protected HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(address + path)).timeout(TIMEOUT);
    }

    protected Answer send(HttpRequest.Builder request) {
        try {
            HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() == 503 && response.body().contains("the appliance is starting")) {
                // the port is bound before the appliance can answer; treated like a refused connection
                throw new IOException(response.body());
            }
            return new Answer(response.statusCode(), response.body());
        } catch (IOException fault) {
            throw new UncheckedIOException(address + " does not answer", fault);
        } catch (InterruptedException ended) {
            throw Waits.interrupted();
        }
    }
}
