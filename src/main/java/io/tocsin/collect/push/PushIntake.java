package io.tocsin.collect.push;

import io.tocsin.bus.Decoded;
import io.tocsin.bus.Failure;
import io.tocsin.bus.InvalidMessage;
import io.tocsin.collect.CollectorContext;
import io.tocsin.collect.Protocol;
import io.tocsin.collect.Protocol.Endpoint;
import io.tocsin.collect.TelemetryIntake;
import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.model.Text;
import io.tocsin.serve.BodyLimit;
import io.tocsin.serve.ClientAddress;
import io.tocsin.serve.ErrorForm;
import io.tocsin.serve.HttpFault;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** What both protocols share: the limits of a body, its decompression and evaluation, and the statuses of failures. Thread-safe. */
final class PushIntake {
    /**
     * The same as {@link TelemetryIntake#LARGE_BODY} for a compressed body, which becomes several times as large. So the requests
     * of one event loop are decoded side by side and evaluated meanwhile.
     */
    private static final int LARGE_COMPRESSED = 2 * 1024;

    private final PushSettings settings;
    private final MetricsMapper mapper;
    private final TelemetryIntake intake;
    private final BodyLimit limit;
    private final Decompressor decompressor;

    /**
     * For one protocol.
     *
     * @param source its name in metrics and in the health of collectors
     */
    PushIntake(Vertx vertx, String source, PushSettings settings, SeriesFinder finder, CollectorContext collector) {
        this.settings = settings;
        this.mapper = finder.mapper();
        this.intake = new TelemetryIntake(vertx, source, collector, TelemetryIntake.MOST_MESSAGES);
        intake.sweeping(finder::sweep);
        // a body that could never be held would be sent again and again
        int maxBody = (int) Math.min(settings.maxBody(), BodyLimit.MOST_HELD / 2);
        String setting =
                settings.maxBody() == maxBody ? "collect.push.max_body" : "a sixteenth of the heap, at least 32 MiB";
        this.limit = BodyLimit.shared(maxBody, setting, collector.bodyBytes());
        this.decompressor = new Decompressor(limit);
    }

    /** The row of the protocol, which has the same decoder at all its paths. */
    Protocol protocol(String subject, ErrorForm errors, Protocol.Decoder decoder, String... paths) {
        List<Endpoint> endpoints = Stream.of(paths)
                .map(path -> new Endpoint(path, Failure.BUSY, decoder))
                .toList();
        return new Protocol(intake, subject, true, limit, PushIntake::fault, errors, endpoints);
    }

    /**
     * Completes once the samples of a body are evaluated.
     *
     * @param decoder adds the samples; may throw {@link InvalidMessage}
     */
    Future<PushResult> evaluate(
            RoutingContext ctx,
            Buffer body,
            Decompressor.Encoding encoding,
            BiConsumer<byte[], PushedSamples> decoder) {
        AtomicReference<PushedSamples> samples = new AtomicReference<>();
        boolean large = body.length()
                > (encoding == Decompressor.Encoding.NONE ? TelemetryIntake.LARGE_BODY : LARGE_COMPRESSED);
        return intake.take(ClientAddress.of(ctx), body.length(), large, (now, budget) -> {
                    byte[] bytes = decompressor.open(body.getBytes(), encoding, budget);
                    samples.set(new PushedSamples(mapper, now, settings.maxSamples(), budget));
                    decoder.accept(bytes, samples.get());
                    return samples.get().decoded();
                })
                .onFailure(any -> Optional.ofNullable(samples.get()).ifPresent(PushedSamples::failed))
                .map((Decoded evaluated) -> samples.get().result(evaluated));
    }

    /** Senders repeat a request after 503 and drop it after any other status, so 503 is exactly for those that can succeed later. */
    private static HttpFault fault(Throwable failure) {
        HttpFault usual = Protocol.fault(failure, "the body");
        boolean later = usual.status() == 408
                || failure instanceof OutOfMemoryError
                || failure instanceof RejectedExecutionException
                || failure instanceof ReplyException && usual.status() != Failure.INVALID;
        // an unexpected fault of a decoder would come again with the same body
        int status = later ? Failure.BUSY : failure instanceof HttpFault ? usual.status() : Failure.INVALID;
        return new HttpFault(status, Text.clean(String.valueOf(usual.getMessage())));
    }
}
