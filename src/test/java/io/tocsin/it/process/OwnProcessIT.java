package io.tocsin.it.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.FreePorts;
import io.tocsin.Slow;
import io.tocsin.it.EditedRules;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.ProcessAppliance;
import io.tocsin.store.SqliteTemplate;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What an appliance has only as a process of its own: its host, the JVM's cache of names, and signals. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Slow
class OwnProcessIT {
    private static final String COMPONENT = "threshold/component.drl";

    @TempDir
    static Path folder;

    private final Vertx vertx = Vertx.vertx();
    private final AtomicInteger status = new AtomicInteger(200);
    private Path names;
    private EditedRules editedRules;
    private ProcessAppliance tocsin;

    @BeforeAll
    void start() throws IOException {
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
        names = Files.writeString(folder.resolve("hosts"), "127.0.0.1 shop.test localhost\n");
        editedRules = EditedRules.only(folder.resolve("rules"), "threshold/component", "threshold/health_check")
                .withTimes("1s", "0s");
        tocsin = new ProcessAppliance(folder, editedRules.folder())
                .config("collect: {probes: {shop-http: {node: n7, component: shop, every: 1s, timeout: 1s, http: "
                        + "\"http://shop.test:" + port + "/\"}}}")
                .set("collect.host.enabled=true")
                .set("rules.watch=false")
                .flag("-Djdk.net.hosts.file=" + names);
        SqliteTemplate.copyTo(tocsin.data());
        tocsin.start();
    }

    @AfterAll
    void stop() {
        tocsin.close();
        vertx.close().await();
    }

    @Test
    void ownHostIsMonitored() {
        await().untilAsserted(() -> assertThat(resources()).contains("cpu", "memory", "disk"));
    }

    @Test
    void probeFollowsAServiceToAnotherAddress() throws IOException {
        await().untilAsserted(() -> assertThat(readings())
                .anyMatch(one -> one.getString("type").equals("health_check")
                        && one.getString("check_name").equals("shop-http")
                        && one.getString("result").equals("pass"))
                .anyMatch(one -> one.getString("type").equals("component_health")
                        && one.getString("component").equals("shop")
                        && one.getString("status").equals("healthy")));
        // on a slow machine the service may have answered too late before
        await().untilAsserted(() -> assertThat(firing()).isEmpty());

        status.set(500);
        JsonObject alert = await().until(() -> firing().stream().findFirst().orElse(null), found -> found != null);
        assertThat(alert.getString("severity")).isEqualTo("critical");

        Files.writeString(names, "127.0.0.2 shop.test localhost\n");
        await().untilAsserted(() -> assertThat(readings())
                .anyMatch(one -> one.getString("type").equals("health_check")
                        && one.getString("result").equals("pass")));
    }

    @Test
    void sighupReloadsWhileWatchingIsOff() {
        String before = ruleHash(tocsin.http());
        // it watches the same files; what it takes after the second edit, the process had time to see
        try (LocalAppliance beside = new LocalAppliance(folder.resolve("beside"), editedRules.folder()).start()) {
            for (int edit = 0; edit < 2; edit++) {
                String former = ruleHash(beside.http());
                editedRules.edit(COMPONENT, "package ", "// edited\npackage ");
                await().until(() -> !ruleHash(beside.http()).equals(former));
            }
        }
        assertThat(ruleHash(tocsin.http())).isEqualTo(before);

        PackagedJar.compile(editedRules.folder());
        tocsin.hangUp();
        JsonObject taken = await().until(
                        () -> tocsin.http().get("/api/v1/rules").json().getJsonObject("last_reload"),
                        last -> last != null && last.getString("result").equals("taken"));
        assertThat(taken.getString("trigger")).isEqualTo("signal");
        assertThat(tocsin.alive()).isTrue();
    }

    private static String ruleHash(HttpCaller http) {
        return http.get("/api/v1/rules").json().getString("rule_hash");
    }

    private List<JsonObject> firing() {
        return tocsin.http().alerts("&node=n7&alert_type=component_unhealthy&state=firing");
    }

    private Set<JsonObject> readings() {
        HttpCaller.Answer answer = tocsin.http().get("/api/v1/clusters/default/readings");
        assertThat(answer.status()).isEqualTo(200);
        return answer.array().stream().map(JsonObject.class::cast).collect(Collectors.toSet());
    }

    private Set<String> resources() {
        return readings().stream()
                .filter(one -> one.getString("type").equals("resource_usage") && one.getBoolean("fresh"))
                .map(one -> one.getString("resource_type"))
                .collect(Collectors.toSet());
    }
}
