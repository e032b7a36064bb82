package io.tocsin.notify.watchdog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.bus.Failure;
import io.tocsin.connect.ConnectFixtures;
import io.tocsin.model.Metric;
import io.tocsin.platform.call.LocalCodec;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.platform.secret.Secret;
import io.tocsin.sources.TelemetryBatch;
import io.tocsin.store.Outbox.FailedPage;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
@Timeout(600)
class WatchdogVerticleTest {
    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

    /** No heartbeat is taken for lost because the machine is busy. */
    private static final Duration EVERY = Duration.ofMinutes(10);

    private final ManualClock clock = new ManualClock(NOW);

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final Queue<JsonObject> posts = new ConcurrentLinkedQueue<>();
    private final Queue<Integer> answers = new ConcurrentLinkedQueue<>();
    private final Queue<Metric> beats = new ConcurrentLinkedQueue<>();
    private final AtomicInteger asked = new AtomicInteger();
    private final AtomicInteger turns = new AtomicInteger();
    private final AtomicInteger lost = new AtomicInteger();
    private final AtomicInteger evaluationMs = new AtomicInteger(1);
    private final AtomicBoolean well = new AtomicBoolean(true);
    private volatile BooleanSupplier mine = () -> true;
    /** Pages have been failing since the start, which only a watchdog with needs_delivery minds. */
    private volatile Function<Instant, CompletionStage<Optional<FailedPage>>> outbox =
            since -> CompletableFuture.completedStage(
                    Optional.of(new FailedPage("a1", List.of("ntfy"))).filter(any -> !since.isBefore(NOW)));

    private Vertx vertx;
    private HttpServer outside;

    @BeforeEach
    void listen(Vertx vertx) throws Exception {
        this.vertx = vertx;
        vertx.eventBus().registerDefaultCodec(TelemetryBatch.class, new LocalCodec<>(TelemetryBatch.class));
        vertx.eventBus().<TelemetryBatch>localConsumer(Address.INTAKE, message -> {
            asked.incrementAndGet();
            if (lost.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
                return;
            }
            if (well.get()) {
                message.body().messages().forEach(one -> beats.add((Metric) one));
                vertx.timer(evaluationMs.get()).onSuccess(evaluated -> message.reply(null));
            } else {
                message.fail(Failure.BUSY, "nobody owns it");
            }
        });
        outside = vertx.createHttpServer()
                .requestHandler(request -> request.body().onSuccess(body -> {
                    posts.add(body.toJsonObject().put("content_type", request.getHeader("Content-Type")));
                    Integer answer = answers.poll();
                    request.response()
                            .setStatusCode(answer == null ? 200 : answer)
                            .end();
                }))
                .listen(0, "127.0.0.1")
                .await(60, TimeUnit.SECONDS);
    }

    @Test
    void heartbeatConfirmsThatAReadingWasEvaluated() throws Exception {
        start(EVERY);
        await().until(() -> posts.size() == 1);
        JsonObject message = posts.peek();
        assertThat(message.getString("type")).isEqualTo("watchdog");
        assertThat(message.getString("member")).isEqualTo("127.0.0.1:5701");
        assertThat(message.getString("cluster")).isEqualTo("tocsin");
        assertThat(message.getLong("beat")).isEqualTo(1);
        assertThat(message.getString("every")).isEqualTo("10m");
        assertThat(message.getInstant("timestamp")).isEqualTo(NOW);
        assertThat(message.getString("content_type")).startsWith("application/json");
        assertThat(beats).singleElement().satisfies(beat -> {
            assertThat(beat.cluster()).isEqualTo("tocsin");
            assertThat(beat.name()).isEqualTo("heartbeat");
        });
        await().until(() -> count("sent") == 1);
    }

    @Test
    void heartbeatPausesWhileReadingsAreNotEvaluated() throws Exception {
        well.set(false);
        start(EVERY);
        passUntil(() -> count("stuck") >= 3);
        assertThat(posts).isEmpty();
        well.set(true);
        passUntil(() -> !posts.isEmpty());
    }

    @Test
    void readingWithoutAnAnswerSendsNoHeartbeat() throws Exception {
        vertx.eventBus().<TelemetryBatch>localConsumer(Address.INTAKE, message -> asked.incrementAndGet());
        // two consumers take turns, so every second beat is lost
        start(Duration.ofSeconds(16));
        passUntil(() -> count("stuck") >= 1 && count("sent") >= 1);
        assertThat(posts.size()).isLessThanOrEqualTo(beats.size());
    }

