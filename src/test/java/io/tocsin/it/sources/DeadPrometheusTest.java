package io.tocsin.it.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Slow;
import io.tocsin.bench.load.WriteRequests;
import io.tocsin.bench.load.WriteRequests.Sample;
import io.tocsin.fake.FakeNtfy;
import io.tocsin.it.LocalAppliance;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.clock.ManualClock;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A whole appliance with the default rules and a rota on ntfy, on a set clock. A Prometheus sends it two servers and itself by remote
 * write, and its {@code Watchdog}.
 */
@Slow
class DeadPrometheusTest {
    /** A longer step would count as a pause of the process, in which no node falls silent. */
    private static final Duration STEP = Duration.ofSeconds(5);

    private static final Instant NOON = Instant.parse("2026-03-03T12:00:00Z");

    @TempDir
    Path folder;

    private final ManualClock clock = new ManualClock(NOON);
    private final Vertx vertx = Vertx.vertx();
    private final FakeNtfy ntfy = new FakeNtfy(vertx, clock::instant);
    private LocalAppliance tocsin;

    @AfterEach
    void stop() {
        tocsin.close();
        vertx.close().await();
    }

    private static ConditionFactory soon() {
        return await().pollInSameThread().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(2));
    }

    /** Tocsin's own host goes on reporting, and each response shows that the time is handled. */
    private void pass(int minutes, boolean prometheusRuns) {
        JsonObject own = JsonObject.of("type", "metric", "node", "tocsin", "name", "load", "value", 1);
        for (long second = 5; second <= minutes * 60L; second += STEP.toSeconds()) {
            soon().until(() -> clock.advanceUnlessDue(STEP, Port.class));
            soon().until(() -> tocsin.http().post("/api/v1/telemetry", own).status() == 202);
            if (prometheusRuns && second % 15 == 0) {
                write();
            }
            if (prometheusRuns && second % 120 == 0) {
                beat();
            }
        }
    }

    private void write() {
        List<Sample> samples = new ArrayList<>(List.of(sample("up", "prometheus", "localhost:9090", 1)));
        for (String server : List.of("web-1:9100", "web-2:9100")) {
            samples.add(sample("node_memory_MemAvailable_bytes", "node", server, 6e9));
            samples.add(sample("node_memory_MemTotal_bytes", "node", server, 8e9));
            samples.add(sample("up", "node", server, 1));
        }
        byte[] body = WriteRequests.compressed(WriteRequests.version1(samples));
        var response = tocsin.http().post("/api/v1/write", "application/x-protobuf", body);
        assertThat(response.status()).as(response.body()).isEqualTo(204);
    }

    private Sample sample(String name, String job, String instance, double value) {
        return new Sample(Map.of("__name__", name, "job", job, "instance", instance), value, clock.millis());
    }

    private void beat() {
        JsonObject alert = JsonObject.of(
                "labels", JsonObject.of("alertname", "Watchdog"),
                "startsAt", NOON.toString(),
                "endsAt", clock.instant().plusSeconds(240).toString(),
                "generatorURL", "http://prom:9090/graph");
        var response = tocsin.http()
                .post("/api/v2/alerts", "application/json", JsonArray.of(alert).encode());
        assertThat(response.status()).isEqualTo(200);
    }

    private List<String> titles() {
        return ntfy.messages("ann").stream().map(FakeNtfy.Message::title).toList();
    }

    @Test
    void afterAnHourItsDeathIsOnePageAndNoneFollowsTheAcknowledgement() {
        tocsin = new LocalAppliance(folder, Path.of("rules"))
                .config("""
                        rehearse: false
                        receivers: {phone: {type: webhook, preset: ntfy, url: "%s"}}
                        oncall:
                          people: {ann: {receivers: [phone]}}
                          rotas: {oncall: {people: [ann]}}
                        """.formatted(ntfy.url("ann")))
                .withClock(clock)
                .start();
        pass(61, true);
        pass(5, false);
        assertThat(titles()).isEmpty();

        pass(2, false);
        soon().until(() -> !titles().isEmpty());
        assertThat(titles()).singleElement().asString().contains("web-1 has not reported since");
        assertThat(ntfy.messages("ann").get(0).body()).contains("tocsin forget web-1", "web-2");

        String id = tocsin.http().alerts("&node=web-1").get(0).getString("id");
        assertThat(tocsin.http()
                        .post("/api/v1/alerts/" + id + "/ack", JsonObject.of("acknowledged_by", "ann"))
                        .status())
                .isEqualTo(200);
        pass(30, false);
        tocsin.stop();
        for (int hour = 0; hour < 48; hour++) {
            clock.advance(Duration.ofHours(1));
        }
        tocsin.start();
        pass(30, false);

        assertThat(titles().subList(1, titles().size())).allMatch(title -> title.startsWith("Acknowledged by"));
        assertThat(tocsin.http().alert(id).getString("state")).isEqualTo("acknowledged");
    }
}
