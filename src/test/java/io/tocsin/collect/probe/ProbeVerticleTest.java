package io.tocsin.collect.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.collect.FakeClusterRouter;
import io.tocsin.collect.Stagger;
import io.tocsin.config.Kinds;
import io.tocsin.connect.ConnectFixtures;
import io.tocsin.model.CheckResult;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.HealthStatus;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class ProbeVerticleTest {
    private static final ProbeResult PASS = ProbeResult.pass(Map.of("status", 200));
    private static final ProbeResult FAIL = ProbeResult.fail(Map.of("status", 500), "answered 500, expected 200");

    private final ComponentHealthState components = new ComponentHealthState();
    private Vertx vertx;
    private FakeClusterRouter clusterRouter;

    @BeforeEach
    void start(Vertx vertx) {
        this.vertx = vertx;
        clusterRouter = new FakeClusterRouter(vertx);
    }

    @Test
    void passGivesACheckAndAHealthyComponent() {
        deploy(probe("store-http", "store"), new AtomicReference<>(Future.succeededFuture(PASS)));

        await().until(() -> !clusterRouter.batches().isEmpty());
        HealthCheck check = clusterRouter.all(HealthCheck.class).get(0);
        assertThat(check.checkName()).isEqualTo("store-http");
        assertThat(check.result()).isEqualTo(CheckResult.PASS);
        assertThat(check.durationMs()).isNotNegative();
        assertThat(check.node()).isEqualTo("n1");
        assertThat(check.error()).isNull();
        assertThat(check.head().ttl()).isEqualTo(Duration.ofMillis(3 * 40 + 1000));
        ComponentHealth health = health("store");
        assertThat(health.status()).isEqualTo(HealthStatus.HEALTHY);
        assertThat(health.lastCheck()).isEqualTo(FakeClusterRouter.NOW);
        assertThat(health.details()).containsEntry("check", "store-http").containsKey("response_time_ms");
        assertThat(health("collector:probe:store-http").node()).isEqualTo("here");
    }

    @Test
    void labelsOfAProbeAreNoPartOfItsSubjects() {
        ProbeSettings plain = probe("store-http", "store");
        Map<String, String> labels = Map.of("team", "db");
        deploy(
                new ProbeSettings(
                        plain.name(), "main", "n1", "store", plain.target(), plain.every(), plain.timeout(), labels),
                new AtomicReference<>(Future.succeededFuture(PASS)));

        await().until(() -> !clusterRouter.batches().isEmpty());
        assertThat(clusterRouter.all(HealthCheck.class).get(0))
                .returns(labels, HealthCheck::labels)
                .returns("n1/store-http", HealthCheck::subject);
        assertThat(health("store"))
                .returns(labels, ComponentHealth::labels)
                .returns("n1/store", ComponentHealth::subject);
    }

    @Test
    void twoFailuresDegradeAndTheThirdInARowIsUnhealthy() {
        ProbeSettings probe = probe("store-http", "store");
        List<ComponentHealth> healths = Stream.of(FAIL, FAIL, FAIL, FAIL, PASS, FAIL)
                .map(answer -> components.update(probe, answer, 1, Duration.ofSeconds(9), FakeClusterRouter.NOW))
                .toList();

        assertThat(healths)
                .extracting(ComponentHealth::status)
                .containsExactly(
                        HealthStatus.DEGRADED,
                        HealthStatus.DEGRADED,
                        HealthStatus.UNHEALTHY,
                        HealthStatus.UNHEALTHY,
                        HealthStatus.HEALTHY,
                        HealthStatus.DEGRADED);
        assertThat(healths.get(2).details()).containsEntry("error", "answered 500, expected 200");
    }

    @Test
    void componentIsAsBadAsItsWorstProbe() {
        ProbeSettings good = probe("good", "store");
        ProbeSettings bad = probe("bad", "store");
        Duration ttl = Duration.ofSeconds(9);

        components.update(bad, FAIL, 3, ttl, FakeClusterRouter.NOW);
        ComponentHealth health = components.update(good, PASS, 1, Duration.ofSeconds(2), FakeClusterRouter.NOW);

        assertThat(health.status()).isEqualTo(HealthStatus.DEGRADED);
        assertThat(health.details()).containsEntry("check", "bad").containsEntry("response_time_ms", 3.0);
        assertThat(health.head().ttl()).isEqualTo(ttl);
        components.forget(bad);
        assertThat(components.update(good, PASS, 1, ttl, FakeClusterRouter.NOW).status())
                .isEqualTo(HealthStatus.HEALTHY);
    }

    @Test
    void componentHasNoHealthAfterAStartUntilItsProbesHaveDecided() {
        ProbeSettings good = probe("good", "store");
        ProbeSettings bad = probe("bad", "store");
        components.configure(List.of(good, bad));

        assertThat(update(good, PASS)).isNull();
        assertThat(update(bad, FAIL)).isNull();
        assertThat(update(bad, FAIL)).isNull();
        assertThat(update(bad, FAIL).status()).isEqualTo(HealthStatus.UNHEALTHY);
        components.configure(List.of(good, bad));
        assertThat(update(bad, FAIL).status()).isEqualTo(HealthStatus.UNHEALTHY);
        components.configure(List.of(good));
        assertThat(update(good, PASS).status()).isEqualTo(HealthStatus.HEALTHY);
    }

    private ComponentHealth update(ProbeSettings probe, ProbeResult result) {
        return components.update(probe, result, 1, Duration.ofSeconds(9), FakeClusterRouter.NOW);
    }

    @Test
    void probesOfOtherComponentsDoNotMix() {
        components.update(probe("bad", "store"), FAIL, 3, Duration.ZERO, FakeClusterRouter.NOW);

        assertThat(components
                        .update(probe("good", "queue"), PASS, 1, Duration.ZERO, FakeClusterRouter.NOW)
                        .status())
                .isEqualTo(HealthStatus.HEALTHY);
    }

    @Test
    void probeThatCannotRunReportsItselfOnly() {
        var answer =
                new AtomicReference<Future<ProbeResult>>(Future.failedFuture(new IllegalStateException("no thread")));
        deploy(probe("odd", "store"), answer);
        deploy(probe("fine", "queue"), new AtomicReference<>(Future.succeededFuture(PASS)));

        await().until(() ->
                statuses("collector:probe:odd").size() > 1 && !statuses("queue").isEmpty());
        assertThat(health("collector:probe:odd").status()).isEqualTo(HealthStatus.UNHEALTHY);
        assertThat(health("collector:probe:odd").details().get("error").toString())
                .contains("no thread");
        assertThat(statuses("store")).isEmpty();
        answer.set(Future.succeededFuture(PASS));
        await().until(() -> health("collector:probe:odd").status() == HealthStatus.HEALTHY);
        assertThat(statuses("collector:probe:fine")).containsOnly(HealthStatus.HEALTHY);
    }

    @Test
    void invalidTargetAffectsItsProbeOnly() {
        ProbeSettings.Target target = new ProbeSettings.Dns("localhost", "elsewhere");
        ProbeSettings settings = new ProbeSettings(
                "dns", "main", "n1", "names", target, Duration.ofMillis(40), Duration.ofSeconds(1), Map.of());
        var deployed = vertx.deployVerticle(new ProbeVerticle(
                settings,
                ProbeKind.of(settings, Kinds.PROBES),
                components,
                new Stagger(clusterRouter.collector.clock()),
                clusterRouter.collector,
                ConnectFixtures.connector(vertx)));

        await().until(() -> !statuses("collector:probe:dns").isEmpty());
        await().until(deployed::succeeded);
        assertThat(health("collector:probe:dns").details().get("error").toString())
                .contains("\"elsewhere\" is not an IP address");
    }

    @Test
    void queuedProbeKeepsItsNodeHeardAndIsNotStuck() {
        AtomicReference<Future<ProbeResult>> next = new AtomicReference<>(Future.succeededFuture(PASS));
        deploy(probe("large", "store"), new Probe() {
            @Override
            public Future<ProbeResult> check() {
                return next.getAndSet(Future.future(never -> {}));
            }

            @Override
            public boolean isQueued() {
                return true;
            }
        });

        // its time limit is 28 intervals
        await().until(() -> statuses("store").size() > 35);
        assertThat(clusterRouter.all(HealthCheck.class)).hasSize(1);
        assertThat(statuses("collector:probe:large")).containsOnly(HealthStatus.HEALTHY);
    }

    @Test
    void firstCheckWaitsForTheEndOfTheStart() {
        ProbeSettings settings = probe("waiting", "store");
        Promise<Void> started = Promise.promise();
        ProbeVerticle waiting = new ProbeVerticle(
                settings,
                ProbeKind.of(settings, Kinds.PROBES),
                components,
                new Stagger(clusterRouter.collector.clock()),
                clusterRouter.collector,
                v -> () -> Future.succeededFuture(PASS));
        vertx.deployVerticle(waiting.beginningAfter(started.future())).await();
        deploy(probe("running", "web"), new AtomicReference<>(Future.succeededFuture(PASS)));

        await().until(() -> statuses("collector:probe:running").size() > 3);
        assertThat(statuses("collector:probe:waiting")).isEmpty();
        started.complete();
        await().until(() -> !statuses("collector:probe:waiting").isEmpty());
    }

    private void deploy(ProbeSettings settings, AtomicReference<Future<ProbeResult>> answer) {
        deploy(settings, answer::get);
    }

    private void deploy(ProbeSettings settings, Probe probe) {
        vertx.deployVerticle(new ProbeVerticle(
                settings,
                ProbeKind.of(settings, Kinds.PROBES),
                components,
                new Stagger(clusterRouter.collector.clock()),
                clusterRouter.collector,
                v -> probe));
    }

    private static ProbeSettings probe(String name, String component) {
        return new ProbeSettings(
                name,
                "main",
                "n1",
                component,
                new ProbeSettings.Tcp("localhost", 1, null, null),
                Duration.ofMillis(40),
                Duration.ofSeconds(1),
                Map.of());
    }

    private ComponentHealth health(String component) {
        var all = of(component);
        return all.get(all.size() - 1);
    }

    private List<HealthStatus> statuses(String component) {
        return of(component).stream().map(ComponentHealth::status).toList();
    }

    private List<ComponentHealth> of(String component) {
        return clusterRouter.all(ComponentHealth.class).stream()
                .filter(health -> health.component().equals(component))
                .toList();
    }
}
