package io.tocsin.collect.http;

import io.tocsin.bus.Decoded;
import io.tocsin.bus.Failure;
import io.tocsin.bus.InvalidMessage;
import io.tocsin.bus.Limits;
import io.tocsin.bus.TelemetryJson;
import io.tocsin.bus.TelemetryJson.Format;
import io.tocsin.collect.CollectorContext;
import io.tocsin.collect.Protocol;
import io.tocsin.collect.Protocol.Endpoint;
import io.tocsin.collect.TelemetryIntake;
import io.tocsin.model.Text;
import io.tocsin.serve.BodyLimit;
import io.tocsin.serve.ClientAddress;
import io.tocsin.serve.ErrorForm;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.Responses;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Tocsin's own telemetry at {@code POST /api/v1/telemetry}: one message, an array, or NDJSON; every content type except that of
 * NDJSON is read as JSON. Refuses compressed bodies. Source {@code http}.
 */
public final class TelemetryProtocol {
    private final Vertx vertx;
    private final Limits limits;
    private final CollectorContext collector;
    private final BodyLimit limit;
    private final TelemetryIntake intake;
    private BodyForwarder forwarder;

    /** @param limits limits and defaults for a body */
    public TelemetryProtocol(Vertx vertx, HttpIntakeSettings settings, Limits limits, CollectorContext collector) {
        this(vertx, settings, limits, collector, TelemetryIntake.MOST_MESSAGES);
    }

    TelemetryProtocol(
            Vertx vertx, HttpIntakeSettings settings, Limits limits, CollectorContext collector, int mostMessages) {
        this.vertx = vertx;
        this.limits = limits;
        this.collector = collector;
        this.limit = BodyLimit.shared(settings.maxBody(), "collect.http.max_body", collector.bodyBytes());
        this.intake = new TelemetryIntake(vertx, "http", collector, mostMessages);
    }

    /** Its row. */
    public Protocol protocol() {
        List<Endpoint> paths = List.of(new Endpoint("/api/v1/telemetry", 429, this::accept));
        return new Protocol(
                intake,
                "telemetry",
                false,
                limit,
                failure -> Protocol.fault(failure, "the body"),
                ErrorForm.JSON,
                paths);
    }

    /**
     * What exchanges large bodies with other members; deploy it before the protocol.
     *
     * @param self {@code host:port} of this member
     * @param ownerOf the {@code host:port} of the member that owns a monitored cluster; null if none does
     */
    public VerticleBase forwarder(String self, UnaryOperator<String> ownerOf) {
        forwarder = new BodyForwarder(self, ownerOf, this::forwarded, collector);
        return forwarder;
    }

    private Function<Buffer, Future<?>> accept(RoutingContext ctx) {
        refuseCompressed(ctx.request());
        Format format = format(ctx.request().getHeader("Content-Type"));
        return body -> take(ClientAddress.of(ctx), body, format).transform(taken -> {
            if (taken.succeeded() && taken.result().getInteger("accepted") > 0) {
                Responses.json(ctx, 202, taken.result());
            } else if (taken.succeeded()) {
                Responses.json(ctx, 400, taken.result().put("error", "no message was valid, see rejected"));
            } else if (taken.cause() instanceof InvalidMessage invalid) {
                Responses.json(
                        ctx, 400, new Decoded(List.of(), List.of()).toJson().put("error", invalid.getMessage()));
            } else {
                return Future.failedFuture(taken.cause());
            }
            return Future.succeededFuture();
        });
    }

    private Future<JsonObject> take(String sender, Buffer body, Format format) {
        Instant now = collector.now();
        Future<JsonObject> forwarded = forwarder == null ? null : forwarder.send(body, format, now);
        return forwarded == null
                ? decode(sender, body, format, now)
                : forwarded.recover(left -> decode(sender, body, format, now));
    }

    /** A body that another member forwarded. */
    private void forwarded(Message<?> message) {
        if (message.body() instanceof Buffer body) {
            try {
                Format format = Format.valueOf(String.valueOf(message.headers().get("format")));
                Instant at = Instant.parse(String.valueOf(message.headers().get("at")));
                limit.hold(body.length(), body.length());
                decode("another member", body, format, at)
                        .onComplete(done -> limit.release(body.length()))
                        .onSuccess(message::reply)
                        .onFailure(fault -> message.fail(
                                fault instanceof ReplyException reply
                                        ? reply.failureCode()
                                        : fault instanceof HttpFault refusal ? refusal.status() : Failure.INVALID,
                                Text.clean(String.valueOf(fault.getMessage()))));
                return;
            } catch (HttpFault full) {
                intake.refused(full.reason());
                message.fail(full.status(), full.getMessage());
                return;
            } catch (IllegalArgumentException | DateTimeParseException wrong) {
                // answered below
            }
        }
        intake.refused("not_of_a_member");
        message.fail(Failure.INVALID, "expected a body of telemetry with headers format and at");
    }

    private Future<JsonObject> decode(String sender, Buffer body, Format format, Instant receivedAt) {
        return intake.take(sender, body.length(), body.length() > TelemetryIntake.LARGE_BODY, (now, budget) -> {
                    Decoded decoded = TelemetryJson.decode(budget.json(body.getBytes()), format, receivedAt, limits);
                    if (decoded.accepted().isEmpty() && decoded.rejected().isEmpty()) {
                        throw new InvalidMessage("the body contains no message, at least one is expected");
                    }
                    return decoded;
                })
                .map(Decoded::toJson);
    }

    private static void refuseCompressed(HttpServerRequest request) {
        String encoding = request.getHeader("Content-Encoding");
        if (encoding != null && !encoding.equalsIgnoreCase("identity")) {
            throw new HttpFault(
                    415,
                    "encoding",
                    "Content-Encoding: found " + Text.quoted(encoding, 100) + ", a body must not be compressed");
        }
    }

    private static Format format(String contentType) {
        String type = contentType == null ? "" : contentType.split(";", 2)[0].strip();
        return type.toLowerCase(Locale.ROOT).equals("application/x-ndjson") ? Format.NDJSON : Format.JSON;
    }
}
