package io.tocsin.collect.scrape;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.collect.FakeClusterRouter;
import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.metrics.MetricsFixtures;
import io.tocsin.config.Kinds;
import io.tocsin.connect.Connector;
import io.tocsin.connect.ProxySettings;
import io.tocsin.model.CheckResult;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Metric;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.sources.TargetLabels;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.junit5.VertxExtension;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** When evaluation falls behind, Tocsin blames itself and not its targets. */
@ExtendWith(VertxExtension.class)
class OverloadTest {
    private static final Duration EVERY = Duration.ofSeconds(15);
    private static final Duration STEP = Duration.ofSeconds(3);

    private final ManualClock clock = new ManualClock(FakeClusterRouter.NOW);
    private Vertx vertx;
    private FakeClusterRouter router;
    private ScrapeVerticle verticle;
    private Connector connector;
    private int port;
    private volatile int status = 200;

    @BeforeEach
    void start(Vertx vertx) {
        this.vertx = vertx;
        router = new FakeClusterRouter(vertx, clock);
        Buffer small = Buffer.buffer("temp 1\n");
        Buffer large = Buffer.buffer("temp 1\n" + " ".repeat(PageQueue.BUSY_BYTES));
        port = vertx.createHttpServer()
                .requestHandler(request -> request.response()
                        .setStatusCode(status)
                        .end(request.authority().host().equals("large") ? large : small))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        connector = new Connector(
                vertx, "test", ProxySettings.NONE, name -> new InetAddress[] {InetAddress.getLoopbackAddress()});
        MappingSettings mapping = MappingSettings.DEFAULT;
        verticle = new ScrapeVerticle(
                List.of(),
                Kinds.DISCOVERIES,
                mapping,
                MetricsFixtures.metricsMapper(mapping),
                router.collector,
                connector);
        vertx.deployVerticle(verticle).await();
    }

    private String problem() {
        return router.collector.overload().problem(clock.nanos());
    }

    private void scrape(String... nodes) {
        List<String> targets = Stream.of(nodes).map(node -> node + ":" + port).toList();
        ScrapeSettings job = TargetDiscoveryTest.job(
                "app", targets, List.of(), List.of(), EVERY, Duration.ofMinutes(1), Integer.MAX_VALUE);
        verticle.replace(List.of(job), connector).await();
    }

    private List<CheckResult> checks(String node) {
        return router.all(HealthCheck.class).stream()
                .filter(check -> check.node().equals(node))
                .map(HealthCheck::result)
                .toList();
    }

    private boolean pagesSkipped(String node) {
        return router.all(HealthCheck.class).stream()
                .filter(check -> check.node().equals(node))
                .map(HealthCheck::pagesSkipped)
                .reduce(false, (earlier, later) -> later);
    }

    private List<String> nodesWithReadings() {
        return router.all(Metric.class).stream().map(Metric::node).toList();
    }

    @Test
    void skippedTargetsPassAFailureIsStillSeenAndOneAlertNamesTocsin() {
        router.isSilent();
        scrape("large");
        clock.passing(STEP).until(() -> !nodesWithReadings().isEmpty());
        scrape("large", "web-1");

        clock.passing(STEP)
                .until(() -> checks("web-1").size() > 3 && checks("large").size() > 3 && problem() != null);
        assertThat(nodesWithReadings()).containsExactly("large");
        assertThat(router.all(HealthCheck.class)).allMatch(check -> check.result() == CheckResult.PASS);
        assertThat(problem()).startsWith("Tocsin is overloaded");

        clock.passing(STEP).until(() -> pagesSkipped("web-1") && pagesSkipped("large"));

        status = 500;
        clock.passing(STEP).until(() -> checks("web-1").contains(CheckResult.FAIL));

        status = 200;
        scrape("web-1");
        router.works();
        router.evaluatesWhatWaits();
        clock.passing(STEP)
                .until(() -> nodesWithReadings().contains("web-1") && problem() == null && !pagesSkipped("web-1"));
    }

