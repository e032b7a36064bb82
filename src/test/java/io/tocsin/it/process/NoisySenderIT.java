package io.tocsin.it.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.LauncherFlags;
import io.tocsin.OwnThread;
import io.tocsin.Release;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.ProcessAppliance;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With the smallest heap, no sender ends the process or its next start, or keeps a new server from paging. */
@Release
class NoisySenderIT {
    @TempDir
    Path folder;

    private final Vertx vertx = Vertx.vertx();
    private final List<String> pages = new CopyOnWriteArrayList<>();
    private ProcessAppliance appliance;
    private String receivers;
    private int servers;

    @BeforeEach
    void start() {
        int pager = vertx.createHttpServer()
                .requestHandler(request -> request.body().onSuccess(body -> {
                    pages.add(body.toString());
                    request.response().end();
                }))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        receivers = "receivers:\n  hook: {type: webhook, url: 'http://127.0.0.1:" + pager + "/', alerts: critical}\n";
        appliance = new ProcessAppliance(folder, PackagedJar.PROJECT.resolve("rules"))
                .config(receivers)
                .flags(LauncherFlags.ofRun("serial").toArray(String[]::new))
                .flag("-Xmx256m");
        appliance.start();
    }

    @AfterEach
    void stop() {
        appliance.close();
        vertx.close().await();
    }

    @Test
    void requestsThatGrowWhenTheyAreDecodedOrKept() {
        HttpCaller http = appliance.http();
        newServersPageDuring(() -> assertThat(LargeInputs.ofDecoders(http)).containsOnly(413));
        awaitAlertThatNames("127.0.0.1 by otlp");
        newServersPageDuring(() -> {
            assertThat(LargeInputs.silence(http, 32).status()).isEqualTo(400);
            assertThat(IntStream.range(0, 40)
                            .map(i -> LargeInputs.silence(http, 1).status()))
                    .contains(409);
        });
        newServersPageDuring(() -> IntStream.range(0, 80).forEach(request -> LargeInputs.longLabels(http, request)));
        awaitAlertThatNames("new series of metric wide");
        restart();
    }

    @Test
    void noisyRuleOfPrometheus() {
        newServersPageDuring(
                () -> IntStream.range(0, 80).forEach(request -> LargeInputs.noisyRule(appliance.http(), request)));
        awaitAlertThatNames("new alerts SlowRequest from prometheus-1:9090");
        restart();
    }

    @Test
    void remoteWriteOfEverNewTargets() {
        newServersPageDuring(
                () -> IntStream.range(0, 250).forEach(request -> LargeInputs.newTargets(appliance.http(), request)));
        awaitAlertThatNames("127.0.0.1 by remote_write");
    }

    @Test
    void largePageOfARealSenderIsReadToItsEnd() {
        scrape(1, LargeInputs.pageOfPods(), 4);

        await().untilAsserted(() -> assertThat(appliance.http().alerts("&alert_type=postgresql_down"))
                .hasSize(1));
    }

    @Test
    void fourPagesOfAMillionSeries() {
        scrape(4, LargeInputs.page(), 12);
        awaitAlertThatNames("of job big");
        restart();
    }

    /** Has some jobs scrape a page, so many times in all. */
    private void scrape(int jobs, byte[] page, int times) {
        AtomicInteger scrapes = new AtomicInteger();
        int exporter = vertx.createHttpServer()
                .requestHandler(request ->
                        request.response().end(Buffer.buffer(page)).onSuccess(sent -> scrapes.incrementAndGet()))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        StringBuilder config = new StringBuilder(receivers + "collect:\n  scrape:\n");
        IntStream.range(0, jobs)
                .forEach(
                        i -> config.append("    big%d: {every: 10s, labels: {node: big%d}, targets: ['127.0.0.1:%d']}\n"
                                .formatted(i, i, exporter)));
        appliance.config(config.toString());

        newServersPageDuring(() -> {
            await().until(() -> scrapes.get() >= times);
            assertThat(appliance.http().post("/-/reload", new JsonObject()).status())
                    .isEqualTo(200);
        });
    }

    private void restart() {
        appliance.terminate();
        appliance.start();
        newServersPageDuring(() -> {});
    }

    /** Sends the faults of new servers while some input arrives and after it, and waits for their pages. */
    private void newServersPageDuring(Runnable input) {
        int first = servers;
        CompletableFuture<Void> sent = OwnThread.run(input);
        sendFaults();
        sent.join();
        sendFaults();
        await().untilAsserted(() -> IntStream.range(first, servers)
                .forEach(server -> assertThat(pages).anyMatch(page -> page.contains("new-" + server + "-server"))));
    }

    private void sendFaults() {
        JsonObject labels = JsonObject.of("alertname", "Down" + servers, "severity", "critical", "node", newServer());
        HttpCaller.Answer answer = appliance
                .http()
                .post(
                        "/api/v2/alerts",
                        "application/json",
                        JsonArray.of(JsonObject.of("labels", labels)).encode());
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        appliance
                .http()
                .telemetry(JsonObject.of(
                        "type",
                        "component_health",
                        "node",
                        newServer(),
                        "component",
                        "db",
                        "status",
                        "unhealthy",
                        "ttl",
                        "10m"));
    }

    private String newServer() {
        return "new-" + servers++ + "-server";
    }

    private void awaitAlertThatNames(String sender) {
        await().untilAsserted(() -> assertThat(appliance.http().alerts("&alert_type=member_problem"))
                .filteredOn(alert -> alert.getString("subject").endsWith("/series"))
                .singleElement()
                .satisfies(alert -> assertThat(alert.getString("message")).contains(sender)));
    }
}
