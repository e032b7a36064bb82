package io.tocsin.it.reload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Slow;
import io.tocsin.fake.FakePagerDuty;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A running appliance whose configuration is edited. */
@Slow
class ConfigReloadTest extends ConfigReloadFixture {
    @BeforeEach
    void runBesideOtherClasses() {
        tocsin.withSkips().set("store.degraded_after=10m");
    }

    /** Saves the file, and waits for a reload with this result. */
    private JsonObject save(String yaml, String result) {
        String before = lastReload().getString("at", "");
        tocsin.config(yaml);
        return tocsin.skipping(5)
                .until(
                        this::lastReload,
                        last -> !last.getString("at", "").equals(before) && result.equals(last.getString("result")));
    }

    private List<String> ownProblems() {
        return tocsin.http().alerts("&state=firing&alert_type=member_problem").stream()
                .map(alert -> alert.getString("message"))
                .toList();
    }

    @Test
    void incidentOfARemovedReceiverEndsAfterAnotherIsToldAndTheLastReceiverGoesByForce() {
        FakePagerDuty pagerDuty = FakePagerDuty.start(vertx);
        String paging = "receivers: {pagerduty: {url: '" + pagerDuty.url() + "', routing_key: " + "k".repeat(32) + "}}";
        tocsin.config(paging).start();
        fire(List.of("n1"));
        String id = await().until(() -> tocsin.http().alerts("&node=n1"), alerts -> !alerts.isEmpty())
                .get(0)
                .getString("id");
        await().until(() -> pagerDuty.incidents().containsKey(id));

        room.put("/failing", 0);
        save("receivers: {ops: {" + counting("/failing") + "}}", "taken");
        tocsin.skipping(5)
                .until(() -> notifications(id).stream()
                        .anyMatch(one -> one.getString("receiver").equals("pagerduty")
                                && one.getString("state").equals("pending")
                                && !one.getString("next_attempt_at").equals(one.getString("created_at"))));
        assertThat(pagerDuty.incidents().get(id).state()).isEqualTo(FakePagerDuty.State.TRIGGERED);
        save("receivers: {ops: {" + counting("/ops") + "}}", "taken");
        tocsin.skipping(5).until(() -> pagerDuty.incidents().get(id).state() == FakePagerDuty.State.RESOLVED);
        assertThat(at("/ops")).containsExactly("n1");
        assertThat(pagerDuty.events().get(1).getJsonObject("payload").getString("summary"))
                .isEqualTo("receiver pagerduty was removed from the configuration; the alert is still open");
        assertThat(pagerDuty.violations()).isEmpty();

        String unrouted = "receivers: {opps: {" + counting("/ops") + "}}";
        tocsin.config(unrouted);
        assertThat(tocsin.run("reload").all())
                .contains("nobody would hear of a critical alert", "would change receivers.ops: removed");
        tocsin.stop();
        tocsin.start();
        await().until(() -> lastReload().getBoolean("needs_force", false));
        assertThat(tocsin.run("notify", "status").out()).contains("ops").doesNotContain("opps");
        assertThat(tocsin.run("reload", "--force").out()).contains("configuration reloaded", "receivers.opps: added");
        await().until(() -> ownProblems().isEmpty());

        save(paging, "taken");
        await().until(() -> pagerDuty.incidents().get(id).state() == FakePagerDuty.State.TRIGGERED);
    }

    @Test
    void targetSaysWhatIsWatchedAsRulesAndMetricsChange() throws Exception {
        AtomicReference<String> page = new AtomicReference<>("shop_carts 1\n");
        int port = vertx.createHttpServer()
                .requestHandler(request -> request.response()
                        .putHeader("Content-Type", "text/plain; version=0.0.4")
                        .end(page.get()))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        tocsin.config("collect: {scrape: {shop: {targets: ['127.0.0.1:" + port + "']}}}")
                .start();
        tocsin.skipping(5).until(() -> tocsin.run("targets").out().contains("No rule reads the metrics of"));
        Files.writeString(folder.resolve("rules/shop.csv"), """
                metric,node,direction,limit,clear,hold,severity,runbook
                shop_carts,*,max,5,,,warning,none: x
                shop_orders,*,max,5,,,warning,none: x
                """);
        assertThat(tocsin.run("reload").code()).isZero();
        tocsin.skipping(5).until(() -> tocsin.run("targets").out().contains("(job shop):\n  shop_carts_high\n"));
        page.set("shop_orders 1\n");
        tocsin.skipping(5).until(() -> tocsin.run("targets").out().contains("(job shop):\n  shop_orders_high\n"));
    }

