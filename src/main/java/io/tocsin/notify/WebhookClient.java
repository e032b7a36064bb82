package io.tocsin.notify;

import io.tocsin.connect.Connector;
import io.tocsin.connect.HttpTarget;
import io.tocsin.connect.UnreadHeadersException;
import io.tocsin.model.Text;
import io.tocsin.platform.process.ProductVersion;
import io.tocsin.platform.secret.Secret;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Sends requests to one endpoint with the limits that all receivers share: 8 s to look its host up and to connect, 10 s for
 * the whole exchange, no redirects, at most 64 KiB of the response. Sends nothing before the {@link FencingCheck} has
 * succeeded. Network errors become a {@link DeliveryResult.Retry} without secrets in the text.
 */
public final class WebhookClient {
    /** Longer than the 5 s after which a lookup turns from a dead name server to the next. */
    private static final Duration CONNECT = Duration.ofSeconds(8);

    private static final Duration WHOLE = Duration.ofSeconds(10);
    private static final Duration LONG_IDLE = Duration.ofSeconds(30);
    private static final int MOST_BYTES = 64 * 1024;

    private final Endpoint endpoint;
    private final Supplier<Instant> now;
    private final Duration whole;
    private final FencingCheck fence;
    private final HttpTarget target;
    private final Map<String, String> headers;
    private int mostBytes = MOST_BYTES;

    /**
     * For a process without other members.
     *
     * @param now the time, for a {@code Retry-After} with a date
     */
    public WebhookClient(Connector connector, Endpoint endpoint, Supplier<Instant> now) {
        this(connector, endpoint, now, FencingCheck.ALWAYS);
    }

    /** The same for one of several members. */
    public WebhookClient(Connector connector, Endpoint endpoint, Supplier<Instant> now, FencingCheck fence) {
        this(connector, endpoint, now, fence, WHOLE);
    }

    /** The same, with a token that authorizes each request. */
    public WebhookClient(
            Connector connector, Endpoint endpoint, Supplier<Instant> now, FencingCheck fence, Secret token) {
        this(
                connector,
                endpoint,
                now,
                fence,
                WHOLE,
                HttpTarget.SAFELY_IDLE,
                Map.of("Authorization", "Bearer " + token.reveal()));
    }

    /**
     * For an endpoint that takes a repeated message for the same one. Connections are kept for 30 s, in which a server may close
     * one just when a message is sent.
     */
    public static WebhookClient ofRepeatable(
            Connector connector, Endpoint endpoint, Supplier<Instant> now, FencingCheck fence) {
        return new WebhookClient(connector, endpoint, now, fence, WHOLE, LONG_IDLE, Map.of());
    }

    /** For an endpoint that is asked for documents, of which this many bytes are read. */
    public static WebhookClient ofDocuments(
            Connector connector, Endpoint endpoint, Supplier<Instant> now, int mostBytes) {
        WebhookClient client = new WebhookClient(connector, endpoint, now);
        client.mostBytes = mostBytes;
        return client;
    }

    /** With another limit for the whole exchange. */
    WebhookClient(Connector connector, Endpoint endpoint, Supplier<Instant> now, FencingCheck fence, Duration whole) {
        this(connector, endpoint, now, fence, whole, HttpTarget.SAFELY_IDLE, Map.of());
    }

    private WebhookClient(
            Connector connector,
            Endpoint endpoint,
            Supplier<Instant> now,
            FencingCheck fence,
            Duration whole,
            Duration idle,
            Map<String, String> more) {
        this.fence = fence;
        this.endpoint = endpoint;
        this.now = now;
        this.whole = whole;
        target = HttpTarget.reusing(connector, endpoint.uri(), CONNECT, idle);
        headers = new HashMap<>(more);
        headers.put("User-Agent", "tocsin/" + ProductVersion.running().version());
        headers.put("Accept", "application/json, text/plain");
        headers.put("Content-Type", "application/json; charset=utf-8");
    }

    /**
     * The endpoint's response.
     *
     * @param status the HTTP status
     * @param body as far as it was read, unchanged
     * @param quote its beginning as one safe line: no secrets, no control characters
     * @param retryAfter the pause that the endpoint asked for; empty if it asked for none
     */
    public record Answer(int status, String body, String quote, Optional<Duration> retryAfter) {
        /** Status and quote, {@code HTTP 400 invalid_blocks}. */
        public String text() {
            return quote.isEmpty() ? "HTTP " + status : "HTTP " + status + " " + quote;
        }

        /**
         * What follows from the status at most services: 2xx is accepted, 4xx is given up; 408, 425, 429 and anything else is
         * tried again, after {@code Retry-After} at the earliest.
         */
        public DeliveryResult result() {
            if (status >= 200 && status < 300) {
                return new DeliveryResult.Delivered(text());
            }
            boolean refused = status >= 400 && status < 500 && status != 408 && status != 425 && status != 429;
            return refused ? new DeliveryResult.GiveUp(text()) : new DeliveryResult.Retry(text(), retryAfter);
        }

