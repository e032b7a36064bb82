package io.tocsin.collect.push;

import io.tocsin.collect.CollectorContext;
import io.tocsin.collect.Protocol;
import io.tocsin.model.Text;
import io.tocsin.serve.ErrorForm;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.Responses;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Samples of Prometheus and others by remote write, versions 1.0 and 2.0, at Prometheus' path. Source {@code remote_write}. */
public final class RemoteWriteProtocol {
    private static final String PROTOBUF = "application/x-protobuf";
    private static final String VERSION_1 = "prometheus.writerequest";
    private static final String VERSION_2 = "io.prometheus.write.v2.request";
    private static final String WRITTEN = "X-Prometheus-Remote-Write-%s-Written";

    /** Senders log the first line of the body. */
    private static final ErrorForm LINE = (ctx, status, text) ->
            Responses.write(ctx, status, "text/plain; charset=utf-8", Buffer.buffer(text + '\n'));

    private RemoteWriteProtocol() {}

    /** Its row. */
    public static Protocol of(Vertx vertx, PushSettings settings, SeriesFinder finder, CollectorContext collector) {
        PushIntake intake = new PushIntake(vertx, "remote_write", settings, finder, collector);
        return intake.protocol("samples", LINE, ctx -> accept(ctx, intake, finder), "/api/v1/write");
    }

    private static Function<Buffer, Future<?>> accept(RoutingContext ctx, PushIntake intake, SeriesFinder finder) {
        String type = ctx.request().getHeader("Content-Type");
        String message = message(type);
        if (message == null) {
            throw new HttpFault(
                    415,
                    "content_type",
                    "Content-Type: expected " + PROTOBUF + ", alone or with ;proto=prometheus.WriteRequest or"
                            + " ;proto=io.prometheus.write.v2.Request, found " + found(type));
        }
        String encoding = ctx.request().getHeader("Content-Encoding");
        if (encoding != null && !encoding.equalsIgnoreCase("snappy")) {
            throw new HttpFault(415, "encoding", "Content-Encoding: expected snappy, found " + found(encoding));
        }
        boolean second = message.equals(VERSION_2);
        BiConsumer<byte[], PushedSamples> decoder = second
                ? (bytes, samples) -> WriteRequestDecoder.decode2(bytes, finder, samples)
                : (bytes, samples) -> WriteRequestDecoder.decode1(bytes, finder, samples);
        return body -> intake.evaluate(ctx, body, Decompressor.Encoding.SNAPPY, decoder)
                .onSuccess(result -> answer(ctx, result, second));
    }

    /** The message that a content type names, in lower case; null if it is not supported. */
    private static String message(String contentType) {
        if (contentType == null) {
            // as Prometheus does, since some senders of version 1.0 leave it out
            return VERSION_1;
        }
        String[] parts = contentType.toLowerCase(Locale.ROOT).split(";", -1);
        String message = VERSION_1;
        for (int i = 1; i < parts.length; i++) {
            String part = parts[i].strip();
            if (part.startsWith("proto=")) {
                message = part.substring("proto=".length()).replace("\"", "");
            }
        }
        boolean known = message.equals(VERSION_1) || message.equals(VERSION_2);
        return parts[0].strip().equals(PROTOBUF) && known ? message : null;
    }

    private static String found(String header) {
        return Text.quoted(header, 100);
    }

    private static void answer(RoutingContext ctx, PushResult result, boolean second) {
        if (second) {
            ctx.response()
                    .putHeader(WRITTEN.formatted("Samples"), Integer.toString(result.samples()))
                    .putHeader(WRITTEN.formatted("Histograms"), Integer.toString(result.histograms()))
                    .putHeader(WRITTEN.formatted("Exemplars"), Integer.toString(result.exemplars()));
        }
        if (result.rejected().isEmpty()) {
            Responses.empty(ctx, 204);
        } else {
            ctx.fail(HttpFault.invalid(result.faults()));
        }
    }
}