    @Test
    void changedMappingOfAnExporterComesIntoForceAndAMistakeKeepsIt() throws Exception {
        int port = vertx.createHttpServer()
                .requestHandler(request -> request.response()
                        .putHeader("Content-Type", "text/plain; version=0.0.4")
                        .end("shop_carts 1\nshop_orders 2\n"))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        Path mapping = Files.createDirectory(folder.resolve("exporters")).resolve("shop.yaml");
        Files.writeString(mapping, "drop: [shop_carts]");
        tocsin.config("collect: {scrape: {shop: {targets: ['127.0.0.1:" + port + "'], every: 1s}}}")
                .start();
        assertThat(tocsin.skipping(5).until(this::readings, all -> all.contains("shop_orders")))
                .doesNotContain("shop_carts");

        Files.writeString(mapping, "dorp: [shop_stock]");
        tocsin.skipping(5).until(() -> ownProblems().toString().contains("did you mean drop?"));
        assertThat(readings()).doesNotContain("shop_carts");

        Files.writeString(mapping, "drop: [shop_stock]");
        tocsin.skipping(5)
                .until(() -> readings().contains("shop_carts") && ownProblems().isEmpty());
    }

    private String readings() {
        return tocsin.http().get("/api/v1/clusters/default/readings").body();
    }

    private List<JsonObject> notifications(String id) {
        return tocsin.http().get("/api/v1/alerts/" + id + "/history").json().getJsonArray("notifications").stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    @Test
    void fileThatLosesItsOnlyKeyDefaultsIsNotEmptied() {
        tocsin.config("# ours\ndefaults: 4\n").start();
        assertThat(save("# ours\n", "taken").encode()).contains("defaults");
        save("time_zone: Europe/Vienna\n", "taken");
        assertThat(save("# ours\n", "refused").encode()).contains("the file is empty");
    }

    @Test
    void mistakeLeavesTheFormerConfigurationAndSourcesComeAndGo() throws Exception {
        Path secret = Files.writeString(folder.resolve("url"), server + "/one");
        String receivers = "receivers: {ops: {"
                + counting("/x").replace("url: '" + server + "/x'", "url_file: " + secret) + "}}\n";
        tocsin.config(receivers).start();

        JsonObject refused = save(receivers + "colect: {}\n", "refused");
        assertThat(refused.getJsonArray("problems").getString(0))
                .endsWith("tocsin.yaml:2:1: colect: unknown key; did you mean collect?");
        await().until(() -> ownProblems().toString().contains("did you mean collect?"));
        fire(List.of("n1"));
        await().until(() -> at("/one").contains("n1"));

        room.put("/down", 0);
        JsonObject taken = save(receivers + """
                telemetry: {max_clusters: 7}
                collect:
                  probes: {web: {node: web1, component: web, http: "%1$s/down", every: 1s, timeout: 1s}}
                  scrape: {shop: {targets: ["%1$s/metrics"]}}
                  checkins: {backup: {every: 1d}}
                """.formatted(server), "taken");
        assertThat(taken.getJsonArray("needs_restart").getString(0)).startsWith("telemetry.max_clusters: ");
        await().until(() -> ownProblems().isEmpty());
        tocsin.skipping(5)
                .until(() -> !tocsin.http().alerts("&state=firing&node=web1").isEmpty());
        await().until(() -> tocsin.run("targets").out().contains("shop"));
        await().until(() -> tocsin.run("checkin", "list").out().contains("backup"));

        save(receivers, "taken");
        tocsin.skipping(5)
                .until(() -> tocsin.http().alerts("&state=firing&node=web1").isEmpty());
        assertThat(tocsin.run("targets").out()).doesNotContain("shop");
        await().until(() ->
                !tocsin.http().get("/api/v1/clusters/default/nodes").body().contains("web1"));

        Files.writeString(secret, server + "/two");
        tocsin.skipping(5)
                .until(() -> lastReload().getJsonArray("changes").contains("receivers.ops.url_file: changed"));
        fire(List.of("n2"));
        await().until(() -> at("/two").contains("n2"));
    }
}
