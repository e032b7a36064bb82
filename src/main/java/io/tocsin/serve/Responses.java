package io.tocsin.serve;

import io.tocsin.bus.Failure;
import io.tocsin.model.Text;
import io.tocsin.platform.call.UnavailableException;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.platform.log.LogFamily;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.HttpException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes responses and turns failures into statuses and error texts. */
public final class Responses {
    private static final Logger log = LoggerFactory.getLogger(Responses.class);
    private static final Set<Integer> FORWARDED = Set.of(
            Failure.INVALID,
            Failure.FORBIDDEN,
            Failure.NOT_FOUND,
            Failure.CONFLICT,
            Failure.UNPROCESSABLE,
            Failure.BUSY);

    private static final String WARNINGS = "tocsin.warnings";

    private static final String REPLY = "tocsin.reply";

    private static final String JSON = "application/json";

    private Responses() {}

    /** Answers 200 with the result as JSON, or with the error of a failed future. A record is bound, and a {@link Buffer} is sent as it is. */
    public static void send(RoutingContext ctx, Future<?> answer) {
        answer.map(value -> value instanceof Record ? JsonBinder.toJson(value) : value)
                .onSuccess(value -> json(
                        ctx,
                        200,
                        value instanceof JsonObject object
                                ? CommandKeys.warned(object, ctx.get(WARNINGS, List.of()))
                                : value))
                .onFailure(ctx::fail);
    }

    /** Has {@link #send} add warnings about the request to its answer. */
    public static void warn(RoutingContext ctx, List<String> warnings) {
        ctx.put(WARNINGS, warnings);
    }

    /** Answers with a value as JSON. */
    public static void json(RoutingContext ctx, int status, Object value) {
        write(ctx, status, JSON, value instanceof Buffer buffer ? buffer : Json.encodeToBuffer(value));
    }

    /** The body with which a request will succeed, also if its client is gone by then. It fails if the request does. */
    public static Future<Buffer> reply(RoutingContext ctx) {
        Promise<Buffer> reply = Promise.promise();
        ctx.put(REPLY, reply);
        return reply.future();
    }

    /** @param fault null if the request has succeeded */
    private static void completeReply(RoutingContext ctx, Buffer body, HttpFault fault) {
        Promise<Buffer> reply = ctx.remove(REPLY);
        if (reply != null) {
            reply.complete(body, fault);
        }
    }

    /** Answers unless the client is gone; HEAD gets the headers alone. */
    public static void write(RoutingContext ctx, int status, String type, Buffer body) {
        completeReply(ctx, body, status < 300 ? null : new HttpFault(status, "the first attempt has failed"));
        Promise<Buffer> subrequest = Subrequest.take(ctx);
        if (subrequest != null) {
            subrequest.complete(body);
        } else if (!ctx.response().ended() && !ctx.response().closed()) {
            write(ctx.request(), status, type, body);
        }
    }

    /** Answers a request that is not valid HTTP, and so reaches no route, and closes its connection. */
    public static void refuse(HttpServerRequest request, HttpFault fault) {
        request.response().putHeader(HttpHeaders.CONNECTION, "close");
        write(
                        request,
                        fault.status(),
                        JSON,
                        JsonObject.of("error", fault.getMessage()).toBuffer())
                .onComplete(done -> request.connection().close());
    }

