package io.tocsin.api;

import static io.tocsin.api.ApiFixture.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.tocsin.OwnThread;
import io.tocsin.serve.Routes;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ServiceRoutesTest {
    private final ApiFixture api = new ApiFixture();

    @BeforeEach
    void start() throws Exception {
        api.withCollectors();
        api.start();
    }

    @AfterEach
    void stop() throws Exception {
        api.close();
    }

    @Test
    void healthDoesNotDependOnReadiness() throws Exception {
        api.readiness = new Readiness(false, false, false, true, null, 0);

        assertThat(api.get("/-/healthy").statusCode()).isEqualTo(200);
    }

    @Test
    void readinessRequiresClusterStoreAndRules() throws Exception {
        var ready = api.get("/-/ready");
        assertThat(ready.statusCode()).isEqualTo(200);
        assertThat(ready.bodyAsJsonObject()).isEqualTo(readiness(true, true, true, true));

        api.readiness = new Readiness(true, true, true, true, null, 2);
        assertThat(api.get("/-/ready").bodyAsJsonObject())
                .as("while two clusters are restored")
                .isEqualTo(readiness(true, true, true, true).put("restoring", 2));

        api.readiness = new Readiness(true, true, false, true, null, 0);
        var not = api.get("/-/ready");
        assertThat(not.statusCode()).isEqualTo(503);
        assertThat(not.bodyAsJsonObject()).isEqualTo(readiness(false, true, true, false));
    }

    @Test
    void memberIsNotReadyBeforeItHasRestoredItsAlerts() throws Exception {
        api.readiness = new Readiness(true, true, true, false, null, 1);

        var restoring = api.get("/-/ready");

        assertThat(restoring.statusCode()).isEqualTo(503);
        assertThat(restoring.bodyAsJsonObject())
                .isEqualTo(
                        readiness(false, true, true, true).put("restore", false).put("restoring", 1));
    }

    private static JsonObject readiness(boolean ready, boolean joined, boolean store, boolean rules) {
        return new JsonObject()
                .put("ready", ready)
                .put("joined", joined)
                .put("store", store)
                .put("rules", rules);
    }

    @Test
    void everyResponseHasTheDate() throws Exception {
        for (String path : new String[] {"/", "/-/healthy", "/api/v1/alerts", "/none"}) {
            assertThat(api.get(path).headers().getAll("date"))
                    .as(path)
                    .containsExactly("Sun, 01 Mar 2026 12:00:00 GMT");
        }
    }

    @Test
    void metricsComeFromTheRegistry() throws Exception {
        api.metrics.counter("tocsin.things").increment();
        var response = api.get("/metrics");

        assertThat(response.getHeader("content-type")).startsWith("text/plain");
        assertThat(response.bodyAsString()).contains("tocsin_things_total 1.0");
    }

    @Test
    void headReturnsHeadersOnly() throws Exception {
        api.metrics.counter("tocsin.things").increment();
        for (String path : new String[] {"/", "/-/healthy", "/-/ready", "/metrics", "/api/v1/alerts"}) {
            var head = api.call(HttpMethod.HEAD, path, null);
            assertThat(head.statusCode()).as(path).isEqualTo(200);
            assertThat(head.body()).as(path).isNull();
            assertThat(Integer.parseInt(head.getHeader("content-length"))).isPositive();
        }
    }

    @Test
    void apiDescriptionHasExactlyTheServedCalls() throws Exception {
        assertThat(new TreeSet<>(api.calls().keySet())).isEqualTo(described());
    }

    private Set<String> described() throws Exception {
        Set<String> calls = new TreeSet<>();
        JsonObject paths = api.get("/api/openapi.json").bodyAsJsonObject().getJsonObject("paths");
        for (String path : paths.fieldNames()) {
            for (String method : paths.getJsonObject(path).fieldNames()) {
                if (!method.equals("parameters")) {
                    calls.add(method.toUpperCase(Locale.ROOT) + " " + path);
                }
            }
        }
        return calls;
    }

    @Test
    void referencesInTheApiDescriptionResolve() throws Exception {
        JsonObject description = api.get("/api/openapi.json").bodyAsJsonObject();
        var references =
                Pattern.compile("\"\\$ref\":\"#/components/(\\w+)/(\\w+)\"").matcher(description.encode());
        int found = 0;
        while (references.find()) {
            found++;
            assertThat(description
                            .getJsonObject("components")
                            .getJsonObject(references.group(1))
                            .fieldNames())
                    .contains(references.group(2));
        }
        assertThat(found).isGreaterThan(20);
        assertThat(description.getString("openapi")).startsWith("3.1");
    }

    @Test
    void unknownPathIsAnsweredWithTheKnownOnes() throws Exception {
        var response = api.get("/api/v1/alrts");

        assertThat(response.statusCode()).isEqualTo(404);
        assertThat(error(response))
                .contains("there is no \"/api/v1/alrts\"; did you mean /api/v1/alerts?")
                .contains("/api/v1/alerts/{id}/why", "/api/v1/telemetry");
    }

    @Test
    void unknownMethodIsAnsweredWithTheAllowedOnes() throws Exception {
        var response = api.call(HttpMethod.DELETE, "/api/v1/alerts/x", null);
        assertThat(response.statusCode()).isEqualTo(405);
        assertThat(response.getHeader("allow")).isEqualTo("GET, HEAD");
        assertThat(error(response)).contains("takes no DELETE; allowed: GET, HEAD");

        assertThat(api.get("/api/v1/telemetry").getHeader("allow")).isEqualTo("POST");
        assertThat(api.get("/api/v1/alerts/x/ack").getHeader("allow")).isEqualTo("POST");
    }

    @Test
    void scrapeSucceedsWhileRowsAreReplaced() throws Exception {
        MultiGauge rows = MultiGauge.builder("tocsin.rows").register(api.metrics);
        AtomicBoolean over = new AtomicBoolean();
        CompletableFuture<Void> replaced = OwnThread.run(() -> {
            while (!over.get()) {
                rows.register(
                        IntStream.range(0, 50)
                                .mapToObj(i -> MultiGauge.Row.of(Tags.of("row", Integer.toString(i)), i))
                                .toList(),
                        true);
            }
        });
        try {
            for (int i = 0; i < 300; i++) {
                var response = api.get("/metrics");
                assertThat(response.statusCode()).as(response.bodyAsString()).isEqualTo(200);
            }
        } finally {
            over.set(true);
            replaced.join();
        }
    }

    @Test
    void onlyHealthIsServedBeforeOpen() throws Exception {
        ApiVerticle early = new ApiVerticle(
                        HttpFixtures.httpSettings("127.0.0.1", 0, false),
                        new Routes(api.vertx),
                        new ApiSources(
                                api.ports.all,
                                api.history,
                                () -> api.readiness,
                                api.metrics,
                                Clock.systemUTC(),
                                Instant::now,
                                List::of))
                .startClosed();
        ApiFixture.result(api.vertx.deployVerticle(early));
        var call = api.client.get(early.actualPort(), "127.0.0.1", "/-/ready");

        var before = ApiFixture.result(call.send());
        assertThat(before.statusCode()).isEqualTo(503);
        assertThat(before.getHeader("retry-after")).isEqualTo("1");
        assertThat(error(before)).contains("the appliance is starting");
        var health = ApiFixture.result(
                api.client.get(early.actualPort(), "127.0.0.1", "/-/healthy").send());
        assertThat(health.statusCode()).isEqualTo(200);
        assertThat(health.bodyAsJsonObject()).isEqualTo(new JsonObject().put("healthy", true));

        ApiFixture.result(early.open());
        assertThat(ApiFixture.result(call.send()).statusCode()).isEqualTo(200);
    }

    @Test
    void portInUseFailsTheStart() {
        assertThatThrownBy(() -> {
                    try (ApiFixture second = new ApiFixture()) {
                        second.start(HttpFixtures.httpSettings("127.0.0.1", api.port, false));
                    }
                })
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("http.port: 127.0.0.1:" + api.port + " cannot be bound")
                .hasMessageContaining("set another http.port");
    }
}
