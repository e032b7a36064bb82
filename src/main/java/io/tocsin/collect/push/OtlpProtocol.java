package io.tocsin.collect.push;

import com.google.protobuf.CodedOutputStream;
import io.tocsin.bus.Failure;
import io.tocsin.collect.CollectorContext;
import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.Protocol;
import io.tocsin.model.Text;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.Responses;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Map;

/**
 * Metrics of OpenTelemetry by OTLP over HTTP, as protobuf or JSON, at its own path and at the one that Prometheus has for it.
 * Source {@code otlp}.
 */
public final class OtlpProtocol {
    private static final String PROTOBUF = "application/x-protobuf";
    private static final String JSON = "application/json";

    /** Codes of {@code google.rpc.Status}. */
    private static final int INVALID_ARGUMENT = 3;

    private static final int UNAVAILABLE = 14;

    private static final Map<String, Decompressor.Encoding> ENCODINGS = Map.of(
            "", Decompressor.Encoding.NONE,
            "identity", Decompressor.Encoding.NONE,
            "gzip", Decompressor.Encoding.GZIP);

    private OtlpProtocol() {}

    /**
     * Its row.
     *
     * @param mapping the labels that name clusters and nodes
     */
    public static Protocol of(
            Vertx vertx,
            PushSettings settings,
            SeriesFinder finder,
            MappingSettings mapping,
            CollectorContext collector) {
        PushIntake intake = new PushIntake(vertx, "otlp", settings, finder, collector);
        ResourceLabels labels = new ResourceLabels(mapping, settings.resourceLabels());
        Protocol.Decoder decoder = ctx -> {
            boolean json = type(ctx).equals(JSON);
            Decompressor.Encoding encoding = encoding(ctx);
            return body -> intake.evaluate(
                            ctx,
                            body,
                            encoding,
                            (bytes, samples) -> OtlpDecoder.decode(
                                    json ? OtlpJson.toProtobuf(bytes, samples.budget()) : bytes,
                                    finder,
                                    labels,
                                    samples))
                    .onSuccess(result -> answer(ctx, result, json));
        };
        return intake.protocol("metrics", OtlpProtocol::writeStatus, decoder, "/v1/metrics", "/api/v1/otlp/v1/metrics");
    }

    /** Refuses other content types and encodings. */
    private static Decompressor.Encoding encoding(RoutingContext ctx) {
        String type = type(ctx);
        if (!type.equals(JSON) && !type.equals(PROTOBUF)) {
            throw new HttpFault(
                    415, "content_type", "Content-Type: expected " + PROTOBUF + " or " + JSON + ", found " + type);
        }
        String encoding = header(ctx.request(), "Content-Encoding");
        if (!ENCODINGS.containsKey(encoding)) {
            throw new HttpFault(415, "encoding", "Content-Encoding: expected gzip or none, found " + encoding);
        }
        return ENCODINGS.get(encoding);
    }

    private static String type(RoutingContext ctx) {
        return header(ctx.request(), "Content-Type").split(";", 2)[0].strip();
    }

    /** In lower case and safe to print; empty if it is absent. */
    private static String header(HttpServerRequest request, String name) {
        String value = request.getHeader(name);
        return value == null ? "" : Text.clean(Text.cut(value, 100)).strip().toLowerCase(Locale.ROOT);
    }

    private static void answer(RoutingContext ctx, PushResult result, boolean json) {
        int refused = result.rejected().size();
        if (refused > 0 && result.samples() + result.histograms() == 0) {
            ctx.fail(HttpFault.invalid(result.faults()));
        } else {
            Buffer body = refused > 0 ? partial(refused, result.faults(), json) : Buffer.buffer(json ? "{}" : "");
            Responses.write(ctx, 200, json ? JSON : PROTOBUF, body);
        }
    }

    /** The response to a request of which a part was taken. */
    private static Buffer partial(int refused, String text, boolean json) {
        if (json) {
            JsonObject partial = new JsonObject()
                    .put("rejectedDataPoints", Integer.toString(refused))
                    .put("errorMessage", text);
            return new JsonObject().put("partialSuccess", partial).toBuffer();
        }
        byte[] partial = message(out -> {
            out.writeInt64(1, refused);
            out.writeString(2, text);
        });
        return Buffer.buffer(message(out -> out.writeByteArray(1, partial)));
    }

    /** An error is a {@code google.rpc.Status} in the format of the request. */
    private static void writeStatus(RoutingContext ctx, int status, String text) {
        int code = status == Failure.BUSY ? UNAVAILABLE : INVALID_ARGUMENT;
        if (type(ctx).equals(JSON)) {
            Responses.json(ctx, status, JsonObject.of("code", code, "message", text));
            return;
        }
        Responses.write(ctx, status, PROTOBUF, Buffer.buffer(message(out -> {
            out.writeInt32(1, code);
            out.writeString(2, text);
        })));
    }

    private interface Fields {
        void write(CodedOutputStream out) throws IOException;
    }

    private static byte[] message(Fields fields) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        try {
            fields.write(out);
            out.flush();
            return bytes.toByteArray();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }
}