    @Test
    void onlyTheResponsibleMemberSendsHeartbeats() throws Exception {
        mine = () -> false;
        start(EVERY);
        passUntil(() -> count("elsewhere") >= 3);
        assertThat(asked).hasValue(0);
        assertThat(posts).isEmpty();
        mine = () -> true;
        passUntil(() -> !posts.isEmpty());
    }

    @Test
    void failedHeartbeatIsRetriedWithinTheInterval() throws Exception {
        answers.add(503);
        answers.add(500);
        mine = this::isFirstTurn;
        start(EVERY);
        passUntil(() -> count("sent") == 1);
        assertThat(count("failed")).isEqualTo(2);
    }

    @Test
    void refusedHeartbeatIsNotRetriedBeforeTheNextInterval() throws Exception {
        answers.add(404);
        start(EVERY);
        await().until(() -> count("failed") == 1);
        clock.advance(EVERY.minusMillis(1));
        assertThat(clock.next()).as("no retry, only the next interval").contains(NOW.plus(EVERY));
        assertThat(posts).hasSize(1);

        clock.advance(Duration.ofMillis(1));
        await().until(() -> count("sent") == 1);
        assertThat(count("failed")).isEqualTo(1);
    }

    @Test
    void heartbeatWithoutAnAnswerIsRepeatedWithinTheInterval() throws Exception {
        lost.set(1);
        mine = this::isFirstTurn;
        start(Duration.ofSeconds(16));
        passUntil(() -> count("sent") == 1);
        assertThat(count("stuck")).isPositive().isEqualTo(asked.get() - 1);
    }

    /** Whether the first interval lasts. With this as {@code mine}, no heartbeat is sent after it. */
    private boolean isFirstTurn() {
        return turns.get() == 1;
    }

    @Test
    void slowEvaluationDoesNotStopHeartbeatsAtShortIntervals() throws Exception {
        evaluationMs.set(2000);
        start(Duration.ofSeconds(10));
        // an eighth of the interval is never enough; the 3 s that a try has at least are, unless the machine stands
        // still
        passUntil(() -> count("sent") >= 1);
    }

    @Test
    void heartbeatPausesWhilePagesFailAndAnUnreadableOutboxChangesNothing() throws Exception {
        deploy(new WatchdogVerticle(
                new WatchdogSettings(settings(EVERY).url(), EVERY, true),
                site(),
                ConnectFixtures.connector(vertx),
                registry));
        await().until(() -> count("sent") == 1);
        passUntil(() -> count("undelivered") >= 1);
        outbox = since -> CompletableFuture.failedStage(new IllegalStateException("away"));
        int withheld = count("undelivered");
        passUntil(() -> count("undelivered") >= withheld + 3);
        assertThat(posts).hasSize(1);

        outbox = since -> CompletableFuture.completedStage(Optional.empty());
        passUntil(() -> count("sent") >= 2);
        outbox = since -> CompletableFuture.failedStage(new IllegalStateException("away"));
        int sent = count("sent");
        passUntil(() -> count("sent") >= sent + 3);
    }

    private void start(Duration every) throws Exception {
        deploy(new WatchdogVerticle(settings(every), site(), ConnectFixtures.connector(vertx), registry));
    }

    /** Lets time pass whenever a pause or the next interval is waited for. */
    private void passUntil(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(20)).until(() -> {
            clock.next().ifPresent(next -> clock.advance(Duration.between(clock.instant(), next)));
            return condition.call();
        });
    }

    private WatchdogSettings settings(Duration every) {
        return new WatchdogSettings(
                Secret.of("http://127.0.0.1:" + outside.actualPort() + "/ping/SECRETMARK"), every, false);
    }

    private WatchdogVerticle.Site site() {
        return new WatchdogVerticle.Site("127.0.0.1:5701", this::turn, since -> outbox.apply(since), clock);
    }

    private void deploy(WatchdogVerticle watchdog) throws Exception {
        vertx.deployVerticle(watchdog).await(60, TimeUnit.SECONDS);
    }

    /** Asked once in each interval. */
    private boolean turn() {
        turns.incrementAndGet();
        return mine.getAsBoolean();
    }

    private int count(String outcome) {
        Counter counter =
                registry.find("tocsin_watchdog_total").tag("outcome", outcome).counter();
        return counter == null ? 0 : (int) counter.count();
    }
}
