package io.tocsin.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.FreePorts;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The appliance monitors its own host and runs the configured probes, also when a service moves to another address. */
class HostAndProbesIT {
    @TempDir
    Path folder;

    @Test
    void ownHostAndProbesAreMonitored() throws IOException {
        Vertx vertx = Vertx.vertx();
        AtomicInteger status = new AtomicInteger(200);
        int port = FreePorts.free();
        vertx.createHttpServer()
                .requestHandler(request ->
                        request.response().setStatusCode(status.get()).end("fine"))
                .listen(port, "127.0.0.1")
                .await();
        vertx.createHttpServer()
                .requestHandler(request -> request.response().end("fine"))
                .listen(port, "127.0.0.2")
                .await();
        Path names = Files.writeString(folder.resolve("hosts"), "127.0.0.1 shop.test localhost\n");
        EditedRules editedRules = EditedRules.only(
                        folder.resolve("rules"), "threshold/component", "threshold/health_check")
                .withTimes("1s", "0s");
        try (var tocsin = new ProcessAppliance(folder, editedRules.folder())) {
            tocsin.config("collect: {probes: {shop-http: {node: n7, component: shop, every: 1s, timeout: 1s, http: "
                            + "\"http://shop.test:" + port + "/\"}}}")
                    .set("collect.host.enabled=true")
                    .flag("-Djdk.net.hosts.file=" + names)
                    .start();
            await().untilAsserted(() -> assertThat(resources(tocsin)).contains("cpu", "memory", "disk"));
            await().untilAsserted(() -> assertThat(readings(tocsin))
                    .anyMatch(one -> one.getString("type").equals("health_check")
                            && one.getString("check_name").equals("shop-http")
                            && one.getString("result").equals("pass"))
                    .anyMatch(one -> one.getString("type").equals("component_health")
                            && one.getString("component").equals("shop")
                            && one.getString("status").equals("healthy")));
            // on a slow machine the service may have answered too late before
            await().untilAsserted(() -> assertThat(firing(tocsin)).isEmpty());

            status.set(500);
            JsonObject alert =
                    await().until(() -> firing(tocsin).stream().findFirst().orElse(null), found -> found != null);
            assertThat(alert.getString("severity")).isEqualTo("critical");

            Files.writeString(names, "127.0.0.2 shop.test localhost\n");
            await().untilAsserted(() -> assertThat(readings(tocsin))
                    .anyMatch(one -> one.getString("type").equals("health_check")
                            && one.getString("result").equals("pass")));
        } finally {
            vertx.close().await();
        }
    }

    private static List<JsonObject> firing(ProcessAppliance tocsin) {
        return tocsin.http().alerts("&node=n7&alert_type=component_unhealthy&state=firing");
    }

    private static Set<JsonObject> readings(ProcessAppliance tocsin) {
        HttpCaller.Answer answer = tocsin.http().get("/api/v1/clusters/default/readings");
        assertThat(answer.status()).isEqualTo(200);
        return answer.array().stream().map(JsonObject.class::cast).collect(Collectors.toSet());
    }

    private static Set<String> resources(ProcessAppliance tocsin) {
        return readings(tocsin).stream()
                .filter(one -> one.getString("type").equals("resource_usage") && one.getBoolean("fresh"))
                .map(one -> one.getString("resource_type"))
                .collect(Collectors.toSet());
    }
}