        /** The body as a JSON object; empty if it is none. */
        public Optional<JsonObject> json() {
            try {
                return body.stripLeading().startsWith("{") ? Optional.of(new JsonObject(body)) : Optional.empty();
            } catch (DecodeException e) {
                return Optional.empty(); // the caller quotes the body instead
            }
        }

        /** The pause that the header asks for, or else the body, as with Slack, Discord, Telegram and Matrix. */
        public Optional<Duration> pause() {
            return retryAfter.or(() -> json().map(
                            json -> json.getValue("parameters") instanceof JsonObject inner ? inner : json)
                    .map(json -> json.getValue("retry_after_ms") instanceof Number ms
                            ? (Object) (ms.doubleValue() / 1000)
                            : json.getValue("retry_after"))
                    .filter(Number.class::isInstance)
                    .flatMap(seconds -> RetryAfter.seconds(((Number) seconds).doubleValue())));
        }
    }

    private record CheckedRequest(HttpClientRequest request, boolean leaseHeld) {}

    /** Posts once. The future never fails: without a response it completes with {@link DeliveryResult.Retry}. */
    public Future<DeliveryResult> post(JsonObject message, Function<Answer, DeliveryResult> classify) {
        return send("POST", Map.of(), message::toBuffer, classify);
    }

    /**
     * The same with another method and body.
     *
     * @param more headers for this request, which replace those of the same name
     */
    public Future<DeliveryResult> send(
            String method, Map<String, String> more, Supplier<Buffer> body, Function<Answer, DeliveryResult> classify) {
        Map<String, String> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        all.putAll(headers);
        all.putAll(more);
        // the check completes on the request's own context: from another thread, a fast response could be missed
        return target.request(HttpMethod.valueOf(method), all)
                .compose(request -> fence.leaseHeld()
                        .timeout(whole.toMillis(), TimeUnit.MILLISECONDS)
                        .otherwise(false)
                        .map(held -> new CheckedRequest(request, Boolean.TRUE.equals(held))))
                .compose(checked -> {
                    if (checked.leaseHeld) {
                        return exchange(checked.request, body.get()).map(classify);
                    }
                    // the result already says why
                    checked.request.exceptionHandler(closed -> {}).connection().close();
                    return Future.succeededFuture(new DeliveryResult.Unsent(FencingCheck.NOT_HELD));
                })
                .recover(error -> Future.succeededFuture(
                        DeliveryResult.Retry.of(unanswered(error), DeliveryResult.Retry.Cause.NO_RESPONSE)));
    }

    private Future<Answer> exchange(HttpClientRequest request, Buffer body) {
        return request.send(body)
                .compose(response -> read(request, response))
                .timeout(whole.toMillis(), TimeUnit.MILLISECONDS)
                .onFailure(error -> request.connection().close());
    }

    private Future<Answer> read(HttpClientRequest request, HttpClientResponse response) {
        Promise<Answer> done = Promise.promise();
        Buffer body = Buffer.buffer();
        response.handler(chunk -> {
            body.appendBuffer(chunk);
            if (body.length() >= mostBytes) {
                response.pause();
                done.tryComplete(answer(response, body.slice(0, mostBytes)));
                request.connection().close();
            }
        });
        response.endHandler(end -> {
            target.keep(response);
            done.tryComplete(answer(response, body));
        });
        response.exceptionHandler(fault -> {
            if (fault instanceof UnreadHeadersException) {
                done.tryComplete(answer(response, body));
            }
            done.tryFail(fault);
        });
        return done.future();
    }

    private Answer answer(HttpClientResponse response, Buffer body) {
        String text = body.toString();
        return new Answer(
                response.statusCode(),
                text,
                endpoint.quote(text.substring(0, Math.min(text.length(), MOST_BYTES))),
                RetryAfter.parse(response.getHeader("Retry-After"), now.get()));
    }

    private String unanswered(Throwable error) {
        if (error instanceof TimeoutException) {
            return "no response within " + Text.duration(whole) + ", unknown whether it arrived";
        }
        String what = error.getMessage() == null ? error.getClass().getSimpleName() : error.getMessage();
        return "no response from " + endpoint.uri().getHost() + ": " + endpoint.quote(what);
    }

    /** Fields as {@code application/x-www-form-urlencoded}, without those that are null. */
    public static String form(Map<String, String> fields) {
        return fields.entrySet().stream()
                .filter(field -> field.getValue() != null)
                .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
    }

    /** See {@link Receiver#tryConnection}. */
    public Future<Void> tryConnection() {
        return target.tryConnection();
    }

    /** See {@link Receiver#tryConnection}; for a client that was made for this alone, and is closed. */
    public Future<Void> tryConnectionAndClose() {
        return tryConnection().onComplete(any -> close());
    }

    /** Closes the connections. */
    public Future<Void> close() {
        return target.close();
    }
}
