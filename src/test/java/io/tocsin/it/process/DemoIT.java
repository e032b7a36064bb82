package io.tocsin.it.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Release;
import io.tocsin.it.ChildProcess;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.SampleMessages;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** {@code ./tocsin demo} against a running appliance whose rules have a hold of one second. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Release
class DemoIT {
    @TempDir
    static Path folder;

    private LocalAppliance tocsin;

    @BeforeAll
    void start() {
        tocsin = new LocalAppliance(
                        folder,
                        EditedRules.shipped(folder.resolve("rules"))
                                .withShortTimes()
                                .folder())
                .start();
    }

    @BeforeEach
    void reportAnotherCluster() {
        tocsin.http()
                .telemetry(
                        SampleMessages.memory("n1", 40).put("cluster", "main").put("ttl", "1h"));
    }

    @AfterAll
    void stop() {
        tocsin.close();
    }

    @Test
    void demoPrintsItsStoryAndResolvesItsAlerts() {
        List<JsonObject> before = cluster("main");
        PackagedJar.Result demo = tocsin.run("demo", "--minutes", "0.3");
        assertThat(demo.code()).as(demo.all()).isZero();
        assertThat(demo.err()).isEmpty();
        assertThat(demo.out())
                .contains(
                        "09:00  ★ All five nodes are healthy", "10:00  ★ All five nodes are healthy again.", "by dana");
        List<String> story =
                demo.out().lines().filter(line -> line.startsWith("09:")).toList();
        assertThat(story).isSorted().hasSizeGreaterThan(8);

        List<JsonObject> alerts = tocsin.http().alerts("&cluster=demo");
        assertThat(alerts).extracting(one -> one.getString("state")).containsOnly("resolved");
        assertThat(types(alerts))
                .contains(
                        "node_failure", "component_unhealthy", "memory_usage", "metric_alert", "health_check_timeout");
        assertThat(alerts)
                .filteredOn(one -> "dana".equals(one.getString("acknowledged_by")))
                .extracting(one -> one.getString("alert_type") + " " + one.getString("node"))
                .containsExactly("node_failure store-3");
        assertThat(demo.out()).contains(alerts.size() + " alerts fired and resolved.");

        assertThat(cluster("main")).isEqualTo(before);
        assertThat(tocsin.http().alerts("&cluster=main")).isEmpty();
    }

    @Test
    void stoppedDemoPrintsTheCommandThatResolvesItsAlerts() {
        // half a minute passes from the second alert until the nodes recover
        String hint = "./tocsin demo --end --cluster show --url " + tocsin.url();
        try (ChildProcess demo = new ChildProcess(
                folder.resolve("demo.log"),
                PackagedJar.command("demo", "--url", tocsin.url(), "--cluster", "show", "--minutes", "1"))) {
            await().until(() ->
                    tocsin.http().alerts("&cluster=show&state=firing").size() > 1);

            demo.terminate();

            assertThat(demo.output()).contains("its alerts stay open").contains(hint);
        }
        assertThat(tocsin.http().alerts("&cluster=show&state=firing")).isNotEmpty();

        List<String> words = new ArrayList<>(List.of(hint.split(" ")));
        words.remove(0);
        PackagedJar.Result end = LocalAppliance.command(Map.of(), words.toArray(String[]::new));
        assertThat(end.code()).as(end.all()).isZero();
        assertThat(end.out()).contains("resolved in cluster show");
        assertThat(tocsin.http().alerts("&cluster=show&state=pending,firing,acknowledged"))
                .isEmpty();
    }

    @Test
    void demoRefusesAClusterWithOtherNodes() {
        PackagedJar.Result result = tocsin.run("demo", "--cluster", "main");
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).contains("--cluster main: has nodes that do not belong to the demo, such as n1");
        assertThat(tocsin.run("demo", "--end", "--cluster", "main").code()).isEqualTo(2);
        assertThat(cluster("main").get(0).getInteger("total_nodes")).isEqualTo(1);
    }

    private List<JsonObject> cluster(String name) {
        return tocsin.http().get("/api/v1/clusters").array().stream()
                .map(JsonObject.class::cast)
                .filter(one -> one.getString("cluster").equals(name))
                .toList();
    }

    private static Set<String> types(List<JsonObject> alerts) {
        return alerts.stream().map(one -> one.getString("alert_type")).collect(Collectors.toSet());
    }
}
