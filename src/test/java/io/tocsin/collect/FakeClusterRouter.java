package io.tocsin.collect;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.bus.Failure;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import io.tocsin.platform.call.LocalCodec;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.serve.Routes;
import io.tocsin.sources.SeriesEnd;
import io.tocsin.sources.TargetLabels;
import io.tocsin.sources.TelemetryBatch;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonArray;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Stands in for the cluster router: records the telemetry of collectors and replies as the test has set. */
public final class FakeClusterRouter {
    public static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

    public final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    public final CollectorContext collector;
    private final Vertx vertx;
    private final List<TelemetryBatch> batches = new CopyOnWriteArrayList<>();
    private final Queue<Message<TelemetryBatch>> waiting = new ConcurrentLinkedQueue<>();
    private volatile Consumer<Message<TelemetryBatch>> answer = message -> message.reply(null);

    /** The time stands still at {@link #NOW}, and timers are those of Vert.x. */
    public FakeClusterRouter(Vertx vertx) {
        this(vertx, Clock.fixed(NOW, ZoneOffset.UTC));
    }

    public FakeClusterRouter(Vertx vertx, Clock clock) {
        this.vertx = vertx;
        collector = new CollectorContext("main", "here", TimerClock.of(vertx, clock), registry);
        vertx.eventBus().registerDefaultCodec(TelemetryBatch.class, new LocalCodec<>(TelemetryBatch.class));
        vertx.eventBus().localConsumer(Address.INTAKE, this::take);
    }

    /** Serves a protocol on a free port, to everybody. */
    public Future<HttpServer> serve(Protocol protocol) {
        Routes routes = new Routes(vertx);
        return vertx.deployVerticle(new IntakeVerticle(protocol, routes, collector.clock()))
                .compose(id -> vertx.createHttpServer(new HttpServerOptions().setHttp2ClearTextEnabled(false))
                        .requestHandler(routes.behind((ctx, route) -> Future.succeededFuture(), collector.clock()))
                        .listen(0, "127.0.0.1"));
    }

    private synchronized void take(Message<TelemetryBatch> message) {
        // read before the batch is visible: a test that sees the batch may set another answer
        Consumer<Message<TelemetryBatch>> current = answer;
        batches.add(message.body());
        current.accept(message);
    }

    public void isBusy() {
        answer = message -> message.fail(Failure.BUSY, "too much waits");
    }

    public void isSilent() {
        answer = waiting::add;
    }

    /** Answers the visible batches that have no answer yet. */
    public synchronized void evaluatesWhatWaits() {
        for (Message<TelemetryBatch> message = waiting.poll(); message != null; message = waiting.poll()) {
            message.reply(null);
        }
    }

    /** Refuses this cluster, as if there were too many. */
    public void refuses(String cluster) {
        answer = message -> message.reply(new JsonArray().add(cluster));
    }

    public void works() {
        answer = message -> message.reply(null);
    }

    /** Batches in the order of their arrival. */
    public List<TelemetryBatch> batches() {
        return batches;
    }

    /** All messages of this type so far. */
    public <T extends Telemetry> List<T> all(Class<T> type) {
        return batches.stream()
                .flatMap(batch -> batch.messages().stream())
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    /** The value of a counter; 0 if it does not exist yet. */
    public double count(String name, String... tags) {
        var counter = registry.find(name).tags(tags).counter();
        return counter == null ? 0 : counter.count();
    }

    /** The messages that a target or a node is gone, without those about single series that have left a page. */
    public List<SystemState> departures() {
        return all(SystemState.class).stream()
                .filter(state -> !SeriesEnd.isOne(state) && !TargetLabels.isOne(state))
                .toList();
    }
}