    @Test
    void checksLastLongerWhileNoneIsEvaluatedByThreeMinutesAtMost() {
        Supplier<List<Duration>> ttls = () -> router.all(HealthCheck.class).stream()
                .map(check -> check.head().ttl())
                .toList();
        router.isSilent();
        scrape("web-1");
        clock.passing(STEP).until(() -> !ttls.get().isEmpty());
        Duration usual = ttls.get().get(0);
        Duration longest = usual.plusMinutes(3);

        clock.passing(STEP).until(() -> Collections.frequency(ttls.get(), longest) > 1);
        assertThat(Collections.max(ttls.get())).isEqualTo(longest);
        assertThat(ttls.get()).anyMatch(ttl -> ttl.compareTo(usual) > 0 && ttl.compareTo(longest) < 0);

        router.works();
        router.evaluatesWhatWaits();
        clock.passing(STEP).until(ttls::get, all -> all.get(all.size() - 1).equals(usual));
    }

    @Test
    void waitingPagesLeaveRoomForPostedAlerts() {
        router.isSilent();
        scrape("large");
        clock.passing(STEP).until(() -> !nodesWithReadings().isEmpty());
        router.collector.bodyBytes().set(PageQueue.FULL_BYTES);
        scrape("large", "web-1");

        clock.passing(STEP).until(() -> !checks("web-1").isEmpty());
        await().during(Duration.ofMillis(500))
                .until(() -> router.collector.bodyBytes().get() == PageQueue.FULL_BYTES);
        assertThat(checks("web-1")).containsOnly(CheckResult.PASS);
    }

    @Test
    void checkOfARefusedPageIsSentAlone() {
        router.isBusy();
        scrape("web-1");
        clock.passing(STEP)
                .until(() -> router.batches().stream()
                        .anyMatch(batch -> batch.messages().stream()
                                .allMatch(one -> one instanceof HealthCheck || TargetLabels.isOne(one))));
        assertThat(checks("web-1")).containsOnly(CheckResult.PASS);
    }

    @Test
    void newerPageKeepsTheRankOfItsTargetAndOtherClustersDoNotWait() {
        List<String> processed = new CopyOnWriteArrayList<>();
        Context context = vertx.getOrCreateContext();
        context.runOnContext(any -> {
            PageQueue queue = new PageQueue(context);
            Promise<Void> slow = Promise.promise();
            queue.place("main").offer(PageQueue.BUSY_BYTES, slow::future);
            PageQueue.Place first = queue.place("main");
            first.offer(1, () -> Future.succeededFuture(processed.add("replaced")));
            queue.place("main").offer(1, () -> Future.succeededFuture(processed.add("second")));
            first.withdraw();
            first.offer(1, () -> Future.succeededFuture(processed.add("first")));
            queue.place("edge").offer(1, () -> Future.succeededFuture(processed.add("other cluster")));
            slow.complete();
        });
        await().until(() -> processed.size() >= 3);
        assertThat(processed).containsExactly("other cluster", "first", "second");
    }

    @Test
    void morePagesBeginWhileTheyAreEvaluatedAndFewerAfterATimeout() {
        List<Promise<Void>> begun = new CopyOnWriteArrayList<>();
        Context context = vertx.getOrCreateContext();
        PageQueue queue = new PageQueue(context);
        for (int page = 0; page < 100; page++) {
            queue.place("main").offer(1, () -> {
                Promise<Void> evaluated = Promise.promise();
                begun.add(evaluated);
                return evaluated.future();
            });
        }
        assertThat(begun).hasSize(PageQueue.FIRST_WINDOW);
        begun.get(0).complete();
        await().until(() -> begun.size() == PageQueue.FIRST_WINDOW + 2);

        begun.get(1).fail("timeout");
        Future.future(done -> context.runOnContext(done::complete)).await();
        assertThat(begun).hasSize(PageQueue.FIRST_WINDOW + 2);
    }

    @Test
    void shortHoldUpsRaiseNoAlert() {
        for (int second = 0; second < 600; second++) {
            if (second % 120 < 45) {
                router.collector.overloaded(EVERY);
            }
            clock.advance(Duration.ofSeconds(1));
            assertThat(problem()).isNull();
        }
    }
}
