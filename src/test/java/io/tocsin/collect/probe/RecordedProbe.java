package io.tocsin.collect.probe;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.collect.CollectorContext;
import io.tocsin.collect.Stagger;
import io.tocsin.config.Kinds;
import io.tocsin.connect.CertificateValidity;
import io.tocsin.connect.Connector;
import io.tocsin.model.CheckResult;
import io.tocsin.model.Reading;
import io.tocsin.model.Telemetry;
import io.tocsin.platform.call.LocalCodec;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.sources.TelemetryBatch;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;

/** Saves what the product's probe finds at a real site, and later gives those results to a real {@link ProbeVerticle}. */
public final class RecordedProbe {
    private RecordedProbe() {}

    /** Checks a page twice, so that each of two servers has its turn. Returns the results for {@link #replay}. */
    public static JsonArray record(ProbeSettings settings, Connector connector) {
        Probe probe = ProbeKind.of(settings, Kinds.PROBES)
                .probe(settings.target(), settings.timeout(), connector.vertx(), connector);
        JsonArray results = new JsonArray();
        while (results.size() < 2) {
            ProbeResult found = Future.<ProbeResult>future(done ->
                            connector.vertx().runOnContext(any -> probe.check().onComplete(done)))
                    .await();
            Duration took = found.result() == CheckResult.TIMEOUT
                    ? settings.timeout()
                    : Objects.requireNonNullElse(found.took(), Duration.ZERO);
            results.add(JsonObject.of(
                    "result",
                    found.result().name(),
                    "error",
                    found.error(),
                    "took_ms",
                    took.toMillis(),
                    "certificate",
                    found.certificate() != null,
                    "details",
                    new TreeMap<>(found.details())));
        }
        probe.close();
        return results;
    }

    /**
     * The readings of a probe whose checks get recorded results. Each takes as many whole seconds as it took at the site.
     *
     * @param results gives that of a check which begins at an instant
     * @param certificate gives the one that the site has at an instant
     */
    public static List<Reading> replay(
            ProbeSettings settings,
            Instant from,
            Instant until,
            Function<Instant, JsonObject> results,
            Function<Instant, CertificateValidity> certificate) {
        ManualClock clock = new ManualClock(from);
        Probe probe = () -> {
            JsonObject saved = results.apply(clock.instant());
            ProbeResult result = new ProbeResult(
                    CheckResult.valueOf(saved.getString("result")),
                    saved.getJsonObject("details").getMap(),
                    saved.getString("error"),
                    List.of(),
                    saved.getBoolean("certificate")
                            ? List.of(new SeenCertificate(settings.name(), false, certificate.apply(clock.instant())))
                            : List.of(),
                    Duration.ofMillis(saved.getLong("took_ms")));
            return Future.future(done -> clock.after(result.took().withNanos(0), () -> done.complete(result)));
        };
        ComponentHealthState components = new ComponentHealthState();
        components.configure(List.of(settings));
        CollectorContext collector = new CollectorContext("tocsin", "monitor", clock, new SimpleMeterRegistry());
        List<Telemetry> sent = new ArrayList<>();
        Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
        try {
            vertx.eventBus().registerDefaultCodec(TelemetryBatch.class, new LocalCodec<>(TelemetryBatch.class));
            vertx.eventBus().<TelemetryBatch>localConsumer(Address.INTAKE, message -> {
                sent.addAll(message.body().messages());
                message.reply(null);
            });
            vertx.deployVerticle(new ProbeVerticle(
                            settings,
                            ProbeKind.of(settings, Kinds.PROBES),
                            components,
                            new Stagger(clock),
                            collector,
                            any -> probe))
                    .await();
            while (settled(vertx).map(any -> clock.instant()).await().isBefore(until)) {
                clock.advance(Duration.between(clock.instant(), clock.next().orElseThrow()));
            }
        } finally {
            vertx.close().await();
        }
        return sent.stream()
                .filter(one -> one instanceof Reading && one.cluster().equals(settings.cluster()))
                .map(Reading.class::cast)
                .toList();
    }

    /** Nothing waits for the network, so a check and the reply to its readings take only a few turns of the one event loop. */
    private static Future<Void> settled(Vertx vertx) {
        Future<Void> turns = Future.succeededFuture();
        for (int i = 0; i < 12; i++) {
            turns = turns.compose(any -> Future.future(done -> vertx.runOnContext(done::complete)));
        }
        return turns;
    }
}