    private static Future<Void> write(HttpServerRequest request, int status, String type, Buffer body) {
        HttpServerResponse response = request.response()
                .setStatusCode(status)
                .putHeader(HttpHeaders.CONTENT_TYPE, type)
                .putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(body.length()));
        return request.method().equals(HttpMethod.HEAD) ? response.end() : response.end(body);
    }

    /** Answers without a body, unless the client is gone. */
    public static void empty(RoutingContext ctx, int status) {
        completeReply(ctx, Buffer.buffer(), null);
        if (!ctx.response().closed()) {
            ctx.response().setStatusCode(status).end();
        }
    }

    /** Sets the header {@code Retry-After}; returns the time in it, whole seconds and at least one. */
    public static long retryAfter(RoutingContext ctx, Duration wait) {
        long seconds = Math.max(1, wait.plusMillis(999).toSeconds());
        ctx.response().putHeader(HttpHeaders.RETRY_AFTER, Long.toString(seconds));
        return seconds;
    }

    /** Answers a failed request. Internal errors are logged under an id; the client receives only the id. */
    static void failed(RoutingContext ctx) {
        if (ctx.response().headWritten()) {
            ctx.request().connection().close();
            return;
        }
        HttpFault fault = fault(ctx, ctx.failure());
        completeReply(ctx, null, fault);
        Promise<Buffer> subrequest = Subrequest.take(ctx);
        if (subrequest != null) {
            subrequest.fail(fault);
            return;
        }
        if (fault.status() == Failure.BUSY && !ctx.response().headers().contains(HttpHeaders.RETRY_AFTER)) {
            ctx.response().putHeader(HttpHeaders.RETRY_AFTER, "1");
        }
        if (fault.status() == 413 || fault.status() == 408) {
            ctx.response().putHeader(HttpHeaders.CONNECTION, "close");
        }
        HttpRoute route = Routes.admitted(ctx);
        (route == null ? ErrorForm.JSON : route.errors).write(ctx, fault.status(), fault.getMessage());
    }

    /** The status and the text that the client gets for a failure. */
    public static HttpFault fault(RoutingContext ctx, Throwable failure) {
        if (failure instanceof CompletionException && failure.getCause() != null) {
            return fault(ctx, failure.getCause());
        }
        if (failure instanceof HttpFault fault) {
            return fault;
        }
        if (failure instanceof ReplyException reply) {
            return reply(ctx, reply);
        }
        if (failure instanceof UnavailableException) {
            log.warn(LogFamily.FAILURE, "❌ {} failed: {}", request(ctx), Text.clean(failure.getMessage()));
            return HttpFault.busy("the store cannot be read; try again later, the log has the reason");
        }
        if (failure instanceof TimeoutException) {
            log.warn(LogFamily.FAILURE, "❌ {} timed out", request(ctx));
            return HttpFault.busy("no response in time; try again");
        }
        int status = failure instanceof HttpException http ? http.getStatusCode() : ctx.statusCode();
        if (status >= 400 && status < 500) {
            return new HttpFault(
                    status, "the request cannot be read; is every % in its address followed by two hex digits?");
        }
        return internal(ctx, failure);
    }

    private static HttpFault reply(RoutingContext ctx, ReplyException reply) {
        return switch (reply.failureType()) {
            case RECIPIENT_FAILURE ->
                FORWARDED.contains(reply.failureCode())
                        ? new HttpFault(reply.failureCode(), Text.clean(reply.getMessage()))
                        : internal(ctx, reply);
            case NO_HANDLERS -> HttpFault.busy("the appliance is starting or stopping; try again");
            case TIMEOUT ->
                HttpFault.busy("no response in time; a command may still take effect: check before you try again");
            default -> internal(ctx, reply);
        };
    }

    private static HttpFault internal(RoutingContext ctx, Throwable failure) {
        String id = UUID.randomUUID().toString().substring(0, 8);
        log.error(LogFamily.FAILURE, "❌ {} failed with an internal error, id {}", request(ctx), id, failure);
        return new HttpFault(500, "internal error, see the log, id " + id);
    }

    private static String request(RoutingContext ctx) {
        HttpRoute route = Routes.admitted(ctx);
        // the path of a link is a secret, and a request without a route may be one
        String path = route == null
                ? "request"
                : route.access() == Access.LINK
                        ? route.template()
                        : ctx.request().path();
        return ctx.request().method() + " " + Text.clean(Text.cut(path, 200));
    }
}
