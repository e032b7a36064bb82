package io.tocsin.serve;

import io.tocsin.platform.clock.TimerClock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.List;

/**
 * Reads the body of a request within a limit and 30 seconds, whatever its content type is. Vert.x' {@code BodyHandler} would parse
 * forms, and {@code curl -d} labels everything as a form.
 */
public final class RequestBody {
    /** A client that sends single bytes never reaches the idle timeout. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The time for the answer to a body of which the end so far was taken. */
    private static final Duration CLOSE_AFTER = Duration.ofSeconds(10);

    private static final String KEY = "tocsin.body";

    private final HttpServerRequest request;
    private final BodyLimit limit;
    private final Promise<Buffer> whole = Promise.promise();
    private Buffer read = Buffer.buffer();

    /** For one request. */
    public RequestBody(RoutingContext ctx, BodyLimit limit) {
        this.request = ctx.request();
        this.limit = limit;
        ctx.put(KEY, this);
    }

    /** The body that was read for the handler of a route; empty if there is none. */
    public static Buffer of(RoutingContext ctx) {
        return ctx.<RequestBody>get(KEY).read;
    }

    /** The body, or an {@link HttpFault}. After a refusal the rest is discarded, so that the sender can read the response. */
    public Future<Buffer> read(TimerClock clock) {
        String length = request.getHeader(HttpHeaders.CONTENT_LENGTH);
        // the decoder has refused a length that is no number
        if (length != null && !limit.keepsEnd() && Long.parseLong(length.strip()) > limit.bytes()) {
            tooLarge(length);
        } else if (expectsContinue(request)) {
            request.response().writeContinue();
        }
        Runnable stopTimer = clock.after(TIMEOUT, () -> late(clock));
        request.handler(this::add)
                .endHandler(end -> {
                    stopTimer.run();
                    whole.tryComplete(read);
                })
                .exceptionHandler(broken -> {
                    stopTimer.run();
                    endEarly(400, "aborted", "the connection was closed within the body");
                });
        return whole.future();
    }

    /** Releases the share that the body has of {@link BodyLimit#MOST_HELD}. */
    public void release() {
        limit.release(read.length());
    }

    /**
     * A client that waits for {@code 100 Continue} gets it when its body is read, so it sends none that is refused by its
     * headers. The connection cannot be used again then: the next request would be taken for that body.
     */
    static void closeIfUnread(RoutingContext ctx) {
        if (expectsContinue(ctx.request())) {
            ctx.addHeadersEndHandler(answered -> {
                if (!ctx.request().isEnded()) {
                    ctx.response().putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
                }
            });
        }
    }

    private static boolean expectsContinue(HttpServerRequest request) {
        return request.headers().contains(HttpHeaders.EXPECT, HttpHeaders.CONTINUE, true);
    }

    private void add(Buffer chunk) {
        if (whole.future().isComplete()) {
            return;
        }
        int excess = read.length() + chunk.length() - limit.bytes();
        if (excess <= 0) {
            try {
                limit.hold(chunk.length(), read.length() + chunk.length());
                read.appendBuffer(chunk);
            } catch (HttpFault full) {
                whole.fail(full);
            }
        } else if (limit.keepsEnd()) {
            read = read.appendBuffer(chunk).getBuffer(excess, excess + limit.bytes());
        } else {
            tooLarge("more than " + limit.bytes());
        }
    }

    private void late(TimerClock clock) {
        String body = limit.setting() == null ? "body:" : "the body";
        endEarly(408, "slow", body + " did not end within " + TIMEOUT.toSeconds() + " s");
        clock.after(limit.keepsEnd() ? CLOSE_AFTER : Duration.ZERO, () -> {
            // the next request may use the connection by then
            if (!request.isEnded()) {
                request.connection().close();
            }
        });
    }

    private void tooLarge(String found) {
        endEarly(
                413,
                "too_large",
                limit.setting() == null
                        ? "body: is too large; allowed: " + limit.bytes() + " bytes"
                        : "the body has " + found + " bytes, at most " + limit.bytes() + " bytes are allowed ("
                                + limit.setting() + ")");
    }

    private void endEarly(int status, String reason, String text) {
        if (limit.keepsEnd()) {
            whole.tryComplete(read);
        } else {
            whole.tryFail(new HttpFault(status, reason, text));
        }
    }

    /** Warnings about all that was sent to a command that takes no body; empty if nothing was. */
    public static List<String> ignored(RoutingContext ctx) {
        Buffer body = of(ctx);
        List<String> whole = List.of("body: ignored, as this command takes none");
        try {
            Object sent = body.length() == 0 ? new JsonObject() : Json.decodeValue(body);
            return sent instanceof JsonObject keys ? CommandKeys.of().ignored(keys) : whole;
        } catch (DecodeException noJson) {
            return whole;
        }
    }
}
