package io.tocsin.it.sources;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.monitor.MonitorFixture;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A running Tocsin that scrapes a page whose samples have the labels {@code node} and {@code cluster}. */
@Slow
class OtherNodesOfATargetTest {
    private static final String OWN_LABELS = """
            build_info{node="3f2a9c"} 1
            shards{cluster="logs"} 5
            broken{cluster="search"} 1
            """;

    @TempDir
    Path folder;

    private final Vertx vertx = Vertx.vertx();
    private final AtomicInteger scrapes = new AtomicInteger();
    private int port;
    private LocalAppliance tocsin;

    @AfterEach
    void stop() {
        tocsin.close();
        vertx.close().await();
    }

    private void start(String page, boolean honored) throws Exception {
        port = vertx.createHttpServer()
                .requestHandler(
                        request -> request.response().end(page + "errors_total " + scrapes.incrementAndGet() + "\n"))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        Path rules = EditedRules.only(folder.resolve("rules"), "routing/log", "absence/node_silent")
                .folder();
        Files.writeString(rules.resolve("site.csv"), """
                alert,severity,metric,node,direction,limit,clear,hold,runbook
                broken,warning,broken,*,equals,1,,0s,docs/runbooks/limits.md
                """);
        Files.writeString(rules.resolve("site.drl"), MonitorFixture.HEADER + """
                rule "many errors" when $t : Total(metric == "errors_total", by == "node, job", over == "1h", increase > 0)
                then insertLogical(Finding.of("errors", $t).warning("errors")); end
                """);
        tocsin = new LocalAppliance(folder, rules).withSkips();
        configure(honored);
        tocsin.start();
    }

    /** The second job keeps the target's node alive. */
    private void configure(boolean honored) throws Exception {
        Path file = Files.writeString(folder.resolve("targets.json"), """
                [{"targets": ["127.0.0.1:%d"], "labels": {"instance": "app-1:9000"}}]
                """.formatted(port));
        tocsin.config("collect: {scrape: {app: {files: [\"%s\"], honor_labels: %s}, %s}}"
                .formatted(file, honored, otherJob()));
    }

    private String otherJob() {
        return "other: {files: [\"%s\"], drop: [\"*\"]}".formatted(folder.resolve("targets.json"));
    }

    private List<String> alerts() {
        return tocsin.http().alerts("&state=firing").stream()
                .map(alert -> alert.getString("alert_type") + " " + alert.getString("cluster") + "/"
                        + alert.getString("node"))
                .toList();
    }

    private void awaitAlerts(String... expected) {
        tocsin.skipping(900).untilAsserted(() -> assertThat(alerts()).containsExactlyInAnyOrder(expected));
    }

    /** Lets more time pass than a node needs to fall silent. */
    private void awaitSilence() {
        int enough = scrapes.get() + 16;
        tocsin.skipping(900).until(() -> scrapes.get() >= enough);
    }

    @Test
    void ownLabelsNameNeitherANodeNorACluster() throws Exception {
        start(OWN_LABELS, false);

        awaitAlerts("broken default/app-1", "errors default/app-1");
        assertThat(tocsin.http()
                        .alerts("&alert_type=broken")
                        .get(0)
                        .getJsonObject("labels")
                        .getMap())
                .containsEntry("exported_cluster", "search");
        assertThat(tocsin.http().get("/api/v1/clusters").array().stream()
                        .map(one -> ((JsonObject) one).getString("cluster")))
                .contains("default")
                .doesNotContain("logs", "search");
        assertThat(tocsin.http().get("/api/v1/clusters/default/nodes").body()).doesNotContain("3f2a9c");
    }

    /** With {@code honor_labels}, the samples get the names that earlier releases always gave them. */
    @Test
    void formerNodesAreForgottenWithoutAnAlert() throws Exception {
        start(OWN_LABELS, true);
        awaitAlerts("broken search/app-1", "errors default/app-1");

        tocsin.stop();
        configure(false);
        tocsin.start();
        awaitSilence();

        awaitAlerts("broken default/app-1", "errors default/app-1");
        assertThat(tocsin.http().alerts("&alert_type=node_silent")).isEmpty();
    }

    @Test
    void removingATargetEndsAllThatItReported() throws Exception {
        start("""
                broken{job="backup",instance="db-1"} 1
                broken{job="export",instance=""} 1
                broken{cluster="search"} 1
                kube_node_info{node="worker-1"} 1
                """, true);
        awaitAlerts("broken default/db-1", "broken default/null", "broken search/app-1", "errors default/app-1");

        tocsin.config("collect: {scrape: {" + otherJob() + "}}");
        tocsin.run("reload");
        awaitSilence();

        assertThat(alerts()).isEmpty();
    }
}
